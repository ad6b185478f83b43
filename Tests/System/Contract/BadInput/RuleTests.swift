import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

/// A full object that violates exactly one CEL rule.
struct BrokenRule: Sendable, CustomTestStringConvertible {
    let kind: ResourceKind
    let message: String
    /// A JSON patch of the full object.
    let patch: JSONValue
    /// Whether the rule applies only to changes of an existing object.
    var isTransition = false

    var testDescription: String { "\(kind.kind): \(message)" }

    init(_ kind: ResourceKind, _ message: String, isTransition: Bool = false, _ operations: [JSONValue]) {
        self.kind = kind
        self.message = message
        self.isTransition = isTransition
        patch = .array(operations)
    }

    private static func add(_ path: String, _ value: JSONValue) -> JSONValue {
        ["op": "add", "path": .string(path), "value": value]
    }

    private static func remove(_ path: String) -> JSONValue { ["op": "remove", "path": .string(path)] }

    static let all: [BrokenRule] = tasks + policies + names + schedules + pools + others

    private static let tasks: [BrokenRule] = [
        BrokenRule(
            AgentTask.kind, "dependsOn names a change that is not in this task",
            [add("/spec/changes/0/dependsOn", ["nobody"])]),
        BrokenRule(
            AgentTask.kind, "operations Apply and Run need a spec, or data for a ConfigMap",
            [remove("/spec/changes/0/spec")]),
        BrokenRule(
            AgentTask.kind, "operation Delete takes no spec and no data", [add("/spec/changes/1/spec", [:])]),
        BrokenRule(
            AgentTask.kind, "a ConfigMap takes data, and every other kind takes spec",
            [remove("/spec/changes/3/data"), add("/spec/changes/3/spec", [:])]),
        BrokenRule(
            AgentTask.kind, "operation Run is for Jobs of batch/v1, and such a Job cannot be applied",
            [remove("/spec/changes/2/pool"), add("/spec/changes/2/operation", "Apply")]),
        BrokenRule(AgentTask.kind, "pool is only for operation Run", [add("/spec/changes/0/pool", "h100")]),
        BrokenRule(
            AgentTask.kind, "a task with a grant has no changes, writes, lease, sandbox or checks",
            [add("/spec/grant", ["duration": "1h"])]),
        BrokenRule(
            AgentTask.kind,
            "kind must be GPUNodePool or AgentConfig; for any other kind, also set apiVersion, such as apps/v1",
            [add("/spec/changes/0/target/kind", "Deployment")]),
        BrokenRule(
            AgentTask.kind,
            "name must consist of at most 253 lowercase letters, digits, hyphens and dots, and begin and end with a letter or digit",
            [add("/spec/changes/0/target/name", "a:b")]),
        BrokenRule(
            AgentTask.kind, "a change cannot depend on itself", [add("/spec/changes/0/dependsOn", ["more-h100"])]),
        BrokenRule(
            AgentTask.kind, "set either prometheus, object or job", [remove("/spec/verify/0/prometheus")]),
        BrokenRule(
            AgentTask.kind, "a query needs min, max or noWorseThan; an object or a Job takes none of them",
            [remove("/spec/verify/0/min"), remove("/spec/verify/0/max")]),
        BrokenRule(
            AgentTask.kind, "a task with writes has no changes, lease, sandbox, checks or rollback",
            [
                add(
                    "/spec/writes",
                    [
                        [
                            "name": "web", "target": ["apiVersion": "v1", "kind": "Service", "name": "web"],
                            "verb": "Delete",
                        ]
                    ])
            ]),
        BrokenRule(AgentTask.kind, "slack needs noWorseThan", [remove("/spec/verify/1/noWorseThan")]),
        BrokenRule(AgentTask.kind, "min must not be higher than max", [add("/spec/verify/0/min", "1")]),
    ]

