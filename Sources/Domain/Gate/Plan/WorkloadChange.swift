import InterlockAPI
import JSON
import KubeCore

/// What a request does to the GPUs of one workload. A workload that it changes both itself and through an autoscaler has one.
///
/// A class, because every policy has a copy of each change.
final class WorkloadChange: Sendable {
    /// The change that the plan shows it at.
    let change: TargetChange
    let before: WorkloadSize
    let after: WorkloadSize
    /// Whether it may need more GPUs outside of pools afterwards, or dearer ones. Nothing else needs a price.
    let raises: Bool
    /// Whether no PriceBook could make its GPUs known.
    let isUncountable: Bool
    /// The entry with which it counts so far.
    let counted: CountedWorkload?
    /// Its smallest size before the recent increases that nobody approved; nil where the change counts alone.
    let start: WorkloadStep?
    let window: DurationString
    let scaler: WorkloadScaler?

    /// - Parameter changes: of the workload, the direct one first. Not empty.
    init(
        _ changes: [TargetChange], counted: CountedWorkload?, of request: ChangeRequest, _ pools: PoolRoom,
        in context: GateContext
    ) {
        let change = changes[0]
        let scalings = changes.filter { $0.through != nil }
        func most(_ side: KeyPath<TargetChange, JSONValue?>) -> Int? {
            let limits = scalings.compactMap { $0[keyPath: side]?["replicas"]?.integerValue }
            return (limits.map { Int(clamping: $0) } + changes.compactMap(\.mostReplicas)).max()
        }
        func size(_ shape: WorkloadShape?) -> WorkloadSize {
            let pool = change.pool.map { ObjectKey(namespace: request.namespace, name: $0) }
            return shape.map {
                WorkloadSize(
                    of: $0, in: request.namespace, claims: change.claims, on: pool, pools, prices: context.prices)
            }
                ?? WorkloadSize()
        }
        let spec = change.operation == .delete ? nil : change.after
        let old = WorkloadShape(of: change.before, kind: change.kind, scaledTo: most(\.before))
        let new = WorkloadShape(of: spec, kind: change.kind, scaledTo: most(\.after))
        let (before, after) = (size(old), size(new))
        let raises = after.problem == nil ? after.exceeds(before) : Self.mayGrow(from: old, to: new, changes)
        let window = StepSum.window(for: change, of: request, in: context)
        self.change = change
        self.counted = counted
        self.before = before
        self.after = after
        self.raises = raises
        self.window = window
        isUncountable = new?.uncountable != nil
        start = raises ? counted?.smallestStep(below: before, within: window, at: context.now) : nil
        scaler = scalings.first.flatMap { Self.scaler(of: $0, in: request) }
    }

    private static func mayGrow(from old: WorkloadShape?, to new: WorkloadShape?, _ changes: [TargetChange]) -> Bool {
        guard let new else { return false }
        guard let old else { return true }
        guard new.isOpaque else {
            return new.pods > old.pods || new.devices != old.devices || new.placement != old.placement
                || new.uncountable != old.uncountable
        }
        return changes.flatMap { JSONDifference.between(before: $0.before, after: $0.after) }.contains { field in
            guard field.path.lowercased().hasSuffix("replicas"), let from = field.from?.integerValue,
                let to = field.to?.integerValue
            else { return true }
            return to > from
        }
    }

    private static func scaler(of scaling: TargetChange, in request: ChangeRequest) -> WorkloadScaler? {
        guard let actor = request.changes.first(where: { $0.name == scaling.stepName }) else { return nil }
        var scaler = WorkloadScaler()
        scaler.apiVersion = actor.apiVersion ?? ""
        scaler.kind = actor.kind.name
        scaler.name = actor.target
        return scaler
    }

    var title: String { "\(change.kind.name) \(change.target)" }

    /// How long a Job may run; nil for what lasts.
    var duration: DurationString? { change.operation == .run ? JobEstimate.deadline(in: change.after) : nil }

    /// Why the cost of an increase is not known.
    var problem: String? {
        guard raises else { return nil }
        return after.unknownOutside.map { "the GPUs of \(title) are not known: \($0)" }
            ?? after.unknownPrice.map { "\(title): \($0)" }
    }

    /// Whether the plan has its cost.
    var isPriced: Bool { after.problem == nil && (before.hourly > .zero || after.hourly > .zero) }

    /// As for the nodes of a pool: twice the GPUs, or four more pods. A Job ends, and has bounds of its own.
    var isSteep: Bool {
        guard raises, change.operation != .run else { return false }
        if after.unknownOutside != nil { return true }
        let gpus = start?.gpus ?? before.gpusOutside
        return after.gpusOutside / 2 >= gpus || after.pods - 4 >= (start?.pods ?? before.pods)
    }

    /// For the plan: `8 → 320 GPUs`.
    var summary: String? {
        guard before.hasAccelerators || after.hasAccelerators else { return nil }
        guard after.unknownGPUs == nil else { return "an unknown number of GPUs" }
        let old = before.unknownGPUs == nil && before.gpus != after.gpus ? "\(before.gpus) → " : ""
        let gpus = "\(old)\(after.gpus) \(old.isEmpty && after.gpus == 1 ? "GPU" : "GPUs")"
        guard let pool = after.pool, after.gpusOnPool > 0 else { return gpus }
        let part = after.gpusOutside == 0 ? "" : ", \(after.gpusOnPool) of them"
        return "\(gpus)\(part) on GPUNodePool \(pool.name)"
    }

    /// For the plan: `8 → 14 GPUs within 1h without approval, +41.28 USD per hour`.
    func sum(in currency: String?) -> String? {
        guard let start else { return nil }
        let gpus = "\(start.gpus) → \(after.gpusOutside) GPUs within \(window) without approval"
        guard isPriced, let currency, after.hourly > start.hourly else { return gpus }
        return "\(gpus), \((after.hourly - start.hourly).signedText) \(currency) per hour"
    }

    /// When the earliest step leaves the window.
    var sumChangesAt: Timestamp? { start?.at.map { $0 + min(window.duration, .seconds(366 * 86_400)) } }
}

extension CountedWorkload {
    fileprivate func smallestStep(below size: WorkloadSize, within window: DurationString, at now: Timestamp)
        -> WorkloadStep?
    {
        let recent = unapproved.filter { step in
            (step.at.map { now - $0 < window.duration } ?? true)
                && (step.gpus < size.gpusOutside || step.hourly < size.hourly)
        }
        guard window.milliseconds > 0, let first = recent.first else { return nil }
        var smallest = recent.reduce(first) { $0.merged(with: $1) }
        smallest.at = recent.compactMap(\.at).min()
        return smallest
    }
}

extension WorkloadStep {
    /// The smaller sizes of both, at the time of this one.
    func merged(with other: WorkloadStep) -> WorkloadStep {
        var step = self
        step.pods = min(pods, other.pods)
        step.gpus = min(gpus, other.gpus)
        step.hourly = min(hourly, other.hourly)
        return step
    }
}
