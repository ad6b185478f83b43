import InterlockAPI
import JSON
import KubeRuntime

extension CachedObject where Object: GuardedResource {
    /// Whether its reconciler is about to write its status: it has not seen the spec, or has just admitted it. Does not
    /// decode the object.
    var isAboutToChange: Bool {
        guard !isBeingDeleted else { return false }
        guard isObserved else { return true }
        return (document["status"]?["conditions"]?.elements ?? []).contains {
            $0.string(at: "type") == ConditionType.ready && $0.string(at: "reason") == ConditionReason.admitted
        }
    }
}
