import InterlockAPI
import JSON
import KubeCore

/// The decisions that tasks, pools and agents still record.
package struct History: Sendable {
    package struct Filter: Sendable {
        package var since: Timestamp
        /// Exclusive.
        package var until: Timestamp?
        /// A user name, the principal of a signature, or a person from the identities of a policy.
        package var by: String?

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
    private var found: [HistoryEntry] = []

    init(_ filter: Filter) { self.filter = filter }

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
        for entry in object.history where filter.covers(entry.at) {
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
        return history
    }
}
