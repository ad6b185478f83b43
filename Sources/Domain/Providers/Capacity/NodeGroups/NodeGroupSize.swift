import JSON

/// The fields that give a managed node group an admitted size.
///
/// That is its size, or the bounds of its autoscaler. No autoscaler removes busy nodes above its maximum, so Interlock then
/// pins the group: it sets the size itself, until the cloud has followed.
struct NodeGroupSize: Sendable {
    typealias Path = NodeGroupLayout.Path

    private(set) var fields: [(path: Path, value: JSONValue)] = []
    /// Fields that the cloud refuses beside these.
    private(set) var absent: [Path] = []
    /// The most nodes that the fields allow: the admitted ones, as far as zones and the cloud's limits permit.
    let limit: Int
    let isAutoscaled: Bool
    private(set) var isPinned: Bool = false

    private let group: ObservedGroup
    private let owners: FieldOwners
    private let bounds: NodeGroupLayout.Bounds
    /// How many nodes one unit of the limiting field stands for.
    private let step: Int

    /// Nil if the group counts per zone, and its zones are unknown.
    ///
    /// - Parameter mayPin: with false, an autoscaled group gets its bounds whatever runs.
    init?(_ group: ObservedGroup, floor: Int, size: Int, wasAutoscaled: Bool, mayPin: Bool = true) {
        let (layout, facts) = (group.layout, group.facts)
        self.group = group
        owners = FieldOwners(of: group.object)
        bounds = layout.bounds(usedBy: group.object)
        isAutoscaled = Self.isAutoscaled(group, wasAutoscaled: wasAutoscaled)
        let isPerZone = isAutoscaled ? bounds.isPerZone : layout.isSizePerZone
        if isPerZone, facts.zones.isEmpty, size > 0 { return nil }
        step = isPerZone ? max(1, facts.zones.count) : 1
        limit = max(size / step * step, facts.smallestSize)
        let floor = min(max(floor, facts.smallestSize), limit)
        isPinned = isAutoscaled && mayPin && needsPinning
        if isAutoscaled, !isPinned {
            setBounds(floor: floor)
        } else {
            setSize(floor: floor, wasAutoscaled: wasAutoscaled)
        }
    }

    /// - Parameter wasAutoscaled: whether Interlock has set bounds before. A manifest that drops the autoscaler must not turn
    ///   the maximum into the size.
    static func isAutoscaled(_ group: ObservedGroup, wasAutoscaled: Bool) -> Bool {
        if group.facts.isAutoscaled { return true }
        if group.target.annotation(ClusterAPIKey.autoscaler) == "off" { return false }
        let path = group.layout.autoscaler?.path ?? group.layout.bounds(usedBy: group.object).maximum
        guard group.object.value(at: path) != nil else { return wasAutoscaled }
        // It is switched off: by Interlock for a while, or by its author for good.
        return FieldOwners(of: group.object).owners(of: path).contains(ProviderFieldManager.name)
    }

    // MARK: Pinning

    /// Whether Interlock has set the size of this autoscaled group.
    private var wasPinned: Bool {
        guard let autoscaler = group.layout.autoscaler else {
            return owners.owners(of: group.layout.size).contains(ProviderFieldManager.name)
        }
        return group.object.value(at: autoscaler.path) == autoscaler.off
    }

    private var needsPinning: Bool {
        let (layout, facts) = (group.layout, group.facts)
        if limit < layout.smallestMaximum { return true }
        guard layout.autoscaler == nil else {
            let isAbove = facts.reported ?? group.staying > limit
            // AKS refuses a change that both scales a group and starts its autoscaler.
            if wasPinned { return isAbove || !group.isObserved }
            // The cloud's number decides, because others can write labels. It may be hours old, and Nodes show that.
            return isAbove && (group.source != .nodes || group.staying > limit || group.failure != nil)
        }
        // Bounds of 0 turn this autoscaler off, and leave the nodes.
        if limit == 0 { return true }
        guard !facts.zones.isEmpty, facts.isAutoscaled else { return false }
        if facts.size ?? 0 > limit || wasPinned && !group.isObserved { return true }
        // Only a lower maximum begins it. The extra node of an upgrade, or a label on any Node, must not remove nodes.
        return group.staying > limit && (wasPinned || facts.maximum ?? 0 > limit)
    }

    // MARK: Fields

    private mutating func setSize(floor: Int, wasAutoscaled: Bool) {
        let layout = group.layout
        // A higher maximum while the group is pinned adds no nodes.
        let size = isPinned && wasPinned ? min(limit, group.facts.size ?? limit) : limit
        set(layout.size, size / (layout.isSizePerZone ? max(1, group.facts.zones.count) : 1))
        if isPinned, let autoscaler = layout.autoscaler { fields.append((autoscaler.path, autoscaler.off)) }
        switch layout.boundsRule {
        case .alwaysAroundSize:
            let maximum = max(limit, layout.smallestMaximum)
            set(bounds.minimum, min(minimum(floor: floor), size))
            set(bounds.maximum, isPinned ? maximum : max(authors(bounds.maximum) ?? 0, maximum))
        case .insteadOfSize:
            if isPinned || wasAutoscaled { absent = [bounds.minimum, bounds.maximum] }
        case .besideSize:
            guard isPinned else { return }
            set(bounds.minimum, minimum(floor: floor))
            set(bounds.maximum, limit / step)
        }
    }

    private mutating func setBounds(floor: Int) {
        let layout = group.layout
        var minimum = minimum(floor: floor)
        // ACK sends the running size with the bounds, and EKS refuses a minimum above it.
        if layout.boundsRule == .alwaysAroundSize, let reported = group.facts.reported {
            minimum = min(minimum, reported)
        }
        let maximum = max(limit / step, layout.smallestMaximum)
        set(bounds.minimum, minimum)
        set(bounds.maximum, maximum)
        // Config Connector would put a size back against the autoscaler. The other clouds want one between the bounds.
        guard let autoscaler = layout.autoscaler else { return }
        fields.append((autoscaler.path, autoscaler.on))
        guard let size = group.object.count(at: layout.size) else { return }
        set(layout.size, min(layout.boundsRule == .alwaysAroundSize ? max(size, minimum) : size, maximum))
    }

    /// A higher minimum of the object's author stays while it fits: without it, the autoscaler would remove idle nodes.
    private func minimum(floor: Int) -> Int { min(max(authors(bounds.minimum) ?? 0, floor / step), limit / step) }

    /// A value that another manager has not handed over.
    private func authors(_ path: Path) -> Int? {
        owners.owners(of: path).subtracting([ProviderFieldManager.name]).isEmpty ? nil : group.object.count(at: path)
    }

    private mutating func set(_ path: Path, _ count: Int) { fields.append((path, .integer(Int64(count)))) }

    // MARK: Against the object

    /// Whether the object has these values.
    var isSet: Bool {
        fields.allSatisfy { group.object.value(at: $0.path) == $0.value }
            && absent.allSatisfy { group.object.value(at: $0) == nil }
    }

    /// The fields with the values that the object has now. A missing minimum is 0.
    var current: [(path: Path, value: JSONValue)] {
        fields.map { ($0.path, group.object.value(at: $0.path) ?? ($0.path == bounds.minimum ? 0 : $0.value)) }
    }

    /// Whether another manager has one of the fields with another value.
    var isContested: Bool {
        fields.contains { field in
            group.object.value(at: field.path) != field.value
                && !owners.owners(of: field.path).subtracting([ProviderFieldManager.name]).isEmpty
        }
    }
}
