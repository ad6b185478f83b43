import InterlockAPI
import Testing

@testable import InterlockConsole

@Suite("The tables of a policy")
struct PolicyTablesTests {
    private func words(_ spec: String, status: String = "") throws -> String {
        let policy: GuardPolicy = try PageText.object("shop", "spec: {\(spec)}\nstatus: {\(status)}")
        return PolicyPage(facts: PolicyFacts(policy, ledgers: [], now: PageText.now)).page.words
    }

    @Test("scope, entries, limits and rules are rows, and are not repeated as prose")
    func rows() throws {
        let words: String = try words(
            """
            match: {namespaceSelector: {matchLabels: {env: prod}}, agents: {names: [bot]}},
              allow: [{actions: [DeletePod], maxPerHour: 6}, {kinds: [Ingress.networking.k8s.io]}],
              bounds: {maxGPUs: 64}, budget: {currency: USD, maxHourly: 100, alertAt: []},
              approvals: [{name: all, when: "true", quorum: 2, from: {groups: [sre]}}]
            """, status: #"gpusCommitted: 16, hourlyCommitted: "40""#)
        for row in [
            "Namespace labels env=prod Kinds All Agents bot", "DeletePod spec.allow[0] Pod rate ≤ 6 per hour",
            "Requests, with approval spec.allow[1] Ingress", "16 of 64 GPUs committed",
            "budget.maxHourly more than 100 USD per hour 40.00 admitted · 60.00 remaining",
            "all Every change 2 from group sre not the requester · valid for 4h",
        ] {
            #expect(words.contains(row), "\(words)")
        }
        #expect(!words.contains("Other settings") && !words.contains("a cost above"), "\(words)")
    }

    @Test("settings without a table are still shown")
    func others() throws {
        let words: String = try words(
            #"halt: true, breakGlass: {from: {groups: [sre]}}, matchConditions: [{name: always, expression: "true"}]"#)
        #expect(words.contains("Denies every matching change (halt)") && words.contains("Allows break-glass group sre"))
        #expect(words.ranges(of: "always: true").count == 1)
    }

    @Test(
        "the baseline approval is listed only where the policy leaves it in place",
        arguments: [
            (#"approvals: [{name: a, when: "true", from: {groups: [sre]}}]"#, false),
            (#"approvals: [{name: a, when: "false"}]"#, false),
            (#"approvals: [{name: a, when: "cost.hourlyDelta > 1.0", from: {groups: [sre]}}]"#, true),
            ("match: {kinds: [GPUNodePool]}, allow: [{actions: [Any]}]", false),
            ("match: {kinds: [GPUNodePool]}, allow: [{actions: [Any], upTo: {gpus: 8}}]", true),
            ("allow: [{actions: [Any], kinds: [GPUNodePool]}]", true), ("allow: [{actions: [Restart]}]", true),
            ("enforcement: Audit, allow: [{actions: [Restart]}]", false), ("bounds: {maxGPUs: 8}", false),
        ])
    func baseline(spec: String, isListed: Bool) throws {
        #expect(try words(spec).lowercased().contains("baseline") == isListed)
    }
}
