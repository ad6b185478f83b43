import InterlockAPI
import JSON

extension AllowanceBounds {
    /// A ceiling applies only to a change that adds something, so a workload above it can still be restarted or shrunk.
    func exceeded(_ ceilings: Ceilings, of offer: Offer) -> [String] {
        var reasons: [String] = [exceededTotal(of: ceilings, offer)].compactMap(\.self)
        if let limit = ceilings.hourly, let text = costAbove(limit) {
            reasons.append("\(text) \(offer.source("upTo.hourly"))")
        }
        guard ceilings.gpus != nil || ceilings.cpus != nil || ceilings.memory != nil || ceilings.pods != nil else {
            return reasons
        }
        let (old, new) = footprints
        func check(_ name: String, _ limit: Double?, _ unit: String, _ amount: KeyPath<Footprint, Double>) {
            guard let limit else { return }
            let (before, after) = (old[keyPath: amount], new[keyPath: amount])
            let source: String = "the \(limit.factorText) \(offer.source("upTo.\(name)"))"
            let isUnknown: Bool = after.isInfinite && (before.isFinite || change.workload?.raises == true)
            if isUnknown || (new.isUnlimited && after > (old.isUnlimited ? before : 0)) {
                reasons.append("can have any number of \(unit), and so more than \(source)")
            } else if after > max(limit, before) {
                // Counts and amounts are cut off there, so that no input can overflow their products.
                let bound: String = max(after, new.pods) >= Double(1 << 20) ? "at least " : ""
                reasons.append("results in \(bound)\(after.factorText) \(unit), more than \(source)")
            }
        }
        check("gpus", ceilings.gpus.map(Double.init), "GPUs", \.gpus)
        check("cpus", ceilings.cpus?.approximate, "CPUs", \.cpus)
        // The schema admits only quantities. Anything else in a file allows nothing.
        let memory: Double? = ceilings.memory.map { (Self.amount(.string($0)) ?? 0) / 1_073_741_824 }
        check("memory", memory, "GiB of memory", \.memoryGiB)
        check("pods", ceilings.pods.map(Double.init), "pods", \.pods)
        return reasons
    }

    /// Nil if the change adds no cost, or the request stays within the limit.
    private func costAbove(_ limit: Money) -> String? {
        let own = CostEstimate(of: [change], prices: context.prices, at: context.now)
        guard own.isKnown else { return "has an unknown cost, which can exceed the \(limit.text) per hour" }
        guard own.hourlyDelta > .zero, estimate.hourlyDelta > limit else { return nil }
        let others: String = estimate.hourlyDelta > own.hourlyDelta ? " together with other recent changes" : ""
        return
            "adds \(estimate.hourlyDelta.text) \(estimate.currency ?? "") per hour\(others), more than the \(limit.text)"
    }

    private var footprints: (before: Footprint, after: Footprint) {
        if case .pool(let before, let after) = change.content { return (Footprint(before), Footprint(after)) }
        let judged: TargetChange = change.change.state.lease?.judged(change.change) ?? change.change
        let (before, after) = context.policies.workloadKinds.shapes(of: judged, withAllRequests: true)
        let (most, sizes) = (change.change.mostReplicas, change.workload?.most)
        return (
            Footprint(before?.scaled(least: nil, most: most), sizes?.before),
            Footprint(after?.scaled(least: nil, most: most), sizes?.after)
        )
    }
}

extension LeasedSize {
    /// After a change; nil if the workload can have any number of pods or GPUs.
    init?(of decoded: DecodedChange, _ kinds: WorkloadKinds) {
        let shape: WorkloadShape? = kinds.shapes(of: decoded.change, withAllRequests: true).after
        let most: WorkloadShape? = shape?.scaled(least: nil, most: decoded.change.mostReplicas)
        let size = Footprint(most, decoded.workload?.most.after)
        guard !size.isUnlimited, [size.gpus, size.pods].allSatisfy(\.isFinite) else { return nil }
        func whole(_ amount: Double) -> Int { Int(min(amount, 1e15).rounded()) }
        self.init()
        gpus = whole(size.gpus)
        milliCPUs = whole(size.cpus * 1_000)
        memoryMiB = whole(size.memoryGiB * 1_024)
        pods = whole(size.pods)
    }
}

/// The most that a workload or a pool can take from the cluster. An unknown amount is infinite.
private struct Footprint {
    var gpus: Double = 0
    var cpus: Double = 0
    var memoryGiB: Double = 0
    var pods: Double = 0
    /// Whether there can be any number of its pods, as for a DaemonSet. The amounts are then those of one.
    var isUnlimited: Bool = false

    init(_ pool: GPUNodePoolSpec?) { gpus = pool.map { Double($0.desiredReplicas) * Double($0.gpusPerUnit) } ?? 0 }

    init(_ shape: WorkloadShape?, _ size: WorkloadSize?) {
        gpus = size?.unknownGPUs == nil ? Double(size?.gpus ?? 0) : .infinity
        guard let shape else { return }
        if shape.unknown != nil { (cpus, memoryGiB, pods) = (.infinity, .infinity, .infinity) }
        for set in shape.podSets {
            if set.unlimited != nil { isUnlimited = true }
            let count = Double(shape.count(of: set, .most))
            pods += count
            cpus += count * Double(set.requests.milliCPUs) / 1_000
            memoryGiB += count * Double(set.requests.memoryMiB) / 1_024
        }
    }
}
