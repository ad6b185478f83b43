import InterlockAPI
import JSON
import Testing

@testable import InterlockCheck
@testable import ToolFixtures

@Suite("Checking files against their base")
struct CheckBaseTests {
    private typealias Fixture = CheckFixture

    private func report(_ head: String, base: String, policies: [String] = [Fixture.prices, Fixture.namespaces])
        -> CheckReport
    {
        var input = Fixture.input([head], policies: policies)
        input.base = [Fixture.text(base, name: "base/pools.yaml")]
        return input.report(Fixture.settings { $0.explains = true })
    }

    private func pools(_ sizes: KeyValuePairs<String, Int>) -> String {
        sizes.map { Fixture.pool($0, replicas: $1) }.joined(separator: "---\n")
    }

    @Test("only what differs is checked and priced, and what is missing is a deletion")
    func differences() throws {
        let report = report(pools(["same": 9, "grown": 6, "new": 1]), base: pools(["same": 9, "grown": 2, "gone": 3]))
        #expect(report.changes.map(\.name) == ["grown", "new", "gone"])
        #expect(report.changes.map { $0.plan?.cost?.hourlyDelta.text } == ["4.00", "1.00", "-3.00"])
        #expect(report.changes.last?.plan?.impact == .destructive)
        #expect(CheckCost(report.changes).text == "+2.00 USD per hour, +1,460.00 per month")
        #expect(report.summary.hasSuffix("; 1 object is unchanged from the base"))
        let json = CheckDocument.json(report)
        #expect(json["cost"]?["hourlyDelta"] == "2" && json["changes"]?[0]?["summary"]?["digest"] == nil)
    }

    @Test("a pool that does not change still uses its part of a budget")
    func budget() {
        let policy = Fixture.monthly.replacing("maxMonthly: \"1000\"", with: "maxHourly: \"10\"")
        func answer(same: Int) -> CheckReport.Answer {
            report(
                pools(["same": same, "small": 3]), base: pools(["same": same, "small": 2]),
                policies: [Fixture.prices, policy]
            ).answer
        }
        #expect(answer(same: 7) != .denied && answer(same: 8) == .denied)
    }

    @Test("a file that cannot be read deletes nothing, and one that is mended is no error")
    func unreadable() {
        let broken = report("a: [", base: pools(["pool": 2]))
        #expect(broken.answer == .invalid && broken.changes.isEmpty)
        let mended = report(pools(["pool": 0]), base: "a: [", policies: [Fixture.prices, Fixture.noA100])
        #expect(mended.answer == .allowed && mended.findings.map(\.rule).contains("check/base"))
    }

    @Test("a price or policy that the change replaces is named")
    func rules() {
        let base = Fixture.prices.replacing("\"1\"", with: "\"9\"") + "---\n" + Fixture.noA100
        let warnings = report(pools(["pool": 0]), base: base).findings.filter { $0.rule == "check/base" }
        #expect(
            warnings.map { $0.message.split(separator: " ").prefix(2) } == [
                ["GuardPolicy", "no-a100"], ["PriceBook", "prices"],
            ])
    }

    @Test("a NodePool costs what its limit adds, and its removal is a deletion")
    func nodePools() throws {
        func nodePool(_ name: String, gpus: Int) -> String {
            """
            apiVersion: karpenter.sh/v1
            kind: NodePool
            metadata: {name: \(name)}
            spec:
              limits: {nvidia.com/gpu: \(gpus)}
              template: {spec: {requirements: [{key: node.kubernetes.io/instance-type, operator: In, values: [g6.xlarge]}]}}

            """
        }
        let base = [nodePool("same", gpus: 8), nodePool("grown", gpus: 4), nodePool("gone", gpus: 1)]
        let report = report(nodePool("grown", gpus: 6) + "---\n" + base[0], base: base.joined(separator: "---\n"))
        #expect(report.changes.map(\.name) == ["grown", "gone"] && report.unchanged == 1)
        #expect(report.changes.map { $0.plan?.cost?.hourlyDelta.text } == ["2.00", "-1.00"])
        #expect(CheckComment.text(report).contains("nvidia.com/gpu: 6"))
    }
}
