import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Text

extension ClusterSession {
    /// The tasks that have a grant or ask for one, the newest first.
    ///
    /// - Parameter namespaces: the empty name stands for all.
    package func grants(in namespaces: [String]) async throws -> [AgentTask] {
        let tasks: [AgentTask] = try await reduce(AgentTask.kind, in: namespaces, into: []) { found, item in
            guard item.value[path: "spec", "grant"] ?? item.value[path: "status", "grant"] != nil else { return }
            found.append(try AgentTask(json: item.value))
        }
        return tasks.sorted {
            ($0.metadata.creationTimestamp ?? "", $1.key) > ($1.metadata.creationTimestamp ?? "", $0.key)
        }
    }

    /// Asks for new terms for the grant of a task. The present ones hold until the new ones are admitted.
    package func extendGrant(_ name: String, to terms: Grant, because reason: String) async throws {
        let task: AgentTask = try await grantTask(name)
        guard let earlier = task.spec.grant else {
            throw ClientError(
                .conflict, "an approver made the grant \(printable(name)) from a request; request a new grant")
        }
        var patch: JSONValue = terms.json
        for (field, _) in earlier.json.objectValue ?? [:] where patch[field] == nil { patch[field] = .null }
        try await patchSpec(of: task, with: ["grant": patch, "justification": .string(reason), "suspend": false])
    }

    /// Stops a grant: with a denial if the user is an approver, and otherwise by suspending its task.
    ///
    /// - Returns: the grant after the controller has stopped it; nil if that is not confirmed within the limit.
    package func revokeGrant(_ name: String, because reason: String, limit: Duration) async throws -> GrantStatus? {
        let task: AgentTask = try await grantTask(name)
        guard let grant = task.status.grant else {
            throw ClientError(
                .conflict, "the grant \(printable(name)) is not admitted; deny or delete its task instead")
        }
        guard grant.stoppedAt == nil else { return grant }
        if try await permission(to: "approve", AgentTask.kind, namespace: namespace, name: name) == .denied {
            try await patchSpec(of: task, with: ["suspend": true])
        } else {
            let (caller, digest) = (try await caller(), task.status.plan?.digest ?? task.status.admission?.digest ?? "")
            let text: String = AnswerDraft.text(
                .deny, digest: digest, justification: "\(grant.revocationMark) \(reason)")
            let annotations = AnswerKey.annotations(text, of: caller.user, existing: task.metadata.annotations)
            _ = try await write(
                AnswerDraft(
                    verb: .deny, object: GuardedObject(task), digest: digest, caller: caller, eligibility: .unknown(""),
                    annotations: annotations))
        }
        let found: Found = try await wait(for: AgentTask.kind, namespace: namespace, name: name, limit: limit) {
            $0 == nil || $0?[path: "status", "grant", "stoppedAt"] != nil
        }
        return try found.object.flatMap { found.isSatisfied ? try AgentTask(json: $0).status.grant : nil }
    }

    private func grantTask(_ name: String) async throws -> AgentTask {
        let task = try AgentTask(json: try await named(AgentTask.kind, ObjectKey(namespace: namespace, name: name)))
        guard task.status.grant != nil || task.spec.grant != nil else {
            throw ClientError(
                .invalid, "task \(printable(name)) has no grant; \(Invocation.command("grant list")) shows all")
        }
        return task
    }

    private func patchSpec(of task: AgentTask, with spec: JSONValue) async throws {
        let patch: JSONValue = try await caller().stamps.stamped(patch: ["spec": spec], of: task.json)
        _ = try await client.mergePatch(AgentTask.kind, namespace: namespace, name: task.metadata.name, patch: patch)
    }
}
