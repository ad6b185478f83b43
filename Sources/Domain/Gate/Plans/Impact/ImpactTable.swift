import InterlockAPI
import JSON
import KubeCore

/// How much harm a change can do, from the values before and after it.
///
/// docs/reference/impact.md has the table, and the highest line that applies counts. Content that cannot be decoded is High,
/// and is denied, too.
enum ImpactTable {
    /// Of a task that gets a sandbox.
    static let sandbox = Impact.medium

    typealias Rating = (impact: Impact, reason: ImpactReason)

    static func impact(of change: DecodedChange) -> Impact { ratings(of: change).lazy.map(\.impact).max() ?? .none }

    /// The lines that apply.
    static func ratings(of change: DecodedChange) -> [Rating] {
        guard change.hasChanges else { return [] }
        if change.grant != nil { return [(.high, .grant)] }
        let excess: [Rating] = change.allowances.excess.isEmpty ? [] : [(.high, .beyondAllowance)]
        let harms: [Rating] = change.harms.map { ($0.type == .dataLost ? .destructive : .high, .harm($0.text)) }
        return harms + (change.unlisted.isEmpty ? ratings(ofListed: change) : [(.high, .unlisted)]) + excess
    }

    private static func ratings(ofListed change: DecodedChange) -> [Rating] {
        let isDeletion = change.change.operation == .delete
        switch change.content {
        case .unreadable: return [isDeletion ? (.destructive, .deletion) : (.high, .unreadable)]
        case .pool(let before, let after):
            guard let after else { return [(deletion(of: before, change.change), .deletion)] }
            if change.unproven("replicas", "gpuClass", "gpusPerNode") != nil { return [(.high, .unknownSize)] }
            guard let before else { return [(after.desiredReplicas > 0 ? .high : .low, .creation)] }
            let machines = change.machines?.after
            var ratings = pool(from: before, to: after, machines)
            if let evictions = change.change.evictions, evictions.gpus > 0 || evictions.isChosenByProvider == true {
                ratings.append((.high, .drain))
            }
            if change.replacement != nil { ratings.append((.high, .replacement)) }
            if change.released != nil, isWorthGoverning(before, change.change) { ratings.append((.high, .release)) }
            if let sum = change.sum.flatMap({ scale(from: $0.start, to: after, machines) }),
                ratings.allSatisfy({ $0.impact < sum.impact })
            {
                ratings.append((sum.impact, .sum(sum.step)))
            }
            return ratings.isEmpty ? [(.low, .harmless)] : ratings
        case .agent(let before, let after):
            guard let after else { return [(.destructive, .deletion)] }
            return before.map { agent(from: $0, to: after) } ?? [(enabling(after), .enabling)]
        case .cloudResource(let before, let after):
            guard let after, !after.isReplaced else { return [(.destructive, .deletion)] }
            let encrypted = Set((before?.stores ?? []).filter { $0.isEncryptedAtRest == true }.map(\.identity))
            let opened = after.stores.contains { $0.isEncryptedAtRest != true && encrypted.contains($0.identity) }
            return [opened ? (.high, .encryption(isOn: false)) : (.low, before == nil ? .creation : .other)]
        case .object(_, let after):
            if after == nil, !change.allowances.allowsDeletion { return [(.destructive, .deletion)] }
            if !change.allowances.hasCeiling, change.workload?.isSteep(after: change.earlierPods) == true {
                return [(.high, .steepWorkload)]
            }
            return [(.medium, .harmless)]
        }
    }

    /// The fields of a change that are not known to be harmless. Pools have none: each of their fields has a line above.
    static func unlisted(in change: DecodedChange, of request: ChangeRequest, _ context: GateContext) -> [String] {
        let others = change.change.direct?.otherFields.map(\.path) ?? []
        switch change.content {
        case .agent(let before?, let after?):
            return HarmlessAgents.unlisted(from: before, to: after, in: change.differences)
        case .agent(nil, let after?) where request.agent != nil && after.routing?.httpRoute != nil:
            // The controller would write the weights of that route.
            return ["/spec/routing/httpRoute"]
        case .object where change.change.kind == .grant: return []
        case .object(_, _?) where change.change.operation == .run:
            let pool = change.change.pool.flatMap {
                context.commitments[ObjectKey(namespace: request.namespace, name: $0)]
            }
            return HarmlessJobs.unlisted(in: change, taints: pool?.admitted?.taints ?? []) + others
        case .object(_, _?): return HarmlessObjects.unlisted(in: change, context.policies.workloadKinds) + others
        case .agent, .object, .pool, .cloudResource, .unreadable: return []
        }
    }

    // MARK: Pools

    /// Existing nodes count, too: a pool that was scaled down may still drain some.
    private static func deletion(of pool: GPUNodePoolSpec?, _ change: TargetChange) -> Impact {
        if max(pool?.desiredReplicas ?? 0, change.nodes ?? 0) > 0 { return .destructive }
        guard let pool else { return .low }
        return pool.isReference && isWorthGoverning(pool, change) ? .destructive : .medium
    }

