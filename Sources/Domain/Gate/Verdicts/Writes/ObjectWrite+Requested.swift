import InterlockAPI
import JSON
import KubeCore

/// A write as a task stores it: a patch, and the digest of the object that it is for.
extension ObjectWrite {
    /// Why a task's write cannot be planned.
    package struct Problem: Error, Sendable, Hashable {
        package let message: String
        /// Whether the target is no longer what the write was requested for.
        package var isOutdated: Bool = false
    }

    package func requested(named name: String) -> RequestedWrite {
        var write = RequestedWrite()
        (write.name, write.target, write.verb) = (name, target, verb)
        write.patch = Self.patch(from: verb == .delete ? [:] : before ?? [:], to: after ?? [:], at: JSONPointer())
        write.baseDigest = stored.map { Self.baseDigest(of: $0, kind: target.kind) }
        return write
    }

    /// - Parameters:
    ///   - live: the target; nil if it does not exist.
    ///   - keyHolder: for a sealed creation, the ConfigMap `RequestedWrite.keyHolderOfCreations`.
    package init(_ write: RequestedWrite, on live: JSONValue?, keyHolder: JSONValue? = nil) throws(Problem) {
        let title = "\(write.target.kind.name) \(write.target.name)"
        guard live.map({ Self.baseDigest(of: $0, kind: write.target.kind) }) == write.baseDigest,
            (write.verb == .create) == (live == nil)
        else {
            let event: String = "\(live == nil ? "was deleted" : "was changed") after this write was requested"
            let exists: Bool = live != nil && write.verb == .create
            throw Problem(message: "\(title) \(exists ? "exists already" : event)", isOutdated: true)
        }
        guard let write = write.opened(with: live ?? keyHolder) else {
            throw Problem(
                message:
                    "the sealed patch for \(title) cannot be opened, or differs from its patch; request the write again"
            )
        }
        // The other operations would let a requester copy or test values that it may not read.
        guard write.patch.allSatisfy({ ["add", "remove", "replace"].contains($0["op"]) }) else {
            throw Problem(message: "the patch for \(title) may only have the operations add, remove and replace")
        }
        let base = write.verb == .delete ? nil : live.map { WrittenContent.of($0, kind: write.target.kind) }
        guard let after = Self.applying(write.patch, to: base ?? [:]) else {
            throw Problem(message: "the patch cannot be applied to \(title); request the write again")
        }
        self.init(
            write.verb, write.target, stored: live, after: write.verb == .delete && write.patch.isEmpty ? nil : after)
    }

    /// Nil if the patch does not fit. Its error could quote values of the target.
    static func applying(_ patch: [JSONObject], to content: JSONValue) -> JSONValue? {
        do { return try JSONPatch(.array(patch.map(JSONValue.object))).apply(to: content) } catch { return nil }
    }

    /// Without the replicas, which autoscalers move. The digest of the plan has them wherever they matter.
    private static func baseDigest(of object: JSONValue, kind: TargetKind) -> String {
        var content = WrittenContent.of(object, kind: kind)
        content["spec"]?["replicas"] = nil
        return ContentDigest.sha256([object[path: "metadata", "uid"] ?? .null, content])
    }

    private static func patch(from old: JSONValue, to new: JSONValue, at path: JSONPointer) -> [JSONObject] {
        func operation(_ name: JSONValue, _ path: JSONPointer, _ value: JSONValue? = nil) -> JSONObject {
            var operation: JSONObject = ["op": name, "path": .string(path.description)]
            operation["value"] = value
            return operation
        }
        if old == new { return [] }
        if let old = old.objectValue, let new = new.objectValue {
            return Set(old.keys + new.keys).sorted().flatMap { key -> [JSONObject] in
                guard let value = new[key] else { return [operation("remove", path.appending(key))] }
                return old[key].map { patch(from: $0, to: value, at: path.appending(key)) }
                    ?? [operation("add", path.appending(key), value)]
            }
        }
        guard var list = old.arrayValue, let new = new.arrayValue else { return [operation("replace", path, new)] }
        // Elements are matched by name, so that one more variable does not put all later ones into the task.
        let names = Set(new.map { $0["name"] })
        var operations: [JSONObject] = []
        for index in list.indices.reversed() where !names.contains(list[index]["name"]) {
            operations.append(operation("remove", path.appending(index)))
            list.remove(at: index)
        }
        for (index, element) in new.enumerated() {
            if index < list.count, list[index]["name"] == element["name"] {
                operations += patch(from: list[index], to: element, at: path.appending(index))
            } else {
                operations.append(operation("add", path.appending(index), element))
                list.insert(element, at: index)
            }
        }
        return operations + (new.count..<list.count).reversed().map { operation("remove", path.appending($0)) }
    }
}

