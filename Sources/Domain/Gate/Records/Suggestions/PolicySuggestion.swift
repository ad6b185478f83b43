import InterlockAPI
import KubeCore

/// Entries to add to the `spec.allow` of one policy, and what they would have done to the recorded changes.
package struct PolicySuggestion: Sendable {
    package struct Line: Sendable {
        package let entry: Allowance
        /// An approval that needs two lines counts for both. It is zero for an entry that only opens kinds.
        package let saved: Int
    }

    /// Why a change is left to a person.
    package struct Concern: Sendable, Hashable {
        /// The most serious first.
        package enum Kind: String, Sendable, CaseIterable, Comparable {
            case dataLost = "DataLost"
            case accessGained = "AccessGained"
            case workLost = "WorkLost"
            case unknown = "Unknown"
            case rejected = "Rejected"
            case large = "Large"
            case other = "Other"
            case denied = "Denied"
            case notEvaluated = "NotEvaluated"

            package static func < (left: Kind, right: Kind) -> Bool {
                allCases.prefix { $0 != right }.contains(left)
            }
        }

        package let kind: Kind
        package let text: String

        init(_ kind: Kind, _ text: String) {
            self.kind = kind
            self.text = text
        }

        init(_ effect: PlannedEffect) { self.init(Kind(rawValue: effect.type.rawValue) ?? .unknown, effect.text) }
    }

    /// The repeats of a change that the draft does not allow.
    package struct Remainder: Sendable {
        package let concern: Concern
        package let namespace: String
        package let summary: String
        package var count: Int
    }

    /// Without the lines.
    package var policy: GuardPolicy
    /// False if no policy with an allow list matches the agent, so that `policy` is a new one.
    package let isInstalled: Bool
    package internal(set) var lines: [Line] = []
    package internal(set) var remainders: [Remainder] = []
    /// How many recorded changes it is based on.
    package internal(set) var changes: Int = 0
    /// How many of these would have required approval without the lines.
    package internal(set) var stoppedChanges: Int = 0
    /// The approvals that the enforced policy would have required, without the lines and with them.
    package internal(set) var approvalsBefore: Int = 0
    package internal(set) var approvalsAfter: Int = 0

    package func mayApply(in namespace: String) -> Bool {
        policy.spec.match.namespaceAnswer(namespace, labels: nil) != .no
    }

    /// The spec of the policy with the lines.
    package var spec: GuardPolicySpec {
        var spec: GuardPolicySpec = policy.spec
        if !lines.isEmpty { spec.allow = (spec.allow ?? []) + lines.map(\.entry) }
        return spec
    }
}
