import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Delivers an admitted AgentConfig as ConfigMaps, which the agent's runtime reads.
struct AgentActuator: Actuator {
    let context: ControllerContext
    let autonomy: AgentAutonomy
    let rollouts: AgentRollouts
    let unchecked: UncheckedWrites

    func apply(
        _ admitted: AgentConfigSpec, of agent: AgentConfig, _ status: inout AgentConfigStatus
    ) async throws -> ReadyState {
        var ready: ReadyState = try await deliver(admitted, of: agent, &status)
        if admitted.enabled, ready.progress == .ready,
            let objection = admitted.users.lazy.compactMap({ context.cluster.objection(to: $0, actingAs: agent.key) })
                .first
        {
            return ReadyState(
                progress: .stalled, reason: ConditionReason.userShared, message: objection, retry: ready.retry)
        }
        let kinds: [UncheckedWrites.OpenKind] = unchecked.kinds(of: agent, admitted)
        guard !kinds.isEmpty else { return ready }
        ready.retry = min(ready.retry ?? UncheckedWrites.interval, UncheckedWrites.interval)
        guard let problem = try await unchecked.problem(of: admitted.users, with: kinds, &status),
            ready.progress == .ready
        else {
            return ready
        }
        // Someone is probably correcting it right now.
        return ReadyState(
            progress: .stalled, reason: ConditionReason.writesUnchecked, message: problem, retry: .seconds(10))
    }

    private func deliver(
        _ admitted: AgentConfigSpec, of agent: AgentConfig, _ status: inout AgentConfigStatus
    ) async throws -> ReadyState {
        autonomy.resetBreakers(of: agent, &status)
        let now = context.now()
        var current = agent
        current.status = status
        let facts = ClusterReleaseFacts(rollouts: rollouts, agent: agent, now: now)
        var blockers = rollouts.blockers(of: current, admitted, at: now)
        let own = AgentDelivery(agent: agent.key, uid: agent.metadata.uid, admitted: admitted)
        if status.revision != own.revisionKey.name {
            if !admitted.enabled { try await stop(own.pointerMap) }
            // Create the revision's ConfigMap before its release starts, so that an evaluation Job can read it, and so
            // that no share refers to someone else's ConfigMap.
            if blockers.halt == nil, try await ensure(own.revisionMap) == .foreign {
                blockers.takenName = Self.takenName(own.revisionMap)
            }
        }
        guard var release = AgentRelease(admitted, of: current, blockers: blockers, facts: facts, at: now) else {
            return blocked(own.revision, by: blockers, &status)
        }
        let before = complete(release.delivery, from: status)
        try await release.decide()
        // Progress is recorded only after it is delivered, but a failure is recorded even if no write succeeds.
        if release.rollout.phase == .rolledBack {
            release.record(in: &status)
            status.rollout?.serving = agent.status.rollout?.serving ?? ""
            status.rollout?.since = agent.status.rollout?.since
        }
        status.markFlags(
            release.delivery.settings, blockers.halt ?? blockers.disabled, generation: agent.metadata.generation,
            at: now)
        let nextMeasurement = await AgentEndpoints(rollouts: rollouts).divide(
            release.newest.spec, of: agent, &status, isHalted: blockers.halt != nil, at: now)
        let delivery = complete(release.delivery, from: status)
        // The revisions first, so that the pointer never names a missing one.
        for wanted in delivery.maps {
            switch try await ensure(wanted) {
            case .foreign: return blocked(own.revision, by: ReleaseBlockers(takenName: Self.takenName(wanted)), &status)
            case .created, .corrected:
                if status.revision == delivery.revisionKey.name, before.maps.contains(wanted) {
                    recordDrift(agent, wanted)
                }
            case .none: break
            }
        }
        // After the sessions have the revision, so that the search for its servers delays no rollback.
        if agent.status.rollout?.phase == .completed, release.rollout.phase == .rolledBack,
            let earlier = release.stable?.spec, let warning = await retirementWarning(for: agent, returningTo: earlier),
            let reason = release.rollout.message
        {
            release.rollout.message = "\(reason); \(warning)"
        }
        release.record(in: &status)
        status.revision = delivery.revisionKey.name
        let unused = rollouts.unusedParts(of: agent, admitted, release.rollout, at: now)
        status.unused = unused.parts
        if blockers.halt == nil { try await prune(agent, delivery) }
        var ready = release.rollout.readyState(delivered: delivery.revision, by: release.strictestRollout, at: now)
        let times = [ready.retry, nextMeasurement, unused.next, release.rollout.timeUntilNextShare(at: now)]
        if release.isBlocked { ready = blocked(own.revision, by: blockers, &status) }
        ready.retry = (times + [ready.retry]).compactMap(\.self).min()
        return ready
    }

