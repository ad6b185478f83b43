import Gate
import InterlockAPI
import JSON
import KubeCore
import Text

extension PlanSummary {
    /// What a summary is made of: the status of a task, a pool or an agent, a preview, or a check of files.
    package struct Source: Sendable {
        package var namespace: String
        package var plan: PlanStatus
        package var verdict: VerdictStatus?
        package var approvals: ApprovalStatus?
        /// Nil for a direct edit. It is read only for a plan without an explanation: the spec may be newer than the plan.
        package var task: AgentTaskSpec?
        package var wasAdmitted: Bool
        /// Whether the task is over, so that no approval is missing any more.
        package var hasEnded: Bool

        package init(
            namespace: String, plan: PlanStatus, verdict: VerdictStatus?, approvals: ApprovalStatus? = nil,
            task: AgentTaskSpec? = nil, wasAdmitted: Bool = false, hasEnded: Bool = false
        ) {
            self.namespace = namespace
            self.plan = plan
            self.verdict = verdict
            self.approvals = approvals
            self.task = task
            self.wasAdmitted = wasAdmitted
            self.hasEnded = hasEnded
        }
    }

    package init(_ source: Source) {
        let plan = source.plan
        let stored = plan.explanation.flatMap { $0.isOf(plan) ? $0 : nil }
        let explanation = stored ?? PlanExplanation(guessedFrom: plan, task: source.task)
        impact = plan.impact
        impactCause = explanation.cause
        advice = explanation.advice
        digest = plan.digest
        wasAdmitted = source.wasAdmitted
        changes = zip(plan.changes, explanation.changes).map { change, words in
            Change(
                name: change.name, kind: change.kind, target: change.target, operation: change.operation,
                impact: change.impact, headline: words.action + words.detail)
        }
        evictions = plan.changes.compactMap { (change: PlannedChange) -> Evictions? in
            change.evictions.map { Evictions(change: change.name, pool: change.target, planned: $0) }
        }
        (headline, sentence) = Self.sentences(of: plan, explanation, in: source.namespace)
        owners = Owner.all(of: plan)
        self.source = plan.source
        reviewDigest = plan.reviewDigest
        term = Term(plan, lease: explanation.lease)
        cost = plan.knownCost.map { Cost($0, of: plan, term: term, explanation) } ?? Cost(ofJobsOnPools: explanation)
        // A plan of an earlier release has no reason.
        let needsPrice = plan.changes.contains {
            $0.kind == .gpuNodePool || $0.hasUnknownGPUsInEarlierRelease
        }
        unknownCost = plan.unknownCost ?? (cost == nil && needsPrice ? "the plan has no cost estimate" : nil)
        budgets = explanation.budgets.compactMap { Budget($0, at: explanation.budgetsAt) }
        undo = Undo(plan, explanation, objective: source.task?.objective).withVolumes(of: plan)
        rules = source.verdict.map { Rule.all(of: $0, impact: impact, explanation) } ?? []
        approvals = Approvals(source)
    }

    /// Of the most harmful change. Among equals a deletion leads, and then what cannot be undone.
    private static func sentences(of plan: PlanStatus, _ explanation: PlanExplanation, in namespace: String) -> (
        headline: String, sentence: String
    ) {
        func harm(_ index: Int) -> (Impact, Int) {
            let change = plan.changes[index]
            return (change.impact, change.operation == .delete ? 2 : explanation.changes[index].loss == nil ? 0 : 1)
        }
        guard let first = plan.changes.indices.max(by: { harm($0) < harm($1) }) else {
            return ("No changes", "No changes")
        }
        let others = plan.changes.indices.filter { $0 != first && plan.changes[$0].impact != .none }
        let deletions = others.count { plan.changes[$0].operation == .delete }
        var rest = ""
        if deletions == others.count, deletions > 0 {
            rest = "; and \(NumberText.count(deletions, "more deletion"))"
        } else if !others.isEmpty {
            rest = "; and \(NumberText.count(others.count, "more change"))"
            if deletions > 0 { rest += ", including \(NumberText.count(deletions, "deletion"))" }
        }
        // The writes of one command have no objective that would say what else it does.
        if (1...3).contains(others.count), plan.changes[first].verb != nil {
            let titles: [String] = others.map { index in
                let change: PlannedChange = plan.changes[index]
                return "\(change.kind.name) \(change.target)" + (change.isOnlyInRollback ? " in a rollback" : "")
            }
            rest += " (\(titles.joined(separator: ", ")))"
        }
        let words = explanation.changes[first]
        let place = namespace.isEmpty ? "" : " in \(namespace)"
        return (words.action + words.detail + rest, words.action + place + words.detail + rest)
    }
}

