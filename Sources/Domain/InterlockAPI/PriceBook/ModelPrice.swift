import KubeCore

/// The price of a language model's tokens.
public struct ModelPrice: SchemaObject {
    public var model = ""
    public var input = Money.zero
    public var cachedInput: Money?
    public var cacheWrite: Money?
    public var output = Money.zero

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("model", \.model, "Name of the model. * matches any text.", .minimumLength(1), .maximumLength(253)),
        .required("input", \.input, "Price of a million input tokens.", .pattern(Money.nonNegativePattern)),
        .optional(
            "cachedInput", \.cachedInput, "Price of a million input tokens from the provider's cache. Default: input.",
            .pattern(Money.nonNegativePattern)),
        .optional(
            "cacheWrite", \.cacheWrite,
            "Price of a million input tokens that are written to the provider's cache. Default: input.",
            .pattern(Money.nonNegativePattern)),
        .required("output", \.output, "Price of a million output tokens.", .pattern(Money.nonNegativePattern)),
    ]
}
