/// A direct write that Interlock has let through, and that the API server may or may not store.
package struct WriteAttempt: SchemaObject {
    package var name: String = ""
    package var resourceVersion: String?
    package var generation: Int?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the object, which the API server may have generated."),
        .optional("resourceVersion", \.resourceVersion, "For Update: the only version on which it can be stored."),
        .optional("generation", \.generation, "Generation of that version, if the write increases it."),
    ]
}
