import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Removes the nodes that are no longer admitted, and reports those that cannot be removed. See `docs/decisions/0025`.
extension PoolProvisioner {
    /// Records which nodes are being removed, keeps new pods off them, and deletes those whose notice has ended.
    ///
    /// A node is deleted only after the pool's status has named it. Otherwise a reconcile with a stale cache, or after
    /// a restart, could choose a second node for the same surplus.
    ///
    /// - Parameters:
    ///   - earlier: the nodes that were leaving, if their notices continue.
    ///   - delayed: the nodes that stand for those which the provider will choose.
    /// - Returns: when to look again; nil if no node leaves.
    func removeLeaving(
        _ fleet: Fleet, _ observed: CapacityObservation, admitted spec: GPUNodePoolSpec, terms: RemovalTerms,
        isTemplateWritten: Bool, after earlier: [LeavingNode], delayed: [LeavingNode], _ status: inout GPUNodePoolStatus
    ) async throws -> Duration? {
        let departures = Departures(
            of: fleet, admitted: spec, terms: terms, isTemplateWritten: isTemplateWritten, after: earlier, at: now)
        let pods = try await providers.context.pods(onNodes: departures.nodesToRead, at: now)
        let listed = Set(delayed.map(\.uid))
        status.leaving = departures.leaving(with: pods).filter { !listed.contains($0.uid) } + delayed
        price(&status.leaving, observed)
        let isTainted = try await taint(Set(status.leaving.filter(\.isChosen).map(\.name)), among: observed.nodes)
        var next: Duration? = status.leaving.isEmpty && isTainted ? nil : Self.podInterval
        let machines = Dictionary(fleet.machines.map { ($0.uid, $0) }) { first, _ in first }
        let noticed = Set(earlier.filter { $0.noticeUntil != nil }.map(\.uid))
        for time in delayed.compactMap(\.drainAt) where time > now { next = min(next ?? time - now, time - now) }
        for (index, node) in status.leaving.enumerated() where !listed.contains(node.uid) {
            guard let machine = machines[node.uid], !machine.isDraining else { continue }
            if let end = node.noticeUntil, !noticed.contains(node.uid) {
                let time = (node.drainAt ?? end).withoutFraction
                let note =
                    "node \(node.name) is being removed from GPUNodePool \(pool.key) and will be drained at \(time)"
                notify(pods[node.name]?.pods ?? [], note: note, cause: node.cause)
            }
            guard let drainAt = node.drainAt, fleet.removesSurplus else { continue }
            if drainAt <= now, isClosedByMistake {
                next = min(next ?? Self.podInterval, .seconds(1))
            } else if drainAt <= now, admitted.leaving.contains(node.uid) {
                status.leaving[index].heldBy = try await delete(machine) ?? node.heldBy
            } else {
                next = min(next ?? Self.podInterval, max(drainAt - now, .requeueDelay))
            }
        }
        status.conditions.mark(
            ConditionType.nodesHeld, reason: ConditionType.nodesHeld,
            message: status.blockedMessage, generation: pool.metadata.generation, at: now)
        return next
    }

    /// Whether the pool's status still has a closing that the current policies and ledgers do not bear out.
    private var isClosedByMistake: Bool {
        let cluster = providers.context.cluster
        return pool.status.hasOutdatedClosing(under: cluster.policySetNow) { policy in
            guard let identity = LedgerOwner(policy)?.identity(at: now),
                case .ledger(let ledger) = cluster.ledgerCache[identity]
            else { return nil }
            return ledger.status.closings
        }
    }

    private static let podInterval: Duration = .seconds(10)

    /// What the pool's history, its leases, and the enforced policies that match it mean for its nodes.
    var removalTerms: RemovalTerms {
        let (cluster, metadata) = (providers.context.cluster, pool.metadata)
        var terms = RemovalTerms(of: pool.status)
        // Ignore a stale idleness result: after a controller outage, the nodes may have been back in use for a long
        // time.
        if let idle = pool.status.idle, idle.observedAt.map({ now - $0 <= IdlenessMachine.longestGap }) == true {
            terms.retiring = Set(idle.retiring)
        }
        var ends = [pool.status.endOfLeases(at: now)]
        for policy in cluster.policySetNow.policies where policy.enforcement == .enforce {
            let closes = policy.spec?.budget?.chargesRunning == true
            // A policy that cannot be read may have a halt.
            guard closes || policy.spec?.halt != false, cluster.covers(pool, policy) else { continue }
            if policy.spec?.halt != false {
                let state = policy.spec == nil ? "cannot be read" : "has an active halt"
                terms.halt = terms.halt ?? "policy \(policy.name) \(state), which pauses drains"
            }
            guard closes, let identity = LedgerOwner(policy)?.identity(at: now),
                case .ledger(let ledger) = cluster.ledgerCache[identity]
            else { continue }
            ends.append(pool.status.end(by: ledger.status.closings, of: policy, in: metadata.namespace, at: now))
        }
        terms.foreseen = ends.compactMap(\.self).min { ($0.at, $0.size) < ($1.at, $1.size) }
        return terms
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

    func notify(_ pods: [NodePod], note: String, cause: String?) {
        let note = note + (cause.map { ": \($0)" } ?? "")
        for pod in pods {
            var metadata = ObjectMeta(name: pod.key.name, namespace: pod.key.namespace)
            metadata.uid = pod.uid
            providers.context.events.record(
                ObservedEvent(
                    .warning, reason: EventReason.nodeLeaving, action: "Provide", note: note,
                    regarding: ObjectReference(.pod, metadata)))
        }
    }
}
