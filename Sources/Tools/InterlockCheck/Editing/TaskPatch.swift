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

    private init(_ target: ChangeTarget, of task: AgentTask, change: ContentChange?) {
        self.target = target
        key = ObjectKey(namespace: task.metadata.namespace, name: target.name)
        self.change = change
    }

    /// The changes that describe a lasting state. Jobs, restarts and connections to pods do not.
    ///
    /// - Parameters:
    ///   - task: with the whole patches of its writes.
    ///   - targets: the objects that its writes update, by the name of the write.
    package static func all(of task: AgentTask, targets: [String: JSONValue]) throws -> [TaskPatch] {
        let patches: [TaskPatch] =
            try ofChanges(task) + task.spec.writes.compactMap { try of($0, in: task, live: targets[$0.name]) }
        guard !patches.isEmpty else { throw nothingToPatch }
        return patches
    }

    /// The YAML documents of a task, in which each direct update is the JSON patch that the task stores. Such a patch
    /// addresses list elements by position, and so needs no live object.
    package static func documentsWithJSONPatches(of task: AgentTask) throws -> [String] {
        var documents: [String] = try ofChanges(task).map(\.yaml)
        for write in task.spec.writes {
            if write.verb == .update {
                let title: String = TaskPatch(write.target, of: task, change: nil).title
                documents.append(
                    "# JSON patch for \(title)\n" + JSONValue.array(write.patch.map(JSONValue.object)).yaml())
            } else if let patch = try of(write, in: task, live: nil) {
                documents.append(patch.yaml)
            }
        }
        guard !documents.isEmpty else { throw nothingToPatch }
        return documents
    }

    private static var nothingToPatch: ClientError {
        ClientError(.invalid, "the task changes nothing that a manifest describes")
    }

    private static func ofChanges(_ task: AgentTask) throws -> [TaskPatch] {
        guard task.spec.lease == nil else {
            throw ClientError(.invalid, "the task is a lease, which never changes a manifest and ends automatically")
        }
        return task.spec.changes.filter { $0.operation != .run }.map { change in
            let fields: JSONValue = [change.target.kind.contentField: .object(change.content ?? [:])]
            return TaskPatch(
                change.target, of: task,
                change: change.operation == .delete ? nil : ContentChange(before: [:], after: fields))
        }
    }

    /// Nil if the write changes nothing that lasts.
    private static func of(_ write: RequestedWrite, in task: AgentTask, live: JSONValue?) throws -> TaskPatch? {
        switch write.verb {
        case .connect: return nil
        case .delete: return TaskPatch(write.target, of: task, change: nil)
        case .create, .update:
            let change: ContentChange = try change(of: write, live: live, task.status)
            return change.before == change.after ? nil : TaskPatch(write.target, of: task, change: change)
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
