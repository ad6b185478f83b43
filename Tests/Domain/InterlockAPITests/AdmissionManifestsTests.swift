import Foundation
import InterlockAPI
import JSON
import RepositoryRoot
import Testing
import YAML

@Suite("Admission policies for one cluster")
struct AdmissionManifestsTests {
    private static func shipped() throws -> [JSONValue] {
        try ["validating", "mutating"].flatMap { folder in
            let path = repositoryRoot.appendingPathComponent("manifests/admission/\(folder)")
            return try FileManager.default.contentsOfDirectory(atPath: path.path).sorted()
                .flatMap { file in
                    let text = try String(contentsOf: path.appendingPathComponent(file), encoding: .utf8)
                    return try YAMLParser.documents(in: text, source: file).map(\.value)
                }
        }
    }

    private func texts(_ value: JSONValue) -> [String] {
        switch value {
        case .string(let text): [text]
        case .array(let elements): elements.flatMap(texts)
        case .object(let members): members.flatMap { texts($0.value) }
        default: []
        }
    }

    @Test("where nothing is said they are as they are shipped")
    func unchanged() throws {
        let shipped = try Self.shipped().filter(AdmissionManifests.isPart)
        #expect(AdmissionManifests(try Self.shipped()).rendered() == shipped)
    }

    @Test("every policy has a binding of its name that denies, and fails closed")
    func bound() throws {
        let rendered = AdmissionManifests(try Self.shipped()).rendered()
        let policies = rendered.filter { $0["kind"]?.stringValue?.hasSuffix("Policy") == true }
        #expect(policies.count == 26)
        for policy in policies {
            let name = policy[path: "metadata", "name"]
            // That one protects nothing, and must not block every namespace when the definition of pools is missing.
            #expect(policy[path: "spec", "failurePolicy"] == (name == "interlock-namespaces" ? "Ignore" : "Fail"))
            let binding = rendered.first {
                $0["kind"]?.stringValue == (policy["kind"]?.stringValue ?? "") + "Binding"
                    && $0[path: "spec", "policyName"] == name
            }
            #expect(binding != nil)
            if policy["kind"] == "ValidatingAdmissionPolicy" {
                #expect(binding?[path: "spec", "validationActions"] == ["Deny"])
            }
        }
    }

    @Test("groups and the controller's user are written as texts of CEL, wherever they stand")
    func rendered() throws {
        let rendered = AdmissionManifests(try Self.shipped()).rendered(
            agentGroups: ["bots", "it's \\ \n"], controllerUser: "system:serviceaccount:guard:il'k")
        let texts = rendered.flatMap(texts)
        #expect(!texts.contains { $0.contains("'ai-agents'") || $0.contains("interlock-system") })
        #expect(texts.count { $0.contains(#"['bots', 'it\'s \\ \n']"#) } == 8)
        #expect(texts.count { $0.contains(#"'system:serviceaccount:guard:il\'k'"#) } == 13)
        #expect(texts.contains("guard"))
        #expect(texts.contains("agents may not write in the namespace guard"))
    }

    @Test("a controller that is no service account leaves the namespace as it is")
    func otherUser() throws {
        let texts = AdmissionManifests(try Self.shipped()).rendered(controllerUser: "interlock").flatMap(texts)
        #expect(texts.contains("interlock-system"))
        #expect(texts.contains { $0.contains("request.userInfo.username != 'interlock'") })
    }

    @Test("without mutation only the validating policies are left, the same as with it")
    func withoutMutation() throws {
        let manifests = AdmissionManifests(try Self.shipped())
        let without = manifests.rendered(mutation: false)
        #expect(without.count == 48)
        #expect(without == manifests.rendered().filter { $0["kind"]?.stringValue?.hasPrefix("Validating") == true })
    }

    @Test("with no group of agents nobody is one")
    func nobody() throws {
        let texts = AdmissionManifests(try Self.shipped()).rendered(agentGroups: []).flatMap(texts)
        #expect(texts.count { $0.contains("exists(g, g in [])") } == 8)
    }
}
