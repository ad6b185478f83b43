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

    /// The Job that a workload stands for.
    struct Job: Sendable, Hashable {
        var name: String
        var uid: String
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
    /// Nil if it belongs to another kind.
    var job: Job?
    /// The ResourceFlavors in which it has quota.
    var flavors: [String]
    /// The pods that have quota, if they are fewer than the job asks for.
    var reducedCount: Int?
    /// An evicted workload has quota until its pods have stopped.
    var hasQuota: Bool
    /// It has passed all checks, so Kueue starts it.
    var isAdmitted: Bool
    var isEvicted: Bool
    /// Whether its eviction was a deactivation.
    var wasDeactivated: Bool
    /// It has finished, or is being deleted.
    var isOver: Bool
    var isActive: Bool
    /// What it waits for, if Interlock deactivated it; nil if somebody else did.
    var waitsFor: String?
    /// When it last got or lost quota.
    var quotaChangedAt: Timestamp?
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
        wasDeactivated = json.condition("Evicted", is: .yes)?.reason?.hasPrefix("Deactivated") == true
        isAdmitted = json.isTrue(condition: "Admitted")
        for owner in json[path: "metadata", "ownerReferences"]?.arrayValue ?? []
        where owner["controller"] == true && owner["apiVersion"] == "batch/v1" && owner["kind"] == "Job" {
            job = Job(name: owner["name"]?.stringValue ?? "", uid: owner["uid"]?.stringValue ?? "")
        }
        isOver = metadata.isBeingDeleted || json.isTrue(condition: "Finished")
        isActive = json[path: "spec", "active"]?.boolValue != false
        waitsFor = metadata.annotations[Self.waitsFor]
        quotaChangedAt = json.condition("QuotaReserved")?.lastTransitionTime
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
        var assigned: Set<String> = []
        for entry in json[path: "status", "admission", "podSetAssignments"]?.arrayValue ?? [] {
            guard let name = entry["name"]?.stringValue else { continue }
            admitted[name] = entry["count"]?.integerValue
            for (_, flavor) in entry["flavors"]?.objectValue ?? [:] { assigned.insert(flavor.stringValue ?? "") }
        }
        flavors = assigned.sorted()
        let sets = json[path: "spec", "podSets"]?.arrayValue ?? []
        pods = sets.map { set in
            let name = set["name"]?.stringValue ?? "main"
            let count = admitted[name] ?? set["count"]?.integerValue ?? 1
            return PodSet(
                count: Int(min(max(count, 0), 1 << 20)), pod: set[path: "template", "spec"] ?? [:])
        }
        if let count = pods.first?.count, Int64(count) < sets.first?["count"]?.integerValue ?? 1 {
            reducedCount = count
        }
    }

    /// It has quota, and is not about to lose it.
    var keepsQuota: Bool { hasQuota && isActive && !isEvicted && !isOver }

    /// It waits for quota or for a check.
    var mayStart: Bool { isActive && !isAdmitted && !isOver }

    /// Whether it has ended, or runs without the check. Kueue lists a check of single flavors only some time after the
    /// workload has got quota in one, so a missing entry alone means nothing.
    func isDone(with check: NodeCheck) -> Bool { isOver || (isAdmitted && checks[check.name] == nil) }
}
