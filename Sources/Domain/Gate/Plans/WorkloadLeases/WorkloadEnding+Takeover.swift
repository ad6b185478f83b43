import InterlockAPI
import JSON
import KubeCore

/// Finds out whether a person or a sync tool has taken a workload over.
///
/// Interlock sees every write of an agent, and notes the state that it leaves. For any other state, the field managers tell a
/// person from a controller. Where they do not, the end stays.
extension WorkloadEnding {
    enum Takeover: Hashable {
        case kept, keptWorkload, keptAutoscaler, raised, rewritten, requeued, orphaned, adopted, autoscaled
        case synced(tool: String)
        /// Another object has its name.
        case replaced

        var reason: String {
            switch self {
            case .kept: "it has the annotation \(InterlockKey.keep)"
            case .keptWorkload: "its workload has the annotation \(InterlockKey.keep)"
            case .keptAutoscaler: "its autoscaler has the annotation \(InterlockKey.keep)"
            case .raised: "a person has raised its size or resumed it"
            case .rewritten: "a person has changed its containers"
            case .requeued: "a person has activated it in its queue"
            case .synced(let tool): "\(tool) now syncs it at this size"
            case .orphaned: "somebody has deleted it without its pods"
            case .adopted: "somebody else's workload has adopted it"
            case .autoscaled: "somebody has given it a new autoscaler"
            case .replaced: "somebody has replaced it"
            }
        }
    }

    private static let maximumMarks: Int = 32
    private static let codeFields: [String] = ["image", "command", "args", "env"]
    private static let podPaths: [[String]] = [["jobTemplate", "spec", "template", "spec"], ["template", "spec"], []]
    private static let lastApplied: String = "kubectl.kubernetes.io/last-applied-configuration"

    /// Notes a state that an agent's change may leave. The earlier ones stay, because the write may be lost.
    mutating func note(_ spec: JSONValue?, at now: Timestamp, isFirst: Bool = false) {
        sizes.merge(measuredSizes(of: spec), uniquingKeysWith: max)
        if isNew == false { resumedAt = resumedAt ?? knownAt ?? now.withoutFraction }
        knownAt = now.withoutFraction
        guard isFirst || !marks.isEmpty, !marks.contains(mark(of: spec)) else { return }
        // Dropping a single mark could make an agent's own state look like a takeover, so this gives up on all of them.
        marks = marks.count < Self.maximumMarks ? marks + [mark(of: spec)] : []
    }

    /// Makes a state that is no takeover the one that later states are compared with. No write of an agent may be pending.
    mutating func accept(_ spec: JSONValue?, at now: Timestamp) {
        // The marks of 0.4.0 lack the containers of an operator's kind.
        if marks.contains(Self.digest([])) { marks = [mark(of: spec)] }
        if hasOtherContainers(spec) { note(spec, at: now) }
        let (current, recent) = (mark(of: spec), marks.suffix(8))
        marks.removeAll { $0 != current && !recent.contains($0) }
        sizes = measuredSizes(of: spec)
    }

    /// Reads an ending of 0.4.0, which stopped queued Jobs by their parallelism, and had the replicas in its marks.
    mutating func upgrade() {
        if isCreated == true { patch["parallelism"] = nil }
        let digests = Set(marks.filter { $0.count > 8 }.map { String($0.suffix(8)) })
        guard !digests.isEmpty else { return }
        if sizes.isEmpty, patch["replicas"] != nil {
            sizes["/replicas"] = (0...512).last { digests.contains(Self.digest([$0.json])) }
        }
        marks = marks.map { String($0.prefix(8)) }
    }

    func takeover(of live: JSONValue) -> Takeover? {
        if live.hasKeepAnnotation { return .kept }
        guard isDisguised != true else { return nil }
        let writers: [FieldWriter] = FieldWriter.all(of: live)
        if let tool = writers.first(where: { $0.syncTool != nil && isClaimed(by: $0, in: live) })?.syncTool {
            return .synced(tool: tool)
        }
        if hasOtherContainers(live["spec"]), isRewrittenByPerson(live["spec"], among: writers) { return .rewritten }
        return raisedFields(in: live["spec"]).contains { writers.isSetByPerson(["spec"] + $0) } ? .raised : nil
    }

    /// Whether a spec differs from all known ones by more than a queue or a scale-down would cause.
    func isUnknown(_ spec: JSONValue?) -> Bool {
        isCreated == true ? hasOtherContainers(spec) : !raisedFields(in: spec).isEmpty
    }

    /// Whether a change starts or adds anything that the end takes back.
    func isRaised(by change: TargetChange) -> Bool {
        let before: [String: Int] = measuredSizes(of: change.before)
        let idle: [String] =
            change.after.isSuspended ? ["/parallelism"] + OperatorSpec(change.after).counts.keys : []
        return change.after != nil
            && measuredSizes(of: change.after).contains { $0.value > before[$0.key] ?? 0 && !idle.contains($0.key) }
    }

