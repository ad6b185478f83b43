import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Prices of models")
struct ModelPriceTests {
    private func table(_ prices: (String, Int64)...) -> PriceTable {
        var spec = PriceBookSpec()
        spec.currency = "USD"
        spec.models = prices.map { name, amount in
            var price = ModelPrice()
            (price.model, price.input, price.output) = (name, Money(amount), Money(4 * amount))
            return price
        }
        return PriceTable(books: [PriceBook(metadata: ObjectMeta(name: "b"), spec: spec)], at: Timestamp(seconds: 0))
    }

    @Test("an exact name comes before the longest pattern, and an unknown model has no price")
    func names() {
        let prices = table(("*", 1), ("large-*", 2), ("large-1", 3))
        let million = TokenCount(input: 1_000_000, output: 0)
        #expect(prices.cost(of: million, model: "large-1") == Money(3))
        #expect(prices.cost(of: million, model: "large-2") == Money(2))
        #expect(prices.cost(of: million, model: "small") == Money(1))
        #expect(table(("large-*", 2)).cost(of: million, model: "small") == nil)
    }

    @Test(
        "a version has the price of its model, and no other model has it",
        arguments: [
            ("small-2026-08-01", nil, 2), ("small-20260801", "alias", 2), ("small@20260801", nil, 2),
            ("small-0613", "small", 2), ("small-002", "small-latest", 2), ("medium-2411", "medium-latest", 5),
            ("small-2024-05-13", "small", 7), ("small-mini-2026-08-01", "small", 1),
            ("small-pro", "small", nil), ("small-pro-2026-08-01", "small", nil), ("small-2", "small", nil),
            ("small-1-20260801", "small", nil), ("small-405", nil, nil), ("huge", "small", nil),
        ] as [(String, String?, Int64?)])
    func versions(model: String, requested: String?, price: Int64?) {
        let prices = table(("small", 2), ("small-mini", 1), ("small-2024-05-13", 7), ("medium-latest", 5))
        let cost = prices.cost(of: TokenCount(input: 1_000_000, output: 0), model: model, requested: requested)
        #expect(cost == price.map { Money($0) })
    }

    @Test("a model's name comes before a pattern for its relatives, and after one for its dates")
    func versionsAndPatterns() {
        let prices = table(("*", 9), ("large", 5), ("large-*", 1), ("large-2024-*", 7), ("*-mini", 2))
        let million = TokenCount(input: 1_000_000, output: 0)
        #expect(prices.cost(of: million, model: "large-2026-08-01") == Money(5))
        #expect(prices.cost(of: million, model: "large-2024-05-13") == Money(7))
        #expect(prices.cost(of: million, model: "other-mini-20260801") == Money(2))
    }

    @Test("writes to the cache have their own price, and without one that of input")
    func cacheWrites() {
        var spec = PriceBookSpec()
        spec.currency = "USD"
        var price = ModelPrice()
        (price.model, price.input, price.cachedInput, price.cacheWrite) = ("m", Money(4), Money(1), Money(5))
        spec.models = [price]
        let prices = PriceTable(
            books: [PriceBook(metadata: ObjectMeta(name: "b"), spec: spec)], at: Timestamp(seconds: 0))
        let tokens = TokenCount(input: 6_000_000, cachedInput: 2_000_000, cacheWrite: 3_000_000, output: 0)
        #expect(prices.cost(of: tokens, model: "m") == Money(4 + 2 + 15))
        #expect(table(("m", 4)).cost(of: tokens, model: "m") == Money(24))
        let invented = TokenCount(input: 1_000_000, cachedInput: .max, cacheWrite: .max, output: 0)
        #expect(prices.cost(of: invented, model: "m") == Money(5))
    }

    @Test("cached input has its own price, and a cost is never rounded down")
    func amounts() throws {
        var spec = PriceBookSpec()
        spec.currency = "USD"
        var price = ModelPrice()
        (price.model, price.input, price.cachedInput, price.output) = ("m", Money(2), Money(1), Money(8))
        spec.models = [price]
        let prices = PriceTable(
            books: [PriceBook(metadata: ObjectMeta(name: "b"), spec: spec)], at: Timestamp(seconds: 0))
        let tokens = TokenCount(input: 1_000_000, cachedInput: 500_000, output: 250_000)
        #expect(prices.cost(of: tokens, model: "m") == Money(parsing: "3.50"))
        #expect(prices.cost(of: TokenCount(input: 0, output: 1), model: "m") == Money(parsing: "0.000008"))
        // What an agent invents cannot become negative, or overflow.
        #expect(prices.cost(of: TokenCount(input: -5, cachedInput: 9, output: -1), model: "m") == .zero)
        #expect(try #require(prices.cost(of: TokenCount(input: .max, output: .max), model: "m")) > Money(1_000))
    }
}
