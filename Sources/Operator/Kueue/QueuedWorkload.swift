import Gate
import JSON
import KubeCore

/// What matters of a Workload of Kueue.
struct QueuedWorkload: Sendable, Hashable {
    /// The state of an admission check.
    enum CheckState: String, Sendable {
        case pending = "Pending"
        case ready = "Ready"
        case retry = "Retry"
        case rejected = "Rejected"
    }

    /// The answer to one admission check.
    struct Check: Sendable, Hashable {
        var state: CheckState
        var message: String
        var changedAt: String?
    }

    /// The annotation of workloads that Interlock deactivated.
    static let waitsFor = "interlock.dev/waits-for"

    var key: ObjectKey
    var uid: String
    /// Each write names it, so that no decision reaches a workload that has changed since.
    var resourceVersion: String
    var queue: String
    var checks: [String: Check]
    var pods: [PodSet]
    var hasQuota: Bool
    var isEvicted: Bool
    /// It has finished, or is being deleted.
    var isOver: Bool
    var isActive: Bool
    /// What it waits for, if Interlock deactivated it; nil if somebody else did.
    var waitsFor: String?
    /// When it lost its quota; nil if it has some, or never had any.
    var withoutQuotaSince: Timestamp?
    /// How long Kueue lets it run.
    var longestRun: DurationString?

    init(json: JSONValue) throws(DecodingFailure) {
        let metadata = try ObjectMeta(json: json["metadata"] ?? .null)
        key = ObjectKey(namespace: metadata.namespace, name: metadata.name)
        uid = metadata.uid
        resourceVersion = metadata.resourceVersion
        queue = json[path: "spec", "queueName"]?.stringValue ?? ""
        hasQuota = json.isTrue(condition: "QuotaReserved")
        isEvicted = json.isTrue(condition: "Evicted")
        isOver = metadata.isBeingDeleted || json.isTrue(condition: "Finished")
        isActive = json[path: "spec", "active"]?.boolValue != false
        waitsFor = metadata.annotations[Self.waitsFor]
        withoutQuotaSince = hasQuota ? nil : json.condition("QuotaReserved")?.lastTransitionTime
        longestRun = json[path: "spec", "maximumExecutionTimeSeconds"]?.integerValue.map { .seconds(max(1, $0)) }
        checks = [:]
        for entry in json[path: "status", "admissionChecks"]?.arrayValue ?? [] {
            guard let name = entry["name"]?.stringValue else { continue }
            checks[name] = Check(
                state: entry["state"]?.stringValue.flatMap(CheckState.init) ?? .pending,
                message: entry["message"]?.stringValue ?? "", changedAt: entry["lastTransitionTime"]?.stringValue)
        }
        // Kueue may admit fewer pods than the job asks for.
        var admitted: [String: Int64] = [:]
        for entry in json[path: "status", "admission", "podSetAssignments"]?.arrayValue ?? [] {
            guard let name = entry["name"]?.stringValue else { continue }
            admitted[name] = entry["count"]?.integerValue
        }
        pods = (json[path: "spec", "podSets"]?.arrayValue ?? []).map { set in
            let name = set["name"]?.stringValue ?? "main"
            let count = admitted[name] ?? set["count"]?.integerValue ?? 1
            return PodSet(
                count: Int(min(max(count, 0), 1 << 20)), pod: set[path: "template", "spec"] ?? [:])
        }
    }
}
