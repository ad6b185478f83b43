import Gate
import InterlockAPI
import JSON
import KubeCore

/// An agent whose writes all pass, and go into a record with the verdict of the enforced policy `shop`.
struct AuditWorld {
    static let open = "{kinds: [Deployment.apps, StatefulSet.apps, Job.batch, Pod, ConfigMap, Service, Secret]}"

    var world: WriteWorld
    var status = VerdictRecordStatus()

    init(_ spec: String = "allow: [\(open)]") throws {
        world = try WriteWorld(policies: ["shop": spec])
        world.neighbors = []
    }

    mutating func make(
        _ write: ObjectWrite, after pause: Duration = .seconds(10), task: String? = nil,
        edit: (inout VerdictGroup, inout ChangeRequest) -> Void = { _, _ in }
    ) {
        world.now = world.now + pause
        var occurrence = VerdictOccurrence()
        occurrence.at = world.now
        occurrence.name = write.target.name
        occurrence.task = task
        var group = VerdictGroup()
        group.summary = "\(write.verb) \(write.target.kind.name)"
        group.rules = world.assess(write).verdict.rules
        group.outcome = [.allow: .allowed, .requireApproval: .approvalNeeded][world.make(write)] ?? .denied
        group.isAudited = task == nil
        group.occurrences = [occurrence]
        var request = world.request(write)
        edit(&group, &request)
        group.describe(request, replay: .wanted, under: world.policies)
        add(group)
    }

    mutating func add(_ group: VerdictGroup) {
        var one = VerdictRecordStatus()
        one.groups = [group]
        status.add(one)
    }

    /// As a reader gets them from the API server.
    func records() throws -> [VerdictRecord] {
        [
            try VerdictRecord(
                json: VerdictRecord(metadata: ObjectMeta(name: "verdicts", namespace: "shop"), status: status).json)
        ]
    }

    func replay(under spec: String) throws -> [ReplayedChange.Outcome] {
        RecordReplay(of: try records()) { _, _ in nil }.changes(in: try WriteWorld(policies: ["shop": spec]).context)
            .map(\.outcome)
    }

    func suggestion(
        _ scope: PolicySuggester.Scope = .init(), besides others: [VerdictRecord] = [], maximumHourly: Int64 = 50
    ) throws -> PolicySuggestion? {
        PolicySuggester(
            of: RecordReplay(of: try records() + others) { _, _ in nil }, scope, in: world.context,
            maximumHourly: Money(maximumHourly)
        ).suggestions().first
    }

    static func setting(_ container: JSONValue, from old: JSONValue = [:]) -> ObjectWrite {
        ObjectWrite(from: WriteWorld.web(container: old), to: WriteWorld.web(container: container))
    }

    static func env(_ name: String, _ value: String) -> JSONValue {
        ["env": [["name": .string(name), "value": .string(value)]]]
    }

    static func exec(_ words: String...) -> ObjectWrite {
        ObjectWrite(
            connectingTo: WriteWorld.object("Pod", ["spec": ["containers": [["name": "web"]]]]), subresource: "exec",
            options: ["command": words.json])
    }

    static func job(_ name: String) -> ObjectWrite {
        let container: JSONValue = ["name": .string(name), "image": "example.com/eval:1", "args": [.string(name)]]
        let spec: JSONValue = ["activeDeadlineSeconds": 600, "template": ["spec": ["containers": [container]]]]
        return ObjectWrite(
            from: nil, to: ["apiVersion": "batch/v1", "kind": "Job", "metadata": ["name": .string(name)], "spec": spec])
    }

    static var harmless: [ObjectWrite] {
        [
            WriteWorld.restart(), WriteWorld.scale(from: 3, to: 4), WriteWorld.scale(from: 3, to: 2), job("eval"),
            setting(env("LOG", "debug"), from: env("LOG", "info")), setting(["image": "example.com:5000/web:2"]),
            setting(["image": "example.com/other:1"]), setting(["resources": ["limits": ["memory": "5Gi"]]]),
            ObjectWrite(from: WriteWorld.web(), to: WriteWorld.web(["metadata": ["labels": ["tier": "front"]]])),
        ]
    }

    static var harmful: [ObjectWrite] {
        let set: JSONValue = [
            "kind": "StatefulSet",
            "spec": [
                "volumeClaimTemplates": [["metadata": ["name": "data"]]],
                "persistentVolumeClaimRetentionPolicy": ["whenScaled": "Delete"],
            ],
        ]
        return [
            ObjectWrite(from: WriteWorld.web(replicas: 3, set), to: WriteWorld.web(replicas: 1, set)),
            ObjectWrite(deleting: WriteWorld.web()), exec("ps"),
            setting(["envFrom": [["secretRef": ["name": "keys"]]]]),
            setting(["securityContext": ["privileged": true]]), setting(["image": "*:1"]),
        ]
    }
}
