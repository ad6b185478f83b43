import Gate
import InterlockAPI

extension PolicySummary {
    /// What needs no approval, except for `waivers`.
    var allowed: [String] {
        Allowances(spec).entries.filter { !$0.allowance.actions.isEmpty && $0.allowance.actions != [.any] }.map(
            Self.text)
    }

    /// Changes that need no approval although their impact is high.
    var waivers: [String] {
        guard spec.enforcement == .enforce else { return [] }
        return Allowances(spec).entries.filter { $0.allowance.actions == [.any] }.map(Self.text)
    }

    var openings: [String] {
        let allowances = Allowances(spec)
        let entries: [Allowance] = allowances.entries.filter(\.isWritten).map(\.allowance)
        let lists: [(String, [String])] = [
            ("changes of", allowances.openKinds.map(\.rawValue)),
            ("pods with the service accounts", entries.flatMap(\.serviceAccounts)),
            ("sandboxes from", entries.flatMap(\.warmPools)),
        ]
        return lists.filter { !$1.isEmpty }.map { "\($0) \(Self.list($1))" }
    }

    private static func text(of entry: Allowances.Entry) -> String {
        let rule: Allowance = entry.allowance
        let actions: String = rule.actions == [.any] ? "every change" : list(rule.actions.map(\.rawValue))
        let kinds: String = rule.kinds.isEmpty ? "" : " of \(list(rule.kinds.map(\.name)))"
        let values: [String] = rule.values.map { value in
            "\(value.field.rawValue)\(value.name.map { " \($0)" } ?? "") set to \(list(value.values, "or"))"
        }
        let bounds: [String?] = [
            rule.upTo.flatMap(text), rule.maxPerHour.map { "at most \($0) per hour" },
            rule.lease.map { "with GPUs for \($0), unless the request has its own lease" },
            rule.maxFactor.map { "by a factor of at most \($0)" },
            rule.minReplicas.map { "to at least \($0) replicas" },
            rule.maxReplicas.map { "to at most \($0) replicas" },
            rule.actions.contains(.setImage) ? "from \(list(["the same repository"] + rule.repositories, "or"))" : nil,
            rule.commands.isEmpty ? nil : "for \(list(rule.commands.map { "\"\($0)\"" }, "or"))",
        ]
        return ([actions + kinds] + values + bounds.compactMap(\.self)).joined(separator: ", ") + " (\(entry.field))"
    }

    private static func text(of ceilings: Ceilings) -> String? {
        let parts: [String] = [
            ceilings.hourly.map { "\($0.text) more per hour" }, ceilings.gpus.map { "\($0) GPUs" },
            ceilings.dailyTotal.map { "\($0.text) per day for GPU workloads with an end" },
            ceilings.cpus.map { "\($0) CPUs" }, ceilings.memory.map { "\($0) of memory" },
            ceilings.pods.map { "\($0) pods" },
        ].compactMap(\.self)
        return parts.isEmpty ? nil : "up to \(list(parts))"
    }
}
