import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockPrices
@testable import InterlockReports

@Suite("What a pool would cost")
struct PoolPriceTests {
    static let now = Timestamp(seconds: 1_800_000_000)

    private func price(
        _ hourly: String, type: String? = nil, gpuClass: String? = nil, region: String? = nil,
        capacity: CapacityType? = nil, from: Int64? = nil, until: Int64? = nil
    ) -> Price {
        var price = Price()
        (price.instanceType, price.gpuClass, price.region) = (type, gpuClass, region)
        (price.capacityType, price.hourly) = (capacity, Money(parsing: hourly) ?? .zero)
        price.from = from.map { Self.now + .seconds($0) }
        price.until = until.map { Self.now + .seconds($0) }
        return price
    }

    private func book(_ prices: [Price], _ name: String = "aws", currency: String = "USD") -> PriceBook {
        var spec = PriceBookSpec()
        (spec.currency, spec.prices) = (currency, prices)
        return PriceBook(metadata: ObjectMeta(name: name), spec: spec)
    }

    private var pool: GPUNodePoolSpec {
        var spec = GPUNodePoolSpec()
        (spec.gpuClass, spec.instanceType, spec.gpusPerNode) = ("nvidia-h100-80gb", "p5.48xlarge", 8)
        (spec.region, spec.replicas) = ("us-east-1", 2)
        spec.provider.none = [:]
        return spec
    }

    private func priced(_ books: [PriceBook], _ spec: GPUNodePoolSpec? = nil) -> PoolPrice {
        PoolPrice("GPUNodePool shop/h100", spec ?? pool, books: books, at: Self.now)
    }

    @Test("the output has the cost per hour, day and month, and each matching price with the reason")
    func lines() {
        let prices = priced([
            book([
                price("55.04", type: "p5.48xlarge", region: "us-east-1", capacity: .onDemand, from: -100),
                price("98.32", type: "p5.48xlarge", region: "us-east-1", capacity: .onDemand, until: -100),
                price("60", type: "p5.48xlarge", region: "us-east-1"), price("7", gpuClass: "nvidia-h100-80gb"),
                price("1", type: "p5.48xlarge", region: "eu-west-1"), price("1", type: "p5.48xlarge", capacity: .spot),
            ])
        ])
        let lines = prices.lines(Terminal(isColoured: false, isInteractive: false) { _ in })
        #expect(
            lines == [
                "GPUNodePool shop/h100  2 nodes of 8 × nvidia-h100-80gb on p5.48xlarge, OnDemand in us-east-1",
                "  per hour    110.08 USD", "  per day     2,641.92 USD", "  per month   80,358.40 USD  (730 hours)",
                "  price       55.04 for a node of p5.48xlarge in us-east-1, OnDemand, from \(Self.now + .seconds(-100)) (spec.prices[0] of PriceBook aws): the most specific valid price",
                "  not used    60 for a node of p5.48xlarge in us-east-1, any capacity type (spec.prices[2] of PriceBook aws): another price is more specific",
                "  not used    7 for a GPU of nvidia-h100-80gb in any region, any capacity type (spec.prices[3] of PriceBook aws): another price is more specific",
                "  not used    98.32 for a node of p5.48xlarge in us-east-1, OnDemand, until \(Self.now + .seconds(-100)) (spec.prices[1] of PriceBook aws): expired",
            ])
    }

    @Test("of equally specific prices, the highest of all books applies, and a later price does not")
    func dearest() {
        let prices = priced([
            book([price("50", type: "p5.48xlarge", region: "us-east-1")], "b"),
            book(
                [price("40", type: "p5.48xlarge", capacity: .onDemand), price("99", type: "p5.48xlarge", from: 1)], "a"),
        ])
        #expect(prices.candidates.map(\.place).first == "spec.prices[0] of PriceBook b")
        #expect(prices.candidates.map(\.outcome) == [.applies, .notHighest, .notYetValid])
        #expect((try? prices.hourly.get()) == Money(100))
    }

    @Test("the source of the price that applies is shown with its age")
    func source() {
        var dated = book([price("55.04", type: "p5.48xlarge")])
        let day = PriceSource.day(of: Self.now + .seconds(-3 * 86_400))
        dated.spec.source = PriceSource(name: "AWS\u{1B}[2J", date: day)
        let lines = priced([dated]).lines(Terminal(isColoured: false, isInteractive: false) { _ in })
        for line in [lines.last, PriceList([dated], at: Self.now).lines.last] {
            #expect(line?.contains(" of \(day) (3 days old)") == true && line?.utf8.contains(0x1B) == false)
        }
        #expect(priced([dated]).json["prices"]?[0]?["ageInDays"] == 3)
    }

    @Test("a pool with several instance types is shown with its dearest mix, and the price of each machine in it")
    func mix() {
        var spec = pool
        (spec.instanceType, spec.instanceTypes) = (nil, ["p5.4xlarge", "p5.48xlarge"])
        (spec.sizeIn, spec.replicas) = (.gpus, 10)
        var both = book([price("6", type: "p5.4xlarge"), price("55", type: "p5.48xlarge")])
        both.spec.instanceTypes = spec.instanceTypes.compactMap(InstanceTypeFacts.init(known:))
        let prices = priced([both], spec)
        let lines = prices.lines(Terminal(isColoured: false, isInteractive: false) { _ in })
        #expect(lines[0].hasSuffix("10 GPUs of nvidia-h100-80gb on 2 instance types, OnDemand in us-east-1"))
        #expect(lines[1] == "  per hour    67.00 USD")
        #expect(lines[5] == "  priced as   2 nodes of 1 × nvidia-h100-80gb on p5.4xlarge, OnDemand in us-east-1")
        #expect(prices.candidates.map(\.price.instanceType) == ["p5.48xlarge", "p5.4xlarge"])
        #expect(prices.json["nodes"] == 3)
    }

    @Test("without a price, the gate's message is shown")
    func unknown() {
        let lines = priced([]).lines(Terminal(isColoured: false, isInteractive: false) { _ in })
        #expect(lines.count == 2 && lines[1].contains("no price is known for OnDemand nvidia-h100-80gb in us-east-1"))
        #expect(priced([]).json["problem"] != nil)
    }

    @Test("books of two currencies price nothing")
    func currencies() {
        let prices = priced([
            book([price("1", type: "p5.48xlarge")], "a"), book([price("2", type: "p5.48xlarge")], "b", currency: "EUR"),
        ])
        #expect(throws: (any Error).self) { try prices.hourly.get() }
    }

    /// Prices of few places, so that many fit.
    @Test("the price that applies gives the gate's cost, for any price books", arguments: 0..<100)
    func agreement(seed: Int) throws {
        var random = UInt64(seed) &+ 0x9E37_79B9_7F4A_7C15
        func next(_ bound: Int) -> Int {
            random = random &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int(random >> 33) % bound
        }
        let prices = (0..<12).map { _ in
            let isType = next(2) == 0
            return price(
                "\(1 + next(5))", type: isType ? ["p5.48xlarge", "g6.xlarge"][next(2)] : nil,
                gpuClass: isType ? nil : "nvidia-h100-80gb", region: [nil, "us-east-1", "eu-west-1"][next(3)],
                capacity: [nil, .onDemand, .spot][next(3)], from: [nil, -1, 0, 1][next(4)],
                until: [nil, 2, 3][next(3)])
        }
        let priced = priced([book(Array(prices.prefix(6)), "a"), book(Array(prices.suffix(6)), "b")])
        guard case .success = priced.hourly else { return }
        #expect(priced.candidates.first?.outcome == .applies)
    }
}
