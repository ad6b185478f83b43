import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore

/// One change as the API server would apply it, or the reason why it cannot be planned.
package enum PlannedTarget: Sendable, Hashable {
    /// - Parameter denials: reasons to deny the change although its outcome is known.
    case planned(TargetChange, AdmittedTarget, denials: [String])
    /// An indirect change to an object that the planned target acts on. It is evaluated, but never written.
    case indirect(TargetChange)
    case waiting(String)
    /// The target of a direct write is no longer what the write was requested for.
    case outdated(String)
    case refused(Finding)

    package static func denied(_ cause: String) -> PlannedTarget { .refused(.targetUnavailable(cause: cause)) }
}

extension PlannedTarget {
    /// - Parameters:
    ///   - live: the target; nil if the change creates it.
    ///   - after: the target after the change; nil if the change deletes it.
    ///   - owners: the field managers from which the change takes fields.
    package static func planned(
        _ change: TaskChange, live: GuardedSnapshot?, after: GuardedSnapshot?, owners: [JSONObject] = [],
        denials: [String] = []
    ) -> PlannedTarget {
        var admitted = AdmittedTarget()
        admitted.change = change.name
        admitted.kind = change.target.kind
        admitted.apiVersion = change.target.apiVersion
        admitted.name = change.target.name
        admitted.operation = change.operation
        admitted.uid = live?.metadata.uid
        admitted.before = live?.admittedDigest
        admitted.after = after?.specDigest
        if change.target.kind == .gpuNodePool { admitted.spec = after?.spec.objectValue }
        if !change.target.kind.isOwn { admitted.spec = change.storableContent }
        if let live, let content = change.content, after != nil {
            admitted.earlier = EarlierValues(of: content, in: live.spec, digest: live.specDigest, owners: owners)
            admitted.withholdEarlierValues()
        }
        let target = TargetChange(change, live: live, after: after?.plannedSpec, labels: after?.metadata.labels)
        return .planned(target, admitted, denials: denials)
    }
}

extension PlannedTarget {
    /// - Parameter spec: the Job's spec, with defaults for everything that the change omits.
    package static func job(_ change: TaskChange, _ spec: JSONObject) -> PlannedTarget {
        var admitted = AdmittedTarget()
        admitted.change = change.name
        admitted.kind = .job
        admitted.name = change.target.name
        admitted.apiVersion = change.target.apiVersion
        admitted.operation = .run
        admitted.after = ContentDigest.sha256(.object(spec))
        return .planned(TargetChange(change, live: nil, after: .object(spec)), admitted, denials: [])
    }
}

extension ChangeTarget {
    package var title: String { "\(kind.name) \(name)" }
}
