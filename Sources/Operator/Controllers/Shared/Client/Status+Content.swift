import KubeCore

extension Status {
    /// A server-side apply answers with 500 where a manifest has an unknown field, a duplicate, or a value of the wrong form.
    var isUndecodable: Bool {
        ["failed to create typed patch object", "failed to convert new object"].contains(where: message.contains)
    }

    /// Whether the same request would be refused again.
    var rejectsContent: Bool { (400..<429).contains(code) || isUndecodable }
}
