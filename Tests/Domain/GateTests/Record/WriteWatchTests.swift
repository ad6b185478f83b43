import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("The outcomes of direct writes")
struct WriteWatchTests {
    static func time(_ second: Int) -> JSONValue { (Fixture.now + .seconds(second)).json }

    /// - Parameter ready: when it became ready; nil if it has not.
    static func pod(
        created: Int = 0, ready: Int? = nil, _ container: JSONValue = [:], _ patch: JSONValue = [:]
    ) -> JSONValue {
        let running: JSONValue = ["name": "web", "started": true, "state": ["running": ["startedAt": time(created)]]]
        let conditions: [JSONValue] = ["Ready", "ContainersReady"].map {
            [
                "type": .string($0), "status": ready == nil ? "False" : "True",
                "lastTransitionTime": time(ready ?? created),
            ]
        }
        let owner: JSONValue = [
            "apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-a", "uid": "r", "controller": true,
        ]
        let pod: JSONValue = [
            "metadata": [
                "creationTimestamp": time(created), "labels": ["pod-template-hash": "a"], "ownerReferences": [owner],
            ],
            "spec": ["nodeName": "n", "containers": [["name": "web"]]],
            "status": ["conditions": .array(conditions), "containerStatuses": [running.merging(patch: container)]],
        ]
        return pod.merging(patch: patch)
    }

    static func waiting(_ reason: String) -> JSONValue {
        ["state": ["running": .null, "waiting": ["reason": .string(reason), "message": "password=hunter2"]]]
    }

    static func crashed(at second: Int, _ reason: String = "Error") -> JSONValue {
        let end: JSONValue = ["reason": .string(reason), "exitCode": 1, "finishedAt": time(second)]
        return ["restartCount": 1, "lastState": ["terminated": end]]
    }

    static let old = pod(created: -3_600, ready: -3_595)

    /// A Deployment of two pods that reads the ConfigMap `settings`.
    struct Shop {
        var watch = WriteWatch()
        var pods = [old, old]
        var second = 0
        var settings: JSONValue? = [:]
        var services: [ServiceReading] = []
        var agent = "helper"
        var updated = 0
        var patch: JSONValue = [:]
        var kind = "Deployment"
        var events: [JSONValue] = []
        var metadata: JSONValue = ["labels": ["app": "web"]]
        var container: JSONValue = ["envFrom": [["configMapRef": ["name": "settings"]]]]
        var results: [String: WriteObservation] = [:]
        var reports: [(second: Int, regression: Regression)] = []
        private var count = 0

        var web: JSONValue {
            let ready = pods.count { PodView($0).isReady }
            let spec: JSONValue = ["template": ["metadata": metadata]]
            return WriteWorld.web(
                replicas: 2, container: container,
                [
                    "kind": kind.json, "spec": spec,
                    "status": [
                        "replicas": pods.count.json, "readyReplicas": ready.json, "updatedReplicas": updated.json,
                    ],
                ]
            ).merging(patch: patch)
        }

        mutating func write(_ patch: JSONValue) {
            let before = web
            container = container.merging(patch: patch)
            write(from: before, to: web)
        }

        mutating func write(from before: JSONValue?, to after: JSONValue) {
            add(RecordedWrite(ObjectWrite(from: before, to: after), result: after))
            pass(0)
        }

        mutating func delete(_ object: JSONValue) { add(RecordedWrite(ObjectWrite(deleting: object), result: nil)) }

        private mutating func add(_ recorded: RecordedWrite) {
            var write = recorded
            count += 1
            write.id = "w\(count)"
            write.agent = agent
            write.at = Fixture.now + .seconds(second)
            watch.add(write)
        }

        mutating func editSettings() {
            let map = WriteWorld.object("ConfigMap", ["metadata": ["name": "settings"], "data": ["mode": "a"]])
            write(from: map, to: map.merging(patch: ["data": ["mode": "b"]]))
        }

        mutating func restart() {
            let before = web
            metadata["annotations"] = ["kubectl.kubernetes.io/restartedAt": time(second)]
            write(from: before, to: web)
        }

