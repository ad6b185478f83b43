import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import YAML

/// One change of a task, in a form that can be committed.
package struct TaskPatch {
    private enum Content {
        /// Some fields of the object.
        case merge(JSONValue)
        /// The JSON patch of a direct write.
        case operations(JSONValue)
        case deletion
    }

    private let target: ChangeTarget
    private let key: ObjectKey
    private let content: Content

    /// The changes that describe a lasting state. Jobs and connections to pods do not.
    package static func all(of task: AgentTaskSpec, in namespace: String) throws -> [TaskPatch] {
        guard task.lease == nil else {
            throw ClientError(.invalid, "the task is a lease, which never changes a manifest and ends automatically")
        }
        var parts: [(ChangeTarget, Content)] = task.changes.filter { $0.operation != .run }.map { change in
            let fields: JSONValue = [change.target.kind.contentField: .object(change.content ?? [:])]
            return (change.target, change.operation == .delete ? .deletion : .merge(fields))
        }
        for write in task.writes {
            let operations = JSONValue.array(write.patch.map(JSONValue.object))
            switch write.verb {
            case .create: parts.append((write.target, .merge(try apply(operations, to: [:], of: write.target))))
            case .update: parts.append((write.target, .operations(operations)))
            case .delete: parts.append((write.target, .deletion))
            case .connect: break
            }
        }
        guard !parts.isEmpty else {
            throw ClientError(.invalid, "the task changes no object that a manifest describes")
        }
        return parts.map { TaskPatch(target: $0, key: ObjectKey(namespace: namespace, name: $0.name), content: $1) }
    }

    package var title: String { printable("\(target.kind.name) \(key)") }

    /// A document for the `patches` of a kustomization. For a new object, it is the manifest.
    package var yaml: String {
        let identity: JSONValue = [
            "apiVersion": .string(target.apiVersion ?? GPUNodePool.kind.apiVersion), "kind": .string(target.kind.name),
            "metadata": ["name": .string(key.name), "namespace": .string(key.namespace)],
        ]
        switch content {
        case .merge(let fields): return identity.applying(fields).yaml()
        case .operations(let operations): return "# JSON patch for \(title)\n" + operations.yaml()
        case .deletion: return identity.applying(["$patch": "delete"]).yaml()
        }
    }

    /// Returns the name of the changed file.
    package func apply(to edits: inout ManifestEdits) throws -> String {
        try edits.change(target.kind.name, key) { manifest in
            switch content {
            case .merge(let fields): return manifest.applying(fields)
            case .operations(let operations): return try Self.apply(operations, to: manifest, of: target)
            case .deletion: throw ClientError(.invalid, "the task deletes \(title); remove its manifest manually")
            }
        }
    }

    private static func apply(_ operations: JSONValue, to object: JSONValue, of target: ChangeTarget) throws
        -> JSONValue
    {
        do {
            return try JSONPatch(operations).apply(to: object)
        } catch {
            throw ClientError(
                .invalid,
                printable(
                    """
                    the patch does not apply to \(target.kind.name) \(target.name) (\(error)); edit its manifest \
                    manually
                    """))
        }
    }
}
