import InterlockAPI
import InterlockTestKit
import Testing

/// An attack or a mistake whose writes the API server accepts, and the expected reaction of the controller.
///
/// The messages are those of the object's status. Placeholders replace the parts that differ in each run: `PLAN` for
/// the start of a digest, `UID`, `KEY` for a key's fingerprint, and `TIME`. Names have no suffix.
struct ControllerAttack: Sendable, CustomTestStringConvertible {
    /// The state at the start of the attack.
    enum Opening: Sendable {
        /// An agent's task to scale a pool from 2 to 6 nodes waits for approval.
        case agentAsks
        /// The same task by an agent with another configuration.
        case agentAsksAs(@Sendable (inout AgentConfig) -> Void)
        /// A task to give the agent another tool waits for approval.
        case agentAsksForTools
        /// Carol's edit of a pool from 2 to 9 nodes waits for approval.
        case carolEdits
    }

    /// An approval that does not count, as the status shows it.
    struct Answer: Sendable {
        let by: String
        let reason: String

        init(_ by: String, _ reason: String) {
            (self.by, self.reason) = (by, reason)
        }
    }

    typealias Act = @Sendable (AttackFixture) async throws -> Void
    /// Called for each call between the controller and the API server.
    typealias Interference = @Sendable (ControllerSandbox, FaultyAccess.Moment, FaultyAccess.Call) async throws -> Void

    /// The attack in one sentence.
    let name: String
    let opening: Opening
    /// The rules of the policy. Without a rule, no approval is needed.
    let policy: @Sendable (inout GuardPolicySpec) -> Void
    /// The expected phase of the task, or reason of the pool's condition Ready.
    let expectedState: String
    /// All approvals that do not count, with their reasons.
    let aside: [Answer]
    /// The complete message.
    let message: String
    let interference: Interference?
    let act: Act
    /// Whether it attacks a kind that Kubernetes has only from 1.36.
    var needsMutatingPolicy = false

    init(
        _ name: String, opening: Opening = .agentAsks,
        policy: @escaping @Sendable (inout GuardPolicySpec) -> Void = { $0.ask() },
        expectedState: String = "AwaitingApproval", aside: [Answer] = [], message: String = Self.oneMissing,
        interference: Interference? = nil, act: @escaping Act
    ) {
        (self.name, self.opening, self.policy) = (name, opening, policy)
        (self.expectedState, self.aside, self.message) = (expectedState, aside, message)
        (self.interference, self.act) = (interference, act)
    }

    var testDescription: String { name }

    static let oneMissing =
        "waiting for approval of plan PLAN: 1 approval from group platform-approvers (guard/gpu-class)"
    static let twoMissing =
        "waiting for approval of plan PLAN: 2 approvals from group platform-approvers (guard/gpu-class)"
    static let oneMoreMissing =
        "waiting for approval of plan PLAN: 1 more approval from group platform-approvers (guard/gpu-class)"

    static let all =
        signatures + signers + hardwareKeys + people + agents + plans + denials + policiesOff + emergencies
}

extension GuardPolicySpec {
    /// Requires approvals for every change of high impact, by default from the group of approvers.
    mutating func ask(_ quorum: Int = 1, _ change: (inout ApprovalRule) -> Void = { _ in }) {
        approvals = [.make(quorum: quorum, change)]
    }
}
