import InterlockAPI
import KubeCore

/// Turns recorded changes into drafts of `spec.allow`.
///
/// Every figure comes from the gate: the changes are replayed without the draft and with it.
package struct PolicySuggester {
    private typealias Concern = PolicySuggestion.Concern

    /// The changes from which entries are drafted.
    package struct Scope: Sendable {
        private let namespace: String?
        private let since: Timestamp

        /// - Parameter namespace: nil for all.
        package init(namespace: String? = nil, since: Timestamp = Timestamp(seconds: 0)) {
            self.namespace = namespace
            self.since = since
        }

        fileprivate func contains(_ change: ReplayedChange) -> Bool {
            (namespace == nil || namespace == change.namespace) && change.occurrence.at >= since
        }
    }

    private let replay: RecordReplay
    private let context: GateContext
    private let maximumHourly: Money
    private let scope: Scope

    package init(of replay: RecordReplay, _ scope: Scope, in context: GateContext, maximumHourly: Money) {
        // An entry applies to all that its policy matches, so a denial counts wherever and whenever it was.
        self.replay = replay.filter {
            $0.group.source != .edit && $0.group.grant == nil && (scope.contains($0) || $0.deniedBy != nil)
        }
        self.scope = scope
        self.context = context
        self.maximumHourly = maximumHourly
    }

    /// One draft for each policy whose allow list applies to a recorded change, and one for each agent that has none.
    package func suggestions(progress: (Int, Int) -> Void = { _, _ in }) -> [PolicySuggestion] {
        var homes: [String: GuardPolicy] = [:]
        for change in replay.recorded
        where scope.contains(change) && change.group.changes.contains(where: { !$0.kind.isOwn }) {
            let policy: GuardPolicy = home(of: change)
            let isNew: Bool = !context.policies.policies.contains { $0.name == policy.metadata.name }
            if !isNew || change.group.agent != nil { homes[policy.metadata.name] = policy }
        }
        return homes.sorted { $0.key < $1.key }.map { suggestion(for: $0.value, progress: progress) }
    }

    private func home(of change: ReplayedChange) -> GuardPolicy {
        let request: ChangeRequest = change.outline(in: context)
        let policies = PolicySet(context.policies.policies.filter(\.hasAllowList))
        if let name = request.changes.first.flatMap({ policies.counting($0, of: request) }),
            let policy = policies.policies.first(where: { $0.name == name })
        {
            return GuardPolicy(metadata: ObjectMeta(name: name), spec: policy.content)
        }
        var spec = GuardPolicySpec()
        spec.enforcement = .audit
        spec.match.namespaces = [change.namespace]
        spec.match.agents = .init()
        spec.match.agents?.names = [change.group.agent ?? ""]
        var name: String = "\(change.namespace)-\(change.group.agent ?? "")"
        while context.policies.policies.contains(where: { $0.name == name }) { name += "-allow" }
        return GuardPolicy(metadata: ObjectMeta(name: name), spec: spec)
    }

    /// The draft for the recorded changes of the agents that a policy matches.
    package func suggestion(for policy: GuardPolicy, progress: (Int, Int) -> Void = { _, _ in }) -> PolicySuggestion {
        let others: [CompiledPolicy] = context.policies.policies.filter { $0.name != policy.metadata.name }
        let own: RecordReplay = replay.filter { policy.spec.match.answer(for: $0.outline(in: context)) != .no }
        let opening: [Allowance] = Self.opening(of: policy.spec, for: own.recorded)
        func gate(with entries: [Allowance]) -> GateContext {
            var tried: GuardPolicy = policy
            tried.spec.enforcement = .enforce
            tried.spec.allow = (policy.spec.allow ?? []) + opening + entries
            return context.with(PolicySet(others + [PolicySet.compile(tried)]))
        }
        let draft = AllowanceDraft(
            maximumHourly: maximumHourly, existing: Allowances(policy.spec).entries.map(\.allowance))
        let before: [ReplayedChange] = own.changes(in: gate(with: []), progress: progress)
        var concerns: [Concern?] = before.map { concern(about: $0, draft) }
        var wanted: [Int] = before.indices.filter { before[$0].outcome == .approvalNeeded && concerns[$0] == nil }
        var entries: [Allowance] = []
        var after: [ReplayedChange] = before
        // Each round leaves out the changes for which a line does not help or must not, until the rest all pass.
        while true {
            entries = draft.entries(
                for: wanted.compactMap { i in before[i].need.map { (before[i].occurrence.at, $0) } })
            after = entries.isEmpty ? before : own.changes(in: gate(with: entries), progress: progress)
            // A rate that happens to be used up must not hide that an entry allows a change.
            let alone: [ReplayedChange] =
                concerns.contains { $0?.kind == .rejected }
                ? own.changes(in: gate(with: entries), isEachAlone: true) : after
            let barred: [AllowanceNeed] = before.indices.filter {
                concerns[$0].map { $0.kind <= .rejected } == true && alone[$0].outcome == .allowed
            }.compactMap { before[$0].need }
            for need in barred {
                let alike: [Int] = wanted.filter { index in
                    need.parts.contains { before[index].needs($0.action, on: [$0.kind]) }
                }
                let larger: [Int] = alike.filter { before[$0].need?.pods ?? 0 >= need.pods }
                for index in larger.isEmpty ? alike : larger {
                    concerns[index] = Concern(.other, "an entry for it would also allow a change that needs a person")
                }
            }
            let rest: [Int] = wanted.filter { concerns[$0] == nil && after[$0].outcome == .allowed }
            if rest == wanted { break }
            wanted = rest
        }
        var result = PolicySuggestion(policy: policy, isInstalled: others.count < context.policies.policies.count)
        // A first list ends what the policy allows without one, so the draft is measured against the policy as it is.
        var unchanged: GuardPolicy = policy
        unchanged.spec.enforcement = .enforce
        let isFirstList: Bool = policy.spec.allow == nil && !Allowances(policy.spec).openKinds.isEmpty
        let present: [ReplayedChange] =
            isFirstList ? own.changes(in: context.with(PolicySet(others + [PolicySet.compile(unchanged)]))) : before
        result.count(from: present, to: after, with: entries)
        result.lines = opening.map { .init(entry: $0, saved: 0) } + result.lines
        let left: [Int] = before.indices.filter { before[$0].outcome != .allowed && after[$0].outcome != .allowed }
        result.list(left.map { (after[$0], concerns[$0] ?? Self.verdict(on: after[$0])) })
        return result
    }

    /// Entries without actions, which keep open what was open, so that the other changes wait instead of being denied.
    private static func opening(of spec: GuardPolicySpec, for changes: [ReplayedChange]) -> [Allowance] {
        let present = Allowances(spec)
        let open: [ReplayedChange] = changes.filter {
            $0.group.hasPassed || $0.group.outcome == .approvalNeeded || $0.deniedBy != nil
        }
        let written: [TargetKind] = open.flatMap(\.group.changes).map(\.kind).filter {
            !$0.isOwn && $0 != .grant && ProtectedKinds.reason($0) == nil && !present.openKinds.contains($0)
                && (spec.match.kinds.isEmpty || spec.match.kinds.contains($0))
        }
        var entry = Allowance()
        // A policy that has a list no longer opens the kinds that it matches, or the names that its bounds allow.
        let kinds: [TargetKind] = spec.allow == nil ? present.openKinds.filter { ProtectedKinds.reason($0) == nil } : []
        entry.kinds = Set(kinds + (present.openKinds.isEmpty ? written : [])).sorted { $0.rawValue < $1.rawValue }
        var names = Allowance()
        if spec.allow == nil {
            names.serviceAccounts = spec.bounds?.serviceAccounts?.allow ?? []
            names.warmPools = spec.bounds?.warmPools?.allow ?? []
        }
        return [entry, names].filter { $0 != Allowance() }
    }

    /// Nil if the change is allowed, or if an entry can be suggested for it.
    private func concern(about change: ReplayedChange, _ draft: AllowanceDraft) -> Concern? {
        guard change.outcome != .allowed else { return nil }
        guard change.outcome == .approvalNeeded, let need = change.need else { return Self.verdict(on: change) }
        if let concern = need.concern { return concern }
        if let user = change.deniedBy { return Concern(.rejected, "was denied by \(user)") }
        if change.rules.contains(where: { $0.kind != .highImpact }) { return Self.verdict(on: change) }
        return draft.excess(of: need).map { Concern(.large, $0) }
    }

    private static func verdict(on change: ReplayedChange) -> Concern {
        if case .unknown(let cause) = change.outcome { return Concern(.notEvaluated, cause) }
        let rule: RuleVerdict? = change.rules.first { $0.kind != .highImpact }
        let text: String = rule.map { "rule \($0.name): \($0.message)" } ?? change.rules.first?.message ?? ""
        return Concern(change.outcome == .approvalNeeded ? .other : .denied, text)
    }
}

