import InterlockAPI
import JSON
import KubeCore

/// What to install in a cluster. Settings that it leaves open stay as they are installed.
package struct Installation: Sendable {
    package enum Part: Sendable {
        case all
        case definitions
        case webhook
    }

    package let part: Part
    /// Empty for those that are installed, or the default.
    package let agentGroups: [String]
    /// Whether the mutating policy or the webhook writes the names of users into their objects.
    package let hasMutation: Bool
    package let controllerNamespace: String?
    package let image: String?
    /// Whether the controller judges the writes that agents make themselves; nil to leave that as it is installed.
    package var guardsWrites: Bool?

    package init(part: Part, agentGroups: [String], hasMutation: Bool, controllerNamespace: String?, image: String?) {
        self.part = part
        self.agentGroups = agentGroups
        self.hasMutation = hasMutation
        self.controllerNamespace = controllerNamespace
        self.image = image
    }

    /// - Parameters:
    ///   - installed: the Deployment in the cluster, whose settings stay.
    ///   - mutates: whether the cluster serves MutatingAdmissionPolicy.
    package func manifests(
        in namespace: String, installed: ControllerDeployment? = nil, mutates: Bool = true
    ) throws -> [JSONValue] {
        if part == .definitions { return CustomResourceDefinition.all }
        let groups = agentGroups(besides: installed)
        if part == .webhook { return try WebhookManifests(namespace: namespace).all }
        let all = try Manifests.all(agentGroups: groups, mutation: mutates && hasMutation, namespace: namespace)
        return all.map { object in
            guard var deployment = ControllerDeployment(object) else { return object }
            if let installed { deployment.keepSettings(of: installed) }
            deployment.agentGroups = groups
            if let image { deployment.image = image }
            return deployment.object
        }
    }

    /// What `install` prints. With a webhook, it contains a new private key.
    package func printed(in namespace: String) throws -> [JSONValue] {
        guard guardsWrites == true, part != .definitions else { return try manifests(in: namespace) }
        let webhook = try WebhookManifests(namespace: namespace)
        let others = part == .webhook ? webhook.all : try manifests(in: namespace) + [webhook.secret, webhook.service]
        return others + [webhook.writes(of: agentGroups(besides: nil))]
    }

    private func agentGroups(besides installed: ControllerDeployment?) -> [String] {
        agentGroups.isEmpty ? installed?.agentGroups ?? [AdmissionManifests.agentGroup] : agentGroups
    }

    /// - Parameter report: is called with a line for each object.
    /// - Returns: the objects, without those that contain a secret.
    package func apply(with session: ClusterSession, report: (String) -> Void) async throws -> [JSONValue] {
        let plan = try await plan(for: session)
        var awaitsPolicies = false
        for object in plan.objects {
            if awaitsPolicies, !AdmissionManifests.isPart(object) {
                try await session.untilAdmissionHolds(mutation: plan.hasMutatingPolicy)
                awaitsPolicies = false
            }
            report(try await session.install(object))
            awaitsPolicies = awaitsPolicies || AdmissionManifests.isPart(object)
        }
        if awaitsPolicies { try await session.untilAdmissionHolds(mutation: plan.hasMutatingPolicy) }
        try await session.remove(plan.obsolete, report)
        let used = plan.objects.compactMap(ControllerDeployment.init).first?.image
        if let used, image == nil, !ControllerDeployment.isShipped(image: used) {
            report("the image stays \(printable(used)); --image changes it")
        }
        if plan.objects.contains(where: { $0["kind"] == "MutatingWebhookConfiguration" }) {
            report(
                "kubectl can write tasks and pools once the controller runs; \(Invocation.command("doctor")) checks it")
        }
        if plan.objects.contains(where: { $0["kind"] == .string(WriteWebhook.kind.kind) }) {
            report("agents can write only while the controller runs, and only what a GuardPolicy allows or audits")
        }
        return plan.objects.filter { $0["kind"] != "Secret" && $0["kind"] != .string(WriteWebhook.kind.kind) }
    }

    private struct Plan {
        var objects: [JSONValue]
        /// The webhooks that are switched off, or that the mutating policy has replaced.
        var obsolete: [JSONValue] = []

        var hasMutatingPolicy: Bool { objects.contains { $0["kind"] == "MutatingAdmissionPolicy" } }
    }

    private func plan(for session: ClusterSession) async throws -> Plan {
        guard part != .definitions else { return Plan(objects: CustomResourceDefinition.all) }
        let mutates = try await session.servesMutatingPolicies()
        let found = try await session.controllerNamespace()
        let namespace = controllerNamespace ?? found ?? Manifests.defaultNamespace
        if let found, found != namespace, try await session.controllerDeployment(in: found) != nil {
            throw ClientError(
                .conflict,
                "the controller is installed in namespace \(printable(found)); uninstall it first, or use this namespace"
            )
        }
        let guarding = try await session.find(WriteWebhook.kind, namespace: nil, name: WriteWebhook.name)
        let guards = guardsWrites ?? (guarding != nil)
        let installed =
            part == .webhook
            ? try await session.controllerDeployment(in: namespace) : try await deployment(in: namespace, of: session)
        var plan = Plan(
            objects: part == .webhook ? [] : try manifests(in: namespace, installed: installed, mutates: mutates))
        let unused = try WebhookManifests(namespace: namespace)
        if guarding != nil, !guards { plan.obsolete = [unused.writes(of: [])] }
        guard installed?.hasOwnCertificate != true else {
            if part == .webhook {
                throw ClientError(
                    .conflict, "the controller mounts a certificate of your own for its webhook; renew that one")
            }
            guard guardsWrites == true, guarding == nil else { return plan }
            throw ClientError(
                .conflict,
                "the controller mounts a certificate of your own; set guardWrites in the values of the chart instead")
        }
        let stamps = part == .webhook ? !(mutates && guards) : hasMutation && !mutates
        if hasMutation, !stamps { plan.obsolete += guards ? [unused.configuration] : unused.all.reversed() }
        guard stamps || guards else { return plan }
        // Pods that find the Secret at their start need not wait for the kubelet to mount it.
        let webhook = try await webhook(in: namespace, of: session)
        let deployment = plan.objects.firstIndex { ControllerDeployment($0) != nil } ?? plan.objects.endIndex
        plan.objects.insert(contentsOf: [webhook.secret, webhook.service], at: deployment)
        if stamps { plan.objects.append(webhook.configuration) }
        if guards { plan.objects.append(webhook.writes(of: agentGroups(besides: installed), installed: guarding)) }
        return plan
    }

    private func webhook(in namespace: String, of session: ClusterSession) async throws -> WebhookManifests {
        try WebhookManifests(
            namespace: namespace,
            installed: try await session.find(.secret, namespace: namespace, name: WebhookManifests.secretName))
    }

    /// The installed Deployment. Throws if its agent groups would be kept, and the admission policies have others.
    private func deployment(in namespace: String, of session: ClusterSession) async throws -> ControllerDeployment? {
        let installed = try await session.controllerDeployment(in: namespace)
        if agentGroups.isEmpty, let groups = installed?.agentGroups {
            guard try await session.hasAdmissionPolicies(for: groups) else {
                throw ClientError(
                    .conflict,
                    """
                    the Deployment has the agent groups \(printable(groups.joined(separator: ", "))), but the admission policies \
                    do not; name the right groups with --agent-group
                    """)
            }
        }
        return installed
    }
}
