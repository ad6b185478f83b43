import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Text

/// The records of verdicts that a user can read, and what they lack.
package struct RecordedVerdicts: Sendable {
    package struct Entry: Sendable {
        package let namespace: String
        package internal(set) var group: VerdictGroup
        /// The IDs of the earlier groups whose repeats it includes.
        package internal(set) var earlierIDs: [String] = []
        /// The verdicts on tasks of the same namespace in which a person decided.
        var decisions: [VerdictOccurrence] = []

        /// Only the repeats that satisfy a condition; nil if there is none.
        func narrowed(to isIncluded: (VerdictOccurrence) -> Bool) -> Entry? {
            var part: Entry = self
            part.group = group.narrowed(to: isIncluded)
            return part.group.occurrences.isEmpty ? nil : part
        }
    }

    /// Verdicts that are missing. The empty namespace stands for any.
    package struct Gap: Sendable {
        package let namespace: String
        package let reason: String
    }

    package let records: [VerdictRecord]
    /// Why some records could not be read.
    package let unreadable: [Gap]
    package let policies: [GuardPolicy]
    /// What the statuses of policies count. They also have the writes from before the upgrade to 0.4.0, and users
    /// without a role in the namespace can read them.
    private var counted: WriteStatistics = WriteStatistics()
    /// Whether a policy has counted writes without keeping their namespace.
    package private(set) var lacksNamespaces: Bool = false

    /// - Parameter namespaces: the empty name stands for all.
    package init(
        _ records: [VerdictRecord], policies: [GuardPolicy] = [], in namespaces: [String] = [""], since: Timestamp,
        unreadable: [Gap] = []
    ) {
        self.records = records.map { VerdictRecord(metadata: $0.metadata, status: $0.status.since(since)) }
        self.policies = policies
        self.unreadable = unreadable
        func isShown(_ namespace: String?) -> Bool { namespaces == [""] || namespace.map(namespaces.contains) == true }
        for writes in policies.compactMap({ $0.status.writes?.since(since) }) {
            counted.counts += writes.counts.filter { isShown($0.namespace) }
            counted.recent += writes.recent.filter { isShown($0.namespace) && $0.at ?? since >= since }
            if namespaces != [""], writes.counts.contains(where: { $0.namespace == nil }) { lacksNamespaces = true }
        }
    }

    /// The latest first.
    package var entries: [Entry] {
        var own: [Entry] = records.flatMap { record in
            Self.entries(of: record)
        }
        var others: [Entry] = []
        for write in counted.recent {
            let recorded: Int? = own.firstIndex { entry in
                entry.namespace == write.namespace && entry.group.user == write.user && entry.group.source == .write
                    && entry.group.outcome == write.outcome
                    && (entry.group.summary.hasPrefix(write.summary)
                        || entry.group.occurrences.contains { $0.at.withoutFraction == write.at })
            }
            if let recorded {
                // A policy can show a write some seconds before the record does, and links from that time must still work.
                own[recorded].earlierIDs.append(VerdictGroup(write).id)
            } else {
                others.append(Entry(namespace: write.namespace, group: VerdictGroup(write)))
            }
        }
        return (own + others).sorted { $0.group.lastAt > $1.group.lastAt }
    }

    /// A record keeps the restarts of two versions of a workload apart, for previews. To a reader, they are repeats.
    private static func entries(of record: VerdictRecord) -> [Entry] {
        var entries: [Entry] = []
        var places: [VerdictGroup: Int] = [:]
        let decisions: [VerdictOccurrence] = record.status.groups.filter { $0.source == .task }.flatMap(\.occurrences)
            .filter { !$0.answers.isEmpty }
        for group in record.status.groups {
            var shown: VerdictGroup = group
            shown.id = ""
            shown.occurrences = []
            shown.sample = nil
            shown.policiesDigest = nil
            guard let place = places[shown] else {
                places[shown] = entries.count
                entries.append(Entry(namespace: record.metadata.namespace, group: group, decisions: decisions))
                continue
            }
            entries[place].earlierIDs.append(group.id)
            entries[place].group.occurrences = (group.occurrences + entries[place].group.occurrences).sorted {
                $0.at < $1.at
            }
        }
        return entries
    }

    /// Policies and records count the same writes, so each figure comes from the one that has more.
    package var counts: [WriteCount] {
        let own: [WriteCount] = records.flatMap(\.status.counts)
        let coarse = Set((own + counted.counts).filter { $0.namespace == nil }.map(\.day))
        func key(_ count: WriteCount) -> String {
            "\(count.day) \(count.outcome) \(count.isAudited) \(coarse.contains(count.day) ? "" : count.namespace ?? "")"
        }
        return Dictionary(grouping: own, by: key)
            .merging(Dictionary(grouping: counted.counts, by: key)) { $1.total > $0.total ? $1 : $0 }
            .sorted { $0.key < $1.key }.flatMap(\.value)
    }

    /// What a preview or a draft cannot take into account.
    package var gaps: [Gap] {
        let full: [Gap] = records.compactMap { record in
            record.status.droppedUntil.map {
                Gap(
                    namespace: record.metadata.namespace,
                    reason:
                        "the record of namespace \(record.metadata.namespace) could not hold all changes, and lacks some until \($0.withoutFraction)"
                )
            }
        }
        let missing: [Gap] = Dictionary(grouping: counts) { $0.namespace ?? "" }.compactMap { namespace, all in
            let own: Int = records.first { $0.metadata.namespace == namespace }?.status.counts.total ?? 0
            guard unreadable.isEmpty, !namespace.isEmpty, all.total > own else { return nil }
            return Gap(
                namespace: namespace,
                reason:
                    "the record of namespace \(namespace) lacks \(NumberText.count(all.total - own, "write")), from before it began or from the last seconds"
            )
        }
        return unreadable + (full + missing).sorted { $0.namespace < $1.namespace }
    }
}

