/// A name with `*` for any text, also for none. Compares bytes, so names that only look the same do not match.
struct NamePattern: Sendable, Hashable {
    let text: String

    init(_ text: String) {
        self.text = text
    }

    /// Takes at most time in proportion to the product of both lengths.
    func matches(_ name: String) -> Bool {
        var (text, name) = (text, name)
        return text.withUTF8 { pattern in name.withUTF8 { Self.matches(pattern, $0) } }
    }

    private static func matches(_ pattern: UnsafeBufferPointer<UInt8>, _ name: UnsafeBufferPointer<UInt8>) -> Bool {
        let star = UInt8(ascii: "*")
        var (at, position) = (0, 0)
        var (afterStar, resume) = (-1, 0)
        while position < name.count {
            if at < pattern.count, pattern[at] == star {
                at += 1
                (afterStar, resume) = (at, position)
            } else if at < pattern.count, pattern[at] == name[position] {
                at += 1
                position += 1
            } else if afterStar >= 0 {
                // Extend the last star by one byte, and try the rest again.
                resume += 1
                (at, position) = (afterStar, resume)
            } else {
                return false
            }
        }
        return pattern[at...].allSatisfy { $0 == star }
    }
}

extension [String] {
    func matchesName(_ name: String) -> Bool {
        contains { NamePattern($0).matches(name) }
    }

    /// For names that clouds accept in any letter case: regions, zones and instance types.
    func matchesCloudName(_ name: String) -> Bool {
        let name = CloudName.plain(name)
        return contains { NamePattern(CloudName.pattern($0)).matches(name) }
    }
}
