import InterlockAPI
import KubeCore

/// The workloads that count for one request: those that it changes, and all others.
struct WorkloadSurvey: Sendable {
    /// Workloads that the request leaves as they are.
    final class Other: Sendable {
        let entry: CountedWorkload
        let owner: TargetKind?
        /// Whether it stands for objects that cannot be read, whose labels are therefore unknown.
        let isUnread: Bool

        init(_ entry: CountedWorkload, owner: TargetKind? = nil, isUnread: Bool = false) {
            (self.entry, self.owner, self.isUnread) = (entry, owner, isUnread)
        }
    }

    /// By the place of the change in the request.
    private(set) var changes: [Int: WorkloadChange] = [:]
    private(set) var others: [Other] = []
    private(set) var pools: PoolRoom
    /// Those of the request's namespace, which may be newer than those of the commitments.
    private var ownLabels: [String: [String: String]] = [:]

    init(of request: ChangeRequest, in context: GateContext) {
        var listed = context.commitments.workloads.filter { $0.endedAt == nil }
        pools = PoolRoom(context.commitments)
        ownLabels[request.namespace] = request.namespaceLabels
        let groups = Self.groups(in: request, context.policies.workloadKinds)
        for change in request.changes where change.kind == .gpuNodePool && !groups.isEmpty {
            pools.assume(DecodedChange(change).pool, for: ObjectKey(namespace: request.namespace, name: change.target))
        }
        let targets = request.changes.filter { $0.operation != .run }.map { CountedWorkload($0, in: request.namespace) }
        let known = listed + targets
        let counted = groups.map { places in
            listed.firstIndex { $0.isTarget(of: request.changes[places[0]], in: request) }.map { listed.remove(at: $0) }
        }
        add(listed, and: context.commitments.existing.sections, besides: known, in: context)
        for (places, counted) in zip(groups, counted) {
            let change = WorkloadChange(
                places.map { request.changes[$0] }, counted: counted, of: request, pools, in: context)
            pools.take(change.most.after)
            changes[places[0]] = change
        }
    }

    /// Without a request: the workloads in the namespaces of one policy.
    init(for policy: CompiledPolicy, in context: GateContext) {
        let listed = context.commitments.workloads.filter { $0.endedAt == nil }
        pools = PoolRoom(context.commitments)
        let existing = context.commitments.existing.sections.filter {
            $0.namespace.isEmpty
                || policy.covers(namespace: $0.namespace, labels: context.commitments.namespaceLabels[$0.namespace])
        }
        add(listed, and: existing, besides: listed, in: context)
    }

    var isEmpty: Bool { changes.isEmpty && others.isEmpty }

    /// In the order of the request.
    var changed: [WorkloadChange] { changes.sorted { $0.key < $1.key }.map(\.value) }

    /// The places of the changes of each object that may have pods, the direct change first.
    private static func groups(in request: ChangeRequest, _ kinds: WorkloadKinds) -> [[Int]] {
        var groups: [[Int]] = []
        for (place, change) in request.changes.enumerated() where kinds.mayRunPods(change.kind) {
            let same = groups.firstIndex { places in
                let other = request.changes[places[0]]
                return other.kind == change.kind && other.target == change.target && other.operation != .run
                    && change.operation != .run
            }
            guard let same else {
                groups.append([place])
                continue
            }
            groups[same].insert(place, at: change.through == nil ? 0 : groups[same].count)
        }
        return groups
    }

    /// - Parameters:
    ///   - listed: the entries of the ledger.
    ///   - known: the workloads that count in another way.
    private mutating func add(
        _ listed: [CountedWorkload], and existing: [WorkloadInventory.Section], besides known: [CountedWorkload],
        in context: GateContext
    ) {
        for entry in listed { pools.take(entry.gpusOnPool ?? 0, of: entry.pool) }
        others = listed.map { Other($0) }
        guard !existing.isEmpty else { return }
        let byNamespace = Dictionary(grouping: known, by: \.namespace)
        let kinds = context.policies.countedKinds
        for section in existing {
            let labels = ownLabels[section.namespace] ?? context.commitments.namespaceLabels[section.namespace]
            let isNamed = kinds[section.kind]?.contains {
                section.namespace.isEmpty || $0.covers(namespace: section.namespace, labels: labels)
            }
            guard isNamed == true else { continue }
            let names = Set((byNamespace[section.namespace] ?? []).filter { $0.kind == section.kind }.map(\.name))
            let found =
                names.isEmpty
                ? section.sizes(at: context.prices) { sizes(of: section, besides: [], in: context) }
                : sizes(of: section, besides: names, in: context)
            others += found
        }
    }

