import InterlockAPI
import JSON
import KubeCore
import Providers

/// What one session of an agent gets.
package struct SessionConfiguration {
    let agent: ObjectKey
    let session: String
    let started: Timestamp
    let isEnabled: Bool
    let revision: String
    /// Why the session has this revision.
    let reason: String
    let flags: [(name: String, isOn: Bool)]
    let config: JSONValue

    package var json: JSONValue {
        let flags = flags.map { ($0.name, JSONValue.bool($0.isOn)) }
        return [
            "agent": .string("\(agent)"), "session": .string(session), "started": started.json,
            "enabled": .bool(isEnabled), "revision": .string(revision), "reason": .string(reason),
            "flags": .object(JSONObject(flags)), "config": config,
        ]
    }

    package var lines: [String] {
        var lines = ["Session \(printable(session)) of agent \(printable("\(agent)"))"]
        if !isEnabled { lines.append("  disabled  the agent is not allowed to act") }
        lines.append("  revision  \(printable(revision))")
        lines.append("  because   \(reason)")
        if let model = config["model"]?.stringValue { lines.append("  model     \(printable(model))") }
        for flag in flags { lines.append("  flag      \(printable(flag.name)) \(flag.isOn ? "on" : "off")") }
        return lines
    }
}

extension ClusterSession {
    package func configuration(
        of name: String, session: String, started: Timestamp, now: Timestamp
    ) async throws -> SessionConfiguration {
        let key = ObjectKey(namespace: namespace, name: name)
        let agent = try AgentConfig(json: try await named(AgentConfig.kind, key))
        guard let admitted = agent.status.admitted else {
            throw ClientError(
                .conflict,
                "AgentConfig \(printable(name)) is not admitted yet; \(Invocation.command("why agent/\(printable(name))"))"
            )
        }
        let delivery = AgentDelivery(agent: key, uid: agent.metadata.uid, admitted: admitted)
        let data = try await data(of: delivery.pointerKey)
        guard data["shares"] != nil, let rollout = agent.status.rollout else {
            throw ClientError(
                .conflict,
                "ConfigMap \(delivery.pointerKey.name) has no revisions; is the controller running, and up to date?")
        }
        let pointer = AgentPointer(data)
        let revision = pointer.revision(ofSession: session, started: started.description)
        let text = try await self.data(of: ObjectKey(namespace: namespace, name: revision))["config.json"]
        return SessionConfiguration(
            agent: key, session: session, started: started, isEnabled: data["enabled"] != "false",
            revision: revision, reason: rollout.reason(for: revision, ofSession: session, of: name, started: started),
            flags: admitted.flags.map {
                ($0.name, pointer.hasFeature($0.name, session: session, now: now.description))
            },
            config: try JSONValue(parsing: text ?? "{}"))
    }

    private func data(of key: ObjectKey) async throws -> [String: String] {
        let map = try await named(.configMap, key)
        return (map["data"]?.objectValue ?? [:]).reduce(into: [:]) { $0[$1.key] = $1.value.stringValue }
    }
}

extension AgentRolloutStatus {
    /// Why a session has this revision.
    func reason(for revision: String, ofSession session: String, of agent: String, started: Timestamp) -> String {
        let share = shares.last { $0.from.map { $0.description <= started.description } ?? true } ?? shares.first
        guard let share, share.weight > 0 else { return "every session that started at that time gets it" }
        let bucket = AgentPointer.bucket(agent + session)
        let had = bucket < share.weight ? share.canary : share.stable
        if let had, had != revision { return "\(had) was rolled back" }
        return
            "\(share.weight)% of the sessions that started at that time get \(share.canary ?? ""), and this session is in bucket \(bucket) (0 to 99)"
    }
}
