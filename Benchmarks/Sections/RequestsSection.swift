import Foundation
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore

/// Counts the requests that the controller sends for a task that adds a node, in the API server's audit log.
enum RequestsSection {
    private static let tasks = 5
    private static let asker = Asker(namespace: "shop")
    /// The controller renews its lock and looks for providers at fixed times, with or without tasks.
    private static let periodic: Set<String> = ["leases", "customresourcedefinitions"]

    private struct Request: Hashable {
        var name: String
        var isRead: Bool
    }

    static func measure(_ sizes: Sizes) async throws -> [Figure] {
        try await RealCluster.with(sizes, isAudited: true) { cluster in
            try await cluster.createRules(hasBudget: false)
            try await cluster.createNamespace(asker.namespace)
            try await cluster.createAgent(of: asker)
            for index in 0..<(2 * (tasks + 1)) {
                try await cluster.create(GPUNodePool.make("pool-\(index)", in: asker.namespace))
            }
            return try await ControllerProcess.with(in: cluster) { _ in
                let plain = try await run(from: 0, in: cluster)
                let budget = RealCluster.policy(RealCluster.widePolicy).json[path: "spec", "budget"] ?? .null
                _ = try await cluster.admin.mergePatch(
                    GuardPolicy.kind, name: RealCluster.widePolicy, patch: ["spec": ["budget": budget]])
                return figures("no budget", of: plain)
                    + figures("a budget", of: try await run(from: tasks + 1, in: cluster))
            }
        }
    }

    /// Runs tasks one by one, and returns their requests. A first one only warms up.
    private static func run(from first: Int, in cluster: RealCluster) async throws -> ArraySlice<Request> {
        try await cluster.waitUntilReady()
        let watch = try await TaskWatch(cluster)
        var earlier = 0
        for index in first...(first + tasks) {
            try await cluster.ask("task-\(index)", by: asker, pool: "pool-\(index)", isWatched: true)
            try await watch.success(of: ["task-\(index)"])
            // Events and the totals of policies follow within a second. Tasks that overlapped would share them.
            try await Task.sleep(for: .milliseconds(1_300))
            if index == first { earlier = try requests(in: cluster).count }
        }
        return try requests(in: cluster).dropFirst(earlier)
    }

    private static func requests(in cluster: RealCluster) throws -> [Request] {
        // The server may be in the middle of the last line.
        let lines = try String(contentsOfFile: "\(cluster.folder)/audit.log", encoding: .utf8).utf8
            .split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).dropLast()
        return try lines.compactMap { line in
            let event = try JSONValue(parsing: Array(line))
            let (verb, uri) = (event["verb"]?.stringValue ?? "", event["requestURI"]?.stringValue ?? "")
            let parts = ["resource", "subresource"].compactMap { event["objectRef"]?[$0]?.stringValue }
            guard verb != "watch", !parts.contains(where: periodic.contains) else { return nil }
            let what = parts.isEmpty ? uri : parts.joined(separator: "/")
            return Request(
                name: "\(verb) \(what)" + (uri.contains("dryRun=") ? ", dry run" : ""),
                isRead: verb == "get" || verb == "list")
        }
    }

    private static func figures(_ setting: String, of requests: ArraySlice<Request>) -> [Figure] {
        func figure(_ what: String, _ count: Int) -> Figure {
            Figure(.requests, "\(setting), \(what)", Double(count) / Double(tasks), "per task")
        }
        let counts = Dictionary(requests.map { ($0.name, 1) }, uniquingKeysWith: +)
        return [
            figure("all", requests.count), figure("all writes, with dry runs", requests.count { !$0.isRead }),
            figure("all reads", requests.count(where: \.isRead)),
        ] + counts.sorted { $0.key < $1.key }.map { figure($0.key, $0.value) }
    }
}
