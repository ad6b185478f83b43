import InterlockAPI

extension NodePoolSpec {
    /// Whether the requirements certainly exclude every instance type without accelerators.
    ///
    /// - Parameter described: the instance types of the PriceBooks, by their names in lower case.
    package func requiresAccelerators(described: [String: InstanceTypeFacts] = [:]) -> Bool {
        requirements.contains { requirement in
            guard let label = requirement.label else { return false }
            func listsOnly(_ hasAccelerators: (String) -> Bool) -> Bool {
                listed(label)?.allSatisfy(hasAccelerators) ?? false
            }
            switch label {
            case .instanceType:
                return listsOnly { NodeKind(instanceType: $0, described: described[$0])?.isProven == true }
            case .machine("instance-family", let cloud):
                return listsOnly { NodeKind($0, isType: false, on: cloud, described: nil)?.isProven == true }
            case .machine("instance-category", .aws): return listsOnly { Self.acceleratedCategories.contains($0) }
            case .machine("sku-family", .azure), .machine("sku-series", .azure): return listsOnly { $0.first == "n" }
            case .machine(let name, let cloud):
                guard Self.acceleratorLabels.contains(where: { name.hasPrefix($0) }) else { return false }
                // AWS omits these labels on other instance types, and the other clouds may count 0 GPUs.
                let allowsZero: Bool = cloud != .aws && name.hasSuffix("-count") && requirement.allows(.value("0"))
                return !allowsZero && !requirement.allows(.missing)
            case .architecture, .capacityType, .zone, .region: return false
            }
        }
    }

    /// The keys of requirements that select instance types by a property that Interlock does not know. They exclude
    /// nothing in `kinds`, so Karpenter may start fewer types than that lists.
    package var unevaluatedLabels: [String] {
        let types: [NodeKind] = kinds().filter { $0.instanceType != nil }
        let unevaluated: [LabelRequirement] = requirements.filter { requirement in
            guard case .machine(let name, _)? = requirement.label, name.hasPrefix("instance-") || name.hasPrefix("sku-")
            else { return false }
            return types.contains { kind in
                guard case .any = kind.value(of: requirement.label) else { return false }
                return true
            }
        }
        return Set(unevaluated.map(\.key)).sorted()
    }

    private static let acceleratedCategories: Set<String> = ["dl", "g", "gr", "inf", "p", "trn"]
    private static let acceleratorLabels: [String] = [
        "instance-gpu-", "instance-accelerator-", "sku-gpu-", "gke-accelerator",
    ]
}
