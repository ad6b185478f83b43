import InterlockAPI
import JSON
import Machines

/// Finds the nodes, stored data and regions of each change in a plan.
struct PlanMeaning {
    private let inventory: Inventory
    private let lookup: ResourceLookup

    init(_ inventory: Inventory) {
        self.inventory = inventory
        lookup = ResourceLookup(
            inventory: inventory, follower: ReferenceFollower(inventory), scalers: AutoscalerIndex())
    }

    func changes(limits: PlanLimits) throws(TerraformError) -> [ResourceChange] {
        let managed = inventory.changes.filter { !$0.isData }
        var capacities: [FoundCapacity] = []
        var count = 0
        for record in managed {
            var found = capacity(record)
            addContents(of: record, to: &found)
            // One resource can allow hundreds of machine types.
            count += found.changes.count
            for pool in found.nodePools where count <= limits.maximumChanges {
                count += max(1, (pool.after ?? pool.before)?.room().kinds.count ?? 0)
            }
            guard count <= limits.maximumChanges else {
                throw .tooMany("GPU instances and instance groups", limit: limits.maximumChanges)
            }
            capacities.append(found)
        }
        removeReferredTemplates(&capacities, of: managed)
        var next = 0
        return inventory.changes.map { record in
            guard !record.isData else { return change(record, found: FoundCapacity()) }
            defer { next += 1 }
            return change(record, found: capacities[next])
        }
    }

    private struct FoundCapacity {
        var changes: [CapacityChange] = []
        /// The addresses of the nodes' templates.
        var templates: Set<String> = []
        /// Whether Interlock knows the GPU machines of this type of resource.
        var isRead = false
        var nodePools: [NodePoolChange] = []
        var unread: String?
    }

    /// Adds what the resource has in its texts.
    private func addContents(of record: ResourceRecord, to found: inout FoundCapacity) {
        let hasManifests = ResourceContents.canHaveManifests(record.type)
        guard hasManifests || record.operation != .noOp else { return }
        let after = reading(record, .after)
        let new = after.map(ResourceContents.init)
        if let after, let new {
            found.unread = UnreadMachines.clause(
                of: after, new, hasCapacity: !found.changes.isEmpty, isRead: found.isRead)?.printable()
        }
        guard hasManifests else { return }
        let old = record.operation == .noOp ? new : reading(record, .before).map(ResourceContents.init)
        found.nodePools =
            switch record.operation {
            case .forget: NodePoolChange.all(before: old, after: old)
            case .replaceByForgetting:
                NodePoolChange.all(before: old, after: old) + NodePoolChange.all(before: nil, after: new)
            default: NodePoolChange.all(before: old, after: new)
            }
    }

    /// Removes templates that groups of the plan use, because they are checked with these groups. A template stays if
    /// no group uses its machines, for example if the groups use an older version.
    private func removeReferredTemplates(_ capacities: inout [FoundCapacity], of records: [ResourceRecord]) {
        var used: Set<String> = []
        var machines: Set<[String?]> = []
        for capacity in capacities where !capacity.templates.isEmpty {
            used.formUnion(capacity.templates)
            machines.formUnion(capacity.changes.compactMap(\.after).map { [$0.gpuClass.value, $0.instanceType] })
        }
        for index in records.indices where used.contains(records[index].address) {
            capacities[index].changes.removeAll { change in
                guard let after = change.after else { return true }
                return machines.contains([after.gpuClass.value, after.instanceType])
            }
        }
    }

    private func change(_ record: ResourceRecord, found: FoundCapacity) -> ResourceChange {
        let current = reading(record, .after) ?? reading(record, .before)
        let unknown = record.after.map { UnknownPaths.of($0.unknown, limit: ResourceChange.maximumUnknownPaths) }
        return ResourceChange(
            address: record.address.printable(), previousAddress: record.previousAddress?.printable(),
            provider: record.provider.printable(),
            type: record.type.printable(), isData: record.isData, isDeposed: record.isDeposed,
            operation: record.operation,
            createsBeforeDestroying: record.createsBeforeDestroying, isImported: record.isImported,
            reason: record.reason?.printable(), before: record.before?.value, after: record.after?.value,
            unknownPaths: unknown ?? [], capacity: found.changes, nodePools: found.nodePools,
            storage: record.isData ? [] : storage(record),
            labels: current.map(LabelReader.labels) ?? ResourceLabels(),
            regions: current.flatMap { ResourceRegion($0).regions },
            unread: found.unread)
    }

    private func reading(_ record: ResourceRecord, _ side: Side) -> ResourceReading? {
        ResourceReading(record, side, lookup: lookup)
    }

    // MARK: Nodes

