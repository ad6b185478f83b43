import InterlockAPI
import JSON
import KubeCore

/// What `spec.allow` would need for one request to pass without approval.
struct AllowanceNeed: Sendable {
    /// One action on one target.
    struct Part: Sendable {
        let action: AllowedAction
        let kind: TargetKind
        let fields: [FieldDifference]
        /// Of the workload after the change, for an action that can add to it.
        var size: LeasedSize?
    }

    /// The actions that a draft never allows without ceilings.
    static let growing: Set<AllowedAction> = [.create, .scale, .setResources, .resume]

    private(set) var parts: [Part] = []
    /// What the request adds to the cost per hour.
    let hourly: Money
    /// Why no entry is suggested for the request; nil if `parts` cover it.
    private(set) var concern: PolicySuggestion.Concern?

    init(_ input: GateInput) {
        hourly = max(.zero, input.estimate.hourlyDelta)
        var concerns: [PolicySuggestion.Concern] = []
        for (change, impact) in zip(input.changes, input.impacts) where impact >= .high {
            concerns += Self.concerns(about: change)
            for (action, fields) in Self.actions(of: change) {
                var part = Part(action: action, kind: change.change.kind, fields: fields)
                if Self.growing.contains(action) {
                    part.size = LeasedSize(of: change, input.context.policies.workloadKinds)
                    if part.size == nil {
                        concerns.append(.init(.large, "can have any number of pods, which exceeds every ceiling"))
                    }
                    if !input.estimate.isKnown { concerns.append(.init(.unknown, "has an unknown cost")) }
                }
                parts.append(part)
            }
        }
        concern = concerns.min { $0.kind < $1.kind }
    }

    var pods: Int { parts.compactMap(\.size?.pods).max() ?? 0 }

    private static func actions(of change: DecodedChange) -> [AllowedAction.Found] {
        // An autoscaler may do to its target what the requester could do itself.
        if change.change.through != nil { return [(.scale, change.differences.filter { $0.path == "/spec/replicas" })] }
        let wanted: Set<AllowedAction> = change.allowances.exceeded.union(change.missingActions.map(\.action))
        // A steep increase needs an entry with a ceiling, even if its action is listed.
        let isSteep: Bool = !change.allowances.hasCeiling && change.workload?.isSteep(after: change.earlierPods) == true
        return change.actions.filter {
            wanted.contains($0.action) || (isSteep && [.scale, .create].contains($0.action))
        }
    }

    private static func concerns(about change: DecodedChange) -> [PolicySuggestion.Concern] {
        if change.change.operation == .delete, change.actions.isEmpty {
            return [.init(.dataLost, "deletes an object that nothing recreates")]
        }
        guard change.harms.isEmpty else { return change.harms.map(PolicySuggestion.Concern.init) }
        guard !change.change.kind.isOwn else { return [.init(.other, "changes a \(change.change.kind.name)")] }
        if change.change.direct?.verb == .connect {
            return [.init(.accessGained, "reaches whatever the pod can reach")]
        }
        let found: [AllowedAction.Found] = actions(of: change)
        if change.change.operation == .delete { return [] }
        // This action covers any field of the earlier revision, including a privilege that was removed since.
        if found.contains(where: { $0.action == .undoRollout }) {
            return [.init(.other, "exceeds the bounds of UndoRollout")]
        }
        if found.contains(where: { $0.action == .setImage && !$0.fields.otherRepositories.allSatisfy(isRepository) }) {
            return [.init(.unknown, "uses an image whose name is not valid")]
        }
        if ProtectedKinds.isOpenable(change.change.kind) { return [.init(.accessGained, "changes a protected kind")] }
        let covered = Set(found.flatMap(\.fields).map(\.path))
        return change.unlisted.first { !covered.contains($0) }.map {
            [.init(.unknown, "sets a field that no action covers: \($0)")]
        } ?? []
    }

    /// The agent chooses the name of an image, and in a policy a `*` in it would match every repository.
    private static func isRepository(_ name: String) -> Bool { name.wholeMatch(of: /[A-Za-z0-9._:\/-]{1,253}/) != nil }
}
