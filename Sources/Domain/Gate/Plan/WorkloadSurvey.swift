import InterlockAPI
import KubeCore

/// The workloads that count for one request: those that it changes, and all others.
struct WorkloadSurvey: Sendable {
    /// By the place of the change in the request.
    private(set) var changes: [Int: WorkloadChange] = [:]
    /// Those that the request leaves as they are.
    private(set) var others: [CountedWorkload]
    private(set) var pools: PoolRoom

    init(of request: ChangeRequest, in context: GateContext) {
        others = context.commitments.workloads.filter { $0.endedAt == nil }
        pools = PoolRoom(context.commitments)
        let groups = Self.groups(in: request)
        guard !groups.isEmpty else { return }
        for change in request.changes where change.kind == .gpuNodePool {
            pools.assume(DecodedChange(change).pool, for: ObjectKey(namespace: request.namespace, name: change.target))
        }
        let counted = groups.map { places in
            others.firstIndex { $0.isTarget(of: request.changes[places[0]], in: request) }.map { others.remove(at: $0) }
        }
        for other in others { pools.take(other.gpusOnPool ?? 0, of: other.pool) }
        addNeighbours(of: request, prices: context.prices)
        for (places, counted) in zip(groups, counted) {
            let change = WorkloadChange(
                places.map { request.changes[$0] }, counted: counted, of: request, pools, in: context)
            pools.take(change.after)
            changes[places[0]] = change
        }
    }

    var isEmpty: Bool { changes.isEmpty && others.isEmpty }

    /// In the order of the request.
    var changed: [WorkloadChange] { changes.sorted { $0.key < $1.key }.map(\.value) }

    /// The places of the changes of each object that may have pods, the direct change first.
    private static func groups(in request: ChangeRequest) -> [[Int]] {
        var groups: [[Int]] = []
        for (place, change) in request.changes.enumerated() where change.mayHavePods {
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

    private mutating func addNeighbours(of request: ChangeRequest, prices: PriceTable) {
        for neighbour in request.neighbours {
            let isKnown =
                others.contains { $0.isTarget(of: neighbour, in: request) }
                || request.changes.contains { $0.kind == neighbour.kind && $0.target == neighbour.target }
            guard !isKnown,
                let shape = WorkloadShape(of: neighbour.after, kind: neighbour.kind, scaledTo: neighbour.mostReplicas)
            else { continue }
            let size = WorkloadSize(
                of: shape, in: request.namespace, claims: neighbour.claims, on: nil, pools, prices: prices)
            var entry = CountedWorkload(neighbour, in: request.namespace)
            entry.set(size)
            pools.take(size)
            others.append(entry)
        }
    }
}

extension TargetChange {
    /// Whether the target is of a kind that can run pods.
    public var mayHavePods: Bool { !kind.isOwn && kind != .configMap }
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
    public var title: String { "\(kind.name) \(namespace)/\(name)" }
}
