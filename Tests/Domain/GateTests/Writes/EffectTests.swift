import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Effects in the live cluster")
struct EffectTests {
    private typealias World = WriteWorld

    private static let generous = """
        allow:
        - {actions: [Create, Scale, SetResources], upTo: {hourly: '50', cpus: '64', memory: 64Gi}, minReplicas: 0}
        - {actions: [Reconfigure, Label, Cleanup, Revert, Restart, SetImage, DeletePod]}
        - {actions: [Exec], commands: [ps, df ..., cat /tmp/*]}
        """

    private static func world(_ neighbors: [JSONValue] = []) throws -> World {
        var world = try World(policies: ["shop": generous])
        world.neighbors = neighbors
        return world
    }

    private static func pod(_ name: String, owner: String = "StatefulSet", _ patch: JSONValue = [:]) -> JSONValue {
        let owners: JSONValue = [["apiVersion": "apps/v1", "kind": .string(owner), "name": "db", "controller": true]]
        let metadata: JSONValue = [
            "name": .string(name), "uid": .string(name), "labels": ["app": "web"], "ownerReferences": owners,
        ]
        return World.object(
            "Pod",
            [
                "metadata": metadata,
                "spec": [
                    "nodeName": "a", "containers": [["name": "web", "envFrom": [["configMapRef": ["name": "web"]]]]],
                ],
                "status": ["phase": "Running", "conditions": [["type": "Ready", "status": "True"]]],
            ]
        ).merging(patch: patch)
    }

    private static func set(_ replicas: Int, gpus: Int = 0, _ spec: JSONValue = [:]) -> JSONValue {
        let container: JSONValue = gpus == 0 ? [:] : ["resources": ["limits": ["nvidia.com/gpu": gpus.json]]]
        return World.web(replicas: replicas, container: container, ["kind": "StatefulSet", "spec": spec])
    }

    private static func update(_ old: JSONValue, _ spec: JSONValue, ready: Int = 3) -> ObjectWrite {
        let live = old.merging(patch: ["status": ["readyReplicas": ready.json]])
        return ObjectWrite(from: live, to: live.merging(patch: ["spec": spec]))
    }

    private static let restart: JSONValue = [
        "template": ["metadata": ["annotations": ["kubectl.kubernetes.io/restartedAt": "1"]]]
    ]
    private static let service = World.object(
        "Service", ["spec": ["selector": ["app": "web"], "ports": [["port": 80]]]])
    private static let budget = World.object(
        "PodDisruptionBudget",
        ["spec": ["minAvailable": 2, "selector": ["matchLabels": ["app": "web"]]], "status": ["desiredHealthy": 2]])
    private static let job = World.object(
        "Job", in: "batch/v1",
        [
            "spec": [
                "selector": ["matchLabels": ["app": "web"]], "template": ["spec": ["containers": [["name": "a"]]]],
            ], "status": ["active": 1],
        ])

    private func expect(
        _ write: ObjectWrite, among neighbors: [JSONValue] = [], says text: String, _ impact: Impact = .high
    ) throws {
        let world = try Self.world(neighbors)
        let assessment = world.assess(write)
        #expect(assessment.verdict.decision == .requireApproval && assessment.plan.impact == impact, "\(text)")
        #expect(world.explain(write).changes[0].detail.contains(text))
    }

    @Test("a scale-down names the volumes that it deletes")
    func claims() throws {
        var spec: JSONValue = ["volumeClaimTemplates": [["metadata": ["name": "data"]]]]
        #expect(try Self.world().decide(Self.update(Self.set(3, spec), ["replicas": 1])) == .allow)
        spec["persistentVolumeClaimRetentionPolicy"] = ["whenScaled": "Delete"]
        try expect(
            Self.update(Self.set(3, spec), ["replicas": 1]), says: "deletes the volumes data-web-1 and data-web-2",
            .destructive)
    }

