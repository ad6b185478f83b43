import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Providers

/// The first objects for a cluster, from its scan.
package struct Starter: Sendable {
    struct Pool: Sendable {
        var key: ObjectKey
        var group: ScannedGroup
        var pool: GroupPool
        /// At its whole size.
        var hourly: Money = .zero

        var spec: GPUNodePoolSpec { pool.spec }

        /// The limits of its NodePool today, and once the pool governs it; nil for other groups.
        var nodePoolLimits: (before: JSONObject, after: JSONObject)? {
            guard spec.provider.nodePool != nil, let object = group.object else { return nil }
            let running: [String] = group.machines.flatMap { machines -> [String] in
                guard let type = machines.instanceType else { return [] }
                return Array(repeating: type, count: machines.nodes)
            }
            let before: JSONObject = object[path: "spec", "limits"]?.objectValue ?? [:]
            let after: JSONObject = NodePoolProvider.limits(
                of: object, governedBy: spec, types: pool.offers.map(\.facts), running: running)
            return (before, after)
        }
    }

    /// A group without a new pool.
    struct Omission: Sendable {
        var group: ScannedGroup
        var reason: String
    }

    let settings: StarterSettings
    let cluster: StarterCluster
    let scan: ClusterScan
    let catalog: MachineCatalog
    let pools: [Pool]
    /// Those that nothing can govern.
    let omissions: [Omission]
    let books: [PriceBook]
    let limits: StarterLimits

    package init(_ scan: ClusterScan, in cluster: StarterCluster, settings: StarterSettings) throws(ClientError) {
        (self.scan, self.cluster, self.settings) = (scan, cluster, settings)
        catalog = MachineCatalog(scan, installed: cluster.books)
        try settings.validate()
        if let unknown = (settings.groups + settings.sizes.keys.sorted()).first(where: { name in
            !scan.groups.contains { $0.name == name || $0.label == name }
        }) {
            throw ClientError(
                .invalid, "group \(printable(unknown)) was not found; \(Invocation.command("scan")) lists the groups")
        }
        var (pools, omissions): ([Pool], [Omission]) = ([], [])
        var taken = Set(cluster.pools.map(\.key))
        // By name, because the scan's order changes with the nodes that run.
        for group in scan.groups.sorted(by: {
            ($0.name, $0.title, $0.namespace ?? "") < ($1.name, $1.title, $1.namespace ?? "")
        })
        where group.pool == nil
            && (settings.groups.isEmpty || settings.groups.contains(where: [group.name, group.label].contains))
        {
            do throws(GroupPool.Obstacle) {
                let pool = try GroupPool(group, catalog: catalog, size: settings.sizes[group.name])
                let key = Self.key(for: group.name, in: pool.namespace ?? settings.namespace, besides: taken)
                guard key.namespace != cluster.controllerNamespace else {
                    throw GroupPool.Obstacle(
                        """
                        agents cannot write tasks in \(key.namespace), the controller's namespace; use another \
                        namespace
                        """)
                }
                if let other = cluster.pools.first(where: pool.hasTarget) {
                    throw GroupPool.Obstacle(
                        "GPUNodePool \(other.key) already refers to it; correct that pool, or delete it")
                }
                // Two groups can attach other GPUs to one instance type, and a PriceBook has room for one of them.
                let table = catalog.table(for: pools.map(\.pool) + [pool])
                switch table.hourly(of: pool.spec) {
                case .failure(let problem): throw GroupPool.Obstacle(problem.message)
                case .success(let hourly): pools.append(Pool(key: key, group: group, pool: pool, hourly: hourly))
                }
                taken.insert(key)
            } catch {
                omissions.append(Omission(group: group, reason: error.message))
            }
        }
        (self.pools, self.omissions) = (pools, omissions)
        books = catalog.books(for: pools.map(\.pool), name: settings.name)
        let namespaces = Set(pools.map(\.key.namespace))
        limits = StarterLimits(
            for: pools, beside: cluster.pools.filter { namespaces.contains($0.key.namespace) },
            at: catalog.table(for: pools.map(\.pool)), settings: settings)
        if !pools.isEmpty { try checkNames() }
    }

    /// Whether there is nothing to write.
    package var isEmpty: Bool { pools.isEmpty }

    /// Whether some group can have no pool.
    package var hasOmissions: Bool { !omissions.isEmpty }

    var namespaces: [String] { Set(pools.map(\.key.namespace)).sorted() }

    var agentGroups: [String] { settings.agentGroups.isEmpty ? cluster.agentGroups : settings.agentGroups }

    /// The namespaces in which the agent is new.
    var agentNamespaces: [String] {
        namespaces.filter { !cluster.agents.contains(ObjectKey(namespace: $0, name: settings.agent)) }
    }

    var approvers: ApproverSet {
        var approvers = ApproverSet()
        (approvers.users, approvers.groups) = (settings.approverUsers, settings.approverGroups)
        guard approvers == ApproverSet() else { return approvers }
        if let user = scan.caller?.user, AccountName(user: user) == nil, !settings.agentUsers.contains(user) {
            approvers.users = [user]
        } else {
            approvers.groups = ["gpu-approvers"]
        }
        return approvers
    }

    /// Applying objects with these names would take grants and prices from the pools of an earlier run.
    private func checkNames() throws(ClientError) {
        let policy = scan.policies.first { $0.metadata.name == settings.name }.map { "GuardPolicy \($0.metadata.name)" }
        let book = books.first { cluster.books.map(\.metadata.name).contains($0.metadata.name) }.map {
            "PriceBook \($0.metadata.name)"
        }
        guard let object = policy ?? book else { return }
        throw ClientError(
            .invalid,
            """
            the cluster already has a \(object), which the new files would replace; choose another --name \
            and directory
            """
        )
    }

    private static func key(for group: String, in namespace: String, besides taken: Set<ObjectKey>) -> ObjectKey {
        let base = objectName(for: group, limit: 56)
        var key = ObjectKey(namespace: namespace, name: base.isEmpty ? "gpus" : base)
        let first = key.name
        for number in 2...(taken.count + 2) where taken.contains(key) {
            key = ObjectKey(namespace: namespace, name: "\(first)-\(number)")
        }
        return key
    }
}

/// A service account, from its name as a user.
struct AccountName: Sendable, Hashable {
    var namespace: String
    var name: String

    init?(user: String) {
        let parts = user.split(separator: ":").map(String.init)
        guard parts.count == 4, parts.starts(with: ["system", "serviceaccount"]) else { return nil }
        (namespace, name) = (parts[2], parts[3])
    }

    var group: String { "system:serviceaccounts:\(namespace)" }
}
