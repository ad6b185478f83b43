import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// Whether something judges the writes that agents make themselves.
extension Diagnosis {
    /// A role that an agent has.
    struct AgentGrant {
        /// `Group ai-agents`.
        let holder: String
        let isInAgentGroup: Bool
        /// `RoleBinding ml/agent-edits`.
        let binding: String
        let isClusterWide: Bool
        let rules: [JSONValue]

        private static let writing: Set<JSONValue> = ["*", "create", "update", "patch", "delete", "deletecollection"]
        private static let unjudged: Set<JSONValue> = [
            .string(InterlockGroup.name), "authentication.k8s.io", "authorization.k8s.io", "events.k8s.io",
        ]

        var writes: Bool {
            rules.contains { rule in
                !Self.writing.isDisjoint(with: rule["verbs"]?.arrayValue ?? []) && rule["resources"] != ["events"]
                    && !Self.unjudged.isSuperset(of: rule["apiGroups"]?.arrayValue ?? [])
            }
        }

        var writtenResources: [(group: String, name: String)] {
            rules.filter { !Self.writing.isDisjoint(with: $0["verbs"]?.arrayValue ?? []) }.flatMap { rule in
                (rule["apiGroups"]?.arrayValue ?? []).filter { !Self.unjudged.contains($0) }.compactMap(\.stringValue)
                    // The role edit still names this group, which no API server serves any more.
                    .filter { $0 != "extensions" }.flatMap { group in
                        (rule["resources"]?.arrayValue ?? []).compactMap(\.stringValue)
                            .filter { $0 != "events" && !$0.hasSuffix("/rollback") }.map { (group, $0) }
                    }
            }
        }

        /// With the secret of the webhook, an agent could forge reviews. As another user, it is no agent.
        var escapes: Bool {
            func has(_ rule: JSONValue, _ field: String, _ values: JSONValue...) -> Bool {
                rule[field]?.arrayValue?.contains { $0 == "*" || values.contains($0) } == true
            }
            return rules.contains { rule in
                (has(rule, "verbs", "impersonate") && has(rule, "resources", "users", "groups", "serviceaccounts"))
                    || (isClusterWide && has(rule, "apiGroups", .string(WriteWebhook.kind.group))
                        && has(rule, "resources", .string(WriteWebhook.kind.plural)))
            }
        }
    }

    /// Whether a configuration sends the writes of these groups to the controller, and fails closed.
    static func isGuarding(_ configuration: JSONValue?, groups: [String]) -> Bool {
        let webhooks = configuration?["webhooks"]?.arrayValue ?? []
        return WriteWebhook.secret(in: configuration) != nil && webhooks.contains { $0["failurePolicy"] == "Fail" }
            && webhooks.allSatisfy {
                let found: JSONValue? = $0["matchConditions"]?[0]?["expression"]
                // The embedded API server, which has no Service, also names its own agents.
                let isEmbedded: Bool = $0[path: "clientConfig", "url"] != nil
                let users: [String] = (found?.stringValue ?? "").split(separator: "'").map(String.init).filter {
                    AdmissionManifests.user(ofGroup: $0)?.isEmpty == false && !groups.contains($0)
                }
                let accepted: [[String]] = isEmbedded ? [groups, groups + users] : [groups]
                // The configuration of version 0.3.0 has no probe.
                return accepted.contains {
                    found == WebhookManifests.condition(for: $0)
                        || found == .string(AdmissionManifests.condition(for: $0))
                }
            }
    }

