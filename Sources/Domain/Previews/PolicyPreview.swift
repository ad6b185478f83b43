import Gate
import InterlockAPI
import KubeCore

/// What a policy would stop and do in a cluster if it were enforced.
package struct PolicyPreview: Sendable {
    /// An admitted pool or agent that the policy would deny. It stays as it is.
    package struct Violation: Sendable {
        package var kind: String
        package var key: ObjectKey
        package var rules: [RuleVerdict]

        package init(kind: String, key: ObjectKey, rules: [RuleVerdict]) {
            self.kind = kind
            self.key = key
            self.rules = rules
        }
    }

    /// A task, an edit or a write for which the policy makes a difference.
    package struct Change: Sendable {
        package enum Outcome: String, Sendable {
            case admitted = "Admitted"
            case approvalNeeded = "ApprovalNeeded"
            /// Denied for a time, as by a freeze.
            case held = "Held"
            case denied = "Denied"
        }

        package var kind: String
        package var key: ObjectKey
        /// `gpu: 8 → 16 GPUs`; empty if it is not known.
        package var effect: String
        package var outcome: Outcome
        /// The rules of this policy that lead to the outcome.
        package var rules: [RuleVerdict]
        /// When a past change was admitted or recorded.
        package var at: Timestamp?
        /// Whether the outcome is what the installed policy recorded then, and not a new verdict.
        package var isRecorded: Bool
        /// How often a past change was repeated with this outcome.
        package var count: Int = 1

        package init(
            kind: String, key: ObjectKey, effect: String, outcome: Outcome, rules: [RuleVerdict], at: Timestamp? = nil,
            isRecorded: Bool = false
        ) {
            self.kind = kind
            self.key = key
            self.effect = effect
            self.outcome = outcome
            self.rules = rules
            self.at = at
            self.isRecorded = isRecorded
        }
    }

    /// A change about which nothing can be said.
    package struct Gap: Sendable {
        package var kind: String
        package var key: ObjectKey
        package var reason: String

        package init(kind: String, key: ObjectKey, reason: String) {
            self.kind = kind
            self.key = key
            self.reason = reason
        }
    }

    /// Something that Interlock would do to a pool without being asked.
    package struct Action: Sendable {
        package enum Kind: String, Sendable {
            case scaleToFloor = "ScaleToFloor"
            case close = "Close"
            case idleness = "Idleness"
            case putBack = "PutBack"
        }

        package var kind: Kind
        package var pool: ObjectKey
        /// Whether its condition holds now, so that it happens within minutes.
        package var isDue: Bool
        package var message: String

        package init(kind: Kind, pool: ObjectKey, isDue: Bool, message: String) {
            self.kind = kind
            self.pool = pool
            self.isDue = isDue
            self.message = message
        }
    }

    package var name: String
    /// As it was given. The rest describes `Enforce`.
    package var enforcement: Enforcement
    /// Of the cluster's policy with this name; nil if there is none.
    package var installed: Enforcement?
    package var plannedAt: Timestamp
    package var since: Timestamp
    package var matchedNamespaces: Int?
    package var matchedPools: Int = 0
    package var matchedAgents: Int = 0
    /// What stops every change: a halt, a freeze, or an error of the policy.
    package var blocks: [RuleVerdict] = []
    package var violations: [Violation] = []
    /// Sums that are beyond a bound or the budget already, a message each.
    package var overruns: [String] = []
    package var budgets: [BudgetOutlook] = []
    package var waiting: [Change] = []
    /// The latest first.
    package var recent: [Change] = []
    /// Past changes that an approver denied, and that would now pass without one.
    package var overruled: [Change] = []
    /// How many changes were judged, also those for which the policy makes no difference.
    package var judgedWaiting: Int = 0
    package var judgedRecent: Int = 0
    /// The direct writes among `judgedRecent`.
    package var judgedWrites: Int = 0
    /// The past changes that are in `gaps`, with their repeats.
    package var unjudgedRecent: Int = 0
    /// Why further past changes are not known.
    package var missing: [String] = []
    package var gaps: [Gap] = []
    package var actions: [Action] = []

    package init(
        name: String, enforcement: Enforcement, installed: Enforcement?, plannedAt: Timestamp, since: Timestamp
    ) {
        self.name = name
        self.enforcement = enforcement
        self.installed = installed
        self.plannedAt = plannedAt
        self.since = since
    }
}

extension PolicyPreview {
    /// The strictest effect on what exists or waits. Past changes do not count.
    package var outcome: Change.Outcome {
        let isExceeded =
            !blocks.isEmpty || !violations.isEmpty || !overruns.isEmpty || budgets.contains(where: \.isExceeded)
        if isExceeded || actions.contains(where: \.isDue) { return .denied }
        if waiting.contains(where: { $0.outcome == .denied || $0.outcome == .held }) { return .denied }
        return waiting.contains { $0.outcome == .approvalNeeded } ? .approvalNeeded : .admitted
    }
}

extension BudgetOutlook {
    /// Whether the amount has no room for a change that adds cost.
    package var isExceeded: Bool { lasting != nil || left.map { $0 < .zero } == true }
}
