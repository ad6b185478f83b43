import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Summaries

/// Reads an installation for `doctor`. What the objects mean is decided in the `Diagnosis` files.
package struct Doctor: Sendable {
    package let session: ClusterSession

    package init(session: ClusterSession) {
        self.session = session
    }

    /// - Parameter progress: is called with the name of each check before it.
    package func findings(progress: (String) -> Void) async throws -> [DoctorFinding] {
        var all: [DoctorFinding] = []
        func check(_ name: String, _ body: () async throws -> [DoctorFinding]) async throws {
            progress(name)
            var found: [DoctorFinding]
            do {
                found = try await body()
            } catch let error as APIError where error.status != nil && !error.isUnauthorized {
                let remedy = error.isForbidden ? "run it as a cluster admin" : "try again"
                found = [DoctorFinding(state: .unknown, message: "\(error)", remedy: remedy)]
            }
            for index in found.indices { found[index].check = name }
            all += found
        }
        try await check("kubernetes") { [Diagnosis.kubernetes(try await session.client.raw("GET", "/version"))] }
        try await check("definitions") { [Diagnosis.definitions(try await definitions())] }
        // Without its kinds, every other check would say the same.
        if all.last?.state == .problem { return all }
        let namespace = try await session.namespaceOfController()
        try await check("controller") { try await controller(in: namespace) }
        var report: ControllerReport?
        try await check("leader") {
            let lease = try await session.find(.lease, namespace: namespace, name: "interlock-controller")
            report = Diagnosis.report(in: lease, now: .systemNow())
            return Diagnosis.work(ofLeader: lease, in: namespace, now: .systemNow())
                + (report?.stuck { [.caches, .restore].contains($0.part) } ?? []).map(DoctorFinding.init)
        }
        var tasks: TaskStorage?
        try await check("stuck") {
            let found = try await readWork(at: .systemNow())
            tasks = found.tasks
            return Diagnosis.stuck(found.stuck.items)
        }
        try await check("admission") { [try await admission(in: namespace)] }
        try await check("webhook") {
            try await webhook(in: namespace, pools: try await list(GPUNodePool.kind), report: report)
        }
        var roles: RoleDiagnosis?
        try await check("roles") {
            let bindings = try await list(ManifestKind.roleBinding) + list(ManifestKind.clusterRoleBinding)
            roles = RoleDiagnosis(bindings: bindings, agentGroups: try await session.agentGroups(in: namespace))
            return roles?.findings ?? []
        }
        if let roles { try await check("writes") { try await writes(roles) } }
        try await check("people") {
            Diagnosis.people(
                caller: try await session.caller().user, approvers: roles?.approvingUsers ?? [],
                gitVersion: try await session.client.raw("GET", "/version")["gitVersion"]?.stringValue ?? "")
        }
        try await check("policies") { Diagnosis.policies(try await list(GuardPolicy.kind)) }
        try await check("prices") { Diagnosis.prices(try await list(PriceBook.kind)) }
        try await check("editors") { try await policyEditors() }
        try await check("providers") { try await providers() }
        try await check("journal") {
            Diagnosis.journal(report, of: try await session.controllerDeployment(in: namespace), now: .systemNow())
        }
        try await check("storage") {
            let policies = try await list(GuardPolicy.kind)
            return [
                tasks.map { Diagnosis.taskStorage($0, policies: policies) },
                report?.journal?.volume.map(Diagnosis.journalStorage),
            ].compactMap(\.self)
        }
        return all
    }

    private func readWork(at now: Timestamp) async throws -> (stuck: StuckList, tasks: TaskStorage) {
        var found = (stuck: try await session.stuckList(at: now), tasks: TaskStorage())
        found.stuck.add(try await session.workloadList().leases)
        for kind in PendingList.kinds {
            found = try await session.reduce(kind, in: [""], into: found) { found, item in
                found.stuck.add(ListedObject(item, kind: kind))
                if kind == AgentTask.kind { found.tasks.add(item, at: now) }
            }
        }
        return found
    }

    private func list(_ kind: ResourceKind, in namespace: String = "", labelled: String? = nil) async throws
        -> [JSONValue]
    {
        let options = ListOptions(labelSelector: labelled, limit: 500, dropsManagedFields: true)
        return try await session.client.listAll(kind, namespace: namespace, options: options).objects
    }

    private func definitions() async throws -> [(shipped: JSONValue, installed: JSONValue?)] {
        var pairs: [(shipped: JSONValue, installed: JSONValue?)] = []
        for shipped in CustomResourceDefinition.all {
            let name = shipped[path: "metadata", "name"]?.stringValue ?? ""
            pairs.append((shipped, try await session.find(.customResourceDefinition, namespace: nil, name: name)))
        }
        return pairs
    }

    private func controller(in namespace: String) async throws -> [DoctorFinding] {
        return Diagnosis.controller(
            try await session.controllerDeployment(in: namespace), in: namespace,
            pods: try await list(.pod, in: namespace, labelled: "app.kubernetes.io/name=interlock"))
    }

    private func admission(in namespace: String) async throws -> DoctorFinding {
        let expected = try Manifests.expectedAdmission(
            agentGroups: try await session.agentGroups(in: namespace), namespace: namespace)
        guard let problem = await expected.problem(in: namespace, at: APIClusterClient(session.client)) else {
            return .ok("the admission policies are in force, so approvals count")
        }
        return .problem(
            "approvals do not count: \(problem)",
            remedy: "reinstall with the controller's version and agent groups, and wait until it is ready")
    }

    private func writes(_ roles: RoleDiagnosis) async throws -> [DoctorFinding] {
        let configuration = try await session.find(WriteWebhook.kind, namespace: nil, name: WriteWebhook.name)
        let agents: [JSONValue] = try await list(AgentConfig.kind)
        let users = agents.flatMap { $0[path: "spec", "users"]?.arrayValue ?? [] }
        let grants = roles.agentGrants(
            roles: try await list(ManifestKind.role) + list(ManifestKind.clusterRole),
            users: users.compactMap(\.stringValue))
        let answer =
            configuration == nil ? nil : try await probeWrites(as: roles.agentGroups.first ?? "")
        let gaps: [DoctorFinding] = Diagnosis.gaps(
            in: WebhookCoverage(configuration), namespaces: try await list(.namespace), grants: grants, agents: agents)
        let findings = Diagnosis.writes(configuration, groups: roles.agentGroups, grants: grants, answer: answer)
        return findings.filter { $0.state != .ok || !gaps.contains { $0.state == .problem } } + gaps
    }

    private func providers() async throws -> [DoctorFinding] {
        var installed: Set<String> = []
        for name in Diagnosis.providerNeeds.map(\.definition)
        where try await session.find(.customResourceDefinition, namespace: nil, name: name) != nil {
            installed.insert(name)
        }
        return Diagnosis.providers(definitions: installed, pools: try await list(GPUNodePool.kind))
    }
}
