import Findings
import FoundationEssentials
import InterlockAPI
import JSON
import KubeCore
import RepositoryRoot
import Testing

@Suite("Findings")
struct FindingTests {
    private static let time = Timestamp(seconds: 1_800_000_000)

    private static let examples: [Finding] = [
        .halted,
        .frozen(window: "quarter-end", until: time, orLater: true),
        .invalidPolicy(cause: "the price is missing"),
        .wrongCurrency(budget: "EUR", prices: "USD"),
        .moreNotListed(count: 3),
        .moreNotListed(count: nil),
        .ruleViolated(
            target: "GPUNodePool h100", expression: "object.spec.floor < 3", message: "the floor is too high",
            machine: "p5.48xlarge"),
        .ruleViolated(target: nil, expression: "object.spec.floor < 3", message: nil, machine: nil),
        .ruleBroken(target: "GPUNodePool h100", cause: "the price is missing"),
        .ruleUnproven(target: "GPUNodePool h100", cause: "the price is missing"),
        .approvalRequired(
            approvers: "2 approvals from group finance", condition: "the cost rises", cause: "the price is missing",
            isBroken: true, machine: "p5.48xlarge"),
        .approvalRequired(
            approvers: "2 approvals from group finance", condition: "the cost rises", cause: nil, isBroken: false,
            machine: nil),
        .approvalRequired(
            approvers: "the approval of group on-call", condition: "true", cause: nil, isBroken: false, machine: nil),
        .highImpact(impact: .high),
        .leaseRenewedTooLong(since: time, limit: .hours(6), policy: "limits"),
        .circuitBreakerOpen(policy: "limits", until: time),
        .nameDenied(name: "nvidia-a100", alias: "a100", target: "GPUNodePool h100", isWarmPool: true),
        .nameNotAllowed(
            name: "nvidia-a100", allowed: ["a", "b"], omitted: 2, target: "GPUNodePool h100", isWarmPool: true),
        .fieldRequired(target: "GPUNodePool h100", field: "spec.region"),
        .requirementMissing(target: "GPUNodePool h100", label: "topology.kubernetes.io/region"),
        .imageWithoutDigest(target: "GPUNodePool h100", image: "example.com/web:1"),
        .poolNotEncrypted(target: "GPUNodePool h100"),
        .indexNotEncrypted(target: "GPUNodePool h100", index: "manuals"),
        .storeNotEncrypted(store: "vector store manuals"),
        .modelWithoutPrice(target: "GPUNodePool h100", endpoint: "large"),
        .modelTooExpensive(target: "GPUNodePool h100", endpoint: "large", found: Money(9), limit: Money(6)),
        .tooManyChanges(found: 9, limit: 6),
        .leaseTooLong(target: "GPUNodePool h100", found: .hours(9), limit: .hours(6)),
        .leaseTooLong(target: nil, found: .hours(9), limit: .hours(6)),
        .tooManyNodes(target: "GPUNodePool h100", found: 9, limit: 6, gpus: 9, smallestType: "g6.xlarge"),
        .scaleStepTooLarge(
            target: "GPUNodePool h100", from: 2, to: 9, limit: 6, window: .hours(1), allowedAt: time, gpus: 9,
            smallestType: "g6.xlarge"),
        .scaleStepTooLarge(
            target: "GPUNodePool h100", from: 2, to: 9, limit: 6, window: nil, allowedAt: nil, gpus: nil,
            smallestType: nil),
        .scaleFactorTooLarge(
            target: "GPUNodePool h100", from: 2, to: 9, unit: "nodes", limit: FixedDecimal(2), allowed: 4,
            window: .hours(1), allowedAt: time),
        .scaleHistoryIncomplete(target: "GPUNodePool h100", window: .hours(1)),
        .tooManyGPUs(scope: "namespace shop", before: 4, found: 9, limit: 6),
        .jobHasTooManyGPUs(target: "GPUNodePool h100", found: 9, limit: 6),
        .jobRunsTooLong(target: "GPUNodePool h100", found: .hours(9), limit: .hours(6)),
        .jobCostsTooMuch(target: "GPUNodePool h100", found: Money(9), limit: Money(6)),
        .increaseOverBudget(found: Money(9), limit: Money(6), currency: "USD"),
        .rateOverBudget(scope: "namespace shop", before: Money(4), found: Money(9), limit: Money(6), currency: "USD"),
        .budgetExhausted(scope: "namespace shop", limit: Money(6), currency: "USD", until: time, isEnforced: true),
        .restOfPeriodOverBudget(
            scope: "namespace shop", needed: Money(9), left: Money(1), limit: Money(6), spent: Money(3),
            committed: Money(2), currency: "USD", until: time, countsMinimums: true),
        .wholePeriodOverBudget(
            scope: "namespace shop", period: "Month", before: Money(4), found: Money(9), limit: Money(6),
            currency: "USD", countsMinimums: true),
        .notCheckable(target: "GPUNodePool h100", cause: "the price is missing"),
        .totalGPUsUnknown(cause: "the price is missing"),
        .totalCostUnknown(cause: "the price is missing"),
        .jobGPUsUnknown(target: "GPUNodePool h100", cause: "the price is missing"),
        .jobCostUnknown(target: "GPUNodePool h100", cause: "the price is missing"),
        .priceUnknown(cause: "the price is missing"),
        .overTaskIncrease(found: Money(9), limit: Money(6), currency: "USD"),
        .overTaskTotal(found: Money(9), limit: Money(6), currency: "USD"),
        .taskTotalUnlimited(limit: Money(6), cause: "the price is missing"),
        .taskLimitNotCheckable(cause: "the price is missing"),
        .agentDisabled(agent: "helper"),
        .agentAdvisory(agent: "helper"),
        .agentUnavailable(cause: "the price is missing"),
        .wrongUser(agent: "helper", requester: "agent-bot", users: ["a", "b"]),
        .wrongUser(agent: "helper", requester: nil, users: ["a", "b"]),
        .usersChanged(target: "GPUNodePool h100"),
        .tooManyOpenTasks(requester: "agent-bot", namespace: "shop", found: 9, limit: 6, isBuiltIn: true),
        .tooManyRequests(requester: "agent-bot", namespace: "shop", limit: 6, retryAt: time, isBuiltIn: true),
        .kindNotAllowed(target: "GPUNodePool h100", kind: "Secret", through: "Deployment web", policy: "shop"),
        .targetProtected(cause: "the price is missing"),
        .nodeChangeNotAllowed(target: "GPUNodePool h100"),
        .nameReserved(target: "GPUNodePool h100"),
        .serviceAccountNotAllowed(target: "GPUNodePool h100", account: "admin", policy: "shop"),
        .warmPoolNotAllowed(warmPool: "python"), .warmPoolNotAllowed(warmPool: "python", policy: "shop"),
        .nodePoolNotGranted(pool: "shop/h100", nodePool: "gpus", invalidPolicy: "grants"),
        .nodePoolNotGranted(pool: "shop/h100", nodePool: "gpus", invalidPolicy: nil),
        .nodePoolTaken(nodePool: "gpus", pool: "shop/h100"),
        .targetUnavailable(cause: "the price is missing"),
        .invalidRequest(cause: "the price is missing"),
        .duplicateChange(name: "nvidia-a100"),
        .targetChangedTwice(target: "GPUNodePool h100", first: "grow", second: "shrink"),
        .jobContradictsPool(target: "GPUNodePool h100", pool: "shop/h100", request: "nvidia-l4"),
        .jobMissesPool(target: "GPUNodePool h100", pool: "shop/h100", label: "topology.kubernetes.io/region"),
        .tooManyWorkloads(found: 9, limit: 6),
        .nodesNotLimitable(target: "GPUNodePool h100", gpuClass: "acme-wafer"),
        .concealed(resources: "helm_release.pools", requiresApproval: true),
        .leaseWouldNotEnd(target: "Deployment web", cause: "it would keep the leased replicas"),
        .leaseNotPossible(target: "StatefulSet db", cause: "ending it would delete volumes"),
        .grantCeilingExceeded(grant: "sweep", resource: "GPUs", found: 24, limit: 16),
        .grantSpent(
            grant: "sweep", limit: Money(millionths: 300_000_000), currency: "USD",
            until: Timestamp(seconds: 1_798_000_000)),
        .grantNotApplicable(cause: "it covers no DaemonSet"),
        .outsideOfGrant(grant: "sweep", until: Timestamp(seconds: 1_798_000_000)),
        .surgeExceedsGrant(grant: "sweep", found: 5, limit: 4),
        .surgeExceedsGPUs(found: 18, limit: 16, policy: "shop"),
        .preemptsPods(priorityClass: "serving", pods: 2),
    ]

