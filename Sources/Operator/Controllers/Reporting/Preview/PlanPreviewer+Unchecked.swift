import Gate
import InterlockAPI
import JSON
import Previews

extension PlanPreviewer {
    /// The steps of this request's admission that need the controller's permissions or settings.
    ///
    /// - Parameter isEstimated: whether the new content of the targets was worked out without the API server.
    func uncheckedSteps(of request: AdmissionRequest, _ assessment: Assessment, isEstimated: Bool) -> [UncheckedStep] {
        var steps: [UncheckedStep] = []
        for change in request.change.changes where change.through == nil {
            let title = "\(change.kind.name) \(change.target)"
            if isEstimated, !change.kind.isOwn, change.operation != .delete {
                steps.append(
                    UncheckedStep(
                        .validation,
                        "whether the API server accepts the fields for \(title); a misspelled field is denied"))
            }
            if change.kind == .gpuNodePool, isEstimated || request.subject == .edit, change.changesMachines {
                steps.append(
                    UncheckedStep(.provider, "whether the provider of \(title) accepts its new node configuration"))
            }
            if change.evictions != nil {
                steps.append(
                    UncheckedStep(.evictions, "which nodes of \(title) are busy; the plan shows the worst case"))
            }
        }
        let unread: [String] = request.change.changes.map(\.state.neighbors).filter(\.areOfPreview)
            .flatMap(\.answers).filter { $0.value == .forbidden }.map(\.key.kind.plural)
        if !unread.isEmpty {
            let kinds: String = Set(unread).sorted().joined(separator: ", ")
            steps.append(UncheckedStep(.effects, "effects that depend on \(kinds), which you may not list"))
        }
        steps += Set(assessment.uncounted.map(\.policy)).sorted().map {
            UncheckedStep(.spending, "the spend under GuardPolicy \($0), whose ledger is not up to date")
        }
        if let task = request.newPlan?.task {
            if (task.spec.verify + task.spec.changes.flatMap(\.verify)).contains(where: { $0.prometheus != nil }) {
                steps.append(
                    UncheckedStep(
                        .prometheus, "whether the controller has a Prometheus server that accepts the queries"))
            }
            if approvals.agentGroups.isEmpty, let agent = request.change.agent, agent.users == nil {
                steps.append(
                    UncheckedStep(.requester, "whether you may act as \(agent.name), whose AgentConfig lists no users"))
            }
            if context.missingTelemetry(of: task) != nil {
                steps.append(UncheckedStep(.telemetry, "whether the agent reports its calls, which a policy requires"))
            }
        }
        return steps
            + assessment.evidence.map {
                UncheckedStep(.journal, "whether the journal works, which GuardPolicy \($0) requires")
            }
    }
}

extension TargetChange {
    /// Whether a pool with a provider is created, or changes more than its size.
    fileprivate var changesMachines: Bool {
        guard let after, after["provider"] != nil else { return false }
        let size: JSONValue = ["replicas": .null]
        return before?.merging(patch: size) != after.merging(patch: size)
    }
}
