import InterlockAPI
import JSON
import KubeCore

@testable import Gate

/// One leased workload whose patches are stored, and whose pods a test moves by hand.
struct LeaseWorld {
    var now = Timestamp(seconds: 1_000_000)
    var lease = WorkloadLease()
    var live: JSONValue
    var around = LeaseReading.Surroundings()
    var halt: String?

    /// Four replicas for an hour, of which `lasting` are the owner's.
    init(_ kind: TargetKind = .statefulSet, lasting: Int? = nil) {
        let size: JSONValue = kind == .job ? ["suspend": false, "parallelism": 4] : ["replicas": 4]
        live = ["metadata": ["uid": "w", "resourceVersion": "1"], "spec": size.merging(patch: Self.image("model:1"))]
        (lease.kind, lease.name, lease.uid, lease.from, lease.until) = (kind, "work", "w", now, now + .seconds(3_600))
        lease.ending.patch = kind == .job ? ["suspend": true] : ["replicas": (lasting ?? 0).json]
        if lasting == nil { (lease.ending.isCreated, lease.ending.isNew) = (true, true) }
        lease.ending.note(live["spec"], at: now, isFirst: true)
        around.pods = (0..<4).map { Self.pod($0) }
    }

    static func image(_ name: JSONValue) -> JSONValue { ["template": ["spec": ["containers": [["image": name]]]]] }

    static func pod(_ ordinal: Int, isReady: Bool = true, owner: JSONValue = "w") -> JSONValue {
        [
            "metadata": [
                "name": .string("work-\(ordinal)"), "uid": .string("p\(ordinal)"),
                "ownerReferences": [["uid": owner, "controller": true]],
            ],
            "spec": ["nodeName": "n"],
            "status": ["phase": "Running", "conditions": [["type": "Ready", "status": isReady ? "True" : "False"]]],
        ]
    }

    var replicas: Int64? { live[path: "spec", "replicas"]?.integerValue }

    mutating func write(_ spec: JSONValue, as manager: String) {
        now = now + .seconds(2)
        let size: JSONValue = spec["parallelism"] == nil ? ["f:replicas": [:]] : ["f:parallelism": [:]]
        let fields: JSONValue =
            spec["template"] == nil
            ? size : ["f:template": ["f:spec": ["f:containers": ["k:{}": ["f:image": [:]]]]]]
        let entry: JSONValue = ["manager": manager.json, "time": now.json, "fieldsV1": ["f:spec": fields]]
        live = live.merging(patch: ["metadata": ["managedFields": [entry]], "spec": spec])
    }

    @discardableResult
    mutating func step(after seconds: Int = 3) -> LeaseStep {
        now = now + .seconds(seconds)
        var reading = LeaseReading(live: live)
        (reading.surroundings, reading.halt) = (around, halt)
        let step = LeaseStep(lease, reading, term: nil, at: now)
        lease = step.lease
        for case .patch(let patch) in step.writes { live = live.merging(patch: patch) }
        return step
    }

    @discardableResult
    mutating func reachEnd() -> LeaseStep {
        step(after: 3_240)
        return step(after: 360)
    }
}

extension LeaseStep {
    var deletedPods: [String] {
        writes.compactMap { if case .delete(let pod) = $0 { pod[path: "metadata", "name"]?.stringValue } else { nil } }
    }
}
