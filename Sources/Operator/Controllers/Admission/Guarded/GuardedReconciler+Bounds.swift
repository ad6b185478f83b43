import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

extension GuardedReconciler {
    /// Sets a condition if the current policies would deny the admitted spec. The spec stays in effect, because it may
    /// be in use.
    func markBounds(
        _ admitted: Resource.Spec, of resource: Resource, _ status: inout Resource.Status, now: Timestamp
    ) {
        // With outdated caches, the condition stays as it is.
        guard let rules = context.cluster.currentRules(at: now) else { return }
        let metadata = resource.metadata
        let object = AdmittedObject(
            kind: Resource.targetKind, key: resource.key, labels: metadata.labels,
            namespaceLabels: context.cluster.labels(ofNamespace: metadata.namespace), spec: admitted.json)
        let verdicts = Gate.violations(of: object, in: rules)
        let reasons = verdicts.map(\.message).joined(separator: "; ")
        status.conditions.mark(
            ConditionType.outOfBounds, reason: ConditionReason.policyChanged,
            message: verdicts.isEmpty
                ? nil : "current policies would deny the admitted spec, which stays in effect: \(reasons)",
            generation: metadata.generation, at: now)
    }
}
