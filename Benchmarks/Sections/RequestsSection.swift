import Foundation
import InterlockAPI
import InterlockTestKit
import JSON

/// Counts the requests that the controller sends for a task that adds a node, in the API server's audit log.
enum RequestsSection {
    private static let tasks = 10
    /// The controller renews its lock and looks for providers at fixed times, with or without tasks.
    private static let periodic: Set<String> = ["leases", "customresourcedefinitions"]

    private struct Request: Hashable {
        var name: String
        var isRead: Bool
    }

    static func measure(_ sizes: Sizes) async throws -> [Figure] {
        try await RealCluster.with(sizes, isAudited: true) { cluster in
            let asker = Asker(namespace: "shop")
            try await cluster.createRules()
            try await cluster.createNamespace(asker.namespace)
            try await cluster.createAgent(of: asker)
            for index in 0...tasks { try await cluster.create(GPUNodePool.make("pool-\(index)", in: asker.namespace)) }
            return try await ControllerProcess.with(in: cluster) { _ in
                try await cluster.waitUntilReady()
                let watch = try await TaskWatch(cluster)
                var earlier = 0
                for index in 0...tasks {
                    try await cluster.ask("task-\(index)", by: asker, pool: "pool-\(index)", isWatched: true)
                    try await watch.success(of: ["task-\(index)"])
                    // Events and the totals of policies follow within a second. Tasks that overlapped would share them.
                    try await Task.sleep(for: .milliseconds(1_300))
                    // The first task only warms up.
                    if index == 0 { earlier = try requests(in: cluster).count }
                }
                return figures(of: try requests(in: cluster).dropFirst(earlier))
            }
        }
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

    private static func figures(of requests: ArraySlice<Request>) -> [Figure] {
        func figure(_ what: String, _ count: Int) -> Figure {
            Figure(.requests, what, Double(count) / Double(tasks), "per task")
        }
        let counts = Dictionary(requests.map { ($0.name, 1) }, uniquingKeysWith: +)
        return [
            figure("all", requests.count), figure("all writes, with dry runs", requests.count { !$0.isRead }),
            figure("all reads", requests.count(where: \.isRead)),
        ] + counts.sorted { $0.key < $1.key }.map { figure($0.key, $0.value) }
    }
}
