import JSON
import Testing
import YAML

@testable import InterlockCheck
@testable import InterlockClient
@testable import ToolFixtures

@Suite("Objects that are mistyped, or that no cluster takes")
struct ObjectIdentityTests {
    @Test(
        "a mistyped object of Interlock is an error with the correction, also in a folder",
        arguments: [
            ("kind: GuardPolicy\n", "apiVersion: is required; GuardPolicy has interlock.dev/v1alpha1"),
            ("kind: pricebook\n", "apiVersion: is required; PriceBook has interlock.dev/v1alpha1"),
            ("apiversion: interlock.dev/v1alpha1\nkind: GuardPolicy\n", "apiversion: must be written apiVersion"),
            ("apiVersion: interlock.dev/v1alpha1\nKind: GuardPolicy\n", "Kind: must be written kind"),
            (
                "apiVersion: Interlock.dev/v1alpha1\nkind: GuardPolicy\n",
                "apiVersion: \"Interlock.dev/v1alpha1\" is mistyped; GuardPolicy has interlock.dev/v1alpha1"
            ),
            ("apiVersion: interlok.dev/v1alpha1\nkind: PriceBook\n", "PriceBook has interlock.dev/v1alpha1"),
            ("apiVersion: interlock.com/v1\nkind: GPUNodePool\n", "GPUNodePool has interlock.dev/v1alpha1"),
            ("apiVersion: policy.interlock.k8s.io/v1alpha1\nkind: GuardPolicy\n", "is mistyped"),
            ("apiVersion: v1\nkind: GuardPolicy\n", "\"v1\" is mistyped; GuardPolicy has interlock.dev/v1alpha1"),
            ("apiVersion: interlock.dev/v1alpha1\n", "kind: is required"),
            ("apiVersion: interlock.dev/v1alpha1\nkind: GaurdPolicy\n", "GaurdPolicy is not known"),
            ("kind: Namespace\n", "apiVersion: is required; Namespace has v1"),
            ("apiVersion: V1\nkind: Namespace\n", "\"V1\" is mistyped; Namespace has v1"),
            ("apiVersion: v1\nkind: NameSpace\n", "kind: \"NameSpace\" must be written Namespace"),
        ])
    func mistyped(head: String, words: String) {
        let text = CheckFixture.text(head + "metadata: {name: a}\n", isNamed: false)
        let findings = CheckInput(subjects: [text]).report(CheckFixture.settings()).findings
        #expect(findings.contains { $0.level == .invalid && $0.message.contains(words) }, "\(findings)")
    }

    @Test(
        "objects of other products are skipped",
        arguments: [
            "apiVersion: policies.example.com/v1\nkind: GuardPolicy\n", "apiVersion: v1beta1\nkind: AgentConfig\n",
            "apiVersion: apps/v1\nkind: Deployment\n", "replicas: 3\nkind: big\n", "apiVersion: v2\nname: chart\n",
        ])
    func others(head: String) {
        let text = CheckFixture.text(head + "metadata: {name: a}\n", isNamed: false)
        let findings = CheckInput(subjects: [text]).report(CheckFixture.settings()).findings
        #expect(!findings.contains { $0.level == .invalid }, "\(findings)")
    }

    @Test("a policy in a list applies, with any name of the list's kind")
    func lists() {
        let item = "- {apiVersion: interlock.dev/v1alpha1, kind: GuardPolicy, metadata: {name: a}, spec: {}}\n"
        for head in ["apiVersion: v1\nkind: List\n", "apiVersion: v1\nkind: list\n", ""] {
            var set = ManifestSet(defaultNamespace: "default")
            set.add([CheckFixture.text(head + "items:\n" + item)], for: .policies)
            #expect(set.policies.count == 1, "\(set.findings)")
        }
    }

    @Test(
        "metadata that the API server rejects is an error with its line",
        arguments: [
            ("{name: L4_Pool}", "metadata.name: Invalid value: \"L4_Pool\""),
            ("{name: l4, namespace: dev.eu}", "metadata.namespace: Invalid value: \"dev.eu\""),
            ("{name: l4, labels: {team: a b}}", "metadata.labels.team: Invalid value: \"a b\""),
            ("{name: l4, annotations: {a/b/c: d}}", "metadata.annotations: Invalid value: \"a/b/c\""),
        ])
    func metadata(text: String, words: String) {
        let pool = CheckFixture.pool().replacing("{name: pool, namespace: dev}", with: text)
        let findings = CheckFixture.input([pool]).report(CheckFixture.settings()).findings
        #expect(
            findings.contains { $0.level == .invalid && $0.message.contains(words) && $0.place.line == 3 },
            "\(findings)")
    }

    @Test("plan reads lists, and skips objects that Interlock does not guard")
    func planned() throws {
        let pool = CheckFixture.pool("listed").split(separator: "\n").map { "  \($0)" }.joined(separator: "\n")
        let text = CheckFixture.namespaces + "---\napiVersion: v1\nkind: List\nitems:\n-" + pool.dropFirst(1) + "\n"
        let file = try PlanFiles([CheckFixture.text(text, name: "f.yaml")])
        #expect(file.objects.map(\.name) == ["listed"])
        #expect(file.objects.first?.place.description == "f.yaml:14:20")
        #expect(file.notes == ["f.yaml: note: 2 objects skipped because Interlock does not govern them: Namespace"])
        let error = #expect(throws: ClientError.self) {
            try PlanFiles([CheckFixture.text("kind: GPUNodePool\nmetadata: {name: a}\n", name: "f.yaml")])
        }
        #expect(
            error?.message == "f.yaml:1:1: apiVersion: is required; GPUNodePool has interlock.dev/v1alpha1")
    }
}
