import Gate
import InterlockAPI

/// What can be highest when a pool chooses among several machines. Each has its own worst mix of them.
enum WorstCase: CaseIterable, Sendable {
    case cost, gpus, nodes

    /// The case that decides a rule; nil for a rule that must hold in all of them.
    init?(deciding verdict: RuleVerdict) {
        switch verdict.kind {
        case .hourlyBudget, .periodBudget, .price: self = .cost
        case .gpuTotal: self = .gpus
        // In this case, each pool is one change.
        case .poolSize, .changeCount: self = .nodes
        default: return nil
        }
    }
}

/// The changes of one request, in each way that it can turn out.
struct Outcomes {
    private var changes: [WorstCase: [TargetChange]] = [:]
    /// Each machine, purchase option and region that a pool can choose, as a change of its own.
    var choices: [TargetChange] = []
    /// What the pools of these changes stand for, by their names.
    var standIns: [String: StandIn] = [:]

    /// Changes that turn out in one way only.
    init(_ changes: [TargetChange] = []) {
        for worst in WorstCase.allCases { self.changes[worst] = changes }
    }

    subscript(worst: WorstCase) -> [TargetChange] {
        get { changes[worst] ?? [] }
        set { changes[worst] = newValue }
    }

    mutating func add(_ other: Outcomes) {
        for worst in WorstCase.allCases { changes[worst, default: []] += other[worst] }
        choices += other.choices
        standIns.merge(other.standIns) { own, _ in own }
    }

    /// The request with some of these changes.
    func request(_ request: ChangeRequest, with changes: [TargetChange]) -> ChangeRequest {
        var request = request
        request.standIns = standIns
        request.changes = changes
        for index in changes.indices where changes[index].kind == .gpuNodePool {
            request.changes[index].standIn = standIns[changes[index].target]
        }
        return request
    }
}
