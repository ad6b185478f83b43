import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// Objects in one page of a long list. A page of tasks is about 2 MB.
    static let pageSize: Int = 250

    /// Reads a list page by page, and keeps of each object only what `add` keeps.
    ///
    /// - Parameter namespaces: the empty name stands for all.
    package func reduce<Result>(
        _ kind: ResourceKind, in namespaces: [String], into initial: Result,
        _ add: (inout Result, PackedJSON) async throws -> Void
    ) async throws -> Result {
        var result = initial
        for namespace in namespaces { result = try await reduce(kind, in: namespace, into: result, add).result }
        return result
    }

    /// The same for one namespace, with the version at which a watch continues.
    ///
    /// If the server has forgotten the list before its last page, `add` begins again with `initial` and gets the whole
    /// list in one page.
    func reduce<Result>(
        _ kind: ResourceKind, in namespace: String, into initial: Result,
        _ add: (inout Result, PackedJSON) async throws -> Void
    ) async throws -> (result: Result, version: String) {
        var options = ListOptions(limit: Self.pageSize, dropsManagedFields: true)
        var result = initial
        var tokens: Set<String> = []
        while true {
            guard let page = try await page(of: kind, in: namespace, options) else {
                (result, options.limit, options.continueToken) = (initial, nil, nil)
                continue
            }
            for item in page.items { try await add(&result, item) }
            guard let token = page.continueToken else { return (result, page.resourceVersion) }
            guard tokens.insert(token).inserted else {
                throw ClientError(
                    .failed, "the server returned the same page of \(kind.qualifiedPlural) twice; try again")
            }
            options.continueToken = token
        }
    }

    /// Nil if the continue token has expired.
    private func page(of kind: ResourceKind, in namespace: String, _ options: ListOptions) async throws -> ObjectList? {
        do throws(APIError) {
            return try await client.list(kind, namespace: namespace, options: options)
        } catch {
            guard error.isGone, options.continueToken != nil else { throw error }
            return nil
        }
    }
}
