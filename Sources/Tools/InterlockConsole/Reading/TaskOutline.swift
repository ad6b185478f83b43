import InterlockAPI
import InterlockClient
import KubeCore

/// What pages need of a task that they only count.
struct TaskOutline: Sendable {
    let namespace: String
    let agent: String
    let phase: TaskPhase?
    let isRunning: Bool
    let targets: [(kind: TargetKind, name: String)]

    init(_ spec: AgentTaskSpec, in namespace: String, phase: TaskPhase?, isRunning: Bool) {
        self.isRunning = isRunning
        self.namespace = namespace
        self.phase = phase
        agent = spec.agent
        targets = spec.targets.map { ($0.kind, $0.name) }
    }

    init(_ task: AgentTask) {
        self.init(
            task.spec, in: task.metadata.namespace, phase: task.status.phase, isRunning: GuardedObject(task).isRunning)
    }

    /// Each once.
    var pools: Set<ObjectKey> {
        Set(targets.filter { $0.kind == .gpuNodePool }.map { ObjectKey(namespace: namespace, name: $0.name) })
    }
}