    /// Nil also if the controller can read no servers: a rollback must not fail because of a warning.
    private func retirementWarning(for agent: AgentConfig, returningTo earlier: AgentConfigSpec) async -> String? {
        // A failed revision that was admitted again never reached any session, so there is nothing to warn about.
        guard let served = agent.status.rollout?.shares.last?.stable,
            served != AgentRevision(earlier, of: agent.key).name
        else { return nil }
        guard let servers = await context.client.servers(in: agent.metadata.namespace) else { return nil }
        return agent.retirementWarning(forRollbackTo: earlier, servers: servers)
    }

    /// The state while the admitted revision cannot be delivered.
    private func blocked(_ revision: String, by blockers: ReleaseBlockers, _ status: inout AgentConfigStatus)
        -> ReadyState
    {
        guard let taken = blockers.takenName else {
            return ReadyState(
                progress: .reconciling, reason: ConditionReason.halted,
                message: "no session gets revision \(revision) yet: \(blockers.halt ?? "")")
        }
        status.rollout?.serving = ""
        status.rollout?.since = nil
        // No cache shows when the other ConfigMap goes away.
        return ReadyState(progress: .stalled, reason: ConditionReason.nameTaken, message: taken, retry: .seconds(30))
    }

    private static func takenName(_ map: ProvidedObject) -> String {
        "ConfigMap \(map.reference.key.name) exists and does not belong to this agent; rename or delete it"
    }

    /// With what the status says about endpoints and dangerous flags.
    private func complete(_ delivery: AgentDelivery, from status: AgentConfigStatus) -> AgentDelivery {
        var delivery = delivery
        delivery.endpoints = status.endpoints
        delivery.isRestricted = status.conditions[ConditionType.flagsOff] != nil
        return delivery
    }

    private func ensure(_ wanted: ProvidedObject) async throws -> OwnedObjects.Effect {
        if isInPlace(wanted) { return .none }
        return try await write { try await OwnedObjects(client: $0).ensure(wanted).effect }
    }

    private func write<Value>(_ send: (any ClusterClient) async throws -> Value) async throws -> Value {
        try await context.account(.delivery).ifNeeded { try await send(context.client(of: self)) }
    }

    /// Disables the agent before its next revision exists, so that it stops even if that revision cannot be written.
    private func stop(_ pointer: ProvidedObject) async throws {
        guard let existing = try await context.client.get(pointer.reference), pointer.isOwned(existing),
            existing[path: "data", "enabled"] != "false"
        else { return }
        let patch = OwnedObjects.conditional(["data": ["enabled": "false"]], on: existing)
        do {
            _ = try await write { try await $0.merge(pointer.reference, patch, into: .object) }
        } catch let status as Status where status.hasCode(.conflict) {
            throw ControllerError.outdatedRead("\(pointer.reference.kind.kind) \(pointer.reference.key)")
        }
    }

    func recordEvents(of agent: AgentConfig, _ after: AgentConfigStatus) {
        for change in after.flags where !agent.status.flags.contains(change) {
            context.record(
                agent, reason: EventReason.flagChanged, action: "Admit",
                note: "\(change.changedBy ?? "an unknown user") set flag \(change.name): \(change.setting)")
        }
    }

    func entry(for agent: AgentConfig, status: AgentConfigStatus) -> AssumedAdmissions.Entry? { nil }

    /// Whether the cache shows the wanted object. Then no request is needed.
    private func isInPlace(_ wanted: ProvidedObject) -> Bool {
        guard let cached = context.cluster.configMaps.store[wanted.reference.key]?.value else {
            return false
        }
        return wanted.isOwned(cached) && !wanted.hasDrifted(in: cached)
    }

    private func recordDrift(_ agent: AgentConfig, _ wanted: ProvidedObject) {
        context.record(
            agent, reason: EventReason.configurationRestored, action: "Deliver",
            note: "another user changed or deleted ConfigMap \(wanted.reference.key.name); Interlock restored it",
            isWarning: true)
    }

    /// Deletes the oldest revisions, but none that a session may have.
    private func prune(_ agent: AgentConfig, _ delivery: AgentDelivery) async throws {
        let revisions = rollouts.deliveredMaps(of: agent).compactMap {
            map -> (key: ObjectKey, uid: String, created: String, version: String)? in
            guard let json = map.value, json["immutable"]?.boolValue == true,
                delivery.revisionMap.isOwned(json), !delivery.revisionsInUse.contains(map.key.name)
            else { return nil }
            let created = json[path: "metadata", "creationTimestamp"]?.stringValue ?? ""
            return (map.key, map.uid, created, map.resourceVersion)
        }
        let excess = revisions.count - max(0, AgentDelivery.keptRevisions - delivery.revisionsInUse.count)
        guard excess > 0 else { return }
        // Creation times are whole seconds, so the version orders equal ones.
        let oldest = revisions.sorted { ($0.created, Int($0.version) ?? 0) < ($1.created, Int($1.version) ?? 0) }
            .prefix(excess)
        for revision in oldest {
            let reference = ResourceReference(kind: .configMap, key: revision.key)
            try await write { try await $0.delete(reference, uid: revision.uid, resourceVersion: revision.version) }
        }
    }
}
