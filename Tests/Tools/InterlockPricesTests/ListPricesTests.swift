import Foundation
import Gate
import InterlockAPI
import KubeCore
import Machines
import RepositoryRoot
import Testing

@testable import InterlockPrices

@Suite("The list prices that the program carries")
struct ListPricesTests {
    private let list = ListPrices.builtIn

    private func request(_ regions: [String] = []) -> ListPrices.Request {
        ListPrices.Request(name: "list", regions: regions, currency: nil, day: nil)
    }

    @Test("each cloud's prices are a valid PriceBook with a source and a date", arguments: Cloud.allCases)
    func whole(cloud: Cloud) {
        let (book, errors) = list.book(of: cloud, for: request(), from: "list")
        #expect(errors.isEmpty && book.schemaErrors.isEmpty)
        #expect(list.regions(of: cloud).count >= 25 && book.prices.count >= 900)
        #expect(book.priceBook.spec.source?.date.flatMap(PriceSource.start) != nil)
    }

    @Test("no price is far from what the same machine costs elsewhere", arguments: Cloud.allCases)
    func plausible(cloud: Cloud) {
        let prices = list.book(of: cloud, for: request(), from: "list").book.prices
        for (type, all) in Dictionary(grouping: prices, by: \.instanceType) {
            let amounts = all.map(\.hourly).sorted()
            #expect(amounts[0] > .zero && amounts[amounts.count - 1] <= amounts[0] * 3, "\(type ?? "")")
        }
    }

    @Test("every price of the tables is read")
    func complete() {
        let tables = [BuiltInPrices.aws, BuiltInPrices.azure, BuiltInPrices.google].joined(separator: "\n")
        for line in tables.split(separator: "\n") where line.first != "@" && line.first != "=" {
            let words = line.split(separator: " ").map(String.init)
            for index in stride(from: 1, to: words.count, by: 2) where !["+", "n"].contains(words[index].first) {
                #expect(list.price(of: words[index], in: words[0])?.hourly == Money(parsing: words[index + 1]))
                #expect(Money(parsing: words[index + 1]) != nil)
            }
        }
    }

    @Test(
        "the gate prices a pool by the PriceBook, whatever its capacity type",
        arguments: [CapacityType.onDemand, .spot])
    func gate(capacity: CapacityType) throws {
        let type = "standard_nc48ads_a100_v4"
        let made = list.books(for: [.init(instanceType: type, region: "westeurope")], name: "list")
        var pool = GPUNodePoolSpec()
        (pool.instanceType, pool.gpuClass, pool.gpusPerNode) = (type, "nvidia-a100-80gb", 2)
        (pool.region, pool.capacityType, pool.replicas) = ("westeurope", capacity, 3)
        let table = PriceTable(books: made.books.map(\.priceBook), at: Timestamp(seconds: 0))
        let each = try #require(list.price(of: "Standard_NC48ads_A100_v4", in: "West Europe"))
        #expect(try table.hourly(of: pool).get() == each.hourly * 3)
        #expect(try table.facts(of: type).get().gpus == 2)
    }

    @Test("what has no price is missing, and gets no other region's")
    func missing() {
        let unknown = [
            ("p5.48xlarge", "mars-1"), ("p9.large", "us-east-1"), ("n1-standard-8", "us-central1"), ("", ""),
        ]
        .map { ListPrices.Wanted(instanceType: $0, region: $1) }
        let known = [("g5.xlarge", "eu-west-1"), ("g2-standard-4", "us-central1")]
            .map { ListPrices.Wanted(instanceType: $0, region: $1) }
        let made = list.books(for: unknown + known + known, name: "list")
        #expect(made.missing == unknown)
        #expect(made.books.map(\.name) == ["list-aws", "list-google"] && made.books.map(\.prices.count) == [1, 1])
    }

    @Test("Google's largest machines have a price", arguments: ["a3-megagpu-8g", "a3-ultragpu-8g", "a4-highgpu-8g"])
    func largest(type: String) {
        #expect(list.price(of: type, in: "us-central1") != nil)
    }

    @Test("a list of prices warns about an old source", arguments: [("2026-06-30", false), ("2026-07-01", true)])
    func age(today: String, warns: Bool) throws {
        let books: [PriceBook] = n1.books(for: [node(t4: 1)], name: "list").books.map(\.priceBook)
        let now: Timestamp = try #require(PriceSource.start(ofDay: today))
        #expect(PriceList(books, at: now).lines.last?.hasPrefix("warning: ") == warns)
    }

    private var n1: ListPrices {
        var list = ListPrices(currency: "USD")
        let (old, new) = (PriceSource(name: "B", date: "2026-01-01"), PriceSource(name: "A", date: "2026-02-01"))
        list.add(Money(1), for: .machine("n1-standard-8"), on: .google, in: "r", from: new)
        list.add(Money(10), for: .gpu("nvidia-t4"), on: .google, in: "r", from: old)
        return list
    }

    private func node(t4 count: Int) -> ListPrices.Wanted {
        .init(instanceType: "n1-standard-8", region: "r", attached: AttachedGPUs(gpuClass: "nvidia-t4", count: count))
    }

    @Test("an N1 node costs the machine and its GPUs, and is as old as the older of their prices")
    func attached() throws {
        let book = try #require(n1.books(for: [node(t4: 2)], name: "list").books.first)
        #expect(book.prices.map(\.hourly) == [Money(21)] && book.facts.map(\.gpus) == [2])
        #expect(book.origin == PriceSource(name: "A; B", date: "2026-01-01"))
        #expect(list.price(of: "n1-standard-8", in: "us-central1", attached: node(t4: 1).attached) != nil)
    }

    @Test("an N1 type with different GPUs gets the highest price, and no GPUs are guessed")
    func ambiguous() throws {
        let book = try #require(n1.books(for: [node(t4: 4), node(t4: 1)], name: "list").books.first)
        #expect(book.prices.map(\.hourly) == [Money(41)] && book.facts.isEmpty)
        #expect(book.text.contains("n1-standard-8 has 1 × nvidia-t4 or 4 × nvidia-t4"))
    }

    @Test("the manual has the date and address of every source")
    func manual() throws {
        let lines = try Manual.lines().filter { $0.contains("://") }
        let tables = [BuiltInPrices.aws, BuiltInPrices.azure, BuiltInPrices.google].joined(separator: "\n")
        for words in tables.split(separator: "\n").filter({ $0.first == "@" }).map({ $0.split(separator: " ") }) {
            let isNamed = lines.contains { $0.contains(words[1]) && $0.contains(words[2]) }
            #expect(isNamed, "\(words)")
        }
    }
}
