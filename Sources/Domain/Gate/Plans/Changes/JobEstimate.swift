import InterlockAPI
import JSON
import KubeCore
import Text

/// How many GPUs a Job uses, for how long, and what they cost at most.
struct JobEstimate: Sendable, Hashable {
    /// At a time; nil if they are not known.
    let gpus: Int?
    /// Nil if the Job may run forever.
    let duration: DurationString?
    /// Nil if `problem` says why it is not known.
    private(set) var cost: Money?
    private(set) var currency: String?
    private(set) var problem: String?

    /// - Parameter change: with the operation Run.
    init(
        _ change: TargetChange, size: WorkloadSize, duration: DurationString?, in namespace: String, _ pools: PoolRoom,
        prices: PriceTable
    ) {
        gpus = size.unknownGPUs == nil ? size.gpus : nil
        self.duration = duration
        guard gpus != 0 || size.hourly > .zero || size.unknownPrice != nil else {
            cost = .zero
            return
        }
        problem = size.unknownGPUs ?? size.unknownPrice ?? (duration == nil ? "it has no activeDeadlineSeconds" : nil)
        guard problem == nil, let duration else { return }
        var hourly = size.hourly
        if !size.pools.isEmpty {
            let placement = PodPlacement(pod: change.after?[path: "template", "spec"] ?? [:])
            for key in size.pools {
                switch pools.spec(key).map({ Self.hourly(of: size, at: placement, on: key, $0, prices) }) {
                case .success(let price)?: hourly = max(hourly, size.hourly + price)
                case .failure(let reason)?: problem = reason.message
                case nil: break
                }
            }
        } else if let pool = change.pool, pools.spec(ObjectKey(namespace: namespace, name: pool)) == nil {
            problem = "GPUNodePool \(pool) does not exist or is not admitted"
        }
        guard problem == nil else { return }
        cost = hourly.scaled(by: duration.milliseconds, over: 3_600_000)
        currency = prices.currency
    }

    /// The cost of the GPUs on the pool, on the most expensive of its machines that the pods allow.
    private static func hourly(
        of size: WorkloadSize, at placement: PodPlacement, on key: ObjectKey, _ spec: GPUNodePoolSpec,
        _ prices: PriceTable
    ) -> Result<Money, PriceProblem> {
        prices.machines(of: spec).flatMap { machines in
            let allowed = machines.filter { placement.contradiction(with: key, $0, prices: prices) == nil }
            var dearest = Money.zero
            for node in allowed.isEmpty ? machines : allowed {
                switch prices.hourly(of: node) {
                case .success(let price):
                    dearest = max(dearest, size.hourlyOnPool(node: price, gpusPerNode: node.gpusPerNode))
                case .failure(let problem): return .failure(problem)
                }
            }
            return .success(dearest)
        }
    }

    /// For the plan: `8 GPUs for at most 2h, at most 160.00 USD`.
    var summary: String {
        let use = gpus.map { $0 == 0 ? "no GPUs" : NumberText.count($0, "GPU") } ?? "an unknown number of GPUs"
        let time = duration.map { " for at most \($0)" } ?? ""
        guard let cost, let currency, cost > .zero else { return use + time }
        return "\(use)\(time), at most \(cost.text) \(currency)"
    }
}
