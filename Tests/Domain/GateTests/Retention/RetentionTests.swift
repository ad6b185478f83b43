import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("Which ended tasks may be deleted")
struct RetentionTests {
    private static let end: Timestamp = Timestamp(seconds: 1_795_000_000)

    private static func policy(
        _ name: String, hours: Int64?, _ edit: (inout GuardPolicySpec) -> Void = { _ in }
    ) -> CompiledPolicy {
        var spec = GuardPolicySpec()
        spec.retention = Retention()
        spec.retention?.endedTasks = hours.map(DurationString.hours)
        edit(&spec)
        return PolicySet.compile(GuardPolicy(metadata: ObjectMeta(name: name), spec: spec))
    }

    private static func task(_ edit: (inout AgentTask) -> Void = { _ in }) -> AgentTask {
        var task = AgentTask(metadata: ObjectMeta(name: "t", namespace: "shop"), spec: AgentTaskSpec())
        task.metadata.creationTimestamp = end.description
        task.spec.agent = "ops"
        task.spec.changes = [TargetKind.gpuNodePool, .configMap].map { kind in
            var change = TaskChange()
            change.target = ChangeTarget(kind: kind, name: "x")
            return change
        }
        (task.status.phase, task.status.observedGeneration) = (.succeeded, task.metadata.generation)
        task.status.session = Session()
        task.status.session?.lastProgressAt = end
        edit(&task)
        return task
    }

    /// Of a task whose requester is not proven, and whose AgentConfig is gone.
    private static func decider(_ policies: CompiledPolicy...) -> String? {
        let request = ChangeRequest(uid: "u", namespace: "shop", namespaceLabels: [:], requester: nil, changes: [])
        return PolicySet(policies).retention(of: task().spec, requestedAs: request)?.policy
    }

    private static func removal(_ edit: (inout AgentTask) -> Void) -> TaskRemoval {
        TaskRemoval(of: task(edit), keptFor: .seconds(1))
    }

    @Test("only an enforced policy without errors deletes, and the longest time counts")
    func policies() {
        let short = Self.policy("short", hours: 1)
        #expect(Self.decider() == nil)
        #expect(Self.decider(Self.policy("silent", hours: nil)) == nil)
        #expect(Self.decider(Self.policy("audit", hours: 1) { $0.enforcement = .audit }) == nil)
        #expect(Self.decider(Self.policy("away", hours: 1) { $0.match.namespaces = ["lab"] }) == nil)
        let wrong = Self.policy("wrong", hours: 9) { spec in
            spec.autonomy = Autonomy()
            spec.autonomy?.maxOpenTasks = 0
        }
        #expect(Self.decider(wrong) == nil)
        #expect(Self.decider(short, wrong) == "wrong")
        #expect(Self.decider(short, Self.policy("silent", hours: nil)) == "short")
        #expect(Self.decider(short, Self.policy("long", hours: 2)) == "long")
        let unread = PolicySet.undecodable(name: "unread", failure: DecodingFailure(field: "spec", message: "wrong"))
        #expect(Self.decider(short, unread) == nil)
    }

    @Test("a policy that only may match keeps a task longer, and never deletes it")
    func uncertain() {
        var autonomous = AgentMatch()
        autonomous.riskClasses = [.autonomous]
        let edits: [(inout GuardPolicySpec) -> Void] = [
            { $0.match.users = ["bot"] }, { $0.match.kinds = [.gpuNodePool] }, { $0.match.agents = autonomous },
            { $0.match.objectSelector = LabelSelector(matchLabels: ["tier": "test"]) },
        ]
        for edit in edits {
            let unsure = Self.policy("unsure", hours: 2, edit)
            #expect(Self.decider(unsure) == nil)
            #expect(Self.decider(unsure, Self.policy("short", hours: 1)) == "unsure")
        }
        #expect(Self.policy("unsure", hours: 2, edits[3]).ignoredEntries.map(\.field) == ["spec.retention.endedTasks"])
        #expect(Self.decider(Self.policy("both", hours: 1) { $0.match.kinds = [.gpuNodePool, .configMap] }) == "both")
    }

    @Test("a task stays while it is open, has a lease, a Job or a sandbox, or needs a person")
    func needed() {
        #expect(Self.removal { _ in } == .due(Self.end + .seconds(1)))
        #expect(Self.removal { $0.status.phase = .stalled } == .kept(.open))
        #expect(Self.removal { $0.metadata.generation += 1 } == .kept(.open))
        #expect(Self.removal { $0.status.lease = LeaseStatus() } == .kept(.lease))
        #expect(Self.removal { $0.status.endingJobs = ["j"] } == .kept(.cleanUp))
        #expect(Self.removal { $0.status.sandbox = SandboxStatus() } == .kept(.cleanUp))
        #expect(Self.removal { $0.status.breakGlass = [BreakGlassRecord()] } == .kept(.breakGlassReview))
        #expect(
            Self.removal { ($0.status.phase, $0.status.rollback) = (.failed, RollbackStatus()) }
                == .kept(.unfinishedRollback))
    }

    @Test("a task stays if its owner would create it again")
    func managed() throws {
        let owner = try OwnerReference(json: ["apiVersion": "v1", "kind": "ScheduledTask", "name": "s", "uid": "1"])
        var workload = ContextReference()
        workload.uri = "kueue:team/train"
        #expect(Self.removal { $0.metadata.ownerReferences = [owner] } == .kept(.managed))
        #expect(Self.removal { $0.metadata.annotations["argocd.argoproj.io/tracking-id"] = "a" } == .kept(.managed))
        #expect(Self.removal { $0.metadata.labels["kustomize.toolkit.fluxcd.io/name"] = "a" } == .kept(.managed))
        #expect(Self.removal { $0.spec.context = [workload] } == .kept(.managed))
    }

    @Test("the time counts from the end of the lease or the review, and outlasts the rate and the key of the request")
    func later() {
        var (lease, record, counted) = (LeaseStatus(), BreakGlassRecord(), CountedRequest())
        (lease.endedAt, counted.at) = (Self.end + .seconds(500), Self.end)
        record.reviewed = BreakGlassReview()
        record.reviewed?.at = Self.end + .seconds(700)
        #expect(Self.removal { $0.status.lease = lease } == .due(Self.end + .seconds(501)))
        #expect(Self.removal { $0.status.breakGlass = [record] } == .due(Self.end + .seconds(701)))
        #expect(Self.removal { $0.status.counted = counted } == .due(Self.end + .seconds(60)))
        #expect(Self.removal { $0.metadata.labels[TaskOrigin.contentLabel] = "c" } == .due(Self.end + .seconds(120)))
        #expect(
            Self.removal { $0.metadata.annotations[TaskOrigin.keyAnnotation] = "k" }
                == .due(Self.end + .seconds(86_400)))
    }
}
