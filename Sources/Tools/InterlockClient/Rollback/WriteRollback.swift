import ClusterAccess
import Differences
import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// What `rollback` does to one object that direct writes have changed.
package struct WriteRollback: Sendable {
    /// Of the record. The object itself can be cluster-scoped.
    package let namespace: String
    /// The latest first. Not empty.
    package let writes: [RecordedWrite]
    fileprivate let isReplacement: Bool
    package fileprivate(set) var reversal: WriteReversal = WriteReversal(of: [], live: nil, holder: nil)
    /// Why the object cannot be read.
    fileprivate var obstacle: String?
    fileprivate var kind: ResourceKind?
    fileprivate var version: DeletePreconditions = DeletePreconditions()
    /// The Helm release that the object belongs to.
    fileprivate var release: String?

    package var title: String { "\(writes[0].title) in \(namespace)" }
    package var changesObject: Bool { reversal.action != .none }

    package var text: String {
        switch reversal.action {
        case .restore: "restores the previous values"
        case .delete: "deletes it, because the agent created it"
        case .none: remainders.isEmpty ? "nothing is left to restore" : "is kept"
        }
    }

    package var difference: ChangeDifference? {
        guard case .restore = reversal.action else { return nil }
        return ChangeDifference(change: title, before: reversal.before, after: reversal.after)
    }

    /// What cannot be rolled back, and why.
    package var remainders: [String] {
        obstacle.map { [$0] } ?? reversal.remainders.map { "\($0.path ?? "write/\($0.write)"): \($0.reason)" }
    }

    /// What the user should know besides the diff, as sentences.
    package var notes: [String] {
        guard changesObject else { return [] }
        let isConfiguration: Bool = writes[0].kind == .configMap && reversal.action != .delete
        return
            (isConfiguration
            ? ["Running pods that read it only at their start keep the current values until they restart."] : [])
            + (release.map {
                ["Helm does not learn of this. If Helm made the writes, run helm rollback \($0) instead."]
            } ?? [])
    }

    /// One step for each object, in the order in which they are written: that of the latest writes, except that ConfigMaps are
    /// restored first. The pods that the other steps start must read the previous values.
    fileprivate static func steps(of passed: PassedWrites) -> [WriteRollback] {
        func object(of entry: PassedWrites.Entry) -> [String] {
            [entry.namespace, entry.write.kind.rawValue, entry.write.name]
        }
        func identity(of entry: PassedWrites.Entry) -> [String] { object(of: entry) + [entry.write.uidDigest ?? ""] }
        let groups: [[String]: [PassedWrites.Entry]] = Dictionary(grouping: passed.entries, by: identity)
        let created: Set<[String]> = Set(passed.entries.filter { $0.write.verb == .create }.map(identity))
        let steps: [WriteRollback] = passed.entries.map(identity).withoutRepetition.compactMap { key in
            guard let entries = groups[key], let oldest = entries.last else { return nil }
            let isReplacement: Bool = passed.all.contains {
                $0.write.verb == .delete && object(of: $0) == object(of: oldest) && $0.write.at <= oldest.write.at
                    && !created.contains(identity(of: $0))
            }
            return WriteRollback(
                namespace: oldest.namespace, writes: entries.map(\.write), isReplacement: isReplacement)
        }
        func isEarly(_ step: WriteRollback) -> Bool {
            step.writes[0].kind == .configMap && step.writes.allSatisfy { $0.verb == .update }
        }
        return steps.filter(isEarly) + steps.filter { !isEarly($0) }
    }
}

extension [WriteRollback] {
    /// Equal for two rollbacks that write the same. It includes the UIDs, so that it confirms no guess at a hidden value.
    package var digest: String {
        let actions: [JSONValue] = filter(\.changesObject).map { step in
            guard case .restore(let patch) = step.reversal.action else { return [.string(step.version.uid ?? "")] }
            return [.string(step.version.uid ?? ""), patch]
        }
        return ContentDigest.sha256(.array(actions))
    }
}

