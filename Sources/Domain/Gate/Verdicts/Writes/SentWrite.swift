import InterlockAPI
import JSON
import KubeCore

/// A write with the very values that the API server would store, to recognize it on its target.
package struct SentWrite: Sendable {
    package let attempt: WriteAttempt
    private let write: ObjectWrite
    private let result: JSONValue?
    /// The UIDs of the object: a creation has another one in each attempt.
    private var uids: Set<String>

    /// - Parameters:
    ///   - name: of the object, after the API server has generated it.
    ///   - version: on which the API server tries the write.
    ///   - result: the object of the review; nil for a subresource that has a kind of its own.
    package init(_ write: ObjectWrite, name: String, version: String?, result: JSONValue?) {
        var attempt = WriteAttempt()
        attempt.name = name
        if write.verb == .update {
            attempt.resourceVersion = version
            let generation: Int64? = write.stored?[path: "metadata", "generation"]?.integerValue
            let isRaised: Bool = result.map { $0[path: "metadata", "generation"]?.integerValue != generation } ?? true
            attempt.generation = isRaised ? generation.map { Int(Int32(clamping: $0)) } : nil
        }
        self.attempt = attempt
        self.write = write
        self.result = result
        uids = Set([(write.stored ?? result)?[path: "metadata", "uid"]?.stringValue].compactMap(\.self))
    }

    /// The UID that the API server gave the object of this attempt; nil unless it is a creation.
    package var createdUID: String? { write.verb == .create ? result?[path: "metadata", "uid"]?.stringValue : nil }

    /// Joins an attempt that asks for the same, if the API server can store at most one of the two.
    package mutating func join(_ other: SentWrite) -> Bool {
        guard attempt == other.attempt, write.verb == other.write.verb, write.after == other.write.after,
            write.verb == .create || uids == other.uids
        else { return false }
        uids.formUnion(other.uids)
        return true
    }

    /// - Parameter live: the target; nil if it does not exist.
    package func outcome(seeing live: JSONValue?, isLate: Bool, isWatched: Bool) -> AttemptOutcome {
        var sighting = WriteAttempt.Sighting(live, progress: .unchanged, isLate: isLate)
        sighting.isWatched = isWatched
        let isSame: Bool =
            live.map { uids.isEmpty || uids.contains($0[path: "metadata", "uid"]?.stringValue ?? "") } ?? false
        switch (write.verb, live) {
        case (.create, _): if isSame { sighting.progress = .written }
        case (.delete, let live?) where isSame:
            if DeletionOptions.areInEffect(write.after?["deleteOptions"], on: live) { sighting.progress = .written }
        case (.delete, _), (.connect, _): sighting.progress = .written
        case (.update, let live?) where isSame: compare(live, in: &sighting)
        case (.update, _): return .unknown
        }
        return attempt.outcome(of: write.verb, after: sighting)
    }

    private func compare(_ live: JSONValue, in sighting: inout WriteAttempt.Sighting) {
        func content(_ object: JSONValue) -> JSONValue {
            var content = WrittenContent.of(object, kind: write.target.kind)
            content["status"] = object["status"]
            return content
        }
        func paths(from old: JSONValue, to new: JSONValue) -> [String] {
            JSONDifference.between(before: old, after: new).map { $0.path + "/" }
        }
        func touch(_ paths: [String], _ path: String) -> Bool {
            paths.contains { $0.hasPrefix(path) || path.hasPrefix($0) }
        }
        let (old, now) = (content(write.stored ?? [:]), content(live))
        var new: JSONValue = result.map(content) ?? write.after ?? [:]
        if result == nil { new["status"] = old["status"] }
        let (written, sinceOld, sinceNew) = (
            paths(from: old, to: new), paths(from: old, to: now), paths(from: new, to: now)
        )
        // One field is enough, because others may have been overwritten since.
        if written.contains(where: { !touch(sinceNew, $0) }) {
            sighting.progress = .written
        } else if written.contains(where: { touch(sinceOld, $0) }) {
            sighting.progress = .changed
        }
        sighting.hasOtherChanges = !sinceOld.isEmpty
    }
}
