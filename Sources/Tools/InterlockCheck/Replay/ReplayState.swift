import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore

/// What decisions depended on at one time, as the journal shows it: policies, prices and admitted pools.
struct ReplayState {
    private(set) var policies: [String: CompiledPolicy] = [:]
    private var books: [String: PriceBook] = [:]
    private var prices = PriceTable.none
    private var pools: [ObjectKey: (labels: [String: String], spec: GPUNodePoolSpec)] = [:]
    private var namespaces: [String: [String: String]] = [:]
    private var commitments = Commitments()

    mutating func follow(_ entry: JournalEntry) throws(DecodingFailure) {
        let key = ObjectKey(namespace: entry.object.namespace, name: entry.object.name)
        switch (entry.object.kind, entry.act) {
        case ("GuardPolicy", ActName.policyChanged):
            let policy = GuardPolicy(
                metadata: ObjectMeta(name: key.name), spec: try GuardPolicySpec(json: entry.details["spec"] ?? [:]))
            policies[key.name] = PolicySet.compile(policy)
        case ("GuardPolicy", ActName.deleted): policies[key.name] = nil
        case ("PriceBook", ActName.pricesChanged):
            books[key.name] = PriceBook(
                metadata: ObjectMeta(name: key.name), spec: try PriceBookSpec(json: entry.details["spec"] ?? [:]))
            prices = PriceTable(books: Array(books.values), at: entry.at)
        case ("PriceBook", ActName.deleted):
            books[key.name] = nil
            prices = PriceTable(books: Array(books.values), at: entry.at)
        case ("GPUNodePool", ActName.admitted):
            pools[key] = (
                (entry.details["labels"]?.objectValue ?? [:]).stringValues,
                try GPUNodePoolSpec(json: entry.details["spec"] ?? [:])
            )
            commit(key)
        case ("GPUNodePool", ActName.deleted):
            pools[key] = nil
            commitments[key] = nil
        default: break
        }
    }

    /// Namespaces are known from the requests in them.
    mutating func learn(_ request: ChangeRequest) {
        guard let labels = request.namespaceLabels, namespaces[request.namespace] != labels else { return }
        namespaces[request.namespace] = labels
        for key in pools.keys where key.namespace == request.namespace { commit(key) }
    }

    private mutating func commit(_ key: ObjectKey) {
        guard let pool = pools[key] else { return }
        commitments[key] = Commitments.Pool(
            key: key, labels: pool.labels, namespaceLabels: namespaces[key.namespace], admitted: pool.spec)
    }

    /// - Parameter proposed: policies that replace those of the same name.
    func assess(_ request: ChangeRequest, with proposed: [CompiledPolicy], at now: Timestamp) -> Assessment {
        let names = Set(proposed.map(\.name))
        let policies = policies.values.filter { !names.contains($0.name) } + proposed
        // The money that was spent in a month is not in the journal, so monthly budgets begin with nothing.
        let context = GateContext(
            policies: PolicySet(policies.map { $0.withTeams(of: namespaces) }), prices: prices,
            commitments: commitments, spend: .nothingSpent,
            now: now)
        return Gate.assess(request, in: context)
    }
}
