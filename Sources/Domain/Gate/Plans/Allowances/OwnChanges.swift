import InterlockAPI
import JSON
import KubeCore

/// What a requester has created or changed within the last hour, for the action `Revert`.
///
/// The record is in the ledger, which only the controller can write, so an agent cannot claim another's object.
struct OwnChanges {
    let decoded: DecodedChange
    let request: ChangeRequest
    let context: GateContext

    var change: TargetChange { decoded.change }

    /// Whether the change stops an object that the requester created, or sets back exactly the fields of one of its changes.
    var isReversal: Bool {
        guard change.targetUID != nil, change.through == nil, change.direct?.verb != .connect else { return false }
        guard change.operation == .delete || decoded.differences.allSatisfy(\.stopsOrShrinks) else { return setsBack }
        // With unusual options, a deletion leaves pods behind or does not wait for them.
        if change.operation == .delete, change.direct?.otherFields.isEmpty == false { return false }
        return isUneditedCreation || setsBack
    }

    /// Each change can be set back once. If the fields get the same values again, somebody else wants them so.
    private var setsBack: Bool {
        let name: String = key(of: decoded.differences, from: change.state.generation)
        let own: [History.Step] = steps(of: .revert).filter { $0.name?.hasPrefix(name) == true }
        let undone: Timestamp? = own.filter(\.isUndoing).compactMap(\.at).max()
        return own.contains { step in !step.isUndoing && undone.map { $0 < step.at ?? $0 } != false }
    }

    /// Notes that the change sets back an earlier one; nil if it does not.
    var undoing: History.Step? {
        guard change.targetUID != nil, change.through == nil, setsBack else { return nil }
        return step(key(of: decoded.differences, from: change.state.generation) + History.Step.undoingSuffix)
    }

    /// Whether the admission of this change has noted that.
    var hasSetBack: Bool {
        let name: String = key(of: decoded.differences, from: change.state.generation) + History.Step.undoingSuffix
        return steps(of: .revert).contains { $0.name == name }
    }

    /// Whether it takes back the requester's restart, or several of its changes at once with nobody else's between them.
    var isReturn: Bool {
        guard change.targetUID != nil, change.after != nil, change.direct?.otherFields.isEmpty ?? true,
            change.before?["replicas"] == change.after?["replicas"]
        else { return false }
        let moves: [[String]] = steps(of: .revert).map { ($0.name ?? "").split(separator: " ").map(String.init) }.filter
        { $0.count == 4 }
        let (present, wanted) = (state(change.before), state(change.after))
        if wanted == present {
            return change.state.restoresRevision && moves.contains { $0[2] == present && $0[3] == present }
        }
        var reached: Set<String> = [present]
        while let move = moves.first(where: { reached.contains($0[3]) && !reached.contains($0[2]) }) {
            reached.insert(move[2])
        }
        return reached.contains(wanted)
    }

    /// Without what autoscalers and restarts change.
    private func state(_ spec: JSONValue?) -> String {
        var content: JSONValue = WrittenContent.setting(restartTime: nil, in: ["spec": spec ?? [:]])
        content["spec"]?["replicas"] = nil
        if content[path: "spec", "template", "metadata", "annotations"] == [:] {
            content["spec"]?["template"]?["metadata"]?["annotations"] = nil
        }
        return String(ContentDigest.sha256([.string(change.targetUID ?? ""), content]).suffix(24))
    }

    /// Whether a policy that can match the request counts regressions.
    var mayMeetBreaker: Bool {
        context.policies.policies.contains {
            $0.spec?.autonomy?.circuitBreaker?.regressions != nil && $0.mayBeAbout(request)
        }
    }

    /// Whether the change starts GPUs after their lease, or resumes a Job, whose deadline then starts again.
    func outlivesEnd(isTotalLimited: Bool) -> Bool {
        guard isTotalLimited, decoded.workload?.addsGPUs == true, change.state.lease?.start != .continued else {
            return false
        }
        return decoded.workload?.duration != nil
            || context.commitments.leases.contains { $0.hasTarget(of: change, in: request.namespace) }
    }

    /// The replicas without those that the requester has added without approval. What others have added since remains.
    var earlierReplicas: Int? {
        let field: String = "\(change.kind.rawValue)/\(change.target)/spec/replicas"
        guard let own = History(steps: steps(of: .scale).filter { $0.name == field }).sum else { return nil }
        let present: Int = (change.before?["replicas"]).podCount ?? 0
        return max(own.lowest, present - (own.addedReplicas ?? present))
    }

    func steps(of action: AllowedAction) -> [History.Step] {
        let author = History.Step(.operation(action), by: request, at: context.now)
        return context.commitments.operations.history.within(AllowanceReview.window, at: context.now)
            .filter { $0.subject == author.subject && $0.namespace == author.namespace && $0.hasRequester(of: author) }
            .steps
    }

    /// What to remember about the change; nil if nothing can revert it.
    var record: History.Step? {
        guard change.through == nil, change.operation != .delete, change.direct?.verb != .connect else { return nil }
        // The pods that a new workload adopts are not its creator's to stop.
        if decoded.adoptsPods { return nil }
        // An object has no UID yet when its task is admitted.
        guard change.before != nil else {
            return step(change.state.newUID.map { "created \($0)" } ?? plannedName, marking: change.after)
        }
        // To revert an undo would repeat the change, perhaps one that was approved only once.
        let inverse: String =
            change.state.restoresRevision
            ? "changed back"
            : key(
                of: decoded.differences.map { FieldDifference(path: $0.path, from: $0.to, to: $0.from) },
                from: change.state.generation.map { $0 + 1 })
        guard mayMeetBreaker else { return step(inverse) }
        // Otherwise the agent could go back to what has opened its circuit breaker.
        return isReturn ? nil : step("\(inverse) \(state(change.before)) \(state(change.after))")
    }

    /// With the UID, so that the digest does not confirm a guess at a hidden value.
    ///
    /// - Parameter generation: of the target before these differences. After any other write, the pods may be somebody
    ///   else's, so it counts if they stop all pods.
    func key(of differences: [FieldDifference], from generation: Int64?) -> String {
        let stopsAll: Bool = differences.contains { $0.path == "/spec/replicas" && $0.to == 0 }
        let target: String = (change.targetUID ?? "") + (stopsAll ? generation.map { " \($0)" } ?? "" : "")
        let content: JSONValue = [.string(target), differences.sorted { $0.path < $1.path }.json]
        return "changed \(ContentDigest.sha256(content).suffix(32))"
    }

    /// It counts toward no rate.
    func step(_ name: String) -> History.Step {
        var step = History.Step(.operation(.revert), by: request, at: context.now)
        step.name = name
        return step
    }
}

extension FieldDifference {
    var stopsOrShrinks: Bool { FieldChange(path: path, from: from, to: to).stopsOrShrinks }
}
