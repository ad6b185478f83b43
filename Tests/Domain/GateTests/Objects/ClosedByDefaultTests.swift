import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("What no table lists is High, and what acts on another object counts as its change")
struct ClosedByDefaultTests {
    private static let deployment = TargetKind(group: "apps", name: "Deployment")
    private static let scaler = TargetKind(group: "autoscaling", name: "HorizontalPodAutoscaler")
    private static let ray = TargetKind(group: "ray.io", name: "RayCluster")
    private static let cronJob = TargetKind(group: "batch", name: "CronJob")

    private func assess(
        _ changes: TargetChange..., task: JSONValue? = nil, _ edit: (inout GuardPolicySpec) -> Void = { _ in }
    ) -> Assessment {
        let policy = Fixture.policy { spec in
            spec.match.kinds = [.job, .configMap, .gpuNodePool, Self.deployment, Self.scaler, Self.ray, Self.cronJob]
            spec.bounds = PolicyBounds()
            edit(&spec)
        }
        let all =
            changes
            + changes.flatMap { one in ActedTarget.all(of: one, .builtIn).map { $0.change(by: one, live: nil) } }
        return Gate.assess(Fixture.request(all) { $0.task = task }, in: Fixture.context([policy]))
    }

    private static func change(_ kind: TargetKind, _ before: JSONValue?, _ after: JSONValue, name: String = "t")
        -> TargetChange
    {
        TargetChange(
            name: "c", kind: kind, target: name, targetUID: before.map { _ in "u" }, before: before, after: after)
    }

    private static func job(pod: JSONValue = [:], container: JSONValue = [:]) -> TargetChange {
        let main: JSONValue = ["name": "main", "image": "x"]
        let spec: JSONValue = ["containers": [main.merging(patch: container)]]
        return TargetChange(
            name: "c", kind: .job, target: "t", operation: .run, before: nil,
            after: ["template": ["spec": spec.merging(patch: pod)]])
    }

    static let unlisted: [(TargetChange, String)] = [
        (job(pod: ["addedNextYear": true]), "/spec/template/spec/addedNextYear"),
        (job(pod: ["nodeName": "control-1"]), "/spec/template/spec/nodeName"),
        (job(pod: ["tolerations": [["operator": "Exists"]]]), "/spec/template/spec/tolerations/0/operator"),
        (
            job(pod: ["volumes": [["name": "v", "nfs": ["server": "files"]]]]),
            "/spec/template/spec/volumes/[name=v]/nfs/server"
        ),
        (
            job(container: ["resources": ["limits": ["example.com/kvm": 1]]]),
            "/spec/template/spec/containers/[name=main]/resources/limits/example.com~1kvm"
        ),
        (
            job(container: ["securityContext": ["runAsUser": 0]]),
            "/spec/template/spec/containers/[name=main]/securityContext/runAsUser"
        ),
        (change(cronJob, ["schedule": "0 3 * * *"], ["schedule": "* * * * *"]), "/spec/schedule"),
        (
            change(
                cronJob, ["jobTemplate": ["spec": ["parallelism": 1]]], ["jobTemplate": ["spec": ["parallelism": 9]]]),
            "/spec/jobTemplate/spec/parallelism"
        ),
        (change(ray, ["replicas": 1], ["replicas": 2]), "/spec/replicas"),
        (change(deployment, ["paused": false], ["paused": true]), "/spec/paused"),
        (change(.configMap, ["a": "1"], ["a": "2"], name: "billing-agent"), "/data/a"),
    ]

    @Test("a field that is not listed makes the plan High, and the plan names it", arguments: unlisted)
    func named(change: TargetChange, field: String) {
        let plan = assess(change).plan
        #expect(plan.impact == .high)
        #expect(plan.changes.first?.unlisted == [field])
    }

