/// Keeps secrets out of messages. Servers repeat what they find wrong in a request, and so may repeat its credentials.
package enum SecretText {
    /// The text with `…` for each secret, also where it is percent-encoded. Very short ones stay: they would take the
    /// words apart, and so give themselves away.
    package static func hide(_ secrets: [String], in text: String) -> String {
        secrets.filter { $0.utf8.count >= 4 }.sorted { $0.utf8.count > $1.utf8.count }.reduce(text) {
            $0.replacing($1, with: "…").replacing(PercentEncoding.encode($1), with: "…")
        }
    }

    /// Hides words with 32 consecutive letters and digits: they may be tokens or keys.
    package static func hidden(_ text: String) -> String {
        text.split(separator: " ").map { word in
            var run = 0
            for byte in word.utf8 {
                run = isTokenByte(byte) ? run + 1 : 0
                if run >= 32 { return "…" }
            }
            return String(word)
        }.joined(separator: " ")
    }

    private static func isTokenByte(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "_"), UInt8(ascii: "+"):
            true
        default: false
        }
    }
}