/// How a task finds out whether its requester has made a write.
extension ObjectWrite {
    /// What the admission of a task keeps about this write, for `progress`.
    package func admitted(as requested: RequestedWrite) -> AdmittedTarget {
        var admitted = AdmittedTarget()
        admitted.change = requested.name
        admitted.kind = target.kind
        admitted.apiVersion = target.apiVersion
        admitted.name = target.name
        admitted.operation = operation
        admitted.uid = stored?[path: "metadata", "uid"]?.stringValue.map {
            requested.sealed == nil ? $0 : WithheldUID.digest(of: $0)
        }
        (admitted.before, admitted.after) = marks
        if verb == .delete, let before {
            admitted.after = ContentDigest.sha256(WrittenContent.recreation(ofStored: before, kind: target.kind))
            admitted.spec = before[path: "spec", "replicas"].map { ["replicas": $0] }
        }
        if verb == .update {
            let content: JSONValue? = requested.isOnlyInRollback ? after : before
            admitted.spec = content?[path: "spec", "replicas"].map { ["replicas": $0] }
        }
        return admitted
    }

    /// Digests of the target before and after the write.
    package var marks: (before: String?, after: String?) {
        let scales = before?[path: "spec", "replicas"] != after?[path: "spec", "replicas"] && verb != .delete
        func mark(_ content: JSONValue) -> String { Self.mark(of: content, withReplicas: scales) }
        let digest: (JSONValue) -> String =
            verb == .update && !changesOnlyIncidentalValues
            ? { mark(IncidentalValues.comparable($0, of: target.kind)) } : mark
        return (before.map(digest), after.map { digest(WrittenContent.setting(restartTime: nil, in: $0)) })
    }

    private var changesOnlyIncidentalValues: Bool {
        IncidentalValues.areOnlyChange(from: before ?? [:], to: after ?? [:], of: target.kind)
    }

    /// A mark leaves out the incidental values, unless its write changes nothing else.
    private static func isMarked(_ content: JSONValue, of kind: TargetKind, by mark: String?, withReplicas: Bool)
        -> Bool
    {
        Self.mark(of: content, withReplicas: withReplicas) == mark
            || Self.mark(of: IncidentalValues.comparable(content, of: kind), withReplicas: withReplicas) == mark
    }

    private static func mark(of content: JSONValue, withReplicas: Bool) -> String {
        var content = content
        if !withReplicas { content["spec"]?["replicas"] = nil }
        return ContentDigest.sha256(content)
    }

    package enum Progress: Sendable, Hashable {
        case unchanged
        case written
        /// The target is neither as it was, nor as the write leaves it.
        case changed
    }

    /// - Parameter live: the target; nil if it does not exist.
    package static func progress(of write: RequestedWrite, admitted: AdmittedTarget, live: JSONValue?) -> Progress {
        let kind = write.target.kind
        guard let live else { return write.verb == .create ? .unchanged : write.verb == .delete ? .written : .changed }
        let isSame =
            admitted.uid == nil || WithheldUID.stored(admitted.uid, names: live[path: "metadata", "uid"]?.stringValue)
        if write.verb == .delete {
            let options: JSONValue? = applying(write.patch, to: [:])?["deleteOptions"]
            if !isSame || DeletionOptions.areInEffect(options, on: live) { return .written }
        }
        guard isSame else { return .changed }
        let content =
            write.verb == .create ? WrittenContent.of(new: live, kind: kind) : WrittenContent.of(live, kind: kind)
        let scales = write.verb == .create || write.patch.contains { $0["path"] == "/spec/replicas" }
        let result: JSONValue = WrittenContent.setting(restartTime: nil, in: content)
        if isMarked(content, of: kind, by: admitted.before, withReplicas: scales) { return .unchanged }
        let isWritten: Bool = [result, WrittenContent.withAnyRollValue(result)].contains {
            isMarked($0, of: kind, by: admitted.after, withReplicas: scales)
        }
        return write.verb != .delete && isWritten ? .written : .changed
    }
}

extension AdmittedTarget {
    /// For an update: the replicas that its target had at the admission.
    package var startingReplicas: JSONValue? { operation == .apply ? spec?["replicas"] : nil }

    /// The target as if nobody had scaled it since the admission.
    package func unscaled(_ live: JSONValue?) -> JSONValue? {
        startingReplicas.flatMap { live?.merging(patch: ["spec": ["replicas": $0]]) } ?? live
    }
}

extension RequestedWrite {
    /// The replicas that it sets; nil if it keeps them.
    package var replicas: JSONValue? {
        guard verb != .create else { return ObjectWrite.applying(patch, to: [:])?[path: "spec", "replicas"] }
        return patch.last { $0["path"] == "/spec/replicas" }?["value"]
    }

