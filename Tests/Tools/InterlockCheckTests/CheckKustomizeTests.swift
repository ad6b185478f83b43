import Gate
import InterlockAPI
import Testing

@testable import InterlockCheck
@testable import ToolFixtures

@Suite("A check of a kustomize repository against its base")
struct CheckKustomizeTests {
    private typealias Files = [String: String]

    private static let matches = ["namespaces: [shop], kinds: [Deployment.apps]", "kinds: [Deployment.apps]"]
    private static let plain: Files = [
        "kustomization.yaml": "namespace: shop\nresources: [web.yaml]\n", "web.yaml": deployment(replicas: 1),
        "settings.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {level: info}}",
    ]
    private static let overlay = plain.merging(["x/web.yaml": deployment(replicas: 2), "x/hpa.yaml": autoscaler(2)]) {
        $1
    }

    private static func deployment(replicas: Int) -> String {
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: \(replicas)
          template: {spec: {containers: [{name: main, image: a, resources: {limits: {nvidia.com/gpu: 1}}}]}}
        """
    }

    private static func autoscaler(_ maximum: Int) -> String {
        """
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: web}
        spec: {maxReplicas: \(maximum), scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
        """
    }

    private func report(_ base: Files, changing changes: Files = [:], match: String = matches[0]) -> CheckReport {
        func texts(_ files: Files, in folder: String) -> [SourceText] {
            files.sorted(by: <).map { CheckFixture.text($1, name: "\(folder)/\($0)", isNamed: false) }
        }
        let policy = """
            apiVersion: interlock.dev/v1alpha1
            kind: GuardPolicy
            metadata: {name: shop}
            spec: {match: {\(match)}, bounds: {maxGPUs: 16}}
            """
        var input = CheckFixture.input([], policies: [policy, CheckFixture.prices])
        input.subjects = texts(base.merging(changes) { $1 }, in: "deploy")
        input.base = texts(base, in: ".base/deploy")
        return input.report(CheckFixture.settings { $0.isNamespaceAssumed = true })
    }

    @Test("passes if no workload has changed", arguments: matches)
    func unchanged(match: String) {
        let settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {level: debug}}"
        for files in [Self.plain, Self.overlay] {
            #expect(report(files, match: match).answer == .allowed)
            #expect(report(files, changing: ["settings.yaml": settings], match: match).answer == .allowed)
        }
    }

    @Test("accepts a copy of the base as its policies, and still sees what has changed")
    func deployedPolicies() {
        let policy = """
            apiVersion: interlock.dev/v1alpha1
            kind: GuardPolicy
            metadata: {name: shop}
            spec: {match: {kinds: [Deployment.apps]}, bounds: {maxGPUs: 16}}
            """
        let base = [policy, CheckFixture.prices, Self.deployment(replicas: 1)]
        func check(_ files: [String]) -> CheckReport {
            var input = CheckFixture.input(files, policies: base)
            input.base = input.policies
            return input.report(CheckFixture.settings())
        }
        #expect(check(base).answer == .allowed)
        #expect(check([policy, Self.deployment(replicas: 99)]).answer == .denied)
        #expect(check([policy]).changes.map { $0.request?.changes.first?.operation } == [.delete])
        #expect(check([policy.replacing("16", with: "99"), Self.deployment(replicas: 99)]).answer == .denied)
        #expect(check([policy.replacing("16", with: "99"), Self.deployment(replicas: 1)]).answer == .allowed)
        #expect(check([policy.replacing("16", with: "9"), policy.replacing("16", with: "8")]).answer == .invalid)
    }

    @Test("applies a policy as the overlay of the base has patched it", arguments: [4, 32])
    func patchedPolicy(limit: Int) {
        func policy(_ limit: Int) -> String {
            """
            {apiVersion: interlock.dev/v1alpha1, kind: GuardPolicy, metadata: {name: shop},
              spec: {match: {kinds: [Deployment.apps]}, bounds: {maxGPUs: \(limit)}}}
            """
        }
        func check(replicas: Int, under own: Int) -> CheckReport {
            var input = CheckFixture.input(
                [policy(own), Self.deployment(replicas: replicas)], policies: [policy(16), CheckFixture.prices])
            input.base = CheckFixture.input([policy(limit), Self.deployment(replicas: 1)], policies: []).subjects
            return input.report(CheckFixture.settings())
        }
        #expect(check(replicas: 1, under: limit).answer == .allowed)
        #expect(![.denied, .invalid].contains(check(replicas: limit, under: limit).answer))
        #expect(check(replicas: limit + 1, under: limit).answer == .denied)
        #expect(check(replicas: limit + 1, under: 99).answer == .denied)
    }

    @Test("checks a workload although an unchanged task names it")
    func unchangedTask() {
        let task = """
            apiVersion: interlock.dev/v1alpha1
            kind: AgentTask
            metadata: {name: old}
            spec:
              agent: a
              objective: b
              justification: c
              changes: [{name: d, target: {apiVersion: apps/v1, kind: Deployment, name: web}, spec: {replicas: 3}}]
            """
        let change = ["web.yaml": Self.deployment(replicas: 99)]
        for base in [["task.yaml": task], ["task.yaml": task, "web.yaml": Self.deployment(replicas: 1)]] {
            #expect(report(base, changing: change, match: Self.matches[1]).answer == .denied)
        }
    }

    @Test("counts a new autoscaler once", arguments: [16, 17])
    func newAutoscaler(maximum: Int) {
        let result = report(Self.plain, changing: ["hpa.yaml": Self.autoscaler(maximum)], match: Self.matches[1])
        #expect(result.changes.count == 1 && (result.answer == .denied) == (maximum > 16))
    }

    @Test("warns of a kustomization that only the base or the policies have, and passes their unchanged patches")
    func elsewhere() {
        func texts(in folder: String) -> [SourceText] {
            [
                ("kustomization.yaml", "resources: []"), ("patch.yaml", "- {op: remove}"),
                ("policy.yaml", CheckFixture.noA100),
            ]
            .map { CheckFixture.text($1, name: "\(folder)/\($0)", isNamed: false) }
        }
        var deleted = CheckInput()
        deleted.base = texts(in: "base")
        for input in [deleted, CheckInput(policies: texts(in: "base"))] {
            #expect(input.report(CheckFixture.settings()).findings.contains { $0.rule == "check/kustomize" })
        }
        var beside = CheckInput(subjects: texts(in: "head"), policies: texts(in: "base"))
        beside.base = beside.policies
        #expect(beside.report(CheckFixture.settings()).answer == .allowed)
    }

    @Test("never passes without saying that it has not applied the kustomizations")
    func warns() {
        let transformer = "{apiVersion: builtin, kind: ReplicaCountTransformer, metadata: {name: n}}"
        for changes in [[:], ["count.yaml": transformer]] {
            let findings = report(Self.plain, changing: changes).findings
            #expect(findings.contains { $0.rule == "check/kustomize" && $0.level == .warning })
        }
    }

    @Test(
        "passes with a patch that is not a valid object, until that changes",
        arguments: [
            "- {op: replace, path: /spec/replicas, value: 2}",
            "{apiVersion: apps/v1, kind: Deployment, spec: {replicas: 2}}",
            "{apiVersion: interlock.dev/v1alpha1, kind: GPUNodePool, metadata: {name: a}, spec: {replicas: 2}}",
        ])
    func patches(patch: String) {
        let files = Self.plain.merging(["patch.yaml": patch]) { $1 }
        #expect(report(files).answer == .allowed)
        #expect(report(files, changing: ["patch.yaml": patch.replacing("2", with: "99")]).answer == .invalid)
        #expect(report(files, match: "misspelled: true").answer == .invalid)
    }

    @Test(
        "fails if a workload may have changed, and advises kustomize build",
        arguments: [
            ["web.yaml": deployment(replicas: 99)], ["x/web.yaml": deployment(replicas: 99)],
            ["y/web.yaml": deployment(replicas: 1)], ["x/hpa.yaml": autoscaler(99)],
            ["web.yaml": deployment(replicas: 2), "x/web.yaml": deployment(replicas: 1)],
            ["kustomization.yaml": "namespace: shop\nreplicas: [{name: web, count: 99}]\n"],
        ], matches)
    func changed(changes: [String: String], match: String) {
        let result = report(Self.overlay, changing: changes, match: match)
        #expect(result.answer == .invalid)
        #expect(result.findings.contains { $0.rule == "check/kustomize" })
    }
}
