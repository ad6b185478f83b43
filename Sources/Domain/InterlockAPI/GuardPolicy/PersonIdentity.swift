/// A person, and all user names and principals of this person. Identities apply to all policies.
public struct PersonIdentity: SchemaObject {
    public var person = ""
    public var users: [String] = []
    public var principals: [String] = []

    public init() {}

    public init(person: String, users: [String] = [], principals: [String] = []) {
        self.person = person
        self.users = users
        self.principals = principals
    }

    public static let fields: [Field<Self>] = [
        .required(
            "person", \.person, "Name of the person in statuses and verdicts.", .minimumLength(1), .maximumLength(253)),
        .collection(
            "users", \.users, "The person's Kubernetes users.", .setItems, .minimumItems(1), .maximumItems(32),
            .eachItem([.minimumLength(1), .maximumLength(253)])),
        .collection(
            "principals", \.principals, "Principals with which the person's keys sign.", .setItems, .minimumItems(1),
            .maximumItems(32), .eachItem([.minimumLength(1), .maximumLength(253)])),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule("has(self.users) || has(self.principals)", message: "set users or principals")
    ]
}
