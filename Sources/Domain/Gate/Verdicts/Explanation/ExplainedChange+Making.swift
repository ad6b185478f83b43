import InterlockAPI
import JSON

/// Builds the summary of a change from its full content, of which the status lists only a part.
extension ExplainedChange {
    init(_ decoded: DecodedChange) {
        self.init()
        let change = decoded.change
        name = change.name
        let (verb, detail) = decoded.sentence
        action = "\(verb) \(change.kind.noun) \(change.shownTarget)"
        let harms: [String] = decoded.harms.filter { $0.type != .unknown }.map(\.text)
        self.detail = detail + (harms.isEmpty ? "" : "; this \(harms.inWords)")
        if change.isOnlyInRollback { self.detail += "; this happens only in a rollback" }
        if change.createsHook {
            let runs: String = change.createsHookTwice ? " that can run twice" : ""
            self.detail += "; as a hook\(runs), it replaces any earlier one, and Helm may delete it afterward"
        }
        if let lease = change.ownLease, !change.state.isGranted {
            let time: String = lease.start == .continued ? "when its lease ends" : "after \(lease.length)"
            self.detail += "; \(time), Interlock \(lease.ending.words())"
        }
        if let grant = decoded.grant {
            (action, self.detail) = ("Grant agent \(change.target) \(grant.amountText)", grant.accessText)
        }
        loss = decoded.loss
    }

    init(sandboxOf warmPool: String) {
        self.init()
        name = Gate.sandboxChange
        action = "Open a sandbox from warm pool \(warmPool)"
    }
}

extension DecodedChange {
    typealias Sentence = (verb: String, detail: String)

    fileprivate var sentence: Sentence {
        let isDeletion = change.operation == .delete
        if let actor = change.through { return ("Affect", ": \(effect ?? "\(actor) acts on it")") }
        guard hasChanges || workload?.raises == true else {
            return isDeletion ? ("Delete", ", which does not exist") : ("Leave", " unchanged")
        }
        switch content {
        case .unreadable: return (isDeletion ? "Delete" : "Change", ", whose content cannot be read")
        case .pool(let before, let after): return poolSentence(from: before, to: after)
        case .agent(let before, let after): return agentSentence(from: before, to: after)
        case .cloudResource(let before, let after):
            guard let after else { return ("Delete", "") }
            if after.isReplaced { return ("Replace", ", which deletes it") }
            return before == nil ? ("Create", "") : ("Change", fields(after: ": "))
        case .object(let before, let after): return objectSentence(from: before, to: after)
        }
    }

    private func agentSentence(from before: AgentConfigSpec?, to after: AgentConfigSpec?) -> Sentence {
        guard let after else { return ("Delete", "") }
        guard let before else {
            let model = after.model.isPlainName ? ", with model \(after.model)" : ""
            return ("Create", ", \(after.riskClass.rawValue)\(after.enabled ? "" : " and disabled")\(model)\(risks)")
        }
        guard before.enabled != after.enabled else { return ("Change", fields(after: ": ")) }
        return (after.enabled ? "Enable" : "Disable", fields(after: ", and change ", but: ["/spec/enabled"]))
    }

