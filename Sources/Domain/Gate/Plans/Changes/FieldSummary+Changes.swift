import InterlockAPI
import JSON
import KubeCore

extension FieldSummary {
    /// Writes the fields of a change, and what a reader needs to complete them.
    static func describe(_ change: DecodedChange, of request: ChangeRequest, in planned: inout PlannedChange) {
        let all = change.differences
        let limit = max(8, maximumFields / max(1, request.changes.count))
        let listed = all.prefix(all.count > limit ? limit - 1 : limit).map(shortened)
        planned.differences = listed
        if listed.count < all.count {
            let rest = all.count - listed.count
            planned.omitted = rest
            planned.differences.append(
                FieldDifference(path: "/spec", from: nil, to: .string("… and \(rest) more fields")))
        }
        let after = change.change.operation == .delete ? nil : change.change.after
        planned.isAutoscaled = change.change.hasAutoscaledReplicas ? true : nil
        planned.digest = digest(of: change.change, as: planned)
        if planned.hasForeignTarget, change.change.through == nil, let before = change.change.before {
            planned.beforeDigest = digest(before: before, after: nil, of: planned)
        }
        guard after != nil, let content = requestedContent(of: planned.name, in: request.task?["spec"]) else { return }
        planned.requestDigest = ContentDigest.sha256(content)
        // The patch of a direct write has all that is written, including the defaults.
        guard change.change.direct == nil else { return }
        planned.remainder = ChangeRemainder(
            of: change, listed: listed, requested: content, among: request.changes.count)
    }

    static func impliedReplicas(of change: DecodedChange) -> ImpliedReplicas? {
        guard case .pool(let before?, let after?) = change.content, (before.replicas == nil) != (after.replicas == nil)
        else { return nil }
        let unset = before.replicas == nil ? before : after
        var implied = ImpliedReplicas()
        implied.value = unset.desiredReplicas
        implied.field = unset.desiredReplicas == unset.floor ? "floor" : "initialReplicas"
        return implied
    }

    private static func shortened(_ difference: FieldDifference) -> FieldDifference {
        var listed = difference
        if let from = difference.from.flatMap(shortened) { (listed.from, listed.fromDigest) = from }
        if let to = difference.to.flatMap(shortened) { (listed.to, listed.toDigest) = to }
        return listed
    }
}
