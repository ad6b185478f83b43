import JSON
import KubeCore

extension Informer {
    /// Lists the collection, and waits until the store is at least as new as that list and the handlers have run.
    ///
    /// Later writes do not prolong the wait. An object that was created and deleted before the list, and that the watch
    /// has not reported yet, is not waited for. Returns immediately if the informer has not synced or is not running.
    /// Throws if the list fails or the task is cancelled. The caller sets the time limit.
    package func catchUp() async throws {
        guard isFollowing else { return }
        let changes = laterChanges()
        guard await wait(for: try await compareWithServer().awaited, in: changes) else { throw CancellationError() }
    }

    /// Reads only metadata, and keeps one page in memory.
    ///
    /// - Parameter onPage: is called for each page that arrives.
    func compareWithServer(onPage: () -> Void = {}) async throws -> CacheComparison {
        let metadata: any ObjectSource = source.metadataSource ?? source
        let position = position
        let cached = deliveredObjects.lazy.map { ($0.key, $0.version) }
        var comparison = CacheComparison(position: position, cached: Dictionary(cached) { first, _ in first })
        var token: String?
        var version = ""
        repeat {
            let page = try await metadata.page(after: token)
            onPage()
            for item in page.items {
                let listed = try store.object(from: item)
                comparison.add(listed.key, listed.version)
            }
            (version, token) = (page.resourceVersion, page.continueToken)
        } while token?.isEmpty == false
        comparison.finish(at: version)
        return comparison
    }

    /// Returns `false` if the task is cancelled first.
    ///
    /// - Parameter changes: subscribed before the comparison, so that no change is missed.
    func wait(for awaited: [ObjectKey: AwaitedChange], in changes: AsyncStream<Change<Object>>) async -> Bool {
        var awaited = awaited
        if awaited.isEmpty { return true }
        for await change in changes {
            if awaited[change.key]?.isSatisfied(by: change) == true { awaited[change.key] = nil }
            if awaited.isEmpty { return true }
        }
        return false
    }
}

extension CachedObject {
    fileprivate var version: CacheComparison.Version { CacheComparison.Version(uid: uid, number: resourceVersion) }
}
