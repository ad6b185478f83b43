import InterlockAPI
import JSON
import KubeCore

/// The verdict that other policies would have given to one occurrence in a record.
package struct ReplayedChange: Sendable {
    package enum Outcome: Sendable, Hashable {
        case allowed, approvalNeeded, held, denied
        case unknown(because: String)
    }

    package let namespace: String
    package let group: VerdictGroup
    package let occurrence: VerdictOccurrence
    /// The approver who denied its task.
    package let deniedBy: String?
    /// Nil if the group has no sample.
    package fileprivate(set) var request: ChangeRequest?
    package fileprivate(set) var outcome: Outcome = .allowed
    /// Those that lead to the outcome.
    package fileprivate(set) var rules: [RuleVerdict] = []
    /// `gpu: 8 → 16 GPUs`.
    package fileprivate(set) var effect: String = ""
    /// Whether the outcome is the recorded one, because the policies are those of that time.
    package fileprivate(set) var isRecorded: Bool = false
    /// Nil unless the change was evaluated, and requires approval.
    fileprivate(set) var need: AllowanceNeed?
}

/// Evaluates recorded changes again, in their order, so that rates and cumulative costs apply.
///
/// Each target is as it was then. Prices, the labels of namespaces and all other workloads are today's, and nothing has been spent.
package struct RecordReplay: Sendable {
    private var entries: [(change: ReplayedChange, sample: ChangeSample?)] = []
    private let agents: @Sendable (_ name: String, _ namespace: String) -> RequestingAgent?

    /// - Parameters:
    ///   - namespaceLabels: as they are today, because admins label a namespace for the policy that they are about to apply.
    ///   - agents: finds an agent as it is today.
    package init(
        of records: [VerdictRecord], namespaceLabels: [String: [String: String]] = [:],
        agents: @escaping @Sendable (_ name: String, _ namespace: String) -> RequestingAgent?
    ) {
        self.agents = agents
        for record in records {
            let deniers: [String: String] = record.status.deniers
            // Stored times are whole seconds, so the order of the groups decides within one.
            for group in record.status.groups.reversed() where group.sample != nil || group.omission != nil {
                // One that cannot be decoded is reported as not evaluated.
                var sample: ChangeSample? = group.sample.flatMap { try? ChangeSample(parsing: $0) }
                if let labels = namespaceLabels[record.metadata.namespace] { sample?.relabelNamespace(labels) }
                // The retries of a write that waits are one change.
                var tasks: Set<String> = []
                for occurrence in group.occurrences
                where occurrence.task.map({ tasks.insert("\($0)/\(occurrence.name ?? "")").inserted }) ?? true {
                    let task: String? = group.source == .task ? occurrence.name : occurrence.task
                    var change = ReplayedChange(
                        namespace: record.metadata.namespace, group: group, occurrence: occurrence,
                        deniedBy: task.flatMap { deniers[$0] })
                    change.request = sample?.request
                    entries.append((change, sample))
                }
            }
        }
        entries.sort { $0.change.occurrence.at < $1.change.occurrence.at }
        // A task that waited is one change, with its last verdict.
        var later: Set<[String?]> = []
        entries = entries.reversed().filter { change, _ in
            guard change.group.source == .task, change.occurrence.name != nil else { return true }
            return later.insert([change.namespace, change.occurrence.name]).inserted || change.group.hasPassed
                || !change.occurrence.answers.isEmpty
        }.reversed()
    }

    /// The changes before any evaluation.
    var recorded: [ReplayedChange] { entries.map(\.change) }

    func filter(_ isIncluded: (ReplayedChange) -> Bool) -> RecordReplay {
        var part: RecordReplay = self
        part.entries.removeAll { !isIncluded($0.change) }
        return part
    }

    /// The oldest first.
    ///
    /// - Parameters:
    ///   - today: has the policies to try.
    ///   - isEachAlone: whether earlier changes count toward no rate and no sum.
    package func changes(in today: GateContext, isEachAlone: Bool = false, progress: (Int, Int) -> Void = { _, _ in })
        -> [ReplayedChange]
    {
        var commitments: Commitments = today.commitments
        commitments.operations = []
        commitments.increases = []
        commitments.grantPeriods = []
        // Without their ends, today's leased pods would count until the end of the month.
        commitments.leases.removeAll { $0.endedAt != nil }
        commitments.workloads.removeAll { [leases = commitments.leases] entry in
            !leases.contains { $0.namespace == entry.namespace && $0.id == entry.id }
        }
        return entries.enumerated().map { index, entry in
            if index.isMultiple(of: 50) { progress(index, entries.count) }
            var change: ReplayedChange = entry.change
            guard let sample = entry.sample else {
                change.outcome = .unknown(because: change.group.omission ?? "this version cannot read its record")
                return change
            }
            var request = sample.request(of: change.occurrence, latest: change.group.lastAt, under: today.policies)
            let agent: RequestingAgent? = request.agent.flatMap { agents($0.name, change.namespace) }
            request.agent?.spec = agent?.spec
            let then = GateContext(
                policies: today.policies, prices: today.prices, commitments: commitments.before(request),
                spend: .nothingSpent, signers: today.signers, now: change.occurrence.at)
            let input = GateInput(request, in: then)
            change.judge(input)
            if !isEachAlone, change.outcome == .allowed || change.outcome == .approvalNeeded {
                commitments.note(input, isApproved: change.outcome == .approvalNeeded)
            }
            change.settle(doubt: sample.doubt(about: change, input), input)
            return change
        }
    }
}

