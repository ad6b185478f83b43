import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

/// Which of several writes a report names.
extension WriteWatchTests {
    @Test("of two agents, one that only scaled is not named, and two that changed the pods open no breaker")
    func twoAgents() {
        for scales in [true, false] {
            var shop = Shop()
            shop.write(["image": "web:missing"])
            shop.agent = "other"
            if scales {
                shop.write(from: shop.web.merging(patch: ["spec": ["replicas": 1]]), to: shop.web)
            } else {
                shop.write(["args": ["--verbose"]])
            }
            shop.pods.append(Self.pod(Self.crashed(at: 5)))
            shop.pass(60)
            let regression = shop.reports.first?.regression
            #expect(
                regression?.writes == (scales ? ["w1"] : ["w2", "w1"]) && (regression?.isDoubtful == nil) == scales)
            #expect(regression?.message.contains("by agent helper") == true)
        }
    }

    @Test("a person's other edit does not hide the agent's image, and a person's restart opens no breaker")
    func laterEdit() {
        var shop = Shop()
        shop.write(["image": "web:missing"])
        shop.container["args"] = ["--verbose"]
        shop.pods.append(Self.pod(Self.waiting("ErrImagePull")))
        shop.pass(60)
        #expect(shop.reports.map(\.regression.isDoubtful) == [nil])

        shop = Shop()
        shop.write(["args": ["--verbose"]])
        shop.metadata["annotations"] = ["kubectl.kubernetes.io/restartedAt": "noon"]
        shop.pods.append(Self.pod(Self.crashed(at: 20)))
        shop.pass(60)
        #expect(shop.reports.map(\.regression.isDoubtful) == [true])
    }

    @Test("what fails after a person's change of the template is not the agent's regression")
    func otherWriter() {
        var shop = Shop()
        shop.write(["image": "web:2"])
        shop.container["image"] = "web:of-a-person"
        shop.pods.append(Self.pod(Self.waiting("ImagePullBackOff")))
        shop.pass(200)
        #expect(shop.reports.isEmpty && shop.results["w1"]?.result == .superseded)
    }

    @Test(
        "an earlier write shares a regression unless its pods were ready for longer than the failure takes",
        arguments: [
            (10, 2, nil, false), (10, 0, nil, true), (60, 0, nil, true), (10, 2, 1, false), (10, 2, 20, true),
            (60, 2, 20, false), (70, 2, 90, true),
        ] as [(Int, Int, Int?, Bool)])
    func twoWrites(gap: Int, updated: Int, crashesAfter: Int?, isShared: Bool) {
        var shop = Shop()
        shop.write(["image": "web:2"])
        shop.updated = updated
        shop.pass(gap)
        shop.write(["image": "web:3"])
        shop.pods.append(
            Self.pod(created: gap, crashesAfter.map { Self.crashed(at: gap + $0) } ?? Self.waiting("ImagePullBackOff")))
        shop.pass(100)
        #expect(shop.reports.map(\.regression.writes) == [isShared ? ["w2", "w1"] : ["w2"]])
    }

    @Test("the rollback of a report keeps the agent's scale-up", arguments: [waiting("ErrImagePull"), crashed(at: 5)])
    func earlierScaleUp(status: JSONValue) {
        var shop = Shop()
        shop.write(from: shop.web.merging(patch: ["spec": ["replicas": 1]]), to: shop.web)
        shop.write(["image": "web:2"])
        shop.pods.append(Self.pod(status))
        shop.pass(60)
        #expect(shop.reports.map(\.regression.writes) == [["w2"]])
    }

    @Test("a report leaves a repaired ConfigMap or Service alone", arguments: [20, 90])
    func earlierRepair(gap: Int) {
        var shop = Shop()
        shop.editSettings()
        let (before, service) = (shop.web, WriteWorld.object("Service", ["spec": ["selector": ["app": "typo"]]]))
        shop.metadata["annotations"] = ["kubectl.kubernetes.io/restartedAt": "noon"]
        shop.write(from: before, to: shop.web)
        (shop.pods, shop.updated) = ([Self.pod(ready: 5), Self.pod(ready: 5)], 2)
        shop.pass(gap)
        shop.write(from: service, to: service.merging(patch: ["spec": ["selector": ["app": "web"]]]))
        shop.write(["args": ["--bad"]])
        shop.pods.append(Self.pod(created: gap, Self.crashed(at: gap + 1)))
        shop.pass(60)
        #expect(shop.reports.map(\.regression.writes) == [["w4"]])
    }

    @Test("a write that worked has that outcome, whether or not the next one fails", arguments: [true, false])
    func clearedWrite(fails: Bool) {
        var shop = Shop()
        shop.write(["image": "web:2"])
        shop.updated = 2
        shop.pass(70)
        shop.write(["image": "web:3"])
        if fails { shop.pods.append(Self.pod(created: 70, Self.waiting("ErrImagePull"))) }
        shop.pass(700)
        #expect(["w1", "w2"].map { shop.results[$0]?.result } == [.noRegression, fails ? .regressed : .noRegression])
    }

    @Test("the time of init containers is no proof that a template works")
    func slowInitialization() {
        var shop = Shop()
        shop.write(["image": "web:2"])
        shop.updated = 2
        shop.pass(30)
        shop.write(["args": ["--verbose"]])
        let crash = Self.crashed(at: 70).merging(patch: ["lastState": ["terminated": ["startedAt": Self.time(55)]]])
        let conditions: JSONValue = [["type": "Initialized", "status": "True", "lastTransitionTime": Self.time(55)]]
        shop.pods.append(Self.pod(created: 30, crash, ["status": ["conditions": conditions]]))
        shop.pass(100)
        #expect(shop.reports.map(\.regression.writes) == [["w2", "w1"]])
    }

    @Test("a mounted ConfigMap that fails the probes does not take an earlier rollout with it")
    func mountedAfterRepair() {
        var shop = Shop()
        shop.write(["image": "web:2"])
        (shop.pods, shop.updated) = ([Self.pod(ready: 5), Self.pod(ready: 5)], 2)
        shop.pass(70)
        shop.editSettings()
        let unready: JSONValue = [["type": "Ready", "status": "False", "lastTransitionTime": Self.time(80)]]
        shop.pods = shop.pods.map { $0.merging(patch: ["status": ["conditions": unready]]) }
        shop.pass(120)
        #expect(shop.reports.map(\.regression.writes) == [["w2"]])
    }

    @Test("a pod that has recovered with a new ConfigMap neither hides the next failure nor loses that ConfigMap")
    func recoveredPod() {
        var shop = Shop()
        let crashes = Self.crashed(at: -5).merging(patch: [
            "restartCount": 4, "lastState": ["terminated": ["startedAt": Self.time(-6)]],
        ])
        shop.pods[1] = Self.pod(created: -100, crashes)
        shop.editSettings()
        let running = crashes.merging(patch: ["state": ["running": ["startedAt": Self.time(5)]]])
        (shop.pods[1], shop.updated) = (Self.pod(created: -100, ready: 6, running), 2)
        shop.pass(30)
        shop.write(["command": ["false"]])
        shop.pods.append(Self.pod(created: 30, Self.crashed(at: 31)))
        shop.pass(60)
        #expect(shop.reports.map(\.regression.writes) == [["w2"]])
    }

    @Test("a ConfigMap with which no pod has started stays a suspect, whoever wrote it", arguments: [true, false])
    func unreadConfigMap(isOwn: Bool) {
        var shop = Shop()
        if isOwn { shop.editSettings() }
        shop.settings = ["metadata": ["name": "settings", "managedFields": [["time": Self.time(0)]]]]
        // The undo returns to the old pods.
        for image in ["web:2", "web:1"] { shop.write(["image": image.json]) }
        shop.updated = 2
        shop.pass(70)
        shop.write(["image": "web:3"])
        shop.pods.append(Self.pod(created: 70, Self.crashed(at: 71)))
        shop.pass(60)
        #expect(shop.reports.map(\.regression.writes) == [isOwn ? ["w4", "w1"] : ["w3"]])
        #expect(shop.reports.map(\.regression.isDoubtful) == [isOwn ? nil : true])
    }

    @Test("a person's other edit hides a write only if its rollout had finished", arguments: [0, 2])
    func editDuringRollout(updated: Int) {
        var shop = Shop()
        shop.write(["command": ["serve"]])
        shop.updated = updated
        shop.pass(10)
        shop.container["args"] = ["--verbose"]
        shop.pods.append(Self.pod(created: 10, Self.crashed(at: 11)))
        shop.pass(60)
        #expect(shop.reports.map(\.regression.isDoubtful) == (updated == 0 ? [true] : []))
    }

    @Test("a bad probe after a good image is reported within two minutes")
    func probeAfterImage() {
        var shop = Shop()
        shop.write(["image": "web:2"])
        shop.updated = 2
        shop.pass(20)
        shop.write(Self.probe)
        shop.pods.append(Self.pod(created: 20))
        shop.pass(120)
        #expect(shop.reports.map(\.regression.writes) == [["w2"]])
    }

    @Test("the command of a report keeps a repair, whatever it changed", arguments: ["ConfigMap", "label", "slow"])
    func keptRepair(kind: String) {
        var shop = Shop()
        if kind != "label" { shop.pods = [Self.pod(created: -300), Self.pod(created: -300)] }
        let before = shop.web
        if kind == "ConfigMap" {
            shop.editSettings()
            shop.settings = ["metadata": ["managedFields": [["time": Self.time(0)]]]]
        } else {
            shop.metadata["labels"]?["version"] = "2"
            shop.write(from: before, to: shop.web)
        }
        (shop.pods, shop.updated) = (
            Array(repeating: Self.pod(created: kind == "ConfigMap" ? -300 : 0, ready: 5), count: 2), 2
        )
        shop.pass(20)
        shop.write(["args": ["--bad"]])
        shop.pods = [Self.pod(created: 20, Self.crashed(at: kind == "slow" ? 50 : 21))]
        shop.pass(90)
        #expect(shop.reports.map(\.regression.writes) == [["w2"]] && shop.reports.first?.regression.isDoubtful == nil)
    }

    @Test("a person's ConfigMap with which pods were ready excuses no outage")
    func provenConfigMap() {
        var shop = Shop()
        shop.settings = ["metadata": ["managedFields": [["time": Self.time(-100)]]]]
        shop.pods[1] = Self.pod(created: -90, ready: -85)
        shop.write(["args": ["--bad"]])
        shop.pods = [Self.pod(Self.crashed(at: 1))]
        shop.pass(60)
        #expect(shop.reports.map(\.regression.isDoubtful) == [nil])
    }

    @Test("a restart shows that the write before it had worked", arguments: [true, false])
    func restartBetween(setsImage: Bool) {
        var shop = Shop()
        shop.write(["args": ["--good"]])
        shop.updated = 2
        shop.pass(20)
        shop.restart()
        shop.updated = 0
        if setsImage { shop.write(["image": "web:missing"]) }
        shop.pods.append(Self.pod(created: 20, setsImage ? Self.waiting("ErrImagePull") : Self.crashed(at: 21)))
        shop.pass(60)
        #expect(shop.reports.map(\.regression.writes) == [setsImage ? ["w3", "w2"] : ["w2"]])
        #expect(shop.reports.map(\.regression.isDoubtful) == [setsImage ? nil : true])
    }

    @Test("a ConfigMap that freed a stuck rollout stays, even if its pods were never read", arguments: [true, false])
    func freedRollout(isRead: Bool) {
        var shop = Shop()
        shop.pods.append(Self.pod(created: -100))
        shop.editSettings()
        shop.restart()
        (shop.pods, shop.updated, shop.second) = ([Self.pod(ready: 5), Self.pod(ready: 5)], 2, 10)
        let before = shop.web
        if !isRead { shop.pods = [] }
        shop.container["args"] = ["--bad"]
        shop.write(from: before, to: shop.web)
        shop.pods = [Self.pod(created: 10, Self.crashed(at: 35))]
        shop.pass(90)
        #expect(shop.reports.map(\.regression.writes) == [["w3"]])
    }

    @Test("a repair stays even if it has worked before its first reading", arguments: [true, false])
    func fastRepair(isMounted: Bool) {
        var shop = Shop()
        if isMounted { shop.pods = Array(repeating: Self.pod(created: -300, ready: 0), count: 2) }
        shop.editSettings()
        if !isMounted {
            // Only the status that the restart saw has the stuck pod.
            shop.patch = ["status": ["replicas": 3]]
            shop.restart()
            (shop.pods, shop.patch) = ([Self.pod(ready: 2), Self.pod(ready: 2)], [:])
        }
        shop.updated = 2
        shop.pass(10)
        shop.write(["args": ["--bad"]])
        shop.pods = [Self.pod(created: 10, Self.crashed(at: 35))]
        shop.pass(90)
        #expect(shop.reports.map(\.regression.writes) == [[isMounted ? "w2" : "w3"]])
    }

    @Test(
        "a missing claim is reported within two minutes, and a full cluster is not",
        arguments: [("persistentvolumeclaim \"typo\" not found", 1), ("Insufficient cpu", 0)])
    func missingClaim(message: String, reports: Int) {
        var shop = Shop()
        shop.write(["volumeMounts": [["name": "data", "mountPath": "/data"]]])
        let condition: JSONValue = ["type": "PodScheduled", "status": "False", "message": message.json]
        shop.pods.append(
            Self.pod(
                [:], ["spec": ["nodeName": .null], "status": ["conditions": [condition], "containerStatuses": .null]]))
        shop.pass(120)
        #expect(shop.reports.count == reports)
    }

    @Test("a new ConfigMap that a workload already reads is a suspect")
    func newConfigMap() {
        var shop = Shop()
        shop.write(
            from: nil, to: WriteWorld.object("ConfigMap", ["metadata": ["name": "settings"], "data": ["mode": "a"]]))
        shop.restart()
        shop.pods.append(Self.pod(Self.crashed(at: 5)))
        shop.pass(120)
        #expect(shop.reports.map(\.regression.writes) == [["w2", "w1"]])
    }
}
