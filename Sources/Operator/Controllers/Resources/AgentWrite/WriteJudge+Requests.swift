import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers
import Summaries

/// A write that needs approval becomes an AgentTask, so that approvers, the console and the journal treat it like any other.
extension WriteJudge {
    /// An agent in a loop must not flood the approvers, or the API server with tasks that the controller creates.
    static let maximumOpenRequests: Int = 20
    /// How long a user's denial also applies to repetitions of the same write.
    private static let denialTime: Duration = .seconds(3_600)

    /// Creates the task for a write, unless there is one, and tells the agent how to wait for it.
    ///
    /// - Parameter command: that makes the write, if the agent should not repeat its own.
    func askForApproval(of write: AgentWrite, _ verdict: WriteVerdict, existing: AgentTask?, command: String? = nil)
        async throws
        -> WriteVerdict
    {
        var key = existing?.key ?? write.task.key
        if existing == nil, let denial = earlierDenial(of: write) { return denial.titled(as: verdict) }
        var lead: String = "The request is"
        if existing == nil, let joined = try await joinRequest(ofCommandWith: write) {
            (key, lead) = (joined, "It was added to the request for the previous write,")
        } else if existing == nil {
            var number = 1
            while let earlier = context.cluster.tasks.store[key]?.value, !isUnanswered(earlier, write) {
                if let denial = denial(of: earlier, write) { return denial.titled(as: verdict) }
                number += 1
                key = ObjectKey(namespace: key.namespace, name: "\(write.task.key.name)-\(number)")
            }
            guard openTasks(of: write).count < Self.maximumOpenRequests else {
                return WriteVerdict(
                    .denied, because: "\(Self.maximumOpenRequests) of your writes are already pending",
                    advice: ["Wait for their approval, or delete their AgentTasks."]
                ).titled(as: verdict)
            }
            var task: AgentTask = try await sealedTask(for: write)
            task.metadata.name = key.name
            try await create(task, for: write)
        }
        var verdict = verdict
        verdict.task = key.name
        verdict.advice += [
            "\(lead) AgentTask \(key.name)." + (link(key).map { " Approvers can open \($0)" } ?? "")
        ]
        if write.write.verb == .create, !write.review.isOfHelmHistory,
            TargetKind.grantable.contains(write.write.target.kind)
        {
            verdict.advice.append(
                "If more such writes will follow, or the name changes each time, ask the approver in your justification to make it a grant."
            )
        }
        // The API server does not tell such a deletion from any other.
        if write.write.verb == .delete, write.write.stored?.helmRelease == nil,
            ![.pod, .job].contains(write.write.target.kind)
        {
            verdict.advice.append(
                "This request covers no creation. After kubectl replace --force, the object can be missing until a second approval, so update it instead if you can."
            )
        }
        let (task, place) = ("agenttask/\(key.name)", "-n \(key.namespace)")
        verdict.advice += [
            #"To tell the approver why, run: kubectl patch \#(task) \#(place) --type=merge -p '{"spec":{"justification":"YOUR REASON"}}'"#,
            "Next, run: interlock wait \(key.name) \(place)",
            "Or, with kubectl alone: kubectl wait \(task) \(place) --for=jsonpath='{.status.phase}'=Applying --timeout=10m",
            command.map {
                "When it is approved, run this within \(WriteMachine.timeout), and it is allowed once: \($0)"
            }
                ?? "When it is approved, repeat exactly this command within \(WriteMachine.timeout). It is then allowed once.",
        ]
        // Helm runs such a hook before it writes a record, so the release is unknown here.
        let events: JSONValue? = write.write.after?[path: "metadata", "annotations", WrittenContent.hookAnnotation]
        if events?.stringValue?.contains("pre-delete") == true {
            verdict.advice.append("If Helm was removing a failed install, run helm uninstall instead.")
        }
        return verdict
    }

