import InterlockAPI
import JSON
import Testing

@testable import InterlockCheck
@testable import ToolFixtures

@Suite("interlock check over kinds that it cannot count, and over autoscalers")
struct CheckUncountedTests {
    private static let limited: String = "{match: {kinds: [Deployment.apps]}, bounds: {maxGPUs: 24}}"

    private static func object(_ body: String, kind: String = "Engine", group: String = "example.com") -> String {
        "apiVersion: \(group)/v1\nkind: \(kind)\nmetadata: {name: llm, namespace: dev}\n\(body)\n---\n"
    }

    private func report(_ head: String, base: String? = nil, policy: String = limited, allowsUnknown: Bool = false)
        -> CheckReport
    {
        let text = "apiVersion: interlock.dev/v1alpha1\nkind: GuardPolicy\nmetadata: {name: gpus}\nspec: \(policy)\n"
        var input = CheckFixture.input([head], policies: [text, CheckFixture.prices])
        input.base = base.map { [CheckFixture.text($0, name: "base.yaml")] }
        return input.report(CheckFixture.settings { $0.allowsUnknown = allowsUnknown })
    }

    private func levels(_ report: CheckReport) -> [CheckFinding.Level] {
        report.findings.filter { $0.rule == "check/uncounted" }.map(\.level)
    }

    @Test(
        "a GPU request in a kind without a definition is denied under a limit, with its kind and field",
        arguments: [
            (
                "spec: {roles: [{resources: {limits: {nvidia.com/gpu: 1}}}]}",
                "spec.roles[0].resources.limits.nvidia.com/gpu"
            ),
            ("spec: {resources: {requests: {google.com/tpu: '4'}}}", "spec.resources.requests.google.com/tpu"),
            ("spec: {worker: {resources: {limits: {gpu: '2'}}}}", "spec.worker.resources.limits.gpu"),
            ("spec: {executor: {gpu: {name: x, quantity: 1}}}", "spec.executor.gpu"),
            ("spec: {gpusPerNode: 8}", "spec.gpusPerNode"),
            ("spec: {pod: {resourceClaims: [{name: cards}]}}", "spec.pod.resourceClaims"),
            ("spec: {resourceProfile: 'nvidia-gpu-h100:2'}", "spec.resourceProfile"),
            ("resource: {count: 2, instanceType: Standard_NC48ads_A100_v4}", "resource.instanceType"),
        ])
    func denied(body: String, field: String) throws {
        let report = report(Self.object(body))
        let finding = try #require(report.findings.first { $0.rule == "check/uncounted" })
        #expect(report.answer == .denied && finding.place.line == 4)
        #expect(finding.message.hasPrefix("Engine.example.com requests GPUs in \(field), but"))
        #expect(CheckDocument.json(report)[path: "summary", "denied"] == 1)
        #expect(SARIFDocument.json(report).text().contains("check/uncounted"))
        #expect(!report.remarks.contains { $0.rule == "manifest/passed-over" })
    }

    @Test("labels, zero counts, and kinds that only limit or describe GPUs are not requests")
    func quiet() {
        let limits = "spec: {resources: {limits: {nvidia.com/gpu: 8}}}"
        for object in [
            Self.object("spec: {nodeSelector: {gpu: '1'}, gpus: 0, gpu: true, tolerations: [{key: nvidia.com/gpu}]}"),
            Self.object("spec: {instanceType: m5.large, resources: {limits: {nvidia.com/gpu: '0', rdma/ib: 1}}}"),
            Self.object(limits, kind: "ServingRuntime"), Self.object(limits, kind: "ElasticQuota"),
        ] {
            #expect(levels(report(object)) == [], "\(object)")
        }
    }

    @Test("it only warns where no enforced limit covers workloads, or the kind can be counted")
    func warned() {
        let engine = Self.object("spec: {gpus: 8}")
        for policy in [
            "{match: {kinds: [GPUNodePool]}, bounds: {maxGPUs: 24}}", "{match: {kinds: [Deployment.apps]}}",
            "{match: {namespaces: [prod]}, bounds: {maxGPUs: 24}}", "{enforcement: Warn, bounds: {maxGPUs: 24}}",
        ] {
            let report = report(engine, policy: policy)
            #expect(levels(report) == [.warning] && report.exitCode == nil, "\(policy)")
        }
        #expect(levels(report(engine, policy: "{bounds: {maxGPUs: 24}}")) == [.denied])
        #expect(levels(report(engine, allowsUnknown: true)) == [.warning])
        #expect(levels(report(Self.workload(kind: "StatefulSet"))) == [.warning])
        #expect(
            levels(report(engine, policy: "{bounds: {maxGPUs: 24}, workloadKinds: [{kind: Engine.example.com}]}")) == []
        )
    }

    @Test("against a base, only an object that may have grown is reported")
    func base() {
        func engine(_ replicas: Int) -> String { Self.object("resource: {gpus: 8, replicas: \(replicas)}") }
        #expect([1, 2, 3].map { levels(report(engine($0), base: engine(2))) } == [[], [], [.denied]])
    }

    /// Two replicas with two GPUs each, at 1 per GPU.
    private static func workload(kind: String = "Deployment") -> String {
        object(
            """
            spec:
              replicas: 2
              template:
                spec:
                  nodeSelector: {cloud.google.com/gke-accelerator: nvidia-l4}
                  containers: [{name: main, image: llm, resources: {limits: {nvidia.com/gpu: 2}}}]
            """, kind: kind, group: "apps")
    }

    @Test("KEDA's paused-replicas has a price, and so has its removal")
    func paused() {
        func files(_ count: Int?) -> String {
            let annotations = count.map { "autoscaling.keda.sh/paused-replicas: '\($0)'" } ?? ""
            let spec = "spec: {scaleTargetRef: {name: llm}, minReplicaCount: 2, maxReplicaCount: 4}"
            return Self.workload()
                + Self.object(spec, kind: "ScaledObject", group: "keda.sh")
                .replacing("namespace: dev", with: "namespace: dev, annotations: {\(annotations)}")
        }
        let pinned = report(files(30), base: files(nil))
        #expect(pinned.findings.filter { $0.level == .denied }.map(\.rule) == ["gpus/maxGPUs"])
        #expect(pinned.changes.map(\.plan?.cost?.hourlyDelta) == [Money(56)])
        #expect(report(files(nil), base: files(2)).changes.map(\.plan?.cost?.hourlyDelta) == [Money(4)])
    }

    @Test("an autoscaler without a definition cannot be added or raised under a limit")
    func undefined() {
        func files(_ most: Int) -> String {
            Self.workload() + Self.object("spec: {scaleTargetRef: {name: llm}, maxReplicas: \(most)}", kind: "Scaler")
        }
        #expect(report(files(40)).answer == .denied)
        #expect(report(files(40), base: files(4)).answer == .denied)
        #expect(report(files(4), base: files(4)).answer == .allowed)
        let scaled = files(4).replacing("replicas: 2", with: "replicas: 40")
        #expect(report(scaled, base: files(4)).answer == .denied)
    }
}
