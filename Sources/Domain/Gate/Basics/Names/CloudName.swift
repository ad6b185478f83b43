/// Names of regions, zones and instance types in one spelling, because clouds accept several.
enum CloudName {
    /// In lower case, without blanks, quotes and invisible characters: `West Europe` becomes `westeurope`.
    static func plain(_ name: String) -> String {
        if isPlain(name) { return name }
        var plain = String.UnicodeScalarView()
        for scalar in name.unicodeScalars {
            switch scalar.properties.generalCategory {
            case .dashPunctuation: plain.append("-")
            case .initialPunctuation, .finalPunctuation, .control, .format, .spaceSeparator, .lineSeparator,
                .paragraphSeparator:
                continue
            default:
                if !marks.contains(scalar) { plain.append(scalar) }
            }
        }
        return String(plain).lowercased()
    }

    /// Normalizes a policy entry. An invalid entry is left invalid, because an entry that has never matched must not
    /// start to deny requests.
    static func pattern(_ entry: String) -> String {
        if isPlain(entry) { return entry }
        let isWrong = entry.hasPrefix(" ") || entry.hasSuffix(" ")
        return isWrong ? entry : entry.filter { $0 != " " }.lowercased()
    }

    private static let marks: Set<Unicode.Scalar> = ["\"", "'", "`", "\u{201A}", "\u{201E}"]

    private static func isPlain(_ text: String) -> Bool {
        text.utf8.allSatisfy { (0x61...0x7A).contains($0) || (0x2A...0x39).contains($0) || $0 == 0x5F }
    }
}
