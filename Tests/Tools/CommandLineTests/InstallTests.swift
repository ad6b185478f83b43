import ArgumentParser
import Controllers
import DevCluster
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient
@testable import interlock

@Suite("Installing again, and by several ways")
struct InstallTests {
    private static let deployments = ResourceKind(
        group: "apps", version: "v1", kind: "Deployment", plural: "deployments")

    private func withCluster(_ body: (ClusterSession) async throws -> Void) async throws {
        let server = DevCluster()
        let client = TestCluster.client(of: try await server.start(), as: "admin")
        let result: Swift.Result<Void, any Error>
        do {
            result = .success(try await body(ClusterSession(client: client, namespace: "default")))
        } catch {
            result = .failure(error)
        }
        await client.shutdown()
        await server.shutdown()
        try result.get()
    }

    @discardableResult
    private func install(_ session: ClusterSession, _ arguments: String...) async throws -> [String] {
        var lines: [String] = []
        _ = try await InstallCommand.parse(["--apply"] + arguments).installation.apply(with: session) {
            lines.append($0)
        }
        return lines
    }

    /// As `kubectl apply --server-side` and Helm do it: with a field manager of their own, and without force.
    private func apply(_ objects: [JSONValue], as manager: String, _ session: ClusterSession) async throws {
        for object in objects {
            let kind = try ManifestKind.kind(of: object)
            _ = try await session.client.apply(
                kind, namespace: object[path: "metadata", "namespace"]?.stringValue ?? "",
                name: object.metadataName, object: object, fieldManager: manager)
        }
    }

    private func deployment(_ session: ClusterSession) async throws -> JSONValue {
        try await session.client.get(Self.deployments, namespace: "interlock-system", name: "interlock")
    }

    private func patch(_ patch: JSONValue, as manager: String, _ session: ClusterSession) async throws {
        _ = try await session.client.jsonPatch(
            Self.deployments, namespace: "interlock-system", name: "interlock", patch: patch, fieldManager: manager)
    }

    private func versions(_ session: ClusterSession) async throws -> [String] {
        var versions: [String] = []
        for object in try Manifests.all() {
            let namespace = object[path: "metadata", "namespace"]?.stringValue
            let found = try await session.find(
                try ManifestKind.kind(of: object), namespace: namespace, name: object.metadataName)
            versions.append(
                "\(object.metadataName) \(found?[path: "metadata", "resourceVersion"]?.stringValue ?? "none")")
        }
        return versions
    }

    @Test("kubectl and Helm can apply the same manifests after install, and install after them, without conflicts")
    func anyOrder() async throws {
        try await withCluster { session in
            try await install(session)
            let before = try await versions(session)
            try await apply(try Manifests.all(), as: "kubectl", session)
            try await apply(try Manifests.all(), as: "helm", session)
            let owned = try await versions(session)
            #expect(before != owned, "both own what they applied")
            #expect(try await install(session).allSatisfy { $0.hasSuffix(" applied") })
            #expect(try await versions(session) == owned, "where all is equal, install writes nothing")
        }
    }

    @Test("after an upgrade from an earlier version, kubectl can apply changed policies without conflicts")
    func upgrade() async throws {
        try await withCluster { session in
            let objects = try Manifests.all()
            try await apply(objects, as: "interlock-install", session)
            try await install(session)
            var policy = try #require(objects.first { $0["kind"] == "ValidatingAdmissionPolicy" })
            policy["spec"]?["failurePolicy"] = "Ignore"
            policy["spec"]?["matchConstraints"]?["matchPolicy"] = "Exact"
            try await apply([policy], as: "kubectl", session)
        }
    }

