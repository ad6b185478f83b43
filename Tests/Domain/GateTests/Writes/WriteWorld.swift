import Gate
import InterlockAPI
import JSON
import KubeCore
import YAML

/// One policy without approval rules, and the direct writes that have passed under it. An H100 costs 10.
struct WriteWorld {
    var now = Fixture.now
    var list = WorkloadList([])
    var namespace: String?
    /// The other objects of the namespace; nil without a cluster.
    var neighbors: [JSONValue]?
    var isForbidden = false
    let policies: PolicySet

    /// - Parameter policies: the spec of each in YAML, by name. The user `bot` writes in the namespace `shop`.
    init(policies: [String: String]) throws {
        namespace = "shop"
        self.policies = PolicySet(
            try policies.map { name, spec in
                let json = try YAMLParser.documents(in: spec, source: name)[0].value
                return PolicySet.compile(
                    GuardPolicy(metadata: ObjectMeta(name: name), spec: try GuardPolicySpec(json: json)))
            })
    }

    /// - Parameter spec: YAML, besides `match`.
    init(_ spec: String = "{}") throws {
        let match: JSONValue = ["match": ["kinds": ["Deployment.apps", "Job.batch", "Pod", "Node", "ConfigMap"]]]
        let written = try YAMLParser.documents(in: spec, source: "spec")[0].value
        let policy = GuardPolicy(
            metadata: ObjectMeta(name: "guard"), spec: try GuardPolicySpec(json: match.merging(patch: written)))
        policies = PolicySet([PolicySet.compile(policy)])
    }

    static func object(_ kind: String, in version: String = "v1", _ content: JSONValue) -> JSONValue {
        let identity: JSONValue = [
            "apiVersion": .string(version), "kind": .string(kind),
            "metadata": ["name": "web", "uid": "u", "resourceVersion": "1"],
        ]
        return identity.merging(patch: content)
    }

    /// - Parameter container: merged into the only container.
    static func web(replicas: Int = 3, container: JSONValue = [:], pod: JSONValue = [:], _ patch: JSONValue = [:])
        -> JSONValue
    {
        let plain: JSONValue = [
            "name": "web", "image": "example.com:5000/web:1", "resources": ["limits": ["memory": "1Gi"]],
        ]
        let spec = pod.merging(patch: ["containers": [plain.merging(patch: container)]])
        return object("Deployment", in: "apps/v1", ["spec": ["replicas": replicas.json, "template": ["spec": spec]]])
            .merging(patch: patch)
    }

    static func restart(at time: String = "noon") -> ObjectWrite {
        let annotations: JSONValue = ["kubectl.kubernetes.io/restartedAt": .string(time)]
        return ObjectWrite(from: web(), to: web(["spec": ["template": ["metadata": ["annotations": annotations]]]]))
    }

    static func scale(from old: Int, to new: Int, gpus: Int = 0) -> ObjectWrite {
        let container: JSONValue = gpus == 0 ? [:] : ["resources": ["limits": ["nvidia.com/gpu": gpus.json]]]
        return ObjectWrite(from: web(replicas: old, container: container), to: web(replicas: new, container: container))
    }

    var context: GateContext {
        var commitments = Commitments(pools: [])
        (commitments.workloads, commitments.increases, commitments.operations) = (
            list.entries, list.increases, list.operations
        )
        return GateContext(
            policies: policies, prices: PriceTable(books: [Fixture.book()], at: now), commitments: commitments, now: now
        )
    }

    func withNeighbors(_ change: TargetChange) -> TargetChange {
        var change = change
        while let neighbors, let query = policies.openQueries(about: change).first {
            let found = neighbors.filter { object in
                object["kind"] == .string(query.kind.kind)
                    && query.labels.allSatisfy { object[path: "metadata", "labels", $0.key] == .string($0.value) }
            }
            change.state.neighbors.answers[query] = isForbidden ? .forbidden : .found(found)
        }
        return change
    }

    func request(_ write: ObjectWrite) -> ChangeRequest {
        var request = Fixture.request([withNeighbors(write.change(named: "write"))]) { $0.isWriteWithoutTask = true }
        if let namespace { (request.namespace, request.requester) = (namespace, "bot") }
        return request
    }

    func decide(_ write: ObjectWrite) -> Decision { assess(write).verdict.decision }

    func explain(_ write: ObjectWrite) -> PlanExplanation {
        Gate.explain(assess(write), of: request(write), in: context)
    }

    mutating func record(_ request: ChangeRequest) {
        let context = context
        list.admit(request, isApproved: false, jobs: [:], in: context)
    }

    func assess(_ write: ObjectWrite) -> Assessment { Gate.assess(request(write), in: context) }

    /// Records the write if it is allowed.
    @discardableResult
    mutating func make(_ write: ObjectWrite) -> Decision {
        let (decision, context) = (assess(write).verdict.decision, context)
        if decision == .allow { list.admit(request(write), isApproved: false, jobs: [:], in: context) }
        return decision
    }
}
