import Gate
import InterlockAPI
import Text

extension PolicySummary {
    /// Nodes and changes that Interlock removes without a request.
    var removals: [String] {
        var items: [String] = []
        if let budget = spec.budget, budget.onExhausted == .scaleToFloor {
            items.append(
                "nodes above the minimum size of pools, when the daily or monthly budget is spent (budget.onExhausted)")
        }
        if spec.budget?.exhaustion == .endWorkloads {
            items.append(
                "what agents have added to workloads, 15 minutes after the daily or monthly budget is spent (budget.onExhausted)"
            )
        }
        if spec.budget?.charge == .running {
            items.append(
                "nodes above the minimum size of autoscaled pools, early enough to stay within the daily or monthly budget; these pools reserve only their minimum size, and reopen in the next period (budget.charge)"
            )
        }
        if let idleness = spec.idleness, let after = idleness.retireAfter {
            let below = idleness.below.map { " (utilization below \($0))" } ?? ""
            items.append(
                "nodes above the minimum size of pools whose GPUs are idle for \(after)\(below) (idleness.retireAfter)")
        }
        if spec.driftHandling == .correct {
            items.append("changes at the provider that Interlock did not admit (shadowChanges)")
        }
        return items
    }

    /// The limits on asking.
    var refusals: [String] {
        let namesUsers = !spec.match.users.isEmpty || !spec.match.groups.isEmpty
        let who = namesUsers ? "requester" : spec.match.agents == nil ? "agent or requester" : "agent"
        return RequestLimit.allCases.compactMap { limit in
            guard let most = spec.autonomy?[limit] else { return nil }
            let fact =
                switch limit {
                case .openTasks: "has \(NumberText.count(most, "open task"))"
                case .requestRate: "has made \(NumberText.count(most, "request")) within a minute"
                }
            return "when its \(who) \(fact) in the namespace (\(limit.field))"
        }
    }

    var deletions: [String] {
        guard let time = spec.retention?.endedTasks, !spec.matchesByContent else { return [] }
        return ["tasks \(time) after they finish, once nothing needs them (retention.endedTasks)"]
    }

    /// What must hold after each matching task.
    var checks: [String] {
        (spec.verification?.checks ?? []).map { check in
            if let object = check.object {
                return "\(check.name) for \(object.kind) \(object.name): \(object.expression)"
            }
            var limits = check.min.map { ["at least \($0)"] } ?? []
            if let most = check.max { limits.append("at most \(most)") }
            if let tolerance = check.noWorseThan { limits.append("at most \(tolerance) worse than before the task") }
            let length = check.period.map { " for \($0)" } ?? ""
            return "\(check.name) is \(Self.list(limits))\(length): \(check.prometheus?.query ?? "")"
        }
    }

    var unused: [String] {
        spec.retireUnusedAfter.map { ["revisions, models and indexes without new sessions for \($0)"] } ?? []
    }

    /// What must be on record before a change.
    var evidence: [String] { spec.evidence == .required ? ["their plan"] : [] }

    /// What agents must report.
    var telemetry: [String] {
        spec.telemetry.map {
            ["their model and tool calls" + ($0.isRequired ? ", before a task is admitted" : "")]
        } ?? []
    }

    /// What a new revision of an agent needs.
    var evaluations: [String] {
        spec.evaluations.map { evaluation in
            let source =
                evaluation.job == nil
                ? "signed by \(Self.list(evaluation.signers.map(\.principal), "or"))" : "from a Job"
            let score = evaluation.minScore.map { " of at least \($0)" } ?? ""
            let agents = evaluation.riskClasses.map(\.rawValue)
            return "\(evaluation.suite): a score\(score) \(source)"
                + (agents.isEmpty ? "" : ", for \(Self.list(agents)) agents")
        }
    }

    var alerts: [String] {
        guard let budget = spec.budget, !budget.alertAt.isEmpty else { return [] }
        let shares = budget.alertAt.sorted().map { "\($0) %" }
        return ["when \(Self.list(shares)) of the budget is used (budget.alertAt)"]
    }
}
