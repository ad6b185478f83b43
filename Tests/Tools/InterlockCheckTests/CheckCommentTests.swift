import Testing

@testable import InterlockCheck
@testable import ToolFixtures

@Suite("The comment for a pull request")
struct CheckCommentTests {
    private typealias Fixture = CheckFixture

    private func report(_ head: [String], base: [String] = [], policies: [String] = [Fixture.approvals]) -> CheckReport
    {
        var input = Fixture.input(
            [head.joined(separator: "---\n")], policies: [Fixture.prices, Fixture.namespaces] + policies)
        input.base = base.isEmpty ? nil : [Fixture.text(base.joined(separator: "---\n"), name: "base/pools.yaml")]
        return input.report(Fixture.settings { $0.explains = true })
    }

    @Test("it has the verdict, the cost against the base, who must approve, and the difference")
    func whole() {
        let text = CheckComment.text(
            report([Fixture.pool(namespace: "prod", replicas: 6)], base: [Fixture.pool(namespace: "prod", replicas: 2)])
        )
        #expect(
            text.hasPrefix(
                """
                <!-- interlock-check -->
                ### ✋ Interlock: needs approval

                **Cost relative to the base:** +4.00 USD per hour, +2,920.00 per month
                """), "\(text)")
        for part in ["from 2 to 6 nodes", "platform-approvers", "```diff\n", "\n-   replicas: 2\n+   replicas: 6\n"] {
            #expect(text.contains(part), "\(part) is not in \(text)")
        }
        #expect(!text.contains("is truncated") && !text.contains("approval is blocked"))
    }

    @Test("what is not known is not shown as zero")
    func unknown() {
        let unpriced = CheckComment.text(report([Fixture.pool(gpuClass: "nvidia-h200", replicas: 1)]))
        #expect(unpriced.contains("is new:** unknown, because 1 change has no price"), "\(unpriced)")
        let spent = CheckComment.text(report([Fixture.pool(replicas: 1)], policies: [Fixture.monthly]))
        #expect(spent.contains("spend to date is known only in the cluster"), "\(spent)")
    }

    @Test(
        "words that could mention, link or format are code",
        arguments: [
            (
                "Grow pool h100-a from 2 to 6 nodes: +1,234.50 (50%).",
                "Grow pool h100-a from 2 to 6 nodes: +1,234.50 (50%)."
            ),
            ("ask @all about #1, now", "ask `@all` about `#1`, now"),
            ("www.evil.example :x: GH-1 deadbeef", "`www.evil.example :x`: `GH-1 deadbeef`"),
            ("[a](b) <img src=x> *c*", "`[a](b) <img src=x> *c*`"), ("a`b ``", "``` a`b `` ```"),
            ("a\n/merge", "a `/merge`"),
            ("@\u{301}all \u{202E}", "`@<U+0301>all <U+202E>`"),
        ])
    func escaping(text: String, markdown: String) { #expect(MarkdownText.inline(text) == markdown) }

    @Test("the reason for a denial comes before the rest of a change")
    func denial() throws {
        let task = """
            apiVersion: interlock.dev/v1alpha1
            kind: AgentTask
            metadata: {name: grow, namespace: dev}
            spec:
              agent: stranger
              objective: More
              justification: Load
              changes: [{name: grow, target: {kind: GPUNodePool, name: pool}, spec: {replicas: 1}}]

            """
        let text = CheckComment.text(report([Fixture.pool(), task], base: [Fixture.pool()]))
        let lines = text.split(separator: "\n").filter { $0.hasPrefix("- ") }
        #expect(lines.dropFirst().first?.contains("`dev/stranger` is not in any of the files") == true, "\(text)")
    }

    @Test("no text ends its cell or its block")
    func containers() {
        #expect(MarkdownText.cell("a|@b") == "`a¦@b`")
        #expect(MarkdownText.block(["  ```", "a\nb"], language: "diff") == "````diff\n  ```\na b\n````")
    }

    @Test(
        "a comment that is too long keeps the denial and the whole sum, and says what it leaves out",
        arguments: [2_000, 9_000])
    func limit(bytes: Int) {
        let pools =
            (1...40).map { Fixture.pool("pool-\($0)", replicas: 1) } + [
                Fixture.pool("last", gpuClass: "nvidia-a100-40gb", replicas: 1)
            ]
        let report = report(pools, policies: [Fixture.noA100])
        let text = CheckComment.text(report, limit: bytes)
        #expect(text.utf8.count < bytes)
        #expect(text.contains("+44.00 USD per hour") && text.contains("| ⛔ denied | Create pool last"), "\(text)")
        #expect(text.contains("**This comment is truncated.**") && text.contains("differences"))
        #expect(!CheckComment.text(report, limit: nil).contains("is truncated"))
    }
}
