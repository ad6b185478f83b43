import Gate
import InterlockAPI
import KubeCore

/// The inputs to the plan of a task that is pending approval.
///
/// They are used only to detect that nothing has changed. Anything that is written comes from new dry runs.
struct WaitingPlan: Sendable {
    /// Read before the plan is made, so that a change in between counts as new.
    struct Inputs: Sendable {
        let policies: PolicySet
        let prices: PriceTable
        let at: Timestamp

        init(_ cluster: ClusterCache, at now: Timestamp) {
            policies = cluster.policySetNow
            prices = cluster.prices(at: now)
            at = now
        }
    }

    let dryRuns: DryRuns
    /// Approximate memory use.
    let bytes: Int
    private let uid: String
    private let generation: Int
    private let inputs: Inputs

    /// The minimum time before the budget figures in the explanation are refreshed.
    private static let explanationLife = Duration.seconds(30)

    init(of task: AgentTask, dryRuns: DryRuns, from inputs: Inputs) {
        self.dryRuns = dryRuns
        bytes = dryRuns.bytes
        uid = task.metadata.uid
        generation = task.metadata.generation
        self.inputs = inputs
    }

    func isPlan(of task: AgentTask) -> Bool { uid == task.metadata.uid && generation == task.metadata.generation }

    /// Whether the same plan and verdict would get the same explanation.
    func keepsExplanation(in cluster: ClusterCache, at now: Timestamp) -> Bool {
        inputs.at <= now && now < inputs.at + Self.explanationLife && cluster.prices(at: now).isSame(as: inputs.prices)
            && cluster.policySetNow.policies.elementsEqual(inputs.policies.policies) { $0.isSame(as: $1) }
    }
}
