import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers

/// Reads the workload of one lease, and carries out a `LeaseStep` on it. It only ever shrinks or stops that workload.
struct WorkloadEnder: Sendable {
    let lease: WorkloadLease
    let pipeline: AdmissionPipeline

    private var context: ControllerContext { pipeline.context }
    private var key: ObjectKey { ObjectKey(namespace: lease.namespace, name: lease.name) }

    /// Nil if the workload or its kind is gone.
    func read() async throws -> JSONValue? {
        guard let reference = try await reference() else { return nil }
        return try await context.client.get(reference)
    }

    private func reference() async throws -> ResourceReference? {
        try await context.client.resourceKind(lease.kind.name, apiVersion: lease.apiVersion).map {
            ResourceReference(kind: $0, key: key)
        }
    }

    func size(of live: JSONValue?) async throws -> LeasedSize? {
        guard let live else { return nil }
        let change: TargetChange = try await WorkloadReader(context, in: lease.namespace).described(
            TargetChange(unchanged: live))
        return try context.cluster.snapshot(at: context.now()).evaluate(request(for: change)).leasedSize
    }

    /// - Returns: the lease afterward.
    func perform(_ step: LeaseStep, on live: JSONValue?, because cause: String) async throws -> WorkloadLease {
        switch step.action {
        case .none: return step.lease
        case .announce(let note):
            report(step.lease, EventReason.leaseEnding, note, isWarning: true)
            return step.lease
        case .reportTakeover(let note):
            report(step.lease, EventReason.leaseTakenOver, note, isWarning: true, isInJournal: true)
            return step.lease
        case .end(let patch):
            guard let live, let reference = try await reference() else { return step.lease }
            if let reason = try await obstacle(toEnding: live, with: patch) {
                return blocked(step.lease, because: reason)
            }
            do { try await end(live, at: reference, with: patch) } catch let status as Status {
                if status.hasCode(.conflict, .notFound) { throw ControllerError.outdatedRead(lease.title) }
                guard (400..<429).contains(status.code) else { throw status }
                // The message of a webhook could quote the workload.
                return blocked(step.lease, because: "the API server refuses the change (\(status.reason))")
            }
            var ended: WorkloadLease = step.lease
            ended.endedAt = context.now().withoutFraction
            ended.message = "\(cause); Interlock \(lease.ending.words(isPast: true))"
            report(ended, EventReason.leaseEnded, ended.message ?? "", isWarning: false, isInJournal: true)
            return ended
        }
    }

    /// A halt pauses the end, as it pauses a drain.
    private func obstacle(toEnding live: JSONValue, with patch: JSONValue?) async throws -> String? {
        guard try await pipeline.admission.knowsAllPolicies() else { throw ControllerError.outdatedPolicies }
        let policies: PolicySet = context.cluster.policySetNow
        let write = patch.map { ObjectWrite(from: live, to: live.merging(patch: $0)) } ?? ObjectWrite(deleting: live)
        let change: TargetChange = write.change(named: "lease")
        let config = context.cluster.agents.store[context.cluster.agentKey(lease.agent ?? "", in: lease.namespace)]?
            .content
        let agent: RequestingAgent =
            AgentEligibility(name: lease.agent ?? "", namespace: lease.namespace, config: config).known
            ?? RequestingAgent(name: lease.agent ?? "", riskClass: .autonomous, isEnabled: false)
        if let halt = pipeline.admission.objection(
            to: request(for: change), for: .upkeep, agent: .known(agent), at: context.now())
        {
            return halt.message
        }
        let described: TargetChange = try await WorkloadReader(context, in: lease.namespace).withNeighbors(
            change, under: policies)
        return Gate.harm(ofEnding: described, under: policies)
    }

    private func end(_ live: JSONValue, at reference: ResourceReference, with patch: JSONValue?) async throws {
        let client = context.client(of: self)
        guard let patch else {
            return try await client.delete(
                reference, uid: live[path: "metadata", "uid"]?.stringValue ?? "", resourceVersion: nil)
        }
        let jobs = ResourceKind(group: "batch", version: "v1", kind: "Job", plural: "jobs")
        // Before the CronJob, whose write fails if it has started another Job meanwhile.
        for job in lease.kind.name == "CronJob" ? live[path: "status", "active"]?.arrayValue ?? [] : [] {
            let address = ResourceReference(
                kind: jobs, key: ObjectKey(namespace: lease.namespace, name: job["name"]?.stringValue ?? ""))
            _ = try await client.merge(
                address, ["metadata": ["uid": job["uid"] ?? .null], "spec": ["suspend": true]], into: .object)
        }
        _ = try await client.merge(reference, patch, into: .object)
    }

    func blocked(_ lease: WorkloadLease, because reason: String) -> WorkloadLease {
        var blocked: WorkloadLease = lease
        blocked.message = "Interlock cannot end it now: \(reason)"
        if blocked.message != self.lease.message {
            report(lease, EventReason.leaseBlocked, blocked.message ?? "", isWarning: true)
        }
        return blocked
    }

    /// For an announced end that does not take place.
    func canceled(because reason: String) -> WorkloadLease {
        var canceled: WorkloadLease = lease
        (canceled.endedAt, canceled.message) = (context.now().withoutFraction, "it keeps running, because \(reason)")
        report(lease, EventReason.drainCanceled, canceled.message ?? "", isWarning: false)
        return canceled
    }

    private func request(for change: TargetChange) -> ChangeRequest {
        context.cluster.planner(in: lease.namespace).request(
            for: .object(uid: lease.uid ?? ""), by: Planner.Requester(user: lease.user), changes: [change])
    }

    private func report(
        _ lease: WorkloadLease, _ reason: String, _ note: String, isWarning: Bool, isInJournal: Bool = false
    ) {
        let version: String = String(lease.apiVersion.split(separator: "/").last ?? "")
        let kind = ResourceKind(
            group: lease.kind.group, version: version, kind: lease.kind.name, plural: lease.kind.usualPlural)
        var metadata = ObjectMeta(name: lease.name, namespace: lease.namespace)
        metadata.uid = lease.uid ?? ""
        context.events.record(
            ObservedEvent(
                isWarning ? .warning : .normal, reason: reason, action: "Lease", note: note,
                regarding: ObjectReference(kind, metadata)))
        guard isInJournal, let journal = context.journal else { return }
        var acts = ObjectActs(kind, metadata, now: context.now())
        var details: JSONObject = ["takenOver": .bool(lease.isForeign == true)]
        details[lease.grant == nil ? "task" : "grant"] = lease.task?.json
        acts.add(
            ActName.leaseEnded, key: lease.from?.microTime ?? "", message: note,
            policies: lease.policy.map { [$0] } ?? [], details: details)
        journal.add(acts.entries)
        journal.forget(acts.object.uid)
    }
}
