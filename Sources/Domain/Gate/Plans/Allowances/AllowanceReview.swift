import InterlockAPI
import KubeCore

/// The actions of one change, checked against the allowances that list them.
///
/// An action is allowed if one allowance for it is satisfied. If there are allowances for it and none is satisfied, the
/// change has High impact.
struct AllowanceReview: Sendable {
    /// How long actions count against rates and scale factors.
    static let window: DurationString = .hours(1)

    /// An allowance with its policy.
    struct Offer: Sendable {
        let policy: CompiledPolicy
        let entry: Allowances.Entry

        /// For the end of a sentence: `that spec.allow[1].maxPerHour of policy shop allows`.
        func source(_ setting: String) -> String { "that \(entry.field).\(setting) of \(policy.title) allows" }
    }

    /// The paths of the fields that an allowance lists.
    private(set) var covered: Set<String> = []
    /// The bounds that the change exceeds. Each follows the word `it`.
    private(set) var excess: [String] = []
    /// The listed actions whose bounds it exceeds.
    private(set) var exceeded: Set<AllowedAction> = []
    /// What the ledger remembers if the change is admitted without approval.
    private(set) var records: [History.Step] = []
    /// When an earlier action stops counting against an exceeded bound.
    private(set) var until: Timestamp?
    /// The policies that allow the change with the action `Any`.
    private(set) var waivers: Set<String> = []
    /// Whether a satisfied allowance limits the cost or the GPUs, and so replaces the built-in limits on growth.
    private(set) var hasCeiling: Bool = false
    /// Whether it stops or shrinks an object that the requester has created.
    private(set) var revertsCreation: Bool = false
    /// Whether it has also started all Jobs of `FoundEffect.jobUIDs`.
    private(set) var revertsJobs: Bool = false
    /// The emptied Services that are the requester's own, or that return to their state before its change.
    private(set) var revertedServices: [EmptiedService] = []
    /// Whether it may also take the traffic from all of `FoundEffect.peers`.
    private(set) var revertsPeers: Bool = false
    private var listed: Set<AllowedAction> = []

    /// Whether a grant covers the change instead.
    private(set) var isGranted: Bool = false

    init() {}

    static var granted: AllowanceReview {
        var review = AllowanceReview()
        (review.isGranted, review.hasCeiling) = (true, true)
        return review
    }

