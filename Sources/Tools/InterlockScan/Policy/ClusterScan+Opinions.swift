import Gate
import InterlockAPI
import InterlockCheck
import JSON
import KubeCore

extension ClusterScan {
    /// What the policies of some files would say if they were enforced, and each group were a new pool.
    ///
    /// All groups exist, so a budget counts each together with those before it, also with the denied ones.
    ///
    /// - Parameter namespace: of the pools whose groups have none.
    package func opinions(of files: ManifestSet, namespace: String) -> [PolicyOpinion] {
        let catalog = MachineCatalog(self)
        var names = PoolNames()
        let candidates = groups.map { Candidate($0, catalog: catalog, namespace: namespace, names: &names) }
        let pools = candidates.flatMap(\.pools)
        let governing = catalog.books(for: candidates.compactMap(\.governing), name: "scan")
        // A pool without a provider has no facts to check, so it can take the list prices as they are.
        let listed = prices.origin == .builtIn ? prices.books : []
        let objects =
            (catalog.existing + governing + listed).map(\.manifest)
            + Self.audited(files.policies, granting: pools).map(\.manifest)
        let input = CheckInput(subjects: pools.map { Self.text(of: $0.manifest) }, policies: objects.map(Self.text))
        var set = input.manifests(defaultNamespace: namespace)
        set.namespaces = files.namespaces
        let report = input.report(set, live: nil, settings: CheckSettings(namespace: namespace, now: time))
        let changes = Dictionary(report.changes.map { ($0.name, $0) }) { first, _ in first }
        return candidates.map { $0.opinion(by: changes) }
    }

    private static func text(of object: JSONValue) -> SourceText { SourceText(name: "scan", bytes: object.bytes()) }

    /// In `Audit`, a policy gives its reasons and stops no pool from counting. Whether a pool may govern its NodePool is
    /// not the question here, so the first policy lets all.
    private static func audited(_ policies: [CompiledPolicy], granting pools: [GPUNodePool]) -> [GuardPolicy] {
        let grants = pools.compactMap { pool in
            pool.spec.provider.nodePool.map { NodePoolGrant(name: $0.name, pool: pool.metadata.key.description) }
        }
        return policies.enumerated().compactMap { index, policy in
            guard var spec = policy.spec else { return nil }
            (spec.enforcement, spec.nodePools) = (.audit, index == 0 ? grants : [])
            return GuardPolicy(metadata: ObjectMeta(name: policy.name), spec: spec)
        }
    }
}

/// A group as pools that the gate can judge.
private struct Candidate {
    let group: ScannedGroup
    private(set) var governing: GroupPool?
    private(set) var pools: [GPUNodePool] = []
    private var subject: String?
    /// Why some or all of it is not judged.
    private var obstacle: String?

    /// The pool that `init` would write. Where there is none, the nodes that run: a pool for each kind of machine.
    init(_ group: ScannedGroup, catalog: MachineCatalog, namespace: String, names: inout PoolNames) {
        self.group = group
        var specs: [GPUNodePoolSpec]
        do throws(GroupPool.Obstacle) {
            let pool = try GroupPool(group, catalog: catalog)
            (governing, specs) = (pool, [pool.spec])
            subject = "a pool of \(pool.spec.sizeText(pool.spec.desiredReplicas))"
        } catch {
            specs = group.machines.compactMap(\.pool)
            let nodes = specs.reduce(0) { $0 + $1.desiredReplicas }
            subject = specs.isEmpty ? nil : "its \(ScanText.count(nodes, "node"))"
            if specs.isEmpty {
                obstacle = group.nodes == 0 ? error.message : "the class, number or region of its GPUs is unknown"
            } else if nodes < group.nodes {
                obstacle = "the class, number or region of the GPUs of its other nodes is unknown"
            }
        }
        let namespace = group.pool?.namespace ?? group.namespace ?? namespace
        pools = specs.map {
            GPUNodePool(metadata: ObjectMeta(name: names.next(like: group.name), namespace: namespace), spec: $0)
        }
    }

    func opinion(by changes: [String: CheckedChange]) -> PolicyOpinion {
        var found: [(answer: PolicyOpinion.Answer, reason: PolicyOpinion.Reason)] = []
        func miss(_ message: String) { found.append((.notJudged, PolicyOpinion.Reason(message: message))) }
        for pool in pools {
            guard let change = changes[pool.metadata.name], change.answer != .invalid else {
                miss("no valid pool can describe its instance types")
                continue
            }
            // Interlock's own rules ask for an approval of any new pool, and deny one without a price.
            for rule in change.verdict.rules where rule.decision == .deny { miss(rule.message) }
            for rule in change.advisories where rule.decision != .allow {
                let reason = PolicyOpinion.Reason(rule: "\(rule.policy)/\(rule.rule)", message: rule.message)
                found.append(
                    (rule.decision == .deny ? .denied : rule.decision == .warn ? .warned : .approvalNeeded, reason))
            }
        }
        if let obstacle { miss(obstacle) }
        var seen: Set<PolicyOpinion.Reason> = []
        return PolicyOpinion(
            group: group, subject: subject,
            answer: PolicyOpinion.Answer.allCases.last { answer in found.contains { $0.answer == answer } } ?? .allowed,
            reasons: found.map(\.reason).filter { seen.insert($0).inserted })
    }
}

/// Gives pools valid names that differ.
private struct PoolNames {
    private var taken: Set<String> = []

    mutating func next(like name: String) -> String {
        let words = name.lowercased().prefix(48).split { !$0.isASCII || !$0.isLetter && !$0.isNumber }
        let stem = words.isEmpty ? "pool" : words.joined(separator: "-")
        var (name, number) = (stem, 1)
        while !taken.insert(name).inserted {
            number += 1
            name = "\(stem)-\(number)"
        }
        return name
    }
}

extension ScannedMachines {
    /// Exactly these nodes, without a provider; nil if too little is known of them.
    fileprivate var pool: GPUNodePoolSpec? {
        guard let gpuClass, let gpusPerNode, let region else { return nil }
        var spec = GPUNodePoolSpec().with(
            nodes: nodes, of: instanceType, gpuClass: gpuClass, gpusPerNode: gpusPerNode, capacityType: capacityType)
        (spec.region, spec.provider.none) = (region, [:])
        return spec
    }
}
