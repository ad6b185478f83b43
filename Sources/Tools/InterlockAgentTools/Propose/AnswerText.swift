import JSON

/// What a model wrote, without its thoughts. They have drafts, which are no proposals.
struct AnswerText {
    /// The proposal is searched in this much of the end.
    private static let maximumBytes: Int = 256 << 10
    /// Each attempt may read all the rest of the text.
    private static let maximumBrokenObjects: Int = 64
    private static let marks: [(start: String, end: String)] = [
        ("<think>", "</think>"), ("<thinking>", "</thinking>"), ("<thought>", "</thought>"), ("[THINK]", "[/THINK]"),
    ]

    private let bytes: ArraySlice<UInt8>

    init(_ text: String) {
        var bytes = Array(text.utf8)[...]
        for mark in Self.isOneObject(text) ? [] : Self.marks {
            // Some templates write the first mark into the prompt, so the answer has only the second.
            while let end = bytes.firstRange(of: mark.end.utf8) { bytes = bytes[end.upperBound...] }
            if let start = bytes.firstRange(of: mark.start.utf8) { bytes = bytes[..<start.lowerBound] }
        }
        self.bytes = bytes.suffix(Self.maximumBytes).drop(while: Self.isSpace)
    }

    var text: String { String(decoding: bytes, as: UTF8.self) }

    static func isOneObject(_ text: String) -> Bool {
        // Text that is no JSON is the other answer, and no error.
        (try? JSONValue(parsing: Array(text.utf8)))?.objectValue != nil
    }

    /// The last JSON object with one of these members. If that one is broken, an earlier one does not take its place.
    func lastObject(withOneOf names: [String]) throws(ProposalError) -> JSONValue {
        var result = Result<JSONValue, ProposalError>.failure(
            ProposalError(message: "the answer has no JSON object with \(names.joined(separator: " and "))"))
        var (rest, broken) = (bytes, 0)
        while let start = rest.firstIndex(of: UInt8(ascii: "{")) {
            rest = rest[(start + 1)...]
            guard rest.first(where: { !Self.isSpace($0) }) == UInt8(ascii: "\"") else { continue }
            let candidate = Self.object(atStartOf: bytes[start...])
            do throws(JSONError) {
                let object = try JSONValue(parsing: Array(candidate))
                if names.contains(where: { object[$0] != nil }) { result = .success(object) }
                rest = bytes[candidate.endIndex...]
            } catch {
                let failure = ProposalError(message: "the answer is not valid JSON: \(error)")
                if names.contains(where: { candidate.firstRange(of: "\"\($0)\"".utf8) != nil }) {
                    result = .failure(failure)
                }
                broken += 1
                if broken >= Self.maximumBrokenObjects { result = .failure(failure); break }
            }
        }
        return try result.get()
    }

    /// Up to the brace that closes the first one; without it, everything.
    private static func object(atStartOf bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        var (depth, isInText, isEscaped) = (0, false, false)
        for index in bytes.indices {
            switch bytes[index] {
            case _ where isEscaped: isEscaped = false
            case UInt8(ascii: "\""): isInText.toggle()
            case let byte where isInText: isEscaped = byte == UInt8(ascii: "\\")
            case UInt8(ascii: "{"): depth += 1
            case UInt8(ascii: "}"): depth -= 1
            default: break
            }
            if depth == 0 { return bytes[...index] }
        }
        return bytes
    }

    private static func isSpace(_ byte: UInt8) -> Bool { byte <= UInt8(ascii: " ") }
}
