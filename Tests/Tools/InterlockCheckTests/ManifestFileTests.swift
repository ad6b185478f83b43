import JSON
import Testing

@testable import InterlockCheck
@testable import InterlockClient
@testable import ToolFixtures

@Suite("Manifest files of commands")
struct ManifestFileTests {
    @Test(
        "errors have the file, line and column",
        arguments: [
            ("a: 1\na: 2\n", "f.yaml:2:1: "), ("", "f.yaml: the file contains no object"),
            ("- 1\n", "f.yaml:1:1: expected an object"),
            ("kind: X\n", "apiVersion: is required"), ("apiVersion: v1\nkind: X\n", "metadata.name: is required"),
            ("apiVersion: v1\n\tkind: X\n", "f.yaml:2:1: "),
        ])
    func wrong(text: String, expected: String) throws {
        let error = #expect(throws: ClientError.self) { try PlanFiles([CheckFixture.text(text, name: "f.yaml")]) }
        #expect(error?.message.contains(expected) == true, "\(error?.message ?? "")")
        #expect(error?.kind == .invalid)
    }

    @Test("several documents are several objects")
    func several() throws {
        let one = "apiVersion: v1\nkind: X\nmetadata: {name: a}\n"
        #expect(try ManifestFile(CheckFixture.text("\(one)---\n\(one)")).objects.count == 2)
    }

    private static func chart(_ hooks: [String]) -> SourceText {
        let objects = hooks.enumerated().map { index, hook in
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: c\(index), annotations: {helm.sh/hook: '\(hook)'}}}\n"
        }
        return CheckFixture.text(objects.joined(separator: "---\n"), name: "chart")
    }

    @Test("submit plans only the hooks that Helm will run, and deletes no hook of the previous release")
    func hooks() throws {
        func names(_ manifests: SubmittedManifests) -> [String] {
            manifests.objects.compactMap { $0[path: "metadata", "name"]?.stringValue }
        }
        let chart = Self.chart([
            "", "pre-install", "post-install, Pre-Upgrade", "post-upgrade", "pre-delete", "post-delete", "test",
            "pre-rollback",
        ])
        let upgrade = try SubmitFiles([chart], previous: [chart])
        #expect(names(upgrade.manifests) == ["c0", "c2", "c3"] && names(upgrade.previous) == ["c0"])
        #expect(upgrade.notes.count == 1)
        #expect(upgrade.notes.first?.contains("helm upgrade does not run these hooks: ConfigMap c1, ") == true)
        #expect(names(try SubmitFiles([chart], previous: nil).manifests) == ["c0", "c1", "c2"])
    }

    @Test(
        "an empty --previous is an error, because the plan would lack the deletions", arguments: ["", "---\n# none\n"])
    func emptyPrevious(text: String) {
        let error = #expect(throws: ClientError.self) {
            try SubmitFiles([Self.chart([""])], previous: [CheckFixture.text(text, name: "previous.yaml")])
        }
        #expect(error?.message.hasPrefix("previous.yaml contains no object") == true)
    }

    @Test("submit skips the other files of a directory, and refuses an object that is defined twice")
    func directory() throws {
        let others = ["replicas: 2\n", "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n"]
        let input = try SubmitFiles(
            [Self.chart([""])] + others.map { CheckFixture.text($0, isNamed: false) }, previous: nil)
        #expect(input.manifests.objects.count == 1 && input.notes.count == 1)
        let error = #expect(throws: ClientError.self) {
            try SubmitFiles([Self.chart([""]), Self.chart([""])], previous: nil)
        }
        #expect(error?.message.contains("ConfigMap c0 is defined twice") == true)
    }
}
