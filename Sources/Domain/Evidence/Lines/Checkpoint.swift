import JSON
import KubeCore
import SSHSignature

/// A signature over the hashes of all lines since the last checkpoint.
///
/// The signed text is a list that `sha256sum -c` reads, so that single lines can be checked without the others.
public struct Checkpoint: Sendable, Hashable {
    public static let act = "Checkpoint"
    /// Binds signatures to journals: one that was made for something else does not verify.
    public static let namespace = "journal@interlock.dev"
    static let lateRemark = ", as found after a crash,"

    public var at: Timestamp
    /// The first line whose hash is in the list. The last one is the line before the checkpoint.
    public var from: Int
    public var signature: String
    /// Whether a later process signed the lines as it found them, after a crash of their writer.
    public var isLate = false

    /// The signed text.
    func statement(_ hashes: some Sequence<LineHash>, of file: String) -> String {
        var text = "# Interlock's journal \(file)\(isLate ? Self.lateRemark : "") at \(at.microTime)\n"
        var number = from
        for hash in hashes {
            text += "\(hash.text)  \(file)/\(number)\n"
            number += 1
        }
        return text
    }

    init(json: JSONValue, isLate: Bool = false) throws(EvidenceError) {
        guard let at = json["at"]?.stringValue.flatMap(Timestamp.init(parsing:)),
            let from = json["from"]?.integerValue, (0..<1 << 60).contains(from),
            let signature = json["signature"]?.stringValue
        else { throw EvidenceError("is a checkpoint that is missing its time, first line or signature") }
        self.at = at
        self.from = Int(from)
        self.signature = signature
        self.isLate = isLate
    }

    /// - Parameter head: the last of the lines.
    init(
        signing hashes: [LineHash], upTo head: JournalHead, isLate: Bool, at: Timestamp, by key: PrivateKey
    ) throws(EvidenceError) {
        self.at = at
        self.isLate = isLate
        from = head.lines - hashes.count + 1
        signature = ""
        let text = statement(hashes, of: head.file)
        do throws(SSHSignatureError) {
            signature = try key.sign(Array(text.utf8), namespace: Self.namespace)
        } catch {
            throw EvidenceError("the journal's checkpoint cannot be signed: \(error)")
        }
    }
}

extension JournalChain {
    /// The line that signs everything since the last checkpoint; nothing in a chain without lines.
    public mutating func appendCheckpoint(at: Timestamp, by key: PrivateKey) throws(EvidenceError) -> [UInt8] {
        guard let head else { return [] }
        let checkpoint = try Checkpoint(signing: unsigned, upTo: head, isLate: false, at: at, by: key)
        let line = append([
            "number": .integer(Int64(lines + 1)), "at": .string(at.microTime), "act": .string(Checkpoint.act),
            "from": .integer(Int64(checkpoint.from)), "key": .string(key.publicKey.fingerprint),
            "signature": .string(checkpoint.signature),
        ])
        markSigned()
        return line
    }
}
