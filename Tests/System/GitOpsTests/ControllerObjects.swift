import FoundationEssentials
import InterlockAPI
import JSON
import KubeCore

@testable import Controllers

/// Objects with the statuses that the controller writes, created with its own functions.
enum ControllerObjects {
    static let phases = [
        "Planning", "Denied", "AwaitingApproval", "Applying", "Verifying", "Succeeded", "RollingBack", "RolledBack",
        "Failed", "Stalled", "Suspended",
    ]
    private static let now = Timestamp(seconds: 1_795_000_000)
    private static let digest = "sha256:" + String(repeating: "5e", count: 32)

    /// With the kind and the file of each object.
    static var all: [(kind: String, file: String, object: JSONValue)] {
        var objects = tasks.map { ("AgentTask", $0, $1) }
        objects += guarded
        objects += rules
        return objects.map { (kind: $0, file: "testdata/\($1).yaml", object: $2) }
    }

    private static var tasks: [(String, JSONValue)] {
        let messages: [TaskPhase: String] = [
            .planning: "waiting until agenttasks have been fully synced; nothing is admitted until then",
            .denied: "GPU class nvidia-a100-80gb is denied in this namespace",
            .awaitingApproval: "waiting for approval of plan \(digest.prefix(19)): 2 of group platform-approvers",
            .applying: "written; waiting for GPUNodePool h100",
            .verifying: "p95 is measured for 10m",
            .succeeded: "all changes were applied",
            .rollingBack: "GPUNodePool h100 returns to what it was",
            .rolledBack: "p95 was above 0.8; every change is undone",
            .failed: "the task did not finish within its deadline of 2h; edit its spec to start it again",
            .stalled: "nothing has moved for 15m",
            .suspended: "suspended; nothing new is started until spec.suspend is false",
        ]
        var all = TaskPhase.allCases.map { phase in
            let needs = phase == .awaitingApproval ? "2 of group platform-approvers" : nil
            return (
                name(of: phase),
                task { $0.enter(phase, message: messages[phase] ?? "", needs: needs, generation: 2, at: now) }
            )
        }
        all.append(
            (
                "unseen_edit",
                task(generation: 3) {
                    $0.enter(.succeeded, message: "all changes were applied", generation: 2, at: now)
                }
            ))
        all.append(("unseen", task { _ in }.asCreated))
        all.append(
            (
                "unreadable",
                task { status in
                    status.observedGeneration = 2
                    ReadyState(
                        progress: .stalled, reason: "Invalid",
                        message: "spec.changes[0].target.kind: is no kind that a task may change"
                    ).set(in: &status.conditions, generation: 2, at: now)
                }
            ))
        return all
    }

    private static func name(of phase: TaskPhase) -> String {
        phase.rawValue.reduce(into: "") { text, letter in
            if letter.isUppercase, !text.isEmpty { text += "_" }
            text += letter.lowercased()
        }
    }

    private static func task(generation: Int = 2, _ change: (inout AgentTaskStatus) -> Void) -> JSONValue {
        var spec = AgentTaskSpec()
        spec.agent = "devops-assistant"
        spec.objective = "Bring checkout p95 back under 800 ms"
        spec.justification = "SLO breach INC-4211"
        var scale = TaskChange()
        scale.name = "more-h100"
        scale.target = ChangeTarget(kind: .gpuNodePool, name: "h100")
        scale.spec = ["replicas": 6]
        spec.changes = [scale]
        var status = AgentTaskStatus()
        status.session = Session()
        status.session?.id = "0f1e2d3c-2"
        status.session?.startedAt = now
        change(&status)
        return AgentTask(metadata: metadata("more-h100", generation), spec: spec, status: status).json
    }

    private static func metadata(_ name: String, _ generation: Int, in namespace: String = "checkout-prod")
        -> ObjectMeta
    {
        ObjectMeta(
            name: name, namespace: namespace, uid: "0f1e2d3c-0000-4000-8000-000000000001", resourceVersion: "41",
            generation: generation)
    }

    private static var guarded: [(String, String, JSONValue)] {
        let states: [(String, ReadyState)] = [
            ("admitted", .init(progress: .reconciling, reason: "Admitted", message: "admitted; taking effect")),
            (
                "awaiting_approval",
                .init(
                    progress: .reconciling, reason: "AwaitingApproval",
                    message: "waiting for approval of plan \(digest.prefix(19)): 1 of group platform-approvers")
            ),
            (
                "denied",
                .init(progress: .stalled, reason: "Denied", message: "16 nodes are more than maxNodesPerPool 8")
            ),
            (
                "halted",
                .init(progress: .reconciling, reason: "Halted", message: "spec.halt of GuardPolicy guard is true")
            ),
        ]
        var objects: [(String, String, JSONValue)] = []
        for (file, condition) in states + [("ready", .init(progress: .ready, reason: "Ready", message: "2 of 2 nodes"))]
        {
            objects.append(("GPUNodePool", file, pool { $0.set(condition, generation: 2, at: now) }))
        }
        for (file, condition) in states + rollouts {
            objects.append(("AgentConfig", file, agent { $0.set(condition, generation: 2, at: now) }))
        }
        let bounds = pool { status in
            status.set(.init(progress: .ready, reason: "Ready", message: "2 of 2 nodes"), generation: 2, at: now)
            status.conditions.mark(
                ConditionType.outOfBounds, reason: "PolicyChanged",
                message: "current policies would deny the admitted spec, which stays in effect: maxNodesPerPool is 1",
                generation: 2,
                at: now)
        }
        objects.append(("GPUNodePool", "out_of_bounds", bounds))
        objects.append(
            ("GPUNodePool", "unseen_edit", pool(generation: 3) { $0.set(states[0].1, generation: 2, at: now) }))
        objects.append(("GPUNodePool", "unseen", pool { _ in }.asCreated))
        objects.append(("AgentConfig", "unseen", agent { _ in }.asCreated))
        return objects
    }

