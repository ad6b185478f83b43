import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Planning

/// Runs the gate for all changes of the input, one after the other. Each change assumes that the earlier ones were applied,
/// unless they were denied.
struct CheckJudge {
    let set: ManifestSet
    let live: LiveSide?
    let base: BaseSide?
    let settings: CheckSettings
    let policies: PolicySet
    private let prices: PriceTable
    private let hasBooks: Bool
    /// The classes and prices of the machines in plans and NodePools.
    let market: NodeMarket
    /// With the dearest mix of each pool that has several machine types.
    private var commitments: Commitments
    /// With the mixes that have the most GPUs; nil while these are the same.
    private var gpuCommitments: Commitments?
    private(set) var unknownNamespaces: Set<String> = []
    private(set) var ignoresPrices = false
    /// How many objects the base has in the same form.
    var unchanged: Int = 0
    /// The titles of the objects of other kinds that equal the base. A mistake in them is not one of this change.
    let unchangedObjects: Set<String>
    /// The titles of the workloads and autoscalers in the files that are judged.
    var checkedWorkloads: Set<String> = []

    init(_ set: ManifestSet, live: LiveSide?, base: BaseSide? = nil, settings: CheckSettings) {
        var set: ManifestSet = set.withoutEarlierCopies(base: base?.set)
        set.settled = Set(set.subjects.filter { base?.has($0) == true }.map(\.title))
        self.set = set
        self.live = live
        self.base = base
        self.settings = settings
        unchangedObjects = base?.unchangedObjects(in: set) ?? []
        // A file replaces the cluster's object of the same name.
        let named = Set(set.policies.map(\.name))
        var namespaces = set.namespaces.merging(live?.snapshot.namespaces ?? [:]) { own, _ in own }
        namespaces[settings.namespace] = settings.namespaceLabels ?? namespaces[settings.namespace]
        policies = PolicySet(
            (set.policies + (live?.snapshot.policies ?? []).filter { !named.contains($0.name) }).map {
                $0.withTeams(of: namespaces)
            })
        let ownBooks = Set(set.books.map(\.metadata.name))
        let books = set.books + (live?.snapshot.books ?? []).filter { !ownBooks.contains($0.metadata.name) }
        prices = PriceTable(books: books, at: settings.now)
        hasBooks = !books.isEmpty
        market = NodeMarket(
            prices: prices, books: books, policies: policies.policies.compactMap(\.spec), region: settings.region)
        commitments = live?.snapshot.commitments ?? Commitments()
        commitments.machines = commitments.machines.adding(nodes: set.machines.nodes, nodePools: set.machines.nodePools)
    }

    var policyCount: Int { policies.policies.count }

    // MARK: Known objects

    mutating func labels(ofNamespace name: String) -> [String: String]? {
        if name == settings.namespace, let labels = settings.namespaceLabels { return labels }
        if let labels = set.namespaces[name] ?? live?.snapshot.namespaces[name] { return labels }
        if policies.policies.contains(where: { $0.spec?.match.namespaceSelector != nil }) {
            unknownNamespaces.insert(name)
        }
        return nil
    }

    /// The object from a file, or else from the cluster.
    func object(_ kind: TargetKind, _ key: ObjectKey) -> JSONValue? {
        if let subject = set.subject(ofKind: kind.rawValue, key) {
            var json = subject.json
            json["status"] = ["admitted": json["spec"] ?? [:], "observedGeneration": 1]
            return json
        }
        switch kind {
        case .gpuNodePool: return live?.snapshot.pools[key]?.json
        case .agentConfig: return live?.snapshot.agents[key]?.json
        default: return nil
        }
    }

    // MARK: Changes

