import Cryptography
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Text

/// The AgentTask that asks for the nodes of a workload, or for its start.
struct WorkloadTask {
    private static let scheme: String = TaskOrigin.kueueScheme

    let workload: QueuedWorkload
    let check: NodeCheck

    /// The same for each attempt, so that an approval is found again.
    var key: ObjectKey {
        let digest = Hexadecimal.text(Digest.sha256("\(workload.uid) \(check.name)".utf8)).prefix(10)
        return ObjectKey(
            namespace: check.poolKey(for: workload.key)?.namespace ?? workload.key.namespace,
            name: "kueue-\(workload.key.name.prefix(200))-\(digest)")
    }

    func json(nodes: Int, gpus: Int) -> JSONValue {
        json(with: [
            "justification": .string("It has quota in queue \(workload.queue), and needs \(gpus) GPUs."),
            "changes": [change(nodes: nodes)], "lease": .string(length.description),
        ])
    }

    func json(start: RequestedWrite) -> JSONValue {
        json(with: ["justification": justification(attempt: 1), "writes": [start.json]])
    }

    /// A denied task is evaluated again only after an edit, so each attempt has its own text.
    func justification(attempt: Int) -> JSONValue {
        .string("It got quota in queue \(workload.queue)." + (attempt > 1 ? " This is attempt \(attempt)." : ""))
    }

    private func json(with request: JSONValue) -> JSONValue {
        let spec: JSONValue = [
            "agent": .string(check.agent), "objective": .string("Run workload \(workload.key) of Kueue"),
            "context": [["name": "workload", "uri": .string(Self.scheme + workload.key.description)]],
        ]
        return [
            "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
            "metadata": ["name": .string(key.name), "namespace": .string(key.namespace)],
            "spec": spec.merging(patch: request),
        ]
    }

    func change(nodes: Int) -> JSONValue {
        [
            "name": "nodes", "target": ["kind": .string(GPUNodePool.kind.kind), "name": .string(check.pool ?? "")],
            "spec": ["replicas": .integer(Int64(nodes))],
        ]
    }

    /// With half an hour for the start of the nodes.
    private var length: DurationString {
        workload.longestRun.map { .seconds($0.milliseconds / 1_000 + 1_800) } ?? check.lease
    }

    /// One more time the same length.
    func renewedLength(of task: AgentTask) -> DurationString {
        .seconds(((task.spec.lease ?? length).milliseconds + length.milliseconds) / 1_000)
    }
}

extension WorkloadTask {
    /// The workload that a task is for; nil if it is for something else.
    static func workload(of task: CachedObject<AgentTask>) -> ObjectKey? {
        guard task.key.name.hasPrefix("kueue-"), let task = task.value,
            let address = task.spec.context.first(where: { $0.name == "workload" })?.uri, address.hasPrefix(scheme)
        else { return nil }
        let parts = address.dropFirst(scheme.count).split(separator: "/").map(String.init)
        return parts.count == 2 ? ObjectKey(namespace: parts[0], name: parts[1]) : nil
    }
}
