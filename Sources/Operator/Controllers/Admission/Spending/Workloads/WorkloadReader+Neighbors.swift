import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers
import Synchronization

/// Reads the objects around a target that decide what its change destroys or interrupts.
extension WorkloadReader {
    private final class Lists: Sendable {
        let answers: Mutex<[Neighbors.Query: Neighbors.Answer]> = Mutex([:])
    }

    @TaskLocal private static var sharedLists: Lists?

    /// Reads each list of neighbors about once, for the changes of one request.
    static func sharingLists<Value>(in work: () async throws -> Value) async throws -> Value {
        try await $sharedLists.withValue(Lists()) { try await work() }
    }

    /// The change with the other objects that its effects depend on.
    ///
    /// - Parameter earlier: of the changes before it in its request.
    func withNeighbors(_ change: TargetChange, after earlier: [PodTransition] = [], under policies: PolicySet)
        async throws -> TargetChange
    {
        var change = change
        while case let queries = policies.openQueries(about: change, beside: recent + earlier), !queries.isEmpty {
            let answers: [Neighbors.Answer] = try await queries.mapConcurrently { try await answer(to: $0) }
            change.state.neighbors.answers.merge(zip(queries, answers)) { $1 }
        }
        return change
    }

    /// The changes of one request, each also beside the PodDisruptionBudgets and workloads that the changes before it store.
    ///
    /// The stored budgets still count, because the write that loosens one can fail.
    func withPlannedNeighbors(of request: ChangeRequest, under policies: PolicySet) async throws -> [TargetChange] {
        var changes: [TargetChange] = request.changes
        let combined: [TargetChange] =
            changes.count > 1 ? request.addingUpTransitions(under: policies).request.changes : []
        for (index, change) in combined.enumerated() where !change.state.otherTransitions.isEmpty {
            changes[index] = try await withNeighbors(
                changes[index], after: change.state.otherTransitions, under: policies)
        }
        // A plan lists the hooks last, although Helm can run them first.
        var planned: [JSONValue] = changes.filter(\.isHelmHook).compactMap(\.resultingDisruptionBudget)
        for (index, change) in changes.enumerated() where !change.isHelmHook {
            if let budget = change.resultingDisruptionBudget {
                planned.append(budget)
            } else if !planned.isEmpty, let held = change.held(byDisruptionBudgets: planned) {
                changes[index] = try await withNeighbors(held, under: policies)
            }
            // Helm deletes a ConfigMap after it has written the workloads, whatever the order of the plan.
            let earlier: ArraySlice<TargetChange> = change.direct == nil ? changes[..<index] : changes[...]
            // One answer leads to the next query, so a list can be read after the plan was applied to the others.
            while let next = changes[index].following(earlier), next != changes[index] {
                changes[index] = try await withNeighbors(next, under: policies)
            }
        }
        return changes
    }

    /// The change with the revisions of its target, and with whether it returns to the previous one.
    func withRevisions(_ change: TargetChange) async throws -> TargetChange {
        guard let query = change.revisionQuery, let uid = change.targetUID, let template = change.after?["template"]
        else { return change }
        var change = change
        change.state.neighbors.answers[query] = try await answer(to: query)
        if case .found(let revisions)? = change.state.neighbors.answers[query] {
            change.state.restoresRevision = WorkloadRevisions(revisions, ownedBy: uid).isPrevious(template)
        }
        return change
    }

    func answer(to query: Neighbors.Query) async throws -> Neighbors.Answer {
        if let known = Self.sharedLists?.answers.withLock({ $0[query] }) { return known }
        let answer: Neighbors.Answer = try await read(query)
        Self.sharedLists?.answers.withLock { $0[query] = answer }
        return answer
    }

    private func read(_ query: Neighbors.Query) async throws -> Neighbors.Answer {
        let namespace: String = query.namespace ?? namespace
        let labels: [String] = query.labels.map { "\($0.key)=\($0.value)" }.sorted()
        do {
            if query.isMetadataOnly { return .found(try await client.metadata(of: query.kind, in: namespace)) }
            return .found(
                try await client.list(
                    query.kind, in: namespace, labelled: labels.isEmpty ? nil : labels.joined(separator: ",")))
        } catch let status as Status where status.hasCode(.forbidden, .notFound) {
            return status.hasCode(.forbidden) ? .forbidden : .found([])
        }
    }
}
