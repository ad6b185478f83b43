/// An existing NodePool. Its author keeps its template, and Interlock owns its limits.
public struct NodePoolReference: SchemaObject {
    public var name: String = ""
    public var notSold: [String] = []

    public init() {}

    public init(name: String) {
        self.name = name
    }

    public static let fields: [Field<Self>] = [
        .required(
            "name", \.name, "Name of the NodePool. A GuardPolicy must list it in spec.nodePools.", .minimumLength(1),
            .maximumLength(253)),
        .collection(
            "notSold", \.notSold,
            """
            Instance types that the template allows but the pool excludes, such as those without a price. Such a \
            node counts as drift.
            """,
            .maximumItems(256), .setItems, .eachItem([.minimumLength(1), .maximumLength(63)])),
    ]
}
