import InterlockAPI
import JSON
import KubeCore

extension PolicySet {
    /// Whether a write of a Helm rollback harms an object that somebody has added or changed since the admission of a plan.
    ///
    /// The plan does not show what most of these writes affect, so the times of the objects decide. Those of the plan itself and of the
    /// target's release do not count.
    package func harmsLaterNeighbor(_ change: TargetChange, since start: Timestamp?, besides plan: PlanStatus) -> Bool {
        guard let start else { return false }
        let release: String? = (change.state.annotationsBefore ?? change.state.annotations)[
            WrittenContent.releaseAnnotation]
        var present: TargetChange = change
        present.state.knownEffects = nil
        let losses: [FoundEffect] = EffectSearch(DecodedChange(present), under: self).found.filter {
            $0.effect.type == .workLost || !$0.isOwnWork
        }
        let unseen: Set<String> = Set(losses.flatMap(\.effect.affected)).subtracting(
            plan.changes.map(\.targetTitle) + plan.changes(to: change).flatMap(\.effects).flatMap(\.affected))
        return change.state.neighbors.answers.contains { query, answer in
            guard case .found(let objects) = answer else { return false }
            return objects.contains { object in
                unseen.contains(query.title(of: object))
                    && (release == nil || object.helmRelease != release)
                    && (object.specChangedAt ?? PodView(object).createdAt).map { $0 <= start } != true
            }
        }
    }
}

extension PlannedChange {
    /// As in `PlannedEffect.affected` and `FoundEffect.users`.
    var targetTitle: String { "\(kind.name) \(target)" }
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
