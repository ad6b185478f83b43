import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Previews

extension PlanPreviewer {
    /// Drafts of `spec.allow` for the recorded changes.
    ///
    /// - Parameter policy: nil for every policy that applies to one of them.
    package func suggestions(
        for policy: GuardPolicy?, from records: [VerdictRecord], _ scope: PolicySuggester.Scope, maximumHourly: Money,
        progress: (Int, Int) -> Void
    ) throws -> [PolicySuggestion] {
        let suggester = PolicySuggester(
            of: replay(of: records), scope, in: try context.cluster.snapshot(at: context.now()).complete(),
            maximumHourly: maximumHourly)
        return policy.map { [suggester.suggestion(for: $0, progress: progress)] }
            ?? suggester.suggestions(progress: progress)
    }

    func replay(of records: [VerdictRecord]) -> RecordReplay {
        RecordReplay(of: records, namespaceLabels: context.cluster.namespaceLabels) {
            [cluster = context.cluster] name, namespace in cluster.agent(name, in: namespace)
        }
    }

    /// Adds what the policy would have done to the recorded changes, and those of which that is not known.
    ///
    /// - Parameter unaffected: the places in `changes` whose outcome is the same without the proposed policies.
    func addPast(
        _ changes: [ReplayedChange], unaffected: Set<Int>, of policy: CompiledPolicy, in gate: GateContext,
        to preview: inout PolicyPreview
    ) {
        // What the installed version allows can be stopped by leaving it out of the new one.
        let versions: [CompiledPolicy] = [policy, context.cluster.compiledPolicy(policy.name)].compactMap(\.self)
        preview.overruled = changes.reversed().compactMap { change in
            guard let user = change.deniedBy, change.outcome == .allowed, policy.mayBeAbout(change.outline(in: gate))
            else { return nil }
            return PolicyPreview.Change(
                kind: change.group.kindName,
                key: ObjectKey(namespace: change.namespace, name: change.occurrence.name ?? ""),
                effect: "\(change.group.narrowed { $0 == change.occurrence }.summary), denied by \(user)",
                outcome: .admitted, rules: [], at: change.occurrence.at)
        }
        var places: [[String]: Int] = [:]
        // A task that was not admitted is among the pending changes, or never happened.
        for (position, change) in changes.enumerated().reversed()
        where change.group.source == .write || change.group.hasPassed || change.request == nil {
            let (group, count) = (change.group, change.occurrence.count)
            let request: ChangeRequest = change.outline(in: gate)
            guard versions.contains(where: { $0.mayBeAbout(request) }) else { continue }
            let name: String = change.occurrence.name ?? group.occurrences.last?.name ?? ""
            let key = ObjectKey(namespace: change.namespace, name: name)
            // Each task keeps an entry of its own, because programs look for it by name.
            let place: [String] = [change.namespace, group.id, group.source == .task ? name : "", "\(change.outcome)"]
            if case .unknown(let reason) = change.outcome {
                if places[place] == nil {
                    places[place] = preview.gaps.count
                    preview.gaps.append(PolicyPreview.Gap(kind: group.kindName, key: key, reason: reason))
                }
                preview.unjudgedRecent += count
                continue
            }
            preview.judgedRecent += count
            if group.source == .write { preview.judgedWrites += count }
            let isStoppedAnyway: Bool = onlyAddsRules(policy) && unaffected.contains(position)
            let answersForBaseline: Bool =
                !isStoppedAnyway
                && (group.outcome == .allowed
                    || (versions.contains(where: \.hasAllowList) && request.changes.contains { !$0.kind.isOwn }))
            let rules: [RuleVerdict] = change.rules.filter {
                $0.policy == policy.name || (answersForBaseline && $0.policy == RuleName.baseline)
            }
            guard !rules.isEmpty else { continue }
            if let index = places[place] {
                preview.recent[index].count += count
                continue
            }
            var entry = PolicyPreview.Change(
                kind: group.kindName, key: key,
                effect: group.source == .write ? group.narrowed { $0 == change.occurrence }.summary : change.effect,
                outcome: change.outcome == .denied ? .denied : change.outcome == .held ? .held : .approvalNeeded,
                rules: rules, at: change.occurrence.at, isRecorded: change.isRecorded)
            entry.count = count
            places[place] = preview.recent.count
            preview.recent.append(entry)
        }
    }

    /// Whether the policy is new and has no list, so that it is not the one that decides what agents may do.
    func onlyAddsRules(_ policy: CompiledPolicy) -> Bool {
        policy.spec?.allow == nil && context.cluster.compiledPolicy(policy.name) == nil
    }

    /// The admitted tasks that no record has, such as those from before an upgrade.
    func unrecordedTasks(since: Timestamp, besides records: [VerdictRecord]) -> [PolicyPreview.Gap] {
        let known = Set(
            records.flatMap { record in
                record.status.groups.filter { $0.source == .task && $0.hasPassed }.flatMap(\.occurrences).map {
                    ObjectKey(namespace: record.metadata.namespace, name: $0.name ?? "")
                }
            })
        return context.cluster.tasks.store.objects.filter { object in
            guard !known.contains(object.key), let task = object.value else { return false }
            return !task.spec.isAppliedByRequester && task.status.admission?.at.map { $0 >= since } == true
        }.map(\.key).sorted().map {
            PolicyPreview.Gap(
                kind: AgentTask.kind.kind, key: $0,
                reason: "the record of verdicts does not name it; with a journal, use interlock replay")
        }
    }
}
