import Controllers
import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import Previews

extension PlanFiles {
    /// What the controller would decide about a task that applies each workload of the files.
    ///
    /// It needs no dry run, and so no right to write the workloads.
    ///
    /// - Parameters:
    ///   - isNamespaceAssumed: whether the user did not name the session's namespace.
    ///   - onNote: is called with what was skipped, and with what the verdicts may miss.
    /// - Throws: if a workload was skipped by mistake.
    package func workloadPreviews(
        in session: ClusterSession, isNamespaceAssumed: Bool, for requester: PlanPreviewer.Requester, at now: Timestamp,
        onNote: (String) -> Void
    ) async throws -> [PlanPreview] {
        guard !others.isEmpty else { return [] }
        var set = ManifestSet(defaultNamespace: session.namespace)
        for object in others { set.addOther(object, for: .subjects) }
        let live = try await LiveSide.read(session, for: set)
        var settings = CheckSettings(now: now)
        (settings.namespace, settings.explains) = (session.namespace, true)
        settings.isNamespaceAssumed = isNamespaceAssumed
        switch requester {
        case .caller(let user): settings.requester = user
        case .other(let user, let groups): (settings.requester, settings.groups) = (user, groups)
        }
        var judge = CheckJudge(set, live: live, settings: settings)
        let changes = judge.judgeAll()
        if let caveat = live.caveat, !changes.isEmpty { onNote("interlock: warning: \(caveat)") }
        if judge.unchanged > 0 { onNote("note: workloads that are unchanged from the cluster: \(judge.unchanged)") }
        let skipped: [CheckFinding] = judge.findingsOfSkipped()
        if let mistake = skipped.first(where: { $0.level == .invalid }) { throw ClientError(finding: mistake) }
        for finding in skipped { onNote(finding.line) }
        return changes.map { PlanPreview($0, at: now) }
    }
}

extension PlanPreview {
    fileprivate init(_ checked: CheckedChange, at now: Timestamp) {
        let messages = checked.findings.filter { $0.level == .denied || $0.level == .invalid }.map(\.message)
        let approvers = checked.verdict.rules.filter { $0.decision == .requireApproval }.map(\.message)
        let answer: Answer =
            switch checked.answer {
            case .allowed: .admitted
            case .approvalNeeded: .approvalNeeded(approvers.joined(separator: "; "))
            case .denied, .invalid: .denied(messages.joined(separator: "; "))
            }
        let target = checked.request?.changes.first
        self.init(
            kind: ResourceKind(group: target?.kind.group ?? "", version: "", kind: checked.kind, plural: ""),
            key: ObjectKey(namespace: checked.namespace, name: checked.name), answer: answer)
        (plan, verdict, approvals) = (checked.plan, checked.verdict, checked.approvals)
        (advisories, changes, plannedAt) = (checked.advisories, checked.request?.changes ?? [], now)
    }
}
