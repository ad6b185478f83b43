import InterlockAPI
import KubeCore

extension RecentOperation {
    init(_ operation: RoutineOperation, by request: ChangeRequest, at now: Timestamp) {
        self.init()
        (self.operation, requester, agent) = (operation, request.requester, request.agent?.name)
        (namespace, at) = (request.namespace, now.withoutFraction)
    }

    /// When it stops counting.
    var end: Timestamp? { at.map { $0 + .seconds(3_600) } }

    func counts(at now: Timestamp) -> Bool { end.map { $0 > now } ?? false }

    /// Matches by user or by agent, so that switching either one does not reset the rate limit.
    func hasRequester(of other: RecentOperation) -> Bool {
        (requester != nil && requester == other.requester)
            || (agent != nil && agent == other.agent && namespace == other.namespace)
    }
}

extension [RecentOperation] {
    /// Records the operations of a request that is being admitted. An approved size becomes the baseline for later
    /// scale factors.
    mutating func record(_ new: [RecentOperation], isApproved: Bool, at now: Timestamp) {
        guard !new.isEmpty else { return }
        removeAll { old in
            !old.counts(at: now)
                || (isApproved && old.field != nil
                    && new.contains { $0.field == old.field && $0.namespace == old.namespace })
        }
        for operation in isApproved ? [] : new {
            // The steps of one field within the same five minutes share an entry.
            let same = firstIndex {
                $0.field != nil && $0.field == operation.field && $0.namespace == operation.namespace
                    && $0.requester == operation.requester && $0.agent == operation.agent
                    && $0.at.map { $0.second / 300 } == operation.at.map { $0.second / 300 }
            }
            guard let same else {
                append(operation)
                continue
            }
            self[same].count += operation.count
            self[same].at = operation.at
            self[same].lowest = [self[same].lowest, operation.lowest].compactMap(\.self).min()
            self[same].highest = [self[same].highest, operation.highest].compactMap(\.self).max()
        }
        // Scale entries are dropped first, because only they are recorded without a rate limit and can pile up.
        while count > RecentOperation.maximumKept { remove(at: firstIndex { $0.operation == .scale } ?? 0) }
    }

    /// Takes back operations that `record` added. A Scale entry keeps its sizes, which the target did have.
    mutating func release(_ added: [RecentOperation]) {
        for operation in added {
            let same = lastIndex {
                $0.operation == operation.operation && $0.field == operation.field
                    && $0.namespace == operation.namespace
                    && $0.requester == operation.requester && $0.agent == operation.agent
                    && ($0.field != nil || $0.at == operation.at) && $0.count >= operation.count
            }
            guard let same else { continue }
            self[same].count -= operation.count
            if self[same].field == nil { remove(at: same) }
        }
    }
}