    /// What escapes a webhook that is installed and answers.
    ///
    /// - Parameters:
    ///   - namespaces: all Namespace objects.
    ///   - agents: all AgentConfigs.
    static func gaps(in coverage: WebhookCoverage?, namespaces: [JSONValue], grants: [AgentGrant], agents: [JSONValue])
        -> [DoctorFinding]
    {
        var findings: [DoctorFinding] = agents.compactMap { agent in
            let conditions: [JSONValue] = agent[path: "status", "conditions"]?.arrayValue ?? []
            let reasons: [String?] = [ConditionReason.writesUnchecked, ConditionReason.userShared]
            let problem: JSONValue? = conditions.first { reasons.contains($0["reason"]?.stringValue) }
            guard let parts = problem?["message"]?.stringValue?.split(separator: "; ", maxSplits: 1) else {
                return nil
            }
            return .problem(
                "AgentConfig \(ObjectKey(of: agent)) is not ready: \(printable(String(parts.first ?? "")))",
                remedy: printable(String(parts.last ?? "")))
        }
        guard let coverage else { return findings }
        let excluded: [String] = namespaces.filter { namespace in
            let labels = (namespace[path: "metadata", "labels"]?.objectValue ?? [:]).map {
                ($0.key, $0.value.stringValue ?? "")
            }
            return !coverage.matches(namespaceWith: Dictionary(labels) { first, _ in first })
        }.map { ObjectKey(of: $0).name }
        if !excluded.isEmpty {
            findings.append(
                .warning(
                    "\(WriteWebhook.name) does not check writes in \(excluded.joined(separator: ", ")), which its namespaceSelector excludes",
                    remedy:
                        "give agents no role there, and bind their roles with RoleBindings instead of ClusterRoleBindings"
                ))
        }
        for grant in grants {
            let missing: [String] = grant.writtenResources.filter { !coverage.matches($0.name, inGroup: $0.group) }
                .map { $0.group.isEmpty ? $0.name : "\($0.name) (\($0.group))" }
            guard !missing.isEmpty else { continue }
            findings.append(
                .problem(
                    "\(grant.holder) can write \(printable(missing.prefix(5).joined(separator: ", "))) through \(grant.binding), and the rules of \(WriteWebhook.name) omit them",
                    remedy: "add them with interlock install --guard-resource, or to guardResources of the chart"))
        }
        return findings
    }

    /// - Parameter answer: to a dry run as an agent: nil if the controller judged it, or else why it did not.
    static func writes(_ configuration: JSONValue?, groups: [String], grants: [AgentGrant], answer: String?)
        -> [DoctorFinding]
    {
        let install = "interlock install --apply --guard-writes, or guardWrites in the chart"
        let writing = grants.filter(\.writes)
        func unjudged(_ grant: AgentGrant) -> String {
            "\(grant.holder) can write objects through \(grant.binding), and Interlock does not check these writes: no limit, approval or halt applies"
        }
        var findings = writing.filter { !$0.isInAgentGroup }.prefix(5).map {
            DoctorFinding.warning(
                unjudged($0), remedy: "add the group of its namespace to the agent groups, with \(install)")
        }
        guard configuration != nil else {
            findings += writing.filter(\.isInAgentGroup).prefix(5).map {
                .warning(unjudged($0), remedy: "remove the binding, or use \(install)")
            }
            return findings.isEmpty ? [.ok("no role lets agents write objects directly")] : findings
        }
        if !isGuarding(configuration, groups: groups) {
            findings.insert(
                .problem(
                    "\(WriteWebhook.name) does not cover the agent groups, or does not fail closed",
                    remedy: "run \(install)"), at: 0)
        } else if let answer {
            findings.insert(
                .problem(
                    "agents cannot write: \(answer)",
                    remedy:
                        "check that the controller runs, and that the API server reaches the port named webhook of its pods"
                ), at: 0)
        } else {
            findings.insert(.ok("the controller checks the direct writes of agents"), at: 0)
        }
        return findings
            + grants.filter(\.escapes).prefix(5).map {
                .warning(
                    "\($0.holder) can impersonate users or access webhook configurations through \($0.binding), and so could evade the webhook",
                    remedy: "give the agent a role without these permissions, such as view")
            }
    }
}

extension Doctor {
    /// Nil if the controller answers a dry run of this user as an agent; otherwise the error.
    func probeWrites(as group: String) async throws -> String? {
        let caller = try await session.caller()
        var connection = session.client.configuration
        connection.impersonation = Impersonation(user: caller.user, groups: caller.groups + [group])
        (connection.onWarning, connection.retry.attempts) = (nil, 1)
        let probe: JSONValue = [
            "apiVersion": "v1", "kind": "ConfigMap",
            "metadata": ["generateName": "doctor-", "annotations": .object([TaskOrigin.previewAnnotation: "true"])],
        ]
        return try await ClusterSession.connected(by: connection) { agent in
            do throws(APIError) {
                // In the controller's namespace, an admission policy would refuse it before the webhook.
                _ = try await agent.client.create(.configMap, namespace: "default", object: probe, dryRun: true)
                return nil
            } catch {
                guard let status = error.status, status.code >= 500 else { throw error }
                return status.message
            }
        }
    }
}
