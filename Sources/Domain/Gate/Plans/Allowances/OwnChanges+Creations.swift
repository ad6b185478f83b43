import InterlockAPI
import JSON
import KubeCore

/// Finds out whether an object that the requester has created is still only its own work.
extension OwnChanges {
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

    /// Whether it also has the images, the keys or the selector that the requester has given it, and nobody else has added pods.
    /// Otherwise it holds somebody else's work.
    var isUneditedCreation: Bool {
        guard isCreation, !change.state.hasBinaryData, !steps(of: .revert).contains(where: { $0.name == takeoverName })
        else { return false }
        // The steps of 0.4.0 have no mark.
        return !isRaisedByOthers && ownStates.contains { $0.mark == nil || $0.mark == mark(of: change.before) }
    }

    /// Notes that the requester gives its creation other images or keys, or another size; nil if it does not. If it overwrites
    /// somebody else's, their pods can still run, so the object does not become its own again.
    var edit: History.Step? {
        guard change.operation == .apply, change.through == nil, change.before != nil,
            mark(of: change.before) != mark(of: change.after) || size(of: change.before) != size(of: change.after),
            isCreation
        else { return nil }
        return isUneditedCreation
            ? step(editName, marking: change.after, from: change.state.generation) : step(takeoverName)
    }

    /// Without an edit that was admitted, but has not been written.
    private var ownStates: [History.Step] {
        creations
            + steps(of: .revert).filter {
                $0.unmarkedName == editName
                    && ($0.editedGeneration == nil || $0.editedGeneration != change.state.generation)
            }
    }

    /// Whether it is larger than the requester has left it, because of a person or of somebody else's autoscaler.
    private var isRaisedByOthers: Bool {
        let states: [History.Step] = ownStates
        // Times have whole seconds, so several states can be the last.
        let time: Timestamp? = states.compactMap(\.at).max()
        guard let own = states.filter({ $0.at == time }).compactMap(\.markedSize).max(),
            size(of: change.before) ?? 0 > own
        else { return false }
        let managers: [FieldManager] = change.state.managers.managers(
            of: "/spec/\(sizeField)", in: ["spec": change.before ?? [:]])
        if managers.contains(where: \.isRunByPerson) { return true }
        let autoscalers: [RelatedObject] = autoscalers
        if autoscalers.contains(where: { isStillOwn($0) != true }) { return true }
        // A scale to zero leaves the replicas without a manager, and later scales do not give them one.
        return managers.isEmpty && autoscalers.isEmpty && states.contains { $0.markedSize == 0 }
    }

    /// Those of the target, as far as its effects have needed them.
    private var autoscalers: [RelatedObject] {
        guard case .found(let all)? = change.state.neighbors.answers[.autoscalers] else { return [] }
        return all.filter {
            let target: [String: String] = $0[path: "spec", "scaleTargetRef"].texts
            return target["kind"] == change.kind.name && target["name"] == change.target
        }.map { RelatedObject($0, of: .horizontalPodAutoscaler) }
    }

    private var sizeField: String {
        change.kind == .job ? "parallelism" : change.kind == .horizontalPodAutoscaler ? "minReplicas" : "replicas"
    }

    private func size(of content: JSONValue?) -> Int? { content?[sizeField]?.integerValue.map { Int(clamping: $0) } }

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

    /// Whether another object is an unedited creation of the requester; nil if that has not created it.
    func isStillOwn(_ related: RelatedObject) -> Bool? {
        let (id, spec): (WorkloadID, JSONValue?) = (related.id, related.object?["spec"])
        var other = TargetChange(
            name: id.name, kind: id.kind, target: id.name, targetUID: related.uid, before: spec, after: spec)
        other.state = WorkloadState(of: related.object ?? [:])
        // An autoscaler has none of its own.
        if id.kind != .horizontalPodAutoscaler { other.state.neighbors = change.state.neighbors }
        if related.object == nil { other.state.createdAt = context.now }
        let own = OwnChanges(decoded: DecodedChange(other), request: request, context: context)
        guard !own.creations.isEmpty else { return nil }
        return related.object == nil ? own.isCreation : own.isUneditedCreation
    }

    private var takeoverName: String { "taken \(change.targetUID ?? "")" }
    private var editName: String { "edited \(change.targetUID ?? "")" }

    private func mark(of content: JSONValue?) -> String { Self.mark(of: content, change.kind) }

    /// Without variables, which a reloader writes, and without values, which a digest would help to guess.
    static func mark(of content: JSONValue?, _ kind: TargetKind) -> String {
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

    var plannedName: String { String("planned \(change.kind.rawValue)/\(change.target)".prefix(400)) }

    /// - Parameter generation: of the target before an edit.
    func step(_ name: String, marking content: JSONValue?, from generation: Int64? = nil) -> History.Step {
        let numbers: [String?] = size(of: content).map { [String($0), generation.map(String.init)] } ?? []
        return step(
            ([name, mark(of: content)] + numbers.compactMap(\.self)).joined(
                separator: String(History.Step.markSeparator)))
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

    var unmarkedName: String? { name.map { String($0.prefix { $0 != Self.markSeparator }) } }
    /// The digest of what the requester has put into its own object.
    var mark: String? { name?.split(separator: Self.markSeparator).dropFirst().first.map(String.init) }
    /// The replicas that it has given that object.
    fileprivate var markedSize: Int? {
        name?.split(separator: Self.markSeparator).dropFirst(2).first.flatMap { Int($0) }
    }
    fileprivate var editedGeneration: Int64? {
        name?.split(separator: Self.markSeparator).dropFirst(3).first.flatMap { Int64($0) }
    }
    /// An edit of a creation counts too.
    var isOwnCreation: Bool { isOwnChange && name?.hasPrefix("changed ") == false }
}
