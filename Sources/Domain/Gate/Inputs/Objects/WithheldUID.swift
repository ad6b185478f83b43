import JSON

/// The UID of a target as a task with a sealed write has it. The UID itself is part of the key.
package enum WithheldUID {
    static func digest(of uid: String) -> String { ContentDigest.sha256(["the UID of a target", .string(uid)]) }

    /// Whether a status names this object, by its UID or by the digest of it.
    package static func stored(_ stored: String?, names uid: String?) -> Bool {
        stored == uid || uid.map(digest) == stored && stored != nil
    }
}
