import Gate
import InterlockAPI
import JSON
import Machines
import Terraform

/// Gives the machines of NodePools their classes, places and prices.
struct NodeMarket {
    /// One node as a pool can buy it.
    struct Offer: Hashable {
        let kind: NodeKind
        var spec: GPUNodePoolSpec
        var unproven: [UnprovenField]
        /// Per hour, in millionths; nil if it is missing.
        var price: Int64?
    }

    let prices: PriceTable
    let wording: GPUClassWording
    /// From `--region`.
    private let region: String?
    private let pricedRegions: [String]
    /// Whether a rule depends on the region. If none does, an unknown region has the highest price of all.
    private let needsRegion: Bool

    init(prices: PriceTable, books: [PriceBook], policies: [GuardPolicySpec], region: String?) {
        self.prices = prices
        self.region = region
        wording = GPUClassWording(policies: policies, books: books)
        pricedRegions = Set(books.flatMap(\.spec.prices).compactMap(\.region)).sorted()
        needsRegion = policies.contains { policy in
            policy.bounds?.regions != nil || GPUClassWording.expressions(of: policy).contains { $0.contains("region") }
        }
    }

    /// Whether the pool's prices are those of the dearest region in the PriceBooks.
    func assumesRegion(of pool: NodePoolSpec) -> Bool { pool.regions.isEmpty && region == nil && !needsRegion }

    /// For each purchase option and region of the pool.
    func offers(of kind: NodeKind, in pool: NodePoolSpec) -> [Offer] {
        pool.capacityTypes.flatMap { type -> [Offer] in
            func offer(in region: String) -> Offer { self.offer(of: kind, in: pool, type: type, region: region) }
            let known = pool.regions.isEmpty ? [region].compactMap(\.self) : pool.regions
            if !known.isEmpty { return known.map(offer) }
            if !needsRegion {
                let all = ([UnprovenField.placeholder] + pricedRegions).map(offer)
                return all.max { $0.price ?? -1 < $1.price ?? -1 }.map { [$0] } ?? []
            }
            var anywhere = offer(in: UnprovenField.placeholder)
            anywhere.unproven.append(
                UnprovenField(
                    field: "region",
                    reason: "the NodePool specifies no zone or region; specify the cluster's region with --region"))
            return [anywhere]
        }
    }

    /// The offer with the highest price. One without a price could be it, but spot costs at most as much as on demand.
    static func dearest(of offers: [Offer]) -> Offer? {
        let hasOnDemand = offers.contains { $0.spec.capacityType == .onDemand }
        return offers.first { $0.price == nil && !(hasOnDemand && $0.spec.capacityType == .spot) }
            ?? offers.max { $0.price ?? -1 < $1.price ?? -1 }
    }

    private func offer(of kind: NodeKind, in pool: NodePoolSpec, type: CapacityType, region: String) -> Offer {
        var spec = GPUNodePoolSpec()
        spec.gpuClass = kind.gpuClass.value.map(wording.name) ?? UnprovenField.placeholder
        spec.instanceType = kind.instanceType.map(wording.spelling)
        spec.gpusPerNode = kind.gpus.value ?? 1
        spec.replicas = 1
        spec.floor = 0
        spec.capacityType = type
        spec.region = region
        spec.zones = pool.zones.value ?? []
        spec.provider.none = [:]
        let reasons: KeyValuePairs<String, String?> = [
            "gpuClass": kind.gpuClass.reason, "gpusPerNode": kind.gpus.reason,
            "instanceType": kind.instanceType == nil ? kind.gpuClass.reason : nil, "zones": pool.zones.reason,
            "encryption.atRest": "a NodePool does not describe the volumes of its nodes",
        ]
        var offer = Offer(
            kind: kind, spec: spec,
            unproven: reasons.compactMap { field, reason in reason.map { UnprovenField(field: field, reason: $0) } })
        if kind.gpus.value != nil, case .success(let price) = prices.hourly(of: spec) { offer.price = price.millionths }
        return offer
    }
}