    private func capacity(_ record: ResourceRecord) -> FoundCapacity {
        let before = nodes(record, .before)
        // An object that Terraform forgets continues to exist.
        let after = record.operation == .forget ? before : nodes(record, .after)
        // An object that is forgotten and created again exists twice.
        var changes =
            record.operation == .replaceByForgetting
            ? Self.pairs(before.nodes, before.nodes) + Self.pairs([], after.nodes)
            : Self.pairs(before.nodes, after.nodes)
        let nodes = after.nodes.isEmpty ? before.nodes : after.nodes
        for index in changes.indices {
            changes[index].labels = nodes.first { $0.part == changes[index].part }?.labels ?? ResourceLabels()
        }
        return FoundCapacity(changes: changes, templates: before.templates.union(after.templates), isRead: after.isRead)
    }

    private struct Node {
        let part: String?
        let capacity: Capacity
        let labels: ResourceLabels
    }

    private func nodes(
        _ record: ResourceRecord, _ side: Side
    ) -> (nodes: [Node], templates: Set<String>, isRead: Bool) {
        guard let reading = reading(record, side) else { return ([], [], false) }
        let cloud = Cloud(resourceType: record.type)
        let read: [CapacityClaim]? =
            switch cloud {
            case .aws: AWSCapacity.claims(reading)
            case .google: GoogleCapacity.claims(reading)
            case .azure: AzureCapacity.claims(reading)
            case nil: nil
            }
        let all = read ?? UnlistedCapacity.claims(reading, cloud: cloud)
        if all.isEmpty { return ([], [], read != nil) }
        let region = ResourceRegion(reading).region
        let nodes = all.flatMap { claim in
            claim.capacities(in: claim.region ?? region).map {
                Node(part: claim.part, capacity: $0, labels: claim.labels)
            }
        }
        return (nodes, all.reduce(into: []) { $0.formUnion($1.templates) }, read != nil)
    }

    /// Pairs the nodes before and after: first by block, then by machine.
    private static func pairs(_ before: [Node], _ after: [Node]) -> [CapacityChange] {
        var seen: Set<String?> = []
        let parts = (before + after).map(\.part).filter { seen.insert($0).inserted }
        let old = Dictionary(grouping: before, by: \.part)
        let new = Dictionary(grouping: after, by: \.part)
        return parts.flatMap { part in
            pairs(part: part, (old[part] ?? []).map(\.capacity), (new[part] ?? []).map(\.capacity))
        }
    }

    private static func pairs(part: String?, _ before: [Capacity], _ after: [Capacity]) -> [CapacityChange] {
        if before.count == 1, after.count == 1 {
            return [CapacityChange(part: part, before: before[0], after: after[0])]
        }
        var left = after
        var changes: [CapacityChange] = []
        for old in before {
            let match = left.firstIndex { $0.instanceType == old.instanceType && $0.gpuClass == old.gpuClass }
            changes.append(CapacityChange(part: part, before: old, after: match.map { left.remove(at: $0) }))
        }
        return changes + left.map { CapacityChange(part: part, before: nil, after: $0) }
    }

    // MARK: Data

    private func storage(_ record: ResourceRecord) -> [StorageChange] {
        // The forgotten object stays unchanged, in addition to the new one.
        let isKept = record.operation == .replaceByForgetting
        let before = isKept ? [] : reading(record, .before).map(StorageReader.stores) ?? []
        let after =
            record.operation == .forget ? before : reading(record, .after).map(StorageReader.stores) ?? []
        let old = Set(before.map(\.part))
        let new = Dictionary(after.map { ($0.part, $0.state) }) { first, _ in first }
        let kept = before.map { store in
            StorageChange(kind: store.kind, part: store.part, before: store.state, after: new[store.part])
        }
        return kept
            + after.filter { !old.contains($0.part) }.map { store in
                StorageChange(kind: store.kind, part: store.part, before: nil, after: store.state)
            }
    }
}

/// Finds values that are known only after apply.
enum UnknownPaths {
    /// The first paths in the order of the mask.
    static func of(_ mask: JSONValue, limit: Int) -> [JSONPointer] {
        var paths: [JSONPointer] = []
        collect(mask, at: JSONPointer(), limit: limit, into: &paths)
        return paths
    }

    /// Recursion is limited by the depth of the document.
    private static func collect(_ mask: JSONValue, at path: JSONPointer, limit: Int, into paths: inout [JSONPointer]) {
        guard paths.count < limit else { return }
        switch mask {
        case .bool(true): paths.append(path)
        case .object(let object):
            for member in object { collect(member.value, at: path.appending(member.key), limit: limit, into: &paths) }
        case .array(let elements):
            for (index, element) in elements.enumerated() {
                collect(element, at: path.appending(index), limit: limit, into: &paths)
            }
        default: break
        }
    }
}
