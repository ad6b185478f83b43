/// Labels that are not known yet. A selector that needs them may match.
public struct UnprovenLabels: Sendable, Hashable {
    /// Labels with unknown values, or that may not exist: by key, with the reason.
    public var keys: [String: String]
    /// Why there may be labels with unknown keys; nil if there are none.
    public var others: String?

    public init(keys: [String: String] = [:], others: String? = nil) {
        self.keys = keys
        self.others = others
    }

    var isEmpty: Bool { keys.isEmpty && others == nil }
}
