import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import YAML

/// The scene with an agent that has never heard of Interlock.
extension DemoStory {
    static let shop: String = "shop"
    private static let deployments: ResourceKind = ResourceKind(
        group: "apps", version: "v1", kind: "Deployment", plural: "deployments")

    mutating func unmodifiedAgent() async throws {
        report.scene(
            "An agent uses plain kubectl: a routine operation is allowed, and an expensive change needs approval")
        try await apply("shop", in: "agents", as: .admin)
        try await onboard()

        report.command("kubectl -n shop rollout restart deployment/web", as: DemoUser.agent.rawValue)
        let annotations: JSONValue = ["kubectl.kubernetes.io/restartedAt": Timestamp.systemNow().withoutFraction.json]
        let restart = await refusal(of: ["template": ["metadata": ["annotations": annotations]]], to: "web")
        report.check(
            "the restart is a routine operation and is allowed immediately", restart == nil, found: restart ?? "")

        let held = await scaleChat()
        report.check(
            "the write requires approval: +294.96 USD per hour", held?.contains("+294.96") == true,
            found: held ?? "the write was allowed")
        report.detail(
            (held ?? "").split(separator: "\n").map { "  " + report.terminal.styled(printable(String($0)), .yellow) })
        guard let request = try await stage.admin.client.listAll(AgentTask.kind, namespace: Self.shop).objects.first
        else { return }
        let task = GuardedReference(kind: AgentTask.kind, name: request[path: "metadata", "name"]?.stringValue ?? "")
        try await expectState(task, in: Self.shop, "AwaitingApproval", "approvers see the request like any other task")
        try await answer(.approve, task, in: Self.shop, as: .alice, because: "launch day")
        try await expectState(task, in: Self.shop, "Applying", "the task is admitted and waits for the agent to retry")
        let repeated = await scaleChat()
        report.check(
            "the same command now succeeds, under the agent's own identity", repeated == nil, found: repeated ?? "")
        try await expectState(task, in: Self.shop, "Succeeded", "the approval has been consumed")
    }

    private mutating func onboard() async throws {
        report.command(
            "interlock agent onboard helper -n shop --user agent-bot --enforce | kubectl apply -f -", as: "admin")
        var onboarding = AgentOnboarding(name: "helper", namespace: Self.shop)
        (onboarding.user, onboarding.enforces) = (DemoUser.agent.rawValue, true)
        for document in try YAMLParser.documents(in: try onboarding.manifests(), source: "onboarding") {
            try await stage.admin.apply(document.value)
        }
        try await expectReady(GuardPolicy.kind, "shop-helper", in: nil, "the starter policy shop-helper is ready")
        try await expectReady(AgentConfig.kind, "helper", in: Self.shop, "agent helper is ready")
    }

    private func scaleChat() async -> String? {
        report.command("kubectl -n shop scale deployment/chat --replicas 4", as: DemoUser.agent.rawValue)
        return await refusal(of: ["replicas": 4], to: "chat")
    }

    /// Nil if the API server stores the agent's change of the spec.
    private func refusal(of spec: JSONValue, to name: String) async -> String? {
        do throws(APIError) {
            _ = try await stage.session(of: .agent).client.mergePatch(
                Self.deployments, namespace: Self.shop, name: name, patch: ["spec": spec])
            return nil
        } catch {
            return error.status?.message ?? "\(error)"
        }
    }
}
