/// A change of a target that Interlock did not admit.
enum ProviderDrift: Sendable, Hashable {
    case changed(String, [ProviderFields.Difference])
    case deleted(String)
    /// The API server does not record who removes a field.
    case removed(String, [String])

    /// A manager may have changed hundreds of fields. The first few are enough to identify it.
    private static let maximumFields = 8

    var message: String {
        switch self {
        case .deleted(let title): return "\(title) was deleted without admission by Interlock"
        case .removed(let title, let fields):
            return
                "someone removed \(fields.joined(separator: " and ")) from \(title) without admission by Interlock"
        case .changed(let title, let fields):
            let parts = fields.prefix(Self.maximumFields).map { field in
                let owner = field.owners.first
                let time = owner?.time.map { " at \($0)" } ?? ""
                return "\"\(owner?.manager ?? "")\" changed \(field.name) of \(title)\(time)"
            }
            let more = fields.count > parts.count ? ", and \(fields.count - parts.count) more fields" : ""
            return parts.joined(separator: ", ") + more + " without admission by Interlock"
        }
    }
}

/// The reasons of the condition for drift on a pool.
enum DriftReason {
    /// `ShadowChange`: the provider's object differs from the admitted spec.
    static let changed = "Changed"
    /// `ShadowChange`: Interlock restored the admitted values within the last hour.
    static let corrected = "PutBack"
    /// `ShadowChange`: nodes exist that Interlock did not admit.
    static let nodes = "Nodes"
    /// `ShadowChange`: the author of the provider's object allows nodes that Interlock did not admit.
    static let widened: String = "Widened"
}