extension ReplayedChange {
    fileprivate mutating func judge(_ input: GateInput) {
        let assessment: Assessment = Gate.assess(input)
        switch assessment.verdict.decision {
        case .allow, .warn: return
        case .requireApproval:
            outcome = .approvalNeeded
            need = AllowanceNeed(input)
        case .deny: outcome = TemporaryDenial(assessment, of: input.request, in: input.context) == nil ? .denied : .held
        }
        effect = assessment.plan.effectsText
        rules = assessment.verdict.rules.filter { $0.decision == assessment.verdict.decision }
        for index in rules.indices where rules[index].kind == .highImpact { rules[index].message = input.impactCause }
    }

    /// Under unchanged policies, the recorded verdict knew all values and totals, so a replay must not be more lenient.
    fileprivate mutating func settle(doubt: String?, _ input: GateInput) {
        guard group.policiesDigest == input.context.policies.digest(for: input.request), group.source == .write else {
            if let doubt { outcome = .unknown(because: doubt) }
            return
        }
        guard doubt != nil || !group.isStopped || outcome == .allowed else { return }
        outcome = group.outcome == .denied ? .denied : group.isStopped ? .approvalNeeded : .allowed
        rules = group.rules.filter { $0.decision == (outcome == .denied ? .deny : .requireApproval) && group.isStopped }
        for index in rules.indices where rules[index].kind == .highImpact {
            rules[index].message = group.reason ?? rules[index].message
        }
        isRecorded = true
    }
}

extension VerdictRecordStatus {
    /// The user who denied each task, by its name.
    fileprivate var deniers: [String: String] {
        var users: [String: String] = [:]
        for occurrence in groups.filter({ $0.source == .task }).flatMap(\.occurrences) {
            guard let name = occurrence.name, let denial = occurrence.answers.first(where: { $0.answer == .deny })
            else { continue }
            users[name] = denial.by
        }
        return users
    }
}

extension PlanStatus {
    /// `gpu: 8 → 16 GPUs`, for each change.
    package var effectsText: String {
        changes.map { change in change.target + (change.effect.map { ": \($0)" } ?? "") }.joined(separator: "; ")
    }
}

extension Commitments {
    /// With the pools of a request as they were before it, and without what its workloads have got since.
    fileprivate func before(_ request: ChangeRequest) -> Commitments {
        var commitments: Commitments = self
        let targets: [WorkloadID] = request.changes.map { WorkloadID($0.kind, $0.target) }
        commitments.leases.removeAll { $0.namespace == request.namespace && targets.contains($0.id) }
        commitments.workloads.removeAll { $0.namespace == request.namespace && targets.contains($0.id) }
        for change in request.changes where change.kind == .gpuNodePool {
            guard case .pool(let before, _) = DecodedChange(change).content else { continue }
            let key = ObjectKey(namespace: request.namespace, name: change.target)
            commitments[key] = before.map {
                Pool(key: key, labels: change.labels, namespaceLabels: request.namespaceLabels, admitted: $0)
            }
        }
        return commitments
    }

    fileprivate mutating func note(_ input: GateInput, isApproved: Bool) {
        operations.history.record(
            input.changes.flatMap(\.allowances.records), isApproved: isApproved, keeping: AllowanceReview.window)
        _ = increases.history.recordIncreases(of: input, isApproved: isApproved, jobs: [:])
        // It is not recorded when a workload ended. An increase without a target counts for its whole window.
        for index in increases.indices where increases[index].kind != .gpuNodePool { increases[index].name = nil }
    }
}