    /// Workloads that no policy can tell apart become one entry.
    private mutating func sizes(
        of section: WorkloadInventory.Section, besides names: Set<String>, in context: GateContext
    )
        -> [Other]
    {
        var found: [(entry: CountedWorkload, owner: TargetKind?, isUnread: Bool)] = []
        var places: [Likeness: Int] = [:]
        for group in section.groups {
            let twice = names.filter(group.names.contains)
            guard group.names.isEmpty || group.names.count > twice.count else { continue }
            let size = WorkloadSize(
                of: group.shape, copies: group.names.count - twice.count, in: group.namespace, pools,
                prices: context.prices)
            guard size.isUnbound else { continue }
            pools.take(size)
            if size.problem == nil {
                let likeness = Likeness(labels: group.labels, owner: group.owner, deadline: group.shape.deadline)
                if let place = places[likeness] {
                    found[place].entry.gpus += size.gpusOutside
                    found[place].entry.hourly = found[place].entry.hourly + size.hourly
                    continue
                }
                places[likeness] = found.count
            }
            var entry = CountedWorkload()
            (entry.namespace, entry.kind, entry.labels) = (group.namespace, group.kind, group.labels)
            // Only a message needs the name.
            if size.problem != nil { entry.name = group.names.subtracting(twice).min() ?? "" }
            entry.until = group.shape.deadline.map { context.now + $0.duration }
            entry.set(size)
            found.append((entry, group.owner, group.names.isEmpty))
        }
        return found.map { Other($0.entry, owner: $0.owner, isUnread: $0.isUnread) }
    }

    private struct Likeness: Hashable {
        let labels: [String: String]
        let owner: TargetKind?
        let deadline: DurationString?
    }

    /// The other workloads that count toward a policy. An object whose owner counts is left out.
    func others(of policy: CompiledPolicy, in context: GateContext) -> [Other] {
        guard !others.isEmpty else { return [] }
        let owners = context.policies.countedOwners(for: policy)
        return others.filter { other in
            let (kind, namespace) = (other.entry.kind, other.entry.namespace)
            let labels = ownLabels[namespace] ?? context.commitments.namespaceLabels[namespace]
            guard !other.isUnread else {
                // An autoscaler that cannot be read hides the size of the workload that it scales.
                let scaled = policy.content.match.kinds.contains {
                    context.policies.workloadKinds[$0]?.hasReplicas == true
                }
                return (policy.matches(kind) || (kind == .horizontalPodAutoscaler && scaled))
                    && (namespace.isEmpty || policy.covers(namespace: namespace, labels: labels))
            }
            return !owners.contains(other.owner, hasLabel: other.entry.labels.keys.contains)
                && policy.covers(kind, labels: other.entry.labels, namespace: namespace, namespaceLabels: labels)
        }
    }
}

extension CountedWorkload {
    init(_ change: TargetChange, in namespace: String) {
        self.init()
        self.namespace = namespace
        kind = change.kind
        apiVersion = change.apiVersion ?? ""
        name = change.target
        labels = change.labels
    }

    /// The Job of a task has another name than its change's target.
    public func isTarget(of other: TargetChange, in request: ChangeRequest) -> Bool {
        guard namespace == request.namespace, kind == other.kind, endedAt == nil else { return false }
        return other.operation == .run ? taskUID == request.uid && change == other.name : name == other.target
    }

    mutating func set(_ size: WorkloadSize) {
        gpus = size.gpusOutside
        hourly = size.hourly
        pool = size.pool?.description
        gpusOnPool = size.pool == nil ? nil : size.gpusOnPool
        unknownGPUs = size.unknownOutside
        unknownPrice = size.unknownPrice
    }

    /// `Deployment shop/web`.
    public var title: String {
        guard name.isEmpty else { return "\(kind.name) \(namespace)/\(name)" }
        return "objects of kind \(kind.rawValue)" + (namespace.isEmpty ? "" : " in namespace \(namespace)")
    }
}
