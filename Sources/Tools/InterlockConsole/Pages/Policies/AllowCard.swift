import Gate
import HTML
import InterlockAPI
import KubeCore

/// What a policy allows, with one row for each entry.
struct AllowCard {
    let spec: GuardPolicySpec

    var html: HTML {
        let allowances: Allowances = Allowances(spec)
        // Translated entries without actions only repeat limits.
        var rows: [[HTML]] = allowances.entries.filter { $0.isWritten || !$0.allowance.actions.isEmpty }.map(row)
        if spec.allow == nil, !allowances.openKinds.isEmpty {
            rows.append([
                ConsoleParts.lines("Changes of Low or Medium impact", "spec.match.kinds"),
                kinds(allowances.openKinds), "",
            ])
        }
        guard !rows.isEmpty else { return "" }
        let title: String = spec.enforcement == .enforce ? "Allows" : "Would allow"
        let table: ConsoleTable = ConsoleTable(
            caption: title, columns: [.title("Actions"), .prose("Kinds"), .prose("Within")], rows: rows)
        return ConsoleParts.card(title, id: "allow", aside: "Limits and approval rules still apply", [table.html])
    }

    private func row(_ entry: Allowances.Entry) -> [HTML] {
        let rule: Allowance = entry.allowance
        let names: [String] = rule.actions.map { $0 == .any ? "Any change, including deletions" : $0.rawValue }
        let other: String = rule.kinds.isEmpty ? "Use in requests" : "Requests, with approval"
        return [
            ConsoleParts.lines(HTML(names.isEmpty ? other : names.joined(separator: ", ")), HTML(entry.field)),
            rule.kinds.isEmpty ? "All in scope" : kinds(rule.kinds), ConsoleParts.values(Self.terms(of: rule)),
        ]
    }

    /// An entry cannot go beyond the kinds that its policy matches.
    private func kinds(_ listed: [TargetKind]) -> HTML {
        let matched: [TargetKind] = listed.filter { spec.match.kinds.isEmpty || spec.match.kinds.contains($0) }
        return matched.isEmpty ? "None in scope" : HTML(matched.map(\.name).joined(separator: ", "))
    }

    private static func terms(of rule: Allowance) -> [String] {
        let amounts: [String?] = [
            rule.upTo?.hourly.map { "cost ≤ +\($0.text) per hour" }, rule.upTo?.gpus.map { "GPUs ≤ \($0)" },
            rule.upTo?.dailyTotal.map { "GPUs with an end, total ≤ \($0.text) per day" },
            rule.upTo?.cpus.map { "CPUs ≤ \($0)" }, rule.upTo?.memory.map { "memory ≤ \($0)" },
            rule.upTo?.pods.map { "pods ≤ \($0)" }, rule.maxPerHour.map { "rate ≤ \($0) per hour" },
            rule.lease.map { "GPU lease of \($0)" }, rule.maxFactor.map { "factor ≤ \($0)" },
            rule.minReplicas.map { "replicas ≥ \($0)" }, rule.maxReplicas.map { "replicas ≤ \($0)" },
        ]
        let repositories: String = (["the same repository"] + rule.repositories).joined(separator: " or ")
        let values: [String] = rule.values.map { value in
            "\(value.field.rawValue)\(value.name.map { " \($0)" } ?? ""): \(value.values.joined(separator: ", "))"
        }
        let lists: [[String]] = [
            amounts.compactMap(\.self), rule.actions.contains(.setImage) ? ["images from \(repositories)"] : [], values,
            rule.commands.map { "$ \($0)" }, rule.serviceAccounts.map { "service account \($0)" },
            rule.warmPools.map { "sandboxes from \($0)" },
        ]
        return Array(lists.joined())
    }
}
