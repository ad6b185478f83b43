import InterlockAPI
import JSON
import Testing

@testable import InterlockCheck
@testable import ToolFixtures

@Suite("interlock check over NodePools of Karpenter")
struct CheckNodePoolTests {
    /// For each GPU, g5.8xlarge is the dearest; for each CPU, g5.12xlarge.
    private static let book = """
        apiVersion: interlock.dev/v1alpha1
        kind: PriceBook
        metadata: {name: list}
        spec:
          currency: EUR
          prices:
          - {instanceType: g5.xlarge, hourly: "0.4"}
          - {instanceType: g5.8xlarge, hourly: "3"}
          - {instanceType: g5.12xlarge, hourly: "6"}
          - {instanceType: p4d.24xlarge, region: eu-west-1, capacityType: OnDemand, hourly: "20"}
          - {instanceType: p4d.24xlarge, region: eu-north-1, capacityType: OnDemand, hourly: "22"}
          - {instanceType: p4d.24xlarge, region: eu-west-1, capacityType: Reserved, hourly: "25"}
          - {instanceType: x9.huge, hourly: "7"}
          instanceTypes: [{name: x9.huge, gpuClass: inhouse, gpus: 2, resource: example.com/chip}]
        """

    private static func pool(
        _ name: String = "vision", types: String = "g5.xlarge, g5.8xlarge, g5.12xlarge",
        limits: String = "nvidia.com/gpu: 6", options: String = "on-demand"
    ) -> String {
        """
        apiVersion: karpenter.sh/v1
        kind: NodePool
        metadata: {name: \(name), labels: {team: eyes}}
        spec:
          limits: {\(limits)}
          template:
            spec:
              nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: a}
              requirements:
              - {key: node.kubernetes.io/instance-type, operator: In, values: [\(types)]}
              - {key: karpenter.sh/capacity-type, operator: In, values: [\(options)]}

        """
    }

    private static func policies(_ rules: String) -> [String] {
        [CheckUnreadTests.policy("{approvals: [{name: none, when: 'false'}], \(rules)}"), book]
    }

    private static func release(_ text: String, was old: String? = nil, name: String = "a") -> JSONValue {
        CheckUnreadTests.change(
            "helm_release.\(name)", ["values": [.string(text)]], before: old.map { ["values": [.string($0)]] } ?? .null,
            action: old == nil ? "create" : old == text ? "no-op" : "update")
    }

    private static func report(plan changes: JSONValue..., rules: String) -> CheckReport {
        CheckTerraformTests.report(CheckUnreadTests.plan(changes), policies: policies(rules))
    }

    private static func denials(_ report: CheckReport) -> [String] {
        Set(report.findings.filter { $0.level == .denied || $0.level == .invalid }.map(\.rule)).sorted()
    }

    /// The NodePool `vision` with the pool that governs it, and what its PriceBook lacks.
    private static func governed(_ nodePool: String, rules: String) -> CheckReport {
        let governor = """
            apiVersion: interlock.dev/v1alpha1
            kind: GPUNodePool
            metadata: {name: vision, namespace: ml}
            spec:
              gpuClass: nvidia-a10g
              instanceTypes: [g5.xlarge]
              sizeIn: GPUs
              replicas: 6
              region: eu-west-1
              provider: {nodePool: {name: vision}}
            ---
            apiVersion: interlock.dev/v1alpha1
            kind: PriceBook
            metadata: {name: types}
            spec: {currency: EUR, instanceTypes: [{name: g5.xlarge, gpuClass: nvidia-a10g, gpus: 1}]}
            """
        return CheckFixture.report(nodePool + "---\n" + governor, policies: policies(rules))
    }

    private static let grant: String = "nodePools: [{name: vision, pool: ml/vision}]"

