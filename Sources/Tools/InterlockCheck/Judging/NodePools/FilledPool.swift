import Gate
import InterlockAPI
import Machines
import Terraform
import Text

/// The worst ways in which Karpenter can fill the limits of a NodePool.
struct FilledPool: Equatable {
    /// Some nodes of one kind.
    struct Share: Hashable {
        let offer: NodeMarket.Offer
        let nodes: Int
    }

    /// The largest share comes first.
    private(set) var mixes: [WorstCase: [Share]] = [:]
    /// Each offer, with the nodes that fit if it is the only one.
    let choices: [Share]
    /// Why there can be any number of nodes; nil if there cannot. The mixes then have only the machines with a limit.
    let unlimited: String?
    /// The dearest offer of each machine whose price is missing.
    private let unpriced: [NodeMarket.Offer]
    let reliesOnNodeLimit: Bool

    /// Nil if the pool can have no machine with accelerators.
    init?(_ pool: NodePoolSpec, in market: NodeMarket) {
        let room = pool.room(described: market.wording.described)
        let offers = room.kinds.map { market.offers(of: $0, in: pool) }
        let dearest = offers.compactMap(NodeMarket.dearest)
        guard !dearest.isEmpty, dearest.count == room.kinds.count else { return nil }
        func alone(_ offer: NodeMarket.Offer) -> Share { Share(offer: offer, nodes: room.most(of: offer.kind) ?? 0) }
        func fullest(_ value: (NodeMarket.Offer) -> Int64) -> [Share] {
            zip(dearest, room.fullest(values: dearest.map(value))).map(Share.init).filter { $0.nodes > 0 }
                .sorted { $0.gpus > $1.gpus }
        }
        choices = offers.joined().map(alone)
        unlimited = room.unlimited
        reliesOnNodeLimit = room.reliesOnNodeLimit
        let limited = dearest.map(alone).filter { $0.nodes > 0 }
        unpriced = limited.map(\.offer).filter { $0.price == nil }
        guard let smallest = limited.max(by: { $0.nodes < $1.nodes }) else {
            for worst in WorstCase.allCases { mixes[worst] = [alone(dearest[0])] }
            return
        }
        mixes[.nodes] = [Share(offer: smallest.offer, nodes: fullest { _ in 1 }.reduce(0) { $0 + $1.nodes })]
        // A machine whose count or price is missing could be the worst one, and the gate says so.
        let gpus =
            limited.first { $0.offer.kind.gpus.value == nil }.map { [$0] } ?? fullest { Int64($0.spec.gpusPerNode) }
        mixes[.gpus] = gpus
        let cost = unpriced.first.map { [alone($0)] } ?? fullest { $0.price ?? 0 }
        mixes[.cost] = cost.isEmpty ? gpus : cost
    }

    subscript(worst: WorstCase) -> [Share] { mixes[worst] ?? [] }

    /// The share as a pool of the gate.
    func spec(of share: Share) -> GPUNodePoolSpec {
        var spec = share.offer.spec
        spec.replicas = share.nodes
        if unlimited == nil { spec.ceiling = max(share.nodes, self[.nodes].first?.nodes ?? 0) }
        return spec
    }

    /// A message about all missing prices; nil if none is missing.
    func missingPrices(in market: NodeMarket) -> String? {
        guard let first = unpriced.first, market.prices.problem == nil,
            case .failure = market.prices.hourly(of: first.spec)
        else { return nil }
        func list(_ names: [String]) -> String {
            names.prefix(6).joined(separator: ", ") + (names.count > 6 ? " and \(names.count - 6) more" : "")
        }
        let place = first.spec.region == UnprovenField.placeholder ? "" : " in \(first.spec.region)"
        let message = """
            no \(first.spec.capacityType.rawValue) price is known\(place) for \
            \(list(unpriced.map { $0.spec.instanceType ?? $0.kind.title })); add prices by instanceType or by \
            gpuClass (\(list(Set(unpriced.map(\.spec.gpuClass)).sorted()))) to a PriceBook, or exclude these instance \
            types
            """
        return message
    }

    /// As in `at most 16 nodes, 16 GPUs, 54.40 USD per hour (16 × g6.16xlarge OnDemand)`; nil without a limit.
    func summary(currency: String?, assumesRegion: Bool) -> String? {
        guard unlimited == nil else { return nil }
        var parts = [NumberText.count(Int128(self[.nodes].first?.nodes ?? 0), "node")]
        if self[.gpus].allSatisfy({ $0.offer.kind.gpus.value != nil }) {
            parts.append(NumberText.count(self[.gpus].reduce(0) { $0 + $1.gpus }, "GPU"))
        }
        let mix = self[.cost]
        let isPlaced = !mix.contains { $0.offer.unproven.contains { $0.field == "region" } }
        guard let currency, unpriced.isEmpty, isPlaced else { return "at most \(parts.joined(separator: " and "))" }
        let total = mix.reduce(Int128(0)) { $0 + Int128($1.nodes) * Int128($1.offer.price ?? 0) }
        let machines = mix.map { share in
            let spec = share.offer.spec
            let isAssumed = assumesRegion && spec.region != UnprovenField.placeholder
            return "\(share.nodes) × \(spec.instanceType ?? spec.gpuClass) \(spec.capacityType.rawValue)"
                + (isAssumed ? " at the price of \(spec.region)" : "")
        }
        return
            "at most \(parts.joined(separator: ", ")) and \(Money(millionths: Int64(clamping: total)).text) \(currency) "
            + "per hour (\(machines.joined(separator: ", ")))"
    }
}

extension FilledPool.Share {
    fileprivate var gpus: Int128 { Int128(nodes) * Int128(offer.spec.gpusPerNode) }
}
