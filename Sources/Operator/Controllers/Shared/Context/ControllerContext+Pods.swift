import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Reads what runs on the nodes of pools. The cache of pods has only what their cost depends on, so this asks the API server.
extension ControllerContext {
    func pods(onNodes nodes: Set<String>, at now: Timestamp) async throws -> [String: NodePods] {
        var found: [String: NodePods] = [:]
        var budgets: [String: [JSONValue]] = [:]
        var owners: Set<OwnerKind> = []
        for node in nodes.sorted() {
            let prices = cluster.prices(at: now)
            do {
                var pods: [NodePod] = []
                for pod in try await client.pods(onNode: node) where NodePod(pod, budgets: [], at: now) != nil {
                    let namespace = pod[path: "metadata", "namespace"]?.stringValue ?? ""
                    if let owner = pod.owners.first(where: \.isController), owner.apiVersion != "apps/v1",
                        owner.apiVersion.wholeMatch(of: #/[a-z][a-z0-9.-]*/v[a-z0-9]+/#) != nil
                    {
                        owners.insert(OwnerKind(namespace: namespace, apiVersion: owner.apiVersion, kind: owner.kind))
                    }
                    if budgets[namespace] == nil {
                        budgets[namespace] = try await client.list(.podDisruptionBudget, in: namespace, labelled: nil)
                    }
                    pods += [NodePod(pod, budgets: budgets[namespace] ?? [], prices: prices, at: now)].compactMap(
                        \.self)
                }
                found[node] = .known(pods)
            } catch let answer as Status where (400..<429).contains(answer.code) {
                found[node] = .unknown("\(answer)")
            }
        }
        return try await completingGroups(of: found.dated(by: try await objects(of: owners)), at: now)
    }

    private struct OwnerKind: Hashable {
        let namespace: String
        let apiVersion: String
        let kind: String
    }

    /// The work of a kind that the controller may not list is as old as its pods.
    private func objects(of owners: Set<OwnerKind>) async throws -> [JSONValue] {
        var found: [JSONValue] = []
        for owner in owners {
            do {
                guard let kind = try await client.resourceKind(owner.kind, apiVersion: owner.apiVersion) else {
                    continue
                }
                found += try await client.list(kind, in: owner.namespace, labelled: nil)
            } catch let answer as Status where (400..<429).contains(answer.code) {
                continue
            }
        }
        return found
    }

    /// Adds the pods that the jobs on these nodes have on other nodes.
    private func completingGroups(of nodes: [String: NodePods], at now: Timestamp) async throws -> [String: NodePods] {
        var nodes = nodes
        var others: [NodePod] = []
        let prices = cluster.prices(at: now)
        for query in GroupQuery.all(for: nodes.values) {
            do {
                others += try await client.list(.pod, in: query.namespace, labelled: query.selector)
                    .filter { $0[path: "spec", "nodeName"] != nil }
                    .compactMap { NodePod($0, budgets: [], prices: prices, at: now) }
            } catch let answer as Status where (400..<429).contains(answer.code) {
                for (name, node) in nodes where node.pods.contains(where: { $0.key.namespace == query.namespace }) {
                    nodes[name] = .unknown("\(answer)")
                }
            }
        }
        return nodes.completingGroups(with: others)
    }

    /// The running work that a change of a pool would stop.
    func evictions(of change: TargetChange, in namespace: String, isLease: Bool) async throws -> PlannedEvictions? {
        // The gate denies a change whose spec cannot be read, and says why.
        guard let specs = change.poolSpecs, specs.before.hasMachines,
            let pool = try await pool(ObjectKey(namespace: namespace, name: change.target)),
            let survey = EvictionSurvey(
                from: specs.before, to: specs.after, isLease: isLease, of: pool.status, at: now())
        else { return nil }
        guard let fleets else { return survey.evictions(unknownBecause: "a preview does not read pods") }
        switch fleets.machines(of: pool, admitted: specs.before) {
        case .failure(let unknown): return survey.evictions(unknownBecause: unknown.message)
        case .success(let machines):
            let time = now()
            let pods = try await pods(onNodes: survey.nodesToRead(among: machines), at: time)
            return survey.evictions(among: machines, with: pods, at: time)
        }
    }

    /// Falls back to the API server, because a pool that is not cached yet may still have nodes.
    private func pool(_ key: ObjectKey) async throws -> GPUNodePool? {
        if let cached = cluster.pools.store[key]?.value { return cached }
        guard let json = try await client.get(ResourceReference(kind: GPUNodePool.kind, key: key)) else { return nil }
        return try GPUNodePool(json: json)
    }
}