extension ClusterSession {
    /// What a rollback of these writes would do now. It needs no controller.
    package func rollback(of passed: PassedWrites) async throws -> [WriteRollback] {
        var steps: [WriteRollback] = WriteRollback.steps(of: passed)
        var kinds: [TargetKind: ResourceKind] = [:]
        var holders: [String: JSONValue?] = [:]
        for index in steps.indices {
            let (write, namespace) = (steps[index].writes[0], steps[index].namespace)
            if kinds[write.kind] == nil {
                kinds[write.kind] = try await APIClusterClient(client).resourceKind(
                    write.kind.name, apiVersion: write.apiVersion)
            }
            if holders[namespace] == nil { holders[namespace] = .some(try await readableKeyHolder(in: namespace)) }
            steps[index].kind = kinds[write.kind]
            try await plan(&steps[index], holder: holders[namespace] ?? nil)
        }
        return steps
    }

    /// Writes one step as the user. It fails if the step would no longer write what it showed.
    package func apply(_ shown: WriteRollback) async throws {
        var step: WriteRollback = shown
        // The status of a failing workload changes every few seconds, and with it the version.
        for _ in 0..<8 {
            do throws(APIError) { return try await write(step) } catch {
                guard error.status?.code == 409 else { throw error }
            }
            try await plan(&step, holder: try await readableKeyHolder(in: step.namespace))
            guard step.reversal.action == shown.reversal.action else { break }
        }
        throw ClientError(.conflict, "it was changed in the meantime; repeat the rollback to see its current diff")
    }

    private func write(_ step: WriteRollback) async throws(APIError) {
        guard let kind = step.kind else { return }
        let (namespace, name) = (kind.isNamespaced ? step.namespace : "", step.writes[0].name)
        switch step.reversal.action {
        case .none: return
        case .delete:
            // By default, the pods of a Job would keep running.
            try await client.delete(
                kind, namespace: namespace, name: name, preconditions: step.version, propagationPolicy: .background)
        case .restore(var patch):
            var metadata: JSONValue = patch["metadata"] ?? [:]
            metadata["resourceVersion"] = step.version.resourceVersion?.json
            patch["metadata"] = metadata
            _ = try await client.mergePatch(
                kind, namespace: namespace, name: name, patch: patch, fieldManager: WriteReversal.fieldManager,
                fieldValidation: .strict)
        }
    }

    private func plan(_ step: inout WriteRollback, holder: JSONValue?) async throws {
        guard let kind = step.kind else {
            step.obstacle = "the API server no longer serves this kind in \(step.writes[0].apiVersion)"
            return
        }
        var live: JSONValue?
        // Nothing of a connection or a Secret can be restored, so the user needs no permission for it.
        if step.writes.contains(where: { $0.omission == nil && $0.verb != .delete }) {
            do {
                live = try await find(
                    kind, namespace: kind.isNamespaced ? step.namespace : nil, name: step.writes[0].name)
            } catch let error as APIError where error.isForbidden {
                step.obstacle = "you do not have permission to get \(kind.qualifiedPlural)"
                return
            }
        }
        let metadata: JSONValue? = live?["metadata"]
        step.version = DeletePreconditions(
            uid: metadata?["uid"]?.stringValue, resourceVersion: metadata?["resourceVersion"]?.stringValue)
        step.release = metadata?[path: "annotations", "meta.helm.sh/release-name"]?.stringValue
        step.reversal = WriteReversal(of: step.writes, live: live, holder: holder, isReplacement: step.isReplacement)
    }

    /// Without it, only the writes that have no hidden values can be rolled back, and the others say so.
    private func readableKeyHolder(in namespace: String) async throws -> JSONValue? {
        do throws(APIError) { return try await client.keyHolderOfCreations(in: namespace) } catch {
            guard error.isNotFound || error.isForbidden else { throw error }
            return nil
        }
    }
}
