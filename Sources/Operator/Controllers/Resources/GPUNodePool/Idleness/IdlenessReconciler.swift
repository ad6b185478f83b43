import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Checks every minute whether a pool is idle, and scales an idle pool down to its floor or retires its machines.
///
/// It runs in the process that admits changes, because a scale-down is one.
struct IdlenessReconciler: Reconciler {
    static let interval = Duration.seconds(60)
    /// How often an unchanged result is written. It is well below the longest gap between checks.
    static let writeInterval = Duration.seconds(120)

    let context: ControllerContext
    let admission: AdmissionService
    let cache: ProviderCache?
    let queryErrors: QueryErrors
    let usage: GPUUsageQuery
    let memory: IdlenessMemory

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        guard context.role.contains(.admitting) else { return .waitForChange }
        guard let pool = context.cluster.pools.store[key]?.value, !pool.isDeletionAdmitted else {
            forget(key)
            return .done
        }
        guard let admitted = pool.status.admitted, context.cluster.notReadyReason() == nil else {
            return .after(Self.interval)
        }
        let now = context.now()
        let found: IdlenessCriteria?
        do throws(IdlenessCriteria.Unknown) {
            found = try IdlenessCriteria(
                for: pool, under: context.cluster.policySetNow.policies,
                namespaceLabels: context.cluster.labels(ofNamespace: key.namespace))
        } catch {
            memory.set(key, IdlenessMemory.Entry(uid: pool.metadata.uid, checkedAt: now, lastNotIdle: now))
            return try await save(.init(unknown: error.message, at: now), of: pool, now)
        }
        guard let criteria = found else {
            forget(key)
            return try await clear(pool)
        }
        return try await check(pool, admitted: admitted, criteria: criteria, now: now)
    }

    private func forget(_ key: ObjectKey) {
        memory.remove(key)
        queryErrors.forget(key)
    }

    /// Does nothing if the last check was less than a minute ago.
    private func check(
        _ pool: GPUNodePool, admitted: GPUNodePoolSpec, criteria: IdlenessCriteria, now: Timestamp
    ) async throws -> Outcome {
        let key = pool.key
        let entry = memory.entry(of: key, uid: pool.metadata.uid)
        if let last = entry?.checkedAt, last <= now, now - last < Self.interval {
            return .after(Self.interval - (now - last))
        }
        let (nodes, autoscaled) = capacity(of: pool, admitted, at: now)
        let use =
            admitted.desiredReplicas > admitted.floor
            ? await usage.use(of: pool, criteria, nodes, at: now) : .unknown("the pool is at its minimum size")
        let check = IdlenessMachine.Check(
            use: use, youngest: nodes.youngest, replicas: admitted.desiredReplicas, floor: admitted.floor,
            admittedAt: pool.status.lastAdmission, lastNotIdle: entry?.lastNotIdle, at: now, unit: admitted.sizeUnit,
            autoscaled: autoscaled)
        let finding = IdlenessMachine(criteria: criteria).finding(after: pool.status.idle, check)
        memory.set(
            key,
            IdlenessMemory.Entry(
                uid: pool.metadata.uid, checkedAt: now,
                lastNotIdle: finding.state == .idle ? entry?.lastNotIdle : now))
        return finding.mustScaleDown
            ? try await scaleDown(pool, admitted: admitted, finding: finding, now: now)
            : try await save(finding, of: pool, now)
    }

    /// The nodes to measure, and the machines if the provider starts them for pods. Both come from one read of the cache,
    /// so only nodes that were measured can retire.
    private func capacity(
        of pool: GPUNodePool, _ admitted: GPUNodePoolSpec, at now: Timestamp
    ) -> (nodes: ObservedNodes, autoscaled: [PoolMachine]?) {
        let choice = ProviderChoice(for: admitted)
        guard case .provider(let provider) = choice else { return (.unknown("the pool has no valid provider"), nil) }
        var provided = AdmittedPool(pool, with: admitted)
        guard let target = provider.target(of: provided) else { return (ObservedNodes.none, nil) }
        guard let cache else { return (.unknown("this process does not watch nodes"), nil) }
        let contents: CapacityContents = cache.contents(of: target)
        let measured = ObservedNodes(contents.ownPart(for: provided, of: provider), at: target)
        let object: JSONValue? = cache.cached(target)
        // A static NodePool would replace each machine that retires.
        guard choice.machineProvider?.makesNodesForPods == true,
            object?[path: "spec", "replicas"]?.integerValue == nil, case .known(let machines, let nodes) = contents
        else { return (measured, nil) }
        if admitted.provider.nodePool != nil { provided.instanceTypes = context.cluster.prices(at: now).instanceTypes }
        let observed = CapacityObservation(
            capabilities: cache.capabilities, target: object, machines: machines, nodes: nodes)
        return (measured, provider.machines(of: provided, observed: observed))
    }

    private func scaleDown(
        _ pool: GPUNodePool, admitted: GPUNodePoolSpec, finding: IdlenessMachine.Finding, now: Timestamp
    ) async throws -> Outcome {
        let since = finding.observation.since ?? now
        let written = try await admission.applyScaleDown(
            pool, .idle, to: admitted.floor,
            message:
                "its GPUs have been idle since \(since); it stays at its minimum size of \(admitted.floor) \(admitted.sizeUnit) until a new change is admitted",
            at: now)
        if written == .outdated { memory.allowCheck(pool.key) }
        return written == .outdated ? .requeue : .after(Self.interval)
    }
}
