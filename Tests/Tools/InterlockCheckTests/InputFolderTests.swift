import Foundation
import Testing

@testable import InterlockCheck
@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures

@Suite("Folders of policies: every file is read, or named in a note")
struct InputFolderTests {
    private static let policy = CheckFixture.noA100.replacing(
        "  match: {namespaceSelector: {matchLabels: {env: nonprod}}}\n", with: "")

    /// The check of an A100 pool with these files, by their names. The folder `policies` is used for --policy.
    private func report(_ files: [String: String], links: [String: String] = [:]) throws -> CheckReport {
        let folder = FileManager.default.temporaryDirectory.appending(path: "interlock-folder-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: folder) }
        for (name, text) in files {
            let file = folder.appending(path: name)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(text.utf8).write(to: file)
        }
        for (name, target) in links {
            try FileManager.default.createSymbolicLink(
                atPath: folder.appending(path: name).path, withDestinationPath: target)
        }
        let pool = folder.appending(path: "pool.txt").path
        try Data(CheckFixture.pool(gpuClass: "nvidia-a100-40gb", replicas: 1).utf8).write(to: URL(filePath: pool))
        return try CheckInput(files: [pool], policies: [folder.appending(path: "policies").path], plans: [])
            .report(CheckFixture.settings())
    }

    private static let other = """
        apiVersion: interlock.dev/v1alpha1
        kind: GuardPolicy
        metadata: {name: other}
        spec: {bounds: {regions: {deny: [mars]}}}

        """

    @Test(
        "a policy applies with any letter case of its file's ending, any encoding and any line ends",
        arguments: ["A100.YAML", "a100.Yml", "deep/er/a100.yaml", "a100.test.yaml"])
    func names(_ name: String) throws {
        for text in [Self.policy, "\u{FEFF}" + Self.policy.replacing("\n", with: "\r\n")] {
            let report = try report(["policies/\(name)": text, "policies/other.yaml": Self.other])
            #expect(report.exitCode == .denied, "\(report.findings)")
        }
    }

    @Test("test cases of policies are no manifests")
    func cases() throws {
        let report = try report([
            "policies/a.test.yaml": "policy: a.yaml\ncases: []\n", "policies/a.yaml": Self.policy,
        ])
        #expect(report.exitCode == .denied)
        #expect(!report.findings.contains { $0.rule == "manifest/left-out" })
    }

    @Test("a file named Kustomization is read, although it has no extension")
    func kustomization() throws {
        let report = try report(["policies/other.yaml": Self.other, "policies/a/Kustomization": "resources: []"])
        #expect(!report.findings.contains { $0.rule == "manifest/left-out" })
    }

    @Test("files that are not read are in a note with the reason, possible policies first")
    func leftOut() throws {
        let report = try report(
            [
                "policies/other.yaml": Self.other, "policies/a100.yaml.txt": Self.policy, "policies/README.md": "Rules",
                "policies/.a100.yaml": Self.policy, "policies/.gitignore": "", "shared/a100.yaml": Self.policy,
            ], links: ["policies/more": "../shared"])
        let notes = report.findings.filter { $0.rule == "manifest/left-out" }
        #expect(notes.allSatisfy { $0.level == .note && $0.place.source.hasSuffix("/policies") })
        #expect(
            Set(notes.map(\.message)) == [
                "a100.yaml.txt, README.md are not read: only files that end in .yaml, .yml or .json are read",
                ".a100.yaml is not read: hidden files are ignored",
                "more is not read: links to directories are not followed",
            ])
    }

    @Test("a file without a usable object is in a note", arguments: ["", "# later\n", "spec: {bounds: {}}\n"])
    func unused(_ text: String) throws {
        let report = try report(["policies/other.yaml": Self.other, "policies/a100.yaml": text])
        #expect(report.findings.contains { $0.level == .note && $0.place.source.hasSuffix("/a100.yaml") })
    }

    @Test("a broken link to a policy ends the check")
    func brokenLink() throws {
        let error = #expect(throws: ClientError.self) {
            try report(["policies/other.yaml": Self.other], links: ["policies/a100.yaml": "/none/such"])
        }
        #expect(error?.message.contains("a100.yaml: cannot be read") == true)
    }
}
