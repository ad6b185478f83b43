import InterlockAPI
import InterlockClient
import JSON
import Testing

@testable import InterlockCheck
@testable import InterlockReports
@testable import ToolFixtures

@Suite("Plans with machines of unknown or differently named GPUs")
struct CheckUnreadTests {
    static func change(
        _ address: String, _ after: JSONValue, before: JSONValue = .null, action: String = "create"
    ) -> JSONValue {
        let parts = address.split { $0 == "." || $0 == "[" }.map(String.init)
        return [
            "address": .string(address), "mode": "managed", "type": .string(parts[0]), "name": .string(parts[1]),
            "provider_name": "p", "change": ["actions": [.string(action)], "before": before, "after": after],
        ]
    }

    static func plan(_ changes: [JSONValue], name: String = "plan.json") -> PlanInput {
        let plan: JSONValue = ["format_version": "1.2", "planned_values": [:], "resource_changes": .array(changes)]
        return PlanInput(SourceText(name: name, bytes: Array(plan.text().utf8)))
    }

    static func policy(_ spec: String) -> String {
        "apiVersion: interlock.dev/v1alpha1\nkind: GuardPolicy\nmetadata: {name: own}\nspec: \(spec)\n"
    }

    private static let approvals = "approvals: [{name: a, when: plan.impact == 'Destructive', from: {groups: [a]}}]"