    /// - Parameter estimate: of the whole request, with the requester's recent changes.
    init(_ decoded: DecodedChange, of request: ChangeRequest, costing estimate: CostEstimate, in context: GateContext) {
        let change = decoded.change
        let offers: [Offer] = context.policies.allowing.filter { $0.answer(for: change, of: request) == .surely }
            .flatMap { policy in
                policy.allowances.entries.filter { $0.applies(to: change.kind) }.map {
                    Offer(policy: policy, entry: $0)
                }
            }
        // The repair of the workload has the ceilings and the rate. Other changes than deletions need their usual actions.
        if decoded.accompaniesRepair, change.operation == .delete { listed.insert(.repair) }
        let isRenewal: Bool = change.state.lease?.start == .renewed && change.through == nil
        guard !offers.isEmpty || !decoded.actions.isEmpty || isRenewal else { return }
        let bounds = AllowanceBounds(change: decoded, request: request, estimate: estimate, context: context)
        let own = OwnChanges(decoded: decoded, request: request, context: context)
        let reverting: [Offer] = offers.listing(.revert)
        if !reverting.isEmpty, decoded.hasChanges, let undoing = own.undoing { records.append(undoing) }
        if !reverting.isEmpty || own.mayMeetBreaker, let edit = own.edit { records.append(edit) }
        if !reverting.isEmpty, decoded.hasChanges, !isRenewal, own.isReversal,
            !own.outlivesEnd(isTotalLimited: offers.contains { $0.entry.allowance.upTo?.dailyTotal != nil }),
            reverting.contains(where: { bounds.excess(of: .revert, [], over: [$0]).reasons.isEmpty })
        {
            review(.revert, decoded.differences, reverting, bounds)
            (hasCeiling, revertsCreation) = (true, own.isUneditedCreation)
            revertsJobs = revertsCreation && own.hasCreated(decoded.found.flatMap(\.jobUIDs))
            revertsPeers = own.mayRevertConnections(to: decoded.found.flatMap(\.peers))
            revertedServices = decoded.found.filter(\.cause.isEmpty).compactMap(\.service).filter(own.mayEmpty)
            reviewAny(offers.listing(.any), bounds)
            return
        }
        // An open circuit breaker lets reverts pass, even if no policy lists that action.
        let isRemembered: Bool = !reverting.isEmpty || (own.mayMeetBreaker && !own.isReversal)
        if isRemembered, decoded.hasChanges, let record = own.record {
            records += [record, own.joining].compactMap(\.self)
        }
        // Either action is enough for a deletion, and a cleanup should not use up the rate of the other.
        let isCleanup: Bool = decoded.actions.contains { $0.action == .cleanup } && !offers.listing(.cleanup).isEmpty
        let repaired: Set<String> = reviewRepair(offers, bounds)
        for (action, fields) in decoded.actions where !isCleanup || action == .cleanup {
            let rest: [FieldDifference] = fields.filter { !repaired.contains($0.path) }
            if repaired.isEmpty || !rest.isEmpty { review(action, rest, offers.listing(action), bounds) }
        }
        if change.through != nil { reviewScaled(offers.listing(.scale).filter(\.entry.isWritten), bounds) }
        if isRenewal { reviewRenewal(offers, bounds) }
        reviewValues(offers.listing(.setValue), bounds)
        reviewAny(offers.listing(.any), bounds)
        excess = excess.withoutRepetition
    }

    func lists(_ action: AllowedAction) -> Bool { listed.contains(action) }

    var allowsDeletion: Bool { isGranted || !listed.isDisjoint(with: [.deletePod, .cleanup, .revert, .repair]) }

    private mutating func review(
        _ action: AllowedAction, _ fields: [FieldDifference], _ offers: [Offer], _ bounds: AllowanceBounds
    ) {
        if action == .scale {
            records += bounds.scaleRecords(of: fields)
        } else if offers.contains(where: { $0.entry.allowance.maxPerHour != nil }) {
            records.append(bounds.record(of: action))
        }
        // Scaling needs no allowance, so its default factor also applies without one.
        guard !offers.isEmpty else { return action == .scale ? add([bounds.excess(of: .scale, fields, over: [])]) : () }
        listed.insert(action)
        covered.formUnion(fields.map(\.path))
        let joint: [Offer] = offers.filter(\.entry.isJoint)
        let choices: [[Offer]] = (joint.isEmpty ? [] : [joint]) + offers.filter { !$0.entry.isJoint }.map { [$0] }
        choose(among: choices, for: action, fields, bounds)
    }

    /// - Returns: the paths that need no other action.
    private mutating func reviewRepair(_ offers: [Offer], _ bounds: AllowanceBounds) -> Set<String> {
        let repairing: [Offer] = offers.listing(.repair)
        guard !repairing.isEmpty, let fields = bounds.change.repair?.fields(of: bounds.change) else { return [] }
        // A used-up rate of repairs must not stop what other actions allow.
        let ordinary: [AllowedAction.Found] = bounds.change.actions.filter { !offers.listing($0.action).isEmpty }
        if Set(ordinary.flatMap(\.fields).map(\.path)).isSuperset(of: fields.map(\.path)),
            !repairing.contains(where: { bounds.excess(of: .repair, fields, over: [$0]).reasons.isEmpty })
        {
            return []
        }
        review(.repair, fields, repairing, bounds)
        return Set(fields.map(\.path))
    }

