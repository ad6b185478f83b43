import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("The same consequence gets the same verdict")
struct TurnoverTests {
    /// A workload with its pods and revisions. The image of each pod is its revision, and `bad` is never ready.
    struct Live {
        var world: WriteWorld
        var object: JSONValue

        init(
            _ kind: String, pods: [String], _ spec: JSONValue = [:], budget: JSONValue? = nil, gpus: Int = 0,
            policy: String = "", revisions: [String] = ["old", "bad"]
        ) throws {
            world = try WriteWorld(policies: [
                "shop":
                    "allow: [{actions: [Create, Scale, SetImage, Reconfigure, DeletePod, ResumeRollout, Repair]}]\n\(policy)"
            ])
            let selector: JSONValue = ["selector": ["matchLabels": ["app": "web"]]]
            let ready = pods.count { $0 != "bad" }
            let isSet = kind != "Deployment"
            let whole = selector.merging(patch: ["replicas": kind == "DaemonSet" ? .null : pods.count.json]).merging(
                patch: Self.template(pods.last ?? "", gpus: gpus)
            ).merging(patch: spec)
            let updated = pods.count { Self.template($0, gpus: gpus)["template"] == whole["template"] }
            let status: JSONValue = [
                "observedGeneration": 1, "replicas": pods.count.json, "readyReplicas": ready.json,
                "updatedReplicas": updated.json,
            ]
            object = WriteWorld.object(
                kind, in: "apps/v1", ["metadata": ["generation": 1], "spec": whole, "status": status])
            func owned(_ own: String, _ name: String, by owner: JSONValue, revision: String, _ rest: JSONValue)
                -> JSONValue
            {
                let labels: JSONValue = .object([
                    "app": "web", isSet ? "controller-revision-hash" : "pod-template-hash": revision.json,
                ])
                let metadata: JSONValue = [
                    "name": name.json, "uid": name.json, "labels": labels,
                    "ownerReferences": [owner.merging(patch: ["controller": true])],
                ]
                return WriteWorld.object(own, rest.merging(patch: ["metadata": metadata]))
            }
            world.neighbors = pods.enumerated().map { index, image in
                let owner: JSONValue =
                    isSet
                    ? ["apiVersion": "apps/v1", "kind": kind.json, "name": "web"]
                    : ["apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-\(image)".json]
                return owned(
                    "Pod", "web-\(index)", by: owner, revision: image,
                    ["status": ["conditions": [["type": "Ready", "status": image == "bad" ? "False" : "True"]]]])
            }
            world.neighbors? += revisions.enumerated().map { number, image in
                owned(
                    isSet ? "ControllerRevision" : "ReplicaSet", image, by: ["uid": "u"], revision: image,
                    ["revision": number.json, "spec": Self.template(image, gpus: gpus)])
            }
            if let budget {
                world.neighbors?.append(
                    WriteWorld.object("PodDisruptionBudget", ["spec": selector.merging(patch: budget)]))
            }
        }

        static func template(_ image: String, gpus: Int = 0) -> JSONValue {
            var container: JSONValue = ["name": "web", "image": (image.contains(":") ? image : "web:\(image)").json]
            if gpus > 0 { container["resources"] = ["limits": ["nvidia.com/gpu": gpus.json]] }
            return ["template": ["metadata": ["labels": ["app": "web"]], "spec": ["containers": [container]]]]
        }

        func assess(_ spec: JSONValue) -> Assessment {
            world.assess(ObjectWrite(from: object, to: object.merging(patch: ["spec": spec])))
        }
        func decide(_ spec: JSONValue) -> Decision { assess(spec).verdict.decision }
        func loss(_ spec: JSONValue) -> String {
            assess(spec).plan.changes.flatMap(\.effects).map(\.text).joined(separator: "; ")
        }

        func autoscale(_ least: Int, _ most: Int) -> Decision {
            Gate.assess(autoscaling(least, most), in: world.context).verdict.decision
        }

