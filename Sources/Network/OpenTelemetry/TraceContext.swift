/// The place of a span in a trace, as the `traceparent` header of W3C writes it.
package struct TraceContext: Sendable, Hashable {
    /// 32 hexadecimal digits.
    package var trace: String
    /// 16 hexadecimal digits.
    package var span: String

    /// Nil if the text is no `traceparent` of a version that is known.
    package init?(parsing text: String) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false).map(String.init)
        func isIdentifier(_ text: String, _ count: Int) -> Bool {
            text.utf8.count == count && text.utf8.contains { $0 != UInt8(ascii: "0") }
                && text.utf8.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x66).contains($0) }
        }
        guard parts.count == 4, parts[0] == "00", isIdentifier(parts[1], 32), isIdentifier(parts[2], 16) else {
            return nil
        }
        trace = parts[1]
        span = parts[2]
    }
}