    private static var rollouts: [(String, ReadyState)] {
        var rollout = AgentRolloutStatus()
        rollout.shares = [.init(from: now, stable: "devops-assistant-5e5e5e5e", canary: "b", weight: 20)]
        let phases: [(RolloutPhase, String, String?)] = [
            (.completed, "delivered", nil), (.evaluating, "evaluating", "safety: waiting for a signed result"),
            (.progressing, "rolling_out", nil), (.paused, "rollout_paused", "waiting for interlock agent promote"),
            (.rolledBack, "rolled_back", "errors was 0.3, above 0.1"),
        ]
        return phases.map { phase, file, message in
            (rollout.phase, rollout.message) = (phase, message)
            var state = rollout.readyState(delivered: "5e5e5e5e", by: nil, at: now)
            state.retry = nil
            return (file, state)
        }
    }

    private static func pool(generation: Int = 2, _ change: (inout GPUNodePoolStatus) -> Void) -> JSONValue {
        var spec = GPUNodePoolSpec()
        spec.gpuClass = "nvidia-h100-80gb"
        spec.gpusPerNode = 8
        spec.floor = 2
        spec.region = "eu-west-1"
        spec.provider.none = [:]
        var status = GPUNodePoolStatus()
        status.observedGeneration = 2
        change(&status)
        return GPUNodePool(metadata: metadata("h100", generation), spec: spec, status: status).json
    }

    private static func agent(_ change: (inout AgentConfigStatus) -> Void) -> JSONValue {
        var spec = AgentConfigSpec()
        spec.owner.team = "platform"
        spec.riskClass = .changeMaking
        spec.model = "large-1"
        var status = AgentConfigStatus()
        status.observedGeneration = 2
        change(&status)
        return AgentConfig(metadata: metadata("devops-assistant", 2), spec: spec, status: status).json
    }

    private static var rules: [(String, String, JSONValue)] {
        func policy(_ condition: ReadyState, halt: Bool = false) -> JSONValue {
            var spec = GuardPolicySpec()
            spec.halt = halt
            var status = GuardPolicyStatus()
            status.observedGeneration = 2
            condition.set(in: &status.conditions, generation: 2, at: now)
            return GuardPolicy(metadata: metadata("guard", 2, in: ""), spec: spec, status: status).json
        }
        func book(_ condition: ReadyState) -> JSONValue {
            var spec = PriceBookSpec()
            spec.currency = "USD"
            var price = Price()
            price.gpuClass = "nvidia-h100-80gb"
            price.hourly = Money(parsing: "10") ?? .zero
            spec.prices = [price]
            var status = PriceBookStatus()
            status.observedGeneration = 2
            condition.set(in: &status.conditions, generation: 2, at: now)
            return PriceBook(metadata: metadata("list", 2, in: ""), spec: spec, status: status).json
        }
        let valid = ReadyState(progress: .ready, reason: "Valid", message: "the policy matches 3 namespaces")
        let invalid = ReadyState(
            progress: .stalled, reason: "Invalid",
            message:
                "the policy blocks what it matches until it is fixed: spec.rules.validations[0].expression: undeclared reference"
        )
        return [
            ("GuardPolicy", "valid", policy(valid)), ("GuardPolicy", "invalid", policy(invalid)),
            ("GuardPolicy", "halted", policy(valid, halt: true)), ("GuardPolicy", "unseen", policy(valid).asCreated),
            ("PriceBook", "unseen", book(valid).asCreated),
            ("PriceBook", "valid", book(.init(progress: .ready, reason: "Valid", message: "1 price in USD"))),
            (
                "PriceBook", "conflict",
                book(
                    .init(progress: .stalled, reason: "Conflict", message: "list and other are in different currencies")
                )
            ),
        ]
    }
}

extension JSONValue {
    /// A new object with only the default status of its definition.
    fileprivate var asCreated: JSONValue {
        var object = self
        object["status"] = HealthCase.firstStatus(of: self["kind"]?.stringValue ?? "")
        return object
    }
}