    private static func text(of path: String) throws -> String {
        try String(contentsOf: repositoryRoot.appending(path: path), encoding: .utf8)
    }

    /// A sentence may change, but a code and the keys of its values are promised. `INTERLOCK_TEST_RECORD=1` writes the file.
    @Test("codes, values and sentences change only with sentences.txt")
    func snapshot() throws {
        let path = "Tests/Domain/FindingsTests/sentences.txt"
        let lines = Self.examples.flatMap { finding in
            let verdict = RuleVerdict(policy: "guard", rule: "limit", kind: .bound, decision: .deny, finding: finding)
            return ["\(finding.code) \(JSONValue.object(finding.values).text())", "    \(verdict.message)"]
        }
        if ProcessInfo.processInfo.environment["INTERLOCK_TEST_RECORD"] != nil {
            try Data(lines.map { $0 + "\n" }.joined().utf8).write(to: repositoryRoot.appending(path: path))
        }
        #expect(Array(lines.difference(from: try Self.text(of: path).split(separator: "\n").map(String.init))) == [])
    }

    @Test("each code has an example, and the reference lists it")
    func isComplete() throws {
        let names = try Self.text(of: "Sources/Domain/Findings/Finding.swift").split(separator: "\n")
            .filter { $0.hasPrefix("    case ") }.map { $0.dropFirst(9).prefix(while: \.isLetter).lowercased() }
        #expect(Set(names) == Set(Self.examples.map { $0.code.lowercased() }))
        let reference = try Self.text(of: "docs/reference/findings.md")
        #expect(Self.examples.map(\.code).filter { !reference.contains("`\($0)`") } == [])
    }
}
