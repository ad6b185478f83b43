import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension AdmissionService {
    /// Why an admitted lease must not begin now; nil if it may.
    func denialMessage(
        forLease replicas: Int, of task: AgentTask, on pool: GPUNodePool, at now: Timestamp
    ) -> String? {
        let request = request(forLease: replicas, of: task, on: pool)
        return objection(to: request, for: task.status.changing, agent: agent(of: task), at: now)?.message
    }

    func request(forLease replicas: Int, of task: AgentTask, on pool: GPUNodePool) -> ChangeRequest {
        let name = pool.metadata.name
        let change = task.status.admission?.targets.first { $0.name == name && $0.kind == .gpuNodePool }?.change
        var after = pool.status.admittedBase ?? pool.spec
        after.replicas = replicas
        let leased = TargetChange(
            name: change ?? "", kind: .gpuNodePool, target: name, targetUID: pool.metadata.uid,
            labels: pool.metadata.labels, before: pool.status.withoutLeases?.json, after: after.json,
            scaling: pool.status.scaling, nodes: pool.status.nodes)
        return request(of: task, for: [leased])
    }
}