    @Test(
        "a NodePool and the pool that governs it count once, with the size of the pool",
        arguments: ["nvidia.com/gpu: 9", ""])
    func countsOnce(limits: String) {
        let nodePool = Self.pool(types: "g5.xlarge", limits: limits)
        let report = Self.governed(nodePool, rules: "\(Self.grant), bounds: {maxGPUs: 6}")
        #expect(report.findings.filter { $0.level != .note }.map(\.message) == [])
        #expect(
            report.findings.contains { $0.message == "GPUNodePool ml/vision sets its limits and is counted instead" })
    }

    @Test("a NodePool counts itself if its pool has no grant")
    func withoutGrant() {
        let report = Self.governed(
            Self.pool(types: "g5.xlarge", limits: "nvidia.com/gpu: 9"), rules: "bounds: {maxGPUs: 6}")
        #expect(Self.denials(report) == ["baseline/nodePools", "own/maxGPUs"])
    }

    @Test("a template that allows more than its pool lists is a warning, and cannot hide a denied class")
    func widened() {
        let report = Self.governed(Self.mixed, rules: "\(Self.grant), bounds: {gpuClasses: {deny: ['nvidia-a100*']}}")
        #expect(Self.denials(report) == ["own/gpuClasses"])
        #expect(
            report.findings.contains {
                $0.level == .warning && $0.message.contains("allows p4d.24xlarge OnDemand, which")
            })
    }

    private static let cpus = pool(limits: "cpu: 100")
    private static let mixed = pool(types: "g5.xlarge, p4d.24xlarge", limits: "nvidia.com/gpu: 10")
    private static let verdictsCases: [(String, String, [String])] = [
        (pool(), "bounds: {maxNodesPerPool: 6, maxGPUs: 6}, budget: {currency: EUR, maxHourly: '18'}", []),
        (
            pool(), "bounds: {maxNodesPerPool: 5, maxGPUs: 5}, budget: {currency: EUR, maxHourly: '17.99'}",
            ["own/budget.maxHourly", "own/maxGPUs", "own/maxNodesPerPool"]
        ),
        // The dearest mix has 9 GPUs, and the smallest machines have 25.
        (cpus, "bounds: {maxGPUs: 25}, budget: {currency: EUR, maxHourly: '12.4'}", []),
        (
            cpus, "bounds: {maxGPUs: 24}, budget: {currency: EUR, maxHourly: '12.39'}",
            ["own/budget.maxHourly", "own/maxGPUs"]
        ),
        (cpus, "rules: {validations: [{name: few, expression: 'object.spec.replicas < 25'}]}", ["own/few"]),
        (mixed, "bounds: {maxChangesPerTask: 1, gpuClasses: {deny: ['nvidia-a100*']}}", ["own/gpuClasses"]),
        (mixed, "match: {objectSelector: {matchLabels: {team: ears}}}, bounds: {maxGPUs: 1}", []),
        (mixed, "match: {objectSelector: {matchLabels: {team: eyes}}}, bounds: {maxGPUs: 1}", ["own/maxGPUs"]),
        (
            pool(), "matchConditions: [{name: big, expression: 'object.spec.gpusPerNode == 4'}], bounds: {maxGPUs: 3}",
            ["own/maxGPUs"]
        ),
        (pool(options: "spot, on-demand"), "bounds: {capacityTypes: {deny: [Spot]}}", ["own/capacityTypes"]),
        (pool(limits: ""), "bounds: {maxGPUs: 99}", ["baseline/price", "own/maxGPUs"]),
        (pool(types: "g5.xlarge, g5.2xlarge"), "bounds: {maxGPUs: 99}", ["baseline/price"]),
        (pool(types: "x9.huge", limits: "example.com/chip: 7"), "bounds: {maxGPUs: 5}", ["own/maxGPUs"]),
        (pool(types: "m7i.large", limits: ""), "bounds: {gpuClasses: {deny: ['*']}}", []),
    ]

    @Test(
        "each rule sees its own worst case, in a file and in a plan, also if it is sensitive", arguments: verdictsCases)
    func verdicts(pool: String, rules: String, expected: [String]) {
        let file = CheckFixture.report(pool, policies: Self.policies(rules))
        #expect(Self.denials(file) == expected, "\(file.findings)")
        #expect(file.findings.count { $0.rule.hasPrefix("own/budget") } <= 1)
        #expect(Self.denials(Self.report(plan: Self.release(pool), rules: rules)) == expected)
        var secret = Self.release(pool)
        secret["change"]?["after_sensitive"] = ["values": [true]]
        let hidden = Self.report(plan: secret, rules: rules)
        #expect(Self.denials(hidden) == expected)
        let output = CheckDocument.json(hidden).text()
        for word in ["g5.", "p4d", "a100", "a10g", "vision", "eyes", "hourlyAfter"] { #expect(!output.contains(word)) }
    }

    @Test(
        "the highest price of all purchase options and regions counts",
        arguments: [
            ("spot, on-demand", nil, "22"), ("spot, on-demand", "eu-west-1", "20"),
            ("reserved, on-demand", "eu-west-1", "25"), ("spot", "eu-west-1", nil),
        ] as [(String, String?, String?)])
    func prices(options: String, region: String?, cost: String?) {
        let report = CheckFixture.report(
            Self.pool(types: "p4d.24xlarge", limits: "nvidia.com/gpu: 8", options: options),
            policies: Self.policies("bounds: {}"), settings: CheckFixture.settings { $0.region = region })
        #expect(report.changes.first?.plan?.cost?.hourlyAfter.description == cost)
        #expect(Self.denials(report) == (cost == nil ? ["baseline/price"] : []))
    }

    @Test("a rule about regions needs the region")
    func regions() {
        func denials(in region: String?) -> [String] {
            Self.denials(
                CheckFixture.report(
                    Self.pool(), policies: Self.policies("bounds: {regions: {allow: ['eu-*']}}"),
                    settings: CheckFixture.settings { $0.region = region }))
        }
        #expect(denials(in: nil) == ["own/regions"] && denials(in: "us-east-2") == ["own/regions"])
        #expect(denials(in: "eu-west-1").isEmpty)
    }

    @Test("findings point to the limit, and to the value that allows a denied machine")
    func places() {
        let rules = "bounds: {maxGPUs: 9, gpuClasses: {deny: ['nvidia-a100*']}}"
        let report = CheckFixture.report(Self.mixed, policies: Self.policies(rules))
        #expect(
            report.findings.map { "\($0.place.description) \($0.rule)" } == [
                "pools.yaml:5:3 check/nodepool", "pools.yaml:5:3 own/maxGPUs", "pools.yaml:10:83 own/gpuClasses",
            ])
        #expect(
            report.findings.first?.fullMessage == """
                NodePool vision: at most 10 nodes, 10 GPUs and 22.80 EUR per hour (1 × p4d.24xlarge OnDemand at the \
                price of eu-north-1, 2 × g5.xlarge OnDemand)
                """)
    }

    @Test("pools add up with their most GPUs, also those that a plan does not change")
    func totals() {
        let rules = "bounds: {maxGPUs: 30}"
        let files = CheckFixture.report(Self.cpus + "---\n" + Self.pool("second"), policies: Self.policies(rules))
        #expect(files.changes.map(\.answer) == [.allowed, .denied])
        let plan = Self.report(
            plan: Self.release(Self.cpus, was: Self.cpus), Self.release(Self.pool("second"), name: "b"), rules: rules)
        #expect(Self.denials(plan) == ["own/maxGPUs"])
    }

    @Test("a sensitive pool that does not change is not shown when its price is missing")
    func keptSecret() {
        let text = Self.pool(types: "p5e.48xlarge", limits: "nvidia.com/gpu: 8")
        var secret = Self.release(text, was: text)
        for side in ["before_sensitive", "after_sensitive"] { secret["change"]?[side] = ["values": true] }
        // The second pool alone fits into both budgets. The sensitive one counts at an upper bound.
        for (limit, denials) in [(25, ["own/budget.maxHourly"]), (999, [])] {
            let report = Self.report(
                plan: secret, Self.release(Self.pool("second"), name: "b"),
                rules: "budget: {currency: EUR, maxHourly: '\(limit)'}")
            #expect(Self.denials(report) == denials)
            #expect(!report.findings.contains { $0.message.contains("p5e") || $0.message.contains("h200") })
        }
    }

    @Test("a pool that violates a rule may become smaller, but gets no new denied machine")
    func edits() {
        let rules = "bounds: {maxGPUs: 2, gpuClasses: {deny: ['nvidia-*']}}"
        let smaller = Self.release(Self.pool(limits: "nvidia.com/gpu: 5"), was: Self.pool())
        #expect(Self.denials(Self.report(plan: smaller, rules: rules)).isEmpty)
        let wider = Self.release(Self.mixed, was: Self.pool(limits: "nvidia.com/gpu: 10"))
        let report = Self.report(plan: wider, rules: "bounds: {maxScaleStep: 0, gpuClasses: {deny: ['nvidia-a100*']}}")
        #expect(Self.denials(report) == ["own/gpuClasses"])
    }

    @Test("a pool whose new values are unknown still counts, and is not deleted")
    func unknownValues() {
        var change = Self.release("", was: Self.pool())
        change["change"]?["after_unknown"] = ["values": true]
        let report = Self.report(
            plan: change, Self.release(Self.pool("second"), name: "b"), rules: "bounds: {maxGPUs: 11}")
        #expect(Self.denials(report) == ["own/maxGPUs"])
        #expect(report.changes.first?.plan?.impact == .high && report.findings.contains { $0.rule == "check/unread" })
    }

    @Test("a pool in a file with the values of a chart has the name of its key")
    func valuesFile() {
        let values = """
            pools:
              batch:
                limits: {cpu: 40}
                requirements: [{key: node.kubernetes.io/instance-type, operator: In, values: [g5.xlarge]}]
            """
        let report = CheckFixture.report(values, policies: Self.policies("bounds: {maxGPUs: 9}"))
        #expect(Self.denials(report) == ["own/maxGPUs"] && report.changes.map(\.name) == ["batch"])
    }

    @Test("a pool in the values of an Application is checked with its parameters")
    func application() {
        let helm: JSONValue = [
            "values": .string(Self.pool()), "parameters": [["name": #"spec.limits.nvidia\.com/gpu"#, "value": "40"]],
        ]
        let application: JSONValue = [
            "apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": ["name": "pools"],
            "spec": ["sources": [["helm": helm]]],
        ]
        let report = CheckFixture.report(application.text(), policies: Self.policies("bounds: {maxGPUs: 39}"))
        #expect(Self.denials(report) == ["own/maxGPUs"])
    }

    @Test(
        "a patch, and a limit of nodes alone, are unread",
        arguments: [
            pool(limits: "nodes: 2"),
            "{apiVersion: karpenter.sh/v1, kind: NodePool, metadata: {name: a}, spec: {limits: {cpu: 9000}}}",
        ])
    func unread(pool: String) {
        let policies = Self.policies("bounds: {}")
        #expect(CheckFixture.report(pool, policies: policies).exitCode == nil)
        let strict = CheckFixture.settings { $0.failsOnUnread = true }
        #expect(Self.denials(CheckFixture.report(pool, policies: policies, settings: strict)) == ["check/unread"])
    }

    @Test("of the types of a node group, the dearest one counts for the budget and the largest one for maxGPUs")
    func nodeGroup() {
        let book = Self.book.replacing(#"hourly: "3""#, with: #"hourly: "9""#)
        let group = CheckUnreadTests.change(
            "aws_eks_node_group.a",
            [
                "instance_types": ["g5.8xlarge", "g5.12xlarge"], "capacity_type": "ON_DEMAND",
                "scaling_config": [["desired_size": 2, "min_size": 0, "max_size": 2]],
            ])
        let rules = Self.policies("bounds: {maxGPUs: 7}, budget: {currency: EUR, maxHourly: '17'}")[0]
        let report = CheckTerraformTests.report(CheckUnreadTests.plan([group]), policies: [rules, book])
        #expect(Self.denials(report) == ["own/budget.maxHourly", "own/maxGPUs"], "\(report.findings)")
    }
}
