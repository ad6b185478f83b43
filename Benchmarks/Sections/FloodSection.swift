import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore

/// Measures what one agent in a loop does to all others, and what `interlock pending` needs for its tasks.
///
/// All tasks of the flood ask for the same pool, so the approval of one changes the plans of all others.
struct FloodSection {
    private static let looping = Asker(namespace: "flooded")
    private static let others: [(name: String, asker: Asker)] = [
        ("in another namespace", Asker(namespace: "calm")),
        ("of another agent", Asker(namespace: "flooded", user: .otherAgent)),
    ]

    private let cluster: RealCluster
    private let controller: ControllerProcess
    private let watch: TaskWatch
    private let sizes: Sizes
    /// Whether the controller lets the whole flood wait, or else refuses most of it.
    private let letsAllWait: Bool

    /// With the default limits of asking, and then with a policy that raises them.
    static func measure(_ sizes: Sizes) async throws -> [Figure] {
        var hasLimits = true
        let raised = try await run(sizes, raisesLimits: true) { section, knowsLimits in
            hasLimits = knowsLimits
            return try await section.flood()
        }
        // A program without limits of asking would show the same again.
        guard hasLimits else { return raised }
        return try await run(sizes, raisesLimits: false) { section, _ in try await section.flood() } + raised
    }

    static func measurePending(_ sizes: Sizes) async throws -> [Figure] {
        try await run(sizes, raisesLimits: true) { section, _ in
            try await section.create(0..<sizes.flood)
            return try await section.pending(waiting: section.settle().waiting)
        }
    }

    /// - Parameter body: also gets whether the API server has kept the fields for the limits.
    private static func run(
        _ sizes: Sizes, raisesLimits: Bool, _ body: (FloodSection, Bool) async throws -> [Figure]
    ) async throws -> [Figure] {
        try await RealCluster.with(sizes) { cluster in
            try await cluster.createRules()
            var policy = RealCluster.askingPolicy.json
            if raisesLimits {
                let limit = JSONValue.integer(Int64(2 * sizes.flood + 1_000))
                policy["spec"]?["autonomy"] = ["maxOpenTasks": limit, "maxRequestsPerMinute": limit]
            }
            let stored = try await cluster.admin.create(GuardPolicy.kind, object: policy, fieldValidation: .ignore)
            for (_, asker) in others {
                try await cluster.createNamespace(asker.namespace)
                try await cluster.createAgent(of: asker)
                try await cluster.create(GPUNodePool.make("other", in: asker.namespace))
            }
            try await cluster.createAgent(of: looping)
            try await cluster.create(GPUNodePool.make("wanted", in: looping.namespace))
            return try await ControllerProcess.with(in: cluster) { controller in
                try await cluster.waitUntilReady()
                let section = FloodSection(
                    cluster: cluster, controller: controller, watch: try await TaskWatch(cluster), sizes: sizes,
                    letsAllWait: raisesLimits)
                return try await body(section, stored[path: "spec", "autonomy", "maxOpenTasks"] != nil)
            }
        }
    }

    private var limits: String { letsAllWait ? "all may wait" : "default limits" }

