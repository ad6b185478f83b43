import InterlockAPI
import JSON
import KubeCore

/// What `uninstall` deletes, and what stays.
package struct Removal: Sendable {
    /// A pool whose machines keep running.
    package struct Pool: Sendable, Hashable {
        package let key: ObjectKey
        package let nodes: Int
        /// As in `NodePool x`; nil if the pool has no provider.
        package let providerObject: String?
        /// Whether that object was there before the pool.
        package var isReference: Bool = false
    }

    /// The number of Interlock's objects by kind, for kinds that have some.
    package var objects: [(kind: String, count: Int)] = []
    package var pools: [Pool] = []
    /// How many nodes Interlock has chosen for a drain that has not begun.
    package var leavingNodes: Int = 0
    /// ConfigMaps that agents read.
    package var delivered: [ObjectKey] = []
    /// Whether the CustomResourceDefinitions and their objects stay.
    package var keepsObjects = false
    /// The controller's.
    package var namespace = Manifests.defaultNamespace
    /// Jobs of tasks that have not ended. They go with their tasks.
    package var runningJobs: [ObjectKey] = []
    /// The workloads that would lose their end.
    package var leases: [WorkloadLease] = []
    /// Names of the PersistentVolumeClaims in Interlock's own namespace, such as the journal's.
    package var volumes: [String] = []
    /// The name of the Helm release that installed the controller.
    package var release: String?

    init() {}

    /// Another namespace than the default is not Interlock's, and deleting a namespace would delete its volumes.
    package var deletesNamespace: Bool { namespace == Manifests.defaultNamespace && volumes.isEmpty }

    /// What is left to do after the removal; nil if nothing. Helm keeps its release in the namespace.
    package var helmCommand: String? {
        guard let release, !deletesNamespace else { return nil }
        return "helm uninstall \(printable(release)) -n \(printable(namespace))"
    }
}

extension Removal.Pool {
    /// Nil for a pool without machines.
    init?(_ pool: JSONValue) {
        let (metadata, status) = (pool["metadata"], pool["status"])
        let size = pool[path: "spec", "sizeIn"] == PoolUnit.gpus.json ? nil : status?["replicas"]
        let nodes = Int(clamping: (status?["nodes"] ?? size)?.integerValue ?? 0)
        let provider = status?["provider"]
        let words = [provider?["kind"], provider?["name"]].compactMap { $0?.stringValue }
        guard nodes > 0 || !words.isEmpty else { return nil }
        self.init(
            key: ObjectKey(
                namespace: metadata?["namespace"]?.stringValue ?? "", name: metadata?["name"]?.stringValue ?? ""),
            nodes: nodes, providerObject: words.isEmpty ? nil : words.joined(separator: " "),
            isReference: provider?["referenced"] == true)
    }
}

extension Removal {
    /// How many nodes of a pool wait for a drain by Interlock. Once a drain has begun, its cause has no advice.
    static func chosenNodes(of pool: JSONValue) -> Int {
        let leaving: [JSONValue] = pool[path: "status", "leaving"]?.arrayValue ?? []
        return leaving.count { (node: JSONValue) -> Bool in
            guard let cause = node["cause"], node["chosenByProvider"] == nil else { return false }
            return cause != node["trigger"]
        }
    }

    /// The Jobs of a task that have not ended.
    static func runningJobs(of task: JSONValue) -> [ObjectKey] {
        let namespace = task[path: "metadata", "namespace"]?.stringValue ?? ""
        // A task that failed has deleted its Jobs.
        return (task[path: "status", "steps"]?.arrayValue ?? []).filter { $0["phase"] == "Waiting" }.compactMap {
            step in
            guard step[path: "job", "endedAt"] == nil, let name = step[path: "job", "name"]?.stringValue else {
                return nil
            }
            return ObjectKey(namespace: namespace, name: name)
        }
    }
}
