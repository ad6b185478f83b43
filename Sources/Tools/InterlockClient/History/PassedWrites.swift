import Gate
import InterlockAPI
import JSON
import KubeCore

/// The direct writes that passed, as the records of verdicts list them.
package struct PassedWrites: Sendable {
    package struct Filter: Sendable {
        package var since: Timestamp
        /// Exclusive.
        package var until: Timestamp?
        package var user: String?
        package var agent: String?
        package var object: WorkloadAddress?
        /// Empty for any.
        package var ids: [String] = []

        package init(since: Timestamp = Timestamp(seconds: 0)) { self.since = since }

        fileprivate func matches(_ write: RecordedWrite, in namespace: String) -> Bool {
            // A record stores whole seconds.
            write.at >= since.withoutFraction && (until.map { write.at < $0 } ?? true)
                && (user ?? write.user) == write.user && (agent ?? write.agent) == write.agent
                && (object?.names(write.kind, write.name, in: namespace) ?? true)
                && (ids.isEmpty || ids.contains(write.id))
        }
    }

    package struct Entry: Sendable {
        package let namespace: String
        package let write: RecordedWrite
    }

    package let filter: Filter
    /// The latest first.
    package let entries: [Entry]
    /// The same, without the filter.
    let all: [Entry]
    /// Why writes of the period can be missing, as parts of sentences.
    package let gaps: [String]

    package init(_ records: [VerdictRecord], unreadable: [RecordedVerdicts.Gap] = [], matching filter: Filter) {
        self.filter = filter
        let stored: [Entry] = records.flatMap { record in
            record.status.writes.map { Entry(namespace: record.metadata.namespace, write: $0) }
        }
        // The offset keeps the order of the writes of one second.
        all = stored.enumerated().sorted { ($1.element.write.at, $0.offset) < ($0.element.write.at, $1.offset) }
            .map(\.element)
        entries = all.filter { filter.matches($0.write, in: $0.namespace) }
        gaps = filter.ids.isEmpty ? unreadable.map(\.reason) + records.compactMap { Self.gap(in: $0, filter) } : []
    }

    /// The other agents that wrote in the period, for a name that matches none.
    package var otherAgents: [String] {
        var wider: Filter = filter
        wider.agent = nil
        return Set(all.filter { wider.matches($0.write, in: $0.namespace) }.map(\.write.agent))
            .subtracting([filter.agent ?? ""]).sorted()
    }

    private static func gap(in record: VerdictRecord, _ filter: Filter) -> String? {
        let (namespace, status) = (record.metadata.namespace, record.status)
        if let time = status.writesDroppedUntil, time >= filter.since.withoutFraction {
            return "the record of namespace \(namespace) was full, and lacks some writes until \(time.withoutFraction)"
        }
        let first: Timestamp? = status.writes.last?.at.withoutFraction
        let unlisted: Timestamp? = status.groups.filter { $0.source == .write && $0.hasPassed }.flatMap(\.occurrences)
            .map(\.at).filter { time in
                time >= filter.since && first.map { time < $0 } ?? true && status.writesDroppedUntil == nil
            }.max()
        return unlisted.map {
            "the record of namespace \(namespace) only counts the writes until \($0.withoutFraction), because an earlier release recorded them"
        }
    }
}

extension ClusterSession {
    /// - Parameter namespaces: the empty name stands for all.
    package func passedWrites(in namespaces: [String], matching filter: PassedWrites.Filter) async throws
        -> PassedWrites
    {
        let (records, gaps) = try await verdictRecords(in: namespaces)
        if records.isEmpty, gaps.count == namespaces.count, let gap = gaps.first {
            throw ClientError(.forbidden, gap.reason)
        }
        return PassedWrites(records, unreadable: gaps, matching: filter)
    }
}

extension RecordedField {
    /// `/spec/replicas: 2 → 4`.
    package var text: String {
        guard from != nil || to != nil else { return path }
        let values: [String] = [from, to].map { value in
            let text: String = value.map { $0.stringValue ?? $0.text() } ?? "(none)"
            return text.count > 100 ? text.prefix(99) + "…" : text
        }
        return "\(path): \(values[0]) → \(values[1])"
    }
}
