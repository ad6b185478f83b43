import FoundationEssentials
import Programs

/// A program that a test has run to its end.
///
/// Tests do not use Foundation's `Process`. It blocks one of the few threads that all tests share, and can crash beside them.
package struct ProgramRun: Sendable {
    /// As a shell reports it: 128 plus the number of the signal, if one ended the program.
    package let code: Int32
    package let output: String
    package let errors: String

    /// - Parameter input: at most 128 kB, because it is passed as an argument.
    package init(
        _ command: [String], input: String = "", environment: [String: String] = ProcessInfo.processInfo.environment
    ) async throws {
        let outcome: BoundedProgram.Outcome = try await BoundedProgram(
            path: "/bin/sh", arguments: ["-c", #"printf %s "$0" 2>/dev/null | "$@""#, input] + command,
            environment: environment,
            timeLimit: nil, outputLimit: 1 << 24, errorLimit: 1 << 24
        ).run()
        switch outcome.ending {
        case .exited(let status): code = status
        case .signal(let number): code = 128 + number
        }
        output = String(decoding: outcome.output, as: UTF8.self)
        errors = String(decoding: outcome.errors, as: UTF8.self)
    }
}
