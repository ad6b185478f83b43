import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import Summaries

/// Tests the webhooks as their users meet them: by dry runs through the API server. Every replica does it, because it
/// must also work without a leader.
struct WebhookProbe: Sendable {
    /// Each is a request to the API server.
    private static let mostQuestions: Int = 24

    /// With a client that works while this process does not lead.
    private let context: ControllerContext
    private let reviewer: AccessReviewer
    private let namespace: String
    private let agentGroups: [String]
    private var hasSeenStamps: Bool = false
    /// The last problem of each webhook, so that the log has it once.
    private var logged: [String: ProbeResult] = [:]

    init(context: ControllerContext, reviewer: AccessReviewer, namespace: String, agentGroups: [String]) {
        (self.context, self.reviewer, self.namespace, self.agentGroups) = (context, reviewer, namespace, agentGroups)
    }

    mutating func look() async -> WebhookHealth {
        var health = WebhookHealth()
        do {
            try await lookAtGuard(&health)
            try await lookAtStamps(&health)
        } catch {
            if !Task.isCancelled {
                context.logger.warning("cannot read the webhook configurations", metadata: ["error": "\(error)"])
            }
        }
        return health
    }

    private mutating func lookAtGuard(_ health: inout WebhookHealth) async throws {
        let configuration: JSONValue? = try await read(WriteWebhook.kind, WriteWebhook.name)
        let agents: [AgentConfig] = context.cluster.agents.store.objects.compactMap(\.value)
        let missesAgent: Bool = agents.contains {
            $0.status.conditions[ConditionType.ready]?.reason == ConditionReason.writesUnchecked
        }
        health.writeGuard = WriteGuard(configuration, missesAgent: missesAgent)
        guard let coverage = WebhookCoverage(configuration) else {
            health.isGuardNeeded = missesAgent ? true : await canAnyWrite(among: agents)
            return
        }
        let place: String? = [namespace, "default"].first {
            coverage.matches(namespaceWith: context.cluster.labels(ofNamespace: $0) ?? [:])
        }
        guard let place, coverage.matches("configmaps", inGroup: "") else { return health.writes = .unknown }
        health.writes = await send(.configMap, [:], in: place, to: "writes.interlock.dev", isMutating: false)
    }

    private mutating func lookAtStamps(_ health: inout WebhookHealth) async throws {
        guard try await read(CertificateKeeper.stampsKind, CertificateKeeper.stampsName) != nil else {
            guard hasSeenStamps else { return }
            hasSeenStamps = try await read(.mutatingAdmissionPolicy, CertificateKeeper.stampsName) == nil
            return health.hasLostStamps = hasSeenStamps
        }
        hasSeenStamps = true
        let agent: JSONValue = ["spec": ["owner": ["team": "none"], "riskClass": "Advisory", "model": "none"]]
        health.stamps = await send(AgentConfig.kind, agent, in: namespace, to: "stamps.interlock.dev", isMutating: true)
    }

    private func read(_ kind: ResourceKind, _ name: String) async throws -> JSONValue? {
        try await context.client.find(ResourceReference(kind: kind, key: ObjectKey(name: name)))
    }

    private mutating func send(
        _ kind: ResourceKind, _ content: JSONValue, in place: String, to webhook: String, isMutating: Bool
    ) async -> ProbeResult {
        let key = ObjectKey(namespace: place, name: WebhookProbeRequest.name)
        let metadata: JSONValue = ["name": .string(key.name), "labels": ["app.kubernetes.io/part-of": "interlock"]]
        let manifest: JSONValue = content.merging(patch: [
            "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind), "metadata": metadata,
        ])
        var (result, cause) = (ProbeResult(nil, of: webhook, isMutating: isMutating), "the dry run passed without it")
        do {
            _ = try await context.client.dryRun(
                ResourceReference(kind: kind, key: key), manifest, as: OwnedObjects.manager, isForced: false)
        } catch {
            result = (error as? Status).map { ProbeResult($0, of: webhook, isMutating: isMutating) } ?? .unknown
            cause = "\(error)"
        }
        if logged.updateValue(result, forKey: webhook) != result, result != .answered, !Task.isCancelled {
            context.logger.warning(
                "a webhook did not answer its probe", metadata: ["webhook": "\(webhook)", "error": "\(cause)"])
        }
        return result
    }

    /// The condition of an AgentConfig is not enough: it says nothing while the agent is disabled, halted or rolling
    /// out, or if no policy opens a kind to it.
    private func canAnyWrite(among agents: [AgentConfig]) async -> Bool {
        let isHalted: Bool = context.cluster.policySetNow.policies.contains { $0.spec?.halt == true }
        let unchecked = UncheckedWrites(context: context, reviewer: reviewer)
        let questions: [[AccessReviewer.Question]] = agents.sorted { $0.key < $1.key }.map { agent in
            var spec: AgentConfigSpec = agent.status.admitted ?? agent.spec
            let isStopped: Bool = isHalted || !spec.enabled
            spec.enabled = true
            var kinds: [UncheckedWrites.OpenKind] = unchecked.kinds(of: agent, spec)
            if kinds.isEmpty, isStopped {
                kinds = context.cluster.namespaces(of: agent).map {
                    ($0, TargetKind(group: "apps", name: "Deployment"))
                }
            }
            return kinds.flatMap { open in spec.users.map { question($0, open.kind, in: open.namespace) } }
        }
        // The first question about every agent comes first, because their number is limited.
        let ordered = questions.flatMap { Array($0.enumerated()) }.sorted { $0.offset < $1.offset }
        for (_, question) in ordered.prefix(Self.mostQuestions) {
            let answer = await reviewer.answer(question) { [context] in try await context.client.review($0) }
            // Unknown counts as yes.
            guard case .refused = answer.authorCheck else { return true }
        }
        return false
    }

    private func question(_ user: String, _ kind: TargetKind, in place: String) -> AccessReviewer.Question {
        let implied: [String] = WebhookCoverage.impliedGroups(of: user)
        // A service account has no other groups. Those of another user are unknown, so it may be in any agent group.
        let possible: [String] = implied.count > 1 ? [] : agentGroups.filter { !$0.hasPrefix("system:serviceaccounts") }
        return AccessReviewer.Question(
            user: user, groups: implied + possible, verb: "patch",
            kind: ResourceKind(group: kind.group, version: "*", kind: kind.name, plural: kind.usualPlural),
            key: ObjectKey(namespace: place, name: ""))
    }
}
