import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Removes the nodes that are no longer admitted, and reports those that cannot be removed. See
/// `docs/contributing/decisions/0025`.
extension PoolProvisioner {
    /// Records which nodes are being removed, keeps new pods off them, and deletes those whose notice has ended.
    ///
    /// A node is deleted only after the pool's status has named it. Otherwise a reconcile with a stale cache, or after
    /// a restart, could choose a second node for the same surplus.
    ///
    /// - Parameters:
    ///   - earlier: the nodes that were leaving, if their notices continue.
    ///   - delay: what is withheld from a provider that chooses the nodes.
    ///   - terms: reads the current terms.
    /// - Returns: when to look again; nil if no node leaves.
    func removeLeaving(
        _ fleet: Fleet, _ observed: CapacityObservation, admitted spec: GPUNodePoolSpec, isTemplateWritten: Bool,
        after earlier: [LeavingNode], delay: Delay, _ status: inout GPUNodePoolStatus, terms: () -> RemovalTerms
    ) async throws -> Duration? {
        func departures(_ terms: RemovalTerms, after earlier: [LeavingNode]) -> Departures {
            Departures(
                of: fleet, admitted: spec, terms: terms, isTemplateWritten: isTemplateWritten, after: earlier, at: now)
        }
        let firstTerms = terms()
        let (first, halt) = (departures(firstTerms, after: earlier), firstTerms.halt ?? delay.halt)
        let pods = try await providers.context.pods(onNodes: first.nodesToRead, at: now)
        let listed = Set(delay.leaving.map(\.uid))
        status.leaving = first.leaving(with: pods).filter { !listed.contains($0.uid) } + delay.leaving
        price(&status.leaving, observed)
        // After a halt, the work is no longer what the approvers saw.
        if halt != nil || !first.hasNodesToRemove && delay.leaving.isEmpty { status.endDrainApproval() }
        let isTainted = try await taint(Set(status.leaving.filter(\.isChosen).map(\.name)), among: observed.nodes)
        announce(status.leaving, after: earlier, to: pods.merging(delay.pods) { own, _ in own })
        let cancellation = DrainCancellation(
            from: earlier, to: status, staying: Set(fleet.machines.filter { !$0.isDraining }.map(\.uid)), halt: halt,
            at: now)
        if let cancellation {
            let nodes = observed.nodes.compactMap { $0[path: "metadata", "name"]?.stringValue }
            try await announce(cancellation, among: Set(nodes))
        }
        status.record(cancellation, at: now)
        var waits: [Duration] = status.leaving.isEmpty && isTainted ? [] : [Self.podInterval]
        if delay.isInDoubt { waits.append(Self.retryInterval) }
        waits += delay.leaving.compactMap(\.drainAt).filter { $0 > now }.map { $0 - now }
        let machines = Dictionary(fleet.machines.map { ($0.uid, $0) }) { first, _ in first }
        for (index, node) in status.leaving.enumerated() where !listed.contains(node.uid) && fleet.removesSurplus {
            guard let machine = machines[node.uid], !machine.isDraining, let drainAt = node.drainAt else { continue }
            guard drainAt <= now, admitted.leaving.contains(node.uid) else {
                waits.append(max(drainAt - now, .requeueDelay))
                continue
            }
            let leaving = status.leaving
            switch try await objection(toDeleting: machine, pods, by: { departures(terms(), after: leaving) }) {
            case nil: status.leaving[index].heldBy = try await delete(machine) ?? node.heldBy
            case .blocked(let reason): status.leaving[index].heldBy = reason
            case .notDue: waits.append(Self.retryInterval)
            }
        }
        status.conditions.mark(
            ConditionType.nodesHeld, reason: ConditionType.nodesHeld,
            message: status.blockedMessage, generation: pool.metadata.generation, at: now)
        return waits.min()
    }

    private static let podInterval: Duration = .seconds(10)
    private static let retryInterval: Duration = .seconds(1)

    /// The check immediately before each deletion. It reads the policies, the pool, and the node's pods and their disruption
    /// budgets from the API server, and decides again.
    ///
    /// - Parameter departures: by the terms at the time of the call.
    /// - Returns: nil if the machine must be deleted now.
    private func objection(
        toDeleting machine: Fleet.Machine, _ earlier: [String: NodePods], by departures: () -> Departures
    ) async throws -> Departures.Objection? {
        let context = providers.context
        let own = try await context.pods(onNodes: Set([machine.node].compactMap(\.self)), at: now)
        if let doubt = try await doubt() { return doubt }
        let (current, pods) = (departures(), earlier.merging(own) { _, new in new })
        return context.recentEvictions.reserve(own.values.flatMap(\.pods), at: now) {
            current.objection(toDeleting: machine, with: pods, beside: $0)
        }
    }

    private func price(_ leaving: inout [LeavingNode], _ observed: CapacityObservation) {
        guard !leaving.isEmpty else { return }
        let prices = providers.context.cluster.prices(at: now)
        let machines = Dictionary(provider.machines(of: admitted, observed: observed).map { ($0.uid, $0) }) {
            first, _ in
            first
        }
        for index in leaving.indices {
            leaving[index].hourlyCost = machines[leaving[index].uid]?.hourlyCost(as: admitted.spec, at: prices)
        }
    }

    /// - Returns: why the machine stays; nil if it is being deleted.
    private func delete(_ machine: Fleet.Machine) async throws -> String? {
        do {
            try await providers.context.client(of: self).delete(
                machine.reference, uid: machine.uid, resourceVersion: nil)
            return nil
        } catch let answer as Status where answer.hasCode(.badRequest, .forbidden, .invalid) {
            return
                "Interlock is not allowed to delete \(machine.reference.kind.kind) \(machine.reference.key.name): \(answer)"
        } catch let answer as Status where answer.hasCode(.conflict) {
            // Another machine has its name now.
            return nil
        }
    }
}
