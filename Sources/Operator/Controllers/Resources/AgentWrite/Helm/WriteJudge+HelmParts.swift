import Gate
import InterlockAPI

/// Some of the writes of a Helm command that has too many for one task.
struct HelmPart: Sendable {
    /// Leaves room in a task for the writes that only the rollback makes.
    private static let size: Int = RequestedWrite.maximumInTask - 10

    let writes: [ObjectWrite]
    /// Only for the first part, which also covers the rollback of the objects that no part changes.
    private let laterTargets: [ChangeTarget]?

    /// Puts the writes together that limits add up, and those that usually require approval, so that one request is often enough.
    ///
    /// The order does not depend on verdicts, because a repeated command must have the same parts.
    static func all(of writes: [ObjectWrite], kinds: WorkloadKinds) -> [HelmPart] {
        func rank(_ write: ObjectWrite) -> Int {
            let kind: TargetKind = write.target.kind
            if kinds.mayRunPods(kind) || kinds.autoscalerKinds.contains(kind) { return 0 }
            if write.verb == .delete || write.after?.isHelmHook == true || ProtectedKinds.isOpenable(kind) { return 1 }
            return kind == .configMap ? 3 : 2
        }
        let sorted: [ObjectWrite] = writes.sorted { rank($0) < rank($1) }
        return stride(from: 0, to: sorted.count, by: size).map { start in
            HelmPart(
                writes: Array(sorted[start...].prefix(size)),
                laterTargets: start == 0 ? sorted.dropFirst(size).map(\.target) : nil)
        }
    }

    func coversRollback(of target: ChangeTarget) -> Bool {
        laterTargets.map { !$0.contains { $0.isSameObject(as: target) } }
            ?? writes.contains { $0.target.isSameObject(as: target) }
    }
}

extension WriteJudge {
    /// Makes a request for each part that requires approval. The command begins only when all parts would pass.
    ///
    /// - Parameter verdict: on all writes together, which do not pass.
    func refusal(
        inPartsOf whole: AgentWrite, _ verdict: WriteVerdict, by planner: HelmPlanner, sentWith record: AgentWrite
    ) async throws -> WriteVerdict? {
        // An admitted part has reserved its room, so the verdict on all writes counts it twice.
        let isAdmitted: Bool = unusedApproval(ofCommand: whole) != nil || whole.request.isApprovedRollback
        guard isAdmitted || verdict.outcome == .approvalNeeded else { return verdict }
        var waiting: [WriteVerdict] = []
        for part in HelmPart.all(of: whole.parts, kinds: context.cluster.policySetNow.workloadKinds) {
            let request: AgentWrite = try await request(
                for: part.writes, titled: whole.task.spec.objective, sentWith: record)
            guard let refusal = try await refusal(of: request, as: part, by: planner, sentWith: record) else {
                continue
            }
            guard refusal.outcome == .approvalNeeded else { return refusal }
            waiting.append(refusal)
        }
        guard var first = waiting.first else {
            if isAdmitted { return nil }
            throw HelmGap(
                "its \(whole.parts.count) objects require approval only together, and no request holds so many")
        }
        let others: [String] = waiting.dropFirst().compactMap(\.task)
        if !others.isEmpty {
            first.advice.append(
                "The command changes \(whole.parts.count) objects, which do not fit into one request. Before you repeat it, also wait for: \(others.joined(separator: ", "))"
            )
        }
        return first
    }
}