    /// Whether an agent's write leaves field managers that would pass for a sync tool, or for a later write of a person.
    package static func isDisguise(_ object: JSONValue?, replacing old: JSONValue?, at now: Timestamp) -> Bool {
        let before: [FieldWriter] = FieldWriter.all(of: old)
        return FieldWriter.all(of: object).contains { writer in
            if writer.hasWritten(after: now + .seconds(2)) { return true }
            // A sync tool loses the fields that the agent changes, and otherwise stays as it was.
            return writer.syncTool != nil
                && !before.contains {
                    $0.syncTool == writer.syncTool && $0.time == writer.time
                        && $0.manager.fields.merging(patch: writer.manager.fields) == $0.manager.fields
                }
        }
    }

    /// Whether a sync tool would undo the end.
    private func isClaimed(by tool: FieldWriter, in live: JSONValue) -> Bool {
        if isNew == true { return true }
        guard let rest = remainder(for: live["spec"]) else { return false }
        // A task returns its fields to the tool, which proves nothing until the tool has written again. Only a server-side
        // apply can come to own a field without a new time, by repeating its value.
        if !tool.manager.isApplying, let time = tool.time, let knownAt, time < knownAt { return false }
        // A client-side apply does not come to own a field whose value it leaves. A manifest that is no JSON claims nothing.
        var manifest: JSONValue?
        if tool.owns(["metadata", "annotations", Self.lastApplied]), tool.hasWritten(after: knownAt) {
            manifest = live[path: "metadata", "annotations", Self.lastApplied]?.stringValue.flatMap {
                try? JSONValue(parsing: $0)
            }
        }
        let claims: [Bool] = JSONDifference.between(before: nil, after: rest).map { field in
            let steps: [String] = ["spec"] + FieldPath(field.path).steps
            let committed: JSONValue? = Self.value(at: steps, in: manifest)
            return tool.owns(steps) || (committed != nil && committed == Self.value(at: steps, in: live))
        }
        // An end must not lower any size that the tool has set. What stops a workload works only with all its fields.
        return isCreated == true ? !claims.contains(false) : claims.contains(true)
    }

    /// The time of a manager is that of its last write to any field. It proves nothing if a reloader has written at about the
    /// same time, before a reading could accept that change.
    private func isRewrittenByPerson(_ spec: JSONValue?, among writers: [FieldWriter]) -> Bool {
        let places: [[String]] =
            Self.podPaths.map { $0 + ["containers", "*"] } + OperatorSpec(spec).containers.map(\.steps)
        let code: [[String]] = places.flatMap { place in Self.codeFields.map { ["spec"] + place + [$0] } }
        let authors: [FieldWriter] = writers.filter { $0.hasWritten(after: knownAt) && code.contains(where: $0.owns) }
        let others: [FieldWriter] = authors.filter { !$0.manager.isRunByPerson }
        return authors.contains { author in
            author.manager.isRunByPerson
                && !others.contains { $0.hasWritten(after: author.time.map { $0 + .seconds(-90) }) }
        }
    }

    private func raisedFields(in spec: JSONValue?) -> [[String]] {
        measuredSizes(of: spec).filter { $0.value > sizes[$0.key] ?? .max }.keys.map { FieldPath($0).steps }
    }

    /// A field that suspends counts as 0 if it does, and otherwise as 1.
    private func measuredSizes(of spec: JSONValue?) -> [String: Int] {
        var found: [String: Int] = isCreated == true ? OperatorSpec(spec).counts : [:]
        for field in patch.isEmpty ? [] : JSONDifference.between(before: nil, after: .object(patch)) {
            let value: JSONValue? = Self.value(at: FieldPath(field.path).steps, in: spec)
            found[field.path] = Int(clamping: value?.integerValue ?? (value == true ? 0 : 1))
        }
        if isCreated == true { found["/parallelism"] = spec?["parallelism"]?.integerValue.map { Int(clamping: $0) } }
        return found
    }

    private func hasOtherContainers(_ spec: JSONValue?) -> Bool {
        let (current, unknown): (String, String) = (mark(of: spec), Self.digest([]))
        return !marks.isEmpty && !marks.contains { $0.hasPrefix(current) || $0.hasPrefix(unknown) }
    }

    /// After a scale-up, a new release of the workload is no takeover, so its containers do not count.
    private func mark(of spec: JSONValue?) -> String {
        // A task adds a variable to the Job that it has planned.
        let spec: JSONValue? = patch["suspend"] == nil ? spec : spec.map(JobTemplate.judged)
        let containers: [JSONValue] =
            isCreated == true
            ? Self.pod(in: spec)?["containers"]?.arrayValue ?? OperatorSpec(spec).containers.map(\.value) : []
        return Self.digest(containers.map { container in .array(Self.codeFields.map { container[$0] ?? .null }) })
    }

    static func pod(in spec: JSONValue?) -> JSONValue? { podPaths.lazy.compactMap { value(at: $0, in: spec) }.first }

    private static func digest(_ values: [JSONValue]) -> String {
        String(ContentDigest.sha256(.array(values)).suffix(8))
    }

    private static func value(at steps: [String], in object: JSONValue?) -> JSONValue? {
        steps.reduce(object) { $0?[$1] }
    }
}

extension JSONValue {
    /// Whether a person has told Interlock not to end this object.
    package var hasKeepAnnotation: Bool { self[path: "metadata", "annotations", InterlockKey.keep] != nil }
}
