import Findings
import InterlockAPI

extension PolicyBound {
    /// Bounds that list allowed and denied names.
    static let nameLists: [PolicyBound] = [
        list(
            "gpuClasses", \.gpuClasses, of: "pools of GPU class", .gpuClass, by: .gpuClass,
            limits: [.pool("gpuClass"), .pool("gpuClasses")]
        ) { $0.pool?.allGPUClasses },
        list(
            "regions", \.regions, of: "pools in region", .region, by: .cloud,
            limits: [.pool("region"), .cloudResource("regions")]
        ) { $0.pool.map { [$0.region] } ?? $0.cloudResource?.regions },
        list(
            "instanceTypes", \.instanceTypes, of: "pools of instance type", .instanceType, by: .cloud,
            limits: [.pool("instanceType"), .pool("instanceTypes")], mustBeSet: true
        ) { change in
            // `notSold` is checked too, because only the pool's author claims that the cloud does not offer those
            // instance types.
            change.pool.map { $0.allInstanceTypes + ($0.provider.nodePool?.notSold ?? []) }
        },
        list(
            "zones", \.zones, of: "pools in zone", .zone, by: .cloud, limits: [.pool("zones")], mustBeSet: true
        ) { $0.pool?.zones },
        list(
            "capacityTypes", \.capacityTypes?.names, of: "pools of capacity type", nil, by: .exact,
            limits: [.pool("capacityType"), .pool("capacityTypes")]
        ) { $0.pool?.allCapacityTypes.map(\.rawValue) },
        list("models", \.models, of: "agents with model", .text, by: .exact, limits: [.agent("model")]) {
            $0.agent.map { [$0.model.isEmpty ? "(none)" : $0.model] }
        },
        list("tools", \.tools, of: "agents with tool", .text, by: .exact, limits: [.agent("tools")]) {
            $0.agent?.tools
        },
        list(
            "modelRegions", \.modelRegions, of: "agents whose model is served in region", .region, by: .cloud,
            limits: [.agent("endpoints")]
        ) { $0.agent?.endpoints.map(\.region) },
        list(
            "retrievalRegions", \.retrievalRegions, of: "agents that search indexes in region", .region, by: .cloud,
            limits: [.agent("retrieval")]
        ) { $0.agent?.retrieval.map(\.region) },
    ]

    /// - Parameters:
    ///   - subject: what the names are of, for display.
    ///   - mustBeSet: whether a target has to name one itself. A provider could choose any.
    ///   - names: those of a target; nil if its kind has none.
    private static func list(
        _ name: String, _ bounds: @escaping @Sendable (PolicyBounds) -> NameBounds?, of subject: String,
        _ syntax: NameSyntax?, by comparison: NameList.Comparison, limits fields: [LimitedField],
        mustBeSet: Bool = false, names: @escaping @Sendable (DecodedChange) -> [String]?
    ) -> PolicyBound {
        PolicyBound(name, bounds, limits: fields) { bounds, _ in
            let list = NameList(allow: bounds.allow, deny: bounds.deny, comparison: comparison, syntax: syntax)
            let denied = list.deny.isEmpty ? [] : ["\(subject) \(list.deny.joined(separator: " or "))"]
            let others = list.allow.isEmpty ? [] : ["\(subject) other than \(list.allow.joined(separator: " or "))"]
            let check = BoundCheck.target { change in
                // The value of a field that is not known is a placeholder.
                guard let names = names(change), change.unproven(fields) == nil else { return [] }
                if mustBeSet, names.isEmpty, case .target(_, let field)? = fields.first {
                    guard change.change.standIn != nil, field == "zones" else {
                        return [.fieldRequired(target: change.title, field: "spec.\(field)")]
                    }
                    return [.requirementMissing(target: change.title, label: "topology.kubernetes.io/zone")]
                }
                return names.compactMap { list.denial(of: $0) }
            }
            return BoundLimit(denies: denied + others, problems: list.problems, checks: [check], names: list)
        }
    }
}

extension CapacityTypeBounds {
    fileprivate var names: NameBounds { NameBounds(allow: allow.map(\.rawValue), deny: deny.map(\.rawValue)) }
}