    @Test("image, flags, replicas and resources that a user set stay, and the output names the fields")
    func settings() async throws {
        try await withCluster { session in
            try await install(session, "--agent-group", "bots")
            let container = "/spec/template/spec/containers/0"
            try await patch(
                [
                    [
                        "op": "replace", "path": .string(container + "/image"),
                        "value": "registry.example.com/interlock:1",
                    ],
                    ["op": "add", "path": .string(container + "/args/-"), "value": "--workers=8"],
                    ["op": "replace", "path": .string(container + "/resources/limits/memory"), "value": "4Gi"],
                    ["op": "replace", "path": "/spec/replicas", "value": 3],
                ], as: "kubectl-edit", session)
            let edited = try await deployment(session)
            let lines = try await install(session)
            #expect(try await deployment(session)["spec"] == edited["spec"])
            #expect(lines.last == "keeping the image registry.example.com/interlock:1; use --image to change it")
            let line = try #require(lines.dropLast().last)
            #expect(line.hasPrefix("deployments/interlock applied; kept "))
            #expect(line.hasSuffix(", which other field managers set"))
            #expect(line.contains(".spec.replicas") && line.contains(".resources.limits.memory"))
            let policy = try await session.client.get(
                try ManifestKind.kind(of: [
                    "apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicy",
                ]),
                name: "interlock-agents")
            #expect(policy.text().contains("['bots']"), "the groups of the installation stay, too")

            try await install(session, "--agent-group", "robots", "--image", "registry.example.com/interlock:2")
            let changed = try #require(ControllerDeployment(try await deployment(session)))
            #expect(changed.image == "registry.example.com/interlock:2")
            #expect(changed.agentGroups == ["robots"])
            #expect(changed.arguments.contains("--workers=8"))
            try await install(session)
            #expect(ControllerDeployment(try await deployment(session)) == changed, "options are given once")
        }
    }

    @Test("whoever can change the flags of the Deployment cannot change who is an agent")
    func changedGroups() async throws {
        try await withCluster { session in
            try await install(session, "--agent-group", "bots")
            try await patch(
                [["op": "replace", "path": "/spec/template/spec/containers/0/args", "value": ["controller"]]],
                as: "kubectl-edit", session)
            await #expect(throws: ClientError.self) { try await install(session) }
            try await install(session, "--agent-group", "bots")
            #expect(ControllerDeployment(try await deployment(session))?.agentGroups == ["bots"])
        }
    }

    @Test("settings and the webhook's port stay until a flag changes them")
    func admissionSettings() async throws {
        try await withCluster { session in
            try await install(
                session, "--policy-editor-group", "admins", "--foreign-label", "a", "--webhook-port", "9443")
            try await install(session, "--foreign-label", "")
            #expect(try await session.names(of: .policyEditorGroups) == ["admins"])
            #expect(try await session.names(of: .foreignLabels) == [])
            let container = try await deployment(session)[path: "spec", "template", "spec", "containers"]?[0]
            #expect(container?["ports"]?[1]?["containerPort"] == 9_443 && container?["env"]?[1]?["value"] == "9443")
        }
    }

