import JSON

/// Which version of each GuardPolicy a cache has compiled.
struct PolicyGenerations: Sendable {
    var byName: [String: (uid: String, generation: Int64)] = [:]

    /// Whether it has exactly these policies, each in this version or a newer one.
    ///
    /// - Parameter policies: objects with their metadata.
    func matches(_ policies: [JSONValue]) -> Bool {
        byName.count == policies.count
            && policies.allSatisfy { policy in
                guard let metadata = policy["metadata"], let version = byName[metadata["name"]?.stringValue ?? ""]
                else { return false }
                return version.uid == metadata["uid"]?.stringValue
                    && version.generation >= metadata["generation"]?.integerValue ?? 0
            }
    }
}
