import InterlockAPI
import InterlockClient
import KubeCore

/// What an agent may do with a task. The admission policies decide for every client; these rules are stricter, and say what to
/// do instead.
extension AgentTask {
    /// The admission policies prove this annotation.
    func isRequested(by user: String) -> Bool {
        metadata.annotations[InterlockKey.requestedBy]?.utf8.elementsEqual(user.utf8) == true
    }

    var createdAt: Timestamp? { metadata.creationTimestamp.flatMap(Timestamp.init(parsing:)) }

    /// Whether the status is about the present spec.
    var isObserved: Bool { status.observedGeneration == metadata.generation }

    /// After an edit, the status has the phase of the run before until the controller has seen it.
    var presentPhase: TaskPhase { isObserved ? status.phase ?? .planning : .planning }

    var hasEnded: Bool { presentPhase.isEnd }

    /// The end of the lease; nil unless the task holds nodes, workloads or a grant now.
    func leaseEnd(at now: Timestamp) -> Timestamp? {
        if let grant = status.grant { return grant.stoppedAt == nil ? grant.until : nil }
        guard let lease = status.lease, lease.endedAt == nil, status.phase?.isFailure != true else { return nil }
        return lease.until.flatMap { now < $0 ? $0 : nil }
    }

    /// Whether changes have begun and not ended. A halt or a person may have stopped them halfway.
    private var isUnderWay: Bool {
        let isAdmitted = status.admission != nil && status.phase?.isEnd != true
        return status.phase?.isInProgress == true || isAdmitted || !status.interrupted.isEmpty && !hasEnded
            || !status.endingJobs.isEmpty
    }

    /// Throws unless `user` may delete the task.
    ///
    /// - Parameter endsLease: whether the agent has said that it gives up the nodes.
    func confirmWithdrawal(by user: String, endsLease: Bool, at now: Timestamp) throws(ClientError) {
        if status.grant == nil {
            try confirmAtRest(for: user, "withdraw")
        } else {
            try confirmRequester(user, "withdraw")
        }
        if let end = leaseEnd(at: now) {
            guard !endsLease else { return }
            throw ClientError(
                .conflict,
                "task \(metadata.name) has a lease until \(end); to end it now, call again with endLease true")
        }
        guard status.phase?.isEnd != true else {
            throw ClientError(
                .conflict,
                """
                task \(metadata.name) has ended as \(status.phase?.rawValue ?? "") and is kept as a record; to revert \
                a change, request the earlier values
                """)
        }
    }

    /// Throws unless `user` may ask for a new term of the task's lease.
    func confirmRenewal(by user: String, at now: Timestamp) throws(ClientError) {
        try confirmAtRest(for: user, "renew")
        guard leaseEnd(at: now) != nil else {
            throw ClientError(.conflict, "task \(metadata.name) has no active lease; request one with request_change")
        }
        guard !spec.changes.contains(where: { $0.operation == .run }) else {
            throw ClientError(
                .conflict, "a renewal would run the Jobs of task \(metadata.name) again; request a new lease instead")
        }
    }

    func confirmRequester(_ user: String, _ verb: String) throws(ClientError) {
        guard isRequested(by: user) else {
            throw ClientError(
                .forbidden, "you can \(verb) only your own tasks, and another user requested \(metadata.name)")
        }
    }

    private func confirmAtRest(for user: String, _ verb: String) throws(ClientError) {
        try confirmRequester(user, verb)
        guard !isUnderWay else {
            throw ClientError(
                .conflict,
                """
                you cannot \(verb) task \(metadata.name), because its changes have started; wait until it ends, \
                or ask a human
                """
            )
        }
    }
}
