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

    private var change: TargetChange { decoded.change }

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

    /// Whether the requester created the target, and nobody has taken it over.
    var isCreation: Bool {
        let isTakenOver: Bool = context.commitments.leases.contains {
            $0.isForeign == true && $0.from != nil && $0.uid != nil && $0.uid == change.targetUID
        }
        guard !isTakenOver, (change.state.annotationsBefore ?? change.state.annotations)[InterlockKey.keep] == nil
        else {
            return false
        }
        return !creations.isEmpty
    }

    /// Whether it also has the images, the keys or the selector that the requester has given it. Otherwise it holds somebody else's work.
    var isUneditedCreation: Bool {
        guard isCreation, !change.state.hasBinaryData, !steps(of: .revert).contains(where: { $0.name == takeoverName })
        else { return false }
        let edits: [History.Step] = steps(of: .revert).filter { $0.unmarkedName == editName }
        // The steps of 0.4.0 have no mark.
        return (creations + edits).contains { $0.mark == nil || $0.mark == mark(of: change.before) }
    }

    /// Notes that the requester gives its creation other images or keys; nil if it does not. If it overwrites somebody else's,
    /// their pods can still run, so the object does not become its own again.
    var edit: History.Step? {
        guard change.operation == .apply, change.through == nil, change.before != nil,
            mark(of: change.before) != mark(of: change.after), isCreation
        else { return nil }
        return isUneditedCreation ? step(editName, marking: change.after) : step(takeoverName)
    }

    private var creations: [History.Step] {
        steps(of: .revert).filter { step in
            let isPlanned: Bool =
                step.unmarkedName == plannedName
                && step.at.map { $0 <= change.state.createdAt ?? Timestamp(seconds: 0) } == true
            return isPlanned || step.unmarkedName == change.targetUID.map { "created \($0)" }
        }
    }

    /// Whether the requester has created all these objects with direct writes.
    func hasCreated(_ uids: [String]) -> Bool {
        Set(steps(of: .revert).compactMap(\.unmarkedName)).isSuperset(of: uids.map { "created \($0)" })
    }

    /// Whether the Service is the requester's own, or had no pods before the change that is set back.
    func mayEmpty(_ service: EmptiedService) -> Bool {
        let name: String = key(of: decoded.differences, from: change.state.generation)
        let start: Timestamp? = steps(of: .revert).filter { $0.name?.hasPrefix(name) == true }.compactMap(\.at).max()
        return owns(service) || !service.hasComeToDepend(since: start)
    }

    /// Whether the requester has created the Service, and it still has the last selector that the requester has given it.
    func owns(_ service: EmptiedService) -> Bool {
        let own: [History.Step] = steps(of: .revert)
        let names: [String?] = ["created \(service.uid)", "planned Service/\(service.name)"]
        let edits: [History.Step] = own.filter { $0.unmarkedName == "edited \(service.uid)" }
        // Times have whole seconds, so several edits can be the last.
        let time: Timestamp? = edits.compactMap(\.at).max()
        let last: [History.Step] =
            edits.isEmpty ? own.filter { names.contains($0.unmarkedName) } : edits.filter { $0.at == time }
        return last.contains { $0.mark == nil || $0.mark == Self.mark(of: service.spec, .service) }
    }

    private var takeoverName: String { "taken \(change.targetUID ?? "")" }
    private var editName: String { "edited \(change.targetUID ?? "")" }

    private func mark(of content: JSONValue?) -> String { Self.mark(of: content, change.kind) }

    /// Without variables, which a reloader writes, and without values, which a digest would help to guess.
    private static func mark(of content: JSONValue?, _ kind: TargetKind) -> String {
        let parts: [JSONValue] =
            switch kind {
            case .configMap: (content?.objectValue ?? [:]).map(\.key).sorted().map(JSONValue.string)
            case .service:
                (content?["selector"].texts ?? [:]).map { "\($0.key)=\($0.value)" }.sorted().map(JSONValue.string)
            default:
                ["containers", "initContainers"].flatMap { WorkloadEnding.pod(in: content)?[$0]?.arrayValue ?? [] }
                    .compactMap { $0["image"] }
            }
        return String(ContentDigest.sha256(.array(parts)).suffix(8))
    }

    /// The replicas without those that the requester has added without approval. What others have added since remains.
    var earlierReplicas: Int? {
        let field: String = "\(change.kind.rawValue)/\(change.target)/spec/replicas"
        guard let own = History(steps: steps(of: .scale).filter { $0.name == field }).sum else { return nil }
        let present: Int = (change.before?["replicas"]).podCount ?? 0
        return max(own.lowest, present - (own.addedReplicas ?? present))
    }

    private func steps(of action: AllowedAction) -> [History.Step] {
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

    private var plannedName: String { String("planned \(change.kind.rawValue)/\(change.target)".prefix(400)) }

    /// With the UID, so that the digest does not confirm a guess at a hidden value.
    ///
    /// - Parameter generation: of the target before these differences. After any other write, the pods may be somebody
    ///   else's, so it counts if they stop all pods.
    private func key(of differences: [FieldDifference], from generation: Int64?) -> String {
        let stopsAll: Bool = differences.contains { $0.path == "/spec/replicas" && $0.to == 0 }
        let target: String = (change.targetUID ?? "") + (stopsAll ? generation.map { " \($0)" } ?? "" : "")
        let content: JSONValue = [.string(target), differences.sorted { $0.path < $1.path }.json]
        return "changed \(ContentDigest.sha256(content).suffix(32))"
    }

    private func step(_ name: String, marking content: JSONValue?) -> History.Step {
        step("\(name)\(History.Step.markSeparator)\(mark(of: content))")
    }

    /// It counts toward no rate.
    private func step(_ name: String) -> History.Step {
        var step = History.Step(.operation(.revert), by: request, at: context.now)
        step.name = name
        return step
    }
}

extension History {
    /// Lets the agent revert a creation whose stored attempt has another UID than the one that was judged.
    mutating func moveCreation(from old: String, to new: String) {
        guard var step = steps.first(where: { $0.isOwnChange && $0.unmarkedName == "created \(old)" }) else { return }
        self = filter { !$0.isOwnChange || $0.name != step.name }
        step.name = step.name?.replacing(old, with: new)
        record([step])
    }
}

extension History.Step {
    /// No name of an object contains it.
    fileprivate static let markSeparator: Character = "%"

    fileprivate var unmarkedName: String? { name.map { String($0.prefix { $0 != Self.markSeparator }) } }
    /// The digest of what the requester has put into its own object.
    fileprivate var mark: String? { name?.split(separator: Self.markSeparator).dropFirst().first.map(String.init) }
    /// An edit of a creation counts too.
    var isOwnCreation: Bool { isOwnChange && name?.hasPrefix("changed ") == false }
}

extension FieldDifference {
    var stopsOrShrinks: Bool { FieldChange(path: path, from: from, to: to).stopsOrShrinks }
}
