import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Synchronization

extension TargetAccess {
    /// Runs a step of the planner on the cluster.
    ///
    /// The planner is synchronous, so that files need no concurrency. When it asks for something new, it is stopped, the
    /// answer is read from the API server, and it starts again with all answers so far.
    func planning<Plan>(_ plan: (TargetPlanner) throws -> Plan) async throws -> Plan {
        let source = ClusterTargets(access: self)
        while true {
            do { return try plan(TargetPlanner(source: source)) } catch let question as ClusterTargets.Question {
                if let status = await question.read() as? Status, hadAccess, status.isMissingRight {
                    throw LostAccess(message: status.message)
                }
            }
        }
    }

    /// The change with the revisions of its target, and the other objects that its effects depend on.
    func withSurroundings(_ change: TargetChange, under policies: PolicySet) async throws -> TargetChange {
        var change: TargetChange = change
        if change.through == nil, policies.mayBeUndo(change, in: task.namespace) {
            change = try await workloads.withRevisions(change)
            change.state.isUndo = change.state.restoresRevision && policies.allows(.undoRollout, on: change.kind)
        }
        if change.revisionQuery != nil, change.before?["template"] != change.after?["template"] {
            try await context.restoreReadyRevisions()
            change.state.seenRevisions = context.cluster.workloads.readyRevisions.of(
                WorkloadID(change.kind, change.target), in: task.namespace)
        }
        change.state.endsWithLease =
            change.direct == nil && context.cluster.workloadLeases.contains { $0.stops(change, in: task.namespace) }
        return try await workloads.withNeighbors(change, under: policies)
    }
}

/// The answers of the API server and the caches for one step of the planner.
struct ClusterTargets: TargetSource, ClusterTargetSource {
    /// Thrown for what has not been read yet.
    fileprivate struct Question: Error {
        /// Returns the error that the planner will get.
        let read: @Sendable () async -> (any Error)?
    }

    private final class Answers<Key: Hashable & Sendable, Value: Sendable>: Sendable {
        private let known: Mutex<[Key: Result<Value, any Error>]> = Mutex([:])

        func answer(to key: Key, _ read: @escaping @Sendable () async throws -> Value) throws -> Value {
            if let result = known.withLock({ $0[key] }) { return try result.get() }
            throw Question { [self] in
                let result: Result<Value, any Error>
                do { result = .success(try await read()) } catch { result = .failure(error) }
                known.withLock { $0[key] = result }
                if case .failure(let error) = result { return error }
                return nil
            }
        }
    }

    private let access: TargetAccess
    let policies: PolicySet
    private let snapshots: Answers<ChangeTarget, GuardedSnapshot?> = Answers()
    private let objects: Answers<String, JSONValue?> = Answers()
    private let dryRuns: Answers<[String?], ApplyResult> = Answers()
    private let jobs: Answers<String, Result<JSONObject, UnavailableTarget>> = Answers()
    private let lists: Answers<ResourceKind, [JSONValue]> = Answers()
    private let descriptions: Answers<String, TargetChange> = Answers()
    private let refusals: Answers<String, [String]> = Answers()

    fileprivate init(access: TargetAccess) {
        self.access = access
        policies = access.context.cluster.policySetNow
    }

    var task: ObjectKey { access.task }
    var cluster: (any ClusterTargetSource)? { self }
    var controllerNamespace: String { access.context.cluster.signerFilesNow.namespace }

    func cached(_ target: ChangeTarget) throws -> GuardedSnapshot? {
        try snapshots.answer(to: target) { [access] in access.cached(target) }
    }

    func object(_ target: ChangeTarget) throws -> JSONValue? {
        try objects.answer(to: "\(target.kind.rawValue)/\(target.name)") { [access] in
            try await access.context.client.get(try await access.reference(to: target))
        }
    }

    func object(of write: RequestedWrite) throws -> JSONValue? {
        try objects.answer(to: write.name) { [access] in try await access.object(of: write) }
    }

    func dryRun(_ change: TaskChange, on live: GuardedSnapshot?, forcedAs manager: String?) throws
        -> ApplyResult
    {
        // The answer to a cached version that turned out to be stale says nothing about the version that is read then.
        try dryRuns.answer(to: [change.name, live?.metadata.resourceVersion, manager]) { [access] in
            guard let manager else { return try await access.dryRun(change, on: live, plan: nil) }
            do {
                return try await access.dryRun(change, on: live, plan: nil, isForced: true, as: manager)
            } catch let status as Status {
                return try access.result(of: status, change, live)
            }
        }
    }

    func dryRun(job change: TaskChange, of uid: String) throws -> Result<JSONObject, UnavailableTarget> {
        try jobs.answer(to: change.name) { [access] in
            let name = TargetAccess.jobName(of: change, task: uid, session: "plan")
            do {
                return .success(
                    try await access.dryRun(job: access.jobManifest(of: change, named: name, task: uid), named: name))
            } catch let status as Status {
                guard case .rejected(let message) = try access.result(of: status, change, nil) else { throw status }
                return .failure(UnavailableTarget(message: message))
            }
        }
    }

    func autoscalers() throws -> [JSONValue] {
        try lists.answer(to: .horizontalPodAutoscaler) { [access] in try await access.workloads.autoscalers() }
    }

    func described(_ change: TargetChange, isForApproval: Bool) throws -> TargetChange {
        try descriptions.answer(to: change.name) { [access, policies] in
            let change = try await access.workloads.described(change, isForApproval: isForApproval)
            return try await access.withSurroundings(change, under: policies)
        }
    }

    func providerRefusals(of change: TaskChange, live: GuardedSnapshot?, after: GuardedSnapshot) throws -> [String] {
        guard change.target.kind == .gpuNodePool else { return [] }
        return try refusals.answer(to: after.specDigest) { [access] in
            let spec = try GPUNodePoolSpec(json: after.spec)
            guard spec.hasMachines else { return [] }
            let pool =
                try await access.pool(change.target, seenAs: live) ?? GPUNodePool(metadata: after.metadata, spec: spec)
            return try await ProviderTrial(context: access.context).refusals(of: spec, for: pool).map {
                "\(change.target.title): \($0)"
            }
        }
    }

    func refusal(of target: ChangeTarget, through actor: String?, for request: ChangeRequest) -> PlannedTarget? {
        guard let denial = policies.denial(of: target, through: actor, for: request) else { return nil }
        let context = access.context
        if let settling = context.cluster.deletedPolicies.settling(beside: policies, at: context.now()),
            !settling.isContentKnown || settling.policies.denial(of: target, for: request) == nil
        {
            return .waiting(settling.message())
        }
        return .refused(denial)
    }
}
