import InterlockAPI
import KubeCore

/// The tokens of one model call.
public struct TokenCount: Sendable, Hashable {
    /// With those that were read from the provider's cache, or written to it.
    public var input: Int64
    public var cachedInput: Int64
    public var cacheWrite: Int64
    public var output: Int64

    /// Negative numbers count as zero, and the cache cannot have more than the input.
    public init(input: Int64, cachedInput: Int64 = 0, cacheWrite: Int64 = 0, output: Int64) {
        self.input = max(0, input)
        // Writes cost more than reads, so they come first where the numbers contradict each other.
        self.cacheWrite = min(max(0, cacheWrite), self.input)
        self.cachedInput = min(max(0, cachedInput), self.input - self.cacheWrite)
        self.output = max(0, output)
    }
}

extension PriceTable {
    /// The cost of a model call; nil if no PriceBook has a price for the model.
    ///
    /// - Parameters:
    ///   - model: the model that answered. Without a price of its own, a version has that of its model.
    ///   - requested: the model that was asked for. Its price applies only if a version of it answered.
    public func cost(of tokens: TokenCount, model: String, requested: String? = nil) -> Money? {
        guard let price = price(ofModel: model, requested: requested) else { return nil }
        return price.input.scaled(by: tokens.input - tokens.cachedInput - tokens.cacheWrite, over: 1_000_000)
            + (price.cachedInput ?? price.input).scaled(by: tokens.cachedInput, over: 1_000_000)
            + (price.cacheWrite ?? price.input).scaled(by: tokens.cacheWrite, over: 1_000_000)
            + price.output.scaled(by: tokens.output, over: 1_000_000)
    }

    private func price(ofModel model: String, requested: String?) -> ModelPrice? {
        let others = ModelVersion.otherNames(of: model, requested: requested)
        func rank(_ price: ModelPrice) -> (Int, Int, Int, Money) {
            let isOtherName = others.contains(price.model) ? 1 : 0
            // The most specific pattern wins: for `small-2026-08-01`, `small-2026-*` beats `small`, which beats
            // `small-*`.
            let length = price.model.utf8.count { $0 != UInt8(ascii: "*") } + isOtherName
            return (price.model == model ? 1 : 0, length, isOtherName, price.input + price.output)
        }
        return models.filter { price in ([model] + others).contains { [price.model].matchesName($0) } }
            .max { rank($0) < rank($1) }
    }
}
