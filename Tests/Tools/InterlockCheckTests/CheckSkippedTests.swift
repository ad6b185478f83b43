import Testing

@testable import InterlockCheck
@testable import ToolFixtures

@Suite("Why interlock check skips an object")
struct CheckSkippedTests {
    private static func policy(_ match: String = "namespaces: [shop], kinds: [Deployment.apps]", name: String = "gpu")
        -> String
    {
        """
        apiVersion: interlock.dev/v1alpha1
        kind: GuardPolicy
        metadata: {name: \(name)}
        spec: {match: {\(match)}, bounds: {maxGPUs: 16}}

        """
    }

    private static func workload(
        _ apiVersion: String = "apps/v1", _ kind: String = "Deployment", metadata: String = "name: a, namespace: shop"
    ) -> String {
        """
        apiVersion: \(apiVersion)
        kind: \(kind)
        metadata: {\(metadata)}
        spec:
          replicas: 30
          template: {spec: {containers: [{name: main, image: a, resources: {limits: {nvidia.com/gpu: 8}}}]}}

        """
    }

    /// - Parameter namespace: as with `-n`.
    private func report(_ text: String, _ policies: [String] = [policy()], namespace: String? = nil) -> CheckReport {
        CheckFixture.input([text], policies: policies + [CheckFixture.prices]).report(
            CheckFixture.settings { ($0.namespace, $0.isNamespaceAssumed) = (namespace ?? "default", namespace == nil) }
        )
    }

    private func messages(_ report: CheckReport, _ level: CheckFinding.Level) -> [String] {
        report.findings.filter { $0.level == level }.map(\.message)
    }

    @Test(
        "a workload without a namespace fails, unless -n names one", arguments: ["name: a", "name: a, namespace: ''"])
    func missingNamespace(metadata: String) {
        let workload = Self.workload(metadata: metadata)
        #expect(
            messages(report(workload), .invalid) == [
                "Deployment a was not checked: it has no namespace, and policy gpu does not cover the assumed namespace default; specify its namespace with -n"
            ])
        #expect(report(workload, namespace: "shop").answer == .denied)
        let elsewhere = report(workload, namespace: "default")
        #expect(elsewhere.answer == .allowed)
        #expect(messages(elsewhere, .note).contains { $0.contains("covers namespace default: Deployment") })
        #expect(report(workload, [Self.policy("kinds: [Deployment.apps]")]).answer == .denied)
    }

    @Test("an object that is checked in the assumed namespace names the policies that it escapes there")
    func escaped() {
        let policies = [Self.policy("namespaces: [shop]"), Self.policy("kinds: [Deployment.apps]", name: "all")]
        let pool = CheckFixture.pool().replacing(", namespace: dev", with: "")
        for text in [Self.workload(metadata: "name: a"), pool] {
            #expect(messages(report(text, policies), .warning).contains { $0.contains("policy gpu does not cover") })
            #expect(messages(report(text, policies, namespace: "default"), .warning).isEmpty)
        }
    }

    @Test(
        "a misspelled kind or a missing name fails",
        arguments: [
            (workload("apps/v1", "deployment"), "did you mean Deployment.apps?"),
            (workload("apps/v1", "Deploymnet"), "did you mean Deployment.apps?"),
            (workload("app/v1"), "did you mean Deployment.apps?"), (workload("v1"), "did you mean Deployment.apps?"),
            (workload("batch/v1", "Jbo"), "did you mean CronJob.batch or Job.batch?"),
            (workload("kubeflow.org/v1", "PytorchJob"), "did you mean PyTorchJob.kubeflow.org?"),
            (workload(metadata: "name: '', namespace: shop"), "metadata.name: is required"),
        ])
    func misspelled(text: String, expected: String) {
        #expect(messages(report(text), .invalid).map { $0.hasSuffix(expected) } == [true], "\(report(text).findings)")
    }

    @Test("a misspelled kind in a policy fails the workloads that it was meant for")
    func misspelledPolicy() {
        let policies = [Self.policy("kinds: [Deployments.apps]")]
        #expect(messages(report(Self.workload(), policies), .invalid).map { $0.contains("Deployments.apps") } == [true])
        let pool = report(CheckFixture.pool(), policies)
        #expect(pool.answer != .invalid && pool.findings.contains { $0.rule == "gpu/kinds" && $0.level == .warning })
    }

    @Test(
        "other kinds with similar names are skipped with their reason",
        arguments: [
            ("v1", "Service", "Interlock does not govern them"),
            ("apps/v1", "ControllerRevision", "Interlock does not govern them"),
            ("example.com/v1", "Deployment", "Interlock does not govern them"),
            ("gateway.networking.k8s.io/v1", "TLSRoute", "Interlock does not govern them"),
            ("apps/v1", "StatefulSet", "no policy names their kind"),
        ])
    func skipped(apiVersion: String, kind: String, reason: String) {
        let report = report(
            "{apiVersion: \(apiVersion), kind: \(kind), metadata: {name: a}}",
            [Self.policy("namespaces: [shop], kinds: [Deployment.apps, TCPRoute.gateway.networking.k8s.io]")])
        #expect(report.answer == .allowed)
        #expect(messages(report, .note).contains("1 object skipped because \(reason): \(kind)"), "\(report.findings)")
    }
}
