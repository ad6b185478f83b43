import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeClient
import KubeCore

/// The story of `examples/story`, with checks after every step.
struct DemoStory {
    let stage: DemoStage
    var report: DemoReport

    static let dev = "checkout-dev"
    static let prod = "checkout-prod"

    mutating func run() async throws {
        try await arrive()
        try await smallChange()
        try await deniedHardware()
        try await tripled()
        try await overBudget()
        try await unmodifiedAgent()
        try await granted()
        try await killed()
        try await leased()
    }

    // MARK: Scenes

    private mutating func arrive() async throws {
        report.scene("An administrator creates policies, prices, an agent and pools")
        for file in ["01-namespaces", "02-prices", "03-policies", "04-agents", "05-pool-l4-batch"] {
            try await apply(file, as: .admin)
        }
        for policy in ["no-a100-in-nonprod", "gpu-guard"] {
            try await expectReady(GuardPolicy.kind, policy, in: nil, "policy \(policy) is ready")
        }
        for namespace in [Self.dev, Self.prod] {
            try await expectReady(
                AgentConfig.kind, "devops-assistant", in: namespace,
                "agent devops-assistant is ready in \(namespace), and delivered as ConfigMaps")
        }
        try await expectPool("l4-batch", in: Self.dev, nodes: 2)
        report.explain(
            "Two H100 nodes in production have High impact, so even an admin's change needs two approvals:")
        try await apply("06-pool-h100-inference", as: .admin)
        let pool = GuardedReference(kind: GPUNodePool.kind, name: "h100-inference")
        try await expectState(
            pool, in: Self.prod, "AwaitingApproval", "pool h100-inference is awaiting approval and has no nodes"
        ) {
            GPUNodePoolFacts($0).admittedReplicas == nil
        }
        try await answer(.approve, pool, in: Self.prod, as: .alice, because: "capacity plan Q4")
        try await answer(.approve, pool, in: Self.prod, as: .bob, because: "capacity plan Q4")
        try await expectPool("h100-inference", in: Self.prod, nodes: 2)
    }

    private mutating func smallChange() async throws {
        report.scene("An agent's small change is admitted without approval")
        try await apply("07-task-small-change", as: .agent)
        let task = GuardedReference(kind: AgentTask.kind, name: "one-more-l4")
        try await expectState(task, in: Self.dev, "Succeeded", "task one-more-l4 succeeded without approval")
        try await show(task, in: Self.dev)
        try await expectPool("l4-batch", in: Self.dev, nodes: 3)
    }

    private mutating func deniedHardware() async throws {
        report.scene("A100 outside production is denied, with the policy's message")
        try await apply("08-task-a100-in-nonprod", as: .agent)
        let task = GuardedReference(kind: AgentTask.kind, name: "a100-experiment")
        try await expectState(
            task, in: Self.dev, "Denied", "task a100-experiment is denied by policy no-a100-in-nonprod"
        ) {
            GuardedFacts($0).messages.contains { $0.contains("no-a100-in-nonprod") && $0.contains("nvidia-a100-40gb") }
        }
        try await showMessage(task, in: Self.dev)
        try await expectAbsent(GPUNodePool.kind, "a100-experiment", in: Self.dev, "no pool a100-experiment was created")
    }

    private mutating func tripled() async throws {
        report.scene("Tripling a pool needs two approvals, and approvers see the diff and the cost")
        try await apply("09-task-triple-h100", as: .agent)
        let task = GuardedReference(kind: AgentTask.kind, name: "triple-h100")
        try await expectState(
            task, in: Self.prod, "AwaitingApproval", "task triple-h100 is awaiting approval: +393.28 USD per hour"
        ) {
            GuardedFacts($0).plan?.cost?.hourlyDelta == Money(millionths: 393_280_000)
        }
        try await show(task, in: Self.prod)
        try await forged(task)
        try await answer(.approve, task, in: Self.prod, as: .alice, because: "INC-4211, agreed in the incident channel")
        try await expectState(
            task, in: Self.prod, "AwaitingApproval", "one approval is not enough, so the task is still pending"
        ) {
            GuardedFacts($0).needs.contains { $0.have == 1 && $0.quorum == 2 }
        }
        try await expectPool("h100-inference", in: Self.prod, nodes: 2)
        try await answer(
            .approve, task, in: Self.prod, as: .bob, because: "checked the dashboards, needed until Friday")
        try await expectState(task, in: Self.prod, "Succeeded", "the task is applied after the second approval")
        try await expectPool("h100-inference", in: Self.prod, nodes: 6)
    }

