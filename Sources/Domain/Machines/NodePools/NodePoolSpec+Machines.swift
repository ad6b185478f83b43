import InterlockAPI

extension NodePoolSpec {
    /// The machines with accelerators that meet all requirements and fit into the limits.
    ///
    /// - Parameter described: the instance types of the PriceBooks, by their names in lower case.
    public func room(described: [String: InstanceTypeFacts] = [:]) -> NodePoolRoom {
        NodePoolRoom(
            kinds: kinds(described: described), limits: limits, limitsObstacle: limitsObstacle, isStatic: isStatic)
    }

    /// The machines with accelerators that meet all requirements, whatever the limits.
    ///
    /// - Parameter described: the instance types of the PriceBooks, by their names in lower case.
    public func kinds(described: [String: InstanceTypeFacts] = [:]) -> [NodeKind] {
        var seen: Set<String> = []
        var kinds = clouds.flatMap { candidates(on: $0, described: described) }.filter { kind in
            requirements.allSatisfy(kind.meets) && seen.insert(kind.title).inserted
        }
        // The unreadable requirement may exclude any of them, so no single one can be blamed.
        let unreadable = requirements.first {
            $0.obstacle != nil && ($0.label?.exactness != nil || !LabelRequirement.isPlain($0.key))
        }
        if let reason = unreadable?.obstacle, !kinds.isEmpty { kinds = [NodeKind(notKnown: reason)] }
        if kinds.count > Self.maximumKinds {
            kinds = [NodeKind(notKnown: "there are more than \(Self.maximumKinds) instance types to choose from")]
        }
        return kinds
    }

    /// More than all clouds have together.
    private static let maximumKinds = 512

    private func candidates(on cloud: Cloud, described: [String: InstanceTypeFacts]) -> [NodeKind] {
        if let types = listed(.instanceType) {
            return types.compactMap { type in
                let home = clouds.first { $0.isListed(type) } ?? clouds.first { $0.isWritten(type) }
                if let home { return home == cloud ? NodeKind(type, on: cloud, described: described[type]) : nil }
                guard cloud == clouds.first else { return nil }
                return NodeKind(type, on: cloud, described: described[type]) ?? foreign(type)
            }
        }
        let types = Set(GPUInstanceTypes.table(of: cloud).keys)
            .union(cloud == .aws ? Array(OtherAccelerators.ofEC2.keys) : [])
            .union(described.keys.filter { cloud.isWritten($0) || cloud == clouds.first && mayBeForeign($0) })
        let separator = cloud == .google ? "-" : "."
        let newFamilies = (listed(.machine("instance-family", cloud)) ?? []).filter { family in
            !types.contains { $0.hasPrefix(family + separator) }
        }
        return types.sorted().compactMap { NodeKind($0, on: cloud, described: described[$0]) }
            + newFamilies.compactMap { NodeKind($0, isType: false, on: cloud, described: nil) }
    }

    /// Whether the pool could be on a cloud that Interlock does not know, and the type could be of that cloud.
    private func mayBeForeign(_ type: String) -> Bool { clouds.count > 1 && Cloud(ofInstanceType: type) == nil }

    /// A type whose name has the form of no known cloud. If the pool's cloud is known, such a type does not exist.
    private func foreign(_ type: String) -> NodeKind? {
        clouds.count == 1 ? nil : NodeKind(notKnown: "Interlock does not know the instance type \(type)")
    }
}
