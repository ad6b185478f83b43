import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import KubeRuntime
import Summaries
import Text

/// The text of `status`. It fits on one screen, so each list shows its first entries and names the command for all.
package struct OverviewReport {
    private let overview: Overview
    private let facts: Facts

    private static let mostListed: Int = 3

    package init(_ overview: Overview, on terminal: Terminal) {
        self.overview = overview
        facts = Facts(terminal: terminal, labelWidth: 12)
    }

    package var lines: [String] {
        let title = facts.terminal.paragraph("\(overview.server) as \(overview.user), \(place)", style: .bold)
        let state: [String] = [overview.health.flatMap(health), stuck, regressed, breakers, halts, audits].flatMap(
            \.self)
        return [title, state, waiting + running + grants + leases + rollouts, pools + pods + money + closings]
            .paragraphs
    }

    private var place: String {
        let names = overview.namespaces.joined(separator: ", ")
        if overview.isLimited {
            return names.isEmpty ? "in no namespace that you can read" : "only in \(names), where you have access"
        }
        return names.isEmpty ? "all namespaces" : "namespace \(names)"
    }

    private func health(_ finding: DoctorFinding) -> [String] {
        let text = finding.message + (finding.remedy.map { "; \($0)" } ?? "")
        let isEvent: Bool = finding.check == ControllerReport.Part.restore.rawValue
        return switch finding.state {
        case .ok: facts.lines(finding.check, "up: \(text)", style: .green)
        case .warning, .problem: facts.lines(finding.check, isEvent ? text : "DOWN: \(text)", style: .red)
        case .unknown: facts.lines(finding.check, "unknown: \(text)", style: .yellow)
        }
    }

    private var stuck: [String] {
        guard let worst = overview.stuck.first else { return [] }
        let entries = overview.stuck.prefix(Self.mostListed).map {
            "\(printable($0.sentence, limit: 300)) (since \($0.since.withoutFraction))"
        }
        return facts.lines(
            "stuck", first(entries, of: overview.stuck.count, all: "status -A -o json"),
            style: worst.reason.isFailure ? .red : .yellow)
    }

    private var regressed: [String] {
        guard case .success(let entries) = overview.regressed else {
            // Without the role, the line about tasks has the same advice.
            return isReadable(.task) ? forbidden("regressed", "the record of verdicts", "viewer") : []
        }
        // The writes of one regression have the same message.
        var known: Set<[String?]> = []
        let latest: [PassedWrites.Entry] = entries.filter {
            known.insert([$0.namespace, $0.write.observation?.message]).inserted
        }
        let texts: [String] = latest.map { entry in
            let failure: String = entry.write.observation?.message ?? ""
            return
                "after write/\(entry.write.id) in \(entry.namespace) at \(entry.write.at): \(printable(failure, limit: 200))"
        }
        return texts.isEmpty ? [] : facts.lines("regressed", first(texts, all: "history -A --since 1h"), style: .red)
    }

    private var breakers: [String] {
        let texts: [String] = overview.breakers.map { "\($0.address): \(printable($0.breaker ?? "", limit: 300))" }
        return facts.lines("breakers", first(texts, all: "status -A -o json"), style: .yellow)
    }

    private var halts: [String] {
        guard case .success(let policies) = overview.policies else { return forbidden("halts", "policies", "reader") }
        let halted = HaltState.all(of: policies).filter(\.isHalted).map { halt in
            let mode = halt.enforcement == .enforce ? "halts" : "is not enforced, and would halt"
            return "\(halt.policy) \(mode) \(halt.scope)" + (halt.reason.map { ": \($0)" } ?? "")
        }
        guard !halted.isEmpty else { return facts.lines("halts", "none") }
        let missed: [String] = WriteGuard.beyondHalt(overview.writeGuard).map { ["but a halt misses \($0)"] } ?? []
        return facts.lines("halts", halted + missed, style: .red)
    }

    private var audits: [String] {
        guard case .success(let policies) = overview.policies else { return [] }
        let texts: [String] = AgentAudit.all(of: policies).map(\.text)
        return texts.isEmpty ? [] : facts.lines("audits", first(texts, all: "doctor"), style: .yellow)
    }

    private var waiting: [String] {
        let queue = overview.queue
        let missing = overview.unreadable.map(\.kind.plural).joined(separator: ", ")
        guard overview.unreadable.count < NamedKind.guarded.count else {
            return forbidden("waiting", missing, "viewer")
        }
        let nouns: [(Attention, String)] = [
            (.approval, "approval"), (.promotion, "paused rollout"), (.stalled, "stalled task"),
            (.review, "break-glass review"),
        ]
        var counts = nouns.map { attention, noun in (queue.count { $0.attention == attention }, noun) }
        counts.append((overview.held.count, "held task"))
        var parts = counts.filter { $0.0 > 0 }.map { Self.count($0.0, $0.1) }
        if !missing.isEmpty { parts.append("unknown for \(missing), which you do not have permission to read") }
        return facts.lines("waiting", parts.isEmpty ? "nothing" : parts.joined(separator: ", "))
            + listed(queue, all: "pending") { $0.attentionText }
    }

    private var running: [String] {
        guard isReadable(.task) else { return forbidden("running", "tasks", "viewer") }
        let tasks = overview.running
        return facts.lines("running", tasks.isEmpty ? "no tasks" : Self.count(tasks.count, "task"))
            + listed(tasks, all: "list tasks") { "\($0.state), \($0.text)" }
    }

    private var grants: [String] {
        let tasks: [ObjectBrief] = overview.grants
        if tasks.isEmpty { return [] }
        return facts.lines("grants", tasks.count.groupedText)
            + listed(tasks, all: "grant list") { $0.grant?.summary(at: .systemNow()) ?? "" }
    }

    private var leases: [String] {
        let entries: [String] = overview.leases.map {
            "\($0.namespace)/\($0.title): \($0.summary)"
        }
        return facts.lines("leases", first(entries, all: "status -A -o json"))
    }

    private var rollouts: [String] {
        guard isReadable(.agent) else { return forbidden("rollouts", "agents", "viewer") }
        let agents = overview.rollouts
        return facts.lines("rollouts", agents.isEmpty ? "none" : agents.count.groupedText)
            + listed(agents, all: "list agents") { "\($0.rolloutPhase?.rawValue ?? ""), \($0.text)" }
    }

    private var pools: [String] {
        guard isReadable(.pool) else { return forbidden("pools", "pools", "viewer") }
        let pools = overview.readable([.pool])
        guard !pools.isEmpty else { return facts.lines("pools", "none") }
        let nodes = pools.compactMap { $0.capacity?.nodes }
        var parts = [Self.count(pools.count, "pool")]
        // A count of nodes would leave out pools that the cost includes.
        let assumed: Int = pools.count { $0.capacity?.isPricedAsAdmitted == true }
        if !nodes.isEmpty, assumed == 0 { parts.append(Self.count(nodes.reduce(0, &+), "node")) }
        parts += overview.hourlyCosts.map { "\($0.amount.text) \($0.currency) per hour" }
        if assumed > 0 { parts.append("\(assumed) without a provider and priced at the admitted size") }
        if overview.unpricedPools > 0 { parts.append("\(overview.unpricedPools) without a price") }
        let unready = pools.filter { $0.state != ConditionReason.ready && $0.attention == nil }
        return facts.lines("pools", parts.joined(separator: ", ")) + listed(unready, all: "list pools") { $0.state }
    }

    private var pods: [String] {
        guard case .success(let costs) = overview.costs else { return [] }
        let texts: [String] = costs.whole.hourlyOfPods.sorted { $0.key < $1.key }.map { currency, hourly in
            let own: String = "\(hourly.text) \(currency) per hour outside of pools"
            // The ledger also has the namespaces whose pools the user cannot read.
            if overview.isLimited { return own + " in the whole cluster" }
            let pools: Money? = overview.hourlyCosts.first { $0.currency == currency }?.amount
            return own + (pools.map { ", \(($0 + hourly).text) with the pools" } ?? "")
        }
        return facts.lines("pods", texts.map { text in costs.whole.through.map { "\(text), as of \($0)" } ?? text })
    }

    private var money: [String] {
        guard case .success(let costs) = overview.costs, case .success(let policies) = overview.policies else {
            return forbidden("month", "costs", "reader") + forbidden("budgets", "budgets", "reader")
        }
        let totals = costs.whole.totals.filter(\.isCounted).map { total in
            let least = total.hasUnpricedPools ? "at least " : ""
            return "\(total.spent.text) \(total.currency) spent"
                + (total.forecast.map { ", \(least)\($0.text) forecast" } ?? ", no forecast")
        }
        // The costs of other namespaces are in the ledgers, too.
        let whole = overview.isLimited ? ["in the whole cluster"] : []
        let budgets = policies.sorted { $0.status.budgetUsed ?? 0 > $1.status.budgetUsed ?? 0 }
            .compactMap { Self.budget(of: $0, costs.budgets.rows) }
        return facts.lines("month", totals.isEmpty ? ["unknown: no costs are recorded yet"] : totals + whole)
            + facts.lines("budgets", budgets.isEmpty ? ["none"] : first(budgets, all: "cost --by policy"))
    }

    private var closings: [String] {
        let messages: [String] = overview.closings.map { printable($0.message) }
        if messages.isEmpty { return [] }
        return facts.lines("closing", first(messages, all: "cost --by policy"), style: .yellow)
    }

    private static func budget(of policy: GuardPolicy, _ rows: [CostStatement.Row]) -> String? {
        guard let budget = policy.spec.budget else { return nil }
        var parts: [String] = []
        let each = budget.division == .policy ? "" : " per \(budget.division.rawValue.lowercased())"
        if let limit = budget.maxHourly {
            let used = each.isEmpty ? policy.status.hourlyCommitted.map { "\($0.text) of " } : nil
            parts.append("\(used ?? "")\(limit.text) per hour")
        }
        if let limit = budget.maxDaily { parts.append("\(limit.text) per day") }
        if let limit = budget.maxMonthly {
            let left = rows.first { $0.name == policy.metadata.name && $0.budget != nil }?.left
            let rest = left.map { $0 < .zero ? "\((-$0).text) over " : "\($0.roundedDown.text) left of " }
            parts.append("\(rest ?? "")\(limit.text) per month")
        }
        if let limit = budget.maxPerTask { parts.append("\(limit.text) per task") }
        let mode = policy.spec.enforcement == .enforce ? "" : ", not enforced"
        return "\(policy.metadata.name) (\(budget.currency)\(each)\(mode)): " + parts.joined(separator: "; ")
    }

    private func listed(_ objects: [ObjectBrief], all command: String, _ text: (ObjectBrief) -> String) -> [String] {
        let one = overview.namespaces.count == 1 ? overview.namespaces.first : nil
        let entries = objects.prefix(Self.mostListed).map { "\(one == nil ? $0.address : $0.shortName): \(text($0))" }
        let scope = one.map { " -n \($0)" } ?? " -A"
        return facts.lines("", first(entries, of: objects.count, all: command + scope))
    }

    private func first(_ entries: [String], of count: Int? = nil, all command: String) -> [String] {
        let rest = (count ?? entries.count) - Self.mostListed
        return entries.prefix(Self.mostListed)
            + (rest > 0 ? ["and \(rest.groupedText) more: \(Invocation.command(command))"] : [])
    }

    private func isReadable(_ kind: NamedKind) -> Bool { !overview.unreadable.contains { $0.kind == kind } }

    private func forbidden(_ label: String, _ what: String, _ role: String) -> [String] {
        facts.lines(label, "unknown: reading \(what) requires the role interlock-\(role)", style: .yellow)
    }

    private static func count(_ count: Int, _ noun: String) -> String {
        "\(count.groupedText) \(noun)\(count == 1 ? "" : "s")"
    }
}
