import Controllers
import Gate
import InterlockAPI
import InterlockCheck
import InterlockClient
import InterlockPlan
import InterlockReports
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Planning

extension AgentTools {
    static let priceShape = Shape<[PriceBook]>([.always("priceBooks", "The price lists.") { $0.map(\.spec) }])
    static let ruleShape = Shape<[String]>([
        .always("policies", "A summary of each policy.") { $0 },
        .always("builtInLimits", "Request limits that apply unless a policy sets others.") { _ in
            """
            a task is refused when you have \(RequestLimit.openTasks.builtIn) open tasks, or have made \
            \(RequestLimit.requestRate.builtIn) requests within a minute; check_change does not check this
            """
        },
    ])
    static let objectShape = Shape<JSONObject>([.always("object", "The object, as kubectl shows it.") { $0 }])

    /// Everything that the tools list, for a model.
    package func facts() async throws -> String {
        let standing = try await standing()
        let facts: [(String, JSONValue)] = [
            ("Pools", PoolList.shape.json(try await objects(GPUNodePool.self))),
            ("Other objects", ObjectRow.listShape.json(try await rows(ofKind: nil, withPools: false))),
            ("Prices", Self.priceShape.json(try await objects(PriceBook.self))),
            ("Budgets", BudgetList.shape.json(try await budgets(of: standing))),
            ("Rules", Self.ruleShape.json(try await rules(for: standing))),
        ]
        return facts.map { "\($0): \($1.text())" }.joined(separator: "\n")
    }

    func objects<Resource: CustomResource>(_ type: Resource.Type, labelled: String? = nil) async throws -> [Resource] {
        let list = try await session.client.listAll(
            Resource.kind, namespace: Resource.kind.isNamespaced ? session.namespace : "",
            options: ListOptions(labelSelector: labelled, limit: 500, dropsManagedFields: true))
        return try list.items.map { item in try Resource(json: item.value) }
    }

    func standing() async throws -> Standing {
        Standing(
            caller: try await caller(), namespace: session.namespace, labels: try await namespaceLabels(), agent: agent,
            configs: try await session.agents(in: session.namespace))
    }

    private func namespaceLabels() async throws -> [String: String]? {
        do throws(APIError) {
            let namespace = try await session.client.get(.namespace, name: session.namespace)
            let labels = namespace[path: "metadata", "labels"]?.objectValue ?? [:]
            return Dictionary(labels.map { ($0.key, $0.value.stringValue ?? "") }) { first, _ in first }
        } catch {
            guard error.isForbidden else { throw error }
            return nil
        }
    }

    func identity() async throws -> Identity {
        let standing = try await standing()
        do {
            return Identity(standing: standing, budgets: .success(try await budgets(of: standing)))
        } catch {
            return Identity(standing: standing, budgets: .failure(ClientError(error)))
        }
    }

    func rules(for standing: Standing) async throws -> [String] {
        try await objects(GuardPolicy.self).map { PolicySet.compile($0) }.filter(standing.concerns)
            .compactMap(PolicySummary.init).map { $0.lines.joined(separator: "\n") }
    }

    func budgets(of standing: Standing) async throws -> BudgetList {
        let live = try await LiveSide.read(session)
        let now = Timestamp.systemNow()
        let ledgers = try await objects(SpendLedger.self).filter { ledger in
            (ledger.spec.start.map { $0 <= now } ?? true) && (ledger.spec.end.map { now < $0 } ?? true)
        }
        let cluster = live.snapshot
        let context = GateContext(
            policies: PolicySet(cluster.policies), prices: PriceTable(books: cluster.books, at: now),
            commitments: cluster.commitments, spend: cluster.spend, now: now)
        var seen: Set<BudgetOutlook> = []
        let outlooks = standing.requests.flatMap { Gate.budgets(forRequesterOf: $0, in: context) }
            .filter { seen.insert($0).inserted }
        return BudgetList(
            outlooks, policies: cluster.policies, ledgers: ledgers,
            onlyNamespace: live.caveat == nil ? nil : session.namespace)
    }

    func object(named arguments: JSONObject) async throws -> JSONObject {
        let target = try ChangeTarget(arguments: arguments)
        let title = "\(printable(target.kind.name)) \(target.name) in namespace \(session.namespace)"
        let found: JSONValue?
        do {
            found = try await session.object(target)
        } catch let error as APIError where error.isForbidden && !target.kind.isOwn {
            throw ClientError(
                .forbidden,
                """
                you may not read \(title); a cluster admin can bind the ClusterRole interlock-workload-reader there for \
                workloads, or a Role with the verb get for another kind
                """)
        }
        guard var object = found?.objectValue else { throw ClientError(.notFound, "there is no \(title)") }
        // Both only repeat the object, at length.
        object["metadata"]?["managedFields"] = nil
        object["metadata"]?["annotations"]?["kubectl.kubernetes.io/last-applied-configuration"] = nil
        return object
    }
}