    /// Whether it creates a hook of a Helm release. Helm first deletes the hook of an earlier revision.
    package var createsHook: Bool { verb == .create && ObjectWrite.applying(patch, to: [:])?.isHelmHook == true }
}

extension ObjectWrite {
    /// Whether the approval of another write would include this one as its way back.
    package func reverses(_ other: ObjectWrite) -> Bool {
        let requested: RequestedWrite = other.requested(named: "write")
        return reverses(requested, admitted: other.admitted(as: requested))
    }

    /// Whether it takes an admitted write back: its target is as that write left it, and becomes what it was before.
    ///
    /// - Parameter ignoringScale: whether somebody else may have changed the replicas since that write.
    package func reverses(_ write: RequestedWrite, admitted: AdmittedTarget, ignoringScale: Bool = false) -> Bool {
        guard write.target.kind == target.kind, write.target.name == target.name else { return false }
        let scales: Bool = write.patch.contains { $0["path"] == "/spec/replicas" }
        var result: JSONValue = after ?? [:]
        // Interlock keeps nothing of a Secret's values, so it can only compare the keys.
        let isRewritten: Bool = target.kind == .secret && write.patch.contains { $0["path"] == "/spec/values" }
        if isRewritten { result["spec"]?["values"] = nil }
        // Otherwise a new order could restart the pods of a workload that the admitted write has only scaled.
        let isEarlier: Bool =
            changesOnlyIncidentalValues
            ? Self.mark(of: result, withReplicas: scales) == admitted.before
            : Self.isMarked(result, of: target.kind, by: admitted.before, withReplicas: scales)
        switch (write.verb, verb) {
        case (.create, .delete):
            guard after == nil, let before else { return false }
            // Kubernetes writes into a claim when it binds a volume.
            return follows(write, admitted: admitted, ignoringScale: ignoringScale)
                || (target.kind == .claim
                    && ContentDigest.sha256(WrittenContent.recreation(ofStored: before, kind: .claim)) == admitted.after)
        case (.delete, .create):
            // A manifest can have fewer replicas than an autoscaler or a person had set.
            return ContentDigest.sha256(WrittenContent.recreation(of: result)) == admitted.after
                && result[path: "spec", "replicas"].podCount ?? 0 <= max(1, admitted.spec?["replicas"].podCount ?? 0)
        case (.update, .update):
            // A rollback cannot remove the keys that came from `stringData`.
            if isRewritten, marks.after == admitted.after { return true }
            let restoresReplicas: Bool = ignoringScale && result[path: "spec", "replicas"] == admitted.startingReplicas
            return isEarlier && (scales || keepsReplicas || restoresReplicas)
                && (isRewritten || follows(write, admitted: admitted, ignoringScale: ignoringScale))
        default: return false
        }
    }

    /// Whether its target is as an admitted write left it.
    package func follows(_ write: RequestedWrite, admitted: AdmittedTarget, ignoringScale: Bool) -> Bool {
        var live: JSONValue? = stored
        if ignoringScale, let replicas = write.replicas { live?["spec"]?["replicas"] = replicas }
        return Self.progress(of: write, admitted: admitted, live: live) == .written
    }

    /// Whether it is an admitted update, apart from incidental values and from the replicas that its target has now.
    package func matches(_ write: RequestedWrite, admitted: AdmittedTarget) -> Bool {
        guard verb == .update, write.verb == .update, write.target.kind == target.kind,
            write.target.name == target.name,
            IncidentalValues.occur(in: target.kind), let before, let after,
            WithheldUID.stored(admitted.uid, names: stored?[path: "metadata", "uid"]?.stringValue),
            WrittenContent.restartTime(of: before) == WrittenContent.restartTime(of: after)
        else { return false }
        let unscaled = ObjectWrite(verb, target, stored: admitted.unscaled(stored), after: after)
        return [self, asPredicted, unscaled, unscaled.asPredicted].contains {
            $0.marks == (admitted.before, admitted.after)
        }
    }

    /// Whether it leaves its target as the admitted write of a rollback would.
    package func hasResult(of admitted: AdmittedTarget) -> Bool {
        if admitted.operation == .delete { return verb == .delete && after == nil }
        guard verb == .update, !changesOnlyIncidentalValues, let before, let after,
            WrittenContent.restartTime(of: before) == WrittenContent.restartTime(of: after)
        else { return false }
        let result: JSONValue = WrittenContent.setting(restartTime: nil, in: after)
        return [true, false].contains { Self.isMarked(result, of: target.kind, by: admitted.after, withReplicas: $0) }
            && (keepsReplicas || after[path: "spec", "replicas"] == admitted.spec?["replicas"])
    }

    private var keepsReplicas: Bool { before?[path: "spec", "replicas"] == after?[path: "spec", "replicas"] }
}
