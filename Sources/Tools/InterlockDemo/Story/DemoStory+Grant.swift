import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import YAML

/// The scene with a grant. It uses the agent of the scene before.
extension DemoStory {
    private static let jobs: ResourceKind = ResourceKind(group: "batch", version: "v1", kind: "Job", plural: "jobs")

    mutating func granted() async throws {
        report.scene("One approval gives an agent 16 GPUs and 300 USD until tomorrow")
        try await apply("grant", in: "agents", as: .agent)
        let task = GuardedReference(kind: AgentTask.kind, name: "sweep")
        try await expectState(task, in: Self.shop, "AwaitingApproval", "the grant needs one approval")
        try await answer(.approve, task, in: Self.shop, as: .alice, because: "the sweep for Friday")
        try await expectState(task, in: Self.shop, "Applying", "the grant is admitted")
        for _ in 1...2 {
            let refusal: String? = await startExperiment()
            report.check(
                "a Job with a random name and 8 GPUs starts without approval", refusal == nil, found: refusal ?? "")
        }
        let third: String? = await startExperiment()
        report.check(
            "a third Job would exceed the 16 GPUs, and is denied", third?.contains("24 GPUs") == true,
            found: third ?? "it was allowed")
        report.command("interlock grant revoke sweep -n shop -m \"wrong data set\"", as: DemoUser.alice.rawValue)
        _ = try await stage.session(of: .alice).inNamespace(Self.shop).revokeGrant(
            task.name, because: "wrong data set", limit: .seconds(30))
        try await expectState(task, in: Self.shop, "Succeeded", "the grant has ended")
        let jobs: [JSONValue] = try await stage.admin.client.listAll(Self.jobs, namespace: Self.shop).objects
        let suspended: Int = jobs.count { $0[path: "spec", "suspend"] == true }
        report.check("Interlock has suspended both Jobs", suspended == 2, found: "\(suspended) of \(jobs.count)")
        try await showMessage(task, in: Self.shop)
    }

    /// Nil if the API server stores the Job.
    private func startExperiment() async -> String? {
        report.command("kubectl create -f examples/agents/experiment.yaml", as: DemoUser.agent.rawValue)
        do {
            let text: String = try EmbeddedFiles.text(of: "examples/agents/experiment.yaml")
            for document in try YAMLParser.documents(in: text, source: "experiment") {
                _ = try await stage.session(of: .agent).client.create(
                    Self.jobs, namespace: Self.shop, object: document.value)
            }
            return nil
        } catch {
            return (error as? APIError)?.status?.message ?? "\(error)"
        }
    }
}
