import KubeCore

/// The lines of a journal that belong to one object, with the signed lists of hashes that contain them.
///
/// Each line is a file, and each list is one that `sha256sum --check` reads. So others can check the lines without the
/// rest of the journal, and without Interlock.
public struct EvidenceArchive: Sendable {
    private struct Line {
        let act: JournalAct
        /// The same for the records of all replicas.
        let id: String
        let bytes: [UInt8]
        var isSigned = false
    }

    /// Each act once, also if several replicas recorded it.
    public private(set) var acts: [JournalAct] = []
    /// What could not be read. The archive may lack acts for it.
    public private(set) var damage = JournalDamage()
    private var found = ActList()
    private var lines: [Line] = []
    private var signed: Set<String> = []
    private var archive = TarArchive()

    /// Acts that no signature covers.
    public var unsigned: Int { found.ids.count - signed.count }

    /// - Parameter namespace: nil for objects with this name in any namespace.
    public init(
        about kind: String, namespace: String?, _ name: String, in folder: JournalFolder
    ) throws(EvidenceError) {
        var filter = JournalFilter()
        (filter.kind, filter.namespace, filter.name) = (kind, namespace, name)
        filter.restoresRemovedActs = true
        var subject = EvidenceSubject()
        var own = try folder.acts(filter)
        while let act = try own.next() { subject.include(act.entry) }
        guard !subject.isEmpty else {
            damage = own.damage
            return
        }
        damage = try JournalDamage(of: folder)
        let files = try folder.files()
        // A file that cannot be read is counted below.
        let late = files.compactMap { try? folder.opening(of: $0) }.lateSignatures()
        archive.add(EvidenceGuide.path, EvidenceGuide.text(about: kind, name).utf8)
        for file in files { try add(file, of: folder, about: subject, lateSignatures: late[file] ?? [:]) }
        var list = ActList()
        // An unsigned record would fail the verification, so it is left out if another replica has signed the event.
        for line in lines where line.isSigned || !signed.contains(line.id) {
            list.add(line.act)
            archive.add("\(line.act.file)/\(line.act.number)", line.bytes)
        }
        acts = list.acts
        archive.add(ActList.path, list.text(damage: damage))
    }

    private mutating func add(
        _ file: String, of folder: JournalFolder, about subject: EvidenceSubject, lateSignatures: [Int: Checkpoint]
    ) throws(EvidenceError) {
        var reader = SalvagingReader(folder, file, &damage)
        var chain = JournalChain(file: file)
        let texts = subject.texts
        var waiting: [Int] = []
        while let line = reader.next(&damage) {
            if line.isCheckpoint {
                // The next line does not name a checkpoint that was changed, so `damage` has it.
                if !waiting.isEmpty, let checkpoint = try? Checkpoint(json: line.json()) {
                    add(checkpoint, as: "\(line.number)", of: chain, signing: waiting)
                }
                waiting = []
            }
            chain.follow(line.hash)
            if line.isCheckpoint {
                chain.markSigned()
            } else if line.number > 1, texts.contains(where: line.contains),
                let entry = reader.entry(of: line, &damage),
                subject.isAbout(entry), entry.act != JournalEntry.inForce || !found.ids.contains(entry.id)
            {
                let act = JournalAct(file: file, number: line.number, entry: entry)
                waiting.append(lines.count)
                lines.append(Line(act: act, id: found.add(act), bytes: Array(line.bytes)))
            }
            if !waiting.isEmpty, let signature = lateSignatures[line.number] {
                add(signature, as: "\(line.number).late", of: chain, signing: waiting)
            }
        }
    }

    private mutating func add(_ checkpoint: Checkpoint, as name: String, of chain: JournalChain, signing indices: [Int])
    {
        archive.add("\(chain.file)/\(name).sums", checkpoint.statement(chain.unsigned, of: chain.file).utf8)
        archive.add("\(chain.file)/\(name).sums.sig", checkpoint.signature.utf8)
        for index in indices {
            lines[index].isSigned = true
            signed.insert(lines[index].id)
        }
    }

    /// As a `tar` file.
    public var tar: [UInt8] { archive.finished }
}
