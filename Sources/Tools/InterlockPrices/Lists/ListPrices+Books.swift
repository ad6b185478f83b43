import Gate
import InterlockAPI
import Machines
import Text

extension ListPrices {
    /// Nodes that need a price.
    package struct Wanted: Hashable, Sendable {
        /// The PriceBook gets this spelling, and that of the region: the gate compares names exactly.
        package let instanceType: String
        package let region: String
        /// Nil unless it is an N1 machine.
        package let attached: AttachedGPUs?

        package init(instanceType: String, region: String, attached: AttachedGPUs? = nil) {
            self.instanceType = instanceType
            self.region = region
            self.attached = MachineType.acceptsAttachedGPUs(instanceType) ? attached : nil
        }
    }

    /// A PriceBook for each cloud, and what the list has no price for.
    ///
    /// - Parameter name: of the PriceBook. If there are several, each has its cloud after it: `NAME-aws`.
    package func books(for wanted: [Wanted], name: String) -> (books: [PriceImport], missing: [Wanted]) {
        var found: [Cloud: [(nodes: Wanted, price: ListPrice)]] = [:]
        var missing: [Wanted] = []
        var seen: Set<Wanted> = []
        for nodes in wanted where seen.insert(nodes).inserted {
            if let cloud = Cloud(ofMachine: nodes.instanceType),
                let price = price(of: nodes.instanceType, in: nodes.region, attached: nodes.attached)
            {
                found[cloud, default: []].append((nodes, price))
            } else {
                missing.append(nodes)
            }
        }
        let books = Cloud.allCases.compactMap { cloud in
            found[cloud].map { book(of: $0, name: found.count == 1 ? name : "\(name)-\(cloud.rawValue)") }
        }
        return (books, missing)
    }

    private func book(of found: [(nodes: Wanted, price: ListPrice)], name: String) -> PriceImport {
        let origin = PriceSource(combining: found.map(\.price.source))
        var book = PriceImport(name: name, currency: currency, source: origin.name, origin: origin)
        book.notes = [
            """
            The prices are for on-demand Linux instances, without discounts. Spot and reserved nodes are counted \
            at the same price.
            """
        ]
        var undescribed: [String] = []
        for (type, offers) in Dictionary(grouping: found, by: \.nodes.instanceType).sorted(by: { $0.key < $1.key }) {
            let regions = Dictionary(offers.map { ($0.nodes.region, $0.price.hourly) }, uniquingKeysWith: max)
            for (region, hourly) in regions.sorted(by: { $0.key < $1.key }) {
                var price = Price()
                (price.instanceType, price.region, price.hourly) = (type, region, hourly)
                book.prices.append(price)
            }
            let attached = offers.compactMap(\.nodes.attached)
            if let gpus = attached.first {
                book.describe(type, with: gpus, others: attached)
            } else if let facts = InstanceTypeFacts(known: type) {
                book.facts.append(facts)
            } else {
                undescribed.append(type)
            }
        }
        book.note(undescribed: undescribed)
        return book
    }
}

extension PriceImport {
    /// A PriceBook gives a type one set of GPUs. A guess would let a pool pass the bounds of another class.
    fileprivate mutating func describe(_ type: String, with gpus: AttachedGPUs, others: [AttachedGPUs]) {
        guard others.allSatisfy({ $0.count == gpus.count && GPUClassNames.areSame($0.gpuClass, gpus.gpuClass) }) else {
            let all = Set(others.map { "\($0.count) × \($0.gpuClass)" }).sorted().joined(separator: " or ")
            notes.append("\(type) has \(all), so it has the highest of these prices, and no entry in instanceTypes.")
            return
        }
        var entry = InstanceTypeFacts()
        (entry.name, entry.gpuClass, entry.gpus) = (type, gpus.gpuClass, gpus.count)
        facts.append(entry)
        notes.append("The price of \(type) includes \(gpus.count) × \(gpus.gpuClass).")
    }

    /// Names the types that have a price, but no entry in `instanceTypes`.
    mutating func note(undescribed types: [String]) {
        guard !types.isEmpty else { return }
        let most = 8
        let names = types.prefix(most).joined(separator: ", ") + (types.count > most ? ", …" : "")
        notes.append(
            "Interlock does not know the GPUs of \(NumberText.count(types.count, "type")); add those that pools use to "
                + "instanceTypes: \(names)")
    }
}

extension InstanceTypeFacts {
    /// From Interlock's own tables, with the name as it is given; nil if the type is not in them.
    init?(known type: String) {
        guard let machine = MachineType(type) else { return nil }
        self = machine.facts
        name = type
    }
}
