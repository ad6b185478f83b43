import Findings
import Gate
import InterlockAPI
import KubeCore

/// The gate request for a task, or the reason why there is none.
package enum TaskPlanning: Sendable, Hashable {
    case waiting(String)
    case outdated(String)
    case denied(VerdictStatus)
    case request(ChangeRequest, [AdmittedTarget])
}

extension TaskPlanning {
    package static func denied(_ changes: InvalidChanges) -> TaskPlanning {
        .denied(verdict(changes.messages.map { denial("changes", .invalidRequest(cause: $0)) }))
    }

    /// The verdict for a preview, which cannot wait for its target.
    package static func refusal(_ message: String) -> VerdictStatus {
        verdict([denial("target", .targetUnavailable(cause: message))])
    }

    fileprivate static func denial(_ rule: String, _ finding: Finding, at field: String = "spec.changes") -> RuleVerdict
    {
        RuleVerdict(
            policy: RuleName.task, rule: rule, kind: .request, decision: .deny, finding: finding,
            place: VerdictPlace(taskField: field))
    }

    fileprivate static func verdict(_ rules: [RuleVerdict]) -> VerdictStatus {
        var verdict = VerdictStatus()
        verdict.decision = .deny
        verdict.rules = rules
        return verdict
    }
}

extension Planner {
    /// Puts the planned targets of a task together.
    ///
    /// - Parameters:
    ///   - agent: nil if the requester already has its agent.
    ///   - targets: in the order of `ChangeOrder`.
    ///   - problems: why the controller cannot do what the task asks for.
    package func plan(
        _ task: AgentTask, by requester: Requester, agent: AgentEligibility? = nil, targets: [PlannedTarget],
        problems: [String] = []
    ) -> TaskPlanning {
        var requester = requester
        var denials: [RuleVerdict] = []
        var changes: [TargetChange] = []
        var admitted: [AdmittedTarget] = []
        var problems = Self.unavailable(task.spec) + problems
        var waiting: String?
        var outdated: String?

        switch agent {
        case nil: break
        case .known(let eligible): requester.agent = eligible
        case .waiting(let message): waiting = message
        case .denied(let cause):
            denials.append(TaskPlanning.denial("agent", .agentUnavailable(cause: cause), at: "spec.agent"))
        }
        if task.spec.targets.isEmpty, task.spec.grant == nil { waiting = waiting ?? Self.missingChanges(of: task) }
        for target in targets {
            switch target {
            case .planned(let change, let target, let messages):
                changes.append(change)
                admitted.append(target)
                problems += messages
            case .indirect(let change): changes.append(change)
            case .waiting(let message): waiting = waiting ?? message
            case .outdated(let message): outdated = outdated ?? message
            case .refused(let finding): denials.append(TaskPlanning.denial("target", finding))
            }
        }

        if !denials.isEmpty { return .denied(TaskPlanning.verdict(denials)) }
        if let outdated { return .outdated(outdated) }
        if let waiting { return .waiting(waiting) }
        return .request(request(for: .task(task), by: requester, changes: changes, problems: problems), admitted)
    }

    private static func missingChanges(of task: AgentTask) -> String {
        "the task has no changes yet; its agent can propose them with interlock propose --task \(task.metadata.name)"
    }

    /// Parts of the spec that this version does not support.
    private static func unavailable(_ spec: AgentTaskSpec) -> [String] {
        var messages: [String] = []
        if let message = spec.lease.flatMap(LeasedChange.problem) { messages.append(message) }
        if spec.leasesPools, spec.changes.contains(where: { !$0.target.kind.isOwn && $0.operation != .run }) {
            messages.append("a lease is either for pools or for workloads; request them in separate tasks")
        }
        let names = spec.allChanges.compactMap(\.pool) + [spec.sandbox?.warmPool].compactMap(\.self)
        messages += names.filter { !ObjectName.isPossible($0) }.map(ObjectName.problem)
        return messages + CheckRules.problems(of: spec)
    }
}
