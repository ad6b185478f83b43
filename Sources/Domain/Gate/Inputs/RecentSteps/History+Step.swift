import InterlockAPI
import JSON
import KubeCore

extension History {
    /// One admitted step, or several that were merged.
    struct Step: Sendable {
        /// What a step is counted for. Only steps with the same subject add up.
        enum Subject: Sendable, Hashable {
            case size, minimumSize, cost
            /// What workloads can cost until their end.
            case total
            case operation(AllowedAction)
        }

        var subject: Subject = .size
        var at: Timestamp?

        // Who made the step, and on what. A history that is stored with its target has none of these.
        var requester: String?
        var agent: String?
        var namespace: String = ""
        var kind: TargetKind = .gpuNodePool
        /// The kind for the rates of allowances. Nil in the ledgers of 0.3, where the step counts for every kind.
        var countedKind: TargetKind?
        /// The target, or its field for Scale. Nil if the step combines several targets.
        var name: String?

        // The target before the step. `lowest` and `highest` count nodes, pods or replicas.
        var lowest: Int = 0
        var highest: Int = 0
        var gpusBefore: Int = 0
        var hourlyBefore: Money = .zero
        var minHourlyBefore: Money = .zero

        // What the step added: operations, pods outside of pools, and cost.
        var count: Int = 0
        var pods: Int = 0
        var hourly: Money = .zero
        var total: Money = .zero
        /// For Scale, where it can be negative. Nil in the ledgers of 0.4.
        var addedReplicas: Int?
        /// For Scale: the most GPUs, the replicas and the strategy with which a sync tool reverts the step.
        var restoredGPUs: Int?
        var restoredReplicas: Int?
        var restoredStrategy: JSONObject?
        /// Nil unless that replaces the pods.
        var restoredPodGPUs: Int?

        // For the admitted size of a pool, as in `ScaleRecord`.
        var sizeAfter: Int?
        var leasedSince: Timestamp?
    }
}

extension History.Step {
    init(_ subject: Subject, by request: ChangeRequest, at now: Timestamp) {
        self.init(
            subject: subject, at: now.withoutFraction, requester: request.requester, agent: request.agent?.countedName,
            namespace: request.namespace)
    }

    var isScale: Bool { subject == .operation(.scale) }
    var target: [String?] { [namespace, kind.rawValue, name] }

    /// When the step leaves a window. The cap of one leap year keeps a very long window from overflowing the timestamp.
    func end(of window: DurationString) -> Timestamp? { at.map { $0 + min(window.duration, .seconds(366 * 86_400)) } }

    /// Matches by user or by agent, so that switching either one does not reset a sum or a rate.
    func hasRequester(of other: Self) -> Bool {
        (requester != nil && requester == other.requester)
            || (agent != nil && agent == other.agent && (namespace == other.namespace || isOfSharedAgent))
    }

    private var isOfSharedAgent: Bool { agent?.hasPrefix(RequestingAgent.sharedPrefix) == true }

    private var isAction: Bool { if case .operation = subject { true } else { false } }

    func hasTarget(of other: Self) -> Bool { name == other.name && kind == other.kind && namespace == other.namespace }

    /// Whether both have the same subject and author, so that every rule counts both or neither for a requester.
    func merges(with other: Self) -> Bool {
        subject == other.subject && requester == other.requester && agent == other.agent
            && countedKind == other.countedKind && ((agent == nil && !isAction) || namespace == other.namespace)
    }

    func isLike(_ other: Self) -> Bool { hasTarget(of: other) && merges(with: other) }

    /// Whether the plan of this step includes an earlier one in its sum. An approval does not reset a rate.
    func shows(_ earlier: Self) -> Bool {
        switch subject {
        case .size, .minimumSize: true
        case .cost: earlier.subject == .cost && hasRequester(of: earlier)
        case .total: false
        case .operation:
            (name != nil && hasTarget(of: earlier))
                || (isUndoing && earlier.name?.hasPrefix((name ?? "").dropLast(Self.undoingSuffix.count)) == true)
        }
    }

    /// Both steps as one that never allows more: it has the extremes of their sizes, their sum, and the later time.
    func merged(with later: Self) -> Self {
        var both: Self = self
        both.at = later.at.map { max($0, at ?? $0) }
        if !hasTarget(of: later) { both.name = nil }
        both.lowest = min(lowest, sizeAfter ?? lowest, later.lowest)
        both.highest = max(highest, later.highest)
        both.gpusBefore = min(gpusBefore, later.gpusBefore)
        both.hourlyBefore = min(hourlyBefore, later.hourlyBefore)
        both.minHourlyBefore = min(minHourlyBefore, later.minHourlyBefore)
        both.count = count + later.count
        both.pods = pods + later.pods
        both.hourly = hourly + later.hourly
        both.total = total + later.total
        both.addedReplicas = addedReplicas.flatMap { own in later.addedReplicas.map { own + $0 } }
        both.restoredGPUs = [restoredGPUs, later.restoredGPUs].compactMap(\.self).max()
        both.restoredReplicas = later.restoredReplicas ?? restoredReplicas
        // A later write can take another field of a strategy that the first one has changed.
        both.restoredStrategy = restoredStrategy ?? later.restoredStrategy
        both.restoredPodGPUs = [restoredPodGPUs, later.restoredPodGPUs].compactMap(\.self).max()
        both.sizeAfter = later.sizeAfter
        both.leasedSince = later.leasedSince
        return both
    }
}

extension RequestingAgent {
    /// No name of an object contains a slash.
    fileprivate static let sharedPrefix: String = "*/"

    /// The name in a history, which tells a shared agent from the agents of single namespaces.
    fileprivate var countedName: String { isShared ? Self.sharedPrefix + name : name }
}

extension History.Step {
    /// Whether it only remembers what `Revert` may undo.
    var isOwnChange: Bool { subject == .operation(.revert) && name != nil }

    /// Follows the name of an own change, in the step that has set it back.
    static let undoingSuffix: String = " undone"

    var isUndoing: Bool { isOwnChange && name?.hasSuffix(Self.undoingSuffix) == true }
}