    private func flood() async throws -> [Figure] {
        // The first round opens connections and fills caches.
        _ = try await verdicts()
        let calm = try await verdicts()
        var figures = zip(Self.others, calm).map { Figure(.flood, "\(limits), no flood, verdict \($0.name)", $1) }
        func compare(_ when: String) async throws {
            Progress.say("  \(limits), \(when)")
            for (index, timing) in try await verdicts().enumerated() {
                let what = "\(limits), \(when), verdict \(Self.others[index].name)"
                figures += [Figure(.flood, what, timing), Figure(.flood, what, timing, to: calm[index])]
            }
        }
        let (first, all) = (max(1, sizes.flood / 10), sizes.flood)
        let (start, server) = (UsageMeter(), cluster.serverProcessor)
        try await create(0..<first)
        try await compare("after \(first)")
        try await create(first..<all)
        try await compare("after \(all)")
        let (waiting, isSettled) = try await settle()
        let usage = try controller.usage()
        figures += [
            Figure(
                .flood, "\(limits), until all \(all) have a verdict",
                Timing(seconds: start.spent.wall, isCutOff: !isSettled), processor: usage.processor,
                server: cluster.serverProcessor - server),
            Figure(.flood, "\(limits), waiting for approval", Double(waiting), "tasks"),
            Figure(.flood, "\(limits), peak memory of the controller", usage.peak, "MB"),
        ]
        if letsAllWait { figures += try await pending(waiting: waiting) }
        try await approveOne()
        try await compare("after one approval")
        try await create(all..<(all + first), nodes: 4)
        return figures + [Figure(.flood, "\(limits), a halt after \(first) more", try await halt())]
    }

    private func verdicts() async throws -> [Timing] {
        try await watch.verdicts(for: Self.others.map(\.asker), pool: "other", limit: sizes.patience)
    }

    private func create(_ indexes: Range<Int>, nodes: Int = 3) async throws {
        try await Load.run("tasks created", indexes) { [cluster] index in
            try await cluster.ask("flood-\(index)", by: Self.looping, pool: "wanted", nodes: nodes)
        }
    }

    /// Waits until each task of the flood has a verdict.
    private func settle() async throws -> (waiting: Int, isSettled: Bool) {
        Progress.say("  waiting for all verdicts")
        let limit = 12 * sizes.patience
        var tasks: [PackedJSON] = []
        let timing = try await Waiting.until(limit: limit, every: .seconds(2)) {
            // Lists of all tasks would take processor time from the controller.
            _ = try await controller.waitUntilIdle(limit: limit)
            tasks = try await cluster.admin.listAll(AgentTask.kind, namespace: Self.looping.namespace).items
            return tasks.allSatisfy(\.hasVerdict)
        }
        return (tasks.count { $0.phase == .awaitingApproval }, !timing.isCutOff)
    }

    private func pending(waiting: Int) async throws -> [Figure] {
        var figures: [Figure] = []
        for (name, arguments) in [("pending", []), ("pending -o json", ["-o", "json"])] {
            let (seconds, peak) = try await cluster.run(["pending", "-A"] + arguments)
            figures += [
                Figure(.pending, "\(name) with \(waiting) waiting tasks, peak memory", peak, "MB"),
                Figure(.pending, "\(name) with \(waiting) waiting tasks", Timing(seconds: seconds)),
            ]
        }
        return figures
    }

    /// Returns when the pool has changed, or when the controller has been too busy for that.
    private func approveOne() async throws {
        let namespace = Self.looping.namespace
        let page = try await cluster.admin.list(AgentTask.kind, namespace: namespace, options: ListOptions(limit: 100))
        guard let task = page.items.first(where: { $0.phase == .awaitingApproval }),
            let name = task.string(at: "metadata", "name"), let digest = task.string(at: "status", "plan", "digest")
        else { throw BenchmarkError(description: "none of the first tasks of the flood waits for approval") }
        try await cluster.run(["approve", name, "-n", namespace, "-m", "benchmark", "--digest", digest], as: .approver)
        _ = try await Waiting.until(limit: sizes.patience) {
            let pool = try await cluster.admin.get(GPUNodePool.kind, namespace: namespace, name: "wanted")
            return pool[path: "status", "admitted", "replicas"] == 3
        }
    }

    /// From the start of the command until the controller confirms that it admits nothing more.
    private func halt() async throws -> Timing {
        let command = try await cluster.run(["halt", "--yes", "-m", "benchmark"])
        var timing = try await Waiting.until(limit: sizes.patience) {
            let policy = try await cluster.admin.get(GuardPolicy.kind, name: "interlock-halt")
            return policy[path: "status", "observedGeneration"] == policy[path: "metadata", "generation"]
        }
        timing.seconds += command.seconds
        return timing
    }
}
