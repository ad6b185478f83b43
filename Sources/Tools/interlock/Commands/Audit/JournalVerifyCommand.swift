import ArgumentParser
import Evidence
import FoundationEssentials
import InterlockClient
import InterlockReports
import KubeClient
import SSHSignature

struct JournalVerifyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Find lines that were changed, left out or added.",
        discussion: """
            Needs the public key of the installation from somewhere else than the journal. The signatures cannot show that the \
            newest lines were cut off, or that this is an older copy. For that, compare with another place: --cluster reads what \
            the controller wrote into the cluster, and --remember keeps the state of this check for the next one.

              interlock journal verify ./journal --key journal.pub --remember journal.state
              interlock journal verify ./journal --key journal.pub --cluster

            With the file of interlock journal export instead of a directory, it verifies every file in that archive.

              interlock journal verify triple-h100.tar --key journal.pub

            Exit codes: 1 if somebody changed the journal or the export.
            """)

    @OptionGroup var folder: JournalFolderArgument

    @Option(help: ArgumentHelp("File with the public key.", valueName: "file"), completion: .file())
    var key: String

    @Option(
        help: ArgumentHelp("File that keeps the ends of all files for the next check.", valueName: "file"),
        completion: .file())
    var remember: String?

    @Flag(help: "Compare with the ends that the controller wrote into the cluster.")
    var cluster = false

    @Option(help: ArgumentHelp("Files from before this time may be missing.", valueName: "time"))
    var since: SinceArgument?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try publicKey()
        var isDirectory = false
        if FileManager.default.fileExists(atPath: folder.folder, isDirectory: &isDirectory), !isDirectory {
            return try verifyExport(at: folder.folder, key: key)
        }
        let memory = remember.map(JournalMemory.init(path:))
        var known = try memory?.heads() ?? []
        if cluster {
            try await connection.withSession { session in
                known += try await session.journalHeads(
                    in: connection.namespace == nil ? session.namespaceOfController() : session.namespace)
            }
        }
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        let result = try JournalFolderArgument.explaining {
            try folder.journal.verify(key: key, known: known, since: since?.time) { lines in
                terminal.progress("\(lines) lines verified")
            }
        }
        terminal.clearProgress()
        show(result.findings, on: terminal)
        let unsigned = result.unsignedLines > 0 ? ", \(result.unsignedLines) not signed yet" : ""
        terminal.line("Lines: \(result.lines)\(unsigned). Files: \(result.files). Checkpoints: \(result.checkpoints).")
        guard result.isIntact else {
            if result.findings.allSatisfy({ $0.level == .note || $0.isConversion }) {
                throw CommandExit.error("files of the journal were converted like text, so they cannot be verified")
            }
            let isOnlyShort = cluster && result.findings.allSatisfy { $0.level == .note || $0.isMissingEnd }
            let other = isOnlyShort ? ", or this copy is older than the cluster's record; copy it again to tell" : ""
            throw CommandExit.error("the journal was changed" + other)
        }
        guard result.checkpoints > 0 else {
            throw CommandExit.error("no line is signed yet; the controller signs once a minute")
        }
        terminal.line(terminal.styled("The journal is as \(key.fingerprint) signed it.", .green))
        if !cluster, known.isEmpty {
            terminal.line("Whether its end was cut off is not known: use --cluster or --remember.")
        }
        try memory?.write(result.heads)
    }

    private func verifyExport(at path: String, key: PublicKey) throws {
        guard !cluster, remember == nil, since == nil else {
            throw ValidationError("--cluster, --remember and --since apply to a journal directory, not to an export")
        }
        let bytes = try JournalFolderArgument.explaining { try LocalFile.read(path, limit: 1 << 30) }
        let result: ArchiveVerification
        do throws(EvidenceError) {
            result = try ArchiveVerification(of: bytes, key: key)
        } catch {
            throw CommandExit.error("\(printable(path)) \(error)")
        }
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        show(result.findings, on: terminal)
        terminal.line("Audit events: \(result.events). Files: \(result.files).")
        guard result.isIntact else { throw CommandExit.error("the export has files that cannot be trusted") }
        terminal.line(terminal.styled("Every file matches what \(key.fingerprint) signed.", .green))
        terminal.line("An export cannot show that no event was left out.")
    }

    private func show(_ findings: [JournalFinding], on terminal: Terminal) {
        for finding in findings {
            terminal.line(terminal.styled(printable(finding.description), finding.level == .problem ? .red : .dim))
        }
    }

    private func publicKey() throws -> PublicKey {
        let text = try UserFile.text(of: key)
        do throws(SSHSignatureError) {
            return try PublicKey(openSSH: text)
        } catch {
            throw CommandExit.error("\(printable(key)): \(error)")
        }
    }
}
