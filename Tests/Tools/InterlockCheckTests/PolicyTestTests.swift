import Foundation
import RepositoryRoot
import Testing

@testable import InterlockCheck
@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures

@Suite("interlock policy")
struct PolicyTestTests {
    static let exampleFiles: [String] = {
        let folder = repositoryRoot.appending(path: "examples").path
        let names = (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
        return names.filter { $0.hasSuffix(".test.yaml") }.sorted().map { "\(folder)/\($0)" }
    }()

    @Test("every case of the examples passes", arguments: exampleFiles)
    func examples(path: String) throws {
        let outcomes = try PolicyTestRun(try PolicyTestFile(try InputFiles.text(of: path))).outcomes()
        #expect(!outcomes.isEmpty)
        for outcome in outcomes { #expect(outcome.failures == [], "\(outcome.place.description) \(outcome.name)") }
    }

    @Test("every policy of the examples has cases")
    func complete() throws {
        let tested = Set(
            try Self.exampleFiles.flatMap { path in
                try PolicyTestFile(try InputFiles.text(of: path)).suite.policy.map {
                    URL(filePath: path).deletingLastPathComponent().appending(path: $0).standardizedFileURL.path
                }
            })
        let folder = repositoryRoot.appending(path: "examples").standardizedFileURL
        let names = try FileManager.default.subpathsOfDirectory(atPath: folder.path)
        var count = 0
        for name in names where name.hasSuffix(".yaml") && !name.hasSuffix(".test.yaml") && !name.hasPrefix("gitops/") {
            let file = folder.appending(path: name)
            guard try String(contentsOf: file, encoding: .utf8).contains("\nkind: GuardPolicy\n") else { continue }
            count += 1
            #expect(tested.contains(file.path), "\(name) has a policy that no *.test.yaml under examples tries")
        }
        #expect(count > 0)
    }

    /// Runs one case against the policy of the fixture.
    private func failures(_ expectation: String, gpuClass: String = "nvidia-a100-40gb") throws -> [String] {
        try withFolder { folder in
            try Data((CheckFixture.noA100 + "---\n" + CheckFixture.namespaces).utf8)
                .write(to: folder.appending(path: "policy.yaml"))
            let suite = """
                policy: policy.yaml
                cases:
                - name: one
                  given:
                    object:
                      kind: GPUNodePool
                      metadata: {name: p, namespace: dev}
                      spec: {gpuClass: \(gpuClass), region: eu, provider: {none: {}}}
                  expect: \(expectation)
                """
            let path = folder.appending(path: "one.test.yaml")
            try Data(suite.utf8).write(to: path)
            let file = try PolicyTestFile(try InputFiles.text(of: path.path))
            return try PolicyTestRun(file).outcomes().flatMap(\.failures)
        }
    }

    private func withFolder<Result>(_ body: (URL) throws -> Result) throws -> Result {
        let folder = FileManager.default.temporaryDirectory.appending(path: "interlock-policy-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        return try body(folder)
    }

    @Test("a case passes only if decision, rule and message are as expected")
    func expectations() throws {
        #expect(try failures("{decision: Deny, rule: no-a100/gpuClasses, message: is denied by}") == [])
        #expect(try failures("{decision: Allow}").first == "expected Allow, got Deny")
        #expect(
            try failures("{decision: Deny, rule: no-a100/regions}").first == "expected a verdict from no-a100/regions")
        #expect(
            try failures("{decision: Deny, message: sunshine}").first == "expected a message that contains \"sunshine\""
        )
        #expect(try failures("{decision: Deny}", gpuClass: "nvidia-l4").first == "expected Deny, got Allow")
    }

    @Test("a case fails for another quorum or another cost")
    func quorumAndCost() throws {
        #expect(try failures("{decision: Deny, quorum: 3}").first?.hasPrefix("expected a quorum of 3, got ") == true)
        #expect(try failures("{decision: Deny, cost: {hourlyDelta: '0.07'}}").isEmpty == false)
        #expect(
            try failures("{decision: Deny, cost: {hourlyDelta: 0.07}}")
                == failures("{decision: Deny, cost: {hourlyDelta: '0.07'}}"))
    }

    @Test("a mistyped expectation never passes for none")
    func mistyped() throws {
        let error = #expect(throws: ClientError.self) { try failures("{decision: Deny, rul: x}") }
        #expect(
            error?.message.contains("one.test.yaml:9:28: cases[0].expect.rul: unknown field") == true,
            "\(error?.message ?? "")")
    }

    @Test("an object that the API server would refuse fails its case")
    func wrongObject() throws {
        #expect(try failures("{decision: Deny}", gpuClass: "3").first?.contains("spec.gpuClass") == true)
    }

    @Test("interlock policy explain shows what a policy matches and denies")
    func words() throws {
        var set = ManifestSet(defaultNamespace: "default")
        set.add([CheckFixture.text(CheckFixture.noA100 + "---\n" + CheckFixture.approvals)], for: .policies)
        let lines = set.policies.compactMap(PolicySummary.init).flatMap(\.lines)
        #expect(
            lines == [
                "GuardPolicy no-a100: enforced",
                "  matches every change of every guarded object in namespaces with env=nonprod",
                "  denies", "  - pools of GPU class nvidia-a100-* (gpuClasses)",
                "  applies the baseline approval to",
                "  - changes of High or Destructive impact that no approval rule covers: someone other than the requester must approve them",
                "GuardPolicy dear: enforced",
                "  matches every change of every guarded object in namespaces with env=prod",
                "  requires approval",
                "  - of 2 people from group platform-approvers, not the requester, where cost.hourlyDelta > 2.0; an approval is valid for 4h (dear)",
                "  applies the baseline approval to",
                "  - changes of High or Destructive impact that no approval rule covers: someone other than the requester must approve them",
            ])
    }

    @Test("interlock policy explain shows signers without a known user")
    func strangers() throws {
        let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"
        let policy = """
            apiVersion: interlock.dev/v1alpha1
            kind: GuardPolicy
            metadata: {name: signed}
            spec:
              approvals:
              - name: people
                when: "true"
                quorum: 2
                from:
                  groups: [approvers]
                  signers:
                  - {principal: alice@example.com, publicKey: \(key)}
                  - {principal: bob@example.com, publicKey: \(key)}
              identities:
              - {person: Bob, users: [bob], principals: [bob@example.com]}
            """
        var set = ManifestSet(defaultNamespace: "default")
        set.add([CheckFixture.text(policy)], for: .policies)
        let lines = set.policies.compactMap(PolicySummary.init).flatMap(\.lines)
        let title = try #require(lines.firstIndex(of: "  counts as two people"))
        #expect(
            lines[(title + 1)...].prefix { $0.hasPrefix("  - ") } == [
                "  - signer alice@example.com and that person's user: list both in one entry of spec.identities"
            ])
    }
}
