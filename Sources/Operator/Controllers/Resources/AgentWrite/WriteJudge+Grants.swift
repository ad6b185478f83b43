import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// The writes that an agent makes under a grant. See `docs/decisions/0046`.
extension WriteJudge {
    enum GrantAnswer {
        case decided(WriteVerdict)
        /// The policies alone judge the write. The sentence tells the agent why its running grant does not.
        case outside(String?)
    }

    func judge(underGrant request: ChangeRequest, of write: AgentWrite) async throws -> GrantAnswer {
        let now: Timestamp = context.now()
        let known: [AgentTask] = context.cluster.grants(in: write.namespace).filter { task in
            guard let grant = task.status.grant, grant.user == write.review.user else { return false }
            return grant.isRunning(at: now) || grant.isSpent(at: now)
                || (write.write.verb == .delete && grant.owns(write.write.stored))
        }
        // The agent may learn of the admission before the cache does.
        let keys = Set(known.map(\.key) + admission.lock.assumed.grants(in: write.namespace))
        guard !keys.isEmpty, !write.review.key.namespace.isEmpty else { return .outside(nil) }
        return try await context.grantTurns.lock(of: write.namespace).withLock {
            var (refusal, gap): (WriteVerdict?, String?) = (nil, nil)
            for (task, grant) in try await liveGrants(keys, of: write) {
                switch try await judge(request, of: write, under: grant, in: task) {
                case .decided(let verdict) where verdict.outcome == .denied: refusal = refusal ?? verdict
                case .decided(let verdict): return .decided(verdict)
                case .outside(let reason): gap = gap ?? reason
                }
            }
            return refusal.map(GrantAnswer.decided) ?? .outside(gap)
        }
    }