    @Test("a machine that may have GPUs warns, or denies with --fail-on-unread, in every format")
    func unread() throws {
        let plan = Self.plan([Self.change("linode_instance.web", ["type": "g6-standard-2"])])
        let policies = [Self.policy("{bounds: {gpuClasses: {deny: ['*']}}, \(Self.approvals)}")]
        let report = CheckTerraformTests.report(plan, policies: policies)
        #expect(report.exitCode == nil)
        let finding = try #require(report.findings.first { $0.rule == "check/unread" })
        #expect(finding.level == .warning && finding.subject == "linode_instance.web")
        let strict = CheckFixture.settings { $0.failsOnUnread = true }
        let failed = CheckTerraformTests.report(plan, policies: policies, settings: strict)
        #expect(failed.exitCode == .denied)
        #expect(
            JUnitDocument.text(failed).contains("<failure type=\"check/unread\" message=\"linode_instance.web: whether")
        )
        let results = SARIFDocument.json(failed)["runs"]?[0]?["results"]?.arrayValue ?? []
        #expect(results.contains { $0["ruleId"] == "check/unread" && $0["level"] == "error" })
    }

    @Test(
        "a machine has the GPU class of the price list, or else that of the policies",
        arguments: [
            ("{bounds: {gpuClasses: {deny: [nvidia-l40s-48gb]}}}", "", true),
            ("{bounds: {gpuClasses: {deny: [nvidia-l40s]}}}", "", true),
            ("{bounds: {gpuClasses: {deny: [inhouse-vision]}}}", "inhouse-vision", true),
            ("{bounds: {gpuClasses: {deny: [nvidia-l4*]}}}", "inhouse-vision", false),
            ("{rules: {validations: [{name: a, expression: \"object.spec.gpuClass != 'nvidia-l40s'\"}]}}", "", true),
            (
                "{rules: {validations: [{name: a, expression: \"object.spec.gpuClass != 'nvidia-l40s-48gb'\"}]}}", "",
                true
            ),
            ("{bounds: {gpuClasses: {allow: [nvidia-l40s]}}}", "", false),
        ])
    func names(spec: String, listed: String, isDenied: Bool) {
        let book = """
            apiVersion: interlock.dev/v1alpha1
            kind: PriceBook
            metadata: {name: list}
            spec:
              currency: USD
              prices: [{instanceType: g6e.xlarge, hourly: "2"}]
              instanceTypes: [{name: g6e.xlarge, gpuClass: \(listed), gpus: 1}]
            """
        let plan = Self.plan([Self.change("aws_instance.eye", ["instance_type": "g6e.xlarge"])])
        let policies = [Self.policy(spec), CheckTerraformTests.approvals] + (listed.isEmpty ? [] : [book])
        let report = CheckTerraformTests.report(plan, policies: policies)
        #expect(report.findings.contains { $0.level == .denied } == isDenied, "\(report.findings)")
    }

    @Test(
        "a price for a GPU class applies to the machines of a plan, with each of its names",
        arguments: ["nvidia-l4-24gb", "nvidia-l4"])
    func prices(gpuClass: String) {
        let book = """
            apiVersion: interlock.dev/v1alpha1
            kind: PriceBook
            metadata: {name: list}
            spec: {currency: USD, prices: [{gpuClass: \(gpuClass), hourly: "1.2"}]}
            """
        let plan = Self.plan([Self.change("aws_instance.eye", ["instance_type": "g6.12xlarge"])])
        let report = CheckTerraformTests.report(plan, policies: [book, CheckTerraformTests.approvals])
        #expect(!report.findings.contains { $0.rule == "baseline/price" }, "\(report.findings)")
        #expect(report.changes.first?.plan?.cost?.hourlyAfter.description == "4.80")
    }

    @Test(
        "the machines of one resource count together, with count and with for_each", arguments: ["[0]", "[\"a.b\"]"])
    func count(key: String) throws {
        let type: JSONValue = ["machine_type": "a2-highgpu-1g", "zone": "europe-west4-a"]
        var changes = [Self.change("google_compute_instance.node\(key)", type, before: type, action: "no-op")]
        for index in 1...5 { changes.append(Self.change("google_compute_instance.node[\(index)]", type)) }
        let bounds = [("maxNodesPerPool", "5"), ("maxScaleStep", "4"), ("maxScaleFactor", "\"3\"")]
        for (name, limit) in bounds {
            let policy = Self.policy("{match: {kinds: [GPUNodePool]}, bounds: {\(name): \(limit)}, \(Self.approvals)}")
            let report = CheckTerraformTests.report(Self.plan(changes), policies: [policy])
            let denials = report.findings.filter { $0.level == .denied }
            #expect(denials.map(\.rule) == ["own/\(name)"], "\(report.findings)")
            #expect(denials.first?.subject == "google_compute_instance.node")
            #expect(denials.first?.message.contains("GPUNodePool google_compute_instance.node ") == true)
            let fewer = CheckTerraformTests.report(Self.plan(Array(changes.prefix(3))), policies: [policy])
            #expect(!fewer.findings.contains { $0.level == .denied }, "\(fewer.findings)")
        }
    }

    @Test("a lower minimum adds no nodes, and a higher one may")
    func minimum() {
        func values(_ least: Int64) -> JSONValue {
            [
                "vm_size": "Standard_NC24ads_A100_v4", "node_count": 2, "min_count": .integer(least), "max_count": 4,
                "auto_scaling_enabled": true, "kubernetes_cluster_id": "/elsewhere",
            ]
        }
        func isDenied(_ old: Int64, _ new: Int64) -> Bool {
            let change = Self.change(
                "azurerm_kubernetes_cluster_node_pool.gpu", values(new), before: values(old), action: "update")
            let policy = Self.policy("{bounds: {regions: {allow: [westeurope]}}}")
            return CheckTerraformTests.report(Self.plan([change]), policies: [policy]).exitCode == .denied
        }
        #expect(!isDenied(2, 0))
        #expect(isDenied(0, 4))
    }

    @Test("every format names the resource once, and every result of SARIF has a location")
    func reports() throws {
        let plan = Self.plan(
            [Self.change("aws_instance.far", ["instance_type": "g5.xlarge", "availability_zone": "us-east-1a"])],
            name: UserFile.standardInput)
        let policy = Self.policy("{bounds: {regions: {allow: ['eu-*']}}}")
        let report = CheckTerraformTests.report(plan, policies: [policy])
        let message = "aws_instance.far: us-east-1 is not allowed by regions of policy own"
        let terminal = Terminal(isColoured: false, isInteractive: false) { _ in }
        #expect(CheckText(terminal: terminal, texts: []).lines(of: report).contains { $0.contains(" \(message)") })
        let junit = JUnitDocument.text(report)
        #expect(junit.contains("message=\"\(message)") && junit.contains("error: \(message)"))
        let run = try #require(SARIFDocument.json(report)["runs"]?[0])
        let results = run["results"]?.arrayValue ?? []
        #expect(results.contains { $0[path: "message", "text"]?.stringValue?.hasPrefix(message) == true })
        for result in results {
            let place = result["locations"]?[0]?["physicalLocation"]
            #expect(place?[path: "artifactLocation", "uri"]?.stringValue?.isEmpty == false)
            #expect(place?[path: "region", "startLine"]?.integerValue != nil)
        }
        // Findings about no file are in the notifications.
        let remarks = run["invocations"]?[0]?["toolExecutionNotifications"]?.arrayValue ?? []
        #expect(remarks.contains { $0[path: "descriptor", "id"] == "check/prices" })
    }
}
