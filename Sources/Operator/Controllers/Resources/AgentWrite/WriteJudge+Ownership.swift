import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// Finds out which of the objects that a write touches were created under a grant.
extension WriteJudge {
    func request(_ asked: ChangeRequest, of write: AgentWrite, under active: ActiveGrant) async throws -> ChangeRequest
    {
        var grant: ActiveGrant = active
        let snapshot: Snapshot = try context.cluster.snapshot(at: context.now())
        var isOwn: Bool = write.write.stored == nil && write.review.subresource.isEmpty
        if let top = try await ownObject(behind: write, under: grant.status) {
            // A change under the grant would give an end to a workload that needed none.
            isOwn =
                write.write.verb != .update
                || !grant.status.unleased.contains(top[path: "metadata", "uid"]?.stringValue ?? "")
                || snapshot.usesGPUs(asked.changes[0], in: write.namespace)
            if write.write.verb == .connect, top != write.write.stored { grant.workload = TargetChange(unchanged: top) }
        }
        grant.ownAccess = try await ownAccess(of: asked.changes[0], under: grant.status, in: write.namespace)
        var request: ChangeRequest = snapshot.request(asked, under: grant, isOwn: isOwn)
        request.changes[0] = try await WorkloadReader(context, in: write.namespace).withNeighbors(
            request.changes[0], under: snapshot.policies)
        return request
    }

    /// The target or its owner, if it was created under the grant and nobody has taken it over.
    private func ownObject(behind write: AgentWrite, under grant: GrantStatus) async throws -> JSONValue? {
        guard let stored = write.write.stored else { return nil }
        var top: JSONValue = stored
        // The pods and Jobs that a workload has made end with it, so they can be entered and deleted, but get no own lease.
        for _ in 0..<3 where [.connect, .delete].contains(write.write.verb) && !grant.owns(top) {
            guard let owner = try await controller(of: top, in: write.namespace),
                WorkloadID(ChangeTarget(ofManifest: owner).kind, PodView(owner).name).includes(top)
            else { return nil }
            top = owner
        }
        let uid: String? = top[path: "metadata", "uid"]?.stringValue
        // Interlock had stopped what is older than the grant's last approval, so a person has started it again.
        let created: Timestamp? = top[path: "metadata", "creationTimestamp"]?.stringValue.flatMap(
            Timestamp.init(parsing:))
        let isRunning: Bool =
            top[path: "spec", "replicas"].map { $0 != 0 }
            ?? (top[path: "spec", "suspend"] == false && top[path: "status", "completionTime"] == nil)
        if isRunning, created.map({ $0 < grant.from + .seconds(-5) }) ?? false,
            !context.cluster.workloadLeases.contains(where: { $0.grant == grant.id && $0.uid == uid })
        {
            return nil
        }
        let isOwn: Bool =
            grant.owns(top) && !top.hasKeepAnnotation
            && !context.cluster.workloadLeases.contains {
                $0.grant == grant.id && $0.uid == uid
                    && ($0.isForeign == true
                        || ((top != stored || write.review.isDryRun) && $0.isFollowed && $0.isTakenOver(top)))
            }
        return isOwn ? top : nil
    }

    private func controller(of object: JSONValue, in namespace: String) async throws -> JSONValue? {
        guard
            let reference = object[path: "metadata", "ownerReferences"]?.arrayValue?.first(where: {
                $0["controller"] == true
            }),
            let version = reference["apiVersion"]?.stringValue,
            TargetKind.grantable.contains(where: { version.hasPrefix($0.group + "/") }),
            let name = reference["name"]?.stringValue, ObjectName.isPossible(name),
            let kind = try await context.client.resourceKind(reference["kind"]?.stringValue ?? "", apiVersion: version)
        else { return nil }
        do {
            // The controller may list ReplicaSets, but not get one.
            let found: [JSONValue?] =
                kind.kind == "ReplicaSet"
                ? try await context.client.list(
                    kind, in: namespace, labelled: "pod-template-hash=\(name.split(separator: "-").last ?? "")")
                : [
                    try await context.client.get(
                        ResourceReference(kind: kind, key: ObjectKey(namespace: namespace, name: name)))
                ]
            return found.compactMap(\.self).first { $0[path: "metadata", "uid"] == reference["uid"] }
        } catch let status as Status where status.hasCode(.forbidden, .badRequest) {
            return nil
        }
    }

    private func ownAccess(of change: TargetChange, under grant: GrantStatus, in namespace: String) async throws -> Set<
        String
    > {
        let claim = ResourceKind.volumeClaim
        let fields = GrantedFields(specOf: change)
        var own: Set<String> = []
        for (access, kind) in [(GrantedFields.Access.secret, ResourceKind.secret), (.volume, claim)] {
            for name in Set(fields.names[access] ?? []) where grant.objects.values.contains("\(kind.kind)/\(name)") {
                let reference = ResourceReference(kind: kind, key: ObjectKey(namespace: namespace, name: name))
                if grant.owns(try await WorkloadReader(context, in: namespace).readable(reference)) {
                    own.insert(access.value(name))
                }
            }
        }
        return own
    }
}

extension GrantStatus {
    func owns(_ object: JSONValue?) -> Bool {
        objects[object?[path: "metadata", "uid"]?.stringValue ?? ""] != nil
    }
}
