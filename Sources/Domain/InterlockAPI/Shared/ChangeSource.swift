/// The commit behind a direct edit, as its sync tool reports it. Nothing proves it, so no decision depends on it.
package struct ChangeSource: SchemaObject {
    package var generation: Int = 0
    package var syncedBy: String?
    package var revision: String?
    package var author: String?
    package var problem: String?

    package init() {}

    /// `main@sha1:4f2c… by alice, from Flux Kustomization flux-system/gpus (unverified)`.
    package var text: String {
        let origin: String = (author.map { " by \($0)" } ?? "") + (syncedBy.map { ", from \($0)" } ?? "")
        return "\(revision ?? "unknown")\(origin) (unverified)" + (problem.map { "; \($0)" } ?? "")
    }

    package static let fields: [Field<Self>] = [
        .required("generation", \.generation, "Generation of the object that the commit produced."),
        .optional("syncedBy", \.syncedBy, "Kustomization or Application that applied the object."),
        .optional("revision", \.revision, "Revision that the tool was syncing when Interlock first saw the change."),
        .optional("author", \.author, "Author of the commit, if the tool or an annotation names one."),
        .optional("problem", \.problem, "Why the revision is unknown."),
    ]
}

extension InterlockKey {
    /// On a pool or an agent: the commit that its manifest comes from. Any editor can write it.
    package static let commit: String = "interlock.dev/commit"
    /// On a pool or an agent: the author of that commit.
    package static let commitAuthor: String = "interlock.dev/commit-author"
}
