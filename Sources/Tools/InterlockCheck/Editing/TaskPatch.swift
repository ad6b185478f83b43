import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import YAML

/// One change of a task, in a form that can be committed.
package struct TaskPatch {
    /// The API groups whose lists kustomize merges by their keys.
    private static let strategicGroups: Set<String> = ["", "apps", "batch"]

    private let target: ChangeTarget
    private let key: ObjectKey
    /// Nil for a deletion.
    private let change: ContentChange?

    /// The changes that describe a lasting state. Jobs, restarts and connections to pods do not.
    ///
    /// - Parameters:
    ///   - task: with the whole patches of its writes.
    ///   - targets: the objects that its writes update, by the name of the write.
    package static func all(of task: AgentTask, targets: [String: JSONValue]) throws -> [TaskPatch] {
        guard task.spec.lease == nil else {
            throw ClientError(.invalid, "the task is a lease, which never changes a manifest and ends automatically")
        }
        var parts: [(ChangeTarget, ContentChange?)] = task.spec.changes.filter { $0.operation != .run }.map { change in
            let fields: JSONValue = [change.target.kind.contentField: .object(change.content ?? [:])]
            return (change.target, change.operation == .delete ? nil : ContentChange(before: [:], after: fields))
        }
        for write in task.spec.writes where write.verb != .connect {
            let change: ContentChange? =
                write.verb == .delete ? nil : try change(of: write, live: targets[write.name], task.status)
            if change.map({ $0.before != $0.after }) ?? true { parts.append((write.target, change)) }
        }
        guard !parts.isEmpty else {
            throw ClientError(.invalid, "the task changes nothing that a manifest describes")
        }
        return parts.map {
            TaskPatch(target: $0, key: ObjectKey(namespace: task.metadata.namespace, name: $0.name), change: $1)
        }
    }

    private static func change(of write: RequestedWrite, live: JSONValue?, _ status: AgentTaskStatus) throws
        -> ContentChange
    {
        let title: String = "\(write.target.kind.name) \(write.target.name)"
        let reason: String
        do {
            if write.verb == .create {
                let patch = try JSONPatch(.array(write.patch.map(JSONValue.object)))
                return ContentChange(before: [:], after: try patch.apply(to: [:]))
            }
            if let change = try ContentChange(write, live: live, status: status) { return change }
            let event: String = live == nil ? "is gone, or you may not read it" : "has changed again"
            reason = "\(title) \(event), so the list elements that the write changes cannot be identified"
        } catch let problem as ObjectWrite.Problem {
            reason = problem.message
        } catch {
            reason = "the patch does not apply to \(title) (\(error))"
        }
        throw ClientError(.conflict, printable("\(reason); edit its manifest manually"))
    }

    package var title: String { printable("\(target.kind.name) \(key)") }

    /// A document for the `patches` of a kustomization. For a new object, it is the manifest.
    package var yaml: String {
        let identity: JSONValue = [
            "apiVersion": .string(target.apiVersion ?? GPUNodePool.kind.apiVersion), "kind": .string(target.kind.name),
            "metadata": ["name": .string(key.name), "namespace": .string(key.namespace)],
        ]
        let fields: JSONValue? = change?.patch(isStrategic: Self.strategicGroups.contains(target.kind.group))
        return identity.applying(fields ?? ["$patch": "delete"]).yaml()
    }

    /// - Returns: the name of the changed file, and what the user should check.
    package func apply(to edits: inout ManifestEdits) throws -> (file: String, warnings: [String]) {
        guard let change else { throw ClientError(.invalid, "the task deletes \(title); remove its manifest manually") }
        var differing: [String] = []
        let file: String = try edits.change(target.kind, key) { manifest in
            do throws(ManifestMerge.Mismatch) {
                let merge = try ManifestMerge(change, into: manifest.value)
                differing = merge.differing
                return merge.result
            } catch {
                throw manifest.error(
                    at: "metadata.name",
                    printable(
                        "cannot edit \(title), because \(error.reason); omit --write to get a patch for the overlay"))
            }
        }
        let warnings: [String] = differing.map {
            printable("\(file) differed from the cluster in \($0); check that no overlay sets it")
        }
        return (file, warnings)
    }
}