        /// Reads every ten seconds.
        mutating func pass(_ seconds: Int) {
            for time in stride(from: second, through: second + seconds, by: 10) {
                var reading = WorkloadReading(TargetKind(group: "apps", name: kind), web)
                let now = Fixture.now + .seconds(time)
                if watch.needsPods(of: reading, isThorough: true, at: now) { reading.selected = pods.map(PodView.init) }
                if watch.needsConfigMaps(of: reading) { reading.note(configMap: settings, named: "settings") }
                for uid in reading.stalled { reading.note(events: events, of: uid) }
                reports += watch.advance(seeing: [reading], services: services, at: now).map { (time, $0.regression) }
                results.merge(watch.takeChanges()) { $1 }
            }
            second += seconds
        }
    }

    static let probe: JSONValue = ["readinessProbe": ["httpGet": ["port": 81]]]

    @Test(
        "a failing new pod is reported once, within two minutes, and without its message",
        arguments: [
            (["image": "web:missing"], waiting("ImagePullBackOff"), "cannot pull an image"),
            (["command": ["nothing"]], waiting("RunContainerError"), "cannot start a container"),
            (["resources": ["limits": ["memory": "5Mi"]]], crashed(at: 2, "OOMKilled"), "OOMKilled"),
            (probe, [:], "did not become ready"),
        ] as [(JSONValue, JSONValue, String)])
    func failure(patch: JSONValue, status: JSONValue, text: String) throws {
        var shop = Shop()
        shop.write(patch)
        shop.pods.append(Self.pod(status))
        shop.pass(2_000)
        let report = try #require(shop.reports.first)
        #expect(shop.reports.count == 1 && report.second <= 120 && shop.results["w1"]?.result == .regressed)
        #expect(report.regression.message.contains(text) && !report.regression.message.contains("hunter2"))
    }

    @Test("a ConfigMap and the restart after it are one regression, but a missing image is not blamed on a ConfigMap")
    func configuration() {
        for (status, suspects) in [(Self.crashed(at: 5), ["w2", "w1"]), (Self.waiting("ErrImagePull"), ["w2"])] {
            var shop = Shop()
            shop.editSettings()
            shop.write(["image": "web:2"])
            shop.pods.append(Self.pod(status))
            shop.pass(2_000)
            #expect(shop.reports.map(\.regression.writes) == [suspects])
        }
    }

    @Test("pods that stop being ready after a change of their ConfigMap are a regression")
    func mounted() {
        var shop = Shop()
        shop.editSettings()
        let unready: JSONValue = [["type": "Ready", "status": "False", "lastTransitionTime": Self.time(60)]]
        shop.pass(60)
        shop.pods = shop.pods.map { $0.merging(patch: ["status": ["conditions": unready]]) }
        shop.pass(120)
        #expect(shop.reports.map(\.regression.writes) == [["w1"]])
    }

    @Test(
        "a model server that loads for ten minutes is no regression, also if its probe is new",
        arguments: [false, true])
    func slowStart(hasNewProbe: Bool) {
        var shop = Shop()
        let gpu: JSONValue = [
            "spec": ["containers": [["name": "web", "resources": ["limits": ["nvidia.com/gpu": "1"]]]]]
        ]
        shop.write(hasNewProbe ? Self.probe : ["image": "model:2"])
        shop.pods = [Self.pod([:], gpu), Self.pod([:], gpu)]
        shop.pass(630)
        #expect(shop.results["w1"]?.result == .observing)
        shop.pods = [Self.pod(ready: 630), Self.pod(ready: 630)]
        shop.pass(20)
        #expect(shop.reports.isEmpty && shop.results["w1"]?.result == .noRegression)
    }

    @Test("an outage after a new ConfigMap and the deletion of the last pod is reported, although no older pod is left")
    func deletedPod() {
        var shop = Shop()
        shop.pods = [Self.pod()]
        shop.editSettings()
        shop.delete(Self.old.merging(patch: ["apiVersion": "v1", "kind": "Pod", "metadata": ["name": "web-a-1"]]))
        shop.pass(120)
        #expect(shop.reports.map(\.regression.writes) == [["w2", "w1"]])
    }

    @Test("a workload that is deleted and created again is compared with the deleted one")
    func replaced() {
        var shop = Shop()
        shop.delete(shop.web)
        shop.pods = [Self.pod(Self.waiting("ErrImagePull"))]
        shop.write(from: nil, to: shop.web)
        shop.pass(120)
        #expect(shop.reports.map(\.regression.writes) == [["w2", "w1"]])
    }