extension PolicySuggestion {
    fileprivate mutating func count(
        from before: [ReplayedChange], to after: [ReplayedChange], with entries: [Allowance]
    ) {
        // The writes of one command share a request, so its approval is saved only if all of them pass.
        let commands: [[Int]] = Self.commands(among: before)
        func approvals(_ commands: [[Int]]) -> Int { commands.reduce(0) { $0 + before[$1[0]].occurrence.count } }
        let waiting: [[Int]] = commands.filter { $0.contains { before[$0].outcome == .approvalNeeded } }
        let saved: [[Int]] = waiting.filter {
            $0.allSatisfy { before[$0].outcome != .approvalNeeded || after[$0].outcome == .allowed }
        }
        changes = before.reduce(0) { $0 + $1.occurrence.count }
        approvalsBefore = approvals(waiting)
        stoppedChanges = before.filter { $0.outcome == .approvalNeeded }.reduce(0) { $0 + $1.occurrence.count }
        approvalsAfter = approvalsBefore - approvals(saved)
        lines = entries.map { entry in
            let own: [[Int]] = saved.filter { $0.contains { before[$0].needs(entry.actions[0], on: entry.kinds) } }
            return Line(entry: entry, saved: approvals(own))
        }
    }

    /// The indices of the changes that share a request. A request has at most one write to each object.
    private static func commands(among changes: [ReplayedChange]) -> [[Int]] {
        var commands: [[Int]] = []
        var open: [[String]: Int] = [:]
        for (index, change) in changes.enumerated() {
            let key: [String] = [change.namespace, change.occurrence.task ?? change.occurrence.command ?? "\(index)"]
            func isSameObject(_ other: Int) -> Bool {
                changes[other].group.kindName == change.group.kindName
                    && changes[other].occurrence.name == change.occurrence.name
            }
            if let place = open[key], change.occurrence.task != nil || !commands[place].contains(where: isSameObject) {
                commands[place].append(index)
            } else {
                open[key] = commands.count
                commands.append([index])
            }
        }
        return commands
    }

