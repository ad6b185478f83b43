import Findings
import InterlockAPI
import KubeCore
import Text

/// The admitted grant of a requester, as one write sees it.
package struct ActiveGrant: Sendable, Hashable {
    package enum Choice: Sendable, Hashable {
        case noGrant, anyGrant
        /// The task of the one that an admitted plan names.
        case named(String)
    }

    package let task: String
    package let status: GrantStatus
    /// The Secrets and volumes that the write names and that were created under the grant, as `GrantedFields` words them. A name
    /// alone proves nothing, because an agent can ask to create a Secret that exists, so the caller compares their UIDs.
    package var ownAccess: Set<String> = []
    /// For a connection to a pod: the workload that has made the pod.
    package var workload: TargetChange?

    package init(task: String, status: GrantStatus) { (self.task, self.status) = (task, status) }

    func hasMet(_ rule: String, _ content: RuleContent) -> Bool {
        status.rules.contains("\(rule) \(Decision.requireApproval.rawValue) \(content.digest)")
    }
}

extension GrantStatus {
    /// Whether it allows writes.
    package func isRunning(at now: Timestamp) -> Bool { stoppedAt == nil && now < until }

    /// The money that is neither spent nor assumed to be; nil without a budget.
    package func left(at now: Timestamp) -> Money? {
        let uncounted: Money =
            endedAt == nil ? hourly.scaled(by: max(0, now.second - through.second), over: 3_600) : .zero
        return terms.budget.map { max(.zero, $0 - spent - assumed - uncounted) }
    }

    /// `287.10 of 300.00 USD and 7h58m left, 8 of 16 GPUs in use`, or how it has ended.
    package func summary(at now: Timestamp) -> String {
        if let report { return report }
        guard isRunning(at: now) else { return stoppingText }
        let seconds: Int64 = until.second - now.second
        let time = DurationString.seconds(seconds >= 120 ? seconds / 60 * 60 : seconds)
        guard let budget = terms.budget, let left = left(at: now), terms.gpus > 0 else { return "\(time) left" }
        return
            "\(left.roundedDown.text) of \(budget.text) \(currency ?? "") and \(time) left, \(gpus) of \(terms.gpus) GPUs in use"
            + (assumed > .zero ? ", \(assumed.text) assumed" : "")
            + (queued.map { ", \(NumberText.count($0, "workload")) queued" } ?? "")
    }

    package var stoppingText: String { "\(endText); \(delay ?? "Interlock is ending its workloads")" }

    package var endText: String {
        switch endReason ?? .expired {
        case .expired: "the grant has expired"
        case .exhausted: "the money of the grant is spent"
        case .revoked: "the grant was revoked" + (revokedBy.map { " by \($0.shown)" } ?? "")
        }
    }

    /// Notes a new workload that a policy allows. The agent can enter and delete it under the grant, which does not end it.
    package mutating func noteUnleased(_ change: TargetChange, named name: String) {
        guard let uid = change.state.newUID, objects.count < Self.maximumObjects else { return }
        objects[uid] = "\(change.kind.name)/\(name)"
        unleased.append(uid)
    }

    /// Notes that another attempt at a creation, which has its own UID, takes the place of an earlier one.
    package mutating func moveCreation(from old: String, to new: String) {
        if let title = objects.removeValue(forKey: old) { objects[new] = title }
    }

    /// Notes a write that the grant allows.
    ///
    /// - Parameter name: of the object, after the API server has generated it.
    package mutating func note(_ change: TargetChange, named name: String, isWorkload: Bool, at now: Timestamp) {
        var write = GrantedWrite()
        write.at = now.withoutFraction
        write.summary =
            "\(change.direct?.verb == .connect ? "Connect to" : change.direct?.verb.rawValue ?? "") \(change.kind.name) \(name)"
        writes = (writes + [write]).suffix(Self.maximumWrites)
        writeCount += 1
        // A deleted object keeps its entry, because the deletion may fail.
        guard let uid = change.state.newUID else { return }
        if isWorkload { workloadCount += 1 }
        // Beyond the limit, the object still ends with the grant, but its changes are judged like those of others.
        if objects.count < Self.maximumObjects { objects[uid] = "\(change.kind.name)/\(name)" }
    }
}