    private static let policies: [BrokenRule] = [
        BrokenRule(
            GuardPolicy.kind, "In and NotIn need values; Exists and DoesNotExist take none",
            [remove("/spec/match/namespaceSelector/matchExpressions/0/values")]),
        BrokenRule(
            GuardPolicy.kind,
            "a kind is GPUNodePool, AgentConfig or one of the core API, such as ConfigMap; write others with their API group, such as Deployment.apps",
            [add("/spec/match/kinds", ["Deployment"])]),
        BrokenRule(
            GuardPolicy.kind, "maxFactor is only for Scale and SetResources", [add("/spec/routine/1/maxFactor", "2")]),
        BrokenRule(
            GuardPolicy.kind, "minReplicas and maxReplicas are only for Scale", [add("/spec/routine/1/maxReplicas", 2)]),
        BrokenRule(GuardPolicy.kind, "repositories is only for SetImage", [add("/spec/routine/0/repositories", ["a"])]),
        BrokenRule(
            GuardPolicy.kind, "Env, Label and Annotation need a name, and the other fields take none",
            [remove("/spec/harmlessValues/0/name")]),
        BrokenRule(
            GuardPolicy.kind, "maxFactor requires the action Scale or SetResources",
            [add("/spec/allow/-", ["maxFactor": "2"])]),
        BrokenRule(
            GuardPolicy.kind, "minReplicas requires the action Scale", [add("/spec/allow/-", ["minReplicas": 1])]),
        BrokenRule(
            GuardPolicy.kind, "maxReplicas requires the action Scale", [add("/spec/allow/-", ["maxReplicas": 1])]),
        BrokenRule(
            GuardPolicy.kind, "repositories requires the action SetImage",
            [add("/spec/allow/-", ["repositories": ["a"]])]),
        BrokenRule(
            GuardPolicy.kind, "values requires the action SetValue",
            [add("/spec/allow/-", ["values": [["field": "RuntimeClassName", "values": ["a"]]]])]),
        BrokenRule(
            GuardPolicy.kind, "lease requires the action Create or Scale or Resume or Any",
            [add("/spec/allow/-", ["lease": "4h"])]),
        BrokenRule(GuardPolicy.kind, "commands requires the action Exec", [add("/spec/allow/-", ["commands": ["ps"]])]),
        BrokenRule(GuardPolicy.kind, "upTo and maxPerHour require actions", [add("/spec/allow/-", ["maxPerHour": 1])]),
        BrokenRule(
            GuardPolicy.kind, "Any includes all other actions, so it needs an entry of its own",
            [add("/spec/allow/-", ["actions": ["Any", "Scale"]])]),
        BrokenRule(GuardPolicy.kind, "set allow or deny", [add("/spec/bounds/regions", [:])]),
        BrokenRule(
            GuardPolicy.kind, "set an amount: maxHourly, maxDaily, maxMonthly or maxPerTask",
            [add("/spec/budget", ["currency": "USD"])]),
        BrokenRule(GuardPolicy.kind, "set failures, regressions or both", [add("/spec/autonomy/circuitBreaker", [:])]),
        BrokenRule(GuardPolicy.kind, "teamLabel is only for per: Team", [add("/spec/budget/teamLabel", "team")]),
        BrokenRule(
            GuardPolicy.kind, "quorum is higher than the number of people in from",
            [add("/spec/approvals/0/from", ["users": ["alice"]]), add("/spec/approvals/0/secondFactor", "None")]),
        BrokenRule(
            GuardPolicy.kind,
            "the seat's quorum is higher than the number of people in its from",
            [
                add("/spec/approvals/1/committee/0/from", ["users": ["alice"]]),
                add("/spec/approvals/1/secondFactor", "None"),
            ]),
        BrokenRule(
            GuardPolicy.kind, "set either from or committee",
            [remove("/spec/approvals/1/committee"), add("/spec/approvals/1/secondFactor", "None")]),
        BrokenRule(
            GuardPolicy.kind, "with a committee, set the quorum of each seat and not of the rule",
            [add("/spec/approvals/1/quorum", 2)]),
        BrokenRule(
            GuardPolicy.kind, "a second factor needs signatures: set signers or allowedSigners",
            [add("/spec/approvals/0/from", ["groups": ["platform-approvers"]])]),
        BrokenRule(
            GuardPolicy.kind, "set users or principals", [add("/spec/identities/0", ["person": "p"])]),
        BrokenRule(
            GuardPolicy.kind, "validFor must be longer than 0s and at most 1h",
            [add("/spec/breakGlass/validFor", "61m")]),
        BrokenRule(
            GuardPolicy.kind, "reviewWithin must be between 1m and 720h", [add("/spec/breakGlass/reviewWithin", "59s")]),
        BrokenRule(
            GuardPolicy.kind, "set either url or urlFrom",
            [add("/spec/escalateTo/webhook/url", "https://example.com/hook")]),
        BrokenRule(
            GuardPolicy.kind, "set groups or users",
            [add("/spec/breakGlass/from", [:])]),
        BrokenRule(
            GuardPolicy.kind, "set groups, users, signers or allowedSigners",
            [add("/spec/approvals/0/from", [:]), add("/spec/approvals/0/quorum", 1)]),
        BrokenRule(
            GuardPolicy.kind, "approval needs the decision RequireApproval",
            [add("/spec/rules/validations/0/approval", "gpu-class")]),
        BrokenRule(
            GuardPolicy.kind, "set start and end, or schedule and duration",
            [remove("/spec/freeze/0/end")]),
        BrokenRule(
            GuardPolicy.kind, "end must be later than start",
            [add("/spec/freeze/0/end", "2026-12-01T00:00:00Z")]),
        BrokenRule(
            GuardPolicy.kind, "timeZone applies only to schedule: start and end contain their own time zone",
            [add("/spec/freeze/0/timeZone", "Europe/Berlin")]),
    ]

