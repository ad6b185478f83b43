import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime

/// Measures the controller in a large cluster: its start, its rest, a verdict, and edits that concern every pool.
struct SizeSection {
    private let cluster: RealCluster
    private let controller: ControllerProcess
    private let pools: Informer<JSONValue>
    private let watch: TaskWatch
    private let sizes: Sizes

    static func measure(_ sizes: Sizes) async throws -> [Figure] {
        try await RealCluster.with(sizes, hasStillWorkloads: true) { cluster in
            let fleet = SampleFleet(nodes: sizes.nodes, pools: sizes.pools, policies: sizes.policies)
            // A kept cluster has one policy after `createPools`, and all of them after `fill`.
            let policies: Int = try await cluster.admin.listAll(GuardPolicy.kind).items.count
            if policies == 0 { try await fleet.createPools(in: cluster) }
            let pools = Informer.documents(GPUNodePool.kind, in: cluster)
            let following = Task { await pools.run() }
            defer { following.cancel() }
            let filling: [Figure] = policies > 1 ? [] : [try await fill(fleet, cluster, pools)]
            let watch = try await TaskWatch(cluster)
            return try await ControllerProcess.with(in: cluster) { controller in
                let section = SizeSection(
                    cluster: cluster, controller: controller, pools: pools, watch: watch, sizes: sizes)
                var figures = filling
                figures += try await section.start()
                figures += try await section.rest()
                figures += try await section.churn(in: fleet)
                figures += try await section.editPolicy()
                figures += try await section.editPrice()
                figures.append(try await section.admit(in: fleet))
                return figures + [Figure(.size, "peak memory", try controller.usage().peak, "MB")]
            }
        }
    }

    /// Brings the cluster to the state in which a restart finds it. Machines appear while no controller runs, because
    /// that is faster.
    private static func fill(
        _ fleet: SampleFleet, _ cluster: RealCluster, _ pools: Informer<JSONValue>
    ) async throws -> Figure {
        func wait(until what: String, _ isDone: (PackedJSON) -> Bool) async throws {
            Progress.say("  waiting until \(what)")
            try await Waiting.require(what, every: .milliseconds(500)) {
                pools.store.objects.count { isDone($0.document) } == fleet.pools
            }
        }
        let server = cluster.serverProcessor
        let admission = try await ControllerProcess.with(in: cluster) { controller in
            try await wait(until: "each pool has its NodePool") { $0.string(at: "status", "provider", "uid") != nil }
            return Figure(
                .size, "\(fleet.pools) new pools get their NodePools", Timing(seconds: controller.age),
                processor: try controller.usage().processor, server: cluster.serverProcessor - server)
        }
        try await fleet.createMachines(in: cluster)
        try await fleet.createPolicies(in: cluster)
        try await fleet.createWorkloads(in: cluster)
        try await ControllerProcess.with(in: cluster) { _ in
            try await wait(until: "each pool is ready") { $0.isReady }
        }
        return admission
    }

    private func verdict() async throws -> Timing {
        let asker = Asker(namespace: SampleFleet.namespace(0))
        return try await watch.verdicts(for: [asker], pool: "pool-0", limit: sizes.patience)[0]
    }

    private func start() async throws -> [Figure] {
        Progress.say("  a start")
        let (ready, server) = (controller.age, cluster.serverProcessor)
        // Increases are held until the workloads have been read.
        let first = try await verdict()
        let idle = try await controller.waitUntilIdle(limit: 2 * sizes.patience)
        return [
            Figure(.size, "from the start to ready", Timing(seconds: ready)), Figure(.size, "a verdict then", first),
            Figure(
                .size, "from the start to idle", Timing(seconds: controller.age, isCutOff: idle.isCutOff),
                processor: try controller.usage().processor, server: cluster.serverProcessor - server),
        ]
    }

    private func rest() async throws -> [Figure] {
        // Every budget is counted once a minute.
        Progress.say("  a minute at rest")
        let before = try controller.usage()
        try await Task.sleep(for: .seconds(60))
        let after = try controller.usage()
        return [
            Figure(.size, "processor at rest", (after.processor - before.processor) / 60 * 100, "% of one"),
            Figure(.size, "memory at rest", after.resident, "MB"),
            Figure(.size, "a verdict at rest", try await verdict()),
        ]
    }