    /// Checks agents, then pools, then NodePools, then workloads, then tasks, each in the order of the files, and last what the base loses.
    mutating func judgeAll() -> [CheckedChange] {
        func rank(_ subject: ManifestSet.Subject) -> Int {
            switch subject.content {
            case .agent: 0
            case .pool: 1
            case .task: 2
            }
        }
        countBasePools()
        countExistingWorkloads()
        let earlierNodePools = countBaseNodePools()
        let changed = set.subjects.filter { base?.has($0) != true }
        unchanged += set.subjects.count - changed.count
        let ordered = changed.enumerated().sorted {
            (rank($0.element), $0.offset) < (rank($1.element), $1.offset)
        }
        let first = ordered.filter { rank($0.element) < 2 }.map { judge($0.element) }
        let nodePools = judgeNodePools(after: earlierNodePools)
        let workloads = judgeWorkloads()
        let tasks = ordered.dropFirst(first.count).map { judge($0.element) }
        return first + nodePools + workloads + tasks + (base?.deleted(in: set) ?? []).map { judge(deletionOf: $0) }
    }

    private mutating func countBasePools() {
        for subject in base?.set.subjects ?? [] {
            guard case .pool(let pool) = subject.content else { continue }
            commitments[subject.key] = Commitments.Pool(
                key: subject.key, labels: subject.labels, namespaceLabels: labels(ofNamespace: subject.key.namespace),
                admitted: pool.spec)
        }
    }

    private mutating func judge(_ subject: ManifestSet.Subject) -> CheckedChange {
        var checked = CheckedChange(
            kind: subject.kind, namespace: subject.key.namespace, name: subject.key.name, place: subject.object.place,
            answer: .invalid)
        do {
            guard let planned = try plan(subject, &checked) else { return checked }
            switch planned {
            case .failure(let refusal): checked.verdict = refusal.verdict
            case .success(let request):
                checked.request = request
                judge(request, &checked)
            }
        } catch {
            checked.findings.append(
                CheckFinding(
                    level: .invalid, rule: "manifest/field", message: "\(error)",
                    place: subject.object.place(of: (error as? DecodingFailure)?.field ?? "spec"),
                    subject: checked.title))
            return checked
        }
        conclude(&checked) { RuleFields.place(of: $0, in: subject.object) }
        return checked
    }

    /// Checks the deletion of an admitted object.
    mutating func judge(deletionOf subject: ManifestSet.Subject) -> CheckedChange {
        var checked = CheckedChange(
            kind: subject.kind, namespace: subject.key.namespace, name: subject.key.name, place: subject.object.place,
            answer: .invalid)
        let change = TargetChange(
            name: "spec", kind: TargetKind(rawValue: subject.kind) ?? .gpuNodePool, target: subject.key.name,
            targetUID: "given", labels: subject.labels,
            operation: .delete, before: subject.json["spec"], after: nil)
        let request = planner(in: subject.key.namespace).request(
            for: .object(uid: "given"), by: requester, changes: [change])
        judge(request, &checked)
        conclude(&checked) { RuleFields.place(of: $0, in: subject.object) }
        return checked
    }

    mutating func planner(in namespace: String) -> Planner {
        Planner(namespace: namespace, labels: labels(ofNamespace: namespace))
    }

    var requester: Planner.Requester { .init(user: settings.requester, groups: settings.groups, agent: settings.agent) }

    /// Nil if the object is invalid.
    private mutating func plan(_ subject: ManifestSet.Subject, _ checked: inout CheckedChange) throws -> Result<
        ChangeRequest, Planner.Refusal
    >? {
        let planner = planner(in: subject.key.namespace)
        switch subject.content {
        case .task(let task):
            let targets = targets(of: task, subject, &checked)
            var requester = requester
            requester.agent = agent(of: task, subject, &checked)
            guard !checked.findings.contains(where: { $0.level == .invalid }) else { return nil }
            return try planner.plan(task, by: requester, on: targets)
        case .pool:
            var pool = try GPUNodePool(json: settled(subject))
            pool.status = live?.snapshot.pools[subject.key]?.status ?? GPUNodePoolStatus()
            if case .pool(let earlier)? = base?.earlier(subject)?.content {
                let history = pool.status
                pool.status = GPUNodePoolStatus()
                pool.status.admitted = earlier.spec
                pool.status.scaling = history.scaling
                pool.status.unapproved = history.unapproved
            }
            return .success(planner.request(editing: pool, by: requester))
        case .agent:
            var agent = try AgentConfig(json: settled(subject))
            agent.status = live?.snapshot.agents[subject.key]?.status ?? AgentConfigStatus()
            if case .agent(let earlier)? = base?.earlier(subject)?.content { agent.status.admitted = earlier.spec }
            return .success(planner.request(editing: agent, by: requester))
        }
    }