        func autoscaling(_ least: Int, _ most: Int) -> ChangeRequest {
            let spec: JSONValue = [
                "minReplicas": least.json, "maxReplicas": most.json,
                "scaleTargetRef": ["apiVersion": "apps/v1", "kind": object["kind"] ?? "", "name": "web"],
            ]
            var request = world.request(
                ObjectWrite(
                    from: nil, to: WriteWorld.object("HorizontalPodAutoscaler", in: "autoscaling/v2", ["spec": spec])))
            let change = request.changes[0]
            request.changes += ActedTarget.all(of: change, .builtIn).map {
                world.withNeighbors($0.change(by: change, live: object))
            }
            return request
        }
    }

    private let new = Live.template("new")
    private let recreate: JSONValue = ["strategy": ["type": "Recreate"]]

    @Test("pods count before the status of their new Deployment shows them", arguments: [false, true])
    func lateStatus(isObserved: Bool) throws {
        let pods = Array(repeating: "old", count: 5)
        var stopped = try Live("Deployment", pods: pods, ["strategy": ["type": "Recreate"]])
        var surging = try Live("Deployment", pods: pods, gpus: 1, policy: "bounds: {maxGPUs: 5}")
        let current = surging.assess(Live.template("bad", gpus: 1)).verdict.rules.map(\.code)
        let status: JSONValue = isObserved ? ["observedGeneration": 1] : [:]
        (stopped.object["status"], surging.object["status"]) = (status, status)
        #expect(stopped.assess(Live.template("bad")).verdict.decision == .requireApproval)
        #expect(current.contains("SurgeExceedsGPUs"))
        #expect(surging.assess(Live.template("bad", gpus: 1)).verdict.rules.map(\.code) == current)
        surging.world.neighbors = []
        #expect(surging.assess(Live.template("bad", gpus: 1)).verdict.rules.map(\.code) == current)
    }

    @Test("a Deployment without a status can have an unfinished rollout, unless it has never been changed")
    func growthBeforeStatus() throws {
        var live = try Live("Deployment", pods: [], ["replicas": 2], gpus: 1, policy: "bounds: {maxGPUs: 3}")
        live.object["status"] = [:]
        #expect(live.decide(["replicas": 3]) == .allow)
        live.object["metadata"]?["generation"] = 2
        #expect(live.assess(["replicas": 3]).verdict.rules.map(\.code).contains("SurgeExceedsGPUs"))
    }

    @Test("a move of pods without a node passes if a GPU limit has room for its rollout", arguments: [2, 3, 4])
    func pendingMove(limit: Int) throws {
        let live = try Live("Deployment", pods: ["bad", "bad"], gpus: 1, policy: "bounds: {maxGPUs: \(limit)}")
        let move: JSONValue = ["template": ["spec": ["nodeSelector": ["zone": "b"]]]]
        #expect(live.decide(move) == (limit == 4 ? .allow : .requireApproval))
    }