    @Test("replicas that fail beside ready ones are no regression, and a person's ConfigMap keeps the breaker out")
    func otherCause() throws {
        var shop = Shop()
        shop.write(from: shop.web.merging(patch: ["spec": ["replicas": 1]]), to: shop.web)
        shop.pods.append(Self.pod(Self.crashed(at: 5)))
        shop.pass(120)
        #expect(shop.reports.isEmpty)

        shop = Shop()
        shop.write(["image": "web:2"])
        shop.settings = ["metadata": ["name": "settings", "managedFields": [["time": Self.time(20)]]]]
        shop.pods = [Self.pod(created: 25, Self.crashed(at: 30))]
        shop.pass(120)
        var regression = try #require(shop.reports.first?.regression)
        #expect(regression.message.contains("its ConfigMap settings was also changed"))
        regression.policies = ["guard"]
        var status = AgentConfigStatus()
        #expect(
            status.add(regression, breakers: ["guard": try CircuitBreaker(json: ["regressions": 1])])?.breakers == [])
    }

    @Test(
        "a Service that selects no pod, or names a port that no pod has, is a regression",
        arguments: [
            (["selector": ["app": "typo"]], "selects no ready pod"),
            (["ports": [["port": 80, "targetPort": "htpp"]]], "targets the port \"htpp\""),
            (["ports": [["port": 80, "targetPort": 81]]], nil),
        ] as [(JSONValue, String?)])
    func service(patch: JSONValue, text: String?) {
        var shop = Shop()
        let service = WriteWorld.object(
            "Service", ["spec": ["selector": ["app": "web"], "ports": [["port": 80, "targetPort": 80]]]])
        shop.services = [ServiceReading(service.merging(patch: ["spec": patch]))]
        shop.services[0].endpoints = patch["selector"] == nil ? [PodView(Self.old)] : []
        shop.write(from: service, to: service.merging(patch: ["spec": patch]))
        shop.pass(700)
        #expect(shop.results["w1"]?.result == (text == nil ? .noRegression : .regressed))
        #expect(shop.results["w1"]?.message?.contains(text ?? "2 of 2") == true)
    }

    @Test("a repaired Service is judged by the workload that it selects now")
    func repairedService() {
        var shop = Shop()
        let service = WriteWorld.object("Service", ["spec": ["selector": ["app": "typo"]]])
        shop.write(from: service, to: service.merging(patch: ["spec": ["selector": ["app": "web"]]]))
        shop.pass(700)
        #expect(shop.results["w1"]?.message?.contains("Deployment web had 2 of 2") == true)
    }

    @Test("a pod label that takes the pods out of their Service is a regression")
    func relabeled() {
        var shop = Shop()
        let before = shop.web
        shop.metadata = ["labels": ["app": "front"]]
        shop.services = [ServiceReading(WriteWorld.object("Service", ["spec": ["selector": ["app": "web"]]]))]
        shop.write(from: before, to: shop.web)
        shop.pass(60)
        #expect(shop.results["w1"]?.message?.hasPrefix("Service web selects no ready pod") == true)
    }

    @Test("a pod that waits for a missing ConfigMap is reported within two minutes")
    func missingVolume() {
        var shop = Shop()
        shop.write(["volumeMounts": [["name": "v", "mountPath": "/v"]]])
        shop.settings = nil
        let pending: JSONValue = [
            "spec": ["volumes": [["name": "v", "configMap": ["name": "settings"]]]], "status": ["phase": "Pending"],
        ]
        shop.pods = [Self.pod(Self.waiting("ContainerCreating"), pending)]
        shop.pass(120)
        #expect(shop.results["w1"]?.message?.contains("the ConfigMap settings does not exist") == true)
    }

    @Test("after a finished rollout, only a failure of its own pods counts for the breaker", arguments: [5, 40])
    func replacements(created: Int) {
        var shop = Shop()
        shop.write(["args": ["--verbose"]])
        (shop.pods, shop.updated) = ([Self.pod(created: 5, ready: 6), Self.pod(created: 5, ready: 6)], 2)
        shop.pass(30)
        shop.pods = [Self.pod(created: created, Self.crashed(at: 40))]
        shop.pass(60)
        #expect(shop.reports.map(\.regression.isDoubtful) == [created == 5 ? nil : true])
    }

    @Test("a pod that never becomes ready is reported in the end")
    func neverReady() {
        var shop = Shop()
        shop.write(["image": "web:2"])
        shop.pods.append(Self.pod())
        shop.pass(2_000)
        #expect(shop.reports.map(\.second) == [930])
    }

    @Test("a lost node, its replacement pods and a failure that passes are no regression")
    func lostNode() {
        var shop = Shop()
        shop.write(["image": "web:2"])
        shop.pods.append(Self.pod(Self.waiting("ErrImagePull")))
        shop.pass(20)
        let lost: JSONValue = [
            ["type": "Ready", "status": "False", "lastTransitionTime": Self.time(30)],
            ["type": "ContainersReady", "status": "True"],
        ]
        shop.pods = [Self.pod([:], ["status": ["conditions": lost]]), Self.pod([:], ["spec": ["nodeName": .null]])]
        shop.pass(2_000)
        #expect(shop.reports.isEmpty && shop.results["w1"]?.result == .notReady)
    }

    @Test("a workload that was already failing regresses only if it loses more ready pods", arguments: [false, true])
    func alreadyBroken(losesMore: Bool) {
        var shop = Shop()
        let broken = Self.pod(Self.waiting("ImagePullBackOff"))
        shop.pods = [Self.old, Self.pod(created: -300, Self.waiting("ImagePullBackOff"))]
        shop.write(["image": "web:also-missing"])
        shop.pods = [losesMore ? broken : Self.old, broken]
        shop.pass(700)
        #expect(shop.results["w1"]?.result == (losesMore ? .regressed : .notReady))
    }

    @Test("a pod that had restarted or was starting does not hide a bad image", arguments: [0, 1, 4])
    func unsteady(restarts: Int) {
        var shop = Shop()
        let status: JSONValue =
            restarts == 0 ? [:] : Self.crashed(at: -9).merging(patch: ["restartCount": restarts.json])
        shop.pods[1] = Self.pod(created: -20, ready: restarts == 0 ? nil : -5, status)
        shop.write(["image": "web:missing"])
        if restarts == 0 { shop.pods[1] = Self.pod(created: -20, ready: 5) }
        shop.pods.append(Self.pod(Self.waiting("ErrImagePull")))
        shop.pass(60)
        #expect(shop.results["w1"]?.result == .regressed)
    }

    @Test(
        "a failure that only an event shows is reported, and a slow disk is not",
        arguments: [
            ("FailedCreate", "exceeded quota", true),
            ("FailedMount", "configmap references non-existent config key: a", true),
            ("FailedMount", "secret \"db\" not found", true),
            ("FailedCreatePodSandBox", "OCI runtime create failed", true),
            ("FailedCreatePodSandBox", "failed to setup network for sandbox", false),
            ("FailedMount", "timed out waiting for the condition", false),
        ])
    func event(reason: String, note: String, isReported: Bool) {
        var shop = Shop()
        if reason == "FailedCreate" { shop.kind = "StatefulSet" }
        shop.write(["args": ["--verbose"]])
        let pending = Self.pod(
            Self.waiting("ContainerCreating"), ["metadata": ["uid": "p"], "status": ["phase": "Pending"]])
        (shop.pods, shop.events) = (
            reason == "FailedCreate" ? [] : [pending], [["reason": reason.json, "note": note.json]]
        )
        shop.pass(120)
        #expect(shop.reports.isEmpty != isReported)
    }

    @Test("a replaced Service or a renamed port can take the endpoints away", arguments: [true, false])
    func lostEndpoints(isReplaced: Bool) {
        var shop = Shop()
        let service = WriteWorld.object(
            "Service", ["spec": ["selector": ["app": "web"], "ports": [["port": 80, "targetPort": "http"]]]])
        shop.services = [ServiceReading(service)]
        shop.services[0].endpoints = isReplaced ? [] : [PodView(Self.old)]
        shop.container["ports"] = [["name": "http", "containerPort": 80]]
        if isReplaced { shop.delete(service) } else { shop.write(["ports": [["name": "web", "containerPort": 80]]]) }
        shop.pass(60)
        #expect(shop.reports.first?.regression.message.contains("cannot restore Service web") == isReplaced)
        #expect(shop.results["w1"]?.result == .regressed)
    }

    @Test("the deletion of a Service has an unknown outcome, also if no known workload is behind it")
    func deletedService() {
        var shop = Shop()
        shop.delete(WriteWorld.object("Service", ["spec": ["type": "ExternalName", "externalName": "example.com"]]))
        shop.pass(10)
        #expect(shop.results["w1"]?.result == .unknown)
    }

    @Test("an open circuit breaker asks for approval until its cooldown ends, except for the agent's reverts")
    func breaker() throws {
        var world = try WriteWorld("{allow: [{actions: [SetImage]}], autonomy: {circuitBreaker: {regressions: 2}}}")
        let terms = ["guard": try CircuitBreaker(json: ["regressions": 2])]
        var agent = AgentConfig(metadata: ObjectMeta(name: "helper"), spec: AgentConfigSpec())
        agent.spec.riskClass = .changeMaking
        func image(from old: Int, to new: Int) -> ObjectWrite {
            let objects = [old, new].map { WriteWorld.web(container: ["image": .string("example.com:5000/web:\($0)")]) }
            return ObjectWrite(from: objects[0], to: objects[1])
        }
        func request(_ write: ObjectWrite) -> ChangeRequest {
            var request = world.request(write)
            request.agent = RequestingAgent(agent, admitted: agent.spec)
            return request
        }
        func decision(_ write: ObjectWrite) -> Decision {
            Gate.assess(request(write), in: world.context).verdict.decision
        }
        for (old, new) in [(8, 9), (0, 1), (1, 2)] { world.record(request(image(from: old, to: new))) }
        for (id, expected) in [("a", Decision.allow), ("a", .allow), ("b", .requireApproval)] {
            var regression = Regression()
            (regression.at, regression.writes, regression.policies) = (world.now, [id], ["guard"])
            _ = agent.status.add(regression, breakers: terms)
            #expect(decision(image(from: 2, to: 3)) == expected)
        }
        #expect([1, 0].map { decision(image(from: 2, to: $0)) } == [.allow, .allow])
        #expect(decision(image(from: 2, to: 8)) == .requireApproval, "somebody else has changed 9 to 0")
        world.record(request(image(from: 2, to: 1)))
        #expect(decision(image(from: 1, to: 2)) == .requireApproval, "a revert is not reverted")
        world.now = world.now + .seconds(1_800)
        #expect(decision(image(from: 2, to: 3)) == .allow)
        world = try WriteWorld("{allow: [{actions: [SetImage]}], autonomy: {circuitBreaker: {failures: 1}}}")
        #expect(decision(image(from: 2, to: 3)) == .allow, "a policy that counts no regressions keeps its verdicts")
    }

    @Test("a quota that stops a later scale-up is no regression of a finished rollout", arguments: [0, 2])
    func quota(updated: Int) {
        var shop = Shop()
        shop.write(["args": ["--verbose"]])
        shop.updated = updated
        shop.patch = [
            "spec": ["replicas": 3], "status": ["conditions": [["type": "ReplicaFailure", "status": "True"]]],
        ]
        shop.pass(60)
        #expect(shop.reports.count == (updated == 0 ? 1 : 0))
    }

    @Test("a switch to pods that never start is reported together with the scale-down of the old ones")
    func blueGreen() {
        var shop = Shop()
        let (before, service) = (shop.web, WriteWorld.object("Service", ["spec": ["selector": ["app": "web"]]]))
        let switched = service.merging(patch: ["spec": ["selector": ["app": "green"]]])
        shop.services = [ServiceReading(switched)]
        shop.write(from: service, to: switched)
        (shop.pods, shop.patch) = ([], ["spec": ["replicas": 0]])
        shop.write(from: before, to: shop.web)
        shop.pass(60)
        #expect(shop.reports.map(\.regression.writes) == [["w2", "w1"]])
    }

    @Test("a DaemonSet that selects no node any longer is a regression")
    func noNode() {
        var shop = Shop()
        shop.kind = "DaemonSet"
        let before = shop.web
        (shop.pods, shop.patch) = ([], ["spec": ["template": ["spec": ["nodeSelector": ["typo": "x"]]]]])
        shop.write(from: before, to: shop.web)
        shop.pass(60)
        #expect(shop.results["w1"]?.message == "DaemonSet web selects no node")
    }

    @Test("new pods that were ready and then fail their probe are reported within two minutes")
    func lateUnreadiness() {
        var shop = Shop()
        shop.write(["image": "web:2"])
        shop.pass(60)
        let unready: JSONValue = [["type": "Ready", "status": "False", "lastTransitionTime": Self.time(60)]]
        shop.pods = [Self.pod(ready: 5), Self.pod([:], ["status": ["conditions": unready]])]
        shop.pass(120)
        #expect(shop.results["w1"]?.message?.contains("stopped being ready") == true)
    }

    @Test(
        "a late pod after a new ConfigMap is reported within two minutes, unless such pods always start slowly",
        arguments: [5, 600])
    func configurationFailsProbe(usualStart: Int) {
        var shop = Shop()
        shop.pods = Array(repeating: Self.pod(created: -3_600, ready: usualStart - 3_600), count: 2)
        shop.editSettings()
        shop.pods.append(Self.pod())
        shop.pass(usualStart + 115)
        #expect(shop.reports.map(\.regression.isDoubtful) == (usualStart == 5 ? [true] : []))
    }

    @Test("the undo of its own restart is a return, but another restart is not", arguments: [true, false])
    func undoneRestart(isUndo: Bool) throws {
        var world = try WriteWorld("{allow: [{actions: [Restart]}], autonomy: {circuitBreaker: {regressions: 1}}}")
        var agent = AgentConfig(metadata: ObjectMeta(name: "helper"), spec: AgentConfigSpec())
        agent.spec.riskClass = .changeMaking
        func restart(from old: Int, to new: Int) -> ChangeRequest {
            let objects = [old, new].map { second in
                let metadata: JSONValue = ["annotations": ["kubectl.kubernetes.io/restartedAt": Self.time(second)]]
                return WriteWorld.web().merging(patch: ["spec": ["template": ["metadata": metadata]]])
            }
            var request = world.request(ObjectWrite(from: objects[0], to: objects[1]))
            request.agent = RequestingAgent(agent, admitted: agent.spec)
            request.changes[0].state.restoresRevision = new < old
            return request
        }
        world.record(restart(from: 0, to: 1))
        var regression = Regression()
        (regression.at, regression.writes, regression.policies) = (world.now, ["a"], ["guard"])
        _ = agent.status.add(regression, breakers: ["guard": try CircuitBreaker(json: ["regressions": 1])])
        let verdict = Gate.assess(restart(from: 1, to: isUndo ? 0 : 2), in: world.context).verdict
        #expect(verdict.decision == (isUndo ? .allow : .requireApproval))
    }

    @Test("a write that turns a stuck rollout into an outage is a regression")
    func stoppedLastPods() {
        var shop = Shop()
        shop.pods.append(Self.pod(created: -300, Self.waiting("ImagePullBackOff")))
        shop.write(from: shop.web, to: shop.web.merging(patch: ["spec": ["strategy": ["type": "Recreate"]]]))
        shop.pods.removeFirst(2)
        shop.pass(60)
        #expect(shop.results["w1"]?.result == .regressed)
    }

    @Test(
        "a pod that is ready again counts only after late crashes or a lack of memory",
        arguments: [(2, "Error", false), (80, "Error", true), (2, "OOMKilled", true)])
    func readyBetweenCrashes(length: Int, reason: String, isReported: Bool) {
        var shop = Shop()
        shop.write(["image": "web:2"])
        shop.pods[1] = Self.pod(ready: length + 1, Self.crashed(at: length, reason).merging(patch: ["restartCount": 2]))
        shop.pass(120)
        #expect(shop.reports.isEmpty != isReported)
    }

    @Test("nobody knows how long a server takes to pass its first probe", arguments: [true, false])
    func firstProbe(isFirst: Bool) {
        var shop = Shop()
        if !isFirst { shop.container["readinessProbe"] = ["httpGet": ["port": 80]] }
        shop.write(Self.probe)
        shop.pods.append(Self.pod())
        shop.pass(120)
        #expect(shop.reports.map(\.regression.isDoubtful) == [isFirst ? true : nil])
    }
}
