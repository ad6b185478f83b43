/// The people whose approval counts.
public struct ApproverSet: SchemaObject {
    public var groups: [String] = []
    public var users: [String] = []
    public var signers: [Signer] = []
    public var allowedSigners: [AllowedSignersReference] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .collection(
            "groups", \.groups, "Kubernetes groups.", .setItems, .minimumItems(1), .maximumItems(64),
            .eachItem([.minimumLength(1), .maximumLength(253)])),
        .collection(
            "users", \.users, "Kubernetes user names.", .setItems, .minimumItems(1), .maximumItems(256),
            .eachItem([.minimumLength(1), .maximumLength(253)])),
        .collection(
            "signers", \.signers, "Public keys whose signatures count.", .atomicItems, .minimumItems(1),
            .maximumItems(256)),
        .collection(
            "allowedSigners", \.allowedSigners,
            "Files in OpenSSH's allowed_signers format. Signatures of their keys count.", .minimumItems(1),
            .maximumItems(16), .itemsByKey(["configMap", "key"])),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "has(self.groups) || has(self.users) || has(self.signers) || has(self.allowedSigners)",
            message: "set groups, users, signers or allowedSigners")
    ]

    /// A CEL expression: whether so many people can be among those whom the set at `path` names.
    static func reaches(_ quorum: String, _ path: String) -> String {
        """
        (has(\(path).groups) || has(\(path).allowedSigners) || \(quorum) <= (has(\(path).users) \
        ? size(\(path).users) : 0) + (has(\(path).signers) ? size(\(path).signers) : 0))
        """
    }

    /// A CEL expression: whether the set at `path` names keys.
    static func signs(_ path: String) -> String { "has(\(path).signers) || has(\(path).allowedSigners)" }
}
