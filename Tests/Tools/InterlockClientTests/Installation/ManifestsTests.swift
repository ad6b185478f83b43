import JSON
import KubeCore
import Testing

@testable import InterlockClient

@Suite("What install prints")
struct ManifestsTests {
    @Test("kinds and namespaces come first, and the deployment after the account that it runs as")
    func order() throws {
        let kinds = try Manifests.all().map { $0["kind"]?.stringValue ?? "" }
        #expect(kinds.prefix(6).allSatisfy { $0 == "CustomResourceDefinition" })
        #expect(kinds.dropFirst(8).first == "Namespace")
        #expect(kinds.last == "Deployment")
        #expect(kinds.contains("ServiceAccount"))
        #expect(kinds.contains("ClusterRoleBinding"))
    }

    @Test("every carried manifest is of a kind that install can apply")
    func known() throws {
        let objects = try Manifests.all()
        #expect(!objects.isEmpty)
        for object in objects {
            let kind = try ManifestKind.kind(of: object)
            #expect(kind.kind == object["kind"]?.stringValue)
            #expect(kind.apiVersion == object["apiVersion"]?.stringValue)
        }
    }

    @Test("the admission policies are after the kinds and before the controller, which needs them")
    func policies() throws {
        let groups = try Manifests.all().map {
            $0["apiVersion"]?.stringValue?.hasPrefix("admissionregistration") == true
        }
        #expect(groups.count { $0 } == 52)
        #expect(Array(groups.suffix(23).prefix(22)) == Array(repeating: true, count: 22))
        #expect(try Manifests.admissionVariants().map(\.count) == [52, 48])
    }

    @Test("other groups of agents are in the admission policies and in the controller's arguments")
    func agentGroups() throws {
        let objects = try Manifests.all(agentGroups: ["bots", "system:serviceaccounts:agents"], mutation: false)
        let container = objects.last?[path: "spec", "template", "spec", "containers"]?[0]
        let arguments = (container?["args"]?.arrayValue ?? []).compactMap(\.stringValue)
        #expect(arguments.first == "controller")
        #expect(arguments.suffix(2) == ["--agent-group=bots", "--agent-group=system:serviceaccounts:agents"])
        #expect(container?["image"] != nil)
        let text = Manifests.file(of: objects)
        #expect(text.contains("g in ['bots', 'system:serviceaccounts:agents']"))
        #expect(!text.contains("'ai-agents'"))
        #expect(!text.contains("kind: MutatingAdmissionPolicy"))
    }

    @Test("by default, the deployment is as shipped")
    func standardGroups() throws {
        let container = try Manifests.all().last?[path: "spec", "template", "spec", "containers"]?[0]
        #expect(container?["args"]?.arrayValue?.contains { $0.stringValue?.contains("agent-group") == true } == false)
    }
}
