import InterlockAPI
import Text

extension GateInput {
    /// Why the plan has its impact: `it deletes a pool with 14 nodes`.
    var impactCause: String {
        let highest = impact
        let causing = zip(changes, impacts).filter { $0.1 == highest }.map(\.0)
        guard highest != .none else { return "nothing changes" }
        guard let first = causing.first else {
            return highest == ImpactTable.sandbox
                ? "the agent gets a sandbox" : "it changes \(changes.count(where: \.hasChanges)) objects in one task"
        }
        let namesLoss: Bool = first.harms.contains { $0.type == .dataLost }
        let reasons: [ImpactReason] = ImpactTable.ratings(of: first).filter {
            $0.impact == highest && !(namesLoss && $0.reason == .deletion)
        }.map(\.reason)
        let phrases: [String] = reasons.map(first.words).withoutRepetition
        // That phrase has an "or", into which an "and" would run.
        let cause: String =
            "it " + (reasons.contains(.steepWorkload) ? phrases.joined(separator: "; it also ") : phrases.inWords)
        guard changes.count > 1 else { return cause }
        let more = NumberText.count(causing.count - 1, "other change")
        let others = causing.count > 1 ? "; the same impact applies to \(more)" : ""
        return "\(cause) (\(first.change.kind.noun) \(first.change.target))\(others)\(lostWork(besides: first))"
    }

    /// A summary has only the cause, so another change must not hide an outage from it.
    private func lostWork(besides named: DecodedChange) -> String {
        let losses: [(effect: PlannedEffect, change: DecodedChange)] = changes.filter { !$0.change.isOnlyInRollback }
            .flatMap { change in change.harms.filter { $0.type == .workLost }.map { ($0, change) } }
        guard let (effect, decoded) = losses.first(where: { $0.effect.isOutage == true }) ?? losses.first,
            decoded !== named
        else { return "" }
        return "; it also \(effect.text) (\(decoded.change.kind.noun) \(decoded.change.target))"
    }
}

