import Foundation
import Programs
import Testing

extension ContractServer {
    /// Runs `interlock controller` while `body` runs: the program that `INTERLOCK` names, or the one beside the tests.
    func withControllerProgram(_ flags: [String] = [], _ body: () async throws -> Void) async throws {
        let beside = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent().appending(path: "interlock")
        let log = FileManager.default.temporaryDirectory.appending(path: "interlock-controller-\(UUID().uuidString)")
            .path
        defer { try? FileManager.default.removeItem(atPath: log) }
        let program = try await BackgroundProgram(
            path: ProcessInfo.processInfo.environment["INTERLOCK"] ?? beside.path,
            arguments: [
                "controller", "--kubeconfig", controllerKubeconfig, "--listen", "127.0.0.1:0", "--no-leader-elect",
                "--admission-grace", "1",
            ] + flags, environment: ["PATH": "/usr/bin:/bin"], output: .file(log), errors: .file(log))
        func output() -> String { String(((try? String(contentsOfFile: log, encoding: .utf8)) ?? "").suffix(4_000)) }
        do {
            try await eventually("the program to trust approvals") {
                try #require(program.isRunning)
                return output().contains("the admission policies are in force")
            }
            try await body()
        } catch {
            await program.kill()
            Issue.record("the controller's log ends with: \(output())")
            throw error
        }
        await program.stop(patience: .seconds(30))
        let ending = await program.ending
        #expect(ending == .exited(0), "\(output())")
    }
}
