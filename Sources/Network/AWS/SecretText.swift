import Text

/// Keeps secrets out of messages. Servers repeat what they find wrong in a request, and so may repeat its credentials.
package enum SecretText {
    /// The text with `…` for each secret, also where it is percent-encoded. Very short ones stay: they would take the
    /// words apart, and so give themselves away.
    package static func hide(_ secrets: [String], in text: String) -> String {
        secrets.filter { $0.utf8.count >= 4 }.sorted { $0.utf8.count > $1.utf8.count }.reduce(text) {
            $0.replacing($1, with: "…").replacing(PercentEncoding.encode($1), with: "…")
        }
    }
}
