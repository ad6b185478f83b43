import DevCluster
import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Planning

extension CheckJudge {
    /// The targets of a task, from the files and the cluster. Those that are unknown or invalid are reported.
    func targets(of task: AgentTask, _ subject: ManifestSet.Subject, _ checked: inout CheckedChange) -> FileTargets {
        var targets: [String: FileTargets.Target] = [:]
        for (index, change) in task.spec.changes.enumerated() where change.operation != .run {
            targets[change.name] = target(of: change, at: index, subject, &checked)
        }
        return FileTargets(of: task, targets: targets, others: others(in: subject.key.namespace), policies: policies)
    }

    /// The agent as its configuration defines it. An unknown agent counts as autonomous, which most rules are for.
    func agent(
        of task: AgentTask, _ subject: ManifestSet.Subject, _ checked: inout CheckedChange
    ) -> RequestingAgent {
        let name = task.spec.agent
        let key = ObjectKey(namespace: subject.key.namespace, name: name)
        if case .agent(let config)? = set.subject(ofKind: AgentConfig.kind.kind, key)?.content {
            return withKnownUser(RequestingAgent(config, admitted: config.spec), subject, &checked)
        }
        let labels: [String: String]? = set.namespaces[key.namespace] ?? live?.snapshot.namespaces[key.namespace]
        func isMeant(_ config: AgentConfig) -> Bool {
            config.metadata.name == name && config.isShared(with: key.namespace, labels: labels)
        }
        for case .agent(let config) in set.subjects.map(\.content) where isMeant(config) {
            return withKnownUser(RequestingAgent(config, admitted: config.spec), subject, &checked)
        }
        if let config = live?.snapshot.agents[key] ?? live?.snapshot.agents.values.first(where: isMeant) {
            guard let admitted = config.status.admitted else {
                return RequestingAgent(
                    name: name, riskClass: config.spec.riskClass, isEnabled: false, labels: config.metadata.labels)
            }
            return withKnownUser(RequestingAgent(config, admitted: admitted), subject, &checked)
        }
        let remedy =
            live == nil
            ? """
            AgentConfig \(key) is not in any of the files, so its permissions are unknown; add it or use \
            --kubeconfig
            """
            : "AgentConfig \(key) does not exist; create it, or change spec.agent"
        unknown("check/agent", remedy, at: subject.object.place(of: "spec.agent"), &checked)
        return RequestingAgent(name: name, riskClass: .autonomous, isEnabled: true)
    }

    /// Reports if the agent has users and the requester is unknown.
    private func withKnownUser(
        _ agent: RequestingAgent, _ subject: ManifestSet.Subject, _ checked: inout CheckedChange
    ) -> RequestingAgent {
        guard agent.users != nil, settings.requester == nil else { return agent }
        unknown(
            "check/requester",
            """
            only spec.users of AgentConfig \(agent.name) can act as it, and the requester is unknown; use --as-user
            """, at: subject.object.place(of: "spec.agent"), &checked)
        var agent = agent
        agent.users = nil
        return agent
    }

    /// A change's target before and after. If it is unknown, this is reported.
    private func target(
        of change: TaskChange, at index: Int, _ subject: ManifestSet.Subject, _ checked: inout CheckedChange
    ) -> FileTargets.Target? {
        let key = ObjectKey(namespace: subject.key.namespace, name: change.target.name)
        let field = "spec.changes[\(index)]"
        let title = "\(printable(change.target.kind.name)) \(key)"
        guard change.target.kind.isOwn else {
            let states = otherObject(change, key)
            if let message = missingWorkload(of: change, states, in: key.namespace) {
                unknown("check/target", message, at: subject.object.place(of: "\(field).target.name"), &checked)
            }
            return states
        }
        let before = object(change.target.kind, key)
        switch change.operation {
        case .run: return nil
        case .delete:
            if let before { return FileTargets.Target(stored: before, applied: nil) }
            missing(title, change, at: subject.object.place(of: "\(field).target.name"), &checked)
            return nil
        case .apply:
            guard let definition = Self.definition(of: change.target.kind) else {
                missing(title, change, at: subject.object.place(of: "\(field).target.kind"), &checked)
                return nil
            }
            let applied: JSONValue = [
                "apiVersion": .string(definition.apiVersion), "kind": .string(definition.kind),
                "metadata": ["name": .string(key.name), "namespace": .string(key.namespace)],
                "spec": .object(change.spec ?? [:]),
            ]
            let whole = before.map { ManifestSet.schemas.merge(applied, into: $0) } ?? applied
            guard let reading = ManifestSet.schemas.readExplaining(whole) else { return nil }
            let errors = reading.faults
            guard errors.isEmpty else {
                if before == nil, errors.allSatisfy(\.isMissingField) {
                    let fields = errors.map(\.field).joined(separator: ", ")
                    missing(
                        title, change, fields, at: subject.object.place(of: "\(field).target.name"), &checked)
                } else {
                    report(errors, below: field, subject, &checked)
                }
                return nil
            }
            return FileTargets.Target(stored: before, applied: reading.object, live: live?.targets[change.target])
        }
    }

    /// Without the object, only the values in the change are known.
    private func otherObject(_ change: TaskChange, _ key: ObjectKey) -> FileTargets.Target {
        if let known = workload(change, in: key.namespace) { return known }
        let object: JSONValue = [
            "apiVersion": change.target.apiVersion.map(JSONValue.string) ?? .null,
            "kind": .string(change.target.kind.name),
            "metadata": ["name": .string(key.name), "namespace": .string(key.namespace)],
            change.target.kind.contentField: .object(change.content ?? [:]),
        ]
        return change.operation == .delete
            ? FileTargets.Target(stored: object, applied: nil) : FileTargets.Target(stored: nil, applied: object)
    }

    private func report(
        _ errors: [Status.Cause], below field: String, _ subject: ManifestSet.Subject, _ checked: inout CheckedChange
    ) {
        for error in errors {
            let path = "\(field).\(error.field)"
            let place = error.isUnknownField ? subject.object.keyPlace(of: path) : subject.object.place(of: path)
            checked.findings.append(
                CheckFinding(
                    level: .invalid, rule: "manifest/field", message: "\(path): \(error.message)", place: place,
                    subject: checked.title))
        }
    }

    /// - Parameter fields: the required fields that a change which creates the target lacks.
    private func missing(
        _ title: String, _ change: TaskChange, _ fields: String = "", at place: SourcePlace,
        _ checked: inout CheckedChange
    ) {
        let needs = fields.isEmpty ? "" : "; a change that creates it needs its complete spec (missing: \(fields))"
        if live == nil {
            unknown(
                "check/target",
                """
                \(title) is not in any of the files, so the effect of change \(change.name) is unknown; add it or use \
                --kubeconfig\(needs)
                """, at: place, &checked)
        } else {
            checked.findings.append(
                CheckFinding(
                    level: .denied, rule: "task/target", message: "\(title) does not exist\(needs)", place: place,
                    subject: checked.title))
        }
    }

    /// Reports an unknown value, which denies unless the user allows it.
    func unknown(_ rule: String, _ message: String, at place: SourcePlace, _ checked: inout CheckedChange) {
        checked.findings.append(
            CheckFinding(
                level: settings.allowsUnknown ? .warning : .denied, rule: rule, message: message, place: place,
                subject: checked.title))
    }

    private static func definition(of kind: TargetKind) -> ResourceKind? {
        switch kind {
        case .gpuNodePool: GPUNodePool.kind
        case .agentConfig: AgentConfig.kind
        default: nil
        }
    }
}
