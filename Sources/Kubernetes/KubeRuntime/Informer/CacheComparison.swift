import KubeCore

/// Compares a cache with a list that began after the cache was read.
///
/// A watch that is merely late lacks only changes after its position. Any other difference means that the server's
/// history is not the one that the cache followed, as after the restore of an etcd snapshot.
struct CacheComparison: Sendable {
    struct Version: Sendable, Hashable {
        let uid: String
        let number: String
    }

    /// The resource version up to which the cache has every change.
    private let position: String
    /// The cached objects that the list has not shown yet.
    private var unlisted: [ObjectKey: Version]
    private(set) var listVersion = ""
    /// The changes that the watch has yet to deliver.
    private(set) var awaited: [ObjectKey: AwaitedChange] = [:]
    /// The first difference that a late watch cannot explain.
    private(set) var contradiction: String?

    /// - Parameter cached: read after `position`.
    init(position: String, cached: [ObjectKey: Version]) {
        self.position = position
        unlisted = cached
    }

    mutating func add(_ key: ObjectKey, _ listed: Version) {
        let cached = unlisted.removeValue(forKey: key)
        guard cached != listed else { return }
        awaited[key] = AwaitedChange(uid: listed.uid, version: listed.number)
        guard contradiction == nil, ResourceVersion.hasReached(position, listed.number) else { return }
        contradiction = """
            the API server has \(key) in version \(listed.number), but the watch had reached version \(position) \
            \(cached.map { "with version \($0.number) of it" } ?? "without it")
            """
    }

    mutating func finish(at version: String) {
        listVersion = version
        for (key, cached) in unlisted { awaited[key] = AwaitedChange(uid: cached.uid, version: nil) }
        unlisted = [:]
        contradiction = ResourceVersion.regression(from: position, to: version) ?? contradiction
    }
}

/// A write of one object that an informer has yet to deliver.
struct AwaitedChange: Sendable {
    let uid: String
    /// Nil for a deletion.
    let version: String?

    func isSatisfied<Object: Sendable>(by change: Change<Object>) -> Bool {
        if case .deleted(let object) = change, object.uid == uid { return true }
        return version.map { ResourceVersion.hasReached(change.object.resourceVersion, $0) } ?? false
    }
}
