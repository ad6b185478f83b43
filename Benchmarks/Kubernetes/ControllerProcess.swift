import Foundation
import HTTP
import JSON
import Programs

/// `interlock controller` in its own process, as its service account, with its default settings.
struct ControllerProcess: Sendable {
    private let program: BackgroundProgram
    private let log: String
    private let start = UsageMeter()

    private init(in cluster: RealCluster, arguments: [String]) async throws {
        log = "\(cluster.folder)/controller-\(UUID().uuidString).log"
        program = try await BackgroundProgram(
            path: cluster.program,
            arguments: [
                "controller", "--kubeconfig", "\(cluster.folder)/kubeconfig-interlock", "--listen", "127.0.0.1:0",
                "--log-format", "json",
            ] + arguments, environment: ProcessInfo.processInfo.environment, errors: .file(log))
    }

    /// Runs `body` when all replicas are ready, and stops them afterwards.
    static func with<Answer>(
        replicas: Int, arguments: [String], in cluster: RealCluster,
        _ body: ([ControllerProcess]) async throws -> Answer
    ) async throws -> Answer {
        var all: [ControllerProcess] = []
        let result: Result<Answer, any Error>
        do {
            for _ in 0..<replicas { all.append(try await ControllerProcess(in: cluster, arguments: arguments)) }
            for controller in all { try await controller.waitUntilReady() }
            result = .success(try await body(all))
        } catch {
            result = .failure(error)
        }
        for controller in all { await controller.program.stop() }
        return try result.get()
    }

    static func with<Answer>(
        in cluster: RealCluster, _ body: (ControllerProcess) async throws -> Answer
    ) async throws -> Answer {
        try await with(replicas: 1, arguments: [], in: cluster) { try await body($0[0]) }
    }

    /// Seconds since its start.
    var age: Double { start.spent.wall }

    func usage() throws -> ProcessUsage {
        guard program.isRunning, let usage = ProcessUsage.read(program.identifier) else {
            throw BenchmarkError(description: "the controller has ended: \(RealCluster.end(of: log))")
        }
        return usage
    }

    /// Waits for a second in which it uses under 5% of a processor. That second is not counted.
    func waitUntilIdle(limit: Double) async throws -> Timing {
        let watch = UsageMeter()
        while watch.spent.wall < limit {
            let (seconds, before) = (watch.spent.wall, try usage().processor)
            try await Task.sleep(for: .seconds(1))
            if try usage().processor - before < 0.045 { return Timing(seconds: seconds) }
        }
        return Timing(seconds: limit, isCutOff: true)
    }

    private func waitUntilReady() async throws {
        let client = HTTPClient()
        var port: String?
        try await Waiting.require("the controller is ready", every: .milliseconds(50)) {
            _ = try usage()
            if port == nil { port = try listeningPort() }
            guard let port else { return false }
            return try await client.send(HTTPRequest(url: "http://127.0.0.1:\(port)/readyz")).status == 200
        }
        await client.shutdown()
    }

    private func listeningPort() throws -> String? {
        // The last line may be incomplete.
        let lines = try String(contentsOfFile: log, encoding: .utf8).split(separator: "\n")
        let port = lines.lazy.compactMap { (try? JSONValue(parsing: Array($0.utf8)))?["port"] }.first
        return port.map { $0.stringValue ?? $0.text() }
    }
}
