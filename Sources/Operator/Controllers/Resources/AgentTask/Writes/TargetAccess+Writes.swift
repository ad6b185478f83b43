import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

extension TargetAccess {
    /// The change of a direct write, and then those of the objects that it acts on.
    func changes(of write: ObjectWrite, named name: String, isForApproval: Bool) async throws -> [TargetChange] {
        let change = write.change(named: name)
        // The gate denies a protected kind, so do not read anything that it refers to.
        guard ProtectedKinds.reason(change.kind) == nil else { return [change] }
        return [try await described(change, isForApproval: isForApproval)] + (try await indirectChanges(of: change))
    }

    /// Plans a write of a task on the object as it is now.
    func planWrite(_ requested: RequestedWrite) async throws -> [PlannedTarget] {
        let target = requested.target
        if target.kind.isOwn { return [.denied("\(target.title): agents change pools and agents with spec.changes")] }
        if target.kind != .node, let reason = ProtectedKinds.reason(target.kind) {
            return [.denied("\(target.title): \(reason)")]
        }
        do {
            let write = try ObjectWrite(requested, on: try await object(of: requested))
            let changes = try await changes(of: write, named: requested.name, isForApproval: true)
            var admitted = AdmittedTarget()
            (admitted.change, admitted.kind, admitted.name) = (requested.name, target.kind, target.name)
            (admitted.apiVersion, admitted.operation, admitted.uid) = (
                target.apiVersion, changes[0].operation, changes[0].targetUID
            )
            (admitted.before, admitted.after) = write.marks
            return [.planned(changes[0], admitted, denials: [])] + changes.dropFirst().map(PlannedTarget.indirect)
        } catch let problem as ObjectWrite.Problem {
            return [.denied(problem.message)]
        } catch let problem as UnavailableTarget {
            return [.denied("\(target.title): \(problem.message)")]
        } catch let status as Status where status.hasCode(.forbidden) {
            return [.denied(Self.missingRight(to: target, status))]
        }
    }

    /// The target of a write, which can be cluster-scoped; nil if it does not exist.
    func object(of write: RequestedWrite) async throws -> JSONValue? {
        let target = write.target
        guard let kind = try await context.client.resourceKind(target.kind.name, apiVersion: target.apiVersion ?? "v1")
        else {
            throw UnavailableTarget(message: "the API server does not serve this kind")
        }
        let key = ObjectKey(namespace: kind.isNamespaced ? task.namespace : "", name: target.name)
        return try await context.client.get(ResourceReference(kind: kind, key: key))
    }
}
