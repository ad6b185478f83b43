import CEL
import Foundation
import JSON
import KubeCEL
import KubeCore
import RepositoryRoot
import Testing
import YAML

@testable import DevCluster

/// The oldest supported Kubernetes accepts every expression in `manifests/`.
///
/// An API server rejects a policy that it cannot compile, and without the policies Interlock trusts no approval.
struct OldestKubernetesTests {
    private static let base = Environment.kubernetes(writtenTo: .oldestSupported)

    private static func documents(_ path: String) throws -> [JSONValue] {
        let text = try String(contentsOf: repositoryRoot.appendingPathComponent(path), encoding: .utf8)
        return try YAMLParser.documents(in: text, source: path).map(\.value)
    }

    @Test("it compiles the admission policies", arguments: ["validating", "mutating"])
    func policies(folder: String) throws {
        let path = "manifests/admission/\(folder)"
        let files = try FileManager.default.contentsOfDirectory(
            atPath: repositoryRoot.appendingPathComponent(path).path)
        let policies = try files.filter { $0.hasSuffix(".yaml") }.flatMap { try Self.documents("\(path)/\($0)") }
            .filter { $0["kind"]?.stringValue?.hasSuffix("AdmissionPolicy") == true }
        try #require(!policies.isEmpty)
        for policy in policies {
            for error in PolicyProgram(policy, base: Self.base).errors {
                Issue.record("\(policy.metadataText("name")) \(error.field): \(error.expression.error)")
            }
        }
    }

    @Test("it compiles the rules of the definitions")
    func definitions() throws {
        let definitions = try Self.documents("manifests/crds/interlock.dev.yaml")
        try #require(!definitions.isEmpty)
        for definition in definitions {
            for version in DefinitionRules.versions(of: definition) {
                let text = try #require(version[path: "schema", "openAPIV3Schema"])
                let schema = try #require(StructuralSchema.parse(text).schema)
                var causes: [Status.Cause] = []
                let tree = RuleTree.compile(root: schema, base: Self.base, &causes)
                #expect(causes.map { "\($0.field): \($0.message)" } == [])
                #expect(
                    tree != nil
                        || ["spendledgers", "verdictrecords"].contains(where: definition.metadataText("name").hasPrefix)
                )
            }
        }
    }

    @Test("the manual names this version")
    func manual() throws {
        let statement = "Kubernetes \(KubernetesVersion.oldestSupported) or later"
        let isNamed = try Manual.lines().contains { $0.contains(statement) }
        #expect(isNamed, "no page says \(statement)")
    }
}
