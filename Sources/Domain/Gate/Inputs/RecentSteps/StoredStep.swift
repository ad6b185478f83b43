import InterlockAPI
import KubeCore

/// The form in which a status field stores the steps of a `History`. Each field has only the values that its rules read.
protocol StoredStep {
    static var maximumKept: Int { get }
    static var isLatestFirst: Bool { get }
    init(_ step: History.Step)
    var step: History.Step { get }
}

extension Array where Element: StoredStep {
    /// Setting it merges the steps that the field has no room for.
    var history: History {
        get { History(steps: Element.isLatestFirst ? reversed().map(\.step) : map(\.step)) }
        set {
            self = newValue.bounded(to: Element.maximumKept).steps.map { Element($0) }
            if Element.isLatestFirst { reverse() }
        }
    }
}

extension ScaleRecord: StoredStep {
    static let maximumKept: Int = 64
    static let isLatestFirst: Bool = true

    init(_ step: History.Step) {
        self.init()
        at = step.at
        from = step.lowest
        to = step.sizeAfter ?? step.lowest
        leasedSince = step.leasedSince
    }

    var step: History.Step { History.Step(at: at, lowest: from, sizeAfter: to, leasedSince: leasedSince) }
}

extension UnapprovedStep: StoredStep {
    static let isLatestFirst: Bool = true

    init(_ step: History.Step) { self.init(at: step.at, replicas: step.lowest, floor: step.highest) }

    var step: History.Step { History.Step(at: at, lowest: replicas, highest: floor) }
}

extension WorkloadStep: StoredStep {
    static let isLatestFirst: Bool = true

    init(_ step: History.Step) {
        self.init()
        at = step.at
        pods = step.lowest
        gpus = step.gpusBefore
        hourly = step.hourlyBefore
        isMinimum = step.subject == .minimumSize ? true : nil
    }

    var step: History.Step {
        History.Step(
            subject: isMinimum == true ? .minimumSize : .size, at: at, lowest: pods, gpusBefore: gpus,
            hourlyBefore: hourly)
    }
}

extension RecentIncrease: StoredStep {
    static let isLatestFirst: Bool = false

    init(_ step: History.Step) {
        self.init()
        at = step.at
        requester = step.requester
        agent = step.agent
        namespace = step.namespace
        kind = step.kind
        name = step.name
        hourlyBefore = step.hourlyBefore
        minHourlyBefore = step.minHourlyBefore
        pods = step.pods
        hourly = step.hourly
        total = step.subject == .total ? step.total : nil
    }

    var step: History.Step {
        History.Step(
            subject: total == nil ? .cost : .total, at: at, requester: requester, agent: agent, namespace: namespace,
            kind: kind, name: name,
            hourlyBefore: hourlyBefore, minHourlyBefore: minHourlyBefore, pods: pods, hourly: hourly,
            total: total ?? .zero)
    }
}

extension RecentOperation: StoredStep {
    static let isLatestFirst: Bool = false

    init(_ step: History.Step) {
        self.init()
        if case .operation(let name) = step.subject { operation = name }
        kind = step.countedKind
        at = step.at
        requester = step.requester
        agent = step.agent
        namespace = step.namespace
        field = step.name
        lowest = step.isScale ? step.lowest : nil
        highest = step.isScale ? step.highest : nil
        added = step.isScale ? step.addedReplicas : nil
        (restoredGPUs, restoredReplicas) = (step.restoredGPUs, step.restoredReplicas)
        (restoredStrategy, restoredPodGPUs) = (step.restoredStrategy, step.restoredPodGPUs)
        count = step.count
    }

    /// An operation without a time has expired, because it would otherwise use up a rate forever.
    var step: History.Step {
        History.Step(
            subject: .operation(operation), at: at ?? Timestamp(seconds: 0), requester: requester, agent: agent,
            namespace: namespace, countedKind: kind, name: field, lowest: lowest ?? 0, highest: highest ?? 0,
            count: count, addedReplicas: added.map { Int(Int32(clamping: $0)) },
            restoredGPUs: restoredGPUs.map { Int(Int32(clamping: $0)) },
            restoredReplicas: restoredReplicas.map { min(max(0, $0), 1 << 20) }, restoredStrategy: restoredStrategy,
            restoredPodGPUs: restoredPodGPUs.map { min(max(0, $0), 1 << 20) })
    }
}
