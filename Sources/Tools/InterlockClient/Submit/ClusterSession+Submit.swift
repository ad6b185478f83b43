import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// How a request stands for somebody who waits for it.
package enum RequestState: String, Sendable {
    /// Interlock plans it, or something holds it for a time.
    case undecided = "Undecided"
    case approvalNeeded = "ApprovalNeeded"
    case denied = "Denied"
    /// The target of a direct write has changed since.
    case outdated = "Outdated"
    case admitted = "Admitted"
    case succeeded = "Succeeded"
    case failed = "Failed"

    package init(_ object: GuardedObject) {
        guard !object.isPlanOutdated else {
            self = .undecided
            return
        }
        switch (object.task == nil ? nil : TaskPhase(rawValue: object.state), object.state) {
        case (_, TaskPhase.awaitingApproval.rawValue): self = .approvalNeeded
        case (_, TaskPhase.denied.rawValue): self = .denied
        case (.failed?, _) where object.isOutdated: self = .outdated
        case (.succeeded?, _), (nil, ConditionReason.ready): self = .succeeded
        case (.failed?, _), (.rolledBack?, _), (.rollingBack?, _): self = .failed
        case (let phase?, _): self = phase.isInProgress ? .admitted : .undecided
        case (nil, _): self = object.admittedBy?.generation == object.metadata.generation ? .admitted : .undecided
        }
    }

    package var isDecided: Bool { self != .undecided && self != .approvalNeeded }
}

extension ClusterSession {
    /// The object when its state satisfies `isEnd`, or at the time limit.
    package func awaitState(
        of reference: GuardedReference, limit: Duration, until isEnd: @escaping @Sendable (GuardedObject) -> Bool
    ) async throws -> GuardedObject {
        let kind = reference.kind
        let found = try await wait(for: kind, namespace: namespace, name: reference.name, limit: limit) { json in
            // An object that is gone or unreadable ends the wait, and is an error below.
            json.flatMap { try? GuardedObject(json: $0, kind: kind) }.map(isEnd) ?? true
        }
        guard let json = found.object else {
            throw ClientError(
                .notFound,
                "\(kind.kind) \(printable(reference.name)) no longer exists in namespace \(printable(namespace))")
        }
        return try GuardedObject(json: json, kind: kind)
    }

    /// The only AgentConfig of the namespace that lists this user.
    package func ownAgent() async throws -> String {
        let user = try await caller().user
        let names = try await agents(in: namespace).filter { $0.spec.users.contains(user) }.map(\.metadata.name)
        guard names.count == 1 else {
            let found =
                names.isEmpty
                ? "no AgentConfig in namespace \(printable(namespace)) lists" : "several AgentConfigs list"
            throw ClientError(.invalid, "\(found) \(printable(user)); specify the agent with --agent")
        }
        return names[0]
    }

    /// Creates the task that asks for these writes, unless the user has an open one for the same.
    ///
    /// - Parameter spec: with the agent and the reasons.
    /// - Returns: its name.
    package func submit(_ writes: [ObjectWrite], as spec: AgentTaskSpec) async throws -> String {
        guard writes.count <= RequestedWrite.maximumInTask else {
            throw ClientError(
                .invalid,
                "\(writes.count) objects would change, but a task can contain at most \(RequestedWrite.maximumInTask); submit them in parts"
            )
        }
        var spec = spec
        spec.writes = []
        for (index, write) in writes.enumerated() {
            let requested = write.requested(named: Self.name(of: write.target, number: index + 1))
            var holder: JSONValue? = write.stored
            if holder == nil, requested.hasSecretValues { holder = try await keyHolderForSealing(requested.target) }
            spec.writes.append(holder.map(requested.sealed) ?? requested)
        }
        return try await submit(spec)
    }

    /// The same for a spec that has its changes or writes.
    package func submit(_ spec: AgentTaskSpec) async throws -> String {
        let user = try await caller().user
        let content: [JSONValue] =
            [.string(user), spec.writes.json, spec.changes.json] + [spec.grant?.json].compactMap(\.self)
        let digest = String(ContentDigest.sha256(.array(content)).suffix(32))
        let options = ListOptions(labelSelector: "\(TaskOrigin.contentLabel)=\(digest)")
        for json in try await client.listAll(AgentTask.kind, namespace: namespace, options: options).objects {
            let task = try AgentTask(json: json)
            if task.metadata.annotations[InterlockKey.requestedBy] == user, task.status.phase?.isEnd != true,
                task.status.grant?.stoppedAt == nil,
                task.status.steps.allSatisfy({ $0.phase == .pending }) || !spec.isAppliedByRequester
            {
                return task.metadata.name
            }
        }
        let metadata: JSONValue = [
            "generateName": .string("\(spec.agent.prefix(40))-"), "namespace": .string(namespace),
            "labels": .object([TaskOrigin.contentLabel: .string(digest)]),
        ]
        let task: JSONValue = [
            "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
            "metadata": metadata, "spec": spec.json,
        ]
        return ObjectKey(of: try await create(task, fieldManager: "submit")).name
    }

    /// The changes with which Interlock itself applies the manifests. It writes only `spec`, or the `data` of a ConfigMap.
    package static func changes(for manifests: SubmittedManifests) throws -> [TaskChange] {
        try manifests.objects.enumerated().map { index, manifest in
            var change = TaskChange()
            change.target = ChangeTarget(
                apiVersion: manifest["apiVersion"]?.stringValue, kind: manifest["kind"]?.stringValue ?? "",
                name: ObjectKey(of: manifest).name)
            change.name = name(of: change.target, number: index + 1)
            change.operation = change.target.kind == .job ? .run : .apply
            change.content = manifest[change.target.kind.contentField]?.objectValue
            guard change.content != nil else {
                throw ClientError(
                    .invalid,
                    "\(manifest.objectTitle) has no \(change.target.kind.contentField), and Interlock applies nothing else"
                )
            }
            return change
        }
    }

    private static func name(of target: ChangeTarget, number: Int) -> String {
        "\(target.kind.name.lowercased().prefix(50))-\(number)"
    }
}
