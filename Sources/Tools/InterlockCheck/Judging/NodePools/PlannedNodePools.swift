import Gate
import InterlockAPI
import KubeCore
import Machines
import Terraform

/// The NodePools with accelerators in a Terraform plan, named by their resources.
struct PlannedNodePools {
    /// Those that the plan changes and shows.
    private(set) var changed: [NodePoolEdit] = []
    private var unchanged: [NodePoolEdit] = []
    private var unchangedStandIns: [String: StandIn] = [:]
    /// Those that change in sensitive values.
    private var hidden: [(edit: NodePoolEdit, resource: String)] = []

    /// - Parameter governor: the GPUNodePool that governs the NodePool of a name.
    init(_ plan: TerraformPlan, in market: NodeMarket, governor: (String) -> (key: ObjectKey, spec: GPUNodePoolSpec)?) {
        var repeats: [String: Int] = [:]
        for resource in plan.changes {
            for pool in resource.nodePools {
                // The address alone may be the name of other nodes of the resource, or of its deletion.
                let part = pool.part ?? (resource.capacity.isEmpty && !resource.operation.destroys ? nil : "NodePool")
                let base = [resource.address, part].compactMap(\.self).joined(separator: " ")
                repeats[base, default: 0] += 1
                let count = repeats[base, default: 1]
                let name = count == 1 ? base : "\(base) (\(count))"
                guard
                    let edit = NodePoolEdit(
                        name: name, before: pool.before, after: pool.after, in: market,
                        governor: pool.after?.name.flatMap(governor))
                else {
                    continue
                }
                if !edit.hasChanges {
                    unchanged.append(edit)
                    unchangedStandIns.merge(edit.standIns(isSensitive: pool.isSensitive)) { first, _ in first }
                } else if pool.isSensitive {
                    hidden.append((edit, resource.address))
                } else {
                    changed.append(edit)
                }
            }
        }
    }

    var shown: Outcomes {
        var outcomes = changed.reduce(into: Outcomes()) { $0.add($1.outcomes) }
        outcomes.standIns.merge(unchangedStandIns) { changed, _ in changed }
        return outcomes
    }

    /// Nil if no sensitive pool changes.
    var sensitive: (outcomes: Outcomes, resources: String)? {
        guard !hidden.isEmpty else { return nil }
        let all = sensitiveResources
        let names = all.prefix(3).joined(separator: " or ") + (all.count > 3 ? " or \(all.count - 3) more" : "")
        return (hidden.reduce(into: Outcomes()) { $0.add($1.edit.outcomes) }, names)
    }

    var sensitiveResources: [String] { Set(hidden.map(\.resource)).sorted() }

    /// The resources whose sensitive pools can pass their limit of nodes.
    var softLimits: [String] {
        hidden.filter { $0.edit.governor == nil && $0.edit.after?.reliesOnNodeLimit == true }.map(\.resource)
    }

    func kept(_ worst: WorstCase) -> [PlanRequest.KeptPool] { unchanged.flatMap { $0.kept(worst) } }
}
