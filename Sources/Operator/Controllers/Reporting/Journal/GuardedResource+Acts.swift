import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Summaries

extension GuardedResource {
    /// The audit events that can be derived from a pool or an agent.
    func acts(now: Timestamp) -> [JournalEntry] {
        var acts = ObjectActs(Self.kind, metadata, now: now)
        acts.addPlan(
            status.plan, verdict: status.verdict, approvals: status.approvals, request: "\(status.observedGeneration)")
        if let source = status.admittedBy, let admitted = status.admitted {
            var details: JSONObject = [
                "spec": JournalContent.json(admitted.json),
                "labels": .object(JSONObject(metadata.labels.sorted { $0.key < $1.key }.map { ($0, .string($1)) })),
            ]
            if let task = source.task { details["task"] = .string(task) }
            let origin = source.task.map { "change \(source.change ?? "") of AgentTask \($0)" } ?? "an edit"
            // Leases and scale-downs change what is in effect without a new admission.
            acts.add(
                ActName.admitted,
                key: "\(source.digest)/\(source.at?.microTime ?? "")/\(SpecDigest.of(admitted).suffix(12))",
                occurrence: [status.scaling.first?.at?.microTime],
                at: status.scaling.first?.at.map { max($0, source.at ?? $0) } ?? source.at, by: source.requester,
                message: "generation \(source.generation), from \(origin)", digest: source.digest, details: details)
        }
        acts.addEmergencies(status.breakGlass)
        return acts.entries + ownActs(now: now)
    }
}

extension GPUNodePool {
    func ownActs(now: Timestamp) -> [JournalEntry] {
        var acts = ObjectActs(Self.kind, metadata, now: now)
        for record in status.scaling {
            acts.add(
                "Scaled", key: "\(record.at?.microTime ?? "")/\(record.from)/\(record.to)", at: record.at,
                message: "\(record.from) → \(record.to) \(spec.sizeUnit)")
        }
        // The provider also removes nodes that are current, such as empty ones. That is not an act of Interlock.
        for drain in NodeDrain.all(of: self) where !drain.isByProvider && drain.node.drainAt != nil {
            let node: LeavingNode = drain.node
            let state: String = node.reason == .surplus ? "is no longer admitted" : "was created for an earlier spec"
            let why: String = node.admittedUntil.map { "is admitted until \($0)" } ?? state
            let cause: String = node.cause.map { ": \($0)" } ?? ""
            acts.add(
                EventReason.nodeLeaving, key: "\(node.uid)/\(node.since.microTime)", at: node.since,
                message: "node \(node.name) \(why), and will be drained\(cause)")
        }
        return acts.entries
    }
}

extension AgentConfig {
    func ownActs(now: Timestamp) -> [JournalEntry] {
        var acts = ObjectActs(Self.kind, metadata, now: now)
        if let rollout = status.rollout {
            let place = "\(rollout.revision)/\(rollout.startedAt?.microTime ?? "")/\(rollout.step)"
            let next = rollout.announced.map { "; from \($0.from?.description ?? "") on \($0.summary)" }
            acts.add(
                "Rollout\(rollout.phase.rawValue)", key: place + (next ?? ""), occurrence: [rollout.since?.microTime],
                at: next == nil ? rollout.since : nil,
                message: rollout.serving + (next ?? "") + (rollout.message.map { ": \($0)" } ?? ""),
                details: ["revision": .string(rollout.revision)])
        }
        for flag in status.flags {
            acts.add(
                "FlagChanged", key: "\(flag.name)/\(flag.changedAt?.microTime ?? "")",
                occurrence: [flag.changedBy, "\(flag.setting)"], at: flag.changedAt,
                by: flag.changedBy, message: "\(flag.name): \(flag.setting)")
        }
        for breaker in status.breakers {
            let place = "\(breaker.policy)/\(breaker.openedAt?.microTime ?? "")"
            acts.add(
                "BreakerOpened", key: place, at: breaker.openedAt,
                message: "the circuit breaker of policy \(breaker.policy) opened",
                policies: [breaker.policy])
            if let end = breaker.closedAt {
                acts.add(
                    "BreakerClosed", key: place, at: end,
                    message: "the circuit breaker of policy \(breaker.policy) closed",
                    policies: [breaker.policy])
            }
        }
        return acts.entries
    }
}
