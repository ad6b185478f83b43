import Gate
import InterlockAPI
import JSON
import KubeCore

/// What admitted tasks will change and pools have not adopted yet, by pool.
struct Reservations: Sendable {
    typealias Claim = Commitments.Claim

    private struct Holder: Sendable {
        var uid: String
        var claims: [Claim]
    }

    private var holders: [ObjectKey: Holder] = [:]
    private var tasks: [String: ObjectKey] = [:]
    private var claimants: [ObjectKey: Set<ObjectKey>] = [:]

    /// Replaces the claims of a task. Returns the pools whose reservation may have changed.
    mutating func set(_ claims: [Claim], of task: ObjectKey, uid: String) -> Set<ObjectKey> {
        let old = holders.removeValue(forKey: task)
        if old == nil, claims.isEmpty { return [] }
        if let old, tasks[old.uid] == task { tasks[old.uid] = nil }
        for claim in old?.claims ?? [] {
            claimants[claim.pool]?.remove(task)
            if claimants[claim.pool]?.isEmpty == true { claimants[claim.pool] = nil }
        }
        if !claims.isEmpty {
            holders[task] = Holder(uid: uid, claims: claims)
            tasks[uid] = task
            for claim in claims { claimants[claim.pool, default: []].insert(task) }
        }
        return Set((old?.claims ?? []).map(\.pool) + claims.map(\.pool))
    }

    /// The pools on which the task with this UID has a claim.
    func pools(of uid: String) -> Set<ObjectKey> {
        guard let task = tasks[uid], let holder = holders[task] else { return [] }
        return Set(holder.claims.map(\.pool))
    }

    /// The pools of a namespace on which a task has a claim. Reads all claims.
    func pools(in namespace: String) -> [ObjectKey] {
        claimants.keys.filter { $0.namespace == namespace }
    }

    /// The largest spec that tasks will give a pool. A spec that is admitted already is no reservation.
    ///
    /// - Parameter uid: of a task that is left out.
    func reserved(_ pool: ObjectKey, admitted: GPUNodePoolSpec?, without uid: String? = nil) -> GPUNodePoolSpec? {
        var largest: GPUNodePoolSpec?
        // Sort, so that ties between equal claims are resolved deterministically.
        for task in (claimants[pool] ?? []).sorted() {
            guard let holder = holders[task], holder.uid != uid else { continue }
            for claim in holder.claims where claim.pool == pool && claim.until == nil {
                largest = Self.larger(claim.spec, than: largest, admitted: admitted)
            }
        }
        return largest
    }

    /// Each claim on a pool, with its task and its end.
    func claims(on pool: ObjectKey, without uid: String? = nil) -> [Claim] {
        (claimants[pool] ?? []).sorted().flatMap { task -> [Claim] in
            guard let holder = holders[task], holder.uid != uid else { return [] }
            return holder.claims.filter { $0.pool == pool }
        }
    }

    /// The larger one of a claim and the present reservation.
    static func larger(
        _ claim: GPUNodePoolSpec, than reserved: GPUNodePoolSpec?, admitted: GPUNodePoolSpec?
    ) -> GPUNodePoolSpec? {
        if claim == admitted { return reserved }
        if let reserved, size(of: reserved) >= size(of: claim) { return reserved }
        return claim
    }

    /// Compares GPUs first, and then nodes.
    private static func size(of spec: GPUNodePoolSpec) -> (gpus: Int, nodes: Int) {
        let (nodes, perNode) = (max(0, spec.desiredReplicas), spec.gpusPerUnit)
        let gpus = nodes.multipliedReportingOverflow(by: perNode)
        return (gpus.overflow ? .max : gpus.partialValue, nodes)
    }
}

extension Commitments.Claim {
    /// The claims of a task with these targets that was admitted at `time`.
    static func claims(
        _ targets: [AdmittedTarget], of task: ObjectKey, agent: String?, lease: DurationString?, at time: Timestamp?
    ) -> [Self] {
        claims(targets, namespace: task.namespace).map { claim in
            var claim = claim
            claim.agent = agent
            claim.task = task.name
            // Without the time of the admission, the end is unknown: the claim counts as permanent.
            if let lease, let time { claim.until = time + lease.duration }
            return claim
        }
    }

    /// The claims of these targets, without a task.
    static func claims(_ targets: [AdmittedTarget], namespace: String) -> [Self] {
        targets.compactMap { target in
            guard target.kind == .gpuNodePool, target.operation == .apply, let content = target.spec else { return nil }
            do throws(DecodingFailure) {
                let spec = try GPUNodePoolSpec(json: .object(content))
                return Self(
                    pool: ObjectKey(namespace: namespace, name: target.name), spec: spec, over: target.over)
            } catch {
                // A pool cannot adopt an unreadable spec either (`TaskAdoption`), so it costs nothing.
                return nil
            }
        }
    }

    /// The claims that pools have not adopted yet, of a task that is being applied.
    static func claims(of task: AgentTask) -> [Self] {
        guard task.status.phase == .applying, !task.metadata.isBeingDeleted else { return [] }
        let done = Set(task.status.steps.filter { $0.phase == .done }.map(\.name))
        let targets = task.status.admission?.targets.filter { !done.contains($0.change) } ?? []
        return claims(targets, of: task.key, agent: task.spec.agent, lease: nil, at: nil).map { claim in
            var claim = claim
            // The admitted lease counts, even if the task's spec was edited since.
            claim.until = task.status.lease?.until
            return claim
        }
    }
}
