import Gate
import InterlockAPI
import InterlockPrices
import KubeCore
import Machines

/// Gives machines their prices: those of PriceBooks, or without any the list prices.
struct MachineMarket {
    let books: [PriceBook]
    let table: PriceTable
    /// The instance types of the books, by their names in lower case.
    let described: [String: InstanceTypeFacts]

    init(books: [PriceBook], at time: Timestamp) {
        self.books = books
        table = PriceTable(books: books, at: time)
        let facts = books.flatMap(\.spec.instanceTypes)
        described = Dictionary(facts.map { ($0.name.lowercased(), $0) }) { first, _ in first }
    }

    /// The same machines with their price.
    func priced(_ machines: ScannedMachines) -> ScannedMachines {
        var priced = machines
        priced.price = books.isEmpty ? listPrice(of: machines) : bookPrice(of: machines)
        return priced
    }

    private func listPrice(of machines: ScannedMachines) -> Money? {
        guard let wanted = Self.wanted(machines) else { return nil }
        return ListPrices.builtIn.price(of: wanted.instanceType, in: wanted.region, attached: wanted.attached)?.hourly
    }

    private func bookPrice(of machines: ScannedMachines) -> Money? {
        let type = NodeType(
            instanceType: machines.instanceType, gpuClass: machines.gpuClass, gpus: machines.gpusPerNode,
            capacityType: machines.capacityType, region: machines.region)
        guard case .success(let price) = table.hourly(of: type.spec) else { return nil }
        return price
    }

    /// The list prices of these machines, as PriceBooks.
    static func listBooks(for machines: [ScannedMachines]) -> [PriceBook] {
        let wanted = machines.filter { $0.price != nil }.compactMap(wanted)
        return ListPrices.builtIn.books(for: wanted, name: "list-prices").books.map(\.priceBook)
    }

    /// Nil if no list can have it. A price without the attached GPUs would be far too low.
    static func wanted(_ machines: ScannedMachines) -> ListPrices.Wanted? {
        guard !machines.isForeign, let type = machines.instanceType, let region = machines.region else { return nil }
        guard MachineType.acceptsAttachedGPUs(type) else {
            return ListPrices.Wanted(instanceType: type, region: region)
        }
        guard let gpuClass = machines.gpuClass, let count = machines.gpusPerNode else { return nil }
        return ListPrices.Wanted(
            instanceType: type, region: region, attached: AttachedGPUs(gpuClass: gpuClass, count: count))
    }

    /// A machine that a template names; nil if nothing says that it has accelerators.
    func machine(ofType type: String) -> ScannedMachines? {
        guard let kind = NodeKind(instanceType: type, described: described[type.lowercased()]), kind.isProven else {
            return nil
        }
        return machine(of: kind)
    }

    /// The same outside the clouds of the built-in tables, where only a PriceBook can describe a type.
    func machine(ofForeignType type: String) -> ScannedMachines? {
        described[type.lowercased()]?.isBuiltIn == false ? machine(ofType: type) : nil
    }

    func machine(of kind: NodeKind) -> ScannedMachines {
        var machine = ScannedMachines()
        machine.instanceType = kind.instanceType.flatMap { described[$0]?.name } ?? kind.spelledInstanceType
        machine.gpuClass = kind.gpuClass.value
        machine.gpusPerNode = kind.gpus.value
        return machine
    }
}
