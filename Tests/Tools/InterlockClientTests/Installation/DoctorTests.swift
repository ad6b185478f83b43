import Cryptography
import DevCluster
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing
import Text

@testable import InterlockClient

@Suite("interlock doctor", .timeLimit(.minutes(5)))
struct DoctorTests {
    @Test("it says that nothing is installed, and then that no controller leads")
    func cluster() async throws {
        let server = DevCluster()
        let client = TestCluster.client(of: try await server.start(), as: "admin")
        let session = ClusterSession(client: client, namespace: "default")
        let before = try await Doctor(session: session).findings { _ in }
        #expect(before.last?.message == "Interlock is not installed in this cluster")
        try await session.installEmbedded()
        let findings = try await Doctor(session: session).findings { _ in }
        func state(_ check: String) -> DoctorFinding.State? { findings.first { $0.check == check }?.state }
        #expect(state("definitions") == .ok && state("webhook") == .ok && state("prices") == .warning)
        #expect(state("leader") == .problem && state("admission") == .problem)
        #expect(findings.allSatisfy { ($0.state == .ok) == ($0.remedy == nil) })
        await client.shutdown()
        await server.shutdown()
    }

    @Test("it warns if the caller or an approver has a name that others can have")
    func people() {
        let role = "arn:aws:sts::111122223333:assumed-role/platform/"
        let findings = Diagnosis.people(
            caller: role + "me", approvers: ["alice", "masterclient"], gitVersion: "v1.34.3")
        #expect(findings.map(\.state) == [.warning, .warning])
        #expect(findings.first?.message.contains("all sessions of the IAM role platform count as one person") == true)
        #expect(Diagnosis.people(caller: "alice", approvers: ["bob"], gitVersion: "v1.34.3").map(\.state) == [.ok])
    }

    @Test("it warns if nothing keeps the limits of a governed NodePool")
    func limits() {
        let pools: [JSONValue] = [["spec": ["provider": ["nodePool": ["name": "gpu"]]]]]
        let old: JSONValue = ["webhooks": [["name": "stamps.interlock.dev"]]]
        #expect(Diagnosis.limits(of: pools, binding: nil, configuration: old).map(\.state) == [.warning])
        #expect(Diagnosis.limits(of: [], binding: nil, configuration: old).isEmpty)
        #expect(Diagnosis.limits(of: pools, binding: [:], configuration: nil).isEmpty)
    }

    @Test("the webhook that install makes keeps them")
    func shippedLimits() throws {
        let pools: [JSONValue] = [["spec": ["provider": ["nodePool": ["name": "gpu"]]]]]
        let shipped = try WebhookManifests(namespace: "a").configuration
        #expect(Diagnosis.limits(of: pools, binding: nil, configuration: shipped).isEmpty)
    }

    @Test(
        "a missing or expired certificate is a problem, and one that was not renewed in time gets a warning",
        arguments: [(3_650, nil), (200, "warning"), (0, "problem"), (nil, "problem")] as [(Int?, String?)])
    func certificate(days: Int?, state: String?) throws {
        let name = "interlock-webhook-generated"
        let secret = try days.map { days -> JSONValue in
            let made = try ServerCertificates(named: "w", hosts: ["w"], days: days)
            return ["data": ["tls.crt": .string(Base64.encode(made.certificate.utf8))]]
        }
        let fault = Diagnosis.fault(of: .init(in: secret, named: name))
        #expect(fault?.state.rawValue == state)
        #expect((fault?.message.contains(name) == true) == (days == nil))
    }

    @Test("a webhook that does not answer is a problem, whose remedy names the installed port")
    func webhook() {
        let configuration: JSONValue = ["webhooks": [["clientConfig": ["caBundle": "Y2E="]]]]
        #expect(Diagnosis.stamps(configuration, answers: true, timeLeft: nil, port: 9_000).state == .ok)
        let silent = Diagnosis.stamps(configuration, answers: false, timeLeft: nil, port: 9_000)
        #expect(silent.state == .problem && silent.remedy?.contains("port 9000") == true)
    }

    @Test("on GKE it names the IAM roles that can edit policies, until the installation restricts that")
    func policyEditors() {
        let open = Diagnosis.policyEditors(groups: [], gitVersion: "v1.34.1-gke.100", server: "")
        #expect(open.map(\.state) == [.warning] && open[0].message.contains("container.developer"))
        #expect(
            Diagnosis.policyEditors(groups: ["admins"], gitVersion: "v1.34.1-gke.100", server: "").map(\.state) == [.ok]
        )
    }

    private func binding(_ role: String, _ subject: JSONValue, in namespace: String? = "shop") -> JSONValue {
        [
            "metadata": namespace.map { ["namespace": .string($0)] } ?? [:],
            "roleRef": ["kind": "ClusterRole", "name": .string(role)], "subjects": [subject],
        ]
    }

    @Test("a service account with the role of agents has to be an agent, and everybody has to read the rules")
    func roles() {
        let account: JSONValue = ["kind": "ServiceAccount", "namespace": "agents", "name": "bot"]
        let people: JSONValue = ["kind": "Group", "name": "approvers"]
        var bindings = [binding("interlock-agent", account), binding("interlock-approver", people)]
        #expect(
            RoleDiagnosis(bindings: bindings, agentGroups: ["ai-agents"]).findings.compactMap(\.remedy) == [
                "add system:serviceaccounts:agents with interlock install --agent-group, or to agentGroups of the chart",
                "kubectl create clusterrolebinding NAME --clusterrole=interlock-reader --group=approvers",
                "kubectl create clusterrolebinding NAME --clusterrole=interlock-reader --serviceaccount=agents:bot",
            ])
        bindings += [people, ["kind": "Group", "name": "system:serviceaccounts:agents"]].map {
            binding("interlock-reader", $0, in: nil)
        }
        let mended = RoleDiagnosis(bindings: bindings, agentGroups: ["system:serviceaccounts:agents"])
        #expect(mended.findings.map(\.state) == [.ok])
    }

    @Test("a pool whose provider is not installed is a problem")
    func providers() {
        let pool: JSONValue = [
            "metadata": ["namespace": "shop", "name": "h100"], "spec": ["provider": ["karpenter": [:]]],
        ]
        #expect(
            Diagnosis.providers(definitions: ["machinedeployments.cluster.x-k8s.io"], pools: [pool]).map(\.state) == [
                .problem
            ])
        #expect(Diagnosis.providers(definitions: ["nodepools.karpenter.sh"], pools: [pool]).map(\.state) == [.ok])
    }

    @Test("a node group needs the operator of its own cloud")
    func operators() {
        let pool: JSONValue = ["spec": ["provider": ["nodeGroup": ["kind": "ContainerNodePool"]]]]
        func messages(_ definition: String) -> [String] {
            Diagnosis.providers(definitions: [definition], pools: [pool]).map(\.message)
        }
        #expect(messages("nodegroups.eks.services.k8s.aws").first?.hasPrefix("Config Connector (GKE) is not") == true)
        #expect(messages("containernodepools.container.cnrm.cloud.google.com") == ["installed: Config Connector (GKE)"])
    }
}
