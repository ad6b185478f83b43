import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@Suite("Rolling back direct writes")
struct WriteReversalTests {
    private static let holders: [JSONValue] = [["metadata": ["uid": "of-the-service-account"]]]

    /// One object, and the agent's writes to it as they come back from a record.
    private struct Life {
        var live: JSONValue
        var writes: [RecordedWrite] = []

        mutating func write(_ new: JSONValue) throws {
            try note(RecordedWrite(ObjectWrite(from: live, to: new), result: new))
            live = new
        }

        mutating func note(_ write: RecordedWrite) throws {
            var write = write.locked(with: holders)
            write.id = "w\(writes.count + 1)"
            writes.insert(try RecordedWrite(json: JSONValue(parsing: write.json.text())), at: 0)
        }

        @discardableResult
        mutating func rollBack(_ selected: [RecordedWrite]? = nil) -> WriteReversal {
            let reversal = WriteReversal(of: selected ?? writes, live: live, holders: holders)
            if case .restore(let patch) = reversal.action {
                let manager: JSONValue = ["manager": .string(WriteReversal.fieldManager), "time": Fixture.now.json]
                live = live.merging(patch: patch).merging(patch: ["metadata": ["managedFields": [manager]]])
            }
            return reversal
        }
    }

    // MARK: Any series of writes

    private static let slots = [
        "replicas", "image", "memory", "args", "probe", "env A", "env B", "env C", "label", "note", "sidecar",
    ]

    /// A Deployment whose fields are set, in a way that shares no code with the rollback.
    private static func deployment(_ values: [String: Int], order: [String] = ["A", "B", "C"]) -> JSONValue {
        var main: JSONValue = ["name": "web", "image": .string("web:\(values["image"] ?? 0)"), "resources": [:]]
        if let size = values["memory"] { main["resources"] = ["limits": ["memory": .string("\(size)Mi")]] }
        main["args"] = values["args"].map { ["--token", .string("secret-\($0)")] }
        main["readinessProbe"] = values["probe"].map { ["httpGet": ["path": .string("/secret-\($0)"), "port": 80]] }
        let variables: [JSONValue] = order.compactMap { name in
            values["env \(name)"].map { ["name": .string(name), "value": .string("secret-\($0)")] }
        }
        main["env"] = variables.isEmpty ? nil : .array(variables)
        let sidecar: [JSONValue] = values["sidecar"].map { [["name": "proxy", "image": .string("proxy:\($0)")]] } ?? []
        var template: JSONValue = ["spec": ["containers": .array([main] + sidecar)]]
        template["metadata"] = values["note"].map { ["annotations": ["example.com/note": .string("secret-\($0)")]] }
        let labels: JSONValue = values["label"].map { ["tier": .string("t\($0)")] } ?? [:]
        return WriteWorld.object(
            "Deployment", in: "apps/v1",
            [
                "metadata": ["labels": labels],
                "spec": ["replicas": (values["replicas"] ?? 1).json, "template": template],
            ])
    }

    private static func variables(of object: JSONValue) -> [String] {
        let main = object[path: "spec", "template", "spec", "containers"]?[0]
        return main?["env"]?.arrayValue?.compactMap { $0["name"]?.stringValue } ?? []
    }

