import InterlockAPI
import KubeCore

extension ClusterSession {
    /// Reads a task, a pool or an agent.
    package func guarded(_ reference: GuardedReference) async throws -> GuardedObject {
        let json = try await named(reference.kind, ObjectKey(namespace: namespace, name: reference.name))
        do throws(DecodingFailure) {
            return try GuardedObject(json: json, kind: reference.kind)
        } catch {
            throw ClientError(.failed, "\(reference.description) in namespace \(namespace) cannot be read: \(error)")
        }
    }

    /// What lists print of the objects of a kind that has plans.
    ///
    /// - Parameters:
    ///   - namespaces: the empty name stands for all.
    ///   - isWanted: an object for which it is false is not decoded.
    package func briefs(
        _ kind: NamedKind, in namespaces: [String], as form: ListForm,
        where isWanted: (ListedObject) -> Bool = { _ in true }
    ) async throws -> [ObjectBrief] {
        try await reduce(kind.resource, in: namespaces, into: []) { briefs, item in
            let listed = ListedObject(item, kind: kind.resource)
            if isWanted(listed), let object = listed.decoded() { briefs.append(ObjectBrief(object, as: form)) }
        }
    }

    /// The task that set the admitted spec of `object`; nil if there was none, or it was deleted.
    package func task(behind object: GuardedObject) async throws -> GuardedObject? {
        guard let name = object.admittedBy?.task else { return nil }
        let parts = name.split(separator: "/", maxSplits: 1).map(String.init)
        guard parts.count == 2 else { return nil }
        guard let json = try await find(AgentTask.kind, namespace: parts[0], name: parts[1]) else { return nil }
        do throws(DecodingFailure) {
            return try GuardedObject(json: json, kind: AgentTask.kind)
        } catch {
            throw ClientError(.failed, "AgentTask \(printable(name)) cannot be read: \(error)")
        }
    }
}
