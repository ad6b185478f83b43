import InterlockAPI
import JSON
import KubeCore

/// One write to an object of another kind than Interlock's own, as a user sends it to the API server.
///
/// The webhook, `interlock submit` and the task for the write all describe it with this type, so that they agree on its plan.
package struct ObjectWrite: Sendable, Hashable {
    package let verb: WriteVerb
    package let target: ChangeTarget
    /// The whole stored object; nil for a creation.
    package let stored: JSONValue?
    /// As `WrittenContent` has them. A deletion has only its unusual options after it.
    package let before: JSONValue?
    package let after: JSONValue?

    /// - Parameters:
    ///   - old: the stored object; nil for a creation.
    ///   - new: the object as the API server would store it.
    package init(from old: JSONValue?, to new: JSONValue) {
        let target = Self.target(of: new)
        guard let old else {
            self.init(.create, target, stored: nil, after: WrittenContent.of(new: new, kind: target.kind))
            return
        }
        var after = WrittenContent.of(new, kind: target.kind)
        // The API server keeps the status, unless the write is one to the status or the kind has no such subresource.
        if let status = new["status"], status != old["status"] { after["status"] = status }
        let restarted = WrittenContent.restartTime(of: old)
        if let time = WrittenContent.restartTime(of: after), time != restarted {
            after = WrittenContent.setting(restartTime: restarted == "(now)" ? "(again)" : "(now)", in: after)
        }
        if target.kind == .secret, old["data"] ?? [:] != new["data"] ?? [:] {
            after["spec"]?["values"] = .string(HiddenValues.placeholder)
        }
        if target.kind == .service {
            after = IncidentalValues.withoutAllocations(
                after, since: old, managedFields: new[path: "metadata", "managedFields"])
        }
        self.init(.update, target, stored: old, after: after)
    }

    /// The same write for every random value with which a chart restarts its pods, and for every order of its merged lists.
    package var asPredicted: ObjectWrite {
        guard verb == .update, let before, let after,
            WrittenContent.rollValue(of: before) != WrittenContent.rollValue(of: after),
            // If the target had the placeholder itself, the prediction would hide the restart.
            WrittenContent.rollValue(of: before) != WrittenContent.anyValue
        else { return inEarlierOrder }
        return ObjectWrite(verb, target, stored: stored, after: WrittenContent.withAnyRollValue(after)).inEarlierOrder
    }

    /// The same write for every order in which a merge can leave its lists, so that a prediction need not know that order.
    package var inEarlierOrder: ObjectWrite {
        guard verb == .update, IncidentalValues.occur(in: target.kind), let before, let after else { return self }
        return ObjectWrite(verb, target, stored: stored, after: IncidentalValues.inOrder(after, of: before))
    }

    /// - Parameter options: the DeleteOptions of the request.
    package init(deleting old: JSONValue, options: JSONValue? = nil) {
        let target = Self.target(of: old)
        let unusual: JSONObject = DeletionOptions.unusual(options, for: old, of: target.kind)
        self.init(.delete, target, stored: old, after: unusual.isEmpty ? nil : ["deleteOptions": .object(unusual)])
    }

    /// - Parameters:
    ///   - subresource: such as `exec`.
    ///   - options: of the request, such as the command.
    package init(connectingTo old: JSONValue, subresource: String, options: JSONValue?) {
        let target = Self.target(of: old)
        var details = options?.objectValue ?? [:]
        // These only choose which output the caller reads.
        for field in ["apiVersion", "kind", "stdout", "stderr"] { details[field] = nil }
        var after = WrittenContent.of(old, kind: target.kind)
        after[subresource] = .object(details)
        self.init(.connect, target, stored: old, after: after)
    }

    init(_ verb: WriteVerb, _ target: ChangeTarget, stored: JSONValue?, after: JSONValue?) {
        (self.verb, self.target, self.stored) = (verb, target, stored)
        let before = stored.map { WrittenContent.of($0, kind: target.kind) }
        guard ProtectedKinds.hasSecrets(target.kind), target.kind != .secret else {
            (self.before, self.after) = (before, after)
            return
        }
        // Neither the values nor their digests may reach a status, a message or the journal.
        self.before = before.map { _ in ["spec": [:]] }
        self.after =
            verb == .delete ? after : ["spec": before == after ? [:] : ["content": .string(HiddenValues.placeholder)]]
    }

    /// An object with a generated name gets another one each time, so its plan has a placeholder.
    private static func target(of object: JSONValue) -> ChangeTarget {
        var name = object[path: "metadata", "name"]?.stringValue ?? ""
        if object[path: "metadata", "resourceVersion"] == nil { name = object.generatedName ?? name }
        return ChangeTarget(
            apiVersion: object["apiVersion"]?.stringValue ?? "v1", kind: object["kind"]?.stringValue ?? "", name: name)
    }

    /// The API server never generates this suffix, because its random suffixes contain no vowels.
    package static let generatedSuffix: String = "generated"

    /// Whether nothing changes that Interlock judges.
    package var isEmpty: Bool { verb == .update && before == after }

    /// Whether it repeats a deletion that has begun, and changes neither its grace period nor its propagation. The API
    /// server sends such a request itself, between marking a pod and removing it.
    package var isDeletionUnderWay: Bool {
        guard verb == .delete, let stored else { return false }
        return DeletionOptions.areInEffect(after?["deleteOptions"], on: stored)
    }

    var operation: Operation { verb == .delete ? .delete : verb == .create && target.kind == .job ? .run : .apply }

    /// The change for the gate.
    package func change(named name: String) -> TargetChange {
        let (kind, field) = (target.kind, target.kind.contentField)
        var change = TargetChange(
            name: name, kind: kind, target: target.name, targetUID: stored?[path: "metadata", "uid"]?.stringValue,
            operation: operation, before: before.map { $0[field] ?? [:] },
            after: verb == .delete ? nil : after?[field] ?? [:])
        change.apiVersion = target.apiVersion
        change.direct = DirectChange(verb: verb, otherFields: otherFields)
        change.state = stored.map(WorkloadState.init(of:)) ?? WorkloadState()
        let old = Self.texts("labels", of: stored)
        change.labels = old
        guard verb == .create || verb == .update else { return change }
        let (was, new) = (Self.texts("labels", of: before), Self.texts("labels", of: after))
        change.labels.merge(new) { _, label in label }
        // A write must not escape a policy by changing the label that the policy selects.
        for key in Set(was.keys).union(new.keys) where verb == .update && was[key] != new[key] {
            change.unprovenLabels.keys[key] = "the write changes this label"
        }
        if verb == .update {
            let kept = change.labels.filter { was[$0.key] == nil || new[$0.key] != nil }
            change.state.relabeling = WorkloadState.Relabeling(from: old, to: kept)
        }
        change.state.annotationsBefore = Self.texts("annotations", of: before)
        change.state.annotations = Self.texts("annotations", of: after)
        return change
    }

    private var otherFields: [FieldDifference] {
        func rest(_ content: JSONValue?) -> JSONValue {
            var rest = content ?? [:]
            rest[target.kind.contentField] = nil
            return rest
        }
        return JSONDifference.between(before: verb == .delete ? [:] : rest(before), after: rest(after))
            .filter { !($0.path.hasPrefix("/metadata/") && $0.from == nil && ($0.to == [:] || $0.to == [])) }
            .map { FieldDifference(path: $0.path, from: $0.from, to: $0.to) }
    }

    private static func texts(_ field: String, of object: JSONValue?) -> [String: String] {
        var texts: [String: String] = [:]
        for (key, value) in object?[path: "metadata", field]?.objectValue ?? [:] { texts[key] = value.stringValue }
        return texts
    }

    /// Whether a target still has the content from which a plan starts, including replicas that no autoscaler sets.
    package static func isPlanned(_ live: JSONValue, asStartOf planned: PlannedChange) -> Bool {
        let content: JSONValue = WrittenContent.of(live, kind: planned.kind)[planned.kind.contentField] ?? [:]
        return planned.beforeDigest.map { $0 == FieldSummary.digest(before: content, after: nil, of: planned) } ?? true
    }

    /// Whether it is the change that a plan has, and so the one that approvers saw.
    package func isPlanned(as planned: PlannedChange) -> Bool {
        guard planned.verb == verb, planned.kind == target.kind, planned.target == target.name else { return false }
        if hasDigest(of: planned) { return true }
        return Set([inEarlierOrder, asPredicted]).contains { $0.after != after && $0.hasDigest(of: planned) }
    }

    private func hasDigest(of planned: PlannedChange) -> Bool {
        let change = change(named: planned.name)
        guard WithheldUID.stored(planned.uid, names: change.targetUID) else { return false }
        // The digest then leaves the replicas out.
        if planned.isAutoscaled == true, verb != .delete, change.before?["replicas"] != change.after?["replicas"] {
            return false
        }
        return FieldSummary.digest(of: change, as: planned) == planned.digest
    }
}

extension JSONValue {
    /// For a whole object whose name comes from `generateName`: the placeholder that a plan has instead.
    package var generatedName: String? {
        // The API server cuts a longer `generateName`.
        guard let prefix = self[path: "metadata", "generateName"]?.stringValue?.prefix(58),
            self[path: "metadata", "name"]?.stringValue.map({ $0.isEmpty || $0.hasPrefix(prefix) }) ?? true
        else { return nil }
        return prefix + ObjectWrite.generatedSuffix
    }
}
