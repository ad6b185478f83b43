import KubeCore

/// A place where the agent's model is served.
public struct ModelEndpoint: SchemaObject {
    public var name = ""
    public var url = ""
    public var region = ""
    public var price: Money?
    public var weight = 1
    public var backend: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "name", \.name, "Name of the endpoint.", .pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"), .maximumLength(63)),
        .required("url", \.url, "URL of the endpoint.", .pattern("^https?://[^ ]+$"), .maximumLength(2048)),
        .required("region", \.region, "Region of the endpoint.", .minimumLength(1), .maximumLength(63)),
        .optional(
            "price", \.price, "Price of a million tokens, in the currency of the PriceBooks.",
            .pattern(Money.nonNegativePattern)),
        .defaulted(
            "weight", \.weight, to: 1,
            "Relative share of requests if all endpoints are equally fast.",
            .minimum(0), .maximum(1000)),
        .optional(
            "backend", \.backend, "Service or InferencePool of the endpoint in routing.httpRoute.", .minimumLength(1),
            .maximumLength(253)),
    ]
}

/// How requests are divided between the endpoints.
public struct EndpointRouting: SchemaObject {
    public var latency: PrometheusQuery?
    public var errors: PrometheusQuery?
    public var maxErrors: FixedDecimal?
    public var httpRoute: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "latency", \.latency,
            "Prometheus query for the latency of an endpoint, whose name replaces $endpoint. An endpoint that is twice as slow gets half of its share."
        ),
        .optional(
            "errors", \.errors,
            "Prometheus query for the share of failed requests of an endpoint, whose name replaces $endpoint."),
        .optional(
            "maxErrors", \.maxErrors, "Error rate above which an endpoint receives no requests, such as 0.05.",
            .pattern(FixedDecimal.nonNegativePattern)),
        .optional(
            "httpRoute", \.httpRoute,
            """
            HTTPRoute in the agent's namespace that also receives the weights. It must have the label \
            interlock.dev/agent set to the agent's name.
            """,
            .minimumLength(1), .maximumLength(253)),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule("has(self.errors) == has(self.maxErrors)", message: "errors and maxErrors must be set together")
    ]
}

/// The share and the measurements of one endpoint.
public struct EndpointStatus: SchemaObject {
    public var name = ""
    public var weight = 0
    public var latency: String?
    public var errors: String?
    public var failedAt: Timestamp?
    public var message: String?

    public init() {}

    public init(name: String, weight: Int = 0) { (self.name, self.weight) = (name, weight) }

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the endpoint."),
        .observed("weight", \.weight, "Percentage of requests that it gets."),
        .optional("latency", \.latency, "Last measured latency."),
        .optional("errors", \.errors, "Last measured error rate."),
        .optional("failedAt", \.failedAt, "When the endpoint last had too many errors."),
        .optional("message", \.message, "Why the endpoint gets no requests, or has no value."),
    ]
}
