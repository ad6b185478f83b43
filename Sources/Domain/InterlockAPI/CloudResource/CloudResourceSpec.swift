/// A resource of a Terraform plan without GPUs: its location, and how its data is protected. The API server has no such
/// kind.
public struct CloudResourceSpec: SchemaObject {
    public var type = ""
    public var regions: [String] = []
    public var stores: [DataStore] = []
    public var isReplaced = false

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("type", \.type, "Terraform type of the resource, such as aws_s3_bucket.", .minimumLength(1)),
        .collection("regions", \.regions, "Regions of the resource. Empty if it has no region."),
        .collection("stores", \.stores, "Data stores of the resource."),
        .defaulted("replaced", \.isReplaced, to: false, "Whether Terraform deletes the resource and recreates it."),
    ]
}

/// Data that a cloud resource stores.
public struct DataStore: SchemaObject {
    public var kind = ""
    public var part: String?
    /// Nil if the plan does not contain it.
    public var isEncryptedAtRest: Bool?

    public init() {}

    public init(kind: String, part: String?, isEncryptedAtRest: Bool?) {
        self.kind = kind
        self.part = part
        self.isEncryptedAtRest = isEncryptedAtRest
    }

    public static let fields: [Field<Self>] = [
        .required("kind", \.kind, "Kind of the data store, such as Volume, Bucket or Database.", .minimumLength(1)),
        .optional("part", \.part, "Block of the resource, if the resource has several."),
        .optional("encryptedAtRest", \.isEncryptedAtRest, "Whether the data is encrypted at rest."),
    ]
}
