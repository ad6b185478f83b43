import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import Previews

extension PlanFiles {
    /// The objects of other kinds, as the input of a check.
    package func workloads(in namespace: String) -> ManifestSet {
        var set = ManifestSet(defaultNamespace: namespace)
        for object in others { set.addOther(object, for: .subjects) }
        return set
    }

    /// The verdict on each workload of `set`. Throws if one was skipped by mistake.
    ///
    /// - Parameter onNote: is called with what was skipped, and with what the verdicts may miss.
    package static func previews(
        of set: ManifestSet, live: LiveSide, settings: CheckSettings, onNote: (String) -> Void
    ) throws -> [PlanPreview] {
        var judge = CheckJudge(set, live: live, settings: settings)
        let changes = judge.judgeAll()
        if let caveat = live.caveat, !changes.isEmpty { onNote("interlock: warning: \(caveat)") }
        if judge.unchanged > 0 { onNote("note: workloads that are unchanged from the cluster: \(judge.unchanged)") }
        let skipped: [CheckFinding] = judge.findingsOfSkipped()
        if let mistake = skipped.first(where: { $0.level == .invalid }) { throw ClientError(finding: mistake) }
        for finding in skipped { onNote(finding.line) }
        return changes.map { PlanPreview($0, at: settings.now) }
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