    @Test("after any series of writes by an agent and a person, exactly the fields that the agent wrote last return")
    func anySeries() throws {
        for _ in 0..<400 {
            var generator = SeededGenerator()
            var next = 0
            var values: [String: Int] = [:]
            // A removal leaves no value, so nobody could tell a person's removal from the agent's own.
            var removed: Set<String> = []
            func change(_ slot: String) {
                next += 1
                let mayRemove = values[slot] != nil && !["replicas", "image"].contains(slot) && !removed.contains(slot)
                let isRemoved = mayRemove && Bool.random(using: &generator)
                if isRemoved || values[slot] == nil { removed.insert(slot) }
                values[slot] = isRemoved ? nil : next
            }
            for slot in Self.slots where ["replicas", "image"].contains(slot) || Bool.random(using: &generator) {
                change(slot)
            }
            removed = []
            var expected = values
            var life = Life(live: Self.deployment(values))
            var hasPerson = false
            for _ in 0..<Int.random(in: 1...10, using: &generator) {
                let slots = Self.slots.shuffled(using: &generator).prefix(Int.random(in: 1...3, using: &generator))
                slots.forEach(change)
                if Int.random(in: 0..<3, using: &generator) > 0 {
                    try life.write(Self.deployment(values))
                } else {
                    for slot in slots { expected[slot] = values[slot] }
                    life.live = Self.deployment(values)
                    hasPerson = true
                }
            }
            let seed: Comment = "seed \(generator.seed)"
            #expect(!life.writes.json.text().contains("secret-"), seed)
            let reversal = life.rollBack()
            // A person's variable can take the place of one that the agent removed.
            let wanted = Self.deployment(expected, order: hasPerson ? Self.variables(of: life.live) : ["A", "B", "C"])
            #expect(Self.variables(of: life.live).sorted() == Self.variables(of: Self.deployment(expected)), seed)
            #expect(life.live["spec"] == wanted["spec"], seed)
            #expect(life.live[path: "metadata", "labels"] ?? [:] == wanted[path: "metadata", "labels"], seed)
            #expect(hasPerson || reversal.remainders.isEmpty, seed)
            #expect(life.rollBack().action == .none, "a second rollback changes nothing; \(seed)")
        }
    }

    // MARK: Single cases

    @Test("a person who returns a field to an earlier value of the agent keeps that value")
    func earlierValue() throws {
        var life = Life(live: Self.deployment(["image": 0]))
        for image in 1...2 { try life.write(Self.deployment(["image": image])) }
        life.live = Self.deployment(["image": 1])
        let reversal = life.rollBack()
        #expect(reversal.action == .none && reversal.remainders.map(\.write) == ["w1"])
    }

    @Test("after the rollback of the latest write, that of all writes restores the rest")
    func oneAndThenAll() throws {
        var life = Life(live: Self.deployment(["env A": 0]))
        for value in 1...2 { try life.write(Self.deployment(["env A": value])) }
        life.rollBack([life.writes[0]])
        #expect(life.live["spec"] == Self.deployment(["env A": 1])["spec"])
        #expect(life.rollBack().remainders.isEmpty && life.live["spec"] == Self.deployment(["env A": 0])["spec"])
        #expect(life.rollBack().remainders.isEmpty)
    }

