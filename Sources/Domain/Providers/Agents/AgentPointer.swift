// This file needs no other one, so an agent's runtime in Swift can have a copy: docs/reference/agent-runtime.md.

/// Which revision and features a session of an agent gets.
public struct AgentPointer: Sendable, Hashable {
    /// The keys of the ConfigMap `NAME-agent`. Times are text, too: `2026-12-28T09:00:00Z`.
    public let data: [String: String]
    /// The words of each line. A runtime asks the same pointer for each of its sessions.
    private let lines: [String: [[String]]]

    public init(_ data: [String: String]) {
        self.data = data
        lines = data.mapValues { text in
            text.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }.filter { !$0.isEmpty }
        }
    }

    /// The name of the ConfigMap with the session's configuration.
    public func revision(ofSession session: String, started: String) -> String {
        let shares = lines("shares")
        let share = shares.last { $0[0] <= started } ?? shares.first
        let found = revision(ofSession: session, share)
        let isRolledBack = lines("rolledBack").contains([found])
        return isRolledBack ? revision(ofSession: session, shares.last) : found
    }

    /// Whether the session has the feature now.
    public func hasFeature(_ name: String, session: String, now: String) -> Bool {
        guard let flag = lines("flags").first(where: { $0[0] == name }), flag.count == 3 else { return false }
        return (flag[2] == "-" || now < flag[2]) && Self.bucket(name + session) < Int(flag[1]) ?? 0
    }

    /// The URL for a request. Give each request another key, or a session's ID to stay at one endpoint.
    public func endpoint(for key: String) -> String? {
        var bucket = Self.bucket(key)
        for line in lines("endpoints") where line.count == 3 {
            bucket -= Int(line[1]) ?? 0
            if bucket < 0 { return line[2] }
        }
        return nil
    }

    private func lines(_ key: String) -> [[String]] { lines[key] ?? [] }

    private func revision(ofSession session: String, _ share: [String]?) -> String {
        guard let share, share.count == 4 else { return data["stable"] ?? "" }
        return Self.bucket((data["agent"] ?? "") + session) < Int(share[3]) ?? 0 ? share[2] : share[1]
    }

    /// 0 to 99. As in flagd's fractional evaluation (version 2), so flagd can evaluate the same percentages.
    public static func bucket(_ text: String) -> Int { Int((UInt64(hash(Array(text.utf8))) * 100) >> 32) }

    /// MurmurHash3 (x86, 32 bits, seed 0).
    static func hash(_ bytes: [UInt8]) -> UInt32 {
        func rotated(_ value: UInt32, _ count: UInt32) -> UInt32 { value << count | value >> (32 - count) }
        var hash: UInt32 = 0
        for start in stride(from: 0, to: bytes.count, by: 4) {
            let word = bytes[start..<min(start + 4, bytes.count)]
            let mixed = word.reversed().reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
            hash ^= rotated(mixed &* 0xcc9e_2d51, 15) &* 0x1b87_3593
            if word.count == 4 { hash = rotated(hash, 13) &* 5 &+ 0xe654_6b64 }
        }
        hash ^= UInt32(truncatingIfNeeded: bytes.count)
        hash = (hash ^ hash >> 16) &* 0x85eb_ca6b
        hash = (hash ^ hash >> 13) &* 0xc2b2_ae35
        return hash ^ hash >> 16
    }
}