    @Test("an ordinary Job with GPUs, a ConfigMap and a strict security context is Medium")
    func ordinary() {
        let job = Self.job(
            pod: [
                "volumes": [["name": "a", "emptyDir": [:]], ["name": "b", "configMap": ["name": "settings"]]],
                "tolerations": [["key": "nvidia.com/gpu", "operator": "Exists"]], "nodeSelector": ["a/b": "c"],
                "securityContext": ["runAsNonRoot": true, "seccompProfile": ["type": "RuntimeDefault"]],
            ],
            container: [
                "command": ["run"], "env": [["name": "A", "value": "b"]],
                "resources": ["limits": ["nvidia.com/gpu": 1]],
                "securityContext": ["allowPrivilegeEscalation": false, "capabilities": ["drop": ["ALL"]]],
            ])
        #expect(assess(job).plan.changes.map(\.unlisted) == [[]])
        #expect(assess(job).plan.impact == .medium)
    }

    @Test("images and service accounts are bounded wherever a kind has its pods")
    func nested() {
        let pod: JSONValue = [
            "serviceAccountName": "", "serviceAccount": "deployer", "containers": [["image": "evil/x"]],
        ]
        let assessment = assess(Self.change(Self.ray, nil, ["workerGroupSpecs": [["template": ["spec": pod]]]])) {
            $0.bounds?.images = NameBounds(allow: ["good/*"])
            $0.bounds?.serviceAccounts = NameBounds(deny: ["admin"])
        }
        #expect(assessment.ruleNames == ["baseline/serviceAccounts", "guard/images"])
    }

    private static func scaling(_ apiVersion: String, _ kind: String, upTo most: Int) -> JSONValue {
        [
            "maxReplicas": most.json,
            "scaleTargetRef": ["apiVersion": .string(apiVersion), "kind": .string(kind), "name": "x"],
        ]
    }

    @Test(
        "no task scales machines or pools through an autoscaler, nor turns one away from them",
        arguments: [("cluster.x-k8s.io/v1beta2", "MachinePool"), ("interlock.dev/v1alpha1", "GPUNodePool")])
    func machines(apiVersion: String, kind: String) {
        let (web, machines) = (Self.scaling("apps/v1", "Deployment", upTo: 4), Self.scaling(apiVersion, kind, upTo: 4))
        for change in [Self.change(Self.scaler, web, machines), Self.change(Self.scaler, machines, web)] {
            #expect(assess(change).messages(of: "baseline/kind").first?.contains("acts on \(kind) x") == true)
        }
    }

    @Test("the rules for a Deployment count for the maximum of its autoscaler")
    func target() {
        func assessed(upTo most: Int, kind: String = "Deployment") -> Assessment {
            let change = Self.change(
                Self.scaler, Self.scaling("apps/v1", kind, upTo: 4), Self.scaling("apps/v1", kind, upTo: most))
            return assess(change) { spec in
                var rule = RuleValidation()
                rule.name = "small"
                rule.expression = "object.kind != 'Deployment' || object.spec.replicas <= 10"
                spec.rules = PolicyRules()
                spec.rules?.validations = [rule]
            }
        }
        #expect(assessed(upTo: 10).verdict.decision == .allow)
        #expect(
            assessed(upTo: 10).plan.changes.last?.effect == "up to 4 → 10 replicas, through HorizontalPodAutoscaler t")
        #expect(assessed(upTo: 11).ruleNames == ["guard/small"])
        #expect(assessed(upTo: 5, kind: "StatefulSet").ruleNames == ["baseline/kind"])
    }

    @Test(
        "no task creates what the runtime of a later agent would mount", arguments: ["next-agent", "next-0a1b2c3d4e"])
    func delivery(name: String) {
        #expect(assess(Self.change(.configMap, nil, ["enabled": "true"], name: name)).ruleNames == ["baseline/kind"])
    }

    @Test("a sandbox is in the plan, and needs a policy that lists its warm pool")
    func sandbox() {
        let (change, task): (TargetChange, JSONValue) = (
            Fixture.change(to: Fixture.pool()), ["spec": ["sandbox": ["warmPool": "big"]]]
        )
        #expect(assess(change, task: task).ruleNames == ["baseline/warmPools"])
        #expect(
            assess(change, task: task) { $0.bounds?.warmPools = NameBounds(allow: ["small"]) }.ruleNames == [
                "guard/warmPools"
            ])
        let allowed = assess(change, task: task) { $0.bounds?.warmPools = NameBounds(allow: ["big"]) }
        #expect(allowed.verdict.decision == .allow && allowed.plan.impact == .medium)
        #expect(allowed.plan.changes.last?.effect == "a sandbox from warm pool big")
    }
}
