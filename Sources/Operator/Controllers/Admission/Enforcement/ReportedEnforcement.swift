import InterlockAPI
import KubeCore
import KubeRuntime
import Synchronization

/// The state of the admission policies in the last event, so that each change gets one event.
final class ReportedEnforcement: Sendable {
    // A mutex: reconciles of several terms share it.
    private let last = Mutex<PolicyMismatch??>(nil)

    /// Nil if the last event already reported this state.
    func event(for state: EnforcementState) -> ObservedEvent? {
        switch state {
        case .notInForce(let mismatch):
            // While the policies cannot be read, there is nothing to report.
            guard let kind = mismatch.kind, exchange(.some(mismatch)) != .some(.some(mismatch)) else { return nil }
            return ObservedEvent(
                .warning, reason: EventReason.admissionPoliciesNotInForce, action: "Compare",
                note: "approvals do not count: \(mismatch.message)",
                regarding: ObjectReference(
                    apiVersion: kind.apiVersion, kind: kind.kind, name: mismatch.name, uid: mismatch.uid))
        case .inForce(let versions):
            guard case .some(.some) = exchange(.some(nil)), let first = versions.all.first else { return nil }
            return ObservedEvent(
                .normal, reason: EventReason.admissionPoliciesInForce, action: "Compare",
                note: "all admission policies are in force again; new approvals count",
                regarding: ObjectReference(
                    apiVersion: first.kind.apiVersion, kind: first.kind.kind, name: first.name, uid: first.uid))
        }
    }

    private func exchange(_ next: PolicyMismatch??) -> PolicyMismatch?? {
        last.withLock { last in
            defer { last = next }
            return last
        }
    }
}
