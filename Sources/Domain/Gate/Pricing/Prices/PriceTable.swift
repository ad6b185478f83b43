import InterlockAPI
import KubeCore
import Synchronization

/// The prices of all PriceBooks at one time.
///
/// A price of an instance type (per node) comes before one of a GPU class (per GPU). Then the price that names more of
/// region and capacity type is used, and of equal ones the highest. So the order of books and prices does not matter,
/// and a cost is never too low. A price is valid from its `from` until its `until`.
public struct PriceTable: Sendable {
    enum Subject: Hashable {
        case instanceType(String)
        case gpuClass(String)
    }

    /// Nil without a PriceBook, or where the PriceBooks cannot be used together.
    public let currency: String?
    /// Why the PriceBooks cannot be used, and what to correct. No pool with nodes then has a price.
    public let problem: String?
    /// The time of the prices.
    public let instant: Timestamp
    let books: [String]
    let prices: [Subject: [Price]]
    let facts: [String: [InstanceTypeFacts]]
    let models: [ModelPrice]
    let devices: DeviceCatalog
    /// When prices begin and end, in order.
    private let changes: [Timestamp]
    /// Only for forecasts: from this time on, an expired price without a successor still counts. Nil if expired
    /// prices do not count.
    private var carriedSince: Timestamp?
    /// Later times that this table covers, too: the highest price of all counts.
    private var others: [Timestamp] = []
    let identity: Identity

    /// Gives a table an identity, and caches values that are derived from it.
    final class Identity: Sendable {
        let offers: Mutex<[Selection: Result<[Offer], PriceProblem>]> = Mutex([:])
        let shares: Mutex<[PodOnNode: NodeShare?]> = Mutex([:])
    }

    /// Whether both are the same table. Another table of the same books is not.
    public func isSame(as other: PriceTable) -> Bool { identity === other.identity }

    /// All books must have one currency; otherwise none is used.
    ///
    /// - Parameter instant: the time of the prices.
    public init(books: [PriceBook], at instant: Timestamp) {
        let books = books.sorted { $0.metadata.name < $1.metadata.name }
        self.books = books.map(\.metadata.name)
        self.instant = instant
        problem = Self.problem(of: books)
        currency = problem == nil ? books.first?.spec.currency : nil
        var prices: [Subject: [Price]] = [:]
        for price in books.flatMap(\.spec.prices) {
            if let type = price.instanceType { prices[.instanceType(type), default: []].append(price) }
            if let gpuClass = price.gpuClass { prices[.gpuClass(gpuClass), default: []].append(price) }
        }
        self.prices = prices
        facts = Dictionary(grouping: books.flatMap(\.spec.instanceTypes), by: \.name)
        devices = DeviceCatalog(books: books)
        models = problem == nil ? books.flatMap(\.spec.models) : []
        changes = Set(books.flatMap(\.spec.prices).flatMap { [$0.from, $0.until].compactMap { $0 } }).sorted()
        identity = Identity()
    }

    /// Without a PriceBook, nothing has a price.
    public static let none = PriceTable(books: [], at: Timestamp(seconds: 0))

    private init(_ table: PriceTable, at instant: Timestamp) {
        (currency, problem, books) = (table.currency, table.problem, table.books)
        (prices, facts, models, changes) = (table.prices, table.facts, table.models, table.changes)
        devices = table.devices
        self.instant = instant
        identity = Identity()
    }

    /// The next time at which a price changes; nil if there is none.
    public func nextChange(after instant: Timestamp) -> Timestamp? {
        changes.first { $0 > instant }
    }

    /// A forecast has at most this many dates. For later ones the highest price counts.
    private static let maximumDates = 8

    /// The prices from now on: this table, and one for each later date on which a price changes. A price that ends
    /// without a successor continues in these, and `ending(of:)` reports it.
    var timeline: [PriceTable] {
        let dates = changes.filter { $0 > instant }
        var timeline = [self]
        for date in dates.prefix(Self.maximumDates) {
            var table = PriceTable(self, at: date)
            table.carriedSince = instant
            timeline.append(table)
        }
        if dates.count > Self.maximumDates {
            timeline[timeline.count - 1].others = Array(dates.dropFirst(Self.maximumDates))
        }
        return timeline
    }

    /// For a later date: why the price of a pool is a guess; nil if it is known.
    func ending(of spec: GPUNodePoolSpec) -> PriceProblem? {
        if spec.isMixed {
            guard spec.desiredReplicas > 0, case .success(let machines) = machines(of: spec) else { return nil }
            return machines.lazy.compactMap(ending(of:)).first
        }
        guard let since = carriedSince, spec.desiredReplicas > 0, price(of: spec, at: instant) == nil,
            price(of: spec, at: since) != nil
        else { return nil }
        return PriceProblem(
            message: """
                no price is known from \(instant) onward for \(spec.capacityType.rawValue) \(spec.gpuClass) in \(spec.region); \
                add a price that starts at that time to a PriceBook
                """)
    }

