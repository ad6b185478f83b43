extension JournalFolder {
    /// The acts on record about these objects, as hashes of their IDs that are valid in this process.
    ///
    /// Memory grows with the objects, and not with the journal. Acts in a file that cannot be read are not on record, so
    /// they are written again: such a file must not stop the journal.
    ///
    /// - Parameter objects: UIDs, with which the IDs begin.
    public func recordedActs(about objects: Set<String>) throws(EvidenceError) -> [String: Set<Int>] {
        recordedActs(about: objects, in: try files())
    }

    package func recordedActs(about objects: Set<String>, in files: [String]) -> [String: Set<Int>] {
        var acts: [String: Set<Int>] = [:]
        var damage = JournalDamage()
        for file in files {
            var reader = SalvagingReader(self, file, &damage)
            while let line = reader.next(&damage) {
                guard let id = line.id, let end = id.firstIndex(of: "/") else { continue }
                let object = String(id[..<end])
                guard objects.contains(object) else { continue }
                let isFormerAnswer = !id.contains(JournalEntry.occurrenceSeparator) && line.contains(Self.answer)
                let known = isFormerAnswer ? reader.entry(of: line, &damage)?.formerID : id
                if let known { acts[object, default: []].insert(known.hashValue) }
            }
        }
        return acts
    }

    private static let answer = Array(#""details":{"answer":"#.utf8)
}

extension JournalLine {
    private static let idKey = Array(#","id":""#.utf8)

    /// The ID of the act, read without parsing the line; nil if the line has none.
    ///
    /// It stands before any text that somebody else wrote, and has no character that JSON escapes.
    var id: String? {
        let beginning = bytes.prefix(1_024)
        guard let start = Self.offset(of: Self.idKey, in: beginning) else { return nil }
        let text = beginning[(beginning.startIndex + start + Self.idKey.count)...].prefix { $0 != UInt8(ascii: "\"") }
        return String(decoding: text, as: UTF8.self)
    }
}
