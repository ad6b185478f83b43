import ArgumentParser
import Evidence
import FoundationEssentials
import InterlockClient
import InterlockReports
import KubeClient
import KubeCore
import SSHSignature
import Text

struct JournalVerifyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Detect journal lines that were modified, removed or added.",
        discussion: """
            Requires the installation's public key from a source other than the journal. Signatures cannot reveal \
            that the newest lines were truncated or that this is an older copy. To detect that, compare with another \
            record: --cluster reads the record that the controller keeps in the cluster, and --remember saves the \
            state of this check for the next one.

              interlock journal verify ./journal --key journal.pub --remember journal.state
              interlock journal verify ./journal --key journal.pub --cluster

            If you pass an archive from interlock journal export instead of a directory, the command verifies every \
            file in it.

              interlock journal verify triple-h100.tar --key journal.pub

            The command also lists the gaps and the restores of the cluster that the journal records. A journal with \
            gaps still verifies, unless you pass --fail-on-gaps.

            Exit codes: 1 if the journal or the export was modified; 4 with --fail-on-gaps, if it records a gap.
            """)

    @OptionGroup var folder: JournalFolderArgument

    @Option(
        help: ArgumentHelp("File with public keys, one per line. Repeat it after a rotation.", valueName: "file"),
        completion: .file())
    var key: [String]

    @Option(
        help: ArgumentHelp(
            "File that stores the last position of each journal file for the next check.", valueName: "file"),
        completion: .file())
    var remember: String?

    @Flag(help: "Compare with the last positions that the controller recorded in the cluster.")
    var cluster = false

    @Option(help: ArgumentHelp("Files from before this time may be missing.", valueName: "time"))
    var since: SinceArgument?

    @Flag(help: "Exit with 4 if the journal records a gap. With --since, only later gaps count.")
    var failOnGaps: Bool = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let keys: [PublicKey] = try key.flatMap(publicKeys)
        var isDirectory = false
        if FileManager.default.fileExists(atPath: folder.folder, isDirectory: &isDirectory), !isDirectory {
            return try verifyExport(at: folder.folder, keys: keys)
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
            try folder.journal.verify(keys: keys, known: known, since: since?.time) { lines in
                terminal.progress("\(lines) lines verified")
            }
        }
        terminal.clearProgress()
        show(result.findings, on: terminal)
        let continuity: JournalContinuity = result.continuity
        for act in (continuity.gaps + continuity.restores).sorted(by: { $0.entry.at < $1.entry.at }) {
            terminal.line(terminal.styled(printable("\(act.file):\(act.number): \(act.entry.message)"), .yellow))
        }
        let unsigned = result.unsignedLines > 0 ? ", \(result.unsignedLines) not signed yet" : ""
        terminal.line("Lines: \(result.lines)\(unsigned). Files: \(result.files). Checkpoints: \(result.checkpoints).")
        // Journals of version 0.3.0 and earlier do not record these, and unknown is not zero.
        if continuity.leaders + continuity.gaps.count + continuity.restores.count > 0 {
            terminal.line(
                "Leaders: \(continuity.leaders). Gaps: \(continuity.gaps.count). Restores: \(continuity.restores.count)."
            )
        }
        guard result.isIntact else {
            if result.findings.allSatisfy({ $0.level == .note || $0.isConversion }) {
                throw CommandExit.error("the journal's files were converted as text, so they cannot be verified")
            }
            let isOnlyShort = cluster && result.findings.allSatisfy { $0.level == .note || $0.isMissingEnd }
            let other = isOnlyShort ? ", or this copy is older than the cluster's record; copy it again to tell" : ""
            throw CommandExit.error("the journal was changed" + other)
        }
        guard result.checkpoints > 0 else {
            throw CommandExit.error("no line is signed yet; the controller signs once a minute")
        }
        terminal.line(terminal.styled("The journal matches what \(Self.fingerprints(of: keys)) signed.", .green))
        if !cluster, known.isEmpty {
            terminal.line("This check cannot detect a truncated journal; use --cluster or --remember.")
        }
        try memory?.write(result.heads)
        guard continuity.gaps.contains(where: { gap in since.map { $0.time <= gap.entry.at } ?? true }) else { return }
        let warning: String = "the journal may be incomplete; the gaps above say when and why"
        guard !failOnGaps else { throw CommandExit(code: .journalNotWhole, message: "interlock: \(warning)") }
        Terminal.writeError("interlock: warning: \(warning)")
    }

    private func verifyExport(at path: String, keys: [PublicKey]) throws {
        guard !cluster, remember == nil, since == nil else {
            throw ValidationError("--cluster, --remember and --since apply to a journal directory, not to an export")
        }
        guard !failOnGaps else {
            throw ValidationError("--fail-on-gaps applies to a journal directory, not to an export")
        }
        let bytes = try JournalFolderArgument.explaining { try LocalFile.read(path, limit: 1 << 30) }
        let result: ArchiveVerification
        do throws(EvidenceError) {
            result = try ArchiveVerification(of: bytes, keys: keys)
        } catch {
            throw CommandExit.error("\(printable(path)) \(error)")
        }
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        show(result.findings, on: terminal)
        terminal.line("Audit events: \(result.events). Files: \(result.files).")
        guard result.isIntact else { throw CommandExit.error("the export contains files that cannot be trusted") }
        terminal.line(terminal.styled("Every file matches what \(Self.fingerprints(of: keys)) signed.", .green))
        terminal.line("An export cannot show that no event was omitted.")
    }

    private func show(_ findings: [JournalFinding], on terminal: Terminal) {
        for finding in findings {
            terminal.line(terminal.styled(printable(finding.description), finding.level == .problem ? .red : .dim))
        }
    }

    private static func fingerprints(of keys: [PublicKey]) -> String {
        keys.map(\.fingerprint).joined(separator: " or ")
    }

    private func publicKeys(in path: String) throws -> [PublicKey] {
        let text: String = try UserFile.text(of: path)
        let lines: [String] = text.split(whereSeparator: \.isNewline).map { String($0).withoutOuterSpace }
            .filter { !$0.isEmpty && !$0.hasPrefix("#") }
        // The error for an empty file or a private key is about the whole text.
        return try (lines.isEmpty || text.contains("-----BEGIN") ? [text] : lines).map { line in
            do throws(SSHSignatureError) {
                return try PublicKey(openSSH: line)
            } catch {
                throw CommandExit.error("\(printable(path)): \(error)")
            }
        }
    }
}