    private func objectSentence(from before: JSONValue?, to after: JSONValue?) -> Sentence {
        if change.direct != nil, change.kind != .node, ProtectedKinds.reason(change.kind) != nil {
            return (after == nil ? "Delete" : before == nil ? "Create" : "Change", "")
        }
        let gpus = workload?.summary.map { ", \($0)" } ?? ""
        if differences.map(\.path) == [PlannedLease.annotationPath] || differences.isEmpty,
            let lease = change.state.lease
        {
            let renewal: String = "\(lease.isShortened ? "Shorten" : "Extend") the lease of"
            return (lease.start == .renewed ? renewal : "Set a lease on", gpus)
        }
        let operation: RoutineOperation? = onlyAction?.operation
        let others = change.direct?.otherFields.map(\.path) ?? []
        if operation == .deletePod, let owner = change.state.owner {
            return ("Delete", ", which its \(owner.name) replaces")
        }
        guard let after else {
            func option(_ name: String) -> JSONValue? {
                change.direct?.otherFields.first { $0.path == "/deleteOptions/\(name)" }?.to
            }
            let grace: String? = option("gracePeriodSeconds").map {
                let isLonger: Bool =
                    $0.integerValue ?? 0 > change.before?["terminationGracePeriodSeconds"]?.integerValue ?? .max
                return $0 == 0
                    ? ", without a grace period"
                    : ", with its grace period \(isLonger ? "extended" : "shortened") to \($0.integerValue ?? 0)s"
            }
            let dependents: String? = option("propagationPolicy").map {
                $0 == "Orphan" ? ", and leave its dependents running" : ", and delete its dependents" + gpus
            }
            return ("Delete", (grace ?? "") + (dependents ?? gpus))
        }

        if change.direct?.verb == .connect {
            let way = others.first.flatMap { FieldPath($0).steps.first } ?? ""
            // The API server shows neither to a webhook.
            if way == "proxy" { return ("Connect to", " with proxy, for any HTTP method and query") }
            guard let command = ExecCommand(change) else {
                return ("Connect to", way.isPlainName ? " with \(way)" : "")
            }
            return ("Run a command in", ": \(command.summary)" + (command.hasInput ? ", with standard input" : ""))
        }
        if let operation, operation != .scale {
            return (
                operation.verb,
                ([.setImage, .setResources, .undoRollout].contains(operation) ? fields(after: ": ") : "") + gpus
            )
        }
        if change.operation == .run {
            let use: String = job.map { " with \($0.summary)" } ?? ""
            return ("Run", use + (workload?.shortageRemark ?? "") + risks)
        }
        // The fields of a direct creation include all defaults of the API server.
        guard let before else { return ("Create", gpus + (change.direct == nil ? fields(after: ": ") : "")) }
        guard let old = before["replicas"]?.integerValue, let new = after["replicas"]?.integerValue, old != new else {
            return ("Change", fields(after: ": ") + gpus)
        }
        let sizes = " from \(old.groupedText) to \(new.groupedText) \(new == 1 ? "replica" : "replicas")"
        return ("Scale", sizes + gpus + fields(after: ", and change ", but: ["/spec/replicas"]))
    }

    /// The fields of something new that are not known to be harmless.
    private var risks: String {
        FieldTopic.list(paths: fieldsWithoutAction, of: change.kind).map { "; it sets \($0)" } ?? ""
    }

    /// The changed fields, except those that the summary already mentions; empty if there are none.
    func fields(after separator: String, but said: Set<String> = []) -> String {
        let rest = differences.filter { !said.contains($0.path) && $0.path != PlannedLease.annotationPath }
        let harmful = change.kind == .gpuNodePool ? Self.poolFieldsByHarm : unlisted
        return FieldTopic.list(rest, of: change.kind, first: harmful).map { separator + $0 } ?? ""
    }

    /// What the change destroys permanently; nil if a later change can revert it.
    fileprivate var loss: String? {
        guard hasChanges, change.through == nil else { return nil }
        if case .pool(let before, let after) = content { return before.flatMap { poolLoss(from: $0, to: after) } }
        let target = "\(change.kind.noun) \(change.shownTarget)"
        if let data = harms.first(where: { $0.type == .dataLost }), change.operation != .delete {
            return "the change \(data.text), which a rollback cannot restore"
        }
        if onlyAction == .deletePod {
            return "\(target) loses any data that is not stored elsewhere"
        }
        if change.direct?.verb == .connect { return "actions taken in \(target) cannot be reverted" }
        if change.operation == .run { return "the effects of \(target) cannot be reverted" }
        if cloudResource?.isReplaced == true { return "the old \(target) is permanently deleted, along with its data" }
        guard change.operation == .delete else { return nil }
        let isOfChart: Bool =
            change.state.annotations[WrittenContent.releaseAnnotation] != nil && change.kind != .secret
            && change.kind != .claim && !harms.contains { $0.type == .dataLost }
        return isOfChart
            ? "\(target) is deleted, and Helm can only create a new one"
            : "\(target) is permanently deleted, and a rollback cannot restore it"
    }
}