    /// The prices of another time. This table itself, if no price changes between the two.
    public func moved(to instant: Timestamp) -> PriceTable {
        let between = changes.contains { min(instant, self.instant) < $0 && $0 <= max(instant, self.instant) }
        return between ? PriceTable(self, at: instant) : self
    }

    /// The hourly cost of all nodes. No nodes cost nothing, even without a price.
    public func hourly(of spec: GPUNodePoolSpec) -> Result<Money, PriceProblem> {
        let nodes = spec.desiredReplicas
        guard nodes > 0 else { return .success(.zero) }
        if let problem { return .failure(PriceProblem(message: problem)) }
        if spec.isMixed { return hourly(ofDearestMixIn: spec) }
        if let problem = contradiction(of: spec) { return .failure(problem) }
        guard let price = nodePrice(of: spec) else { return .failure(.missing(for: spec, in: books)) }
        let cost = price * nodes
        // `Money` saturates on overflow, so the maximum value means that the cost is wrong.
        return cost.millionths == .max ? .failure(.tooLarge(spec)) : .success(cost)
    }

    /// Whether the price does not depend on the region, for a pool whose region is not known.
    func isSameEverywhere(_ spec: GPUNodePoolSpec) -> Bool {
        let classes = GPUClassNames.all(of: spec.gpuClass).map(Subject.gpuClass)
        let subjects = classes + [spec.instanceType.map(Subject.instanceType)].compactMap(\.self)
        let isRegional = subjects.contains { subject in (prices[subject] ?? []).contains { $0.region != nil } }
        guard !isRegional, case .success = hourly(of: spec) else { return false }
        return true
    }

    /// The hourly cost of a pool over some time, with a new entry where a price changes.
    public func hourly(
        of spec: GPUNodePoolSpec, from: Timestamp, until: Timestamp
    ) -> [(from: Timestamp, until: Timestamp, hourly: Result<Money, PriceProblem>)] {
        guard from < until else { return [] }
        let borders = [from] + changes.filter { from < $0 && $0 < until } + [until]
        return zip(borders, borders.dropFirst()).map { ($0, $1, moved(to: $0).hourly(of: spec)) }
    }

    /// The price of one node.
    func nodePrice(of spec: GPUNodePoolSpec) -> Money? {
        let price =
            price(of: spec, at: instant)
            ?? carriedSince.flatMap { since in
                ([since] + changes.filter { since < $0 && $0 < instant }).reversed().lazy
                    .compactMap { self.price(of: spec, at: $0) }.first
            }
        return others.reduce(price) { highest, time in
            [highest, self.price(of: spec, at: time)].compactMap { $0 }.max()
        }
    }

    private func price(of spec: GPUNodePoolSpec, at instant: Timestamp) -> Money? {
        if let price = spec.instanceType.flatMap({ best(.instanceType($0), for: spec, at: instant) }) { return price }
        // A price with the exact name of the class comes before one with another of its names.
        for name in GPUClassNames.all(of: spec.gpuClass) {
            if let price = best(.gpuClass(name), for: spec, at: instant) { return price * max(1, spec.gpusPerNode) }
        }
        return nil
    }

    private func best(_ subject: Subject, for spec: GPUNodePoolSpec, at instant: Timestamp) -> Money? {
        var best: (specificity: Int, hourly: Money)?
        for price in prices[subject] ?? [] {
            var specificity = 0
            if let region = price.region {
                guard region == spec.region else { continue }
                specificity += 1
            }
            if let capacityType = price.capacityType {
                guard capacityType == spec.capacityType else { continue }
                specificity += 1
            }
            guard price.from.map({ $0 <= instant }) ?? true, price.until.map({ instant < $0 }) ?? true else { continue }
            if best.map({ $0 < (specificity, price.hourly) }) ?? true { best = (specificity, price.hourly) }
        }
        return best?.hourly
    }

    private static func problem(of books: [PriceBook]) -> String? {
        for book in books {
            let name = book.metadata.name
            if book.spec.currency.isEmpty { return "PriceBook \(name) has no currency: set spec.currency" }
            for (index, price) in book.spec.prices.enumerated() {
                let field = "spec.prices[\(index)] of PriceBook \(name)"
                if (price.gpuClass == nil) == (price.instanceType == nil) {
                    return "\(field) must set exactly one of gpuClass and instanceType"
                }
                if price.hourly < .zero { return "\(field) is negative (\(price.hourly)): correct its hourly field" }
                if let from = price.from, let until = price.until, from >= until {
                    return "\(field) ends before it begins: correct its from or until field"
                }
            }
        }
        let currencies = Set(books.map(\.spec.currency)).sorted()
        guard currencies.count > 1 else { return nil }
        let list = books.map { "\($0.metadata.name) in \($0.spec.currency)" }.joined(separator: ", ")
        return "the PriceBooks have different currencies (\(list)): use the same currency in all of them"
    }
}
