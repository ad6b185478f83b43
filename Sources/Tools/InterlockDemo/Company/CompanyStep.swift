import InterlockAPI
import JSON
import KubeCore

/// One entry in the files of `examples/company`: who does what and when, and the state that it reaches.
struct CompanyStep: SchemaObject {
    var day: Int?
    var at: String?
    var ago: DurationString?
    var people: [String: [String]] = [:]
    var metrics: [String: String] = [:]
    var by: String?
    var task: String?
    var spec: JSONValue?
    var create: JSONValue?
    var onboard: String?
    var write: JSONValue?
    var observe: JSONValue?
    var answers: [CompanyAnswer] = []
    var takes: DurationString?
    var reaches: String?

    static let fields: [Field<Self>] = [
        .optional("day", \.day, "Days from today, in UTC; negative."),
        .optional("at", \.at, "Time on that day, such as 09:40."),
        .optional("ago", \.ago, "Time before the start of the demo, instead of a day."),
        .collection("people", \.people, "Users of the API server, each with their groups."),
        .collection("metrics", \.metrics, "From now on, the value of each query that contains the name."),
        .optional("by", \.by, "The user who acts. Default: the task's agent, or admin."),
        .optional("task", \.task, "Creates this task, as namespace/name."),
        .optional("spec", \.spec, "The spec of the task."),
        .optional("create", \.create, "Creates this object."),
        .optional("onboard", \.onboard, "Gives the user of this name the starter policy, as namespace/name."),
        .optional("write", \.write, "Creates this object, or patches it with these fields, as a direct write."),
        .optional("observe", \.observe, "Kind and metadata of an object that exists."),
        .collection("answers", \.answers, "The approvers' decisions when the object is awaiting approval."),
        .optional("takes", \.takes, "About how long the object needs to reach its state."),
        .optional("reaches", \.reaches, "A phase, or a reason of the condition Ready. Default: Succeeded or Ready."),
    ]

    var user: String { by ?? spec?["agent"]?.stringValue ?? DemoUser.admin.rawValue }

    /// What the step creates; nil if nothing.
    var newObject: JSONValue? {
        guard let task else { return create }
        let parts = task.split(separator: "/", maxSplits: 1).map(String.init)
        return [
            "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
            "metadata": ["namespace": .string(parts.first ?? ""), "name": .string(parts.last ?? "")],
            "spec": spec ?? [:],
        ]
    }

    /// Nil for a step that follows the last one at once.
    func time(before present: Timestamp) throws(DecodingFailure) -> Timestamp? {
        if let ago { return present + (.zero - ago.duration) }
        guard let day else { return nil }
        let parts = (at ?? "00:00").split(separator: ":").map { Int($0) ?? -1 }
        guard (-366..<0).contains(day), parts.count == 2, (0..<24).contains(parts[0]), (0..<60).contains(parts[1])
        else { throw DecodingFailure(field: "day", message: "write a day from -366 to -1, and a time such as 09:40") }
        return present.midnight(in: day) + .seconds(parts[0] * 3_600 + parts[1] * 60)
    }
}

/// An approval, a denial or a break-glass.
struct CompanyAnswer: SchemaObject {
    var by: String = ""
    var verb: String = "approve"
    var after: DurationString?
    var says: String = ""

    static let fields: [Field<Self>] = [
        .required("by", \.by, "The user who answers."),
        .observed("verb", \.verb, "approve, deny or breakglass."),
        .optional("after", \.after, "Time since the request or the previous decision."),
        .observed("says", \.says, "The justification."),
    ]
}

extension Timestamp {
    /// The beginning of a day in UTC; 0 is the day of this time.
    func midnight(in days: Int) -> Timestamp {
        Timestamp(seconds: (microseconds / 86_400_000_000 + Int64(days)) * 86_400)
    }
}
