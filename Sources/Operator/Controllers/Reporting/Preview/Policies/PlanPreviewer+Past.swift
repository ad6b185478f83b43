import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Previews

extension PlanPreviewer {
    /// Re-evaluates admitted tasks as of their admission.
    ///
    /// Their targets are taken from their recorded plans, and everything else is as it is today. No status records the
    /// spend at that time, so daily and monthly spend start at zero.
    func pastChanges(under proposal: ProposedPolicies, since: Timestamp) -> JudgedChanges {
        let cluster = context.cluster
        var changes = JudgedChanges()
        for object in cluster.tasks.store.objects.sorted(by: { $0.key.description < $1.key.description }) {
            guard let task = object.value, let at = task.status.admission?.at, at >= since else { continue }
            let recorded: RecordedTask
            do throws(RecordedTask.Incomplete) {
                recorded = try RecordedTask(task, at: at, in: cluster)
            } catch {
                changes.gaps.append(PolicyPreview.Gap(kind: AgentTask.kind.kind, key: task.key, reason: error.reason))
                continue
            }
            var request = admission.request(of: task, for: recorded.changes)
            request.agent = recorded.agent
            let then = GateContext(
                policies: proposal.all, prices: cluster.prices(at: context.now()),
                commitments: recorded.commitments(from: cluster.commitments(without: task.metadata.uid), for: request),
                spend: .nothingSpent, signers: cluster.signerFilesNow, now: at)
            let assessment = Gate.assess(request, in: then)
            let outcome: JudgedChange.Outcome =
                switch assessment.verdict.decision {
                case .allow, .warn: .admitted
                case .requireApproval: .approvalNeeded
                case .deny: TemporaryDenial(assessment, of: request, in: then) == nil ? .denied : .held
                }
            changes.judged.append(
                JudgedChange(
                    kind: AgentTask.kind.kind, key: task.key, request: request, assessment: assessment,
                    outcome: outcome, at: at))
        }
        return changes
    }

    /// What the installed policy let pass in Warn or Audit, of changes that cannot be judged again: edits, deleted
    /// tasks, and tasks on other kinds.
    func recordedChanges(of policy: String, since: Timestamp, besides judged: [JudgedChange]) -> [PolicyPreview.Change]
    {
        let known = Set(judged.map { "\($0.kind) \($0.key)" })
        let denials = context.cluster.policies.store[ObjectKey(name: policy)]?.value?.status.denials ?? []
        let passed = denials.filter { denial in
            denial.enforcement != .enforce && denial.decision >= .requireApproval && denial.at ?? since >= since
        }
        let byPlan = Dictionary(grouping: passed) { [$0.kind, $0.namespace, $0.name, $0.plan ?? ""] }
        return byPlan.values.compactMap { denials in
            guard let strictest = denials.max(by: { $0.decision < $1.decision }) else { return nil }
            let key = ObjectKey(namespace: strictest.namespace, name: strictest.name)
            guard !known.contains("\(strictest.kind) \(key)") else { return nil }
            let rules = denials.filter { $0.decision == strictest.decision }.map { denial in
                var rule = RuleVerdict()
                (rule.policy, rule.rule) = (policy, denial.rule)
                (rule.decision, rule.message) = (denial.decision, denial.message)
                return rule
            }
            return PolicyPreview.Change(
                kind: strictest.kind, key: key, effect: "",
                outcome: strictest.decision == .deny ? .denied : .approvalNeeded, rules: rules, at: strictest.at,
                isRecorded: true)
        }
    }
}
