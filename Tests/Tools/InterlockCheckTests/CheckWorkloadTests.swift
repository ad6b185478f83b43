import InterlockAPI
import Testing

@testable import InterlockCheck
@testable import ToolFixtures

@Suite("interlock check over workloads, and tasks that change them")
struct CheckWorkloadTests {
    private static let policy = """
        apiVersion: interlock.dev/v1alpha1
        kind: GuardPolicy
        metadata: {name: serving}
        spec:
          match: {kinds: [StatefulSet.apps, Notebook.kubeflow.org]}
          bounds: {maxGPUs: 12}

        """

    private static let workload = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: rank, namespace: dev}
        spec:
          replicas: 4
          template:
            spec:
              resourceClaims: [{name: cards, resourceClaimTemplateName: pair}]
              nodeSelector: {cloud.google.com/gke-accelerator: nvidia-l4}
              containers: [{name: main, image: rank}]
        ---
        apiVersion: resource.k8s.io/v1
        kind: ResourceClaimTemplate
        metadata: {name: pair, namespace: dev}
        spec: {spec: {devices: {requests: [{name: two, exactly: {deviceClassName: gpu.nvidia.com, count: 2}}]}}}
        ---

        """

    private func report(replicas: Int, with objects: String = workload) -> CheckReport {
        let task = CheckTaskTests.task(
            "{name: more, target: {apiVersion: apps/v1, kind: StatefulSet, name: rank}, spec: {replicas: \(replicas)}}")
        return CheckFixture.report(CheckTaskTests.agent + objects + task, policies: [Self.policy, CheckFixture.prices])
    }

    @Test("a workload in the files gives the plan its GPUs and its cost, and limits apply")
    func known() throws {
        let change = try #require(report(replicas: 5).changes.last)
        #expect(change.plan?.changes.first?.effect == "4 → 5 replicas, 8 → 10 GPUs")
        #expect(change.plan?.cost?.hourlyDelta == Money(2))
        #expect(change.answer == .allowed, "\(change.findings)")
        #expect(report(replicas: 7).findings.filter { $0.level == .denied }.map(\.rule) == ["serving/maxGPUs"])
    }

    private static func manifest(_ name: String = "rank", replicas: Int) -> String {
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: \(name), namespace: dev}
        spec:
          replicas: \(replicas)
          template:
            spec:
              nodeSelector: {cloud.google.com/gke-accelerator: nvidia-l4}
              containers: [{name: main, image: rank, resources: {limits: {nvidia.com/gpu: 2}}}]
        ---

        """
    }

    private static func scaler(_ range: ClosedRange<Int>) -> String {
        """
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: rank, namespace: dev}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: rank}
          minReplicas: \(range.lowerBound)
          maxReplicas: \(range.upperBound)

        """
    }

    private func report(_ head: String, base: String? = nil) -> CheckReport {
        var input = CheckFixture.input([head], policies: [Self.policy, CheckFixture.prices])
        input.base = base.map { [CheckFixture.text($0, name: "base.yaml")] }
        return input.report(CheckFixture.settings())
    }

    private func denials(_ report: CheckReport) -> [String] {
        report.findings.filter { $0.level == .denied }.map(\.rule)
    }

    @Test(
        "Nodes and NodePools among the files give a workload the price of the machines that it selects",
        arguments: [
            """
            apiVersion: v1
            kind: Node
            metadata: {name: a, labels: {fleet: serve, nvidia.com/gpu.product: NVIDIA-L4}}
            status: {capacity: {nvidia.com/gpu: 2}}
            """,
            """
            apiVersion: karpenter.sh/v1
            kind: NodePool
            metadata: {name: serve}
            spec:
              template:
                metadata: {labels: {fleet: serve}}
                spec: {requirements: [{key: node.kubernetes.io/instance-type, operator: In, values: [g6.12xlarge]}]}
            """,
        ])
    func machines(object: String) {
        let workload = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: rank, namespace: dev}
            spec:
              template:
                spec:
                  nodeSelector: {fleet: serve}
                  containers: [{name: main, image: rank, resources: {limits: {nvidia.com/gpu: 2}}}]
            ---

            """
        #expect(report(workload).changes.last?.plan?.cost?.hourlyDelta == Money(8))
        // A NodePool launches a whole node of four GPUs.
        #expect(
            report(workload + object).changes.last?.plan?.cost?.hourlyDelta
                == Money(object.contains("NodePool") ? 4 : 2))
    }

    @Test("a manifest of a kind that a policy names is judged, with its autoscaler, and is not reported as skipped")
    func manifests() {
        let large = report(Self.manifest(replicas: 40))
        #expect(denials(large) == ["serving/maxGPUs"])
        #expect(large.changes.map(\.plan?.cost?.hourlyDelta) == [Money(80)])
        let scaled = report(Self.manifest(replicas: 1) + Self.scaler(1...7))
        #expect(denials(scaled) == ["serving/maxGPUs"])
        #expect(!scaled.remarks.contains { $0.rule == "manifest/passed-over" })
        #expect(denials(report(Self.scaler(1...7))) == ["check/target"])
    }

    @Test("against a base, the cost is the difference, unchanged workloads count, and what is removed makes room")
    func base() {
        let other = Self.manifest("other", replicas: 3)
        let base = other + Self.manifest(replicas: 2)
        let grown = report(other + Self.manifest(replicas: 3), base: base)
        #expect(grown.changes.map(\.plan?.cost?.hourlyDelta) == [Money(2)])
        #expect(grown.unchanged == 1 && denials(grown).isEmpty)
        #expect(denials(report(other + Self.manifest(replicas: 4), base: base)) == ["serving/maxGPUs"])
        let moved = report(Self.manifest(replicas: 6), base: base)
        #expect(moved.changes.map(\.plan?.cost?.hourlyDelta) == [Money(-6), Money(8)])
        #expect(denials(moved).isEmpty)
    }

    @Test(
        "against a base, a change of only the autoscaler has a cost", arguments: [(2...6, 4), (4...4, 4), (2...3, -2)])
    func autoscaler(range: ClosedRange<Int>, delta: Int64) {
        let workload = Self.manifest(replicas: 2)
        let changed = report(workload + Self.scaler(range), base: workload + Self.scaler(2...4))
        #expect(changed.changes.map(\.plan?.cost?.hourlyDelta) == [Money(delta)])
    }

    @Test("no manifest escapes the check by a generated name, or by the name of another one")
    func names() {
        let generated = Self.manifest(replicas: 4).replacing("{name: rank,", with: "{generateName: rank-,")
        #expect(denials(report(generated + generated)) == ["serving/maxGPUs"])
        let twice = report(Self.manifest(replicas: 1) + Self.manifest(replicas: 40))
        #expect(twice.findings.contains { $0.rule == "manifest/duplicate" && $0.level == .invalid })
    }

    @Test("against a base, removing the annotation that stops a workload is an increase")
    func annotation() {
        func notebook(_ annotations: String) -> String {
            """
            apiVersion: kubeflow.org/v1
            kind: Notebook
            metadata: {name: lab, namespace: dev, annotations: {\(annotations)}}
            spec: {template: {spec: {containers: [{name: lab, resources: {limits: {nvidia.com/gpu: 16}}}]}}}

            """
        }
        #expect(
            denials(report(notebook(""), base: notebook("kubeflow-resource-stopped: today"))) == ["serving/maxGPUs"])
        #expect(report(notebook("note: a"), base: notebook("")).unchanged == 1)
    }

    @Test("under a limit on GPUs, a workload that is in no file is unknown")
    func missing() {
        #expect(report(replicas: 5, with: "").findings.filter { $0.level == .denied }.map(\.rule) == ["check/target"])
    }
}