    @Test(
        "the controller accepts a valid list in a setting, and no other expression",
        arguments: [
            (#"["a"]"#, true), (#"["interlock.dev/pool"]"#, false), ("object.metadata.labels.map(k, k)", false),
        ])
    func settingComparison(expression: String, isAccepted: Bool) throws {
        let shipped = try #require(try Manifests.all().first { AdmissionSetting.foreignLabels.names(in: $0) != nil })
        let state = PolicyComparison.state(of: [[try #require(ExpectedPolicy(shipped))]]) { _ in
            shipped.replacing("[]", with: .string(expression))
        }
        if case .inForce = state { #expect(isAccepted) } else { #expect(!isAccepted) }
    }

    @Test("what others added to an admission policy goes")
    func tampered() async throws {
        try await withCluster { session in
            try await install(session)
            let kind = try ManifestKind.kind(
                of: ["apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicy"])
            let shipped = try await session.client.get(kind, name: "interlock-approvals")["spec"]
            _ = try await session.client.jsonPatch(
                kind, name: "interlock-approvals",
                patch: [
                    [
                        "op": "add", "path": "/spec/matchConditions",
                        "value": [["name": "never", "expression": "false"]],
                    ]
                ],
                fieldManager: "kubectl-edit")
            #expect(try await session.client.get(kind, name: "interlock-approvals")["spec"] != shipped)
            try await install(session)
            #expect(try await session.client.get(kind, name: "interlock-approvals")["spec"] == shipped)
        }
    }

    @Test("a controller in another namespace is found again, and cannot be installed twice")
    func otherNamespace() async throws {
        try await withCluster { session in
            try await session.apply(["apiVersion": "v1", "kind": "Namespace", "metadata": ["name": "guard"]])
            try await install(session, "--controller-namespace", "guard")
            #expect(try await session.find(.namespace, namespace: nil, name: "interlock-system") == nil)
            #expect(try await session.controllerDeployment(in: "guard") != nil)
            let lines = try await install(session)
            #expect(lines.last == "deployments/interlock applied")
            #expect(try await session.controllerNamespace() == "guard")
            await #expect(throws: ClientError.self) {
                try await install(session, "--controller-namespace", "interlock-system")
            }
        }
    }
}

@Suite("The parts of an installation")
struct InstallationPartTests {
    private static func shipped() throws -> ControllerDeployment {
        let deployment = try Manifests.all().compactMap(ControllerDeployment.init).first
        return try #require(deployment)
    }

    @Test("everything for another namespace names that namespace, and the controller expects the same policies")
    func namespace() throws {
        let objects = try Manifests.all(namespace: "guard")
        #expect(
            !Manifests.file(of: objects.filter { $0["kind"] != "CustomResourceDefinition" }).contains(
                "interlock-system"))
        #expect(!objects.contains { $0["kind"] == "Namespace" })
        let policies = objects.filter(AdmissionManifests.isPart)
        #expect(try AgentGroupOptions.parse([]).expectedAdmission(in: "guard").variants.contains(policies))
        #expect(try AgentGroupOptions.parse([]).expectedAdmission().variants.contains(policies) == false)
    }

    @Test("a new image replaces the one of the manifests, but not one with a registry")
    func image() throws {
        var shipped = try Self.shipped()
        var installed = shipped
        installed.image = "interlock:0.0.9"
        let image = shipped.image
        shipped.keepSettings(of: installed)
        #expect(shipped.image == image)
        installed.image = "registry.example.com:5000/interlock@sha256:12"
        shipped.keepSettings(of: installed)
        #expect(shipped.image == installed.image)
    }

    @Test("agent groups are read in both forms of a flag, and other flags keep their order")
    func agentGroups() throws {
        var deployment = try Self.shipped()
        #expect(deployment.agentGroups == [AdmissionManifests.agentGroup])
        deployment.arguments = ["controller", "--agent-group", "a", "--workers=8", "--agent-group=b", "--shards", "2"]
        #expect(deployment.agentGroups == ["a", "b"])
        deployment.agentGroups = ["c"]
        #expect(deployment.arguments == ["controller", "--workers=8", "--shards", "2", "--agent-group=c"])
    }

    @Test(
        "a field is removed by the path that a conflict names",
        arguments: [
            (".a", #"{"m":{"x.y/z":1,"x":2},"l":[{"k":"p","n":1,"v":3},{"k":"q","n":1,"v":4}]}"#),
            (".m.x.y/z", #"{"a":0,"m":{"x":2},"l":[{"k":"p","n":1,"v":3},{"k":"q","n":1,"v":4}]}"#),
            (#".l[k="q",n=1].v"#, #"{"a":0,"m":{"x.y/z":1,"x":2},"l":[{"k":"p","n":1,"v":3},{"k":"q","n":1}]}"#),
            (#".l[k="p",n=1]"#, #"{"a":0,"m":{"x.y/z":1,"x":2},"l":[{"k":"q","n":1,"v":4}]}"#),
            (".none[0]", #"{"a":0,"m":{"x.y/z":1,"x":2},"l":[{"k":"p","n":1,"v":3},{"k":"q","n":1,"v":4}]}"#),
        ])
    func fieldPath(path: String, rest: String) throws {
        let object: JSONValue = [
            "a": 0, "m": ["x.y/z": 1, "x": 2], "l": [["k": "p", "n": 1, "v": 3], ["k": "q", "n": 1, "v": 4]],
        ]
        #expect(object.removing(field: path[...]) == (try JSONValue(parsing: Array(rest.utf8))))
    }

    @Test(
        "the admission policies spell out the defaults of matchConstraints, which server-side apply compares as a whole"
    )
    func defaults() throws {
        for policy in try Manifests.all().filter(AdmissionManifests.isPart) where policy["spec"]?["policyName"] == nil {
            let match = try #require(policy[path: "spec", "matchConstraints"])
            for key in ["matchPolicy", "namespaceSelector", "objectSelector"] {
                #expect(match[key] != nil, "\(policy.metadataName) \(key)")
            }
            #expect(
                match["resourceRules"]?.arrayValue?.allSatisfy { $0["scope"] != nil } == true, "\(policy.metadataName)")
        }
    }
}

extension JSONValue {
    fileprivate var metadataName: String { self[path: "metadata", "name"]?.stringValue ?? "" }
}
