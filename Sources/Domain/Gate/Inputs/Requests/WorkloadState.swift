import InterlockAPI
import JSON
import KubeCore

/// What the plan for an existing object depends on besides its spec and labels.
package struct WorkloadState: Sendable, Hashable {
    package var annotations: [String: String] = [:]
    /// Nil if the change leaves them as they are, as one that Interlock applies does.
    package var annotationsBefore: [String: String]?
    /// Nil if the change leaves the labels as they are.
    package var relabeling: Relabeling?
    package var status: JSONValue?
    /// Whether its controller has seen the present spec.
    var isStatusCurrent: Bool = true
    var generation: Int64?
    /// Those of its present spec.
    var replicas: Int?
    /// The kind of the object that controls it, and so restores what a change takes away.
    package var owner: TargetKind?
    private(set) var ownerName: String?
    /// The objects that its definition refers to, by `Kind/name`. Null for one that may not be read.
    package var references: [String: JSONValue] = [:]
    /// The specs of the ResourceFlavors with accelerators that its queue offers.
    package var flavors: [JSONValue] = []
    package var containerDefaults: ContainerDefaults = ContainerDefaults(of: [])
    /// The minimum replicas of its autoscalers, before and after the change; nil if it has none.
    package var minReplicasBefore: Int?
    package var minReplicasAfter: Int?

    /// Whether the change returns the pod template to that of the previous revision.
    package var restoresRevision: Bool = false
    /// The same, if a policy has the action UndoRollout for its kind. Otherwise its fields count as other actions.
    package var isUndo: Bool = false
    package var seenRevisions: SeenRevisions?
    /// The Helm release of the target, while the requester rolls it back.
    package var rolledBackRelease: String?
    /// In a `ReleaseRepair`: the keys that a ConfigMap can lose, or none for a Service.
    package var removableKeys: Set<String>?
    /// The UIDs of the objects that the requester's running Helm command deletes, which can happen after this change.
    package var deletedByCommand: Set<String> = []

    package var neighbors: Neighbors = Neighbors()
    /// Of the earlier changes of its request, and of other requests of the last moments.
    package var otherTransitions: [PodTransition] = []
    /// For a recorded change, instead of its status and its neighbors.
    var knownEffects: KnownEffects?
    /// For a hook: the effects of deleting the earlier one with its name, which Helm does first.
    var replacementEffects: [FoundEffect] = []
    var createdAt: Timestamp?
    /// For a ConfigMap, whose content is otherwise only its `data`.
    var hasBinaryData: Bool = false
    /// For a direct creation: the UID that the API server has given the object.
    package var newUID: String?

    package var managers: ObjectManagers = ObjectManagers()

    var resourceVersion: String?
    /// Whether Interlock writes the change right after the verdict, and only to that version, as it does in a rollback.
    package var isWrittenAtOnce: Bool = false
    /// The lease that the admitted plan of a direct write has, even if its policy has changed since.
    package var plannedLease: DurationString?
    /// For the change of a task: whether a running lease will stop the whole target, so that the task's own could shorten it.
    package var endsWithLease: Bool = false
    /// The gate sets these four.
    var lease: PlannedLease?
    var leaseProblem: String?
    var later: LaterEnds = LaterEnds()
    /// For the workload of an autoscaler: whether a sync tool will take back the new minimum of that.
    var hasSyncedMinimum: Bool = false
    /// Whether the target was created under the request's grant, or is about to be.
    package var isGranted: Bool = false
    /// Under that grant: the UIDs of its objects.
    package var grantedUIDs: Set<String>?

    package func isUnreadyPod(ofSet name: String) -> Bool {
        owner == .statefulSet && ownerName == name && !PodView(["status": status ?? [:]]).isReady
    }

    /// What will happen to the workloads of a namespace, whatever depends on their pods by then.
    struct LaterEnds: Sendable, Hashable {
        /// When a lease stops all pods.
        var leases: [WorkloadID: Timestamp] = [:]
        var syncs: [WorkloadID: SyncedSpec] = [:]
    }

    /// The values in the manifest of a sync tool, as far as recent writes have replaced them.
    struct SyncedSpec: Sendable, Hashable {
        let replicas: Int?
        let strategy: JSONObject?
        /// Of each pod outside of pools; nil unless the next sync replaces the pods.
        let podGPUs: Int?

        var restoresTemplate: Bool { podGPUs != nil }
    }

    /// The labels of an object before and after a change.
    package struct Relabeling: Sendable, Hashable {
        let before: [String: String]
        let after: [String: String]

        /// Nil if they are equal.
        package init?(from before: [String: String], to after: [String: String]) {
            guard before != after else { return nil }
            self.before = before
            self.after = after
        }
    }

    package init() {}

    /// - Parameter object: the whole object.
    package init(of object: JSONValue) {
        for (key, value) in object[path: "metadata", "annotations"]?.objectValue ?? [:] {
            annotations[key] = value.stringValue
        }
        status = object["status"]
        generation = object[path: "metadata", "generation"]?.integerValue
        isStatusCurrent = status?["observedGeneration"]?.integerValue == generation
        replicas = object[path: "spec", "replicas"]?.integerValue.map { Int(min(max(0, $0), 1 << 20)) }
        resourceVersion = object[path: "metadata", "resourceVersion"]?.stringValue
        createdAt = object[path: "metadata", "creationTimestamp"]?.stringValue.flatMap(Timestamp.init(parsing:))
        hasBinaryData = object["binaryData"]?.objectValue?.isEmpty == false
        managers = ObjectManagers(of: object)
        let controller = Self.controller(in: object[path: "metadata", "ownerReferences"])
        owner = controller?.kind
        ownerName = controller?.name
    }

    /// The controller among the owner references of an object.
    package static func controller(in references: JSONValue?) -> ChangeTarget? {
        references?.arrayValue?.first { $0["controller"] == true }.map { owner in
            ChangeTarget(
                apiVersion: owner["apiVersion"]?.stringValue ?? "v1", kind: owner["kind"]?.stringValue ?? "",
                name: owner["name"]?.stringValue ?? "")
        }
    }

    /// The workload that it is a part of.
    var controller: WorkloadID? { owner.flatMap { WorkloadID(owner: $0, ownerName ?? "") } }
}
