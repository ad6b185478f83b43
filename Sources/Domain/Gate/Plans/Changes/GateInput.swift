import InterlockAPI
import KubeCore
import Synchronization

/// A request in its context, with the values that several rules need. The verdict, the explanation and the record of an
/// admission share one. Outside of this module, only `Snapshot.evaluate` creates it.
package final class GateInput: Sendable {
    /// The request as it was made, without its planned leases and the grant that the gate has chosen.
    package let asked: ChangeRequest
    let request: ChangeRequest
    let context: GateContext
    let changes: [DecodedChange]
    let impacts: [Impact]
    /// Of the whole request. The plan shows it, and expressions read it.
    let impact: Impact
    private let changesMany: Bool
    let estimate: CostEstimate
    /// The cumulative estimate, which includes recent unapproved changes. Expressions read this one.
    let summedEstimate: CostEstimate
    let requesterSum: RequesterSum?
    /// In the order of the request, each once.
    let pools: [ChangedPool]
    let workloads: WorkloadSurvey
    /// For expressions; nil if no policy has any.
    let facts: RuleFacts?
    private let knownEnforced: Mutex<GateInput?> = Mutex(nil)

    /// - Parameter hasTotals: false if no total is checked, which saves adding up all workloads.
    init(_ request: ChangeRequest, in context: GateContext, hasTotals: Bool = true, asked: ChangeRequest? = nil) {
        self.asked = asked ?? request
        let whole: ChangeRequest =
            request.changes.count > 1 ? request.addingUpTransitions(under: context.policies).request : request
        let request: ChangeRequest = whole.withLeases(in: context)
        self.request = request
        self.context = context
        let workloads = WorkloadSurvey(of: request, in: context, hasTotals: hasTotals)
        self.workloads = workloads
        let changes = request.changes.indices.map { DecodedChange(at: $0, of: request, workloads, in: context) }
        self.changes = changes
        // A grant has its own amount, so what the requester did before does not add to it.
        let requesterSum = request.grant == nil ? RequesterSum(of: request, changes, in: context) : nil
        self.requesterSum = requesterSum
        for change in changes { change.earlierPods = requesterSum?.pods ?? 0 }
        let isLease = request.lease != nil
        estimate = CostEstimate(of: changes, isLease: isLease, prices: context.prices, at: context.now)
        var summed =
            changes.contains { $0.sum?.isGrowth == true || $0.workload?.start != nil }
            ? CostEstimate(
                of: changes.map(Self.summed), isLease: isLease, isSum: true, prices: context.prices, at: context.now)
            : estimate
        summed.earlier = requesterSum?.hourly ?? .zero
        // The totals of earlier steps have their own sum.
        summed.enforcedTotal = estimate.enforcedTotal
        summedEstimate = summed
        var room: GrantRoom? = request.grant.map { GrantRoom(of: $0.status, for: asked ?? whole, context) }
        for change in changes where change.grant == nil {
            if let grant = request.grant, change.change.state.isGranted || asked == nil {
                change.apply(
                    grant, fitting: room?.add(change, context.policies.workloadKinds), to: request, context)
            } else {
                change.apply(AllowanceReview(change, of: request, costing: summed, in: context))
            }
        }
        impacts = changes.map(ImpactTable.impact)
        // Cloud resources are excluded, because a Terraform plan lists every resource.
        changesMany = changes.count { $0.change.kind != .cloudResource && $0.hasChanges } >= Self.manyObjects
        impact = max(
            impacts.max() ?? .none, changesMany ? .high : .none, request.warmPool == nil ? .none : ImpactTable.sandbox)
        pools = ChangedPool.all(in: changes, of: request, context)
        facts =
            context.policies.hasRules
            ? RuleFacts(
                request, changes: changes, impacts: impacts, impact: impact, estimate: estimate,
                summedEstimate: summedEstimate)
            : nil
    }

    package var snapshot: Snapshot { Snapshot(context) }

    /// The same as if every policy were enforced, for an audit.
    var enforcingAll: GateInput {
        knownEnforced.withLock { known in
            let input: GateInput = known ?? GateInput(asked, in: context.with(context.policies.enforcingAll))
            known = input
            return input
        }
    }

    private static func summed(_ decoded: DecodedChange) -> DecodedChange {
        guard let sum = decoded.sum, sum.isGrowth else { return decoded }
        var change = decoded.change
        change.before = sum.start.json
        return DecodedChange(change)
    }

    /// What one change adds per hour; nil if it adds nothing.
    func hourlyIncrease(of change: DecodedChange) -> Money? {
        let own = changes.count == 1 ? estimate : CostEstimate(of: [change], prices: context.prices, at: context.now)
        return own.hourlyDelta > .zero ? own.hourlyDelta : nil
    }

    /// A task that changes this many objects has High impact, whatever each change is.
    private static let manyObjects = 10

    /// The highest impact among the changes that have an instance type outside `subjects`; nil if there are none.
    func impact(except subjects: Set<RuleSubject>) -> Impact? {
        let highest = impacts.indices.filter { place in
            (0..<machineCount(ofChange: place)).contains {
                !subjects.contains(RuleSubject(change: place, machine: $0))
            }
        }.map { impacts[$0] }.max()
        return highest.map { max($0, changesMany ? .high : .none) }
    }

    func machineCount(ofChange place: Int) -> Int { facts?.targets[place].machines.count ?? 1 }

    /// How long the change can incur cost before a human can stop it: the length of its lease, or else the longest
    /// approval window, which is at least 4h.
    func window(of enforced: [CompiledPolicy]) -> DurationString {
        request.lease ?? enforced.map(\.longestWindow).max() ?? .hours(4)
    }
}