    /// From the API server, so that a revocation counts at once. Running grants come first.
    private func liveGrants(_ keys: Set<ObjectKey>, of write: AgentWrite) async throws -> [(AgentTask, GrantStatus)] {
        var found: [(AgentTask, GrantStatus)] = []
        for key in keys {
            guard let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key)) else {
                continue
            }
            let task = try AgentTask(json: json)
            guard let grant = task.status.grant, grant.user.utf8.elementsEqual(write.review.user.utf8),
                grant.agent == write.task.spec.agent,
                !admission.approvals.revocation(of: task).isRevoked || grant.endReason == .exhausted
            else { continue }
            found.append((task, grant))
        }
        return found.sorted {
            ($0.1.stoppedAt == nil ? 0 : 1, $0.1.until, $0.1.id) < ($1.1.stoppedAt == nil ? 0 : 1, $1.1.until, $1.1.id)
        }
    }

    private func judge(_ asked: ChangeRequest, of write: AgentWrite, under grant: GrantStatus, in task: AgentTask)
        async throws -> GrantAnswer
    {
        let (now, name, policies) = (context.now(), task.metadata.name, context.cluster.policySetNow)
        var change: TargetChange = asked.changes[0]
        change.state.isGranted = try await isOwn(write, under: grant)
        if grant.isSpent(at: now), change.state.isGranted, policies.workloadKinds.mayGrow(by: [change]) {
            let finding = Finding.grantSpent(
                grant: name, limit: grant.terms.budget ?? .zero, currency: grant.currency ?? "", until: grant.until)
            var verdict = WriteVerdict(
                .denied,
                because: FindingSentence(rule: RuleName(policy: RuleName.baseline, rule: "grant")).text(of: finding))
            verdict.grant = name
            return .decided(verdict)
        }
        change.state.grantedUIDs = Set(grant.objects.keys)
        var request: ChangeRequest = asked
        request.changes[0] = try await WorkloadReader(context, in: write.namespace).withNeighbors(
            change, under: policies)
        request.grant = ActiveGrant(task: name, status: grant)
        request.grant?.ownSecrets = try await ownSecrets(namedBy: change, under: grant, in: write.namespace)
        let input: GateInput = try pipeline.ledgers.evaluate(request, at: context.now())
        if let reason = input.reasonAgainstGrant {
            return .outside(grant.isRunning(at: now) ? "Your grant \(name) does not cover this write: \(reason)." : nil)
        }
        request = try await admission.confirmingEnds(of: request)
        var verdict: WriteVerdict = try await admit(request, of: write, after: input).verdict
        if verdict.exceedsGrant {
            // A workload may have finished since it was last read.
            try await WorkloadLeaseReconciler(pipeline: pipeline).follow(in: write.namespace, grants: [task]) {
                $0.grant == grant.id && $0.endedAt == nil
            }
            verdict = try await admit(request, of: write).verdict
        }
        guard verdict.outcome != .approvalNeeded else {
            return .outside("The approvers of your grant \(name) have not met this rule in advance.")
        }
        verdict.grant = name
        if verdict.outcome == .denied { verdict.advice = ["Your grant \(name): \(grant.summary(at: now))."] }
        guard verdict.passes else { return .decided(verdict) }
        verdict.advice = ["Interlock: under grant \(name): \(grant.summary(at: now))"]
        guard !write.review.isDryRun else { return .decided(verdict) }
        var status: AgentTaskStatus = task.status
        status.grant?.note(
            change, named: write.review.key.name, isWorkload: policies.workloadKinds.mayRunPods(change.kind), at: now)
        guard try await context.write(status, of: task) != .outdated else {
            // The next try finds the lease that this one has recorded, and must not count it twice.
            try await pipeline.ledgers.release(verdict.hold)
            try await pipeline.ledgers.updateWorkloads { list in
                list.leases.removeAll { $0.grant == grant.id && $0.uid != nil && $0.uid == change.state.newUID }
            }
            throw ControllerError.outdatedRead("AgentTask \(task.key)")
        }
        return .decided(verdict)
    }

    /// Whether the write creates an object, or is about one that was created under the grant and that nobody has taken over.
    private func isOwn(_ write: AgentWrite, under grant: GrantStatus) async throws -> Bool {
        guard let stored = write.write.stored else { return write.review.subresource.isEmpty }
        var top: JSONValue = stored
        // The pods and Jobs that a workload has made end with it, so they can be entered and deleted, but get no own lease.
        for _ in 0..<3 where [.connect, .delete].contains(write.write.verb) && !grant.owns(top) {
            guard let owner = try await controller(of: top, in: write.namespace) else { return false }
            top = owner
        }
        let uid: String? = top[path: "metadata", "uid"]?.stringValue
        // Interlock had stopped what is older than the grant's last approval, so a person has started it again.
        let created: Timestamp? = top[path: "metadata", "creationTimestamp"]?.stringValue.flatMap(
            Timestamp.init(parsing:))
        let isRunning: Bool =
            top[path: "spec", "replicas"].map { $0 != 0 }
            ?? (top[path: "spec", "suspend"] == false && top[path: "status", "completionTime"] == nil)
        if isRunning, created.map({ $0 < grant.from + .seconds(-5) }) ?? false,
            !context.cluster.workloadLeases.contains(where: { $0.grant == grant.id && $0.uid == uid })
        {
            return false
        }
        return grant.owns(top) && top[path: "metadata", "annotations", InterlockKey.keep] == nil
            && !context.cluster.workloadLeases.contains {
                $0.grant == grant.id && $0.uid == uid
                    && ($0.isForeign == true
                        || ((top != stored || write.review.isDryRun) && $0.isFollowed && $0.isTakenOver(top)))
            }
    }

    private func controller(of object: JSONValue, in namespace: String) async throws -> JSONValue? {
        guard
            let reference = object[path: "metadata", "ownerReferences"]?.arrayValue?.first(where: {
                $0["controller"] == true
            }),
            let version = reference["apiVersion"]?.stringValue, ["apps/v1", "batch/v1"].contains(version),
            let name = reference["name"]?.stringValue, ObjectName.isPossible(name),
            let kind = try await context.client.resourceKind(reference["kind"]?.stringValue ?? "", apiVersion: version)
        else { return nil }
        do {
            // The controller may list ReplicaSets, but not get one.
            let found: [JSONValue?] =
                kind.kind == "ReplicaSet"
                ? try await context.client.list(
                    kind, in: namespace, labelled: "pod-template-hash=\(name.split(separator: "-").last ?? "")")
                : [
                    try await context.client.get(
                        ResourceReference(kind: kind, key: ObjectKey(namespace: namespace, name: name)))
                ]
            return found.compactMap(\.self).first { $0[path: "metadata", "uid"] == reference["uid"] }
        } catch let status as Status where status.hasCode(.forbidden, .badRequest) {
            return nil
        }
    }

    private func ownSecrets(namedBy change: TargetChange, under grant: GrantStatus, in namespace: String) async throws
        -> Set<String>
    {
        var own: Set<String> = []
        for name in GrantedFields.references(of: change).secrets where grant.objects.values.contains("Secret/\(name)") {
            let reference = ResourceReference(kind: .secret, key: ObjectKey(namespace: namespace, name: name))
            if grant.owns(try await WorkloadReader(context, in: namespace).readable(reference)) { own.insert(name) }
        }
        return own
    }
}

extension GrantStatus {
    fileprivate func owns(_ object: JSONValue?) -> Bool {
        objects[object?[path: "metadata", "uid"]?.stringValue ?? ""] != nil
    }
}
