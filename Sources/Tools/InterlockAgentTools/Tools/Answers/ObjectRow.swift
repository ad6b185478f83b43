import InterlockAPI
import JSON
import KubeCore

/// One object in a list, with what an agent needs to choose an operation. It has no environment and no data.
struct ObjectRow: Sendable {
    let kind: ResourceKind
    let object: JSONValue

    /// The steps from `spec` to the spec of the pods.
    var podPath: [String] {
        kind.kind == "Pod"
            ? [] : kind.kind == "CronJob" ? ["jobTemplate", "spec", "template", "spec"] : ["template", "spec"]
    }
    var containers: [JSONValue] { podPath.reduce(object["spec"]) { $0?[$1] }?["containers"]?.arrayValue ?? [] }
    var name: String { object[path: "metadata", "name"]?.stringValue ?? "" }

    private var state: String? {
        for (field, word) in [("suspend", "Suspended"), ("paused", "Paused"), ("unschedulable", "Cordoned")]
        where object[path: "spec", field] == true {
            return word
        }
        if kind.group == InterlockGroup.name {
            let conditions = object[path: "status", "conditions"]?.arrayValue
            return conditions?.first { $0["type"] == .string(ConditionType.ready) }?["reason"]?.stringValue
        }
        let waiting = object[path: "status", "containerStatuses"]?.arrayValue?.compactMap {
            $0[path: "state", "waiting", "reason"]
        }
        return (waiting?.first ?? object[path: "status", "phase"])?.stringValue
    }

    private static let shape = Shape<ObjectRow>([
        .always("apiVersion", "API version of the object.") { $0.kind.apiVersion },
        .always("kind", "Kind of the object.") { $0.kind.kind },
        .always("name", "Name of the object.") { $0.name },
        .optional("replicas", "Desired replicas.") {
            $0.object[path: "spec", "replicas"]?.integerValue.map { Int(clamping: $0) }
        },
        .optional("ready", "Ready replicas.") {
            $0.object[path: "status", "readyReplicas"]?.integerValue.map { Int(clamping: $0) }
        },
        .optional("state", "Such as Paused, or why a pod is not running.") { $0.state },
        Shape<ObjectRow>.Member.always("containers", "Name, image and resources of each.") { row in
            row.containers.map { container in
                var short = container.objectValue ?? [:]
                short.removeAll { !["name", "image", "resources"].contains($0.key) || $0.value == [:] }
                return short
            }
        }.unlessEmpty,
    ])

    /// Some objects, and why others are missing.
    struct List: Sendable {
        static let maximum: Int = 100

        var rows: [ObjectRow] = []
        var forbidden: [String] = []
    }

    static let listShape = Shape<List>([
        .list("objects", "At most \(List.maximum) objects.", of: shape) { Array($0.rows.prefix(List.maximum)) },
        .always("total", "Number of objects.") { $0.rows.count },
        Shape<List>.Member.always("forbidden", "Kinds that you may not list.") { $0.forbidden }.unlessEmpty,
    ])
}
