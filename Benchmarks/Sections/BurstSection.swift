import Foundation
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore

/// Measures many tasks at once, each of which adds a node to its own pool: with one leader, and with shards.
enum BurstSection {
    private static let shardCounts = [1, 2, 4]

    private struct Burst {
        /// Seconds until all tasks were created, and until all had succeeded.
        var creation: Double
        var whole: Double
        /// Processor seconds of each controller, and of the API server.
        var processors: [Double]
        var server: Double
    }

    static func measure(_ sizes: Sizes) async throws -> [Figure] {
        try await with(namespaces: 1, sizes) { cluster, askers in
            try await ControllerProcess.with(in: cluster) { controller in
                var figures: [Figure] = []
                for (width, how) in [(16, "created 16 at a time"), (1, "created one by one")] {
                    let burst = try await run("width-\(width)", width: width, askers, [controller], cluster, sizes)
                    let what = "\(sizes.tasks) tasks \(how)"
                    let (creation, whole) = (Timing(seconds: burst.creation), Timing(seconds: burst.whole))
                    figures += [
                        Figure(.burst, "\(what), until all exist", creation),
                        Figure(
                            .burst, "\(what), until all have succeeded", whole, processor: burst.processors.first,
                            server: burst.server),
                        Figure(.burst, "\(what), the second time to the first", whole, to: creation),
                    ]
                }
                return figures
            }
        }
    }

    /// Each shard has its own process. Where they share processors, the time of the busiest one shows the most that
    /// separate machines could gain.
    static func measureShards(_ sizes: Sizes) async throws -> [Figure] {
        try await with(namespaces: 8, sizes) { cluster, askers in
            var figures: [Figure] = []
            for count in shardCounts {
                let arguments = ["--shards", "\(count)"]
                figures += try await ControllerProcess.with(replicas: count, arguments: arguments, in: cluster) { all in
                    let leaders = try await leaders(of: count, in: cluster)
                    let burst = try await run("shards-\(count)", width: 16, askers, all, cluster, sizes)
                    let what = "--shards \(count), led by \(leaders)"
                    let each = 1e3 / Double(sizes.tasks)
                    return [
                        Figure(
                            .shards, "\(what), \(sizes.tasks) tasks", Timing(seconds: burst.whole),
                            processor: burst.processors.reduce(0, +), server: burst.server),
                        Figure(
                            .shards, "\(what), busiest process", (burst.processors.max() ?? 0) * each, "ms per task"),
                        Figure(
                            .shards, "\(what), memory of all", try all.reduce(0) { $0 + (try $1.usage().peak) }, "MB"),
                    ]
                }
            }
            return figures
        }
    }

    private static func with(
        namespaces: Int, _ sizes: Sizes, _ body: (RealCluster, [Asker]) async throws -> [Figure]
    ) async throws -> [Figure] {
        try await RealCluster.with(sizes) { cluster in
            try await cluster.createRules(hasBudget: false)
            let askers = (0..<namespaces).map { Asker(namespace: "team-\($0)") }
            for asker in askers {
                try await cluster.createNamespace(asker.namespace)
                try await cluster.createAgent(of: asker)
            }
            return try await body(cluster, askers)
        }
    }

    /// Waits until each shard has a leader, and returns the number of processes that lead.
    private static func leaders(of shards: Int, in cluster: RealCluster) async throws -> Int {
        var holders: [String] = []
        try await Waiting.require("each shard has a leader", every: .milliseconds(250)) {
            holders = try await cluster.admin.listAll(.lease, namespace: "interlock-system").items
                .filter { $0.string(at: "metadata", "name")?.hasPrefix("interlock-controller") == true }
                .compactMap { $0.string(at: "spec", "holderIdentity") }.filter { !$0.isEmpty }
            return holders.count >= shards
        }
        return Set(holders).count
    }

    /// - Parameter width: the number of requests that create tasks at the same time.
    private static func run(
        _ name: String, width: Int, _ askers: [Asker], _ controllers: [ControllerProcess], _ cluster: RealCluster,
        _ sizes: Sizes
    ) async throws -> Burst {
        let names = (0..<sizes.tasks).map { "\(name)-\($0)" }
        try await Load.run("pools created", names.indices) { index in
            try await cluster.create(GPUNodePool.make(names[index], in: askers[index % askers.count].namespace))
        }
        try await cluster.waitUntilReady()
        let watch = try await TaskWatch(cluster)
        func settled() async throws -> [Double] {
            for controller in controllers { _ = try await controller.waitUntilIdle(limit: sizes.patience) }
            return try controllers.map { try $0.usage().processor }
        }
        let before = try await settled()
        let (start, server) = (UsageMeter.now(CLOCK_MONOTONIC), cluster.serverProcessor)
        try await Load.run("tasks created", names.indices, width: width) { index in
            try await cluster.ask(names[index], by: askers[index % askers.count], pool: names[index], isWatched: true)
        }
        let creation = UsageMeter.now(CLOCK_MONOTONIC) - start
        let whole = try await watch.success(of: names) - start
        let spent = cluster.serverProcessor - server
        return Burst(
            creation: creation, whole: whole, processors: zip(try await settled(), before).map(-), server: spent)
    }
}
