import InterlockClient
import JSON
import KubeClient
import KubeCore

/// Reads lists page by page, and keeps only what a summary takes from each object. A list that fails becomes a problem.
struct ClusterReader {
    private let client: APIClient
    private let progress: (String) -> Void
    /// The served versions of each API group, the preferred one first; nil if the server does not tell.
    private let versions: [String: [String]]?
    private var failures: [ScanProblem] = []
    private var refusals: [(kinds: [ResourceKind], loss: String, hidesGroups: Bool)] = []
    /// The kinds that the server does not have, as RBAC names them.
    private(set) var absent: Set<String> = []

    private static let pageSize: Int = 500

    /// Asks which kinds there are: a server says Forbidden also of those that it does not have.
    ///
    /// - Throws: if the server does not answer, or does not know the user.
    init(client: APIClient, progress: @escaping (String) -> Void) async throws(APIError) {
        self.client = client
        self.progress = progress
        do throws(APIError) {
            versions = try await client.raw("GET", "/apis")["groups"]?.arrayValue.map(Self.versions)
        } catch {
            guard error.isForbidden || error.isNotFound else { throw error }
            versions = nil
        }
    }

    private static func versions(ofGroups groups: [JSONValue]) -> [String: [String]] {
        groups.reduce(into: [:]) { versions, group in
            let all = group["versions"]?.arrayValue ?? []
            versions[group["name"]?.stringValue ?? ""] = all.compactMap { $0["version"]?.stringValue }
        }
    }

    /// The summary of all objects of a kind: `empty` if the server does not have the kind, and nil if the list failed.
    ///
    /// - Parameter loss: what the result then lacks, as a clause.
    mutating func summary<Summary>(
        of kind: ResourceKind, where selector: String? = nil, loss: String, hidesGroups: Bool = false,
        startingWith empty: Summary, adding add: (inout Summary, PackedJSON) -> Void
    ) async throws(APIError) -> Summary? {
        var candidates = versions(of: kind)[...]
        var mayRestart = true
        while let candidate = candidates.first {
            do throws(APIError) {
                return try await pages(of: candidate, where: selector, startingWith: empty, adding: add)
            } catch {
                if error.isCancelled { throw error }
                if error.isNotFound, !kind.group.isEmpty {
                    candidates.removeFirst()
                } else if error.isGone, mayRestart {
                    // The server forgets the version of a list after some minutes.
                    mayRestart = false
                } else {
                    note(error, listing: kind, loss: loss, hidesGroups: hidesGroups)
                    return nil
                }
            }
        }
        absent.insert(kind.qualifiedPlural)
        return empty
    }

    /// For kinds with few objects.
    mutating func objects(
        of kind: ResourceKind, loss: String, hidesGroups: Bool = false
    ) async throws(APIError) -> [JSONValue]? {
        try await summary(of: kind, loss: loss, hidesGroups: hidesGroups, startingWith: []) { $0.append($1.value) }
    }

    /// The kind in each version of its group, its own first. Not every version has every kind.
    private func versions(of kind: ResourceKind) -> [ResourceKind] {
        guard !kind.group.isEmpty, let versions else { return [kind] }
        let served = versions[kind.group] ?? []
        return (served.filter { $0 == kind.version } + served.filter { $0 != kind.version }).map {
            ResourceKind(
                group: kind.group, version: $0, kind: kind.kind, plural: kind.plural, isNamespaced: kind.isNamespaced)
        }
    }

    private func pages<Summary>(
        of kind: ResourceKind, where selector: String?, startingWith empty: Summary,
        adding add: (inout Summary, PackedJSON) -> Void
    ) async throws(APIError) -> Summary {
        var options = ListOptions(fieldSelector: selector, limit: Self.pageSize, dropsManagedFields: true)
        var summary = empty
        var tokens: Set<String> = []
        var count = 0
        progress("reading \(kind.plural)")
        while true {
            let page = try await client.list(kind, options: options)
            for item in page.items { add(&summary, item) }
            count += page.items.count
            guard let token = page.continueToken else { return summary }
            guard tokens.insert(token).inserted else {
                throw APIError(
                    .decoding("the server returned the same continue token twice"),
                    operation: APIOperation(verb: "list", resource: kind.qualifiedPlural, namespace: ""))
            }
            options.continueToken = token
            let total = page.remainingItemCount.map { " of \(count + min(max(0, $0), 1 << 40))" }
            progress("reading \(kind.plural): \(count)\(total ?? "")")
        }
    }

    private mutating func note(_ error: APIError, listing kind: ResourceKind, loss: String, hidesGroups: Bool) {
        if !error.isForbidden {
            failures.append(
                ScanProblem(kind: .notRead, message: "\(printable("\(error)")); so \(loss)", hidesGroups: hidesGroups))
        } else if let index = refusals.firstIndex(where: { $0.loss == loss }) {
            refusals[index].kinds.append(kind)
        } else {
            refusals.append(([kind], loss, hidesGroups))
        }
    }

    /// One for all missing rights with the same loss, and one for each other failure.
    var problems: [ScanProblem] {
        refusals.map { kinds, loss, hidesGroups in
            // Everybody knows the kinds of RBAC without their long group.
            let names = kinds.map { $0.group.hasSuffix("authorization.k8s.io") ? $0.plural : $0.qualifiedPlural }
            let place = kinds.contains(where: \.isNamespaced) ? " cluster-wide" : ""
            return ScanProblem(
                kind: .missingRight,
                message: "you do not have permission to list \(names.joined(separator: ", "))\(place), so \(loss)",
                hidesGroups: hidesGroups)
        } + failures
    }
}
