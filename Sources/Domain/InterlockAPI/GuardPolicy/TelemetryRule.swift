/// The telemetry that a policy expects of agents.
public struct TelemetryRule: SchemaObject {
    public var isRequired = false
    public var recordsText = false

    public init() {}

    public static let fields: [Field<Self>] = [
        .defaulted(
            "required", \.isRequired, to: false,
            """
            If true, tasks wait until their agent has reported a model or tool call. If false, an event reports \
            tasks without any.
            """
        ),
        .defaulted(
            "recordText", \.recordsText, to: false,
            """
            If true, the journal contains prompts, responses and arguments as text. If false, it contains their \
            digests.
            """),
    ]
}
