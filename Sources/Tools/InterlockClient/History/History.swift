import Gate
import InterlockAPI
import JSON
import KubeCore
import Text

/// The decisions in tasks, pools and agents and in the record of verdicts, and the direct writes that passed.
package struct History: Sendable {
    package struct Filter: Sendable {
        package var since: Timestamp
        /// Exclusive.
        package var until: Timestamp?
        /// A user name, the principal of a signature, or a person from the identities of a policy.
        package var by: String?
        /// These two select direct writes, and exclude all decisions.
        package var agent: String?
        package var object: WorkloadAddress?

        package var isOnlyForWrites: Bool { agent != nil || object != nil }

        var writes: PassedWrites.Filter {
            var filter = PassedWrites.Filter(since: since)
            filter.until = until
            filter.user = by
            filter.agent = agent
            filter.object = object
            return filter
        }

        package init(since: Timestamp, until: Timestamp? = nil, by: String? = nil) {
            (self.since, self.until, self.by) = (since, until, by)
        }

        /// A decision without a time may be in any period.
        func covers(_ time: Timestamp?) -> Bool {
            guard let time else { return true }
            return time >= since && (until.map { time < $0 } ?? true)
        }
    }

    /// Objects that could not be read, so that their decisions are missing.
    package struct Gap: Sendable, Hashable {
        package var kind: String
        /// Empty for all namespaces.
        package var namespace: String
        package var reason: String
    }

    package let filter: Filter
    package internal(set) var gaps: [Gap] = []
    /// The users with decisions in the period that `filter.by` excludes.
    package private(set) var otherUsers: Set<String> = []
    package internal(set) var writes: PassedWrites
    private var found: [HistoryEntry] = []
    /// All decisions so far, also those outside of the filter.
    private var known: [ObjectKey: [(by: String, digest: String)]] = [:]

    init(_ filter: Filter) {
        self.filter = filter
        writes = PassedWrites([], matching: filter.writes)
    }

    /// Newest first.
    package var entries: [HistoryEntry] {
        found.sorted { left, right in
            guard left.at == right.at else { return left.at.map { at in right.at.map { at > $0 } ?? true } ?? false }
            return (left.key, left.kind, left.by) < (right.key, right.kind, right.by)
        }
    }

    mutating func add(_ listed: ListedObject) {
        guard listed.hasApprovals || listed.document["status"]?["breakGlass"] != nil else { return }
        guard let object = listed.decoded() else {
            let reason = printable("\(listed.kind.kind) \(listed.key) cannot be decoded")
            return gaps.append(Gap(kind: listed.kind.kind, namespace: listed.key.namespace, reason: reason))
        }
        add(object.history)
    }

    /// Adds the decisions that their objects no longer show. Call it after all objects.
    mutating func add(_ record: VerdictRecord) {
        for group in record.status.groups {
            add(
                group.occurrences.flatMap { HistoryEntry.all(of: $0, in: group, record.metadata.namespace) }.filter {
                    entry in
                    !(known[entry.key] ?? []).contains {
                        $0.by == entry.by && DigestText.begins(entry.digest, with: $0.digest)
                    }
                })
        }
    }

    private mutating func add(_ entries: [HistoryEntry]) {
        for entry in entries { known[entry.key, default: []].append((entry.by, entry.digest)) }
        for entry in entries where filter.covers(entry.at) {
            if filter.by == nil || filter.by == entry.by || filter.by == entry.person {
                found.append(entry)
            } else {
                otherUsers.insert(entry.by)
            }
        }
    }
}

extension ClusterSession {
    /// Reads the decisions in some namespaces. A list that is forbidden becomes a gap, unless every list is.
    ///
    /// - Parameter namespaces: the empty name stands for all.
    package func history(in namespaces: [String], matching filter: History.Filter) async throws -> History {
        var history = History(filter)
        guard !filter.isOnlyForWrites else {
            history.writes = try await passedWrites(in: namespaces, matching: filter.writes)
            return history
        }
        var failures: [any Error] = []
        for namespace in namespaces {
            for kind in PendingList.kinds {
                do {
                    history = try await reduce(kind, in: [namespace], into: history) {
                        $0.add(ListedObject($1, kind: kind))
                    }
                } catch {
                    let reason = try Self.reason(whyUnreadable: kind, error)
                    history.gaps.append(History.Gap(kind: kind.kind, namespace: namespace, reason: reason))
                    failures.append(error)
                }
            }
        }
        if let first = failures.first, failures.count == namespaces.count * PendingList.kinds.count {
            throw ClientError(first)
        }
        let (records, gaps) = try await verdictRecords(in: namespaces)
        for record in records { history.add(record) }
        history.writes = PassedWrites(records, unreadable: gaps, matching: filter.writes)
        history.gaps += gaps.map {
            History.Gap(kind: VerdictRecord.kind.kind, namespace: $0.namespace, reason: $0.reason)
        }
        return history
    }
}
