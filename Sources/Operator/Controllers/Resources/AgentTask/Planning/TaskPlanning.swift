import Gate
import InterlockAPI
import KubeCore

/// The gate request for a task, or the reason why there is none.
enum TaskPlanning: Sendable, Hashable {
    case waiting(String)
    case denied(VerdictStatus)
    case request(ChangeRequest, [AdmittedTarget])
}

extension TaskPlanning {
    /// - Parameters:
    ///   - requester: the proven user who created the task; nil if unknown.
    ///   - groups: the requester's; nil if unknown.
    ///   - targets: in the order of `ChangeOrder`.
    ///   - problems: why the controller cannot do what the task asks for.
    init(
        task: AgentTask, requester: String?, groups: [String]? = nil, namespaceLabels: [String: String]?,
        agent: AgentEligibility, targets: [PlannedTarget], problems: [String] = []
    ) {
        var denials: [RuleVerdict] = []
        var changes: [TargetChange] = []
        var admitted: [AdmittedTarget] = []
        var unavailable: [String] = []
        var waiting: String?
        var requesting: RequestingAgent?
        switch agent {
        case .known(let eligible): requesting = eligible
        case .waiting(let message): waiting = message
        case .denied(let message): denials.append(Self.denial("agent", message, at: "spec.agent"))
        }
        if task.spec.targets.isEmpty { waiting = waiting ?? ProposedTask.missing(for: task) }
        for target in targets {
            switch target {
            case .planned(let change, let target, let messages):
                changes.append(change)
                admitted.append(target)
                unavailable += messages
            case .indirect(let change): changes.append(change)
            case .waiting(let message): waiting = waiting ?? message
            case .denied(let message): denials.append(Self.denial("target", message))
            }
        }
        if !denials.isEmpty {
            self = .denied(Self.verdict(denials))
        } else if let waiting {
            self = .waiting(waiting)
        } else {
            let request = ChangeRequest(
                uid: task.metadata.uid, namespace: task.metadata.namespace, namespaceLabels: namespaceLabels,
                requester: requester, requesterGroups: groups, agent: requesting, changes: changes,
                task: task.expressionDocument, bounds: task.spec.bounds,
                lease: task.spec.lease, unavailable: Self.unavailable(task.spec) + problems + unavailable)
            self = .request(request, admitted)
        }
    }

    static func denied(_ changes: InvalidChanges) -> TaskPlanning {
        .denied(verdict(changes.messages.map { Self.denial("changes", $0) }))
    }

    private static func denial(_ rule: String, _ message: String, at field: String = "spec.changes") -> RuleVerdict {
        RuleVerdict(
            policy: RuleName.task, rule: rule, kind: .request, decision: .deny, message: message,
            place: VerdictPlace(taskField: field))
    }

    /// The verdict for a preview, which cannot wait for its target.
    static func refusal(_ message: String) -> VerdictStatus { verdict([denial("target", message)]) }

    private static func verdict(_ rules: [RuleVerdict]) -> VerdictStatus {
        var verdict = VerdictStatus()
        verdict.decision = .deny
        verdict.rules = rules
        return verdict
    }

    /// Parts of the spec that this version does not support.
    private static func unavailable(_ spec: AgentTaskSpec) -> [String] {
        var messages: [String] = []
        if let message = spec.lease.flatMap(LeasedChange.problem) { messages.append(message) }
        let names = spec.allChanges.compactMap(\.pool) + [spec.sandbox?.warmPool].compactMap(\.self)
        messages += names.filter { !ObjectName.isPossible($0) }.map(ObjectName.problem)
        return messages + CheckRules.problems(of: spec)
    }
}
