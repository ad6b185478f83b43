import Gate
import InterlockAPI
import InterlockPrices
import KubeCore
import Machines

/// What is known about instance types: from the user's PriceBooks first, and else from the program's lists.
package struct MachineCatalog: Sendable {
    /// An instance type with a price, and what the user's PriceBooks lack about it.
    struct Offer: Sendable {
        var facts: InstanceTypeFacts
        var newPrices: [Price] = []
        /// Nil unless `newPrices` are from the list.
        var source: PriceSource?
        /// Whether the list lacks the type in the region, so that `newPrices` are from its most expensive region.
        var isUpperBound: Bool = false
    }

    /// The PriceBooks of the cluster or of `--book`.
    package let existing: [PriceBook]
    let time: Timestamp
    private let table: PriceTable
    /// By their names in lower case: the types of `existing`, and those that only their nodes describe.
    private(set) var described: [String: InstanceTypeFacts] = [:]
    /// In lower case: the types of groups outside the clouds of the built-in tables.
    private let foreignTypes: Set<String>

    private static let listCurrency: String = "USD"

    /// - Parameter installed: the cluster's PriceBooks, which a scan with `--book` has not read.
    package init(_ scan: ClusterScan, installed: [PriceBook] = []) {
        let scanned = scan.prices.origin == .builtIn ? [] : scan.prices.books
        existing = scanned + installed.filter { book in !scanned.contains { $0.metadata.name == book.metadata.name } }
        time = scan.time
        table = PriceTable(books: existing, at: time)
        let foreign: [ScannedMachines] = scan.groups.filter(\.isForeign).flatMap { $0.machines + $0.allowed }
        foreignTypes = Set(foreign.compactMap { $0.instanceType?.lowercased() })
        for facts in foreign.compactMap(\.bookFacts) { described[facts.name.lowercased()] = facts }
        for facts in scan.groups.flatMap(\.machines).compactMap(\.bookFacts)
        where MachineType(facts.name) == nil && !MachineType.acceptsAttachedGPUs(facts.name) {
            described[facts.name.lowercased()] = facts
        }
        for facts in existing.flatMap(\.spec.instanceTypes) { described[facts.name.lowercased()] = facts }
    }

    var currency: String { table.currency ?? Self.listCurrency }

    /// - Parameter seen: machines that may tell the GPUs which were attached to the type.
    func facts(of type: String, seen: [ScannedMachines] = []) -> InstanceTypeFacts? {
        let builtIn: InstanceTypeFacts? = foreignTypes.contains(type.lowercased()) ? nil : MachineType(type)?.facts
        // The gate compares names exactly, so facts under another spelling would not count.
        var facts =
            described[type.lowercased()] ?? builtIn
            ?? seen.lazy.compactMap(\.bookFacts).first { $0.name == type }
        facts?.name = type
        return facts
    }

    /// Nil if one of the capacity types has no price.
    ///
    /// - Parameter orUpperBound: whether the type's highest list price counts where the region's list lacks the type.
    func offer(
        _ facts: InstanceTypeFacts, in region: String, as capacityTypes: [CapacityType], orUpperBound: Bool = false
    ) -> Offer? {
        func known(_ capacityType: CapacityType) -> Money? {
            var node = GPUNodePoolSpec().with(
                nodes: 1, of: facts.name, gpuClass: facts.gpuClass, gpusPerNode: facts.gpus, capacityType: capacityType)
            node.region = region
            if case .success(let price) = table.hourly(of: node) { return price }
            return nil
        }
        let missing = capacityTypes.filter { known($0) == nil }
        if missing.isEmpty { return Offer(facts: facts) }
        let attached = AttachedGPUs(gpuClass: facts.gpuClass, count: facts.gpus)
        let local: ListPrice? = ListPrices.builtIn.price(of: facts.name, in: region, attached: attached)
        var listed: ListPrice? = local
        if local == nil, orUpperBound, hasList(for: facts.name, in: region) {
            listed = Self.highestListPrice(of: facts.name, attached: attached)
        }
        if foreignTypes.contains(facts.name.lowercased()) { listed = nil }
        guard let hourly = known(.onDemand) ?? (currency == Self.listCurrency ? listed?.hourly : nil) else {
            return nil
        }
        // A price for all capacity types could take the place of one that the user's PriceBooks have.
        let isNew = CapacityType.allCases.allSatisfy { known($0) == nil }
        let prices = (isNew ? [nil] : missing.map(Optional.some)).map { capacityType in
            var price = Price()
            (price.instanceType, price.region, price.capacityType) = (facts.name, region, capacityType)
            price.hourly = hourly
            return price
        }
        let source: PriceSource? = known(.onDemand) == nil ? listed?.source : nil
        return Offer(facts: facts, newPrices: prices, source: source, isUpperBound: source != nil && local == nil)
    }

    /// Whether the program has usable list prices for the type's cloud in the region.
    func hasList(for type: String, in region: String) -> Bool {
        guard currency == Self.listCurrency, let cloud = Cloud(ofInstanceType: type) else { return false }
        return ListPrices.builtIn.regions(of: cloud).contains(region)
    }

    /// Nil if the list has the type in no region.
    private static func highestListPrice(of type: String, attached: AttachedGPUs) -> ListPrice? {
        let regions: [String] = Cloud(ofInstanceType: type).map(ListPrices.builtIn.regions) ?? []
        let prices: [ListPrice] = regions.compactMap { ListPrices.builtIn.price(of: type, in: $0, attached: attached) }
        return prices.max { $0.hourly < $1.hourly }
    }

    /// What the pools need besides `existing`: a PriceBook for each source, named `name-aws` and so on.
    package func books(for pools: [GroupPool], name: String) -> [PriceBook] {
        var books: [String: PriceBookSpec] = [:]
        var types = Set(existing.flatMap(\.spec.instanceTypes).map(\.name))
        var prices: Set<Price> = []
        var sources: [String: [PriceSource]] = [:]
        for offer in pools.flatMap(\.offers).sorted(by: { $0.facts.name < $1.facts.name }) {
            let cloud = offer.source == nil ? nil : Cloud(ofInstanceType: offer.facts.name)
            let key = "\(name)-\(cloud?.rawValue ?? "machines")"
            var spec = books[key] ?? PriceBookSpec()
            spec.currency = currency
            if let source = offer.source {
                sources[key, default: []].append(source)
                spec.source = PriceSource(combining: sources[key] ?? [])
            }
            spec.prices += offer.newPrices.filter { prices.insert($0).inserted }
            if types.insert(offer.facts.name).inserted { spec.instanceTypes.append(offer.facts) }
            if !spec.prices.isEmpty || !spec.instanceTypes.isEmpty { books[key] = spec }
        }
        return books.sorted { $0.key < $1.key }.map { PriceBook(metadata: ObjectMeta(name: $0.key), spec: $0.value) }
    }

    /// The prices that the gate will have.
    func table(for pools: [GroupPool]) -> PriceTable {
        PriceTable(books: existing + books(for: pools, name: "new"), at: time)
    }
}

extension ScannedMachines {
    /// Nil unless a PriceBook can have them.
    fileprivate var bookFacts: InstanceTypeFacts? {
        facts.flatMap { $0.gpus > 0 ? $0 : nil }
    }
}