    /// Whether a pool that references an existing object can have nodes, or ever could. Releasing the object restores
    /// its original limits, which would undo a scale-down to zero.
    private static func isWorthGoverning(_ pool: GPUNodePoolSpec, _ change: TargetChange) -> Bool {
        max(pool.desiredReplicas, change.nodes ?? 0) > 0 || !change.scaling.isEmpty
    }

    private static func pool(from before: GPUNodePoolSpec, to after: GPUNodePoolSpec, _ machines: MachineChoices?)
        -> [Rating]
    {
        let hasNodes = before.desiredReplicas > 0 || after.desiredReplicas > 0
        var ratings: [Rating] = []
        if let size = scale(from: before, to: after, machines) { ratings.append((size.impact, .size(size.step))) }
        if hardware(of: before) != hardware(of: after) { ratings.append((hasNodes ? .high : .medium, .hardware)) }
        if evictions(of: before) != evictions(of: after) { ratings.append((hasNodes ? .high : .low, .eviction)) }
        switch (before.encryption?.atRest ?? false, after.encryption?.atRest ?? false) {
        case (true, false):
            ratings.append((before.desiredReplicas > 0 ? .destructive : .high, .encryption(isOn: false)))
        case (false, true): ratings.append((.medium, .encryption(isOn: true)))
        case (true, true), (false, false): break
        }
        if before.lease != after.lease || before.retireAfterIdle != after.retireAfterIdle || after.floor > before.floor
        {
            ratings.append((.medium, .term))
        }
        return ratings
    }

    /// Nil if the size stays. A size in GPUs counts as the most nodes that it can be.
    private static func scale(from before: GPUNodePoolSpec, to after: GPUNodePoolSpec, _ machines: MachineChoices?)
        -> (impact: Impact, step: ImpactReason.Step)?
    {
        func nodes(_ size: Int) -> Int128 { Int128(machines?.mostNodes(in: size) ?? max(0, size)) }
        let (oldNodes, newNodes) = (nodes(before.desiredReplicas), nodes(after.desiredReplicas))
        let (old, new) = (Int128(max(0, before.desiredReplicas)), Int128(max(0, after.desiredReplicas)))
        if new == old { return nil }
        if new > old {
            if new >= 2 * old { return (.high, .doubling) }
            if newNodes > oldNodes, newNodes >= 2 * oldNodes { return (.high, .doublingNodes) }
            return newNodes - oldNodes >= 4 ? (.high, .manyMore) : (.medium, .fewMore)
        }
        if newNodes == 0 { return (.high, .emptying) }
        return new < Int128(before.floor) ? (.high, .belowFloor) : (.medium, .fewer)
    }

    /// Fields that decide which nodes a pool has, and how they go.
    private static func hardware(of spec: GPUNodePoolSpec) -> GPUNodePoolSpec {
        var hardware = GPUNodePoolSpec()
        hardware.gpuClasses = spec.allGPUClasses.sorted()
        hardware.instanceTypes = spec.allInstanceTypes.sorted()
        hardware.gpusPerNode = spec.countsGPUs ? 0 : spec.gpusPerNode
        hardware.region = spec.region
        hardware.capacityTypes = spec.allCapacityTypes.sorted { $0.rawValue < $1.rawValue }
        hardware.provider = spec.provider
        hardware.provider.nodePool?.notSold.sort()
        hardware.removal = spec.removal
        return hardware
    }

    private static func evictions(of spec: GPUNodePoolSpec) -> Set<Taint> {
        Set(spec.taints.filter { $0.effect == .noExecute })
    }

    // MARK: Agents

    private static func agent(from before: AgentConfigSpec, to after: AgentConfigSpec) -> [Rating] {
        var ratings: [Rating] = !before.enabled && after.enabled ? [(enabling(after), .enabling)] : []
        if before.tools != after.tools || before.retrieval != after.retrieval || before.owner != after.owner
            || before.endpoints != after.endpoints
        {
            ratings.append((.medium, .reach))
        }
        if before.prompt != after.prompt || before.features != after.features || before.flags != after.flags {
            ratings.append((after.riskClass == .advisory ? .low : .medium, .behaviour))
        }
        return ratings.isEmpty ? [(.low, .harmless)] : ratings
    }

    private static func enabling(_ agent: AgentConfigSpec) -> Impact {
        guard agent.enabled else { return .low }
        return switch agent.riskClass {
        case .advisory: .low
        case .changeMaking: .medium
        case .autonomous: .high
        }
    }
}

extension DataStore {
    fileprivate var identity: String { "\(kind) \(part ?? "")" }
}

extension AgentConfigSpec {
    /// Whether other users may act as the agent than before, or in other namespaces. Names are compared byte by byte.
    func hasOtherUsers(than before: AgentConfigSpec?) -> Bool {
        Set(users.map { Array($0.utf8) }) != Set((before?.users ?? []).map { Array($0.utf8) })
            || Set(namespaces) != Set(before?.namespaces ?? []) || namespaceSelector != before?.namespaceSelector
    }
}
