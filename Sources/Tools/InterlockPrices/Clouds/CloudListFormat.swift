import InterlockAPI
import JSON
import Machines

/// How one cloud writes its price list.
protocol CloudListFormat {
    /// The name of the list, for the PriceBook.
    static var title: String { get }
    /// Which files to give, after "give".
    static var advice: String { get }
    /// The member with an array of items.
    static var itemsKey: String { get }
    /// The member that leads to the next page.
    static var nextPageKey: String { get }

    /// Returns whether the item has the shape of this format, whatever it is the price of.
    mutating func read(item: JSONValue, into found: inout FoundPrices) throws -> Bool

    /// Takes the value of another member of the document. Returns whether it shows that the file has this format.
    mutating func read(member key: String, from json: JSONStream, into found: inout FoundPrices) throws -> Bool

    /// Adds the prices that follow from several items.
    ///
    /// - Parameter attachable: the N1 types that are asked for.
    func finish(attachable: [String], into found: inout FoundPrices) throws
}

extension CloudListFormat {
    func read(member key: String, from json: JSONStream, into found: inout FoundPrices) throws -> Bool {
        try json.skip()
        return false
    }

    func finish(attachable: [String], into found: inout FoundPrices) {}
}

/// What the files of one cloud have yielded so far.
struct FoundPrices {
    struct Offer: Hashable {
        let item: ListPrices.Item
        let region: String
    }

    /// No cloud has a tenth of it.
    static let maximumCount = 50_000

    private(set) var hourly: [Offer: Money] = [:]
    private(set) var currency: String?
    /// Of the oldest list.
    private(set) var day: String?
    /// Entries for accelerators whose price or names are missing or not valid.
    var unreadable: Int = 0

    /// Of several prices, the highest counts. A price of 0 stands for a machine that is not sold by the hour.
    mutating func add(_ price: Money?, in currency: String?, for item: ListPrices.Item, region: String?) throws {
        guard let price, let region, let currency, Self.isName(region), Self.isName(item.name) else {
            unreadable += 1
            return
        }
        guard price > .zero else { return }
        try require(currency: currency)
        guard hourly.count < Self.maximumCount else { throw Self.tooMany }
        let offer = Offer(item: item, region: ListPrices.plain(region))
        hourly[offer] = max(price, hourly[offer] ?? price)
    }

    mutating func require(currency: String) throws {
        guard currency.utf8.count == 3, currency.utf8.allSatisfy({ (0x41...0x5A).contains($0) }) else {
            throw ListFault("has prices in \"\(currency.prefix(16))\", which is not a currency")
        }
        if let known = self.currency, known != currency {
            throw ListFault("has prices in \(currency), and earlier ones are in \(known); import one currency")
        }
        self.currency = currency
    }

    /// - Parameter time: as in `2026-07-20T13:44:30Z`.
    mutating func published(at time: String?) {
        guard let day = time.map({ String($0.prefix(10)) }), PriceSource.start(ofDay: day) != nil else { return }
        self.day = min(day, self.day ?? day)
    }

    static let tooMany = ListFault("has more than \(maximumCount) prices of accelerators; download fewer regions")

    static func isName(_ text: String) -> Bool {
        (1...63).contains(text.utf8.count) && text.utf8.allSatisfy(\.isPartOfName)
    }
}