    fileprivate mutating func list(_ rest: [(change: ReplayedChange, concern: Concern)]) {
        var places: [[String]: Int] = [:]
        for (change, concern) in rest {
            let key: [String] = [change.namespace, change.group.summary, concern.kind.rawValue]
            let place: Int = places[key] ?? remainders.count
            if place == remainders.count {
                places[key] = place
                remainders.append(
                    Remainder(concern: concern, namespace: change.namespace, summary: change.group.summary, count: 0))
            }
            remainders[place].count += change.occurrence.count
        }
        remainders.sort { ($0.concern.kind, $1.count) < ($1.concern.kind, $0.count) }
    }
}

extension ReplayedChange {
    fileprivate func needs(_ action: AllowedAction, on kinds: [TargetKind]) -> Bool {
        need?.parts.contains { $0.action == action && kinds.contains($0.kind) } ?? false
    }

    /// The request or, without a sample, as much of it as is needed to find its policies.
    package func outline(in context: GateContext) -> ChangeRequest {
        request
            ?? ChangeRequest(
                uid: "", namespace: namespace, namespaceLabels: context.commitments.namespaceLabels[namespace],
                requester: group.user,
                agent: group.agent.map { RequestingAgent(name: $0, riskClass: .changeMaking, isEnabled: true) },
                changes: group.changes.map {
                    TargetChange(name: "", kind: $0.kind, target: $0.name, before: nil, after: nil)
                })
    }
}

extension CompiledPolicy {
    /// Whether it says what agents may do to workloads, and does not only restrict.
    package var hasAllowList: Bool { !allowances.openKinds.isEmpty || audit != nil }
}
