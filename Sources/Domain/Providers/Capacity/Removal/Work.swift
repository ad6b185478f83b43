import InterlockAPI
import JSON
import KubeCore

/// The pods of one owner that lose their work in a drain.
struct Work: Sendable {
    let owner: WorkOwner
    /// For a job or pod group, with its pods on all nodes.
    let pods: [NodePod]

    /// The work of these pods, starting with the most GPUs. The order does not change with time, so that a waiting plan is
    /// not written again.
    static func all(of pods: [NodePod]) -> [Work] {
        Dictionary(grouping: pods, by: \.owner)
            .map { owner, pods in Work(owner: owner, pods: pods.first?.group ?? pods) }
            .map { (gpus: -$0.gpus, start: $0.started?.microseconds ?? .max, key: $0.owner.sortKey, work: $0) }
            .sorted { ($0.gpus, $0.start, $0.key) < ($1.gpus, $1.start, $1.key) }.map(\.work)
    }

    var gpus: Int { pods.reduce(0) { $0 + $1.gpus } }
    var started: Timestamp? { pods.compactMap(\.started).min() }

    /// Including the time on nodes that it has lost.
    var begun: Timestamp? { pods.flatMap { [$0.started, $0.jobStarted] }.compactMap(\.self).min() }

    /// Whether it consists of replicas without GPUs, such as the cluster's own services. Their controller starts them again.
    var isIncidental: Bool { !owner.stopsAsWhole && owner.kind != "Pod" && gpus == 0 }

    var listed: EvictedWork {
        var listed = EvictedWork()
        listed.kind = owner.kind
        listed.namespace = owner.namespace
        listed.name = owner.name
        listed.uid = owner.uid
        listed.pods = pods.count
        listed.gpus = gpus
        listed.startedAt = started
        return listed
    }

    func loss(at now: Timestamp) -> Loss {
        let users = pods.filter { $0.gpus > 0 }
        let seconds = users.reduce(0.0) {
            $0 + Double($1.gpus) * Double(max(0, (now - ($1.started ?? now)).components.seconds))
        }
        return Loss(
            priority: users.map(\.priority).max() ?? .min, gpuSeconds: seconds, gpus: Double(gpus),
            pods: Double(pods.count))
    }
}

/// What a drain costs. Losses are compared by their properties in this order.
struct Loss: Sendable, Hashable, Comparable {
    /// The highest priority of the pods with GPUs. Other pods are often system pods with a high priority.
    var priority: Int = .min
    var gpuSeconds: Double = 0
    var gpus: Double = 0
    var pods: Double = 0

    static let unknown: Loss = Loss(priority: .max, gpuSeconds: .infinity)

    static func < (left: Loss, right: Loss) -> Bool {
        (left.priority, left.gpuSeconds, left.gpus, left.pods)
            < (right.priority, right.gpuSeconds, right.gpus, right.pods)
    }

    /// - Parameter nodes: how many nodes become free for the other loss.
    func adding(_ other: Loss, sharedBy nodes: Int = 1) -> Loss {
        let share = Double(max(1, nodes))
        return Loss(
            priority: max(priority, other.priority), gpuSeconds: gpuSeconds + other.gpuSeconds / share,
            gpus: gpus + other.gpus / share, pods: pods + other.pods / share)
    }
}

extension [String: NodePods] {
    /// The same nodes, whose pods now know when their jobs started.
    ///
    /// - Parameter jobs: objects that own pods. The time that one has waited in a queue does not count.
    package func dated(by jobs: [JSONValue]) -> [String: NodePods] {
        var starts: [String?: Timestamp] = [:]
        for job in jobs {
            guard let uid = job[path: "metadata", "uid"]?.stringValue else { continue }
            let time: JSONValue? = job[path: "status", "startTime"] ?? job[path: "metadata", "creationTimestamp"]
            starts[uid] = time?.stringValue.flatMap(Timestamp.init(parsing:))
        }
        return mapValues { node in
            guard case .known(var pods) = node else { return node }
            for index in pods.indices where pods[index].owner.stopsAsWhole {
                pods[index].jobStarted = starts[pods[index].controller]
            }
            return .known(pods)
        }
    }

    /// The same nodes, whose pods now know the other members of their jobs and pod groups.
    ///
    /// - Parameter others: the results of `GroupQuery`, without pods that are not bound to a node.
    package func completingGroups(with others: [NodePod]) -> [String: NodePods] {
        // A pod can be in two lists, or be missing from the later one.
        let all = Dictionary<ObjectKey, NodePod>((values.flatMap(\.pods) + others).map { ($0.key, $0) }) { first, _ in
            first
        }
        let groups = Dictionary<WorkOwner, [NodePod]>(grouping: all.values.filter(\.owner.stopsAsWhole), by: \.owner)
        return mapValues { node in
            guard case .known(var pods) = node else { return node }
            for index in pods.indices { pods[index].group = groups[pods[index].owner] }
            return .known(pods)
        }
    }
}
