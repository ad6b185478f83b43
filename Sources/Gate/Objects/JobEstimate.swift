import InterlockAPI
import JSON
import KubeCore

/// How many GPUs a Job uses, for how long, and what they cost at most.
struct JobEstimate: Sendable, Hashable {
    /// At a time; nil where they are not known.
    let gpus: Int?
    /// Nil where the Job may run for ever.
    let duration: DurationString?
    /// Nil where `problem` says why it is not known.
    private(set) var cost: Money?
    private(set) var currency: String?
    private(set) var problem: String?

    /// - Parameter change: with the operation Run.
    init(_ change: TargetChange, in context: GateContext, namespace: String) {
        let parallel = change.after?["parallelism"]?.integerValue.map { Int(clamping: $0) } ?? 1
        gpus = gpusPerPod(ofTemplate: change.after?["template"] ?? [:]).map { $0 * min(max(parallel, 0), 1 << 20) }
        duration = change.after?["activeDeadlineSeconds"]?.integerValue.map { .seconds(min(max($0, 0), 1 << 31)) }
        guard gpus != 0 else {
            cost = .zero
            return
        }
        guard let gpus, let duration else {
            problem = gpus == nil ? "it gets GPUs through resourceClaims" : "it has no activeDeadlineSeconds"
            return
        }
        switch Self.price(perGPUOf: change.pool, in: context, namespace: namespace) {
        case .success(let hourly):
            cost = (hourly * gpus).scaled(by: duration.milliseconds, over: 3_600_000)
            currency = context.prices.currency
        case .failure(let reason): problem = reason.message
        }
    }

    /// For the plan: `8 GPUs for at most 2h, 160 USD`.
    var summary: String {
        let use = gpus.map { $0 == 0 ? "no GPU" : $0 == 1 ? "1 GPU" : "\($0) GPUs" } ?? "GPUs of resourceClaims"
        let time = duration.map { " for at most \($0)" } ?? ""
        guard let cost, let currency, cost > .zero else { return use + time }
        return "\(use)\(time), at most \(cost) \(currency)"
    }

    /// The hourly price of one GPU in a pool.
    static func price(
        perGPUOf pool: String?, in context: GateContext, namespace: String
    ) -> Result<Money, PriceProblem> {
        guard let pool else {
            return .failure(PriceProblem(message: "it names no pool; set pool to the GPUNodePool that runs it"))
        }
        let admitted = context.commitments[ObjectKey(namespace: namespace, name: pool)]?.admitted
        guard var node = admitted else {
            return .failure(PriceProblem(message: "GPUNodePool \(pool) does not exist or is not admitted"))
        }
        node.replicas = 1
        (node.floor, node.ceiling) = (0, nil)
        let gpus = Int64(max(1, node.gpusPerNode))
        return context.prices.hourly(of: node).map { $0.scaled(by: 1, over: gpus) }
    }
}

extension Gate {
    /// What the GPUs of a Job cost while it ran; nil where its pool or the price is not known.
    ///
    /// - Parameter spec: of the Job.
    public static func cost(
        ofJob spec: JSONObject, on pool: String?, in namespace: String, running duration: Duration,
        _ context: GateContext
    ) -> (amount: Money, currency: String)? {
        var spec = spec
        spec["activeDeadlineSeconds"] = .integer(max(0, duration.components.seconds))
        var change = TargetChange(name: "", kind: .job, target: "", operation: .run, before: nil, after: .object(spec))
        change.pool = pool
        let estimate = JobEstimate(change, in: context, namespace: namespace)
        return estimate.cost.flatMap { cost in estimate.currency.map { (cost, $0) } }
    }
}
