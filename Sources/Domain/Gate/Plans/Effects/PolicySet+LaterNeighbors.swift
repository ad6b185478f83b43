import InterlockAPI
import JSON
import KubeCore

/// Somebody who adds a disruption budget, a Service or a route says that they need pods. No earlier approval has weighed that.
extension PolicySet {
    /// The losses that a change causes only because of such objects from after the admission of a plan.
    ///
    /// The objects of the plan itself and of the target's Helm release do not count.
    package func losses(of change: TargetChange, toNeighborsSince start: Timestamp?, besides plan: PlanStatus)
        -> [PlannedEffect]
    {
        guard let start else { return [] }
        let release: String? = (change.state.annotationsBefore ?? change.state.annotations)[
            WrittenContent.releaseAnnotation]
        var present: TargetChange = change
        present.state.knownEffects = nil
        var (earlier, hasLater): (TargetChange, Bool) = (present, false)
        for query in [.budgets, .services] + ServiceRoute.kinds.map(Neighbors.Query.all) {
            guard case .found(let objects)? = change.state.neighbors.answers[query] else { continue }
            let planned: Set<String> = Set(plan.changes.filter { $0.kind.name == query.kind.kind }.map(\.target))
            let known: [JSONValue] = objects.filter { object in
                planned.contains(EffectSearch.name(of: object)) || (release != nil && object.helmRelease == release)
                    || (object.specChangedAt ?? PodView(object).createdAt).map { $0 <= start } == true
            }
            earlier.state.neighbors.answers[query] = .found(known)
            hasLater = hasLater || known.count < objects.count
        }
        guard hasLater else { return [] }
        func losses(of change: TargetChange) -> [PlannedEffect] {
            EffectSearch(DecodedChange(change), under: self).found.map(\.effect).filter { $0.type == .workLost }
        }
        let known: [PlannedEffect] = losses(of: earlier) + plan.changes(to: change).flatMap(\.effects)
        return losses(of: present).filter { !known.contains($0) }
    }
}

extension PlanStatus {
    func changes(to target: TargetChange) -> [PlannedChange] {
        changes.filter { $0.kind == target.kind && $0.target == target.target }
    }
}

extension JSONValue {
    /// The last time that the spec of an object can have changed; nil if that is unknown.
    var specChangedAt: Timestamp? { FieldWriter.all(of: self).filter { $0.owns(["spec"]) }.compactMap(\.time).max() }
}
