import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

extension CachedObject<ObjectMeta> {
    /// Nil if the namespace cannot be read.
    var namespaceLabels: [String: String]? {
        value?.labels
    }
}

extension CachedObject<AgentTask> {
    /// Reads the document without decoding the task.
    var phase: TaskPhase? { document.string(at: "status", "phase").flatMap(TaskPhase.init(rawValue:)) }

    /// Whether the task has ended with its current spec. Does not decode the task.
    var hasEnded: Bool { phase?.isEnd == true && isObserved }

    /// Read without decoding the task.
    var deletesSomething: Bool {
        (document["spec"]?["changes"]?.elements ?? []).contains {
            $0.string(at: "operation") == Operation.delete.rawValue
        }
    }

    /// Read without decoding the task.
    var isLeased: Bool { document.string(at: "spec", "lease") != nil }
}

extension CachedObject {
    /// Whether the status is about the current spec. Does not decode the object.
    var isObserved: Bool {
        (document.integer(at: "status", "observedGeneration") ?? 0)
            == (document.integer(at: "metadata", "generation") ?? 0)
    }

    /// Does not decode the object.
    func owners(of kind: ResourceKind) -> [OwnerReference] {
        OwnerReference.all(in: document["metadata"]?["ownerReferences"]?.value).filter { $0.kind == kind.kind }
    }

    /// Whether the status has a condition of this type. Does not decode the object.
    func hasCondition(_ type: String) -> Bool {
        (document["status"]?["conditions"]?.elements ?? []).contains { $0.string(at: "type") == type }
    }
}
