import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers

/// Keeps a task from deleting an object whose labels name a model or an index that an agent uses.
///
/// It relies on nothing that the task says, and reads the agents from the API server, because a cache can lag. Agents of
/// all namespaces count, because a server can be called from any of them.
struct ServerProtection: Sendable {
    let task: AgentTask
    let context: ControllerContext
    let admission: AdmissionService

    private struct User: Sendable {
        let agent: ObjectKey
        let part: ServedPart
    }

    /// A limit on the access reviews for one message.
    private static let maximumReviews: Int = 8

    /// The planned targets of one change, or their denial.
    func checked(_ planned: [PlannedTarget], requestedBy provenance: Provenance) async throws -> [PlannedTarget] {
        guard case .planned(let change, _, _)? = planned.first, change.operation == .delete else { return planned }
        let parts: [ServedPart] = ServedPart.served(byLabels: change.labels)
        guard !parts.isEmpty else { return planned }
        var agents: [JSONValue]
        do {
            agents = try await context.client.list(AgentConfig.kind, in: "", labelled: nil)
        } catch let status as Status where status.hasCode(.forbidden) {
            // A preview has only its user's permissions, so it falls back to the cache. The real write does not.
            agents = context.cluster.agents.store.objects.compactMap { $0.value?.json }
        }
        // Skip the agents that this task changes: it may first move them to another model. The write checks again.
        let changed: [ObjectKey] = task.spec.allChanges.filter { $0.target.kind == .agentConfig }.map {
            ObjectKey(namespace: task.metadata.namespace, name: $0.target.name)
        }
        agents.removeAll { changed.contains(Self.key(of: $0)) }
        let found: [User] = try await users(of: parts, among: agents)
        guard let text = await message(about: "\(change.kind.name) \(change.target)", found, to: provenance) else {
            return planned
        }
        return [.denied(text)]
    }

    /// Why the target must not be deleted now; nil if no agent needs it.
    func refusal(ofDeleting target: ChangeTarget, labels: [String: String]) async throws -> String? {
        let parts: [ServedPart] = ServedPart.served(byLabels: labels)
        guard !target.kind.isOwn, !parts.isEmpty else { return nil }
        let agents: [JSONValue] = try await context.client.list(AgentConfig.kind, in: "", labelled: nil)
        let found: [User] = try await users(of: parts, among: agents)
        guard !found.isEmpty else { return nil }
        let evidence = await admission.approvals.evidence(on: task, .creator, task.status.approvals)
        return await message(about: "\(target.kind.name) \(target.name)", found, to: evidence.provenance)
    }

    private static func key(of agent: JSONValue) -> ObjectKey {
        ObjectKey(
            namespace: agent[path: "metadata", "namespace"]?.stringValue ?? "",
            name: agent[path: "metadata", "name"]?.stringValue ?? "")
    }

    private func users(of parts: [ServedPart], among agents: [JSONValue]) async throws -> [User] {
        var found: [User] = []
        for agent in agents {
            let needed: [ServedPart] = try await specsInUse(by: agent).flatMap { ServedPart.needed(bySpec: $0) }
            if let part = parts.first(where: { needed.contains($0) }) {
                found.append(User(agent: Self.key(of: agent), part: part))
            }
        }
        return found
    }

    private func specsInUse(by json: JSONValue) async throws -> [JSONValue] {
        guard let agent = try? AgentConfig(json: json) else {
            // The agent cannot be decoded, but its sessions keep running, so every configuration that it contains
            // counts.
            let all: [JSONValue?] = [json["spec"], json[path: "status", "admitted"], json[path: "status", "earlier"]]
            return all.compactMap { $0 }
        }
        let now: Timestamp = context.now()
        let use = AgentUse(of: agent, grace: grace(of: agent, at: now), at: now)
        var specs: [JSONValue] = use.specs.map { $0.json }
        for name in use.revisions {
            let key = ObjectKey(namespace: agent.metadata.namespace, name: name)
            // Without its ConfigMap, no session can read a revision, and no rollback returns to it.
            guard let text = try await revision(key)?[path: "data", "config.json"]?.stringValue,
                let spec = try? JSONValue(parsing: text)
            else { continue }
            specs.append(spec)
        }
        return specs
    }

    /// A revision is immutable, so a cached one is never outdated.
    private func revision(_ key: ObjectKey) async throws -> JSONValue? {
        if let cached = context.cluster.configMaps.store[key]?.value { return cached }
        do {
            return try await context.client.get(ResourceReference(kind: .configMap, key: key))
        } catch let status as Status where status.hasCode(.forbidden) {
            // Only in a preview: the controller reads the ConfigMaps that it delivers.
            return nil
        }
    }

    /// The agent's `retireUnusedAfter`: how long sessions may keep using an old revision.
    private func grace(of agent: AgentConfig, at now: Timestamp) -> Duration {
        guard let admitted = agent.status.admitted, (agent.status.rollout?.shares.count ?? 0) > 1 else { return .zero }
        let object = AdmittedObject(
            kind: .agentConfig, key: agent.key, labels: agent.metadata.labels,
            namespaceLabels: context.cluster.labels(ofNamespace: agent.metadata.namespace), spec: admitted.json)
        let gateContext = context.cluster.lastKnownRules(at: now)
        return Gate.retirement(of: object, in: gateContext)?.duration ?? .zero
    }

    /// Names the first agent that the requester may read; nil if there are no users.
    private func message(about title: String, _ users: [User], to provenance: Provenance) async -> String? {
        let namespace: String = task.metadata.namespace
        let own = ObjectKey(namespace: namespace, name: task.spec.agent)
        let near: [User] = users.filter { $0.agent.namespace == namespace }
        let far: [User] = users.filter { $0.agent.namespace != namespace }
        let ordered: [User] = near + far
        guard let first = ordered.first else { return nil }
        var named: User? = users.first { $0.agent == own }
        for user in ordered.prefix(Self.maximumReviews) where named == nil {
            if await mayRead(user.agent, provenance) { named = user }
        }
        var who: String = near.isEmpty ? "an agent in another namespace" : "another agent in this namespace"
        if let agent = named?.agent {
            who = "AgentConfig \(agent.name)"
            if agent.namespace != namespace { who += " in namespace \(agent.namespace)" }
        }
        let part: ServedPart = (named ?? first).part
        return "\(title) serves \(part.title), which \(who) uses; a task can delete it only when no agent uses it"
    }

    private func mayRead(_ agent: ObjectKey, _ provenance: Provenance) async -> Bool {
        // Name agents only to a verified requester. Otherwise a user could learn what another user may read.
        guard provenance.trust == .apiServer, let user = provenance.requester else { return false }
        let question = AccessReviewer.Question(
            user: user, groups: provenance.requesterGroups ?? [], verb: "get", kind: AgentConfig.kind, key: agent)
        let answer = await admission.approvals.reviewer.answer(question) { [context] review in
            try await context.client.review(review)
        }
        return answer.authorCheck == .allowed
    }
}