    /// More time for a workload passes if starting it now would. The cost of an autoscaler's time is not estimated.
    private mutating func reviewRenewal(_ offers: [Offer], _ bounds: AllowanceBounds) {
        let change: TargetChange = bounds.change.change
        let action: AllowedAction = change.state.lease?.ending.isCreated == true ? .create : .scale
        let listing: [Offer] = change.kind == .horizontalPodAutoscaler ? [] : offers.listing(action)
        guard !listing.isEmpty else { return excess.append("extends a lease") }
        choose(among: listing.map { [$0] }, for: action, [], bounds)
    }

    /// An autoscaler may do to its target what the requester could do itself.
    private mutating func reviewScaled(_ offers: [Offer], _ bounds: AllowanceBounds) {
        let fields: [FieldDifference] = bounds.change.differences.filter { $0.path == "/spec/replicas" }
        guard !offers.isEmpty, bounds.change.hasChanges else { return }
        covered.formUnion(fields.map(\.path))
        choose(among: offers.map { [$0] }, for: .scale, fields, bounds)
    }

    private mutating func choose(
        among choices: [[Offer]], for action: AllowedAction, _ fields: [FieldDifference], _ bounds: AllowanceBounds
    ) {
        let results: [AllowanceBounds.Excess] = choices.map { bounds.excess(of: action, fields, over: $0) }
        let ceilings: [Ceilings] = zip(choices, results).filter { $1.reasons.isEmpty }.flatMap(\.0)
            .compactMap(\.entry.allowance.upTo)
        if [.scale, .create, .repair].contains(action),
            ceilings.contains(where: { $0.hourly != nil || $0.gpus != nil || $0.dailyTotal != nil })
        {
            hasCeiling = true
        }
        if !results.contains(where: \.reasons.isEmpty) { exceeded.insert(action) }
        add(results)
    }

    private mutating func reviewValues(_ offers: [Offer], _ bounds: AllowanceBounds) {
        let change = bounds.change
        // A task writes only the data of a ConfigMap, whose keys could pose as any field.
        guard case .object = change.content, change.change.kind != .configMap || change.change.direct != nil else {
            return
        }
        var isCounted: Bool = false
        for field in change.differences where !covered.contains(field.path) {
            let listing = offers.filter { $0.entry.allowance.values.contains { $0.covers(field) } }
            guard !listing.isEmpty else { continue }
            covered.insert(field.path)
            listed.insert(.setValue)
            isCounted = isCounted || listing.contains { $0.entry.allowance.maxPerHour != nil }
            add(listing.map { bounds.excess(of: .setValue, [field], over: [$0]) })
        }
        if isCounted { records.append(bounds.record(of: .setValue)) }
    }

    private mutating func reviewAny(_ offers: [Offer], _ bounds: AllowanceBounds) {
        let change = bounds.change
        let results = offers.map { change.hasChanges ? bounds.excess(of: .any, [], over: [$0]) : .init() }
        waivers = Set(zip(offers, results).filter { $1.reasons.isEmpty }.map { $0.0.policy.name })
        let isAllowedOtherwise =
            !listed.isEmpty && (allowsDeletion || change.differences.allSatisfy { covered.contains($0.path) })
        if change.hasChanges, offers.contains(where: { $0.entry.allowance.maxPerHour != nil }) {
            records.append(bounds.record(of: .any))
        }
        if !isAllowedOtherwise || !excess.isEmpty { add(results) }
    }

    /// Adds the reasons of the allowance that comes closest, unless one is satisfied.
    private mutating func add(_ results: [AllowanceBounds.Excess]) {
        guard let closest = results.min(by: { $0.reasons.count < $1.reasons.count }), !closest.reasons.isEmpty else {
            return
        }
        excess += closest.reasons
        until = (results.map(\.until) + [until]).compactMap(\.self).min()
    }
}

extension [AllowanceReview.Offer] {
    fileprivate func listing(_ action: AllowedAction) -> Self { filter { $0.entry.allowance.actions.contains(action) } }
}

extension GateInput {
    /// Whether the action `Revert` allows its first change, whatever other actions that consists of.
    package var isAllowedAsRevert: Bool { changes.first?.allowances.lists(.revert) == true }
}
