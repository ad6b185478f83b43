import KubeCore

/// Where Interlock sends a message when a change waits, is denied, or used break-glass.
public struct Escalation: SchemaObject {
    public var webhook = EscalationWebhook()
    /// The field `after`.
    public var statedDelay: DurationString?

    public init() {}

    /// How long a change waits before a message is sent. A chat is where people answer, but a program may wake them.
    public var after: DurationString {
        get { statedDelay ?? .minutes(webhook.messageFormat == .interlock ? 15 : 0) }
        set { statedDelay = newValue }
    }

    public static let fields: [Field<Self>] = [
        .required("webhook", \.webhook, "Server that receives the messages."),
        .optional(
            "after", \.statedDelay,
            "How long a change may wait before Interlock sends a message. Default: 0s for Slack and Teams, otherwise 15m."
        ),
    ]
}

/// A server that receives messages by HTTP.
public struct EscalationWebhook: SchemaObject {
    public var url: String?
    public var urlFrom: FileReference?
    /// The field `format`.
    public var messageFormat: MessageFormat = .interlock

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "url", \.url,
            "URL of the server. Every user who can read policies can read it. Use urlFrom for a secret URL.",
            .minimumLength(1), .maximumLength(2048), .pattern("^https?://[^\\s/]+(/[^\\s]*)?$")),
        .optional("urlFrom", \.urlFrom, "File that contains the URL. Set either url or urlFrom."),
        .defaulted(
            "format", \.messageFormat, to: .interlock,
            """
            Format of the messages. Interlock is a signed JSON document. Slack is for Slack's incoming webhooks. \
            Teams is a card for a Microsoft Teams workflow.
            """),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule("has(self.url) != has(self.urlFrom)", message: "set either url or urlFrom")
    ]
}

/// A file in the controller's `--escalation-dir`.
public struct FileReference: SchemaObject {
    public var file = ""

    public init() {}

    public init(file: String) {
        self.file = file
    }

    public static let fields: [Field<Self>] = [
        .required(
            "file", \.file, "Name of a file in the directory set by the controller's --escalation-dir.",
            .minimumLength(1),
            .maximumLength(253), .pattern("^[A-Za-z0-9_-][A-Za-z0-9._-]*$"))
    ]
}

/// The format of a webhook's messages.
public enum MessageFormat: String, SchemaEnum {
    /// A signed JSON document.
    case interlock = "Interlock"
    /// Blocks for Slack's incoming webhooks.
    case slack = "Slack"
    /// An Adaptive Card for a workflow of Microsoft Teams.
    case teams = "Teams"
}
