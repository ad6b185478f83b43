import InterlockAPI
import KubeCore

/// GPUs outside of pools, and their cost.
struct WorkloadAmount: Sendable, Hashable {
    /// In the units of `Accelerators.unitsPerGPU`.
    var gpuUnits: Int = 0
    var hourly: Money = .zero

    static let zero: WorkloadAmount = WorkloadAmount()

    static func + (left: Self, right: Self) -> Self {
        Self(gpuUnits: min(left.gpuUnits + right.gpuUnits, 1 << 56), hourly: left.hourly + right.hourly)
    }

    static func += (left: inout Self, right: Self) { left = left + right }

    /// Never negative.
    func beyond(_ other: Self) -> Self {
        Self(gpuUnits: max(0, gpuUnits - other.gpuUnits), hourly: max(.zero, hourly - other.hourly))
    }

    func atLeast(_ other: Self) -> Self {
        Self(gpuUnits: max(gpuUnits, other.gpuUnits), hourly: max(hourly, other.hourly))
    }

    func atMost(_ other: Self?) -> Self { other.map { beyond(beyond($0)) } ?? self }

    /// - Parameter whole: positive.
    func part(_ part: Int, of whole: Int) -> Self {
        Self(
            gpuUnits: Int(Int128(gpuUnits) * Int128(part) / Int128(whole)),
            hourly: hourly.scaled(by: Int64(part), over: Int64(whole)))
    }

    func value(of measure: Measure) -> Int128 {
        measure == .cost ? Int128(hourly.millionths) : Int128(Accelerators.gpus(inUnits: gpuUnits))
    }
}

extension WorkloadAmount {
    init(gpus: Int, hourly: Money) {
        self.init(gpuUnits: min(max(0, gpus), 1 << 40) * Accelerators.unitsPerGPU, hourly: hourly)
    }

    init(_ size: WorkloadSize) { self.init(gpus: size.gpusOutside, hourly: size.hourly) }
}

/// How long a workload can run.
enum WorkloadTime: Sendable, Hashable {
    case lasting
    case until(Timestamp)
    /// It has not started yet.
    case limited(DurationString)
    case scheduled(Duty)
    /// Only some thousandths of it last beyond the end of its lease.
    case leased(until: Timestamp, lastingShare: Int)

    /// The same time within a lease, if there is one.
    func leased(until end: Timestamp?, lastingShare: Int?) -> WorkloadTime {
        guard let end, let lastingShare else { return self }
        switch self {
        case .lasting, .leased: return .leased(until: end, lastingShare: lastingShare)
        case .until(let own): return own <= end ? self : .leased(until: end, lastingShare: lastingShare)
        // Both are upper bounds, and the workload's own is usually the lower one.
        case .limited, .scheduled: return self
        }
    }

    var leaseEnd: Timestamp? { if case .leased(let end, _) = self { end } else { nil } }

    init(deadline: DurationString?, duty: Duty?, startedAt: Timestamp? = nil) {
        if let duty {
            self = .scheduled(duty)
        } else if let deadline {
            self = startedAt.map { .until($0 + deadline.duration) } ?? .limited(deadline)
        } else {
            self = .lasting
        }
    }

    /// Nil if it never ends.
    func end(from now: Timestamp) -> Timestamp? {
        switch self {
        case .lasting, .scheduled: nil
        case .leased(let end, let share): share == 0 && end > now ? end : nil
        case .until(let end): end
        case .limited(let deadline): now + deadline.duration
        }
    }

    /// A time that covers both.
    func union(_ other: WorkloadTime) -> WorkloadTime {
        switch (self, other) {
        case (.until(let one), .until(let other)): .until(max(one, other))
        case (.limited(let one), .limited(let other)): .limited(max(one, other))
        default: self == other ? self : .lasting
        }
    }

    func cost(of amount: Int128, at now: Timestamp) -> HourlyCost {
        if case .scheduled(let duty) = self { return HourlyCost(amount, duty: duty) }
        // After its end, a halt or an error keeps the workload running for an unknown time.
        if case .leased(let end, let share) = self, end > now {
            return HourlyCost(mostOf: [
                (amount: amount * Int128(share) / 1_000, until: nil), (amount: amount, until: end),
            ])
        }
        return HourlyCost(mostOf: [(amount: amount, until: end(from: now))])
    }
}

/// What workloads that no policy can tell apart add to totals.
struct WorkloadShare: Sendable {
    struct Traits: Sendable, Hashable {
        /// The kinds whose definitions estimate it.
        var kinds: Set<TargetKind>
        /// Those of the top owner.
        var labels: [String: String]
        var agent: String?
        var task: String?
        var time: WorkloadTime
        /// The name of its LocalQueue.
        var queue: String?
        var isWaiting: Bool = false
        /// The cost of one GPU, for queued work only: a quota limits GPUs, and the dearest may get it.
        var hourlyPerGPU: Money?
    }

    var traits: Traits
    /// Its pods, and the estimate of those that are still to come.
    var whole: WorkloadAmount
    /// Only the pods that exist.
    var pods: WorkloadAmount = .zero
    var unknown: UnknownAmount = UnknownAmount()
}

/// Why an amount may be too low. Each message names the workload.
struct UnknownAmount: Sendable, Hashable {
    var gpus: String?
    var price: String?

    var isEmpty: Bool { gpus == nil && price == nil }

    func reason(for measure: Measure) -> String? { gpus ?? (measure == .cost ? price : nil) }

    /// Keeps the first message by alphabet, so that it does not depend on the order of pods.
    mutating func add(_ other: UnknownAmount) {
        guard !other.isEmpty else { return }
        gpus = [gpus, other.gpus].compactMap(\.self).min()
        price = [price, other.price].compactMap(\.self).min()
    }

    func about(_ title: @autoclosure () -> String) -> UnknownAmount {
        UnknownAmount(gpus: gpus.map { "\(title()): \($0)" }, price: price.map { "\(title()): \($0)" })
    }
}
