import Gate
import InterlockAPI
import JSON

/// Finds the Terraform address of a finding.
struct NamedTargets {
    private let changes: [TargetChange]
    private let names: Set<String>
    /// The targets of the gate's verdicts, by rule and message.
    private let targets: [RuleName: [String: [String]]]

    /// - Parameter resources: other addresses that messages can name.
    init(_ changes: [TargetChange], resources: [String] = [], subjects: [RuleVerdict: [String]] = [:]) {
        self.changes = changes
        names = Set(changes.map(\.target) + resources)
        targets = Dictionary(grouping: subjects, by: \.key.name).mapValues { rules in
            Dictionary(rules.map { ($0.key.message, $0.value) }) { first, _ in first }
        }
    }

    /// The address in the message, or else the addresses with the value that the rule denies.
    func subject(of finding: CheckFinding) -> String? {
        if let name = longestName(in: finding.message) { return name }
        guard let verdict = finding.verdict else { return nil }
        if let known = targets[verdict.name]?[verdict.message] { return Self.summary(of: known) }
        guard verdict.kind == .bound, let value = verdict.place.value.map(JSONValue.string) else { return nil }
        let holders = changes.filter { change in
            verdict.place.fields.compactMap { change.after?[$0] }.contains {
                $0 == value || $0.arrayValue?.contains(value) == true
            }
        }
        return Self.summary(of: holders.map(\.target))
    }

    private static func summary(of targets: [String]) -> String? {
        var seen: Set<String> = []
        let resources = targets.map(resource).filter { seen.insert($0).inserted }
        guard let first = resources.first else { return nil }
        return resources.count == 1 ? first : "\(first) and \(resources.count - 1) more"
    }

    /// A machine that also stores data is two targets. The second one is `aws_instance.node (2)`.
    private static func resource(_ target: String) -> String {
        guard target.hasSuffix(")"), let space = target.lastIndex(of: " "),
            Int(target[space...].dropFirst(2).dropLast()) != nil, target[space...].hasPrefix(" (")
        else { return target }
        return String(target[..<space])
    }

    /// The longest address in the message. The time is linear in the message, for any number of addresses.
    private func longestName(in message: String) -> String? {
        let words = Self.words(of: message)
        var longest: String?
        for index in words.indices {
            // The name of a block follows the address: `google_container_cluster.main node_pool[1]`.
            for length in 1...3 where index + length <= words.count {
                let text = words[index..<(index + length)].joined(separator: " ")
                for candidate in [text, Self.trimmed(text)] where names.contains(candidate) {
                    if candidate.count > longest?.count ?? 0 { longest = candidate }
                }
            }
        }
        return longest
    }

    /// Splits at spaces, except inside an instance key.
    private static func words(of message: String) -> [String] {
        var words = [""]
        var isInKey = false
        var previous: Character?
        for character in message {
            if character == "\"", previous == "[" { isInKey = true }
            if character == "]", previous == "\"" { isInKey = false }
            if character == " ", !isInKey {
                words.append("")
            } else {
                words[words.count - 1].append(character)
            }
            previous = character
        }
        return words
    }

    private static func trimmed(_ word: String) -> String {
        let marks: Set<Character> = [",", ".", ";", ":", "(", ")", "'"]
        let rest = word.drop { marks.contains($0) }
        return String(rest.prefix(rest.count - rest.reversed().prefix { marks.contains($0) }.count))
    }
}
