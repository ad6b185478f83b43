import Foundation
import HTTPServer
import JSON
import Programs

/// Measures `interlock scan` as a process of its own. This process is its API server.
enum ScanSection {
    static func measure(_ sizes: Sizes) async throws -> [Figure] {
        let cluster = SampleCluster(nodes: sizes.nodes)
        let server = HTTPServer(configuration: .init()) { cluster.response(to: $0) }
        let address = try await server.start()
        let kubeconfig = FileManager.default.temporaryDirectory.appending(path: "interlock-scan-\(UUID()).json")
        try Data(self.kubeconfig(port: address.port).bytes()).write(to: kubeconfig)
        defer { try? FileManager.default.removeItem(at: kubeconfig) }

        var scan = BoundedProgram(
            path: sizes.program, arguments: ["scan", "-o", "json", "--kubeconfig", kubeconfig.path], environment: [:],
            timeLimit: .seconds(900), outputLimit: 256 << 20, errorLimit: 0)
        scan.sharesErrors = true
        let watch = UsageMeter()
        let outcome: BoundedProgram.Outcome
        do throws(BoundedProgram.Failure) {
            outcome = try await scan.run()
        } catch {
            throw BenchmarkError(
                description: "\(sizes.program) did not run (\(error)); build it, or name it with --program")
        }
        let serving = watch.spent
        await server.shutdown()
        guard outcome.ending == .exited(0) else { throw BenchmarkError(description: "interlock scan failed") }
        try cluster.verify(try JSONValue(parsing: outcome.output))

        // It is the only child. Its peak is at least what this process had when it started it, which is less.
        var usage = rusage()
        getrusage(RUSAGE_CHILDREN.rawValue, &usage)
        let seconds = [usage.ru_utime, usage.ru_stime].reduce(0) { $0 + Double($1.tv_sec) + Double($1.tv_usec) / 1e6 }
        var time = Figure(
            .scan, "processor time (aim: under 10 s for 5,000 nodes)", seconds, "s", server: serving.processor)
        (time.wall, time.processor) = (serving.wall, seconds)
        return [
            time, Figure(.scan, "peak memory (aim: under 150 MB)", Double(usage.ru_maxrss) * 1_024 / 1e6, "MB"),
            Figure(.scan, "JSON of nodes and pods", Double(cluster.bytes) / 1e6, "MB"),
        ]
    }

    private static func kubeconfig(port: Int) -> JSONValue {
        [
            "apiVersion": "v1", "kind": "Config", "current-context": "bench",
            "clusters": [["name": "bench", "cluster": ["server": .string("http://127.0.0.1:\(port)")]]],
            "users": [["name": "bench", "user": [:]]],
            "contexts": [["name": "bench", "context": ["cluster": "bench", "user": "bench"]]],
        ]
    }
}