extension PlanStatus {
    /// The gate lets a pool without a price be deleted, and counts its nodes as free. That is no saving of zero.
    fileprivate var knownCost: PlanCost? {
        let deletesNodes = changes.contains {
            $0.kind == .gpuNodePool && $0.operation == .delete && $0.impact == .destructive
        }
        return deletesNodes && cost?.hourlyBefore == .zero && cost?.hourlyAfter == .zero ? nil : cost
    }
}

extension PlanExplanation {
    fileprivate func isOf(_ plan: PlanStatus) -> Bool {
        digest == plan.digest && changes.elementsEqual(plan.changes) { $0.name == $1.name }
    }
}

extension PlanSummary.Term {
    fileprivate init(_ plan: PlanStatus, lease: DurationString?) {
        if let lease {
            self = .lease(lease)
        } else if let tool = plan.revertingTool {
            self = .untilRestored(by: tool)
        } else {
            let hasLasting = plan.changes.contains {
                $0.operation != .run && $0.kind != .sandboxClaim && $0.impact != .none
            }
            let hasPassing = plan.changes.contains { $0.operation == .run || $0.kind == .sandboxClaim }
            self = hasPassing && !hasLasting && plan.cost?.unnoticed == nil ? .jobs : .permanent
        }
    }
}

extension PlanSummary.Undo {
    /// An approval covers the deletion of these volumes only because its approver reads this.
    fileprivate func withVolumes(of plan: PlanStatus) -> PlanSummary.Undo {
        let titles: [String] = plan.changes.filter { $0.name.hasPrefix(HelmRollback.volumePrefix) }.map {
            "\($0.kind.name) \($0.target)"
        }
        guard !titles.isEmpty else { return self }
        let loss: String = "a rollback after a failure deletes the volumes that it adds with \(titles.inWords)"
        return PlanSummary.Undo(kind: kind, text: "\(text); \(loss)")
    }

    fileprivate init(_ plan: PlanStatus, _ explanation: PlanExplanation, objective: String?) {
        let losses = zip(plan.changes, explanation.changes).filter { $1.loss != nil }
        if let worst = losses.max(by: { $0.0.impact < $1.0.impact })?.1.loss {
            let more = losses.count > 1 ? "; \(NumberText.count(losses.count - 1, "more change")) cannot be undone" : ""
            self.init(kind: .impossible, text: worst + more)
        } else if let lease = explanation.lease, let grant = plan.changes.first(where: { $0.kind == .grant }) {
            let isActionsOnly: Bool = grant.differences.contains {
                $0.path == "/spec/actionsOnly" && $0.to?.boolValue == true
            }
            let text: String =
                isActionsOnly
                ? "the permission ends after \(lease), and the changes that the agent has made stay"
                : "Interlock stops its workloads after \(lease) at the latest; Services, ConfigMaps, Secrets, volumes and changes to other objects stay"
            self.init(kind: .possible, text: text)
        } else if let lease = explanation.lease, plan.changes.contains(where: { $0.lease != nil }) {
            self.init(kind: .automatic, text: "Interlock ends what it starts or adds, after \(lease) at the latest")
        } else if let lease = explanation.lease {
            let isChosenByProvider = plan.changes.contains { $0.evictions?.isChosenByProvider == true }
            let nodes = isChosenByProvider ? "the provider removes nodes of its choice" : "the added nodes are removed"
            self.init(kind: .automatic, text: "\(nodes) when the lease ends, after \(lease)")
        } else if plan.impact == .none {
            self.init(kind: .possible, text: "there is nothing to undo")
        } else if explanation.onFailure == .rollback {
            self.init(kind: .possible, text: "rolled back automatically if a change or check fails")
        } else if let tool = plan.revertingTool {
            self.init(kind: .possible, text: "\(tool) reverts it, unless you also change its source")
        } else if objective?.hasSuffix(HelmRollback.objectiveSuffix) == true {
            self.init(kind: .possible, text: "reversible; a rollback is up to the requester")
        } else {
            self.init(kind: .possible, text: "reversible; no automatic rollback")
        }
    }
}