    @Test("a hidden value opens only with both the target and the namespace's ServiceAccount")
    func keys() throws {
        var life = Life(live: Self.deployment(["env A": 1]))
        try life.write(Self.deployment([:]))
        let other: JSONValue = ["metadata": ["uid": "guessed"]]
        for holders in [nil, [other]] {
            let reversal = WriteReversal(of: life.writes, live: life.live, holders: holders)
            #expect(
                reversal.action == .none && reversal.remainders.first?.reason.contains("ServiceAccount default") == true
            )
        }
        var forged = life.writes[0]
        forged.uidDigest = "guessed"
        #expect(
            WriteReversal(of: [forged], live: life.live.merging(patch: other), holders: Self.holders).action == .none)
        #expect(life.rollBack().after?.text().contains("secret-1") == true)
    }

    @Test("the agent's own object is deleted, unless someone needs it or it would lose data")
    func creation() throws {
        func action(of created: JSONValue, later patch: JSONValue = [:], replaced: String? = nil) throws
            -> WriteReversal.Action
        {
            var life = Life(live: created)
            try life.note(RecordedWrite(ObjectWrite(from: nil, to: created), result: created))
            try life.write(created.merging(patch: ["metadata": ["labels": ["by": "agent"]]]))
            let live = life.live.merging(patch: patch)
            return WriteReversal(of: life.writes, live: live, holders: Self.holders, replaced: replaced).action
        }
        let web = Self.deployment(["env A": 1])
        #expect(try action(of: web, later: ["status": ["readyReplicas": 1]]) == .delete)
        #expect(try action(of: web, later: ["spec": ["replicas": 5]]) != .delete)
        #expect(try action(of: web, later: ["metadata": ["annotations": ["interlock.dev/keep": "true"]]]) != .delete)
        #expect(try action(of: web, later: ["metadata": ["uid": "another"]]) == .none)
        #expect(try action(of: web, replaced: "Deployment old") != .delete)
        #expect(try action(of: WriteWorld.object("PersistentVolumeClaim", ["spec": [:]])) != .delete)
    }

    @Test("a key that a workload names stays in its ConfigMap, and the other keys are restored")
    func neededKey() throws {
        var life = Life(live: WriteWorld.object("ConfigMap", ["data": ["MODE": "a"]]))
        try life.write(life.live.merging(patch: ["data": ["MODE": "b", "NEW": "x"]]))
        let variable: JSONValue = ["name": "NEW", "valueFrom": ["configMapKeyRef": ["name": "web", "key": "NEW"]]]
        let paths = RollbackNeighbors.keys(
            removedBy: WriteReversal(of: life.writes, live: life.live, holders: Self.holders), from: "web",
            neededBy: WriteWorld.web(container: ["env": [variable]]))
        try #require(paths == ["/data/NEW"])
        let reversal = WriteReversal(
            of: life.writes, live: life.live, holders: Self.holders, needed: [paths[0]: "Deployment web"])
        #expect(reversal.action == .restore(["data": ["MODE": "a"]]) && reversal.remainders.map(\.path) == paths)
    }

    @Test("a rollback that would cut a working Service or Ingress off is refused, and no other")
    func traffic() {
        func workload(_ app: String, port: String = "api", replicas: Int = 1) -> JSONValue {
            let template: JSONValue = [
                "metadata": ["labels": ["app": .string(app)]],
                "spec": ["containers": [["ports": [["name": .string(port)]]]]],
            ]
            return [
                "metadata": ["uid": .string(app)], "spec": ["replicas": replicas.json, "template": template],
                "status": ["readyReplicas": replicas.json],
            ]
        }
        func service(_ app: String) -> JSONValue {
            [
                "metadata": ["name": "web", "uid": "service"],
                "spec": ["selector": ["app": .string(app)], "ports": [["targetPort": "api"]]],
            ]
        }
        func kept(_ workloads: [RollbackTraffic.Fate], service then: JSONValue?, hasIngress: Bool = false) -> [String] {
            let ingress: JSONValue = ["spec": ["defaultBackend": ["service": ["name": "web"]]]]
            return RollbackTraffic(
                workloads: workloads, services: [(service("new"), then)],
                routes: hasIngress
                    ? [ServiceRoute(ingress, of: TargetKind(group: "networking.k8s.io", name: "Ingress"))] : []
            ).objections.keys.sorted()
        }
        let (new, old, idle) = (workload("new"), workload("old"), workload("old", replicas: 0))
        #expect(kept([(new, nil), (old, old)], service: service("old")) == [])
        #expect(kept([(new, nil)], service: nil) == [])
        #expect(kept([(new, workload("new", replicas: 0))], service: service("new")) == [])
        #expect(kept([(new, nil), (idle, idle)], service: service("old")) == ["new", "service"])
        #expect(kept([(new, nil)], service: service("new")) == ["new", "service"])
        #expect(kept([(new, workload("new", port: "http"))], service: service("new")) == ["new", "service"])
        #expect(kept([(new, new)], service: nil, hasIngress: true) == ["service"])
    }

    @Test("a restored reference names the Secret whose earlier keys it needs")
    func secretReference() throws {
        func web(_ key: JSONValue) -> JSONValue {
            WriteWorld.web(container: [
                "env": [["name": "A", "valueFrom": ["secretKeyRef": ["name": "db", "key": key]]]]
            ])
        }
        var life = Life(live: web("old"))
        try life.write(web("new"))
        #expect(RollbackNeighbors.secrets(restoredBy: life.rollBack()) == ["db"])
    }

    @Test("a deletion, a Secret, a connection and a huge write are listed with their reasons")
    func impossible() throws {
        let secret = WriteWorld.object("Secret", ["data": ["password": "b2xk"]])
        let large = WriteWorld.object("ConfigMap", ["data": ["file": .string(String(repeating: "x", count: 200_000))]])
        let writes: [(ObjectWrite, JSONValue?)] =
            [
                (ObjectWrite(deleting: WriteWorld.web()), nil),
                (ObjectWrite(connectingTo: WriteWorld.object("Pod", [:]), subresource: "exec", options: nil), nil),
            ]
            + [secret, large].map { old in
                let new = old.merging(patch: ["data": ["password": "bmV3", "file": "eQ=="]])
                return (ObjectWrite(from: old, to: new), new)
            }
        for (write, result) in writes {
            let recorded = RecordedWrite(write, result: result)
            let reversal = WriteReversal(of: [recorded], live: result, holders: nil)
            #expect(reversal.action == .none && reversal.remainders.count == 1, "\(recorded.title)")
            #expect(recorded.json.bytes().count < 1_000 && !recorded.json.text().contains("b2xk"))
        }
    }

    @Test("10,000 writes stay within the record's limit, state the gap, and displace no other kind of write")
    func flood() throws {
        var status = VerdictRecordStatus()
        func add(_ write: RecordedWrite, operation: String, at second: Int) {
            var one = VerdictRecordStatus()
            one.writes = [write]
            one.writes[0].operation = operation
            one.writes[0].at = Fixture.now + .seconds(second)
            status.add(one)
        }
        let (old, new) = (Self.deployment(["note": 1]), Self.deployment(["note": 2]))
        let write = RecordedWrite(ObjectWrite(from: old, to: new), result: new).locked(with: Self.holders)
        add(write, operation: "SetImage", at: 0)
        for second in 1...10_000 { add(write, operation: "Label", at: second) }
        #expect(status.fit() <= VerdictRecordStatus.maximumWriteBytes)
        #expect(status.writes.count <= VerdictRecordStatus.maximumWrites && status.writes.last?.operation == "SetImage")
        #expect(status.writesDroppedUntil == Fixture.now + .seconds(10_001 - status.writes.count))
    }

    @Test("without its second key, a record has no hidden value")
    func withoutHolder() {
        let (old, new) = (
            WriteWorld.object("ConfigMap", ["data": ["a": "1"]]), WriteWorld.object("ConfigMap", ["data": ["a": "2"]])
        )
        let write = RecordedWrite(ObjectWrite(from: old, to: new), result: new)
        #expect(write.locked(with: Self.holders).sealed != nil)
        #expect(write.locked(with: nil).sealed == nil)
        #expect(write.locked(with: nil).omission?.contains("ServiceAccount default") == true)
    }

    @Test("what the role view can read does not decrypt the values of a custom kind")
    func customKind() {
        let old = WriteWorld.object("Model", in: "example.com/v1", ["spec": ["token": "secret", "size": 1]])
        let new = old.merging(patch: ["spec": ["token": .null]])
        let write = RecordedWrite(ObjectWrite(from: old, to: new), result: new)
        let holders: [JSONValue] = write.keyHolders(in: "shop").map { ["metadata": ["uid": $0.kind.kind.json]] }
        func action(_ known: [JSONValue]) -> WriteReversal.Action {
            WriteReversal(of: [write.locked(with: holders)], live: new, holders: known).action
        }
        #expect(action([["metadata": ["uid": "ServiceAccount"]]]) == .none)
        #expect(action(holders) == .restore(["spec": ["token": "secret"]]))
    }

    @Test(
        "a workload needs a ConfigMap unless its controller is checked instead",
        arguments: [("example.com/v1", "Model", true), ("apps/v1", "ReplicaSet", true), ("batch/v1", "CronJob", false)])
    func ownedUser(version: String, kind: String, isNeeded: Bool) {
        var write = RecordedWrite()
        write.name = "settings"
        var workload = WriteWorld.web(container: ["envFrom": [["configMapRef": ["name": "settings"]]]])
        workload["metadata"]?["ownerReferences"] = [
            ["apiVersion": version.json, "kind": kind.json, "name": "a", "controller": true]
        ]
        #expect(RollbackNeighbors.uses(write, workload) == isNeeded)
    }

    @Test("a key that is mounted with subPath stays", arguments: ["data", "binaryData"])
    func mountedKey(field: String) throws {
        var life = Life(live: WriteWorld.object("ConfigMap", ["data": ["MODE": "a"]]))
        try life.write(life.live.merging(patch: .object([field: ["file": "eA==", "unused": "eA=="]])))
        let workload = WriteWorld.web(
            container: ["volumeMounts": [["name": "v", "subPath": "file"]]],
            ["spec": ["template": ["spec": ["volumes": [["name": "v", "configMap": ["name": "web"]]]]]]])
        let reversal = WriteReversal(of: life.writes, live: life.live, holders: Self.holders)
        let paths = RollbackNeighbors.keys(removedBy: reversal, from: "web", neededBy: workload)
        try #require(paths == ["/\(field)/file"])
        let kept = WriteReversal(
            of: life.writes, live: life.live, holders: Self.holders, needed: [paths[0]: "Deployment web"])
        #expect(kept.action == .restore(.object([field: ["unused": .null]])))
    }

    @Test("a serving pod needs its ConfigMap, unless that is optional", arguments: [true, false], [true, false])
    func servingPod(isReady: Bool, isOptional: Bool) {
        var write = RecordedWrite()
        write.name = "settings"
        let volume: JSONValue = ["configMap": ["name": "settings", "optional": isOptional.json]]
        let pod = WriteWatchTests.pod(ready: isReady ? 1 : nil, [:], ["spec": ["volumes": [volume]]])
        #expect(RollbackNeighbors.uses(write, pod) == (isReady && !isOptional))
    }

    @Test("the failing pods of a DaemonSet are replaced only under OnDelete", arguments: ["OnDelete", "RollingUpdate"])
    func onDelete(strategy: String) throws {
        let patch: JSONValue = ["kind": "DaemonSet", "spec": ["updateStrategy": ["type": strategy.json]]]
        var life = Life(live: WriteWorld.web(patch))
        try life.write(WriteWorld.web(container: ["image": "web:bad"], patch))
        let reversal = WriteReversal(of: life.writes, live: life.live, holders: Self.holders)
        #expect(RollbackNeighbors.leavesPods(reversal, of: life.writes[0].kind) == (strategy == "OnDelete"))
    }

    @Test("a pod is behind its restored ConfigMap only if it is older", arguments: ["00", "10", "20"])
    func behind(second: String) throws {
        func time(_ second: String) -> JSONValue { .string("2027-01-01T00:00:\(second)Z") }
        let pod = PodView(["metadata": ["creationTimestamp": time(second)]])
        for (byPerson, byAgent) in [("10", "00"), ("00", "10")] {
            let writers: JSONValue = [
                ["time": time(byPerson), "fieldsV1": ["f:data": [:]]],
                ["time": time("30"), "fieldsV1": ["f:metadata": [:]]],
            ]
            let isBehind = RollbackNeighbors.isBehind(
                pod, ["metadata": ["managedFields": writers]], of: .configMap,
                writtenAt: try Timestamp(json: time(byAgent)))
            #expect(isBehind == (second == "00"))
        }
    }
}