    private func churn(in fleet: SampleFleet) async throws -> [Figure] {
        Progress.say("  changing nodes and pods")
        return try await withThrowingTaskGroup(of: Void.self) { [cluster] group in
            let (start, before) = (UsageMeter(), try controller.usage())
            group.addTask { try await fleet.replaceNodes(20, every: .seconds(1), in: cluster) }
            try await Task.sleep(for: .seconds(10))
            let verdict: Timing = try await verdict()
            try await group.waitForAll()
            let share: Double = (try controller.usage().processor - before.processor) / start.spent.wall
            return [
                Figure(.size, "a verdict while nodes and pods change", verdict),
                Figure(.size, "processor while nodes and pods change", share * 100, "% of one"),
            ]
        }
    }

    /// Each of these tasks reserves money in the ledgers of three budgets.
    private func admit(in fleet: SampleFleet) async throws -> Figure {
        Progress.say("  admissions")
        _ = try await controller.waitUntilIdle(limit: sizes.patience)
        let unraised: [String] = fleet.pools(ofTeam: 1).filter { name in
            let key = ObjectKey(namespace: SampleFleet.namespace(1), name: name)
            return pools.store[key]?.document.integer(at: "spec", "replicas") != 9
        }
        guard !unraised.isEmpty else {
            throw BenchmarkError(description: "earlier runs have raised all pools; use a new BENCH_FOLDER")
        }
        let timing = try await watch.admission(
            by: Asker(namespace: SampleFleet.namespace(1)), pools: unraised.prefix(5),
            limit: sizes.patience)
        return Figure(.size, "an admission", timing)
    }

    private func editPolicy() async throws -> [Figure] {
        let limit: Int = try await 1_000 - generation(of: GuardPolicy.kind, RealCluster.widePolicy)
        let patch: JSONValue = ["spec": ["bounds": ["maxNodesPerPool": limit.json]]]
        return try await edit("a policy for all pools", GuardPolicy.kind, RealCluster.widePolicy, patch, until: "idle")
        {
            try await controller.waitUntilIdle(limit: 2 * sizes.patience)
        }
    }

    private func editPrice() async throws -> [Figure] {
        func cost(_ pool: CachedObject<JSONValue>) -> String? { pool.document.string(at: "status", "hourlyCost") }
        let before = Dictionary(uniqueKeysWithValues: pools.store.objects.map { ($0.key, cost($0)) })
        let price: Int = try await 10 + generation(of: PriceBook.kind, "list")
        let patch: JSONValue = ["spec": ["prices": [["gpuClass": "nvidia-h100-80gb", "hourly": .string("\(price)")]]]]
        return try await edit("the price of all pools", PriceBook.kind, "list", patch, until: "each pool shows it") {
            try await Waiting.until(limit: 3 * sizes.patience, every: .milliseconds(500)) {
                pools.store.objects.allSatisfy { cost($0) == "0" || before[$0.key] != cost($0) }
            }
        }
    }

    /// Each run on a kept cluster has to write another value.
    private func generation(of kind: ResourceKind, _ name: String) async throws -> Int {
        let object: JSONValue = try await cluster.admin.get(kind, namespace: "", name: name)
        return Int(object[path: "metadata", "generation"]?.integerValue ?? 1)
    }

    private func edit(
        _ what: String, _ kind: ResourceKind, _ name: String, _ patch: JSONValue, until end: String,
        _ wait: () async throws -> Timing
    ) async throws -> [Figure] {
        Progress.say("  an edit of \(what)")
        let (start, processor, server) = (UsageMeter(), try controller.usage().processor, cluster.serverProcessor)
        _ = try await cluster.admin.mergePatch(kind, name: name, patch: patch)
        let verdict = try await verdict()
        let isCutOff = try await wait().isCutOff
        return [
            Figure(.size, "edit of \(what), a verdict then", verdict),
            Figure(
                .size, "edit of \(what), until \(end)", Timing(seconds: start.spent.wall, isCutOff: isCutOff),
                processor: try controller.usage().processor - processor, server: cluster.serverProcessor - server),
        ]
    }
}