    @Test(
        "only a Deployment starts a replacement before it stops its only pod",
        arguments: ["Deployment", "StatefulSet", "DaemonSet"])
    func onlyPod(kind: String) throws {
        #expect(
            try Live(kind, pods: ["old"]).loss(new)
                == (kind == "Deployment" ? "" : "stops its only ready pod before a new one is ready"))
        #expect(try Live(kind, pods: ["old", "old"]).decide(new) == .allow)
        #expect(try Live(kind, pods: ["bad"]).decide(new) == .allow)
    }

    @Test("a scale-down waits while a rollout can get its first ready pod", arguments: ["Deployment", "StatefulSet"])
    func firstReadyPod(kind: String) throws {
        var live = try Live(kind, pods: ["bad", "bad", "new"], revisions: ["bad", "new"])
        live.object["status"]?["readyReplicas"] = 0
        live.world.neighbors?[2]["status"] = ["phase": "Pending"]
        #expect(live.loss(["replicas": 1]).contains("the first pods of its rollout"))
        #expect(live.decide(["replicas": 4]) == .allow && live.decide(Live.template("next")) == .allow)
        live.world.neighbors?[2]["status"]?["conditions"] = [["type": "PodScheduled", "reason": "Unschedulable"]]
        #expect(live.decide(["replicas": 1]) == .allow)
    }

    @Test("a shorter lease waits as a deletion does, also before its time has begun", arguments: [false, true])
    func shorterLease(hasBegun: Bool) throws {
        let live = try Live("Deployment", pods: ["old", "old"], budget: ["minAvailable": 2])
        var (lease, commitments) = (WorkloadLease(), Commitments(pools: []))
        (lease.namespace, lease.kind, lease.name, lease.uid) = (
            "shop", TargetKind(group: "apps", name: "Deployment"), "web", "u"
        )
        (lease.duration, lease.until) = (.hours(8), hasBegun ? live.world.now + .seconds(7_200) : nil)
        (lease.ending.patch, lease.ending.isCreated) = (["replicas": 0], true)
        commitments.leases = [lease]
        let context = GateContext(
            policies: live.world.policies, prices: PriceTable(books: [Fixture.book()], at: live.world.now),
            commitments: commitments, now: live.world.now)
        func losses(with length: JSONValue) -> [String] {
            let leased = live.object.merging(patch: ["metadata": ["annotations": ["interlock.dev/lease": length]]])
            let request = live.world.request(ObjectWrite(from: live.object, to: leased))
            return Gate.assess(request, in: context).plan.changes.flatMap(\.effects).map(\.text)
        }
        #expect(
            losses(with: "1m") == ["leaves 0 ready pods where PodDisruptionBudget web requires 2 when its lease ends"])
        #expect(losses(with: "9h") == [])
    }

    @Test("of two writes, the one that stops the pods waits")
    func twoSteps() throws {
        #expect(try Live("Deployment", pods: ["old", "bad"], ["replicas": 1]).decide(recreate) == .requireApproval)
        #expect(try Live("Deployment", pods: ["old"]).decide(recreate) == .allow)
        let paused = recreate.merging(patch: ["paused": true])
        #expect(try Live("Deployment", pods: ["old"], paused).decide(new) == .allow)
        #expect(
            try Live("Deployment", pods: ["old"], paused.merging(patch: new)).decide(["paused": false])
                == .requireApproval)
        #expect(try Live("StatefulSet", pods: ["old", "bad"]).decide(["replicas": 1]) == .requireApproval)
        #expect(try Live("StatefulSet", pods: ["bad", "old"]).decide(["replicas": 1]) == .requireApproval)
    }

    @Test(
        "a second template during a DaemonSet's surge waits unless the ready pod is the oldest on its node",
        arguments: [(Int64(9), Decision.requireApproval), (10, .requireApproval), (11, .allow)])
    func duplicateDaemon(second: Int64, expected: Decision) throws {
        var live = try Live(
            "DaemonSet", pods: ["old", "bad"],
            ["updateStrategy": ["rollingUpdate": ["maxSurge": 1, "maxUnavailable": 0]]])
        for (index, created) in [10, second].enumerated() {
            live.world.neighbors?[index]["metadata"]?["creationTimestamp"] = Timestamp(seconds: created).json
            live.world.neighbors?[index]["spec"] = ["nodeName": "a"]
        }
        #expect(live.decide(new) == expected)
    }

    @Test("a new template counts together with a concurrent autoscaler or deletion, in either order")
    func concurrent() throws {
        let live = try Live("StatefulSet", pods: ["old", "old"])
        let (world, pod) = (live.world, try #require(live.world.neighbors?.first))
        let rollout = world.request(ObjectWrite(from: live.object, to: live.object.merging(patch: ["spec": new])))
        for other in [live.autoscaling(1, 1), world.request(ObjectWrite(deleting: pod))] {
            for (first, second) in [(rollout, other), (other, rollout)] {
                let later = second.addingUpTransitions(
                    after: first.addingUpTransitions(under: world.policies).transitions, under: world.policies
                ).request
                #expect(
                    [first, later].map { Gate.assess($0, in: world.context).verdict.decision } == [
                        .allow, .requireApproval,
                    ])
            }
        }
    }

    @Test(
        "a loss under a budget does not hide the outage that it causes together with another change",
        arguments: [true, false])
    func hiddenOutage(isRolloutFirst: Bool) throws {
        let live = try Live("StatefulSet", pods: ["old", "old"], budget: ["minAvailable": 2])
        var rollout = live.world.request(ObjectWrite(from: live.object, to: live.object.merging(patch: ["spec": new])))
        rollout.changes[0].name = "image"
        var request = live.autoscaling(1, 5)
        request.changes.insert(rollout.changes[0], at: isRolloutFirst ? 0 : request.changes.count)
        let effects = Gate.assess(request, in: live.world.context).plan.changes.flatMap(\.effects)
        #expect(effects.contains { $0.text.contains("its 2 ready pods before a new one is ready") })
    }

    @Test("a scale-down counts together with the restart for a recent change of a ConfigMap", arguments: [1, 3])
    func recentReload(replicas: Int) throws {
        var live = try Live("StatefulSet", pods: ["old", "old"])
        live.object["metadata"]?["annotations"] = ["configmap.reloader.stakater.com/reload": "web"]
        live.world.neighbors?.append(live.object)
        let (world, old) = (live.world, WriteWorld.object("ConfigMap", ["data": ["PORT": "1"]]))
        let reload = world.request(ObjectWrite(from: old, to: old.merging(patch: ["data": ["PORT": "2"]])))
        let scale = world.request(
            ObjectWrite(from: live.object, to: live.object.merging(patch: ["spec": ["replicas": replicas.json]])))
        let later = scale.addingUpTransitions(
            after: reload.addingUpTransitions(under: world.policies).transitions, under: world.policies)
        #expect(
            [scale, later.request].map { Gate.assess($0, in: world.context).verdict.decision }
                == [.allow, replicas == 1 ? .requireApproval : .allow])
    }

    @Test(
        "a restart for a ConfigMap counts together with a concurrent change of the strategy, in either order",
        arguments: [
            ([:], ["strategy": ["type": "Recreate"]], Decision.requireApproval),
            (["paused": true, "strategy": ["type": "Recreate"]], ["paused": false], .requireApproval),
            ([:], ["strategy": ["rollingUpdate": ["maxUnavailable": 1]]], .allow),
        ] as [(JSONValue, JSONValue, Decision)])
    func loosenedReload(spec: JSONValue, patch: JSONValue, expected: Decision) throws {
        var live = try Live("Deployment", pods: ["old", "old"], spec)
        live.object["metadata"]?["annotations"] = ["configmap.reloader.stakater.com/reload": "web"]
        live.world.neighbors?.append(live.object)
        let (world, old) = (live.world, WriteWorld.object("ConfigMap", ["data": ["PORT": "1"]]))
        let reload = world.request(ObjectWrite(from: old, to: old.merging(patch: ["data": ["PORT": "2"]])))
        let edit = world.request(ObjectWrite(from: live.object, to: live.object.merging(patch: ["spec": patch])))
        for (first, second) in [(reload, edit), (edit, reload)] {
            let stops = first.addingUpTransitions(under: world.policies).transitions
            let later = second.addingUpTransitions(after: stops, under: world.policies).request
            #expect([first, later].map { Gate.assess($0, in: world.context).verdict.decision } == [.allow, expected])
        }
    }

    @Test("a safer strategy that is not stored yet does not excuse the restart for a ConfigMap")
    func unstoredStrategy() throws {
        var live = try Live("Deployment", pods: ["old", "old"], ["strategy": ["type": "Recreate"]])
        live.object["metadata"]?["annotations"] = ["configmap.reloader.stakater.com/reload": "web"]
        live.world.neighbors?.append(live.object)
        let (world, old) = (live.world, WriteWorld.object("ConfigMap", ["data": ["PORT": "1"]]))
        let reload = world.request(ObjectWrite(from: old, to: old.merging(patch: ["data": ["PORT": "2"]])))
        let patch = new.merging(patch: ["strategy": ["type": "RollingUpdate"]])
        let edit = world.request(ObjectWrite(from: live.object, to: live.object.merging(patch: ["spec": patch])))
        let later = reload.addingUpTransitions(
            after: edit.addingUpTransitions(under: world.policies).transitions, under: world.policies)
        #expect(
            [edit, later.request].map { Gate.assess($0, in: world.context).verdict.decision }
                == [.allow, .requireApproval])
    }

    @Test("an autoscaler's stop is over once its minimum is back at the replicas")
    func undone() throws {
        let live = try Live("StatefulSet", pods: ["old", "old", "old"])
        let stop = try #require(
            live.autoscaling(1, 3).addingUpTransitions(under: live.world.policies).transitions.first)
        #expect([2, 3].map { live.autoscaling($0, 3).changes.contains(where: stop.isUndone) } == [false, true])
    }

    @Test("a disruption budget holds for an autoscaler, a rollout, and a scale-down during a rollout")
    func budgets() throws {
        let three = try Live("Deployment", pods: ["old", "old", "old"], budget: ["minAvailable": 2])
        #expect(
            [three.autoscale(1, 1), three.autoscale(1, 3), three.autoscale(2, 3)] == [
                .requireApproval, .requireApproval, .allow,
            ])
        #expect(three.decide(new) == .allow)
        #expect(
            try Live("StatefulSet", pods: ["old", "old"], budget: ["maxUnavailable": 0]).loss(new).contains(
                "requires 2"))
        let stuck = try Live(
            "Deployment", pods: ["old", "old", "old", "bad", "bad"], ["replicas": 4], budget: ["minAvailable": 3])
        #expect(stuck.loss(["replicas": 3]) == "can leave 2 ready pods where PodDisruptionBudget web requires 3")
        #expect(stuck.decide(Live.template("old")) == .allow)
    }

    @Test(
        "an autoscaler that shrinks a Deployment during its rollout also shrinks the old ReplicaSet",
        arguments: [(100, 3, false), (4, 3, false), (3, 3, true), (100, 2, true)])
    func shrunkRollout(pods: Int, needed: Int, passes: Bool) throws {
        var live = try Live(
            "Deployment", pods: Array(repeating: "old", count: pods), budget: ["minAvailable": needed.json])
        let spec: JSONValue = [
            "minReplicas": 3, "maxReplicas": 100, "scaleTargetRef": ["kind": "Deployment", "name": "web"],
        ]
        live.world.neighbors?.append(WriteWorld.object("HorizontalPodAutoscaler", in: "autoscaling/v2", ["spec": spec]))
        let loss = "can leave 2 ready pods where PodDisruptionBudget web requires 3 at the minimum of its autoscaler"
        #expect(live.loss(new) == (passes ? "" : loss))
    }

    @Test(
        "the extra pods of a rollout need room under a GPU limit",
        arguments: [(16, Decision.requireApproval), (24, .requireApproval), (32, .allow)])
    func surge(limit: Int, expected: Decision) throws {
        let live = try Live("Deployment", pods: ["old", "old"], gpus: 8, policy: "bounds: {maxGPUs: \(limit)}")
        #expect(live.decide(Live.template("new", gpus: 8)) == expected)
    }

    @Test(
        "a schedule whose runs can overlap grows when it gets denser, or moves while a run lasts",
        arguments: [
            ("* * * * *", false, Decision.deny), ("30 4 * * *", false, .allow), ("30 4 * * *", true, .deny),
            ("0 2 * * 1", true, .allow),
        ])
    func schedules(schedule: String, isRunning: Bool, expected: Decision) throws {
        var live = try Live("Deployment", pods: [], policy: "bounds: {maxGPUs: 16}")
        let spec: JSONValue = ["schedule": "0 2 * * *", "jobTemplate": ["spec": Live.template("old", gpus: 8)]]
        live.object = WriteWorld.object(
            "CronJob", in: "batch/v1", ["spec": spec, "status": ["active": isRunning ? [["name": "a"]] : []]])
        #expect(live.decide(["schedule": schedule.json]) == expected)
    }

    @Test("a denser schedule cuts short the runs that it replaces")
    func replacedRuns() throws {
        var live = try Live("Deployment", pods: [])
        let spec: JSONValue = ["schedule": "0 2 * * *", "concurrencyPolicy": "Replace", "jobTemplate": ["spec": new]]
        live.object = WriteWorld.object("CronJob", in: "batch/v1", ["spec": spec])
        #expect(["* * * * *", "30 4 * * *"].map { live.decide(["schedule": $0.json]) } == [.requireApproval, .allow])
    }

    @Test("Repair moves a workload only while none of its pods is ready, and never to the control plane")
    func move() throws {
        let moved: JSONValue = ["template": ["spec": ["nodeSelector": ["zone": "b"]]]]
        #expect(try Live("Deployment", pods: ["bad"]).decide(moved) == .allow)
        #expect(try Live("Deployment", pods: ["old"]).decide(moved) == .requireApproval)
        #expect(
            try Live("Deployment", pods: ["bad"], ["template": ["spec": ["tolerations": [["operator": "Exists"]]]]])
                .decide(moved) == .requireApproval)
    }

    @Test("Repair returns to the revision whose pods are ready, and to no other")
    func revision() throws {
        let live = try Live(
            "Deployment", pods: ["b:1", "bad"], ["replicas": 1], revisions: ["a:1", "b:1", "c:1", "bad"])
        #expect(
            ["a:1", "b:1", "c:1"].map { live.decide(Live.template($0)) } == [
                .requireApproval, .allow, .requireApproval,
            ])
    }

    @Test(
        "Repair runs the template of a CronJob with its access, unless it is changed or suspended",
        arguments: ["note", "checksum/config", "rollme"])
    func run(annotation: String) throws {
        let pod: JSONValue = [
            "metadata": ["annotations": .object([annotation: "abc"])], "spec": ["serviceAccountName": "billing"],
        ]
        let template = Live.template("old").merging(patch: ["template": pod])
        func decide(job: JSONValue = [:], isSuspended: Bool = false) throws -> Decision {
            var world = try Live("Deployment", pods: []).world
            world.neighbors = [
                WriteWorld.object(
                    "CronJob", ["spec": ["suspend": .bool(isSuspended), "jobTemplate": ["spec": template]]])
            ]
            let metadata: JSONValue = ["ownerReferences": [["kind": "CronJob", "name": "web"]]]
            return world.decide(
                ObjectWrite(
                    from: nil,
                    to: WriteWorld.object(
                        "Job", in: "batch/v1", ["metadata": metadata, "spec": template.merging(patch: job)])))
        }
        #expect(try decide(job: ["backoffLimit": 6, "activeDeadlineSeconds": 600]) == .allow)
        #expect(
            try [decide(job: new), decide(job: ["parallelism": 9]), decide(isSuspended: true)] == [.deny, .deny, .deny])
    }

    @Test("Repair starts no second run of a CronJob that forbids overlaps", arguments: [true, false])
    func overlap(isRunning: Bool) throws {
        var world = try Live("Deployment", pods: []).world
        let template = Live.template("old").merging(patch: ["template": ["spec": ["hostPID": true]]])
        let job = WriteWorld.object(
            "Job", in: "batch/v1",
            ["metadata": ["ownerReferences": [["kind": "CronJob", "name": "web", "uid": "u"]]], "spec": template])
        world.neighbors =
            [
                WriteWorld.object(
                    "CronJob", ["spec": ["concurrencyPolicy": "Forbid", "jobTemplate": ["spec": template]]])
            ] + (isRunning ? [job] : [])
        #expect(world.decide(ObjectWrite(from: nil, to: job)) == (isRunning ? .requireApproval : .allow))
    }

    @Test("a first limit is a decrease, and a mistyped lease does not stop other changes")
    func smallCases() throws {
        let world = try WriteWorld(policies: [
            "shop": "allow: [{actions: [SetResources, SetImage], upTo: {memory: 64Gi}}]"
        ])
        #expect(
            world.decide(ObjectWrite(from: WriteWorld.web(container: ["resources": .null]), to: WriteWorld.web()))
                == .requireApproval)
        let mistyped: JSONValue = ["metadata": ["annotations": ["interlock.dev/lease": "4 hours"]]]
        #expect(
            world.decide(
                ObjectWrite(
                    from: WriteWorld.web(mistyped),
                    to: WriteWorld.web(container: ["image": "example.com:5000/web:2"], mistyped))) == .allow)
    }

    @Test("a pod is the last one of its workload, although others have its labels", arguments: [true, false])
    func lastPod(isDeletion: Bool) throws {
        var world = try Live("StatefulSet", pods: ["old", "old"]).world
        world.neighbors?[1]["metadata"]?["ownerReferences"] = [["kind": "Job", "name": "backup", "controller": true]]
        let pod = try #require(world.neighbors?.first).merging(patch: Live.template("old")["template"] ?? [:])
        let write =
            isDeletion
            ? ObjectWrite(deleting: pod) : ObjectWrite(from: pod, to: pod.merging(patch: new["template"] ?? [:]))
        #expect(
            world.assess(write).plan.changes.flatMap(\.effects).map(\.text) == [
                "stops the last ready pod of its StatefulSet"
            ])
    }

    @Test(
        "a shared budget also expects the missing pod of another workload",
        arguments: [(2, Decision.allow), (3, .requireApproval)])
    func sharedBudget(expectedPods: Int, expected: Decision) throws {
        var live = try Live("StatefulSet", pods: ["old", "old"], budget: ["maxUnavailable": 1])
        live.world.neighbors?[4]["status"] = ["expectedPods": expectedPods.json]
        #expect(live.decide(new) == expected)
    }

    @Test("the daemons of a revision stay when their placement returns")
    func daemonUndo() throws {
        let live = try Live(
            "DaemonSet", pods: ["old", "old", "bad"], ["template": ["spec": ["nodeSelector": ["zone": "b"]]]])
        var undo = Live.template("old")
        undo["template"]?["spec"]?["nodeSelector"] = .null
        #expect(live.loss(undo) == "")
    }

    @Test(
        "old pods with a long grace period need room under a GPU limit",
        arguments: [(30, Decision.allow), (120, .requireApproval)])
    func slowRollout(grace: Int, expected: Decision) throws {
        let spec: JSONValue = ["template": ["spec": ["terminationGracePeriodSeconds": grace.json]]]
        var live = try Live("Deployment", pods: ["old", "old", "old"], spec, gpus: 8, policy: "bounds: {maxGPUs: 40}")
        for index in 0..<3 { live.world.neighbors?[index]["spec"] = ["nodeName": "a"] }
        #expect(live.decide(Live.template("new", gpus: 8)) == expected)
    }

    @Test(
        "so does a deleted pod beside its replacement", arguments: [(30, false), (120, true)])
    func slowDeletion(grace: Int, waits: Bool) throws {
        let world = try Live("Deployment", pods: ["old", "old"], gpus: 8, policy: "bounds: {maxGPUs: 15}").world
        var pod = try #require(world.neighbors?.first)
        pod["spec"] = Live.template("old", gpus: 8)[path: "template", "spec"]?.merging(patch: [
            "nodeName": "a", "terminationGracePeriodSeconds": grace.json,
        ])
        pod["status"]?["phase"] = "Running"
        let rules = world.assess(ObjectWrite(deleting: pod)).verdict.rules
        #expect(rules.contains { $0.code == "SurgeExceedsGPUs" } == waits)
    }

    @Test("an undo needs no room for the pods that it keeps")
    func slowUndo() throws {
        let grace: JSONValue = ["template": ["spec": ["terminationGracePeriodSeconds": 120]]]
        var live = try Live(
            "Deployment", pods: ["old", "old", "bad"], grace.merging(patch: ["replicas": 2]), gpus: 8,
            policy: "bounds: {maxGPUs: 24}")
        live.world.neighbors = live.world.neighbors?.map {
            $0.merging(patch: ["spec": $0["kind"] == "Pod" ? ["nodeName": "a"] : grace])
        }
        #expect(live.decide(Live.template("old", gpus: 8)) == .allow)
    }

    @Test(
        "a shared budget counts the pods that another workload has yet to stop",
        arguments: [
            ("old", [:], .allow), ("new", [:], .requireApproval), ("old", ["replicas": 1], .requireApproval),
            ("new", ["updateStrategy": ["rollingUpdate": ["partition": 1]]], .allow),
        ] as [(String, JSONValue, Decision)])
    func otherRollout(revision: String, spec: JSONValue, expected: Decision) throws {
        var live = try Live("StatefulSet", pods: ["old", "old"], budget: ["minAvailable": 3])
        let other = try Live("StatefulSet", pods: ["old", revision], spec)
        let owner: JSONValue = ["kind": "StatefulSet", "name": "db", "controller": true]
        live.world.neighbors? += (other.world.neighbors ?? []).prefix(2).map {
            $0.merging(patch: ["metadata": ["ownerReferences": [owner]]])
        }
        live.world.neighbors?.append(
            other.object.merging(patch: ["metadata": ["name": "db"], "status": ["updateRevision": revision.json]]))
        #expect(live.decide(new) == expected)
    }

    @Test("neither a label of its own makes a pod the last one, nor does another toleration stop all daemons")
    func noOutage() throws {
        var world = try Live("StatefulSet", pods: ["old", "old"]).world
        world.neighbors?[0]["metadata"]?["labels"]?["leader"] = "true"
        #expect(world.decide(ObjectWrite(deleting: try #require(world.neighbors?.first))) == .allow)
        #expect(
            try Live("DaemonSet", pods: ["old", "old"]).loss(["template": ["spec": ["tolerations": [["key": "a"]]]]])
                == "")
    }

    @Test("Revert does not repeat a change that was undone", arguments: [false, true])
    func revertedUndo(isUndo: Bool) throws {
        var world = try WriteWorld("{allow: [{actions: [Reconfigure, Revert]}]}")
        let (plain, secret) = (
            WriteWorld.web(), WriteWorld.web(container: ["envFrom": [["secretRef": ["name": "db"]]]])
        )
        var removal = world.request(ObjectWrite(from: secret, to: plain))
        removal.changes[0].state.restoresRevision = isUndo
        world.record(removal)
        #expect(world.decide(ObjectWrite(deleting: plain)) == .requireApproval)
        #expect(world.decide(ObjectWrite(from: plain, to: secret)) == (isUndo ? .requireApproval : .allow))
    }

    @Test("a DaemonSet that gives up its surge during a rollout keeps one pod on each node", arguments: ["bad", "new"])
    func endedSurge(revision: String) throws {
        func strategy(surge: Int) -> JSONValue {
            [
                "updateStrategy": [
                    "rollingUpdate": ["maxSurge": surge.json, "maxUnavailable": (surge == 0 ? 1 : 0).json]
                ]
            ]
        }
        var live = try Live("DaemonSet", pods: ["old", revision], strategy(surge: 1), revisions: ["old", revision])
        live.object["status"]?["desiredNumberScheduled"] = 1
        #expect([0, 2].map { live.decide(strategy(surge: $0)) } == [.requireApproval, .allow])
    }

    @Test("a budget expects the daemons that are missing", arguments: [(2, Decision.allow), (3, .requireApproval)])
    func missingDaemon(nodes: Int, expected: Decision) throws {
        var live = try Live("DaemonSet", pods: ["old", "old"], budget: ["maxUnavailable": 1])
        live.object["status"]?["desiredNumberScheduled"] = nodes.json
        live.world.neighbors?.append(live.object)
        #expect(live.world.decide(ObjectWrite(deleting: try #require(live.world.neighbors?.first))) == expected)
    }
}
