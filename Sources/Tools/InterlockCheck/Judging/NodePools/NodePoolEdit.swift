import Gate
import InterlockAPI
import KubeCore
import Machines
import Terraform

/// A NodePool before and after a change, as changes of the gate's pools. Each machine type of a mix is one of those.
struct NodePoolEdit {
    let name: String
    private let before: FilledPool?
    let after: FilledPool?
    private let labels: ResourceLabels
    /// What is worth saying about it afterwards.
    let summary: String?
    private let missingPrices: String?

    /// The GPUNodePool that owns its limits, and so counts in its place.
    let governor: (key: ObjectKey, spec: GPUNodePoolSpec)?

    /// Nil if the pool can have no accelerators on either side.
    init?(
        name: String, before old: NodePoolSpec?, after new: NodePoolSpec?, in market: NodeMarket,
        governor: (key: ObjectKey, spec: GPUNodePoolSpec)? = nil
    ) {
        self.name = name
        self.governor = new == nil ? nil : governor
        let after = new.flatMap { FilledPool($0, in: market) }
        self.after = after
        before = old == new ? after : old.flatMap { FilledPool($0, in: market) }
        guard let pool = new ?? old, before != nil || after != nil else { return nil }
        labels = pool.labels
        summary = after?.summary(currency: market.prices.currency, assumesRegion: market.assumesRegion(of: pool))
        missingPrices = after?.missingPrices(in: market)
    }

    var hasChanges: Bool { before != after }

    static let nodeLimitClause = """
        can exceed limits.nodes, because Karpenter does not decrement that limit while it schedules one batch of \
        pods; set an equivalent limit on accelerators or cpu
        """

    private func name(ofShare index: Int) -> String { index == 0 ? name : "\(name) (type \(index + 1))" }

    /// The pool as it counts for the limits of others.
    func kept(_ worst: WorstCase) -> [PlanRequest.KeptPool] {
        guard let after, governor == nil else { return [] }
        return after[worst].enumerated().filter { $1.nodes > 0 && $1.offer.kind.gpus.value != nil }.map {
            PlanRequest.KeptPool(name: name(ofShare: $0), labels: labels.values, spec: after.spec(of: $1))
        }
    }

    var outcomes: Outcomes {
        var outcomes = Outcomes()
        guard governor == nil else {
            // Its template is still its author's, so rules on machines hold for those that the governor does not list.
            outcomes.choices = unlisted.map { change(name, from: nil, to: FilledPool.Share(offer: $0, nodes: 0)) }
            outcomes.standIns = standIns(isSensitive: false)
            return outcomes
        }
        for worst in WorstCase.allCases {
            let old = before?[worst] ?? []
            let new = after?[worst] ?? []
            outcomes[worst] = (0..<max(old.count, new.count)).map { index in
                let first = old.dropFirst(index).first
                // A type that leaves the mix deletes no pool.
                let emptied = after == nil ? nil : first.map { FilledPool.Share(offer: $0.offer, nodes: 0) }
                return change(name(ofShare: index), from: first, to: new.dropFirst(index).first ?? emptied)
            }
        }
        outcomes.choices = choices
        outcomes.standIns = standIns(isSensitive: false)
        return outcomes
    }

    /// The machines that the template allows, and the governor does not list.
    var unlisted: [NodeMarket.Offer] {
        guard let spec = governor?.spec else { return [] }
        let types = spec.allInstanceTypes + (spec.provider.nodePool?.notSold ?? [])
        return (after?.choices ?? []).map(\.offer).filter { offer in
            !types.contains { $0.lowercased() == offer.spec.instanceType?.lowercased() }
                || !spec.allCapacityTypes.contains(offer.spec.capacityType)
        }
    }

    /// For each pool that stands for one instance type of this NodePool.
    func standIns(isSensitive: Bool) -> [String: StandIn] {
        let hidden: String? = missingPrices.map { _ in "a price is missing for a NodePool in a sensitive value" }
        let standIn = StandIn(title: "GPUNodePool \(name)", missingPrice: isSensitive ? hidden : missingPrices)
        let shares: Int = WorstCase.allCases.flatMap { [before?[$0].count ?? 1, after?[$0].count ?? 1] }.max() ?? 1
        return Dictionary(uniqueKeysWithValues: (0..<max(1, shares)).map { (name(ofShare: $0), standIn) })
    }

    /// The choices that are new or can have more nodes. A pool that violates a rule may still become smaller.
    private var choices: [TargetChange] {
        guard let after else { return [] }
        let old = Dictionary((before?.choices ?? []).map { ($0.offer, $0) }) { first, _ in first }
        return after.choices.compactMap { choice in
            let earlier = old[choice.offer]
            // No nodes stand for any number here.
            if let earlier, earlier.nodes == 0 || choice.nodes != 0 && choice.nodes <= earlier.nodes { return nil }
            // Without nodes it needs no price. The dearest mix tells whether one is missing.
            guard choice.offer.price != nil || after[.cost].contains(where: { $0.offer.price == nil }) else {
                return change(name, from: nil, to: FilledPool.Share(offer: choice.offer, nodes: 0))
            }
            return change(name, from: earlier ?? before?[.cost].first, to: choice)
        }
    }

    private func change(_ name: String, from old: FilledPool.Share?, to new: FilledPool.Share?) -> TargetChange {
        var change = TargetChange(
            name: name, kind: .gpuNodePool, target: name, targetUID: old == nil ? nil : name,
            operation: new == nil ? .delete : .apply, before: old.flatMap { before?.spec(of: $0).json },
            after: new.flatMap { after?.spec(of: $0).json })
        change.add(labels)
        guard let new else { return change }
        change.unproven = new.offer.unproven
        if let reason = after?.unlimited {
            change.unproven.insert(UnprovenField(field: "replicas", reason: reason), at: 0)
        }
        return change
    }
}
