import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Planning

/// The tasks, pools and agents in the files of `plan`, or their policies.
package struct PlanFiles: Sendable {
    package private(set) var objects: [ManifestObject] = []
    /// Empty if there are objects: the cluster's own policies decide about those.
    package private(set) var policies: [GuardPolicy] = []
    /// The objects of other kinds. The cluster's policies decide which of them are workloads to plan.
    package private(set) var others: [ManifestObject] = []
    /// They name everything else in the files.
    package private(set) var notes: [String] = []

    private static let planned: [String] = [AgentTask.kind.kind, GPUNodePool.kind.kind, AgentConfig.kind.kind]

    package init(reading paths: [String]) throws {
        let files = try InputFiles(reading: paths)
        try self.init(files.texts, notes: InputFiles.SkippedFile.notes(files.skipped))
    }

    init(_ texts: [SourceText], notes: [CheckFinding] = []) throws {
        var (all, skipped): ([ManifestObject], SkippedObjects) = ([], SkippedObjects())
        do throws(CheckFinding) {
            for text in texts {
                let file = try ManifestFile(text)
                if let emptiness = file.emptiness, emptiness.level == .invalid { throw emptiness }
                all += try file.clusterObjects(skipped: &skipped)
            }
        } catch {
            throw ClientError(finding: error)
        }
        let own: [ManifestObject] = all.filter { ObjectIdentity($0.value) == .interlock }
        try Self.requireValidFields(in: own.filter { $0.kind != GuardPolicy.kind.kind })
        objects = own.filter { Self.planned.contains($0.kind) }
        let withPolicies = Set(own.filter { $0.kind == GuardPolicy.kind.kind }.map(\.source.name))
        if objects.isEmpty { policies = try Self.policies(in: texts.filter { withPolicies.contains($0.name) }) }
        for object in all {
            switch ObjectIdentity(object.value) {
            case .interlock where Self.planned.contains(object.kind): break
            case .interlock where object.kind == GuardPolicy.kind.kind:
                if policies.isEmpty { skipped.add(object, because: .policyBesideChanges) }
            case _ where !policies.isEmpty: skipped.add(object, because: .besidePolicies)
            // `workloadPreviews` names those that it skips.
            case .other where Self.mayBeWorkload(object): others.append(object)
            default: skipped.add(object, because: .notGoverned)
            }
        }
        self.notes = (notes + skipped.notes).map(\.line)
    }

    /// Kinds that a policy defines are not built in, and so may be.
    private static func mayBeWorkload(_ object: ManifestObject) -> Bool {
        WorkloadKinds.builtIn.mayRunPods(NamespaceObjects.target(of: object.value).kind)
            || WorkloadKinds.builtIn.scaling(by: object.value) != nil
    }

    /// Throws the first unknown field, kind or version, as `check` reports it. The API server would drop some of them.
    private static func requireValidFields(in objects: [ManifestObject]) throws {
        for object in objects {
            var set = ManifestSet(defaultNamespace: "default")
            _ = set.add(object, for: .subjects)
            if let finding = set.findings.first(where: { $0.level == .invalid }) {
                throw ClientError(finding: finding)
            }
        }
    }

    /// Throws the first error of a policy: enforced, it would block all that it matches.
    static func policies(in texts: [SourceText]) throws -> [GuardPolicy] {
        var set = ManifestSet(defaultNamespace: "default")
        set.add(texts, for: .policies)
        if let finding = set.findings.first(where: { $0.level == .invalid }) {
            throw ClientError(finding: finding)
        }
        return set.policies.compactMap { policy in
            policy.spec.map { GuardPolicy(metadata: ObjectMeta(name: policy.name), spec: $0) }
        }
    }
}
