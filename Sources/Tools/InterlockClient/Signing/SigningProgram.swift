import FoundationEssentials
import Gate
import KubeClient
import Programs

/// OpenSSH's ssh-keygen. It finds the key in a file, in ssh-agent or on a security key.
package struct SigningProgram: Sendable {
    static let name = "ssh-keygen"

    /// An absolute path.
    let path: String
    private let environment: [String: String]
    /// Time to find and touch a security key.
    private static let timeLimit = Duration.seconds(180)

    /// The first ssh-keygen in PATH.
    package init(environment: [String: String]) throws {
        let folders = (environment["PATH"] ?? "").split(separator: ":").filter { $0.hasPrefix("/") }
        let candidates = folders.map { "\($0)/\(Self.name)" }
        guard let path = candidates.first(where: { FileManager.default.isExecutableFile(atPath: $0) }) else {
            throw ClientError(
                .failed,
                """
                --sign-with requires ssh-keygen in PATH; install OpenSSH, or sign the output of \
                \(Invocation.command("statement")) elsewhere
                """)
        }
        self.path = path
        self.environment = environment
    }

    /// The armored signature over `text`.
    ///
    /// ssh-keygen asks for passphrases, PINs and touches on the terminal of this process.
    ///
    /// - Parameter key: the path of a private key, or of a public key whose private key is in ssh-agent.
    package func sign(
        _ text: String, with key: String, namespace: String = SignedStatement.namespace
    ) async throws -> String {
        guard !key.hasPrefix("-"), FileManager.default.fileExists(atPath: key) else {
            throw ClientError(.invalid, "there is no file \(printable(key)); --sign-with requires the path of a key")
        }
        let folder = try Self.privateFolder()
        defer { try? FileManager.default.removeItem(at: folder) }
        let file = folder.appendingPathComponent("statement").path
        try Data(text.utf8).write(to: URL(fileURLWithPath: file))
        let outcome = try await run(["-q", "-Y", "sign", "-n", namespace, "-f", key, file])
        guard outcome.ending == .exited(0) else {
            throw ClientError(.failed, "\(Self.name) did not sign with \(printable(key)); see its message above")
        }
        do throws(ConfigurationError) {
            let bytes = try LocalFile.read("\(file).sig", limit: SignedStatement.maximumText)
            return String(decoding: bytes, as: UTF8.self)
        } catch {
            throw ClientError(.failed, "\(Self.name) did not produce a signature: \(error)")
        }
    }

    private func run(_ arguments: [String]) async throws -> BoundedProgram.Outcome {
        let process = BoundedProgram(
            path: path, arguments: arguments, environment: environment, usesTerminal: true, timeLimit: Self.timeLimit,
            outputLimit: 64 << 10, errorLimit: 0)
        do throws(BoundedProgram.Failure) {
            return try await process.run()
        } catch {
            switch error {
            case .cancelled: throw ClientError(.failed, "interrupted")
            case .timedOut: throw ClientError(.failed, "\(Self.name) did not sign within 3 minutes, and was stopped")
            case .cannotStart(let words): throw ClientError(.failed, "\(printable(path)) cannot be started: \(words)")
            case .outputTooLarge: throw ClientError(.failed, "\(Self.name) wrote too much output, and was stopped")
            }
        }
    }

    /// Only this user can read and change the files in it.
    private static func privateFolder() throws -> URL {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("interlock-\(UUID().uuidString)")
        do {
            try FileManager.default.createDirectory(
                at: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
        } catch {
            throw ClientError(
                .failed, "cannot create a directory in \(printable(folder.deletingLastPathComponent().path))")
        }
        return folder
    }
}
