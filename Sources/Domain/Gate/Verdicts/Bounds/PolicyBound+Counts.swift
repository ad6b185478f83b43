import Findings
import InterlockAPI

extension PolicyBound {
    /// Bounds on a number that is added up over several pools.
    static let counts: [PolicyBound] = [
        count("maxGPUs", \.maxGPUs, of: .gpus, per: .policy),
        count("maxGPUsPerNamespace", \.maxGPUsPerNamespace, of: .gpus, per: .namespace),
        count("maxGPUsPerAgent", \.maxGPUsPerAgent, of: .gpus, per: .agent),
    ]

    /// - Parameter scope: whose pools are added up: all that the policy matches, or those of one namespace, agent or task.
    private static func count(
        _ name: String, _ limit: @escaping @Sendable (PolicyBounds) -> Int?, of count: PoolCount,
        per scope: BudgetDivision
    ) -> PolicyBound {
        PolicyBound(name, limit, kind: .gpuTotal, limits: LimitedField.size + [.pool("gpusPerNode")]) { limit, _ in
            let check = TotalCheck(measure: .count(count), per: scope, ceiling: Int128(limit)) { total in
                if total.raise > 0, let problem = total.problem {
                    return [total.unknown(.totalGPUsUnknown(cause: problem))]
                }
                guard total.raise > 0, total.after > Int128(limit) else { return [] }
                let (before, after) = (Int(clamping: total.before), Int(clamping: total.after))
                return [.denied(.tooManyGPUs(scope: total.title, before: before, found: after, limit: limit))]
            } overrun: { ledger in
                guard let largest = ledger.largest(.count(count), per: scope, above: Int128(limit)) else { return nil }
                let place = largest.scope.title.map { " in \($0)" } ?? ""
                return
                    "\(largest.amount) \(count.unit) are committed\(place), which exceeds the limit of \(limit) set by spec.bounds.\(name)"
            }
            return BoundLimit(
                denies: ["more than \(limit) \(count.unit) in \(scope.title)"],
                problems: problems(of: limit, atLeast: 0), checks: [.total(check)])
        }
    }
}

extension BudgetDivision {
    /// What is added up, for display.
    var title: String {
        switch self {
        case .policy: "all matching pools and workloads"
        case .team: "the pools and workloads of one team"
        case .namespace: "the pools and workloads of one namespace"
        case .agent: "the pools and workloads of one agent"
        case .task: "the pools and workloads of one task"
        }
    }
}
