import ArgumentParser
import Gate
import InterlockClient
import KubeClient
import KubeCore
import Text

/// Options to sign an approval or denial, so that any user can write it to the object.
struct SigningOptions: ParsableArguments {
    @Option(
        name: .customLong("sign-with"),
        help: ArgumentHelp(
            "Sign with ssh-keygen and this private key. If ssh-agent has the private key, specify the public key.",
            valueName: "key"))
    var key: String?

    @OptionGroup var terms: StatementTerms

    @Option(
        help: ArgumentHelp(
            "File with a statement that was signed elsewhere, from interlock statement.", valueName: "file"))
    var statement: String?

    @Option(help: ArgumentHelp("File with its signature, from ssh-keygen -Y sign.", valueName: "file"))
    var signature: String?

    @Flag(name: .customLong("print"), help: "Print the annotation for the object's manifest instead of writing it.")
    var prints = false

    var isUsed: Bool { key != nil || statement != nil || signature != nil }

    func validate() throws {
        if key != nil, statement != nil || signature != nil {
            throw ValidationError("--sign-with cannot be used with --statement or --signature")
        }
        if (statement == nil) != (signature == nil) {
            throw ValidationError("--statement and --signature must be used together")
        }
        if !isUsed, prints { throw ValidationError("--print requires --sign-with, or --statement and --signature") }
        if key == nil, terms.earlier != nil {
            throw ValidationError(
                "--as is not supported, because you can approve or deny only as yourself; select another login with --context or --kubeconfig"
            )
        }
        if key == nil, terms.isUsed {
            throw ValidationError(
                "--principal and --valid-for require --sign-with; to allow such changes for a time, approve with --for")
        }
    }

    /// The statement that was signed elsewhere. A final line break is ignored, because editors add one.
    func attached() throws -> SignedStatement? {
        guard let statement, let signature else { return nil }
        var line = try Self.read(statement)[...]
        if line.last == UInt8(ascii: "\n") { line.removeLast() }
        guard let text = String(validating: line, as: UTF8.self) else {
            throw CommandExit.error("\(printable(statement)) is not UTF-8 text")
        }
        let armor = try Self.read(signature)
        let armored: [UInt8]
        do throws(TextDecodingError) {
            armored = try TextDecoder.utf8(armor)
        } catch {
            throw CommandExit.error("\(printable(signature)) is not UTF-8 or UTF-16 text")
        }
        do throws(StatementError) {
            return try SignedStatement(
                statement: PlanStatement(text), armored: String(decoding: armored, as: UTF8.self))
        } catch {
            throw CommandExit.error("the statement in \(printable(statement)) \(error)")
        }
    }

    private static func read(_ path: String) throws -> [UInt8] {
        do throws(ConfigurationError) {
            return try LocalFile.read(path, limit: SignedStatement.maximumText)
        } catch {
            throw CommandExit.error("\(error)")
        }
    }
}

/// The signer's name, and the validity of the approval.
struct StatementTerms: ParsableArguments {
    @Option(
        name: .customLong("principal"),
        help: ArgumentHelp(
            "Your name (principal) in the policy's signers. Default: your user name.",
            valueName: "principal"))
    var named: String?

    /// The earlier name of --principal. With kubectl it means another user of the API server, so help does not offer it.
    @Option(name: .customLong("as"), help: .hidden)
    var earlier: String?

    var principal: String? { named ?? earlier }

    @Option(
        name: .customLong("valid-for"),
        help: ArgumentHelp(
            "How long the approval is valid, at most 7d. Default: 4h. The policy may allow less.",
            valueName: "duration"),
        transform: Self.duration)
    var validFor: DurationString?

    var isUsed: Bool { principal != nil || validFor != nil }

    static let usual = DurationString.hours(4)

    private static func duration(_ text: String) throws -> DurationString {
        guard let duration = DurationString(parsing: text), duration >= .seconds(1),
            duration.duration <= PlanStatement.maximumLifetime
        else { throw ValidationError("use a duration from 1s to 7d, such as 30m or 4h") }
        return duration
    }
}