    /// The object after its manifest is applied.
    private func settled(_ subject: ManifestSet.Subject) -> JSONValue {
        guard let live = live?.objects[subject.title] else {
            var json = subject.json
            if base?.earlier(subject) != nil { json["metadata"]?["uid"] = "given" }
            return json
        }
        var json = TaskOwnedFields.kept(of: live, in: subject.json, written: subject.object.value)
        json["metadata"]?["uid"] = live[path: "metadata", "uid"]
        return json
    }

    /// A request without changes, in the namespace of the options.
    mutating func request(uid: String) -> ChangeRequest {
        var request = planner(in: settings.namespace).request(for: .object(uid: uid), by: requester, changes: [])
        request.allowsUnproven = settings.allowsUnknown
        return request
    }

    /// Runs the gate. If it does not deny the change, the next changes assume it.
    mutating func judge(_ request: ChangeRequest, _ checked: inout CheckedChange) {
        judge(request, outcomes: Outcomes(request.changes), &checked)
    }

    /// The same for a request whose changes are `outcomes`.
    ///
    /// - Parameter sensitive: more changes, of which only the decisions may be shown, and the resources that have them.
    mutating func judge(
        _ request: ChangeRequest, outcomes: Outcomes, sensitive: (outcomes: Outcomes, resources: String)? = nil,
        _ checked: inout CheckedChange
    ) {
        var assessment = assess(request, outcomes)
        var all = outcomes
        if let sensitive {
            all.add(sensitive.outcomes)
            assessment = assess(request, all).concealed(as: assessment, resources: sensitive.resources)
            // It quotes values.
            assessment.plan.explanation = nil
        }
        checked.plan = assessment.plan
        for assumption in assessment.assumptions {
            let message: String = "the effects depend on the live cluster; \(printable(assumption))"
            checked.findings.append(
                CheckFinding(
                    level: .note, rule: "check/effects", message: message, place: checked.place, subject: checked.title)
            )
        }
        checked.targets = outcomes[.cost]
        checked.hasRequester = settings.requester != nil
        checked.hasSensitivePools = sensitive != nil
        checked.verdict.rules += assessment.verdict.rules
        checked.requirements = assessment.requirements
        checked.advisories = assessment.advisories
        checked.subjects = assessment.subjects
        let admission = Gate.admit(
            assessment, requester: settings.requester, notes: [], earlier: [], trust: .unverified, now: settings.now)
        checked.approvals = admission.approvals
        guard assessment.verdict.decision < .deny else { return }
        if all[.gpus] != all[.cost] { gpuCommitments = gpuCommitments ?? commitments }
        gpuCommitments?.reserve(all[.gpus], of: request)
        commitments.reserve(all[.cost], of: request)
        var workloads = WorkloadList(commitments)
        workloads.admit(
            request, isApproved: assessment.verdict.decision == .requireApproval, jobs: [:],
            in: context(with: commitments))
        updateCommitments { commitments in
            (commitments.workloads, commitments.increases) = (workloads.entries, workloads.increases)
            commitments.operations = workloads.operations
            commitments.namespaceLabels[request.namespace] = request.namespaceLabels
        }
    }

    /// Makes a change that does not depend on the mix of machines.
    mutating func updateCommitments(_ update: (inout Commitments) -> Void) {
        update(&commitments)
        guard var others = gpuCommitments else { return }
        update(&others)
        gpuCommitments = others
    }

