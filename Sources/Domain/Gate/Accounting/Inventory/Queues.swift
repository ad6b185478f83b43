import InterlockAPI
import JSON
import KubeCore

/// The queues of Kueue, which limit how much of a backlog can run at a time.
package struct Queues: Sendable, Hashable {
    package static let localQueue: TargetKind = TargetKind(group: "kueue.x-k8s.io", name: "LocalQueue")
    package static let clusterQueue: TargetKind = TargetKind(group: "kueue.x-k8s.io", name: "ClusterQueue")
    package static let admissionCheck: TargetKind = TargetKind(group: "kueue.x-k8s.io", name: "AdmissionCheck")
    package static let kinds: [TargetKind] = [localQueue, clusterQueue, admissionCheck]
    package static let label: String = "kueue.x-k8s.io/queue-name"

    /// Whether all three kinds were read. Until then, a backlog counts in full.
    package var isKnown: Bool = false
    private var specs: [TargetKind: [ObjectKey: JSONValue]] = [:]

    package init() {}

    /// - Parameter spec: nil if the object was deleted.
    package mutating func set(_ spec: JSONValue?, for key: ObjectKey, of kind: TargetKind) {
        specs[kind, default: [:]][key] = spec
    }

    package func keys(of kind: TargetKind) -> Set<ObjectKey> { Set((specs[kind] ?? [:]).keys) }

    /// The name of the ClusterQueue behind a LocalQueue; empty if there is none.
    func clusterQueue(of name: String, in namespace: String) -> String {
        specs[Self.localQueue]?[ObjectKey(namespace: namespace, name: name)]?["clusterQueue"]?.stringValue ?? ""
    }

    func exists(_ name: String) -> Bool { specs[Self.clusterQueue]?[ObjectKey(name: name)] != nil }

    /// The GPUs that can start from a ClusterQueue without being judged again; nil if nothing is known to limit them.
    ///
    /// - Parameter isJudgedLater: whether the limit in question applies to the requests of Interlock's admission check.
    func quota(of name: String, isJudgedLater: Bool, prices: PriceTable) -> Int? {
        guard isKnown else { return nil }
        // Kueue starts nothing from a queue that does not exist.
        guard let spec = specs[Self.clusterQueue]?[ObjectKey(name: name)] else { return 0 }
        let canBorrow = (spec["cohortName"] ?? spec["cohort"])?.stringValue?.isEmpty == false
        let flavors = (spec["resourceGroups"]?.arrayValue ?? []).flatMap { $0["flavors"]?.arrayValue ?? [] }
        var gpuUnits: Int?
        for flavor in flavors {
            for resource in flavor["resources"]?.arrayValue ?? [] {
                guard let name = resource["name"]?.stringValue, name.contains("/") else { continue }
                let one = PodDevices(resources: [name: 1]).accelerators(claims: [:], prices: prices, gpuClass: nil)
                if one.isNothing { continue }
                gpuUnits = gpuUnits ?? 0
                if isJudgedLater, isChecked(flavor: flavor["name"] ?? .null, of: spec) { continue }
                guard one.unknown == nil, let borrowed = canBorrow ? resource["borrowingLimit"] : 0 else { return nil }
                let amount = PodDevices.amount(resource["nominalQuota"] ?? 0) + PodDevices.amount(borrowed)
                gpuUnits = gpuUnits.map { $0 + amount * one.total }
            }
        }
        // Kueue can be configured to ignore a resource, so a queue without a quota for GPUs does not limit them.
        return gpuUnits.map(Accelerators.gpus(inUnits:))
    }

    /// Whether Interlock's admission check judges each workload that gets quota of this flavor.
    private func isChecked(flavor: JSONValue, of queue: JSONValue) -> Bool {
        let rules = queue[path: "admissionChecksStrategy", "admissionChecks"]?.arrayValue ?? []
        let applying = rules.filter { rule in
            let flavors = rule["onFlavors"]?.arrayValue ?? []
            return flavors.isEmpty || flavors.contains(flavor)
        }
        return ((queue["admissionChecks"]?.arrayValue ?? []) + applying.compactMap { $0["name"] }).contains { name in
            let check = specs[Self.admissionCheck]?[ObjectKey(name: name.stringValue ?? "")]
            return check?["controllerName"] == "interlock.dev/nodes"
        }
    }
}
