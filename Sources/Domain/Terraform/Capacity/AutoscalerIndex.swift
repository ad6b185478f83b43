import Machines

/// Maps the groups of a plan to their autoscalers. Each autoscaler is looked up once.
final class AutoscalerIndex {
    /// The types of autoscalers and groups, the attribute with the reference, and other types that such autoscalers can
    /// scale.
    struct Relation: Hashable {
        let scalers: [String]
        let attribute: String
        let groups: [String]
        var others: [String] = []
    }

    private struct Key: Hashable {
        let relation: Relation
        let side: Side
    }

    private struct Index {
        /// Keyed by the group's address.
        var scalers: [String: [ResourceRecord]] = [:]
        /// The first autoscaler whose group is unknown, so that it could scale any group.
        var unplaced: ResourceRecord?
    }

    private var indexes: [Key: Index] = [:]

    /// The maximum size from the autoscalers of `group`; nil if it has none.
    func maximum(
        of group: ResourceReading, by relation: Relation, limit: (ResourceReading) -> Provable<Int>
    ) -> Provable<Int>? {
        let key = Key(relation: relation, side: group.side)
        let index = indexes[key] ?? makeIndex(relation, like: group)
        indexes[key] = index
        let scalers = index.scalers[group.record.address] ?? []
        if scalers.count > ResourceLookup.maximumFindings {
            return .notKnown("more than \(ResourceLookup.maximumFindings) autoscalers target this group")
        }
        let limits = scalers.compactMap(group.reading(of:)).map(limit)
        if let unplaced = index.unplaced {
            return .notKnown("\(unplaced.address) may target this group: \(relation.attribute) is not known")
        }
        return limits.first { $0.reason != nil } ?? limits.compactMap(\.value).max().map { .known($0) }
    }

    private func makeIndex(_ relation: Relation, like group: ResourceReading) -> Index {
        var index = Index()
        let name = relation.attribute
        for scaler in relation.scalers.flatMap(group.inventory.records(ofType:)) {
            guard let reading = group.reading(of: scaler) else { continue }
            let finding = reading.find(relation.groups, named: [(name, reading.values.text(name))], at: [[name]])
            for record in finding.records { index.scalers[record.address, default: []].append(scaler) }
            // The name of a group outside the plan excludes all groups of the plan.
            let isNamed = reading.values.text(name).value != nil
            if finding.unknownReason != nil, !isNamed, !isForOthers(reading, relation) {
                index.unplaced = index.unplaced ?? scaler
            }
        }
        return index
    }

    /// Whether the configuration shows that the autoscaler scales a resource that is not a group.
    private func isForOthers(_ scaler: ResourceReading, _ relation: Relation) -> Bool {
        guard scaler.side == .after, !relation.others.isEmpty else { return false }
        let sources = scaler.lookup.follower.sources(
            of: scaler.record, at: [[relation.attribute]], types: Set(relation.groups + relation.others))
        return !sources.isOpaque && !sources.records.isEmpty
            && sources.records.allSatisfy { relation.others.contains($0.type) }
    }
}
