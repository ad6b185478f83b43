import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// Turns Helm's release record into the request for the writes that it announces, within a deadline.
extension WriteJudge {
    /// Leaves the rest of the webhook's time for the verdict and its task.
    private static let planningTime: Duration = .seconds(8)

    /// The record as the request for the writes that it announces. Throws a `HelmGap` past a limit.
    func plan(_ command: HelmRelease.Command, of record: AgentWrite) async throws -> (
        whole: AgentWrite, planner: HelmPlanner
    ) {
        let noteRollback: @Sendable (Int?) -> Void = { revision in
            guard command == .rollback, !record.review.isDryRun else { return }
            context.helmCommands.beginRollback(of: record.release, to: revision, at: context.now())
        }
        noteRollback(nil)
        return try await planning(record) {
            let release = try HelmRelease(secret: record.review.oldObject ?? record.review.object ?? [:])
            noteRollback(release.restoredRevision)
            var planner = try await HelmPlanner(command, of: release, in: record.namespace, context)
            let title: String = command.objective(for: record.release.name)
            let writes: [ObjectWrite] = try await planner.writes()
            return (try await request(for: writes, titled: title, plannedBy: planner, sentWith: record), planner)
        }
    }

    /// Runs a part of a plan when its namespace has its turn, within the time that the record has left.
    func planning<Value: Sendable>(_ record: AgentWrite, _ work: @escaping @Sendable () async throws -> Value)
        async throws -> Value
    {
        let late = HelmGap("it could not be planned within \(Self.planningTime.components.seconds) seconds")
        let timeLeft: Duration = Self.planningTime - (context.now() - record.arrivedAt)
        return try await withThrowingTaskGroup(of: Value.self) { group in
            group.addTask {
                while !context.helmCommands.beginPlan(in: record.namespace) {
                    try await clock.sleep(for: .milliseconds(20))
                }
                defer { context.helmCommands.endPlan(in: record.namespace) }
                do { return try await work() } catch let status as Status where status.isMissingRight {
                    throw HelmGap(
                        "the controller lacks a permission; apply the output of interlock agent onboard --helm again")
                } catch let status as Status where status.rejectsContent {
                    // The message can quote values of a stored object, which the agent may not read.
                    throw HelmGap(
                        "the API server has refused a request that its plan needs, with status \(status.code)")
                } catch let duplicate as ClientSideMerge.DuplicateKey {
                    throw HelmGap(
                        "a client-side patch cannot add or change one of several elements of \(duplicate.list) with the same key"
                    )
                }
            }
            group.addTask {
                try await clock.sleep(for: timeLeft)
                throw late
            }
            defer { group.cancelAll() }
            guard let value = try await group.next() else { throw late }
            return value
        }
    }

    /// - Parameter planner: nil for a part of a plan, or one with its rollback.
    func request(
        for writes: [ObjectWrite], rollback: [ObjectWrite] = [], addingVolumes: [Int] = [], titled title: String,
        plannedBy planner: HelmPlanner? = nil, sentWith record: AgentWrite
    )
        async throws -> AgentWrite
    {
        var whole: AgentWrite = record.standing(
            for: writes, rollback: rollback, addingVolumes: addingVolumes, titled: title, in: context.cluster)
        // Most changes need the same lists of the namespace.
        let found: [[TargetChange]] = try await WorkloadReader.sharingLists { [whole] in
            try await Array(zip(whole.parts, whole.task.spec.writes)).mapConcurrently {
                try await changes(of: $0.0, named: $0.1.name, in: whole)
            }
        }
        // Only the workload of an autoscaler tells whether it has volumes, and the names of the writes depend on that.
        let scalers: [Int] = writes.indices.filter {
            writes[$0].verb != .delete
                && found[$0].dropFirst().contains(where: context.cluster.policySetNow.undoingDeletesVolume)
        }
        if addingVolumes.isEmpty, !scalers.isEmpty {
            return try await request(
                for: writes, rollback: rollback, addingVolumes: scalers, titled: title, plannedBy: planner,
                sentWith: record)
        }
        if let planner { try await noteRemovals(among: found, of: writes, by: planner, sentWith: record) }
        whole.request.changes = zip(found, whole.parts).flatMap { withRemovals($0, of: $1, in: record) }
        whole.request.changes = try await WorkloadReader(context, in: record.namespace)
            .withPlannedNeighbors(of: whole.request, under: context.cluster.policySetNow)
        whole.request.isApprovedRollback =
            record.helmCommand == .rollback
            && writes.contains { [whole] in
                approvedCommand(including: $0, of: whole, changes: whole.request.changes) != nil
            }
        return whole
    }
}
