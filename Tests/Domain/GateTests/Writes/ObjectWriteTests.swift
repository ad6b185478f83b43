import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Direct writes: what is judged, and what an approval covers")
struct ObjectWriteTests {
    private typealias World = WriteWorld

    @Test("the task of a write has the same plan as the write")
    func requested() throws {
        let old = World.web(container: ["env": [["name": "A", "value": "private"], ["name": "B", "value": "2"]]])
        let new = World.web(
            replicas: 4, container: ["env": [["name": "C", "value": "3"], ["name": "A", "value": "private"]]])
        let write = ObjectWrite(from: old, to: new)
        let requested = write.requested(named: "write")
        #expect(try ObjectWrite(requested, on: old) == write)
        #expect(!requested.json.text().contains("private"))
        #expect(throws: ObjectWrite.Problem.self) { try ObjectWrite(requested, on: World.web()) }
        #expect(throws: ObjectWrite.Problem.self) {
            try ObjectWrite(requested, on: old.merging(patch: ["metadata": ["uid": "new"]]))
        }
    }

    @Test("a deletion is taken back by its manifest, and not by more replicas or another volume")
    func recreation() {
        func reverses(_ stored: JSONValue, by new: JSONValue) -> Bool {
            ObjectWrite(from: nil, to: new).reverses(ObjectWrite(deleting: stored))
        }
        func web(_ replicas: Int, container: JSONValue = [:], annotations: JSONValue = .null) -> JSONValue {
            let metadata: JSONValue = ["labels": ["app": "web"], "annotations": annotations]
            return World.web(replicas: replicas, container: container, ["spec": ["template": ["metadata": metadata]]])
        }
        let restarted = web(3, annotations: ["kubectl.kubernetes.io/restartedAt": "noon"])
        #expect(reverses(restarted, by: web(3)) && reverses(restarted, by: web(2)))
        #expect(!reverses(restarted, by: web(4)))
        #expect(!reverses(restarted, by: web(3, container: ["command": ["sh"]])))

        let claim = World.object("PersistentVolumeClaim", ["spec": ["storageClassName": "fast"]])
        let bound = claim.merging(patch: [
            "metadata": ["annotations": ["pv.kubernetes.io/bind-completed": "yes"]], "spec": ["volumeName": "mine"],
        ])
        #expect(reverses(bound, by: claim))
        #expect(!reverses(bound, by: claim.merging(patch: ["spec": ["volumeName": "theirs"]])))

        let service = World.object("Service", ["spec": ["type": "LoadBalancer"]])
        let served = service.merging(patch: [
            "metadata": ["finalizers": ["service.kubernetes.io/load-balancer-cleanup"]],
            "spec": ["clusterIP": "10.96.0.7"],
        ])
        #expect(reverses(served, by: service))
    }

    private func web(_ names: String, replicas: Int = 2, valueOfB: JSONValue = "1") -> JSONValue {
        let variables: [JSONValue] = names.map { ["name": .string(String($0)), "value": $0 == "B" ? valueOfB : "1"] }
        return World.web(replicas: replicas, container: ["env": .array(variables)])
    }

    @Test("the order in which a merge leaves the variables makes no other write, unless one refers to another")
    func mergedOrder() {
        func isSame(_ first: String, _ second: String, valueOfB: JSONValue = "1") -> Bool {
            let results = [first, second].map { ObjectWrite(from: web("AD"), to: web($0, valueOfB: valueOfB)) }
            return results[0].inEarlierOrder == results[1].inEarlierOrder && results[0].marks == results[1].marks
        }
        #expect(isSame("ABD", "ADB") && isSame("ABD", "ADB", valueOfB: "$(A)"))
        #expect(!isSame("ABD", "ADB", valueOfB: "$(D)"))
    }

    @Test("a new order alone replaces the pods, so neither an approved scale nor its way back includes it")
    func deliberateOrder() {
        let scale = ObjectWrite(from: web("AB"), to: web("AB", replicas: 4))
        #expect(ObjectWrite(from: web("AB"), to: web("BA", replicas: 4)).inEarlierOrder != scale)
        #expect(ObjectWrite(from: web("AB", replicas: 4), to: web("AB")).reverses(scale))
        #expect(!ObjectWrite(from: web("AB", replicas: 4), to: web("BA")).reverses(scale))
    }

    @Test("any new value of rollme is the same restart, but never the same as no restart")
    func rollValue() {
        func write(_ old: JSONValue, _ new: JSONValue) -> ObjectWrite {
            func rolled(_ value: JSONValue, replicas: Int) -> JSONValue {
                web("A", replicas: replicas).merging(
                    patch: ["spec": ["template": ["metadata": ["annotations": ["rollme": value]]]]])
            }
            return ObjectWrite(from: rolled(old, replicas: 2), to: rolled(new, replicas: 4)).asPredicted
        }
        #expect(write("a", "b") == write("a", "c"))
        #expect(write("a", "b") != write("a", "a"))
        #expect(write("(any)", "b") != write("(any)", "(any)"))
    }

    @Test("in a custom kind, an approval covers only the order that the approver saw")
    func customOrder() {
        func write(_ order: [JSONValue]) -> ObjectWrite {
            func object(_ names: [JSONValue]) -> JSONValue {
                World.object("Mirror", in: "example.com/v1", ["spec": ["volumes": .array(names.map { ["name": $0] })]])
            }
            return ObjectWrite(from: object(["a"]), to: object(order))
        }
        let (last, first) = (write(["a", "b"]), write(["b", "a"]))
        #expect(last.inEarlierOrder != first.inEarlierOrder)
        #expect(last.marks.after != first.marks.after)
    }

    @Test("an admitted update is recognized after a reloader's write, but cannot bring a restart or a variable with it")
    func reloads() {
        func web(_ replicas: Int, _ name: JSONValue? = nil) -> JSONValue {
            World.web(replicas: replicas, container: name.map { ["env": [["name": $0, "value": "1"]]] } ?? [:])
        }
        let approved = ObjectWrite(from: web(2), to: web(3))
        let requested = approved.requested(named: "scale")
        func matches(_ old: JSONValue, _ new: JSONValue) -> Bool {
            ObjectWrite(from: old, to: new).matches(requested, admitted: approved.admitted(as: requested))
        }
        #expect(matches(web(2, "STAKATER_DB_SECRET"), web(3, "STAKATER_DB_SECRET")))
        #expect(!matches(web(2), web(3, "STAKATER_DB_SECRET")))
        #expect(!matches(web(2, "DEBUG"), web(3, "DEBUG")))
        #expect(!matches(web(2, "STAKATER_DB_SECRET"), web(4, "STAKATER_DB_SECRET")))
    }

    @Test("a node port counts as allocated only if the field managers show that nobody chose it")
    func nodePorts() {
        func planned(_ managers: JSONValue) -> JSONValue? {
            let old = World.object("Service", ["spec": ["ports": [["port": 80, "protocol": "TCP"]]]])
            let ports: JSONValue = [["port": 80, "protocol": "TCP", "nodePort": 30080]]
            let new = old.merging(patch: ["metadata": ["managedFields": managers], "spec": ["ports": ports]])
            return ObjectWrite(from: old, to: new).after?[path: "spec", "ports"]?.arrayValue?.first?["nodePort"]
        }
        let port: JSONValue = [#"k:{"port":80,"protocol":"TCP"}"#: ["f:nodePort": [:]]]
        #expect(planned([["fieldsV1": ["f:spec": ["f:type": [:]]]]]) == 0)
        #expect(planned([["fieldsV1": ["f:spec": ["f:ports": port]]]]) == 30080)
        #expect(planned(.null) == 30080)
    }

    @Test("a patch cannot copy a value that its requester may not read")
    func copying() throws {
        var requested = World.restart().requested(named: "write")
        requested.patch = [["op": "copy", "from": "/spec/template", "path": "/spec/other"]]
        #expect(throws: ObjectWrite.Problem.self) { try ObjectWrite(requested, on: World.web()) }
    }

    @Test("a plan covers the repeated command, and no other write")
    func planned() throws {
        let world = try World()
        let restart = try #require(world.assess(World.restart(at: "noon")).plan.changes.first)
        #expect(World.restart(at: "later").isPlanned(as: restart))
        let scale = try #require(world.assess(World.scale(from: 3, to: 30)).plan.changes.first)
        #expect(World.scale(from: 3, to: 30).isPlanned(as: scale))
        for other in [
            World.scale(from: 3, to: 31), World.scale(from: 4, to: 30), ObjectWrite(deleting: World.web()),
            ObjectWrite(
                from: World.web(), to: World.web(replicas: 30, ["metadata": ["finalizers": ["example.com/stay"]]])),
        ] { #expect(!other.isPlanned(as: scale)) }
        let pod = World.object("Pod", ["spec": [:]])
        func exec(_ command: JSONValue) -> ObjectWrite {
            ObjectWrite(connectingTo: pod, subresource: "exec", options: ["command": [command]])
        }
        let assessment = world.assess(exec("ls"))
        #expect(assessment.verdict.decision == .requireApproval)
        let list = try #require(assessment.plan.changes.first)
        #expect(exec("ls").isPlanned(as: list) && !exec("sh").isPlanned(as: list))
    }

    @Test("a write to a Secret is denied, and its content is nowhere in the plan or the request")
    func secret() throws {
        let write = ObjectWrite(
            from: World.object("Secret", ["data": ["key": "b2xk"]]),
            to: World.object("Secret", ["data": ["key": "bmV3"]]))
        let assessment = try World().assess(write)
        #expect(assessment.verdict.decision == .deny)
        let shown = assessment.plan.json.text() + write.requested(named: "write").json.text()
        #expect(!shown.contains("b2xk") && !shown.contains("bmV3"))
    }

    @Test("a kind that no policy names is denied, also beside a policy on trial")
    func closed() throws {
        let write = ObjectWrite(from: nil, to: World.object("Service", ["spec": ["type": "LoadBalancer"]]))
        #expect(try World().assess(write).verdict.decision == .deny)
        #expect(try World("enforcement: Audit").assess(write).verdict.decision == .deny)
    }

    @Test("the reservation of a write that is never stored is released")
    func reservation() throws {
        var world = try World("bounds: {maxGPUs: 100}")
        #expect(world.make(World.scale(from: 3, to: 4, gpus: 2)) == .allow)
        func read() throws -> Int? {
            let (context, live) = (world.context, World.scale(from: 3, to: 3, gpus: 2).change(named: "live"))
            world.list.follow(
                try #require(world.list.entries.last), WorkloadList.Reading(live: live, mayStillBeWritten: false),
                in: context)
            return world.list.entries.last?.gpus
        }
        #expect(try read() == 8)
        world.now = world.now + WorkloadList.writeTime + .seconds(1)
        #expect(try read() == 6)
    }

    @Test("statistics stay within their limits, and keep the totals")
    func statistics() {
        var all = WriteStatistics()
        let total = WriteStatistics.maximumCounts + 100
        for number in 0..<total {
            var write = StoppedWrite()
            (write.at, write.user, write.outcome) = (Fixture.now + .seconds(number * 3_600), "agent-\(number)", .denied)
            all = all.adding(WriteStatistics(of: write, action: "Scale"))
        }
        #expect(all.counts.count <= WriteStatistics.maximumCounts && all.recent.count == WriteStatistics.maximumRecent)
        #expect(all.counts.reduce(0) { $0 + $1.count } == total)
        #expect(all.recent.first?.user == "agent-\(total - 1)")
    }
}
