import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Summaries

/// A message to people: the body of a webhook, as docs/reference/notifications.md describes it.
struct EscalationMessage: Sendable, Hashable {
    /// The same for every attempt and every process, so that receivers can ignore repetitions.
    var id = ""
    var reason: EscalationReason
    /// When the reason began.
    var time: Timestamp
    var object: ObjectReference
    var requester: String?
    var agent: String?
    var plan: String?
    var impact: Impact?
    var cost: PlanCost?
    /// The missing approvals.
    var needs: String?
    /// The time by which people must act.
    var until: Timestamp?
    var message: String
    /// The suggested command.
    var command: String?
    var summary: PlanSummary?
    /// What the agent says about its task. Both are empty if it made a direct write and stated nothing.
    var objective: String?
    var justification: String?
    /// To the console; set when the message is sent.
    var link: String?

    init(_ reason: EscalationReason, of object: ObjectReference, at time: Timestamp, message: String) {
        self.reason = reason
        self.object = object
        self.time = time
        self.message = message
    }

    /// For a change that waits or was denied.
    init(
        _ reason: EscalationReason, of object: ObjectReference, at time: Timestamp, message: String,
        plan: PlanStatus?, needs: String?, requester: String?, until: Timestamp?, command: String
    ) {
        self.init(reason, of: object, at: time, message: message)
        self.plan = plan?.digest
        impact = plan?.impact
        cost = plan?.cost
        self.needs = needs
        self.requester = requester
        self.until = until
        self.command = command
    }

    /// Users cannot choose the id, and it reveals nothing.
    ///
    /// - Parameters:
    ///   - topic: distinguishes messages with the same reason and object, such as the plan's digest.
    ///   - start: when the reason began, if it can begin again.
    static func id(_ reason: EscalationReason, of uid: String, topic: String, start: String = "") -> String {
        let digest = ContentDigest.sha256([
            .string(reason.rawValue), .string(uid), .string(topic), .string(start),
        ])
        return "esc_" + digest.dropFirst("sha256:".utf8.count).prefix(32)
    }
}

extension EscalationMessage {
    static let apiVersion = "interlock.dev/v1alpha1"

    func body(in format: MessageFormat) -> JSONValue {
        switch format {
        case .interlock: json
        case .slack: slack
        case .teams: teams
        }
    }

    /// At most 20 KB, which receivers can rely on.
    var json: JSONValue { EscalationRoom.body(within: 20_000, make: json(in:)) }

    private func json(in room: EscalationRoom) -> JSONValue {
        var json: JSONObject = [
            "apiVersion": .string(Self.apiVersion), "kind": "Escalation", "id": .string(id),
            "time": .string(time.description), "reason": .string(reason.rawValue), "object": reference,
            "message": .string(EscalationText.plain(message, limit: 4000)),
        ]
        func set(_ key: String, _ text: String?, limit: Int = 1000) {
            json[key] = text.map { .string(EscalationText.plain($0, limit: limit)) }
        }
        set("requester", requester)
        set("agent", agent)
        set("plan", plan)
        json["impact"] = impact.map { .string($0.rawValue) }
        json["cost"] = cost?.json
        set("needs", needs, limit: 2000)
        set("until", until?.description)
        set("command", command)
        set("objective", objective, limit: room.bytes)
        set("justification", justification, limit: room.bytes)
        json["link"] = link.map(JSONValue.string)
        if let summary {
            var isCut = false
            json["summary"] = room.fitted(summary.json, isCut: &isCut)
            if isCut { json["summaryIsCut"] = true }
        }
        return .object(json)
    }

    private var reference: JSONValue {
        var json: JSONObject = ["apiVersion": .string(object.apiVersion), "kind": .string(object.kind)]
        if !object.namespace.isEmpty { json["namespace"] = .string(object.namespace) }
        json["name"] = .string(object.name)
        json["uid"] = .string(object.uid)
        return .object(json)
    }
}