    private static let names: [BrokenRule] = [
        name(
            "a namespace contains only lower-case letters, digits and -, such as shop-*", "/spec/match/namespaces",
            "Shop"),
        name(
            "an AgentConfig's name contains only lower-case letters, digits, - and ., such as devops-*",
            "/spec/match/agents/names", "DevOps"),
        name(
            "a GPU class contains only lower-case letters, digits, - and ., such as nvidia-a100-*",
            "/spec/bounds/gpuClasses/deny", "Nvidia H100"),
        name(
            "an instance type contains no spaces, quotes or commas, such as p5.48xlarge",
            "/spec/bounds/instanceTypes/deny",
            "p5.48xlarge p4d.24xlarge"),
        name(
            "a zone contains no spaces, quotes or commas, such as eu-west-1a", "/spec/bounds/zones/deny", "'eu-west-1a'"
        ),
        name(
            "a region contains no spaces, quotes or commas, such as us-east-1 or westeurope",
            "/spec/bounds/regions/deny",
            "us-east-1,us-west-2"),
        BrokenRule(
            GuardPolicy.kind, "a name does not begin or end with a space or quote, and contains no invisible character",
            [add("/spec/match/users", ["alice "])]),
        BrokenRule(
            GuardPolicy.kind, "write each name as its own entry: a comma does not separate names",
            [add("/spec/match/groups", ["admins, on-call"])]),
        BrokenRule(
            GuardPolicy.kind,
            "a label's key and value contain only letters, digits, -, _ and ., such as env: prod",
            [add("/spec/match/objectSelector/matchLabels", ["team": "\u{201C}checkout\u{201D}"])]),
    ]

    private static func name(_ message: String, _ path: String, _ entry: String) -> BrokenRule {
        BrokenRule(
            GuardPolicy.kind, message + "; write each name as its own entry", [add(path, [.string(entry)])])
    }

    private static let schedules: [BrokenRule] = [
        BrokenRule(
            GuardPolicy.kind,
            "write five fields, or one of @hourly, @daily, @midnight, @weekly, @monthly, @yearly and @annually",
            [add("/spec/freeze/1/schedule", "@every 2h")]),
        BrokenRule(
            GuardPolicy.kind, "write the time zone in timeZone",
            [add("/spec/freeze/1/schedule", "TZ=Europe/Rome 0 20 * * *")]),
        BrokenRule(
            GuardPolicy.kind,
            "separate the fields with spaces: the schedule contains a tab, a line break or another special character",
            [add("/spec/freeze/1/schedule", "0\t20 * * *")]),
        BrokenRule(
            GuardPolicy.kind,
            "write the five fields minute, hour, day of month, month and day of week, as in 0 20 * * 1-5",
            [add("/spec/freeze/1/schedule", "0 20 * *")]),
        BrokenRule(
            GuardPolicy.kind,
            """
            write UTC or an IANA time zone such as Europe/Berlin; abbreviations such as CET and EST do not define when \
            clocks change
            """, [add("/spec/freeze/1/timeZone", "MST")]),
        BrokenRule(
            GuardPolicy.kind,
            "must be a duration in whole numbers of d, h, m, s or ms without spaces, such as 30s, 1h30m or 7d",
            [add("/spec/freeze/1/duration", "2 h")]),
    ]

