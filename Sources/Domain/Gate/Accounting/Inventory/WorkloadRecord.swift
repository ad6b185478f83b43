import InterlockAPI
import JSON
import KubeCore

/// What is kept of an object that runs pods, or that stands between pods and their top owner.
package struct WorkloadRecord: Sendable, Hashable {
    package var owner: WorkloadID?
    /// Only those that policies select by.
    var labels: [String: String]
    /// Nil if the object only links pods to their owner, or certainly costs nothing.
    package private(set) var shape: WorkloadShape?
    /// When its deadline began to run.
    private(set) var startedAt: Timestamp?
    /// The spec that the rollout in its shape is about.
    private(set) var observedGeneration: Int64?

    /// An object whose own size is not estimated.
    package init(owner: WorkloadID?, labels: [String: String]) {
        self.owner = owner
        self.labels = labels
    }

    /// - Parameter object: unchanged, with its claims and references.
    package init(_ object: TargetChange, selectedBy keys: Set<String>, _ kinds: WorkloadKinds) {
        self.init(owner: object.state.controller, labels: object.labels.filter { keys.contains($0.key) })
        guard let found = kinds.shapes(of: object).after, found.mayCost else { return }
        shape = found.scaled(least: object.state.minReplicasAfter, most: object.mostReplicas)
        shape?.rollout = RolloutProgress(of: object.kind, object.after, status: object.state.status)
        // Kubernetes writes it in the time zone of the CronJob.
        let start: String? = object.state.annotations["batch.kubernetes.io/cronjob-scheduled-timestamp"]
        shape?.localStart = start.flatMap { Timestamp(parsing: $0.prefix(19) + "Z") }
        observedGeneration = object.state.status?["observedGeneration"]?.integerValue
        startedAt = object.state.status?["startTime"]?.stringValue.flatMap(Timestamp.init(parsing:))
    }

    /// The same after the object was deleted. Its pods outlive it, and still have to find their top owner.
    var withoutShape: WorkloadRecord { WorkloadRecord(owner: owner, labels: labels) }
}

/// The devices and selectors of a pod. This is a class so that the pods of one workload share it.
package final class PodTemplate: Sendable {
    let set: PodSet

    /// - Parameter pod: a PodSpec.
    package init(pod: JSONValue, annotations: JSONValue? = nil, claims: ClaimRequests = [:]) {
        set = PodSet(count: 1, pod: pod, annotations: annotations, withAllRequests: true).with(claims: claims)
    }

    /// The claims that other pods can use, too; nil unless it has no other devices.
    var sharedClaims: [DeviceClaim]? {
        let devices = self.set.devices
        return devices.resources.isEmpty && !devices.claims.isEmpty && !devices.claims.contains(where: \.isTemplate)
            ? devices.claims : nil
    }

    /// Whether a claim of the pod could not be read.
    package var lacksClaims: Bool { self.set.devices.claims.contains { self.set.claims[$0.title] == nil } }
}

/// What is kept of a pod that requests devices, or that keeps an autoscaled accelerator node.
package struct PodRecord: Sendable, Equatable {
    /// A hash of its UID, which tells it from an earlier pod of the same name.
    let uid: Int
    package var owner: WorkloadID?
    /// Only those that policies select by.
    package var labels: [String: String] = [:]
    package var template: PodTemplate
    /// The Kueue queue in which it waits for quota.
    package var queue: String?
    /// Nil until it is bound.
    package var node: String?
    /// When it was bound.
    package var from: Timestamp?
    /// When it finished or was deleted.
    package var until: Timestamp?
    /// Since when the scheduler finds no node for it, or an autoscaler evicts it.
    package var waitsSince: Timestamp?
    /// The grace period with which it is being deleted.
    package var stopsWithin: Int32?
    /// For a pod that disappeared while pods were not watched: when it was last seen.
    var lastSeen: Timestamp?

    package init(uid: String, owner: WorkloadID?, template: PodTemplate) {
        self.uid = uid.hashValue
        self.owner = owner
        self.template = template
    }

    package static func == (left: PodRecord, right: PodRecord) -> Bool {
        left.uid == right.uid && left.owner == right.owner && left.labels == right.labels && left.queue == right.queue
            && left.node == right.node && left.from == right.from && left.until == right.until
            && left.stopsWithin == right.stopsWithin
            && (left.template === right.template || left.template.set == right.template.set)
    }
}
