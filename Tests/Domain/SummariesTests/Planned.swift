import Gate
import InterlockAPI
import JSON
import KubeCore
import Summaries
import YAML

/// A request in namespace `shop` as the gate judges and explains it. A node costs 80 USD an hour.
struct Planned {
    static let now: Timestamp = Timestamp(seconds: 1_800_000_000)
    private static let prices = """
        {currency: USD, prices: [{gpuClass: h100, hourly: '10'}], instanceTypes: [{name: p5, gpuClass: h100, gpus: 8}]}
        """

    var source: PlanSummary.Source

    var summary: PlanSummary { PlanSummary(source) }

    /// - Parameters:
    ///   - policy: the spec of policy `guard`.
    ///   - task: the spec of the task; nil for a direct edit.
    init(_ changes: [TargetChange], policy: String = "{}", task: String? = nil, requester: String? = "carol") throws {
        let spec = try task.map(Self.yaml)
        let request = ChangeRequest(
            uid: "uid", namespace: "shop", namespaceLabels: ["env": "prod"], requester: requester, changes: changes,
            task: spec.map { ["metadata": ["name": "task"], "spec": $0] },
            lease: try spec?["lease"].map { try DurationString(json: $0) })
        let prices = try PriceBookSpec(json: Self.yaml(Self.prices))
        let compiled = PolicySet.compile(
            GuardPolicy(metadata: ObjectMeta(name: "guard"), spec: try GuardPolicySpec(json: Self.yaml(policy))))
        let pool = Commitments.Pool(
            key: ObjectKey(namespace: "shop", name: "h100"), labels: [:], namespaceLabels: ["env": "prod"],
            admitted: try GPUNodePoolSpec(json: Self.pool(to: nil).before ?? .null), reserved: nil)
        let context = GateContext(
            policies: PolicySet([compiled]),
            prices: PriceTable(books: [PriceBook(metadata: ObjectMeta(name: "prices"), spec: prices)], at: Self.now),
            commitments: Commitments(pools: [pool]), now: Self.now)
        var assessment = Gate.assess(request, in: context)
        assessment.plan.explanation = Gate.explain(assessment, of: request, in: context)
        let admission = Gate.admit(
            assessment, requester: requester, notes: [], earlier: [], trust: .unverified, now: Self.now)
        // As a reader of the status gets it.
        source = PlanSummary.Source(
            namespace: "shop", plan: try PlanStatus(json: assessment.plan.json), verdict: assessment.verdict,
            approvals: admission.approvals)
    }

    static func yaml(_ text: String) throws -> JSONValue {
        try YAMLParser.documents(in: text, source: "test").first?.value ?? .null
    }

    /// The specs are patches of a pool with 2 nodes; nil where there is no pool.
    static func pool(_ name: String = "h100", from before: String? = "{}", to after: String?) throws -> TargetChange {
        let base = "{gpuClass: h100, gpusPerNode: 8, replicas: 2, region: eu-west-1, provider: {none: {}}}"
        return try change(.gpuNodePool, name, base: base, from: before, to: after)
    }

    static func agent(from before: String? = "{}", to after: String?) throws -> TargetChange {
        let base = "{owner: {team: ml}, riskClass: ChangeMaking, model: acme-1, prompt: {text: Help.}}"
        return try change(.agentConfig, "helper", base: base, from: before, to: after)
    }

    static func deployment(from before: String? = "{}", to after: String?) throws -> TargetChange {
        let base = "{replicas: 2, template: {spec: {containers: [{name: main, image: 'web:1'}]}}}"
        return try change(TargetKind(group: "apps", name: "Deployment"), "web", base: base, from: before, to: after)
    }

    static func job(_ patch: String = "{}", gpus: Int = 0) throws -> TargetChange {
        let base = """
            {activeDeadlineSeconds: 7200, template: {spec: {restartPolicy: Never,
             nodeSelector: {nvidia.com/gpu.product: h100},
             containers: [{name: main, image: 'eval:1', resources: {limits: {nvidia.com/gpu: \(gpus)}}}]}}}
            """
        var job = try change(.job, "eval", base: base, from: nil, to: patch)
        job.operation = .run
        return job
    }

    static func change(_ kind: TargetKind, _ name: String, base: String = "{}", from before: String?, to after: String?)
        throws -> TargetChange
    {
        func spec(_ patch: String?) throws -> JSONValue? { try patch.map { try yaml(base).merging(patch: yaml($0)) } }
        var change = TargetChange(
            name: name, kind: kind, target: name, targetUID: before.map { _ in "uid-\(name)" },
            operation: after == nil ? .delete : .apply, before: try spec(before), after: try spec(after))
        if !kind.isOwn { change.apiVersion = kind.group.isEmpty ? "v1" : "\(kind.group)/v1" }
        return change
    }
}