    private mutating func assess(_ request: ChangeRequest, _ outcomes: Outcomes) -> Assessment {
        func assess(_ changes: [TargetChange], in context: GateContext) -> Assessment {
            Gate.assess(outcomes.request(request, with: changes), in: context)
        }
        let context = context(with: commitments)
        let gpuContext = gpuCommitments.map(self.context)
        // Their derived values are reused for the next change.
        commitments = context.commitments
        gpuCommitments = gpuContext?.commitments
        let conditional = Set(policies.policies.filter { $0.spec?.matchConditions.isEmpty == false }.map(\.name))
        var assessment = assess(outcomes[.cost], in: context)
        let dearest = assessment
        if gpuContext != nil || outcomes[.gpus] != outcomes[.cost] {
            assessment.add(assess(outcomes[.gpus], in: gpuContext ?? context), of: .gpus, conditional: conditional)
        }
        if outcomes[.nodes] != outcomes[.cost] {
            assessment.add(assess(outcomes[.nodes], in: context), of: .nodes, conditional: conditional)
        }
        for choice in outcomes.choices {
            assessment.add(assess([choice], in: context), of: nil, conditional: conditional)
        }
        if settings.explains {
            assessment.plan.explanation = Gate.explain(
                dearest, of: outcomes.request(request, with: outcomes[.cost]), in: context)
            // Another mix of machines has the higher impact, for a cause of its own.
            if assessment.plan.impact != dearest.plan.impact { assessment.plan.explanation?.cause = "" }
            if live == nil { assessment.plan.explanation?.forgetSpending() }
        }
        if !outcomes.standIns.isEmpty { assessment.shorten() }
        leaveOutPrices(of: request, in: &assessment)
        return assessment
    }

    private func context(with commitments: Commitments) -> GateContext {
        GateContext(
            policies: policies, prices: prices, commitments: commitments, spend: live?.snapshot.spend ?? .nothingSpent,
            now: settings.now)
    }

    /// Whether a pool of this name in the namespace of the options counts already.
    func isCommitted(_ name: String) -> Bool {
        commitments[ObjectKey(namespace: settings.namespace, name: name)] != nil
    }

    /// The GPUNodePool that governs a NodePool and counts for it: one of the cluster, or one of the files that is not denied.
    func governor(ofNodePool name: String) -> (key: ObjectKey, spec: GPUNodePoolSpec)? {
        guard let key = commitments.pools(governing: name).first, let pool = commitments[key],
            let spec = pool.reserved ?? pool.admitted, spec.provider.nodePool?.name == name
        else { return nil }
        return (key, spec)
    }

    /// Adds pools that exist and do not change, with their dearest mixes and with those that have the most GPUs.
    mutating func count(cost: [PlanRequest.KeptPool], gpus: [PlanRequest.KeptPool], in request: ChangeRequest) {
        if gpus != cost { gpuCommitments = gpuCommitments ?? commitments }
        gpuCommitments?.count(gpus, in: request)
        commitments.count(cost, in: request)
    }

    /// Without prices, only rules about costs deny. Other changes need no price.
    private mutating func leaveOutPrices(of request: ChangeRequest, in assessment: inout Assessment) {
        guard !hasBooks, settings.allowsNoPrices, request.bounds == nil,
            !policies.policies.contains(where: { $0.spec?.budget != nil })
        else { return }
        let before = assessment.verdict.rules.count
        assessment.verdict.rules.removeAll { $0.kind == .price && $0.policy == RuleName.baseline }
        if assessment.verdict.rules.count < before { ignoresPrices = true }
        assessment.verdict.decision = assessment.verdict.rules.map(\.decision).max() ?? .allow
    }
}

extension JSONObject {
    /// The members that are strings.
    var stringValues: [String: String] {
        var values: [String: String] = [:]
        for (key, value) in self { values[key] = value.stringValue }
        return values
    }
}
