import Dispatch
import Evidence
import JSON
import KubeCore
import Logging
import Providers

/// Reads and writes the two copies of a `JournalHandover`. A failure of one never keeps the other from being written.
struct HandoverStore: Sendable {
    /// On the ConfigMap of `JournalHeads`.
    private static let annotation: String = "interlock.dev/handover"
    private static let diskLimit: Duration = .seconds(5)

    let folder: JournalFolder
    let heads: JournalHeads
    let logger: Logger
    /// Not the queue of the journal's files, which can be busy for long with reading them.
    private let disk: DispatchQueue = DispatchQueue(label: "interlock.journal.handover")

    func find() async -> JournalTakeover.Found {
        var found = JournalTakeover.Found(inFolder: await onDisk { try $0.handover().flatMap(JournalHandover.init) })
        do { found.inCluster = Self.handover(in: try await heads.client.get(heads.reference)) } catch {
            found.isClusterRead = false
            warn("cannot read the journal's handover from the cluster", error)
        }
        return found
    }

    /// - Parameter last: as this term saved it before.
    /// - Returns: what was saved.
    func save(_ wanted: JournalHandover, after last: JournalHandover?) async -> JournalHandover {
        var handover: JournalHandover = wanted
        do {
            if try await store(handover) {
                handover.stored = handover.saved
            } else {
                handover.halts = last?.halts ?? []
            }
        } catch {
            // A halt that is gone may have been ended by a restore, which only the cluster's copy could have shown.
            handover.halts = Set(handover.halts + (last?.halts ?? [])).sorted()
            warn("cannot store the journal's handover in the cluster", error)
        }
        _ = await onDisk { [handover] folder -> Bool? in
            let existing: JournalHandover? = try folder.handover().flatMap(JournalHandover.init)
            guard existing.map({ $0.isOlder(than: handover) }) ?? true else { return false }
            try folder.replaceHandover(with: handover.json.bytes())
            return true
        }
        return handover
    }

    /// False if the cluster's copy must stay: it is a later leader's, or the evidence of a restore.
    private func store(_ handover: JournalHandover, attempts: Int = 3) async throws -> Bool {
        let existing: JSONValue? = try await heads.client.get(heads.reference)
        if let copy = Self.handover(in: existing),
            handover.started < copy.started || handover.showsRestore(ofClusterWith: copy)
        {
            return false
        }
        let annotations: JSONObject = [Self.annotation: .string(handover.json.text())]
        let manifest: JSONValue = heads.manifest.merging(patch: ["metadata": ["annotations": .object(annotations)]])
        do {
            _ = try await heads.client.apply(
                heads.reference, existing.map { OwnedObjects.conditional(manifest, on: $0) } ?? manifest,
                as: "interlock-journal-handover", mode: ApplyMode(isForced: true))
            return true
        } catch let status as Status where status.hasCode(.conflict) && attempts > 1 {
            return try await store(handover, attempts: attempts - 1)
        }
    }

    private static func handover(in configMap: JSONValue?) -> JournalHandover? {
        configMap?[path: "metadata", "annotations", annotation]?.stringValue.flatMap { JournalHandover(Array($0.utf8)) }
    }

    /// Nil if the volume fails or hangs. The journal's own writes report that.
    private func onDisk<Result: Sendable>(_ work: @escaping @Sendable (JournalFolder) throws -> Result?) async
        -> Result?
    {
        let result: Result?? = await Waiting.atMost(Self.diskLimit) { [disk, folder] () -> Result? in
            await withCheckedContinuation { continuation in
                disk.async { continuation.resume(returning: try? work(folder)) }
            }
        }
        return result ?? nil
    }

    private func warn(_ message: Logger.Message, _ error: any Error) {
        if !Task.isCancelled { logger.warning(message, metadata: ["error": "\(error)"]) }
    }
}
