import InterlockAPI
import KubeCore
import Planning

/// A task that was created from a backup. It may have run after the backup was taken, so it never continues on its own.
extension AgentTask {
    /// Whether the controller has yet to give the task a status of its own.
    var isNewlyRestored: Bool {
        guard let session = status.session else { return metadata.isRestored }
        // A session's ID begins with the UID of the task that ran it.
        let owner = session.id.prefix { $0 != "-" }
        return owner.count == 8 && metadata.uid.count == 36 && !metadata.uid.hasPrefix(owner)
    }

    /// Whether the status is about what happened before a restore.
    var showsRestoredRun: Bool { status.restoredAt != nil || isNewlyRestored }

    /// The first status of a restored task. Its result and lease are kept. Approvals are not, because they refer to a
    /// plan with the previous UID.
    func restoredStatus(at now: Timestamp) -> AgentTaskStatus {
        let generation = metadata.generation
        var fresh = TaskMachine.beginning(
            after: status, uid: metadata.uid, generation: generation, changes: spec.changesDigest, now: now)
        (fresh.plan, fresh.verdict, fresh.sandbox) = (nil, nil, nil)
        fresh.approvals?.given = []
        if status.phase == .awaitingApproval {
            fresh.counted?.generation = generation
            fresh.enter(.planning, message: "restored from a backup; planned again", generation: generation, at: now)
            return fresh
        }
        // A grant runs no steps that could be repeated, and its workloads must still end.
        if status.phase?.isEnd == true || status.admittedGrant != nil {
            var ended = status
            ended.session?.id = fresh.session?.id ?? ""
            (ended.observedGeneration, ended.restoredAt) = (generation, status.phase?.isEnd == true ? now : nil)
            for index in ended.conditions.indices { ended.conditions[index].observedGeneration = generation }
            return ended
        }
        let cause =
            status.phase.map { "restored from a backup in which it was \($0.rawValue), and may have ended since" }
            ?? "restored from a backup without its result, which interlock restore recovers"
        (fresh.restoredAt, fresh.counted) = (now, nil)
        fresh.enter(
            .suspended, message: "\(cause); edit its spec to run it again", generation: generation,
            at: now)
        return fresh
    }
}
