import Gate
import InterlockAPI
import JSON

/// What a reader has besides the status of a plan. Agents can edit all of it, so it counts only as far as it has the digests
/// that the controller wrote.
package struct PlanSources: Sendable {
    /// Why the target may not have the values before.
    package enum Absence: Sendable, Hashable {
        case notRead
        /// - Parameter resource: as a role names it.
        case forbidden(resource: String)
        case failed(String)
        /// It was read, so it has changed.
        case changed
        case admitted
    }

    /// The spec of the task.
    package var task: JSONValue?
    /// Contents that the target may have had when the change was planned.
    package var before: [JSONValue] = []
    /// The whole target as it is now.
    package var object: JSONValue?
    /// For a direct write that creates its target: the object with the key for its values.
    package var keyHolder: JSONValue?
    /// For a direct edit: the content that it is to get.
    package var after: JSONValue?
    /// The earlier values that an admitted task keeps for a rollback.
    package var earlier: JSONValue?
    package var absence: Absence = .notRead
    /// Whether the status is for this generation of the object. Earlier releases wrote no digests, so only this vouches for
    /// their plans.
    package var isCurrent: Bool = false

    package init() {}

    /// The content that the target had when the change was planned; nil if no source has it.
    func plannedContent(of planned: PlannedChange) -> JSONValue? {
        before.first { FieldSummary.digest(before: $0, after: nil, of: planned) == planned.beforeDigest }
    }
}
