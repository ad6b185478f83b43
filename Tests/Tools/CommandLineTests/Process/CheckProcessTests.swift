import Foundation
import ProgramRuns
import Testing

@testable import ToolFixtures

@Suite("interlock check as a process")
struct CheckProcessTests {
    private func run(_ arguments: [String], input: String = "") async throws -> ProgramRun {
        try await ProgramRun([ControllerUnderTest.program()] + arguments, input: input)
    }

    @Test("standard input is read, each answer has its exit code, and a pipe has no colours")
    func exitCodes() async throws {
        let policy = CheckFixture.noA100 + "---\n" + CheckFixture.namespaces + "---\n"
        let inputs: [(String, Int32)] = [
            (CheckFixture.pool(), 0), (CheckFixture.pool(replicas: 1), 2),
            (CheckFixture.pool(gpuClass: "nvidia-a100-40gb"), 3), ("kind: [", 1),
        ]
        for (text, code) in inputs {
            let outcome = try await run(["check", "-f", "-"], input: policy + text)
            #expect(outcome.code == code, "\(outcome)")
            #expect(!outcome.output.contains("\u{1B}"))
        }
    }

    @Test(
        "wrong use exits with 1 and a message on standard error",
        arguments: [
            (["check"], "there is nothing to check"),
            (["check", "-f", "-", "--terraform", "-"], "standard input can be read only once"),
            (["check", "-f", "/none/such.yaml"], "/none/such.yaml: cannot be read"),
            (["check", "-f", "-", "--now", "tomorrow"], "tomorrow"),
            (["check", "-f", "-", "-o", "xml"], "xml"),
            (["policy", "test", "/none"], "/none: cannot be read"),
        ])
    func wrongUse(arguments: [String], message: String) async throws {
        let outcome = try await run(arguments)
        #expect(outcome.code == 1)
        #expect(outcome.errors.contains(message), "\(outcome.errors)")
        #expect(outcome.errors.hasPrefix("interlock: "), "\(outcome.errors)")
        #expect(outcome.output.isEmpty)
    }

    @Test("the help teaches with examples")
    func help() async throws {
        let outcome = try await run(["check", "--help"])
        #expect(outcome.code == 0)
        #expect(outcome.output.contains("interlock check deploy/ --policy policies/"))
    }
}