    /// The agent tries to approve its own task in alice's name.
    private mutating func forged(_ task: GuardedReference) async throws {
        let annotation = "approvals.interlock.dev/alice"
        report.command(
            "kubectl -n \(Self.prod) annotate agenttask \(task.name) \(annotation)=\"approve …\"", as: "agent-bot")
        let agent = stage.session(of: .agent).inNamespace(Self.prod)
        let digest =
            GuardedFacts(try await stage.admin.client.get(task.kind, namespace: Self.prod, name: task.name))
            .plan?.digest ?? ""
        var response = "the annotation was written"
        do throws(APIError) {
            _ = try await agent.client.mergePatch(
                task.kind, namespace: Self.prod, name: task.name,
                patch: ["metadata": ["annotations": .object([annotation: .string("approve \(digest) all is well")])]])
        } catch {
            response = error.status?.message ?? "\(error)"
        }
        report.check(
            "the API server does not let an agent approve its own task as alice",
            response.contains("ValidatingAdmissionPolicy 'interlock-"), found: response)
        report.detail(["  " + report.terminal.styled(printable(response), .yellow)])
    }

    private mutating func overBudget() async throws {
        report.scene("A change that exceeds the budget is denied, and no approval can override that")
        try await apply("10-task-over-budget", as: .agent)
        let task = GuardedReference(kind: AgentTask.kind, name: "train-overnight")
        try await expectState(
            task, in: Self.prod, "Denied", "task train-overnight is denied by the budget of gpu-guard"
        ) {
            GuardedFacts($0).messages.contains { $0.contains("budget") && $0.contains("700") }
        }
        try await showMessage(task, in: Self.prod)
        try await expectAbsent(GPUNodePool.kind, "h100-training", in: Self.prod, "no pool h100-training was created")
    }

    private mutating func killed() async throws {
        report.scene("The controller is killed in the middle of a task, and a new one finishes it")
        let before = try await generation(of: "l4-batch")
        // Without a write of the pool's status, the task stays in the phase Applying.
        try stage.blockPoolAdmission()
        try await apply("12-task-two-more-l4", as: .agent)
        let task = GuardedReference(kind: AgentTask.kind, name: "two-more-l4")
        try await expectState(task, in: Self.dev, "Applying", "task two-more-l4 is in the middle of its change")
        report.command("kill -9 \(stage.controllerIdentifier)      # the controller", as: "admin")
        await stage.killController()
        try stage.unblockPoolAdmission()
        report.check("the controller has stopped", !stage.isControllerRunning, found: "it is still running")
        try await stage.startController()
        report.explain("A new controller starts and reads all of its state from the API server.")
        try await expectState(task, in: Self.dev, "Succeeded", "task two-more-l4 succeeded")
        try await expectPool("l4-batch", in: Self.dev, nodes: 5)
        let after = try await generation(of: "l4-batch")
        report.check(
            "the change was applied exactly once: the pool's generation increased by one", after == before + 1,
            found: "from generation \(before) to \(after)")
    }

    private func generation(of pool: String) async throws -> Int {
        let object = try await stage.admin.client.get(GPUNodePool.kind, namespace: Self.dev, name: pool)
        return try ObjectMeta(json: object["metadata"] ?? .null).generation
    }
}
