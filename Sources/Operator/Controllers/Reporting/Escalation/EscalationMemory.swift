import Gate
import InterlockAPI
import JSON
import KubeCore

/// Which messages were sent or still have to be, also after a restart. Contains hashes only, so that it reveals
/// nothing.
struct EscalationMemory: Sendable, Hashable {
    /// The oldest entries beyond this are forgotten. This is a few hundred kilobytes.
    static let maximum = 3_000

    /// When each message was sent, by the hash of message and receiver.
    private var sent: [String: Timestamp] = [:]
    /// Events whose message still has to be sent.
    private var unsent: [String: Timestamp] = [:]
    /// When reasons began that can begin again.
    private var starts: [String: Timestamp] = [:]

    init() {}

    func wasSent(_ key: EscalationMachine.Key) -> Bool { sent[Self.name(key)] != nil }
    func isUnsent(_ key: EscalationMachine.Key) -> Bool { unsent[Self.name(key)] != nil }

    mutating func addUnsent(_ key: EscalationMachine.Key, at now: Timestamp) {
        unsent[Self.name(key)] = now
        Self.shorten(&unsent)
    }

    mutating func markSent(_ key: EscalationMachine.Key, at now: Timestamp) {
        let name = Self.name(key)
        sent[name] = now
        unsent[name] = nil
        Self.shorten(&sent)
    }

    /// When this reason began; `now` if it is new.
    mutating func start(of reason: EscalationReason, _ subject: String, now: Timestamp) -> Timestamp {
        let name = Self.name(reason, subject)
        // In whole seconds, as it is stored.
        let start = starts[name] ?? now.withoutFraction
        starts[name] = start
        Self.shorten(&starts)
        return start
    }

    mutating func forget(_ reason: EscalationReason, of subject: String) {
        starts[Self.name(reason, subject)] = nil
    }

    private static func shorten(_ times: inout [String: Timestamp]) {
        // Only from time to time, because sorting is slow.
        guard times.count > maximum + maximum / 10 else { return }
        let kept = times.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(maximum)
        times = Dictionary(uniqueKeysWithValues: kept.map { ($0.key, $0.value) })
    }

    private static func name(_ key: EscalationMachine.Key) -> String {
        let source: JSONValue =
            switch key.destination.source {
            case .url(let text): ["url", .string(text)]
            case .file(let name): ["file", .string(name)]
            }
        return name([.string(key.id), source, .string(key.destination.format.rawValue)])
    }

    private static func name(_ reason: EscalationReason, _ subject: String) -> String {
        name([.string(reason.rawValue), .string(subject)])
    }

    private static func name(_ json: JSONValue) -> String {
        String(ContentDigest.sha256(json).dropFirst("sha256:".utf8.count).prefix(32))
    }
}

extension EscalationMemory {
    /// The data of a ConfigMap: a hash and a time on each line.
    var data: [String: String] {
        func lines(_ times: [String: Timestamp]) -> String {
            times.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }.joined(separator: "\n")
        }
        return ["told": lines(sent), "unsaid": lines(unsent), "marks": lines(starts)]
    }

    /// Ignores lines that cannot be read. A message may be sent again then, with the same id.
    init(data: [String: String]) {
        func times(_ text: String?) -> [String: Timestamp] {
            var times: [String: Timestamp] = [:]
            for line in (text ?? "").split(separator: "\n").prefix(Self.maximum * 2) {
                let parts = line.split(separator: " ")
                guard parts.count == 2, parts[0].count == 32, let time = Timestamp(parsing: String(parts[1])) else {
                    continue
                }
                times[String(parts[0])] = time
            }
            Self.shorten(&times)
            return times
        }
        sent = times(data["told"])
        unsent = times(data["unsaid"])
        starts = times(data["marks"])
    }
}
