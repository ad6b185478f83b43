import InterlockAPI
import JSON
import KubeCore

/// What a rollback of direct writes does to one object.
///
/// All writes are reverted in memory, the latest first, so that the object is written once and never passes through the
/// states in between. A field is restored only if it still has the value that was written.
package struct WriteReversal: Sendable, Hashable {
    /// Its entry in `managedFields` shows that an object was rolled back before.
    package static let fieldManager: String = "kubectl-interlock"

    package enum Action: Sendable, Hashable {
        case none
        /// With a merge patch.
        case restore(JSONValue)
        case delete
    }

    /// Something that the rollback leaves as it is.
    package struct Remainder: Sendable, Hashable {
        package let write: String
        /// Nil for the whole write.
        package let path: String?
        package let reason: String
    }

    package private(set) var action: Action = .none
    /// The object's content now, and after the rollback. They contain values that only its readers may see.
    package private(set) var before: JSONValue?
    package private(set) var after: JSONValue?
    package private(set) var remainders: [Remainder] = []
    /// Where someone else wrote after the agent. Earlier writes to these fields must stay, too.
    private var overwritten: [[String]] = []
    private let needed: [String: String]

    /// - Parameters:
    ///   - writes: to one object, the latest first.
    ///   - live: the object of that name; nil if there is none.
    ///   - holders: see `RecordedWrite.locked`.
    ///   - replaced: a deleted object whose place this one may have taken, as with `kubectl replace --force`.
    ///   - needed: the paths of fields that must stay, each with the workload that needs it.
    package init(
        of writes: [RecordedWrite], live: JSONValue?, holders: [JSONValue]?, replaced: String? = nil,
        needed: [String: String] = [:]
    ) {
        self.needed = needed
        guard let latest = writes.first else { return }
        let creation: RecordedWrite? = writes.first { $0.verb == .create }
        guard let live, WithheldUID.stored(latest.uidDigest, names: live[path: "metadata", "uid"]?.stringValue),
            live[path: "metadata", "deletionTimestamp"] == nil
        else {
            // An object that came and went within the period has left nothing to restore.
            for write in writes where creation == nil {
                let reason: String? = write.verb == .update ? "the object was deleted since" : nil
                if let reason = write.omission ?? reason { keep(write, because: reason) }
            }
            return
        }
        let content: JSONValue = WrittenContent.of(live, kind: latest.kind)
        var restored: JSONValue = content
        for write in writes {
            if let reason = write.omission {
                keep(write, because: reason)
                overwritten += write.changes.map { ChangedField.steps(of: $0.path) }
            } else {
                revert(write, in: &restored, of: live, holders: holders)
            }
        }
        // Without its empty maps, the patch would also remove the annotations that the content omits.
        if restored != content { restored = WrittenContent.of(restored, kind: latest.kind) }
        let patch: JSONValue? = JSONMergePatch.difference(from: content, to: restored)
        if let creation, creation.omission == nil {
            let object: JSONValue = live.merging(patch: patch ?? [:])
            guard let reason = Self.reason(toKeep: object, createdBy: creation, replaced: replaced) else {
                self.remainders = []
                self.before = content
                self.action = .delete
                return
            }
            keep(creation, because: reason)
        }
        guard restored != content else { return }
        if Self.deletesVolumes(from: content, to: restored) {
            keep(latest, because: "fewer replicas would delete volumes; restore it yourself if you accept that")
        } else if let patch {
            before = content
            after = restored
            action = .restore(patch)
        } else {
            keep(latest, because: "a merge patch cannot set its previous null value")
        }
    }

    private mutating func revert(
        _ write: RecordedWrite, in content: inout JSONValue, of live: JSONValue, holders: [JSONValue]?
    ) {
        let seals: JSONValue? = write.unlocked(with: holders)
        guard let seals else {
            overwritten += write.changes.map { ChangedField.steps(of: $0.path) }
            let titles: [String] = write.keyHolderTitles
            return keep(
                write,
                because: holders == nil
                    ? "to decrypt its previous values, you need get on \(titles.joined(separator: " and on "))"
                    : "its previous values cannot be decrypted, because \(titles.joined(separator: " or ")) was created again"
            )
        }
        for field in write.changes {
            let steps: [String] = ChangedField.steps(of: field.path)
            let current: JSONValue? = ChangedField.value(at: steps, in: content)
            if let user = needed[field.path] {
                keep(write, field.path, because: "\(user) needs it")
                continue
            }
            var written: ChangedField?
            let isPrevious: Bool
            if let sealed = seals[field.path] {
                let seal = FieldSeal(target: live, steps: steps)
                written = seal.open(sealed, seeing: current, position: field.position)
                isPrevious = seal.isPrevious(current, in: sealed)
            } else {
                if current == field.to {
                    written = ChangedField(steps: steps, before: field.from, after: current, position: field.position)
                }
                isPrevious = current == field.from
            }
            let isOverwritten: Bool = overwritten.contains { $0.starts(with: steps) || steps.starts(with: $0) }
            if !isOverwritten, let restored = written?.restored(in: content) {
                content = restored
                continue
            }
            if !isPrevious || !Self.wasRolledBack(live, after: write) { overwritten.append(steps) }
            if isPrevious {
                remainders.removeAll { $0.path.map { ChangedField.steps(of: $0).starts(with: steps) } == true }
            } else {
                keep(write, field.path, because: "it was changed again after this write")
            }
        }
    }

    private mutating func keep(_ write: RecordedWrite, _ path: String? = nil, because reason: String) {
        guard path == nil || !remainders.contains(where: { $0.path == path }) else { return }
        remainders.append(Remainder(write: write.id, path: path, reason: reason))
    }

    private static func wasRolledBack(_ live: JSONValue, after write: RecordedWrite) -> Bool {
        (live[path: "metadata", "managedFields"]?.arrayValue ?? []).contains { entry in
            let time: Timestamp? = entry["time"]?.stringValue.flatMap(Timestamp.init(parsing:))
            return entry["manager"] == .string(fieldManager) && time.map { $0 >= write.at.withoutFraction } == true
        }
    }

    /// Why an object that the agent created is not deleted; nil if it is.
    private static func reason(toKeep object: JSONValue, createdBy write: RecordedWrite, replaced: String?)
        -> String?
    {
        if let replaced {
            return "it may have replaced \(replaced), which cannot be restored; delete it yourself if not"
        }
        if ["PersistentVolumeClaim", "PersistentVolume", "Namespace"].contains(write.kind.name)
            || object[path: "spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted"] == "Delete"
        {
            return "its deletion would lose data; delete it yourself if you accept that"
        }
        if object.hasKeepAnnotation {
            return "it has the annotation \(InterlockKey.keep)"
        }
        return RecordedWrite.digest(ofCreated: object, kind: write.kind) == write.contentDigest
            ? nil : "it was changed after its creation; delete it yourself if nobody needs it"
    }

    private static func deletesVolumes(from content: JSONValue, to restored: JSONValue) -> Bool {
        restored[path: "spec", "persistentVolumeClaimRetentionPolicy", "whenScaled"] == "Delete"
            && restored[path: "spec", "replicas"].podCount ?? 1 < content[path: "spec", "replicas"].podCount ?? 1
    }
}