    @Test(
        "an autoscaler whose minimum falls names the volumes that it can delete, even if its maximum changes nothing",
        arguments: [nil, 3] as [Int?])
    func autoscaledClaims(earlierMinimum: Int?) throws {
        let world = try World(policies: ["shop": "allow: [{actions: [Create, Scale]}]"])
        func scaler(_ least: Int) -> JSONValue {
            let target: JSONValue = ["apiVersion": "apps/v1", "kind": "StatefulSet", "name": "web"]
            return World.object(
                "HorizontalPodAutoscaler", in: "autoscaling/v2",
                ["spec": ["minReplicas": least.json, "maxReplicas": 3, "scaleTargetRef": target]])
        }
        func assess(whenScaled: JSONValue) -> Assessment {
            let live = Self.set(
                3,
                [
                    "volumeClaimTemplates": [["metadata": ["name": "data"]]],
                    "persistentVolumeClaimRetentionPolicy": ["whenScaled": whenScaled],
                ])
            var request = world.request(ObjectWrite(from: earlierMinimum.map(scaler), to: scaler(1)))
            let change = request.changes[0]
            request.changes += ActedTarget.all(of: change, .builtIn).map { $0.change(by: change, live: live) }
            return Gate.assess(request, in: world.context)
        }
        #expect(assess(whenScaled: "Retain").verdict.decision == .allow)
        let deleting = assess(whenScaled: "Delete")
        #expect(deleting.verdict.decision == .requireApproval && deleting.plan.impact == .destructive)
        #expect(
            deleting.plan.changes.flatMap(\.effects).map(\.text) == ["can delete the volumes data-web-1 and data-web-2"]
        )
    }

    @Test(
        "an autoscaler whose maximum falls names the volumes of the pods above it",
        arguments: [
            (5, 3...3, "deletes the volumes data-web-3 and data-web-4"), (6, 3...5, nil),
            (5, 2...2, "deletes the volumes data-web-2, data-web-3 and data-web-4"),
            (5, 2...4, "can delete the volumes data-web-2 and data-web-4"),
            (6, 3...4, "can delete the volumes data-web-4 and data-web-5"),
        ] as [(Int, ClosedRange<Int>, String?)])
    func lowerMaximum(earlier: Int, range: ClosedRange<Int>, loss: String?) throws {
        let world = try World(policies: ["shop": "allow: [{actions: [Scale]}]"])
        func scaler(_ least: Int, _ most: Int) -> JSONValue {
            let target: JSONValue = ["apiVersion": "apps/v1", "kind": "StatefulSet", "name": "web"]
            return World.object(
                "HorizontalPodAutoscaler", in: "autoscaling/v2",
                ["spec": ["minReplicas": least.json, "maxReplicas": most.json, "scaleTargetRef": target]])
        }
        let live = Self.set(
            5,
            [
                "volumeClaimTemplates": [["metadata": ["name": "data"]]],
                "persistentVolumeClaimRetentionPolicy": ["whenScaled": "Delete"],
            ])
        var request = world.request(
            ObjectWrite(from: scaler(3, earlier), to: scaler(range.lowerBound, range.upperBound)))
        let change = request.changes[0]
        request.changes += ActedTarget.all(of: change, .builtIn).map { $0.change(by: change, live: live) }
        let assessment = Gate.assess(request, in: world.context)
        #expect(assessment.plan.changes.flatMap(\.effects).first?.text == loss)
        #expect(assessment.verdict.decision == (loss == nil ? .allow : .requireApproval))
    }

    @Test(
        "Reconfigure covers no setting that makes Kubernetes delete Jobs or revisions",
        arguments: [
            ("CronJob", "successfulJobsHistoryLimit", 3, 0), ("CronJob", "failedJobsHistoryLimit", 1, 0),
            ("CronJob", "concurrencyPolicy", "Forbid", "Replace"), ("Deployment", "revisionHistoryLimit", 10, 0),
        ] as [(String, String, JSONValue, JSONValue)])
    func deletingSettings(kind: String, field: String, keeping: JSONValue, deleting: JSONValue) throws {
        let world = try World(policies: ["shop": "allow: [{actions: [Reconfigure]}]"])
        func object(_ value: JSONValue) -> JSONValue {
            let template: JSONValue = ["template": ["spec": ["containers": [["name": "web", "image": "web:1"]]]]]
            let rest: JSONValue =
                kind == "CronJob" ? ["schedule": "0 1 * * *", "jobTemplate": ["spec": template]] : template
            return World.object(
                kind, in: kind == "CronJob" ? "batch/v1" : "apps/v1",
                ["spec": rest.merging(patch: .object([field: value]))])
        }
        #expect(world.decide(ObjectWrite(from: object(keeping), to: object(deleting))) == .requireApproval)
        #expect(world.decide(ObjectWrite(from: object(deleting), to: object(keeping))) == .allow)
    }

    @Test("a pod may be deleted within its disruption budget, and not as the last one")
    func pods() throws {
        let (pods, write) = (["a", "b", "c"].map { Self.pod($0) }, ObjectWrite(deleting: Self.pod("a")))
        #expect(try Self.world(pods + [Self.budget]).decide(write) == .allow)
        let leaving = Self.pod("c", ["metadata": ["deletionTimestamp": "2026-01-01T00:00:00Z"]])
        try expect(
            write, among: [pods[0], pods[1], leaving, Self.budget],
            says: "1 ready pod where PodDisruptionBudget web requires 2")
        try expect(write, among: [pods[0]], says: "the last ready pod")
        let labelled = Self.set(3, ["template": ["metadata": ["labels": ["app": "web"]]]])
        try expect(Self.update(labelled, ["replicas": 1]), among: pods + [Self.budget], says: "PodDisruptionBudget web")
    }

    @Test("the deletions of one request, and of concurrent ones, count together")
    func severalPods() throws {
        let pods = ["a", "b"].map { Self.pod($0) }
        let world = try Self.world(pods)
        let (first, second) = (
            world.request(ObjectWrite(deleting: pods[0])), world.request(ObjectWrite(deleting: pods[1]))
        )
        var both = first
        both.changes += second.changes
        both.changes[1].name = "second"
        let later = second.addingUpTransitions(
            after: first.addingUpTransitions(under: world.policies).transitions, under: world.policies
        )
        .request
        #expect(
            [second, both, later].map { Gate.assess($0, in: world.context).verdict.decision } == [
                .allow, .requireApproval, .requireApproval,
            ])
    }

    @Test("a key of a ConfigMap may be changed but not removed, and the summary names its users")
    func keys() throws {
        let old = World.object("ConfigMap", ["data": ["PORT": "1"]])
        let emptied = ObjectWrite(from: old, to: World.object("ConfigMap", [:]))
        try expect(emptied, says: "removes the key PORT", .destructive)
        #expect(
            try Self.world([Self.pod("a")]).decide(
                ObjectWrite(from: old, to: old.merging(patch: ["data": ["PORT": "2"]]))) == .allow)
        try expect(
            emptied, among: [Self.pod("a")], says: "removes the key PORT, in use by StatefulSet db", .destructive)
    }

    @Test(
        "a new value gets the verdict of the restart that a reloader makes for it",
        arguments: [
            ("reloader.stakater.com/auto", "true", true), ("reloader.stakater.com/auto", "false", false),
            ("wave.pusher.com/update-on-config-change", "true", true),
            ("configmap.reloader.stakater.com/reload", "other, web", true),
            ("configmap.reloader.stakater.com/reload", "w.*", true),
            ("configmap.reloader.stakater.com/reload", "other", false),
            ("configmap.reloader.stakater.com/reload", "conf-.*", false),
            ("configmap.reloader.stakater.com/reload", "w(", true),
        ])
    func reloads(annotation: String, value: String, isRestarted: Bool) throws {
        let old = World.object("ConfigMap", ["data": ["PORT": "1"]])
        let write = ObjectWrite(from: old, to: old.merging(patch: ["data": ["PORT": "2"]]))
        func set(_ replicas: Int) -> JSONValue {
            World.web(
                replicas: replicas, container: ["envFrom": [["configMapRef": ["name": "web"]]]],
                [
                    "kind": "StatefulSet", "metadata": ["annotations": .object([annotation: .string(value)])],
                    "status": ["readyReplicas": replicas.json],
                ])
        }
        #expect(try Self.world([set(3)]).decide(write) == .allow)
        if isRestarted {
            try expect(
                write, among: [set(1)], says: "lets a reloader restart StatefulSet web, which stops its only ready pod")
        } else {
            #expect(try Self.world([set(1)]).decide(write) == .allow)
        }
    }

    @Test("a rolling update loses nothing, unlike Recreate or the restart of a run on GPUs")
    func rollouts() throws {
        #expect(try Self.world().decide(Self.update(World.web(), Self.restart)) == .allow)
        let recreated = World.web(["spec": ["strategy": ["type": "Recreate"]]])
        try expect(Self.update(recreated, Self.restart), says: "stops its 3 ready pods before a new one is ready")
        #expect(try Self.world().decide(Self.update(recreated, Self.restart, ready: 0)) == .allow)
        try expect(
            Self.update(Self.set(8, gpus: 8), Self.restart, ready: 8), says: "interrupts a run on 8 pods with GPUs")
        try expect(Self.update(World.web(), ["replicas": 0]), says: "stops its 3 ready pods")
    }

    @Test("a Service may be repaired, but not turned away from ready pods or opened to the outside")
    func services() throws {
        let moved = ObjectWrite(
            from: Self.service, to: Self.service.merging(patch: ["spec": ["selector": ["app": "b"]]]))
        #expect(try Self.world().decide(moved) == .allow)
        try expect(moved, among: [Self.pod("a")], says: "takes 1 ready pod out of the Service")
        let defaults: JSONValue = [
            "type": "ClusterIP", "sessionAffinity": "None", "ipFamilies": ["IPv4"], "clusterIP": "10.0.0.1",
        ]
        let created = Self.service.merging(patch: ["spec": defaults])
        #expect(try Self.world().decide(ObjectWrite(from: nil, to: created)) == .allow)
        try expect(
            ObjectWrite(from: nil, to: created.merging(patch: ["spec": ["type": "LoadBalancer"]])),
            says: "outside the cluster")
    }

    @Test("moving a container's port away from its Service waits, as moving the Service does")
    func portNumbers() throws {
        func web(_ port: JSONValue) -> JSONValue {
            World.web(
                container: ["ports": [["containerPort": port]]],
                ["spec": ["template": ["metadata": ["labels": ["app": "web"]]]]])
        }
        let service = Self.service.merging(patch: ["spec": ["ports": [["port": 80, "targetPort": 8_080]]]])
        let serving = Self.pod("a", ["spec": ["containers": [["name": "web", "ports": [["containerPort": 8_080]]]]]])
        let away = ObjectWrite(from: web(8_080), to: web(9_090))
        try expect(away, among: [service, serving], says: "removes a port that Service web uses")
        #expect(try Self.world([service, Self.pod("a")]).decide(away) == .allow)
        #expect(try Self.world([service, serving]).decide(ObjectWrite(from: web(9_090), to: web(8_080))) == .allow)
    }

    @Test("the port of a container may be renamed unless a Service uses the name")
    func portNames() throws {
        func web(_ port: JSONValue) -> JSONValue {
            World.web(
                container: ["ports": [["name": port, "containerPort": 80]]],
                ["spec": ["template": ["metadata": ["labels": ["app": "web"]]]]])
        }
        let write = ObjectWrite(from: web("http"), to: web("api"))
        #expect(try Self.world([Self.service, Self.pod("a")]).decide(write) == .allow)
        let named = Self.service.merging(patch: ["spec": ["ports": [["port": 80, "targetPort": "http"]]]])
        let ports: JSONValue = [["name": "http", "containerPort": 80]]
        let serving = Self.pod("a", ["spec": ["containers": [["name": "web", "ports": ports]]]])
        try expect(write, among: [named, serving], says: "renames a port that Service web uses")
        // No client can use a port whose target no ready pod has.
        #expect(try Self.world([named, Self.pod("a")]).decide(write) == .allow)
        let corrected = ObjectWrite(from: named, to: Self.service)
        #expect(try Self.world([Self.pod("a")]).decide(corrected) == .allow)
        #expect(try Self.world([serving]).decide(corrected) == .allow)
        let other = Self.service.merging(patch: ["spec": ["ports": [["port": 80, "targetPort": 81]]]])
        try expect(
            ObjectWrite(from: named, to: other), among: [serving],
            says: "redirects port 80 of a Service with 1 ready pod")
    }

    @Test("a new workload passes without access, within the ceilings, and with labels that nothing selects")
    func creation() throws {
        func create(_ pod: JSONValue = [:], replicas: Int = 2, cpus: Int = 1, label: JSONValue = ["app": "web"])
            -> ObjectWrite
        {
            let container: JSONValue = ["resources": ["requests": ["cpu": cpus.json]]]
            let template: JSONValue = ["spec": ["template": ["metadata": ["labels": label]]]]
            return ObjectWrite(from: nil, to: World.web(replicas: replicas, container: container, pod: pod, template))
        }
        #expect(try Self.world([Self.service]).decide(create()) == .allow)
        try expect(create(), among: [Self.service, Self.pod("a")], says: "traffic of Service web")
        try expect(
            create(["volumes": [["name": "k", "secret": ["secretName": "pay"]]]]), says: "gives access to Secret pay")
        try expect(create(["hostPID": true]), says: "gives access to the node")
        for write in [
            create(replicas: 2_000, cpus: 90), create(label: ["azure.workload.identity/use": "true"]),
            create(["newField": 1]),
        ] {
            #expect(try Self.world().decide(write) == .requireApproval)
        }
    }

    @Test("what Interlock may not read needs a person, and without a cluster it says what it assumes")
    func unknown() throws {
        var world = try Self.world()
        let write = ObjectWrite(
            from: Self.service, to: Self.service.merging(patch: ["spec": ["selector": ["app": "b"]]]))
        world.isForbidden = true
        #expect(world.decide(write) == .requireApproval)
        world.neighbors = nil
        #expect(
            world.assess(write).assumptions == ["for Service web, it is assumed that no Pod depends on it"]
        )
    }

    @Test("a finished Job may be deleted, and a running one only by the agent that has just created it")
    func jobs() throws {
        var world = try Self.world([Self.pod("a", owner: "Job")])
        let finished = Self.job.merging(patch: ["status": ["conditions": [["type": "Complete", "status": "True"]]]])
        #expect(world.decide(ObjectWrite(deleting: finished)) == .allow)
        try expect(
            ObjectWrite(deleting: Self.job), among: [Self.pod("a", owner: "Job")], says: "stops a running Job",
            .destructive)
        var creation = world.request(ObjectWrite(from: nil, to: Self.job))
        creation.changes[0].state.newUID = "u"
        world.record(creation)
        let suspension = ObjectWrite(from: Self.job, to: Self.job.merging(patch: ["spec": ["suspend": true]]))
        #expect(world.decide(ObjectWrite(deleting: Self.job)) == .allow && world.decide(suspension) == .allow)
        #expect(
            world.decide(ObjectWrite(deleting: Self.job.merging(patch: ["metadata": ["uid": "other"]])))
                == .requireApproval)
        var stranger = world.request(ObjectWrite(deleting: Self.job))
        stranger.requester = "eve"
        stranger.agent?.name = "other"
        #expect(Gate.assess(stranger, in: world.context).verdict.decision == .requireApproval)
        world.now = world.now + .seconds(3_601)
        #expect(world.decide(ObjectWrite(deleting: Self.job)) == .requireApproval)
    }

    @Test("an agent can reverse its own change, but not that of a person")
    func reversal() throws {
        var world = try World(policies: ["a": "allow: [{actions: [Cordon, Revert], kinds: [Node]}]"])
        let (cordon, uncordon) = (
            try #require(RoutineTests.examples[.cordon]), try #require(RoutineTests.examples[.uncordon])
        )
        #expect([uncordon, cordon, uncordon].map { world.make($0) } == [.requireApproval, .allow, .allow])
    }

    @Test("an approval does not cover a loss that its plan did not have")
    func terms() throws {
        let world = try World()
        let (idle, busy) = (
            Self.update(World.web(), ["replicas": 0], ready: 0), Self.update(World.web(), ["replicas": 0])
        )
        let (seen, now) = (try #require(world.assess(idle).plan.terms), try #require(world.assess(busy).plan.terms))
        #expect(!now.isWithin(seen) && seen.isWithin(now))
    }

    @Test("rules can read the effects")
    func rules() throws {
        var world = try World("rules: {validations: [{name: keep, expression: \"!('WorkLost' in plan.effects)\"}]}")
        world.neighbors = []
        #expect([0, 2].map { world.decide(Self.update(World.web(), ["replicas": $0.json])) } == [.deny, .allow])
    }

    @Test(
        "only listed commands run without approval, and the approver sees the others without their secrets",
        arguments: [
            ("ps", nil), ("df -h /", nil), ("cat /tmp/lock", nil), ("ps e", "ps …"),
            ("cat /tmp/../key", "cat /tmp/../key"),
            ("cat /tmp/a /key", "cat /tmp/a /key"), ("psql -W hunter2", "psql -W …"),
        ] as [(String, String?)])
    func commands(command: String, shown: String?) throws {
        let options: JSONValue = ["command": command.split(separator: " ").map(String.init).json]
        func exec(_ options: JSONValue) -> ObjectWrite {
            ObjectWrite(connectingTo: Self.pod("a"), subresource: "exec", options: options)
        }
        #expect(try Self.world().decide(exec(options.merging(patch: ["stdin": true]))) == .requireApproval)
        guard let shown else { return #expect(try Self.world().decide(exec(options)) == .allow) }
        try expect(exec(options), says: ": \(shown)")
    }
}