    /// Adds a write to the task of the previous write of its command; nil if there is none, or if someone has touched it.
    ///
    /// Not even the controller may edit the spec of a task, so the task is created again under its name.
    private func joinRequest(ofCommandWith write: AgentWrite) async throws -> ObjectKey? {
        guard let command = write.command,
            var task = context.recentRequests.task(of: command, forWriteAt: write.arrivedAt),
            task.spec.writes.count < RequestedWrite.maximumInTask,
            !task.spec.writes.contains(where: { $0.target == write.write.target })
        else { return nil }
        let reference = ResourceReference(kind: AgentTask.kind, key: task.key)
        guard let live = try await context.client.get(reference).map(AgentTask.init(json:)),
            live.metadata.uid == task.metadata.uid, live.metadata.generation == 1,
            live.metadata.annotations == task.metadata.annotations, live.status.admission == nil,
            live.status.phase?.isEnd != true, var added = try await sealedTask(for: write).spec.writes.first
        else { return nil }
        added.name = write.joiningName
        task.spec.writes.append(added)
        try await context.client(of: self).delete(reference, uid: task.metadata.uid, resourceVersion: nil)
        try await create(task, for: write)
        return task.key
    }

    /// A user's denial of a task that this write had joined.
    private func earlierDenial(of write: AgentWrite) -> WriteVerdict? {
        context.cluster.tasks.store.objects(in: write.namespace).lazy.filter { $0.phase == .denied }.compactMap(\.value)
            .filter { $0.spec.writes.contains { $0.name == write.joiningName } }.compactMap { denial(of: $0, write) }
            .first
    }

    /// Whether the cache shows a task that a request for the same write has created and that still waits, or that a limit
    /// has just refused. It can have got its plan since the caller looked for it.
    private func isUnanswered(_ task: AgentTask, _ write: AgentWrite) -> Bool {
        guard write.isRequested(by: task), let phase = task.status.phase
        else {
            return task.status.phase == nil
        }
        let isRecent = task.status.session?.lastProgressAt.map { context.now() - $0 < .seconds(60) } ?? false
        return phase == .planning || phase == .awaitingApproval || (task.status.refusal != nil && isRecent)
    }

    private func denial(of task: AgentTask, _ write: AgentWrite) -> WriteVerdict? {
        guard write.isRequester(of: task), task.status.phase == .denied, let at = task.status.session?.lastProgressAt,
            context.now() - at < Self.denialTime
        else { return nil }
        return WriteVerdict(
            .denied,
            because: "AgentTask \(task.metadata.name) requested this write: \(task.status.message ?? "it was denied")",
            advice: ["Do not retry. Tell a human what you need."])
    }

    /// The task with the whole write, for those who may read its target.
    private func sealedTask(for write: AgentWrite) async throws -> AgentTask {
        var task: AgentTask = write.task
        let key = ObjectKey(namespace: write.namespace, name: RequestedWrite.keyHolderOfCreations)
        for (index, part) in write.parts.enumerated() {
            let requested: RequestedWrite = part.requested(named: task.spec.writes[index].name)
            guard requested.hasSecretValues else { continue }
            var holder: JSONValue? = part.stored
            if holder == nil { holder = try await context.client.get(ResourceReference(kind: .configMap, key: key)) }
            // Only a server for tests, which has no controller manager, lacks that ConfigMap.
            task.spec.writes[index] = holder.map(requested.sealed) ?? requested
        }
        return task
    }

    private func create(_ task: AgentTask, for write: AgentWrite) async throws {
        let manifest: JSONValue = [
            "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
            "metadata": ["name": .string(task.metadata.name), "annotations": task.metadata.annotations.json],
            "spec": task.spec.json,
        ]
        do {
            let created = try await context.client(of: self).create(
                AgentTask.kind, in: task.metadata.namespace, manifest)
            guard let command = write.command else { return }
            context.recentRequests.note(try AgentTask(json: created), of: command, at: context.now())
        } catch let status as Status where status.hasCode(.conflict) {
            // The name is derived from the write, so the existing task is from an earlier attempt.
        }
    }
}
