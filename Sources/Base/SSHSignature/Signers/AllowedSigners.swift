import Text

/// The keys that may sign, and for whom: an `allowed_signers` file as in ssh-keygen(1).
///
/// Parsed like OpenSSH does, with two differences: a time needs its `Z` (otherwise it depends on the reader's time
/// zone), and certificate authorities are rejected.
public struct AllowedSigners: Sendable, Hashable {
    /// A line that is ignored, and why.
    public struct Problem: Sendable, Hashable, CustomStringConvertible {
        /// From 1; 0 for the whole text.
        public var line: Int
        public var message: String

        public var description: String { line == 0 ? message : "line \(line): \(message)" }
    }

    /// Why a key is not accepted.
    public struct Refusal: Error, Sendable, Hashable, CustomStringConvertible {
        public var description: String
        /// Whether the key is listed at all, for any user, namespace or time.
        public var isListed: Bool
    }

    struct Entry: Sendable, Hashable {
        var line: Int
        var principals: PatternList
        var key: PublicKey
        var namespaces: PatternList?
        var validAfter: Int64?
        var validBefore: Int64?
    }

    private(set) var entries: [PublicKey: [Entry]] = [:]
    public private(set) var problems: [Problem] = []

    /// In bytes: the maximum size of a ConfigMap.
    public static let maximumText = 1 << 20
    private static let maximumProblems = 64

    /// Invalid lines are skipped, as in OpenSSH, and listed in `problems`. They allow no key.
    public init(_ text: String) {
        guard text.utf8.count <= Self.maximumText else {
            problems = [Problem(line: 0, message: "the text is longer than 1 MiB, so none of it is used")]
            return
        }
        for (index, line) in TextDecoder.lines(of: text).enumerated() {
            do throws(SSHSignatureError) {
                guard let entry = try Entry(line, number: index + 1) else { continue }
                entries[entry.key, default: []].append(entry)
            } catch {
                guard problems.count < Self.maximumProblems else { continue }
                problems.append(Problem(line: index + 1, message: error.description))
            }
        }
    }

    public var isEmpty: Bool { entries.isEmpty }

    /// Why `key` may not sign as `principal` in `namespace` at that time; nil if it may.
    ///
    /// One key can be listed for several principals, by a pattern or on several lines. They still count as one person.
    public func accepts(
        _ key: PublicKey, as principal: String, namespace: String, at unixSeconds: Int64
    ) -> Refusal? {
        guard let listed = entries[key] else {
            return Refusal(description: "the key \(key.fingerprint) is not among the allowed signers", isListed: false)
        }
        var refusal: Refusal?
        for entry in listed where !principal.isEmpty && entry.principals.contains(principal) {
            guard let reason = entry.reason(namespace: namespace, at: unixSeconds) else { return nil }
            refusal = refusal ?? Refusal(description: "the key \(key.fingerprint) \(reason)", isListed: true)
        }
        return refusal
            ?? Refusal(
                description: "the key \(key.fingerprint) is an allowed signer, but not as \(principal)",
                isListed: true)
    }
}

extension AllowedSigners.Entry {
    fileprivate func reason(namespace: String, at unixSeconds: Int64) -> String? {
        if let namespaces, !namespaces.contains(namespace) {
            return "may not sign in the namespace \(namespace) (line \(line))"
        }
        if let validAfter, unixSeconds < validAfter {
            return "may not sign before \(SignerTime.text(validAfter)) (line \(line))"
        }
        if let validBefore, unixSeconds > validBefore {
            return "may not sign after \(SignerTime.text(validBefore)) (line \(line))"
        }
        return nil
    }
}