extension DecodedChange {
    /// A verb phrase that completes a sentence starting with `it`.
    fileprivate func words(for reason: ImpactReason) -> String {
        switch reason {
        case .beyondAllowance: return allowances.excess.inWords
        case .grant: return "lets the agent work without further approvals"
        case .harm(let text): return text
        case .unlisted:
            if change.direct?.verb == .connect {
                return "gives access to \(kindWithArticle), where Interlock cannot see what is done"
            }
            if grantGaps.contains(where: { $0.value != nil }) {
                return "has values that no approver has accepted for its grant"
            }
            if change.before != nil, ProtectedKinds.isDeliveryName(change.target, of: change.kind) {
                return "changes a ConfigMap whose name can pass for an agent's configuration"
            }
            if let action = onlyAction, action.operation != nil, action != .scale {
                return "is the action \(action.rawValue), which no policy lists for this kind in spec.allow"
            }
            if unlisted == ["/spec"], change.before == nil, missingActions.isEmpty {
                return "creates \(kindWithArticle)"
            }
            let unknown: [String] = fieldsWithoutAction
            let fields = FieldTopic.list(paths: unknown.isEmpty ? unlisted : unknown, of: change.kind) ?? "a field"
            guard unknown.isEmpty, !missingActions.isEmpty else {
                return
                    "\(change.before == nil ? "sets" : "changes") fields that are not known to be harmless: \(fields)"
            }
            let names: [String] = missingActions.map(\.action.rawValue)
            return
                "needs the action\(names.count == 1 ? "" : "s") \(names.inWords)\(change.before == nil ? "" : " (\(fields))")"
                + ", which no policy lists for this kind in spec.allow"
        case .unreadable: return "has content that cannot be read"
        case .unknownSize: return "sets a pool's node or GPU count to a value that is not yet known"
        case .deletion:
            if let released { return "releases \(released)" }
            return poolBefore.map { "deletes a pool with \(extent(of: $0))" } ?? "deletes \(kindWithArticle)"
        case .creation:
            if let pool { return "creates a pool \(pool.desiredReplicas > 0 ? "with" : "without") nodes" }
            return "creates \(kindWithArticle)"
        case .size(let step): return words(for: step, from: poolBefore)
        case .sum(let step): return words(for: step, from: sum?.start) + ", cumulative with recent unapproved changes"
        case .drain:
            let evictions = change.evictions ?? PlannedEvictions()
            let gpus = NumberText.count(evictions.gpus, "GPU")
            let time = evictions.isAfterLease == true ? " when the lease ends" : ""
            if evictions.unknown != nil { return "may evict pods with \(gpus)\(time)" }
            return evictions.gpus > 0 ? "stops work on up to \(gpus)\(time)" : "lets the provider evict pods\(time)"
        case .replacement: return replacement?.summary ?? "replaces nodes"
        case .release: return "releases \(released ?? "the object that the pool governs")"
        case .hardware: return "changes which nodes the pool has, or how they are removed"
        case .eviction: return "changes a taint that evicts pods"
        case .encryption(let isOn): return "turns encryption \(isOn ? "on" : "off")"
        case .term: return "changes how long the pool keeps nodes, or increases its minimum size"
        case .enabling:
            guard let agent, agent.enabled else { return "creates an agent that is disabled" }
            return "\(change.before == nil ? "creates" : "enables") an agent that is \(agent.riskClass.rawValue)"
        case .reach: return "changes an agent's tools, indexes, endpoints or owner, without widening its access"
        case .behaviour:
            return "changes the prompt, features or flags of an agent that is \(agent?.riskClass.rawValue ?? "")"
        case .steepWorkload:
            if let size = workload?.after, size.gpusOutside == 0, size.unknownOutside == nil, change.operation != .run {
                return "at least doubles the pods on GPU nodes outside of pools, or adds 4 or more of them"
            }
            if earlierPods > 0, workload?.isSteep(after: 0) == false {
                return
                    "adds 4 or more pods with GPUs outside of pools, cumulative with the requester's recent changes"
            }
            guard change.operation != .run else { return "runs 4 or more pods on GPU nodes outside of pools" }
            return "at least doubles the GPUs outside of pools, or adds 4 or more pods with such GPUs"
        case .harmless:
            if allowances.isGranted { return "is within the requester's grant" }
            if allowances.lists(.revert) { return "reverts the requester's own recent change" }
            if let action = onlyAction, allowances.lists(action) {
                return "is the allowed action \(action.rawValue)"
            }
            guard change.operation != .run else { return "runs a Job whose fields are known to be harmless" }
            return "changes " + (FieldTopic.list(paths: differences.map(\.path), of: change.kind) ?? kindWithArticle)
        case .other: return "changes \(kindWithArticle)"
        }
    }

    private func words(for step: ImpactReason.Step, from start: GPUNodePoolSpec?) -> String {
        let sizes = "from \(start?.desiredReplicas ?? 0) to \(pool.map { $0.sizeText($0.desiredReplicas) } ?? "none")"
        return switch step {
        case .doubling:
            start?.desiredReplicas == 0 ? "scales up a pool from zero" : "at least doubles a pool, \(sizes)"
        case .doublingNodes: "can double the nodes of a pool, \(sizes)"
        case .manyMore where pool?.countsGPUs == true: "can add 4 or more nodes, \(sizes)"
        case .manyMore: "adds 4 or more nodes, \(sizes)"
        case .fewMore: "adds fewer than 4 nodes, \(sizes)"
        case .emptying: "removes all nodes of a pool"
        case .belowFloor: "scales down a pool below its minimum size of \(start?.floor ?? 0)"
        case .fewer: "removes some nodes, \(sizes)"
        }
    }

    private var kindWithArticle: String {
        let noun = change.kind.noun
        return (noun.first.map("aeioAEIO".contains) == true ? "an " : "a ") + noun
    }
}
