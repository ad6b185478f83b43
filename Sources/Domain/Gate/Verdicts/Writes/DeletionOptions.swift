import InterlockAPI
import JSON

/// What the DeleteOptions of a request do to an object, by the rules of the API server.
enum DeletionOptions {
    /// The options that a plan must show: those that force a deletion, keep GPUs for longer or orphan dependents, and all that alter a
    /// deletion that has begun.
    static func unusual(_ options: JSONValue?, for object: JSONValue, of kind: TargetKind) -> JSONObject {
        guard let options else { return JSONObject() }
        var unusual = JSONObject()
        var policy: JSONValue? = options["propagationPolicy"]?.stringValue.map(JSONValue.string)
        if options["orphanDependents"] == true { policy = "Orphan" }
        if options["orphanDependents"] == false { policy = policy ?? "Background" }
        // The API server treats a negative period as one second.
        let seconds: Int64? = options["gracePeriodSeconds"]?.integerValue.map { $0 < 0 ? 1 : $0 }
        if policy == nil, !isMarked(object), leavesPodsByDefault(object, of: kind) { policy = "Orphan" }
        if policy == "Orphan" { unusual["propagationPolicy"] = policy }
        if seconds == 0, hasGracePeriod(object, of: kind) { unusual["gracePeriodSeconds"] = 0 }
        guard isMarked(object) else {
            if let seconds, kind == .pod, prolongsGPUs(of: object, to: seconds) {
                unusual["gracePeriodSeconds"] = .integer(seconds)
            }
            return unusual
        }
        let pending: JSONValue = propagation(of: object)
        if pending == "Background", orphansByDefault.contains(kind) { policy = policy ?? "Orphan" }
        // Kubernetes deletes an expired Job in the foreground, a moment before Helm deletes the same hook in the background.
        if pending == "Foreground", policy == "Background", kind == .job, object.isFinishedJob { policy = nil }
        if let policy, policy != pending { unusual["propagationPolicy"] = policy }
        if let seconds, seconds < gracePeriod(of: object) { unusual["gracePeriodSeconds"] = .integer(seconds) }
        return unusual
    }

    /// Whether the object is marked for deletion, and a deletion with these unusual options would not alter that.
    static func areInEffect(_ options: JSONValue?, on object: JSONValue) -> Bool {
        isMarked(object)
            && (options?["gracePeriodSeconds"].map { gracePeriod(of: object) <= $0.integerValue ?? 0 } ?? true)
            && (options?["propagationPolicy"].map { $0 == propagation(of: object) } ?? true)
    }

    private static let orphansByDefault: [TargetKind] = [.job, TargetKind(group: "", name: "ReplicationController")]

    /// kubectl always names a policy, but client libraries do not. The pods of a finished or stopped Job cost nothing.
    private static func leavesPodsByDefault(_ object: JSONValue, of kind: TargetKind) -> Bool {
        guard propagation(of: object) == "Background" else { return propagation(of: object) == "Orphan" }
        let isStopped: Bool = object[path: "spec", "suspend"] == true && object.number(at: "status", "active") == 0
        return orphansByDefault.contains(kind) && !object.isFinishedJob && !isStopped
    }

    /// Whether a pod that would stop quickly keeps its GPUs beside its replacement instead.
    private static func prolongsGPUs(of pod: JSONValue, to seconds: Int64) -> Bool {
        seconds > RolloutProgress.briefGrace
            && pod[path: "spec", "terminationGracePeriodSeconds"].podCount ?? 0 <= RolloutProgress.briefGrace
            && pod[path: "metadata", "ownerReferences"] != nil && PodTemplate(pod: pod["spec"] ?? [:]).set.mayCost
    }

    private static func isMarked(_ object: JSONValue) -> Bool {
        object[path: "metadata", "deletionTimestamp"]?.stringValue != nil
    }

    private static func gracePeriod(of marked: JSONValue) -> Int64 {
        marked[path: "metadata", "deletionGracePeriodSeconds"]?.integerValue ?? 0
    }

    /// The API server stores the policy as a finalizer, and replaces it when a later deletion names another.
    private static func propagation(of marked: JSONValue) -> JSONValue {
        let finalizers: [JSONValue] = marked[path: "metadata", "finalizers"]?.arrayValue ?? []
        if finalizers.contains("orphan") { return "Orphan" }
        return finalizers.contains("foregroundDeletion") ? "Foreground" : "Background"
    }

    /// False for a pod that no kubelet has to stop. The API server itself sets the grace period of its deletion to 0.
    private static func hasGracePeriod(_ object: JSONValue, of kind: TargetKind) -> Bool {
        guard kind == .pod else { return true }
        return object[path: "spec", "nodeName"]?.stringValue?.isEmpty == false
            && !["Failed", "Succeeded"].contains(object[path: "status", "phase"])
            && object[path: "spec", "terminationGracePeriodSeconds"] != 0
    }
}
