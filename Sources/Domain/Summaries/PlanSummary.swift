import Gate
import InterlockAPI
import KubeCore

/// What somebody needs to decide on a plan. The terminal, the console, messages, pull requests and MCP all show this.
///
/// Its texts are plain, and can contain what agents wrote: whoever shows them escapes them.
package struct PlanSummary: Sendable, Hashable {
    /// `Delete pool l40s-ranker in search-prod, 14 nodes`. For several changes: the most harmful, and the number of the others.
    package var sentence: String = ""
    /// The same without the namespace, for lists that have a column for it.
    package var headline: String = ""
    package var changes: [Change] = []
    package var impact: Impact = .none
    /// `it deletes a pool with 14 nodes`.
    package var impactCause: String = ""
    package var impactText: String { "the impact is \(impact.rawValue), because \(impactCause)" }
    /// `an administrator can add {actions: [Restart], kinds: [Deployment.apps]} to spec.allow of policy shop`.
    package var advice: String?
    /// One entry for each change of a pool that drains busy nodes.
    package var evictions: [Evictions] = []
    /// Nil if the plan has no price: `unknownCost` tells whether that means nothing, or an unknown amount.
    package var cost: Cost?
    /// Why the cost is unknown; nil if it is known, or the plan adds no GPUs.
    package var unknownCost: String?
    package var term: Term = .permanent
    /// Who else manages what the plan changes.
    package var owners: [Owner] = []
    package var source: ChangeSource?
    package var reviewDigest: String?
    package var budgets: [Budget] = []
    package var undo: Undo = Undo()
    /// Those that deny or ask come first.
    package var rules: [Rule] = []
    package var approvals: Approvals = Approvals()
    package var digest: String = ""

    /// Whether the plan has been admitted, so that nothing is left to decide.
    package var wasAdmitted: Bool = false

    /// What to show where `cost` is nil.
    package var costAbsence: String { unknownCost.map { "unknown: \($0)" } ?? "no GPU cost" }

    /// The names of the objects that the plan deletes. An approver types them.
    package var deletedNames: [String] { changes.filter { $0.operation == .delete }.map(\.target) }

    package struct Change: Sendable, Hashable {
        /// The name of the change in its task.
        package var name: String
        package var kind: TargetKind
        package var target: String
        package var operation: Operation
        package var impact: Impact
        /// `Grow pool h100-inference from 2 to 6 nodes`.
        package var headline: String
    }

    package struct Cost: Sendable, Hashable {
        package var currency: String
        package var hourlyBefore: Money
        package var hourlyAfter: Money
        package var hourlyDelta: Money
        /// Of a permanent change; nil for a lease or a Job, which do not last a month.
        package var monthlyDelta: Money?
        /// The most that a lease or a Job costs until it ends; nil where a cost lasts.
        package var total: Money?
        /// The most that it costs before a person can react; nil if nothing limits it.
        package var worstCase: Money?
        /// The time for which the worst case counts the hourly cost; nil if it is not known, or only Jobs run.
        package var worstCasePeriod: DurationString?
        /// `+393.28 USD an hour, +287,094.40 a month`.
        package var text: String
        /// Sentences on what else it can cost: old nodes that overlap, and the worst case with its period.
        package var notes: [String] = []
    }

    /// How long the change lasts.
    package enum Term: Sendable, Hashable {
        case permanent
        case lease(DurationString)
        /// Only Jobs run, and they end.
        case jobs
        /// The owner of a changed field, such as Flux, will write its own value again.
        case untilRestored(by: String)

        /// Whether Interlock ends the change, which limits its total cost.
        package var isLimited: Bool {
            switch self {
            case .lease, .jobs: true
            case .permanent, .untilRestored: false
            }
        }

        /// `permanent`, `for 6h`.
        package var text: String {
            switch self {
            case .permanent: "permanent"
            case .lease(let length): "for \(length)"
            case .jobs: "until it ends"
            case .untilRestored(let owner): "until \(owner) reverts it"
            }
        }
    }

    /// One limit of a budget, before and after the change.
    package struct Budget: Sendable, Hashable {
        package var policy: String
        package var window: BudgetOutlook.Window
        /// The namespace, agent or task that has the limit; nil if all matching pools share it.
        package var scope: String?
        package var currency: String
        package var limit: Money
        /// Spent and committed without the change; nil if it is not known.
        package var before: Money?
        /// The same with the change.
        package var after: Money?
        /// When these amounts were computed.
        package var at: Timestamp?
        /// `gpu-guard, this month: 12,000.00 → 15,000.00 of 20,000.00 USD, 5,000.00 left`.
        package var text: String
    }

    package struct Undo: Sendable, Hashable {
        package enum Kind: String, Sendable, Hashable {
            /// Interlock takes it back by itself: the lease ends.
            case automatic = "Automatic"
            /// A rollback, or another edit, restores what was before.
            case possible = "Possible"
            /// Something is lost: an object, what runs on removed nodes, or whatever a Job does.
            case impossible = "Impossible"
        }

        package var kind: Kind = .impossible
        /// `a failed check rolls it back`, `the pool and what runs on its 14 nodes are gone`.
        package var text: String = ""
    }

    package struct Rule: Sendable, Hashable {
        /// `gpu-guard/large-changes`.
        package var name: String
        package var policy: String
        package var decision: Decision
        /// False for a policy that only warns or records.
        package var isEnforced: Bool
        /// In words: the rule's `message`, or else what made its condition true.
        package var text: String
        /// The values that made the condition true, unless `text` is made of them: `the impact is High`, `the added cost per
        /// hour is 393.28 USD, more than 50`.
        package var facts: [String] = []
        /// The condition in CEL, for those who want it.
        package var expression: String?
    }

    package struct Approvals: Sendable, Hashable {
        package var needs: [ApprovalNeed] = []
        /// The people whose approvals count, or admitted the plan.
        package var approvedBy: [String] = []
        /// How many approvals count, and how many the plan needs.
        package var have: Int = 0
        package var quorum: Int = 0
        /// `1 of 2: alice approved; 1 more of platform-approvers is missing`, `approved by alice and bob`. Empty if no approval
        /// is needed or can help.
        package var text: String = ""
        /// Why no approval can count now, such as an unknown requester; `text` says it, too. Do not ask for approvals then.
        package var obstacle: String?
    }
}
