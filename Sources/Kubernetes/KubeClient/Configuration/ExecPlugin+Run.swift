import Glibc
import Programs
import Text

extension ExecCredentialSource {
    private static let outputLimit = 1 << 20
    private static let errorLimit = 16 << 10

    static func execute(_ plugin: ExecPlugin) async throws(IdentityFailure) -> ExecCredential {
        let hasTerminal = isatty(0) == 1
        let isInteractive: Bool
        switch plugin.interactiveMode {
        case .never: isInteractive = false
        case .ifAvailable: isInteractive = hasTerminal
        case .always:
            guard hasTerminal else {
                throw plugin.failure(
                    "needs a terminal for user input; run the command in one")
            }
            isInteractive = true
        }
        var environment = plugin.environment
        environment["KUBERNETES_EXEC_INFO"] = ExecCredential.question(plugin, isInteractive: isInteractive)
        let isAttended = plugin.isAttended || isInteractive
        var process = BoundedProgram(
            path: try plugin.path(), arguments: plugin.arguments, environment: environment,
            timeLimit: plugin.timeLimit.map { isAttended ? $0 * 10 : $0 }, outputLimit: outputLimit,
            errorLimit: errorLimit)
        process.sharesInput = isInteractive
        process.sharesErrors = isAttended
        let outcome: BoundedProgram.Outcome
        do throws(BoundedProgram.Failure) {
            outcome = try await process.run()
        } catch {
            throw plugin.failure(error)
        }
        let message = isAttended ? "; its output is above" : words(outcome.errors)
        switch outcome.ending {
        case .exited(0): break
        case .exited(let code): throw plugin.failure("ended with exit code \(code)\(message)", isTransient: true)
        case .signal(let number): throw plugin.failure("was ended by signal \(number)\(message)", isTransient: true)
        }
        do throws(InvalidExecCredential) {
            return try ExecCredential(output: outcome.output, version: plugin.version, now: WallTime.now)
        } catch {
            throw plugin.failure(error.message)
        }
    }

    /// What a plugin wrote to standard error, safe to show.
    fileprivate static func words(_ errors: [UInt8]) -> String {
        let text = SecretText.hidden(ResponseStatus.excerpt(errors))
        return text.isEmpty ? "" : ": \(text)"
    }
}

extension ExecPlugin {
    func failure(_ message: String, isTransient: Bool = false) -> IdentityFailure {
        var text = "\(self) \(message)"
        if let installHint, !installHint.isEmpty {
            text += "; \(ResponseStatus.excerpt(Array(installHint.utf8)))"
        }
        return .configuration(
            ConfigurationError(source: source, line: line, field: field, message: text, isTransient: isTransient))
    }

    fileprivate func failure(_ failure: BoundedProgram.Failure) -> IdentityFailure {
        switch failure {
        case .cannotStart(let words): self.failure("cannot be started (\(words)); check that it can be run here")
        case .timedOut(let errors):
            self.failure(
                "did not end within its time limit\(ExecCredentialSource.words(errors))",
                isTransient: true)
        case .outputTooLarge: self.failure("printed too much for an ExecCredential")
        case .cancelled: .cancelled
        }
    }

    /// The path of the program. A name is searched in `PATH` as by a shell, but never in the working directory:
    /// otherwise any user who can write there could run programs as this user.
    fileprivate func path() throws(IdentityFailure) -> String {
        if command.contains("/") { return command }
        for folder in (environment["PATH"] ?? "").split(separator: ":") where folder.hasPrefix("/") {
            let path = "\(folder)/\(command)"
            if access(path, X_OK) == 0 { return path }
        }
        throw failure("was not found in PATH")
    }
}
