import InterlockAPI

/// Identifies objects that are counted through their owners, so that the pods of a Deployment are not counted twice.
///
/// An object references only its direct owner. If that is an intermediate kind, such as a ReplicaSet, a label
/// identifies the top-level owner.
package struct CountedOwners: Sendable, Hashable {
    private var direct: Set<TargetKind> = []
    /// The identifying labels, by intermediate kind.
    private var labels: [TargetKind: Set<String>] = [:]

    /// - Parameter named: the kinds whose objects count.
    init(_ named: [TargetKind], _ kinds: WorkloadKinds) {
        for kind in Set(named) {
            guard kinds.mayRunPods(kind), let compiled = kinds[kind], compiled.listedVersion != nil else { continue }
            direct.insert(kind)
            guard let label = compiled.definition.createdLabel else { continue }
            for created in compiled.definition.creates { labels[created, default: []].insert(label) }
        }
    }

    var labelKeys: Set<String> { Set(labels.values.joined()) }

    /// Whether an object with this controller counts through it.
    package func contains(_ owner: TargetKind?, hasLabel: (String) -> Bool) -> Bool {
        guard let owner else { return false }
        return direct.contains(owner) || labels[owner]?.contains(where: hasLabel) == true
    }
}