extension [WriteCount] {
    var total: Int { reduce(0) { $0 + $1.count } }
}

extension VerdictGroup {
    fileprivate init(_ write: StoppedWrite) {
        self.init()
        var occurrence = VerdictOccurrence()
        occurrence.at = write.at ?? occurrence.at
        id = String(ContentDigest.sha256(write.json).suffix(16))
        user = write.user
        summary = write.summary
        outcome = write.outcome
        isAudited = write.isAudited
        reason = write.reason
        occurrences = [occurrence]
    }
}

extension ClusterSession {
    /// A record that is forbidden or not installed becomes a gap.
    ///
    /// - Parameter namespaces: the empty name stands for all.
    func verdictRecords(in namespaces: [String]) async throws -> ([VerdictRecord], [RecordedVerdicts.Gap]) {
        var records: [VerdictRecord] = []
        var gaps: [RecordedVerdicts.Gap] = []
        for namespace in namespaces {
            do {
                records = try await reduce(VerdictRecord.kind, in: [namespace], into: records) {
                    $0.append(try Self.decode($1))
                }
            } catch {
                gaps.append(
                    .init(namespace: namespace, reason: try Self.reason(whyUnreadable: VerdictRecord.kind, error)))
            }
        }
        return (records, gaps)
    }

    /// The verdicts on one task and its writes, without the other repeats of their groups.
    package func verdicts(ofTask name: String, in namespace: String) async throws -> [RecordedVerdicts.Entry] {
        RecordedVerdicts(try await verdictRecords(in: [namespace]).0, since: Timestamp(seconds: 0)).entries.compactMap {
            entry in entry.narrowed { entry.group.task(of: $0) == name }
        }
    }

    package func verdicts(in namespaces: [String], since: Timestamp) async throws -> RecordedVerdicts {
        let (records, gaps) = try await verdictRecords(in: namespaces)
        var policies: [JSONValue] = []
        do throws(APIError) {
            policies = try await client.listAll(GuardPolicy.kind).objects
        } catch {
            guard error.isForbidden, gaps.count < max(1, namespaces.count) else { throw error }
        }
        // A policy that cannot be decoded blocks all writes, and has counted none since.
        return RecordedVerdicts(
            records, policies: policies.compactMap { try? GuardPolicy(json: $0) }, in: namespaces, since: since,
            unreadable: gaps)
    }
}
