import Controllers
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Previews

/// The tasks, pools and agents in the files of `plan`, or their policies.
package struct PlanFiles: Sendable {
    package private(set) var objects: [ManifestObject] = []
    /// Empty if there are objects: the cluster's own policies decide about those.
    package private(set) var policies: [GuardPolicy] = []
    /// The objects of other kinds. The cluster's policies decide which of them are workloads to plan.
    package private(set) var others: [ManifestObject] = []
    /// They name everything else in the files.
    package private(set) var notes: [String]

    package init(reading paths: [String]) throws {
        let files = try InputFiles(reading: paths)
        notes = InputFiles.SkippedFile.notes(files.skipped).map { "\($0.place.description): note: \($0.message)" }
        let manifests = try files.texts.map { (text: $0, file: try ManifestFile($0)) }
        objects = manifests.flatMap(\.file.objects)
        others = manifests.flatMap(\.file.otherObjects)
        try Self.requireValidFields(in: manifests.flatMap(\.file.ownObjects))
        let withPolicies = manifests.filter { $0.file.skippedKinds.contains(GuardPolicy.kind.kind) }.map(\.text)
        if objects.isEmpty { policies = try Self.policies(in: withPolicies) }
        for (text, manifest) in manifests {
            var kinds = Set(manifest.skippedKinds)
            if kinds.remove(GuardPolicy.kind.kind) != nil, !objects.isEmpty {
                notes.append(
                    """
                    \(text.name): note: skipped its policies; plan them separately, or use check to evaluate the \
                    other objects against them
                    """
                )
            }
            // `workloadPreviews` names those that it skips.
            if policies.isEmpty { kinds.subtract(manifest.otherObjects.map(\.kind)) }
            guard !kinds.isEmpty else { continue }
            let names = kinds.sorted().joined(separator: ", ")
            notes.append("\(text.name): note: skipped because Interlock does not govern these kinds: \(names)")
        }
    }

    /// Throws the first unknown field, kind or version, as `check` reports it. The API server would drop some of them.
    private static func requireValidFields(in objects: [ManifestObject]) throws {
        for object in objects {
            var set = ManifestSet(defaultNamespace: "default")
            _ = set.add(object, for: .subjects)
            if let finding = set.findings.first(where: { $0.level == .invalid }) {
                throw ClientError(.invalid, "\(finding.place.description): \(finding.message)")
            }
        }
    }

    /// What the controller would do with each object.
    ///
    /// - Parameters:
    ///   - admission: the admission policies that the controller needs, for its namespace.
    ///   - onCaveat: is called with what the verdicts may miss, because the user may not read it.
    package func previews(
        in session: ClusterSession, for requester: PlanPreviewer.Requester,
        expecting admission: (String) throws -> ExpectedAdmission, onCaveat: @Sendable (String) -> Void
    ) async throws -> [PlanPreview] {
        let namespace = session.namespace
        let controller = try await session.namespaceOfController()
        return try await PlanPreviewer.run(
            client: session.client, requester: requester, expected: try admission(controller), namespace: controller,
            within: session.onlyNamespace(
                among: objects.map { $0.value[path: "metadata", "namespace"]?.stringValue ?? namespace })
        ) { previewer in
            if let caveat = previewer.caveat { onCaveat(caveat) }
            var previews: [PlanPreview] = []
            for object in objects {
                previews.append(try await Self.preview(object, by: previewer, defaultNamespace: namespace))
            }
            return previews
        }
    }

    private static func preview(
        _ object: ManifestObject, by previewer: PlanPreviewer, defaultNamespace: String
    ) async throws -> PlanPreview {
        var value = object.value
        if value[path: "metadata", "namespace"] == nil {
            value["metadata"]?["namespace"] = .string(defaultNamespace)
        }
        do {
            return try await previewer.preview(value)
        } catch let failure as DecodingFailure {
            throw object.error(at: failure.field, failure.description)
        } catch let status as Status {
            // The first cause names a field, which has a position in the file.
            let field = status.details?.causes.first?.field ?? ""
            throw object.error(at: field, APIErrorMessage.dryRunDenial(status) ?? "\(status)")
        }
    }
}
