import JSON
import KubeCore

extension Informer {
    /// Lists the collection, and waits until the store is at least as new as that list and the handlers have run.
    ///
    /// Later writes do not prolong the wait. An object that was created and deleted before the list, and that the watch
    /// has not reported yet, is not waited for. Returns immediately if the informer has not synced or is not running.
    /// Throws if the list fails or the task is cancelled.
    package func catchUp() async throws {
        guard isFollowing else { return }
        // Subscribed before the list, so that no change is missed. Existing handlers see each change first.
        let stream = changes()
        var awaited = try await awaitedChanges()
        if awaited.isEmpty { return }
        for await change in stream {
            if awaited[change.key]?.isSatisfied(by: change) == true { awaited[change.key] = nil }
            if awaited.isEmpty { return }
        }
        throw CancellationError()
    }

    /// The changes that the source has made and the handlers have not seen.
    private func awaitedChanges() async throws -> [ObjectKey: AwaitedChange] {
        let metadata: any ObjectSource = source.metadataSource ?? source
        var awaited: [ObjectKey: AwaitedChange] = [:]
        var listVersion = ""
        var token: String?
        repeat {
            let page = try await metadata.page(after: token)
            for item in page.items {
                let listed = try store.object(from: item)
                awaited[listed.key] = AwaitedChange(uid: listed.uid, version: listed.resourceVersion)
            }
            listVersion = page.resourceVersion
            token = page.continueToken
        } while token?.isEmpty == false
        for cached in deliveredObjects {
            if let version = awaited[cached.key]?.version {
                if !ResourceVersion.isOlder(cached.resourceVersion, than: version) { awaited[cached.key] = nil }
            } else if !ResourceVersion.isOlder(listVersion, than: cached.resourceVersion) {
                // The object is not newer than the list and is missing from it, so it was deleted.
                awaited[cached.key] = AwaitedChange(uid: cached.uid, version: nil)
            }
        }
        return awaited
    }
}

/// A write of one object that an informer has yet to deliver.
private struct AwaitedChange: Sendable {
    let uid: String
    /// Nil for a deletion.
    let version: String?

    func isSatisfied<Object: Sendable>(by change: Change<Object>) -> Bool {
        if case .deleted(let object) = change, object.uid == uid { return true }
        guard let version else { return false }
        return !ResourceVersion.isOlder(change.object.resourceVersion, than: version)
    }
}
