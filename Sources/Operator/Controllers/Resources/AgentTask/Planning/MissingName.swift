import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

/// The message about an object that does not exist. It suggests similar names, so that a typing error does not create a
/// second pool.
struct MissingName: Sendable, Hashable {
    var kind: String
    var name: String
    var namespace: String
    /// Existing objects that the requester may read, the most similar first.
    var others: [String]

    /// - Parameter plain: a message that begins with `UnavailableTarget.missing`. Its advice on how to create the object
    ///   is left out if another name is likely meant.
    func message(from plain: String) -> String {
        let title = UnavailableTarget.missing(kind, name: name, namespace: namespace)
        guard plain.hasPrefix(title), let first = others.first else { return plain }
        let list = others.prefix(SimilarNames.maximumListed)
        let names = list.count == 1 ? first : list.dropLast().joined(separator: ", ") + " and \(list[list.count - 1])"
        let known = "\(title), which has \(names)"
        if SimilarNames.isLikely(first, for: name) { return "\(known); did you mean \(first)?" }
        return known + plain.dropFirst(title.count)
    }
}

extension ApprovalVerifier {
    /// Adds similar names to a message about a missing object, if the requester may read them.
    func message(
        _ plain: String, ofMissing name: String, _ kind: ResourceKind, in namespace: String, to provenance: Provenance
    ) async -> String {
        // Suggest names only to a verified requester. Otherwise a user could learn what another user may read.
        guard plain.hasPrefix(UnavailableTarget.missing(kind.kind, name: name, namespace: namespace)),
            provenance.trust == .apiServer,
            let user = provenance.requester
        else { return plain }
        let all =
            kind == AgentConfig.kind
            ? context.cluster.agents.store.objects(in: namespace).map(\.key.name)
            : context.cluster.pools.store.objects(in: namespace).map(\.key.name)
        var readable: [String] = []
        // Bound the number of access reviews, even for a user who may read none of the objects.
        for other in SimilarNames.sorted(all, by: name).prefix(4 * SimilarNames.maximumListed) {
            let question = AccessReviewer.Question(
                user: user, groups: provenance.requesterGroups ?? [], verb: "get", kind: kind,
                key: ObjectKey(namespace: namespace, name: other))
            let answer = await reviewer.answer(question) { [context] review in
                try await context.client.review(review)
            }
            if answer.authorCheck == .allowed { readable.append(other) }
            if readable.count == SimilarNames.maximumListed { break }
        }
        return MissingName(kind: kind.kind, name: name, namespace: namespace, others: readable)
            .message(from: plain)
    }
}
