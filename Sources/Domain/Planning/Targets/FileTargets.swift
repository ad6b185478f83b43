import Gate
import InterlockAPI
import JSON
import KubeCore

/// The objects that `interlock check` knows, from files and from what it has read in a cluster.
package struct FileTargets: TargetSource {
    /// The target of one change.
    package struct Target: Sendable {
        /// Nil if it does not exist.
        package var stored: JSONValue?
        /// With the change applied; nil for a deletion.
        package var applied: JSONValue?
        /// The object in the cluster, for the owners of its fields.
        package var live: JSONValue?

        package init(stored: JSONValue?, applied: JSONValue?, live: JSONValue? = nil) {
            self.stored = stored
            self.applied = applied
            self.live = live
        }
    }

    package let task: ObjectKey
    package let policies: PolicySet
    private let changes: [TaskChange]
    private let targets: [String: Target]
    private let others: NamespaceObjects

    /// - Parameters:
    ///   - targets: by the name of the change. A change without an entry is left out of the plan.
    ///   - others: the objects of other kinds in the namespace.
    package init(of task: AgentTask, targets: [String: Target], others: NamespaceObjects, policies: PolicySet) {
        self.task = task.key
        changes = task.spec.changes
        self.targets = targets
        self.others = others
        self.policies = policies
    }

    package var cluster: (any ClusterTargetSource)? { nil }

    /// Whether enough is known to plan a change, or to refuse it.
    func canPlan(_ change: TaskChange, isLease: Bool) -> Bool {
        targets[change.name] != nil || change.operation == .run
            || isLease && change.target.kind.isOwn && LeasedChange.denial(of: change) != nil
    }

    package func object(_ target: ChangeTarget) -> JSONValue? {
        changes.first { $0.target == target }.flatMap { targets[$0.name]?.stored } ?? others.object(target)
    }

    package func dryRun(_ change: TaskChange, on live: GuardedSnapshot?, forcedAs manager: String?) throws
        -> ApplyResult
    {
        let target = targets[change.name]
        if manager == nil, let conflict = target?.live.flatMap({ OwnershipConflict(foreseenFor: change, on: $0) }) {
            return .conflict(conflict)
        }
        let after = try GuardedSnapshot(
            change.target, target?.applied ?? [:], fields: change.content, policies.workloadKinds)
        return .applied(after, isForced: false)
    }

    package func dryRun(job change: TaskChange, of uid: String) -> Result<JSONObject, UnavailableTarget> {
        guard change.spec?["template"] != nil else {
            return .failure(UnavailableTarget(message: UnavailableTarget.incompleteJob(lacking: "spec.template")))
        }
        return .success(JobTemplate.prepared(change.spec ?? [:], on: nil))
    }

    package func autoscalers() -> [JSONValue] { others.all(of: .horizontalPodAutoscaler) }

    package func described(_ change: TargetChange, isForApproval: Bool) -> TargetChange {
        others.described(change, policies.workloadKinds)
    }
}

extension Planner {
    /// Plans a task as the controller would. What the controller would wait for counts as a denial.
    package func plan(_ task: AgentTask, by requester: Requester, on files: FileTargets) throws -> Result<
        ChangeRequest, Refusal
    > {
        let planning: TaskPlanning
        switch ChangeOrder.order(task.spec.allChanges) {
        case .failure(let invalid): planning = .denied(invalid)
        case .success(let changes):
            let asking = request(for: .task(task), by: requester, changes: [])
            var targets = try changes.filter { files.canPlan($0, isLease: task.spec.lease != nil) }
                .flatMap { try TargetPlanner(source: files).plan($0, for: asking) }
            if let grant = task.spec.grant { targets = [.indirect(grant.change(for: task.spec.agent))] }
            planning = plan(task, by: requester, targets: targets)
        }
        switch planning {
        case .request(let request, _): return .success(request)
        case .denied(let verdict): return .failure(Refusal(verdict: verdict))
        case .waiting(let message), .outdated(let message):
            return .failure(Refusal(verdict: TaskPlanning.refusal(message)))
        }
    }

    /// A denial before the gate is asked.
    package struct Refusal: Error, Sendable {
        package let verdict: VerdictStatus
    }
}