    private static let pools: [BrokenRule] = [
        BrokenRule(GPUNodePool.kind, "set either gpuClass or gpuClasses", [add("/spec/gpuClasses", ["nvidia-l4"])]),
        BrokenRule(
            GPUNodePool.kind, "set either instanceType or instanceTypes", [add("/spec/instanceTypes", ["g6.xlarge"])]),
        BrokenRule(
            GPUNodePool.kind, "sizeIn cannot be changed; create another pool", isTransition: true,
            [add("/spec/sizeIn", "GPUs")]),
        BrokenRule(
            GPUNodePool.kind, "floor must not be higher than ceiling",
            [add("/spec/ceiling", 1), remove("/spec/replicas")]),
        BrokenRule(GPUNodePool.kind, "replicas must not be lower than floor", [add("/spec/replicas", 1)]),
        BrokenRule(GPUNodePool.kind, "replicas must not be higher than ceiling", [add("/spec/replicas", 10)]),
        BrokenRule(
            GPUNodePool.kind,
            "a label's key contains only letters, digits, -, _ and ., and may begin with a domain, such as example.com/team",
            [add("/spec/labels/no key", "x")]),
        BrokenRule(GPUNodePool.kind, "set exactly one provider", [add("/spec/provider/none", [:])]),
        BrokenRule(
            GPUNodePool.kind,
            "set instance type, GPU, capacity type, region and zone in the pool's own fields, not in requirements",
            [add("/spec/provider/karpenter/requirements/0/key", "node.kubernetes.io/instance-type")]),
        BrokenRule(
            GPUNodePool.kind, "set both schedule and duration, or neither",
            [remove("/spec/provider/karpenter/disruption/budgets/0/duration")]),
    ]

    private static let others: [BrokenRule] = [
        BrokenRule(AgentConfig.kind, "set either text or uri", [add("/spec/prompt/text", "both")]),
        BrokenRule(AgentConfig.kind, "a prompt with a uri requires a digest", [remove("/spec/prompt/digest")]),
        BrokenRule(
            AgentConfig.kind, "a step has either setWeight or pause", [add("/spec/rollout/steps/0/pause", [:])]),
        BrokenRule(
            AgentConfig.kind, "a metric needs min, max or noWorseThan",
            [remove("/spec/rollout/analysis/metrics/0/max"), remove("/spec/rollout/analysis/metrics/0/noWorseThan")]),
        BrokenRule(
            AgentConfig.kind, "noWorseThan compares two revisions, so the query needs $revision",
            [add("/spec/rollout/analysis/metrics/0/prometheus/query", "up")]),
        BrokenRule(
            AgentConfig.kind, "errors and maxErrors must be set together", [remove("/spec/routing/maxErrors")]),
        BrokenRule(
            GuardPolicy.kind, "set either signers or job", [add("/spec/evaluations/0/job", [:])]),
        BrokenRule(
            PriceBook.kind, "set either gpuClass or instanceType",
            [add("/spec/prices/0/instanceType", "g6.xlarge")]),
        BrokenRule(
            PriceBook.kind, "until must be later than from",
            [add("/spec/prices/1/until", "2026-10-01T00:00:00Z")]),
        BrokenRule(
            SpendLedger.kind, "end must be later than start", [add("/spec/end", "2026-10-01T00:00:00Z")]),
        BrokenRule(
            SpendLedger.kind, "policy, currency and period of a ledger cannot change; create a new ledger",
            isTransition: true, [add("/spec/currency", "EUR")]),
    ]
}

extension ContractSuite {
    @Suite("CEL rules of the definitions")
    struct Rules {
        @Test("every rule of every definition has a test object that violates it")
        func isComplete() {
            let messages = CustomResourceDefinition.all.map { definition in
                SchemaWalk.messages(
                    definition[path: "spec", "versions"]?[0]?[path: "schema", "openAPIV3Schema"] ?? [:])
            }
            #expect(messages.reduce(into: []) { $0.formUnion($1) } == Set(BrokenRule.all.map(\.message)))
        }

        @Test("an object that violates a rule is rejected with the rule's message", arguments: BrokenRule.all)
        func broken(rule: BrokenRule) async throws {
            try await Sandbox.open { sandbox in
                let namespace = rule.kind.isNamespaced ? sandbox.namespace : ""
                let author = sandbox.author(of: rule.kind)
                let full = try ValidObjects.object(rule.kind, in: sandbox)
                let wrong = try JSONPatch(rule.patch).apply(to: full)
                if rule.isTransition {
                    _ = try await author.create(rule.kind, namespace: namespace, object: full)
                }
                func write() async throws -> JSONValue {
                    if rule.isTransition {
                        return try await author.mergePatch(
                            rule.kind, namespace: namespace, name: sandbox.name("full"),
                            patch: ["spec": wrong["spec"] ?? .null], dryRun: true)
                    }
                    return try await author.create(
                        rule.kind, namespace: namespace, object: wrong, dryRun: true, fieldValidation: .strict)
                }
                let status = try await denial(write)
                #expect(status.code == 422)
                #expect(
                    status.details?.causes.contains { $0.message.contains(rule.message) && $0.field.hasPrefix("spec") }
                        == true, "\(status)")
            }
        }
    }
}
