import Differences
import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// What `rollback` does to one object that direct writes have changed.
package struct WriteRollback: Sendable {
    /// Of the record. The object itself can be cluster-scoped.
    package let namespace: String
    /// The latest first. Not empty.
    package let writes: [RecordedWrite]
    /// The title of a deleted object whose place this one may have taken.
    let replaced: String?
    /// The Secrets that an agent changed or deleted at about the same time. Interlock cannot restore them.
    let changedSecrets: Set<String>
    /// The arguments of a rollback that includes the later writes to the same fields; nil if there are none.
    let withLaterWrites: String?
    /// When an agent last wrote these fields, if they can leave failing pods behind.
    let podValuesWrittenAt: Timestamp?
    /// The paths of fields that must stay, each with the workload that needs it.
    var needed: [String: String] = [:]
    package internal(set) var reversal: WriteReversal = WriteReversal(of: [], live: nil, holders: nil)
    /// Why nothing is written to the object, whatever `reversal` says.
    var obstacle: String?
    var kind: ResourceKind?
    var live: JSONValue?
    /// Pods that are deleted afterward, because nothing else would give them the restored values.
    var stuckPods: [PodView] = []
    /// Whether the user may not list the pods.
    var hasUnknownPods: Bool = false
    /// The kinds that decide where traffic flows, and that the user may not list.
    var unreadKinds: [TargetKind] = []

    package var title: String { "\(writes[0].title) in \(namespace)" }
    package var changesObject: Bool { action != .none }
    /// Whether it changes the object or replaces pods.
    package var hasWork: Bool { changesObject || (obstacle == nil && !stuckPods.isEmpty) }
    package var deletesObject: Bool { action == .delete }
    var action: WriteReversal.Action { obstacle == nil ? reversal.action : .none }

    var version: DeletePreconditions {
        DeletePreconditions(
            uid: live?[path: "metadata", "uid"]?.stringValue,
            resourceVersion: live?[path: "metadata", "resourceVersion"]?.stringValue)
    }

    package var text: String {
        switch action {
        case .restore: "restores the previous values"
        case .delete: "deletes it, because the agent created it"
        case .none where hasWork: "has its previous values, but not all its pods do"
        case .none: remainders.isEmpty ? "nothing is left to restore" : "is kept"
        }
    }

    package var difference: ChangeDifference? {
        guard case .restore = action else { return nil }
        return ChangeDifference(change: title, before: reversal.before, after: reversal.after)
    }

    /// What cannot be rolled back, and why.
    package var remainders: [String] {
        if let obstacle { return [obstacle] }
        let isPaused: Bool = changesTemplate && reversal.after?[path: "spec", "paused"] == true
        return reversal.remainders.map { "\($0.path ?? "write/\($0.write)"): \($0.reason)" }
            + (isPaused ? ["its pods, because it is paused; run kubectl rollout resume afterward"] : [])
    }

    private var changesTemplate: Bool {
        reversal.before?[path: "spec", "template"] != reversal.after?[path: "spec", "template"]
    }

    /// What the user should know besides the diff, as sentences.
    package var notes: [String] {
        var notes: [String] = []
        if let withLaterWrites, !reversal.remainders.isEmpty {
            notes = ["An agent wrote these fields again. To roll that back too, run:", "interlock \(withLaterWrites)"]
        }
        if ([obstacle ?? ""] + needed.values).contains(where: { $0.hasPrefix("Pod ") }) {
            notes.append("Repeat the rollback when that pod has been replaced.")
        }
        if hasWork, !stuckPods.isEmpty {
            let names: String = stuckPods.map(\.name).inWords
            notes.append("These pods started after the writes and are not ready, so they are replaced: \(names).")
        }
        guard changesObject else { return notes }
        if changesTemplate, reversal.after?[path: "spec", "strategy", "type"] == "Recreate" {
            notes.append("Its strategy is Recreate, so all its pods stop before their replacements start.")
        }
        if changesTemplate, reversal.after?[path: "spec", "updateStrategy", "type"] == "OnDelete" {
            notes.append("Its strategy is OnDelete, so its ready pods keep the agent's values until you delete them.")
        }
        if !unreadKinds.isEmpty {
            let kinds: String = unreadKinds.map(\.usualPlural).inWords
            notes.append("You cannot list \(kinds), so it is unknown whether this cuts off traffic.")
        }
        if hasUnknownPods { notes.append("You cannot list pods. Those that are not ready may need to be deleted.") }
        if writes[0].kind == .configMap, !deletesObject {
            notes.append("Ready pods that read it only at their start keep the current values until they restart.")
        }
        if let release = live?[path: "metadata", "annotations", "meta.helm.sh/release-name"]?.stringValue {
            notes.append(
                "It belongs to the Helm release \(release), whose next upgrade may conflict with this edit. If Helm made the writes, prefer helm \(deletesObject ? "rollback or helm uninstall" : "rollback")."
            )
        }
        return notes
    }

    /// One step for each object, in the order in which they are written: that of the latest writes, except that ConfigMaps are
    /// restored first. The pods that the other steps start must read the previous values.
    static func steps(of passed: PassedWrites) -> [WriteRollback] {
        func object(of entry: PassedWrites.Entry) -> [String] {
            [entry.namespace, entry.write.kind.rawValue, entry.write.name]
        }
        func identity(of entry: PassedWrites.Entry) -> [String] { object(of: entry) + [entry.write.uidDigest ?? ""] }
        let groups: [[String]: [PassedWrites.Entry]] = Dictionary(grouping: passed.entries, by: identity)
        let created: Set<[String]> = Set(passed.entries.filter { $0.write.verb == .create }.map(identity))
        let selected: Set<String> = Set(passed.entries.map(\.write.id))
        let steps: [WriteRollback] = passed.entries.map(identity).withoutRepetition.compactMap { key in
            guard let entries = groups[key], let oldest = entries.last else { return nil }
            let replaced: PassedWrites.Entry? = passed.all.first {
                $0.namespace == oldest.namespace && oldest.write.mayReplace($0.write)
                    && !created.contains(identity(of: $0))
            }
            let secrets: [PassedWrites.Entry] = passed.all.filter {
                $0.namespace == oldest.namespace && $0.write.kind == .secret && $0.write.verb != .create
                    && oldest.write.at - $0.write.at <= .seconds(3_600)
            }
            let paths: [String] = entries.flatMap(\.write.changes).map { $0.path + "/" }
            let later: [PassedWrites.Entry] = passed.all.prefix { $0.write.id != oldest.write.id }.filter { entry in
                !selected.contains(entry.write.id) && identity(of: entry) == key
                    && entry.write.changes.contains { field in
                        paths.contains { $0.hasPrefix(field.path + "/") || field.path.hasPrefix($0) }
                    }
            }
            var wider = Regression()
            (wider.writes, wider.namespace) = ((later + entries).map(\.write.id), oldest.namespace)
            return WriteRollback(
                namespace: oldest.namespace, writes: entries.map(\.write), replaced: replaced?.write.title,
                changedSecrets: Set(secrets.map(\.write.name)),
                withLaterWrites: later.isEmpty ? nil : wider.rollbackArguments,
                podValuesWrittenAt: (later + entries).map(\.write).filter(RollbackNeighbors.mayLeavePods).map(\.at)
                    .max())
        }
        func isEarly(_ step: WriteRollback) -> Bool {
            step.writes[0].kind == .configMap && step.writes.allSatisfy { $0.verb == .update }
        }
        return steps.filter(isEarly) + steps.filter { !isEarly($0) }
    }
}

extension [WriteRollback] {
    /// Equal for two rollbacks that write the same. It includes the UIDs, so that it confirms no guess at a hidden value.
    package var digest: String {
        let actions: [JSONValue] = filter(\.hasWork).map { step in
            let patch: JSONValue =
                if case .restore(let patch) = step.action { patch } else { .bool(step.deletesObject) }
            return [.string(step.version.uid ?? ""), patch, step.stuckPods.map(\.name).json]
        }
        return ContentDigest.sha256(.array(actions))
    }
}

extension RecordedWrite {
    /// Whether this creation can be one half of a replacement or a renaming, and `other` the other half.
    fileprivate func mayReplace(_ other: RecordedWrite) -> Bool {
        guard other.verb == .delete, other.kind == kind else { return false }
        if other.name == name { return other.at <= at }
        // Jobs and pods are deleted when their work is done.
        return ![.job, .pod].contains(kind) && other.agent == agent
            && max(at - other.at, other.at - at) <= .seconds(3_600)
    }
}
