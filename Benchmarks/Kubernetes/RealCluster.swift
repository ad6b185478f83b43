import Foundation
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Programs

/// This machine cannot run Kubernetes' own API server.
struct NoRealCluster: Error {
    let reason: String
}

/// Kubernetes' own API server with the installation of one program, for one section.
final class RealCluster: Sendable {
    enum User: String, CaseIterable {
        case admin
        case approver = "alice"
        case agent = "agent-bot"
        case otherAgent = "other-bot"
    }

    /// The `interlock` that is measured.
    let program: String
    /// Has the kubeconfigs and the logs.
    let folder: String
    let admin: APIClient
    private let agent: APIClient
    private let otherAgent: APIClient

    /// Starts a server and installs Interlock. The server ends after `body`, and also if this process is killed.
    ///
    /// - Parameters:
    ///   - isAudited: whether the server writes the controller's requests to `audit.log` in `folder`.
    ///   - hasStillWorkloads: whether Kubernetes neither creates nor deletes pods.
    static func with(
        _ sizes: Sizes, isAudited: Bool = false, hasStillWorkloads: Bool = false,
        _ body: (RealCluster) async throws -> [Figure]
    ) async throws -> [Figure] {
        guard FileManager.default.isExecutableFile(atPath: sizes.program) else {
            throw BenchmarkError(description: "there is no program \(sizes.program); name one with --program")
        }
        Progress.say("  starting Kubernetes")
        let server = try await ChildProcess(
            path: sizes.server, arguments: isAudited ? ["--audit"] : hasStillWorkloads ? ["--still-workloads"] : [])
        let answer = try server.readLine()
        guard let folder = answer["folder"]?.stringValue else {
            throw NoRealCluster(reason: answer["skipped"]?.stringValue ?? "no server has started")
        }
        let cluster = try RealCluster(program: sizes.program, folder: folder)
        // The API server cannot call a webhook outside of a pod, so the benchmark names the authors itself.
        try await cluster.run(["install", "--apply", "--without-mutation"])
        let figures = try await body(cluster)
        for client in [cluster.admin, cluster.agent, cluster.otherAgent] { await client.shutdown() }
        try await server.finish()
        return figures
    }

    private init(program: String, folder: String) throws {
        func client(_ user: User) throws -> APIClient {
            let kubeconfig = try Kubeconfig.load(path: "\(folder)/kubeconfig-\(user.rawValue)", environment: [:])
            return APIClient(configuration: try kubeconfig.clientConfiguration(environment: [:]))
        }
        self.program = program
        self.folder = folder
        admin = try client(.admin)
        agent = try client(.agent)
        otherAgent = try client(.otherAgent)
    }

    func client(of asker: Asker) -> APIClient { asker.user == .otherAgent ? otherAgent : agent }

    /// Processor seconds of kube-apiserver and etcd so far.
    var serverProcessor: Double {
        ["kube-apiserver", "etcd"].reduce(0) { sum, name in
            let text = (try? String(contentsOfFile: "\(folder)/\(name).pid", encoding: .utf8)) ?? ""
            let usage = Int32(text.filter(\.isNumber)).flatMap { ProcessUsage.read($0) }
            return sum + (usage?.processor ?? 0)
        }
    }

    /// Runs a command of the program to its end.
    ///
    /// - Returns: its seconds, and its peak memory in MB.
    @discardableResult
    func run(_ arguments: [String], as user: User = .admin) async throws -> (seconds: Double, peak: Double) {
        let log = "\(folder)/command-\(UUID().uuidString).log"
        let watch = UsageMeter()
        let command = try await BackgroundProgram(
            path: program, arguments: arguments + ["--kubeconfig", "\(folder)/kubeconfig-\(user.rawValue)"],
            environment: ProcessInfo.processInfo.environment, errors: .file(log))
        var peak = 0.0
        // The kernel forgets the peak when the process ends.
        while command.isRunning {
            peak = max(peak, ProcessUsage.read(command.identifier)?.peak ?? 0)
            try await Task.sleep(for: .milliseconds(5))
        }
        guard await command.ending == .exited(0) else {
            throw BenchmarkError(
                description: "interlock \(arguments.joined(separator: " ")) failed: \(Self.end(of: log))")
        }
        return (watch.spent.wall, peak)
    }

    /// The last lines of a log, for an error: the folder is removed with the server.
    static func end(of log: String) -> String {
        let text = (try? String(contentsOfFile: log, encoding: .utf8)) ?? "(\(log) cannot be read)"
        return text.split(separator: "\n").suffix(5).joined(separator: "\n")
    }
}
