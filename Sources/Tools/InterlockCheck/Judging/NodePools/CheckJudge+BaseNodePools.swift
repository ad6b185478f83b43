import InterlockAPI
import JSON
import KubeCore
import Machines
import Terraform

/// A NodePool of a file, with the name under which the gate knows it.
struct NamedNodePool {
    var manifest: NodePoolManifest
    var entry: NodePoolManifest.Entry
    /// Pools of the same name add up, also with a GPUNodePool, so each has a target of its own.
    var target: String

    var name: String { manifest.name(of: entry) }

    /// Nil in the values of a chart, which may have secrets beside it.
    var spec: JSONValue? { manifest.object.kind == "NodePool" ? manifest.object.value["spec"] : nil }
}

extension CheckJudge {
    /// Counts the NodePools of the base as admitted.
    mutating func countBaseNodePools() -> [NamedNodePool] {
        guard let base else { return [] }
        var used = Set(
            set.subjects.filter { $0.kind == GPUNodePool.kind.kind && $0.key.namespace == settings.namespace }.map(
                \.key.name))
        var pools: [NamedNodePool] = []
        for manifest in base.set.nodePools {
            for entry in manifest.entries {
                let target = freeTarget(named: manifest.name(of: entry), among: &used)
                pools.append(NamedNodePool(manifest: manifest, entry: entry, target: target))
                let spec = entry.pool.spec
                let governor = spec.name.flatMap(governor(ofNodePool:))
                guard let edit = NodePoolEdit(name: target, before: spec, after: spec, in: market, governor: governor)
                else { continue }
                count(cost: edit.kept(.cost), gpus: edit.kept(.gpus), in: request(uid: "nodepool"))
            }
        }
        return pools
    }

    func freeTarget(named name: String, among used: inout Set<String>) -> String {
        var (target, count) = (name, 1)
        while used.contains(target) || isCommitted(target) {
            count += 1
            target = "\(name) (\(count))"
        }
        used.insert(target)
        return target
    }
}
