import InterlockAPI
import JSON
import KubeCore

/// Builds the narrowest entries of `spec.allow` that cover some requests, one for each action.
///
/// An audited agent chooses what is recorded, so no ceiling grows beyond a fixed limit, whatever the agent did.
package struct AllowanceDraft: Sendable {
    package static let defaultHourly: Money = Money(50)
    package static let maximumPods: Int = 50
    package static let maximumCPUs: Int = 64
    package static let maximumMemoryGiB: Int = 256
    package static let maximumRate: Int = 20
    private static let minimumRate: Int = 3
    private static let maximumFactor: Double = 16
    private static let bytesInGiB: Double = 1_073_741_824
    /// These disturb running pods each time, so an agent in a loop must reach a person.
    private static let rated: Set<AllowedAction> = [.restart, .deletePod, .setImage, .cordon]

    typealias Request = (at: Timestamp, need: AllowanceNeed)

    let maximumHourly: Money
    /// The entries that the policy has. One satisfied entry is enough, so a new one repeats their leases and rates.
    let existing: [Allowance]

    /// Nil if the request is within the limits of a draft.
    func excess(of need: AllowanceNeed) -> String? {
        if need.hourly > maximumHourly {
            return "adds \(need.hourly.text) per hour, and a draft allows at most \(maximumHourly.text) (--max-hourly)"
        }
        let isLarge: Bool = need.parts.compactMap(\.size).contains {
            $0.pods > Self.maximumPods || $0.milliCPUs > Self.maximumCPUs * 1_000
                || $0.memoryMiB > Self.maximumMemoryGiB * 1_024
        }
        return isLarge
            ? "results in more than \(Self.maximumPods) pods, \(Self.maximumCPUs) CPUs or \(Self.maximumMemoryGiB) GiB of memory"
            : nil
    }

    /// - Parameter requests: the oldest first.
    func entries(for requests: [Request]) -> [Allowance] {
        AllowedAction.allCases.compactMap { action in
            let own: [Request] = requests.filter { $0.need.parts.contains { $0.action == action } }
            let parts: [AllowanceNeed.Part] = own.flatMap(\.need.parts).filter { $0.action == action }
            guard !parts.isEmpty else { return nil }
            let similar: [Allowance] = existing.filter { $0.actions.contains(action) }
            var entry = Allowance()
            entry.actions = [action]
            entry.kinds = Set(parts.map(\.kind)).sorted { $0.rawValue < $1.rawValue }
            if AllowanceNeed.growing.contains(action) {
                entry.upTo = ceilings(for: parts, of: action)
                if action != .setResources {
                    entry.lease = similar.compactMap(\.lease).min()
                    if entry.upTo?.gpus != 0 {
                        entry.upTo?.hourly = hourly(for: requests, besides: similar)
                    }
                }
            }
            let rate: Int? = similar.compactMap(\.maxPerHour).max()
            if Self.rated.contains(action) || rate != nil {
                let peak: Int = Self.busiestHour(of: own, from: 0, adding: { sum, _, sign in sum + sign })
                entry.maxPerHour = min(max(peak + (rate ?? 0), Self.minimumRate), Self.maximumRate)
            }
            if action == .scale { entry.minReplicas = similar.compactMap(\.minReplicas).min() }
            Self.addSettings(to: &entry, for: parts.flatMap(\.fields))
            return entry
        }
    }

    /// The highest sum within an hour. A request is added with the sign 1, and leaves the hour with -1.
    private static func busiestHour<Sum: Comparable>(
        of requests: [Request], from zero: Sum, adding add: (Sum, Request, Int) -> Sum
    ) -> Sum {
        var (sum, peak, first) = (zero, zero, 0)
        for request in requests {
            sum = add(sum, request, 1)
            while request.at - requests[first].at >= AllowanceReview.window.duration {
                sum = add(sum, requests[first], -1)
                first += 1
            }
            peak = max(peak, sum)
        }
        return peak
    }

    /// The ceiling applies to the sum of the requester's recent increases, including those that other entries allow.
    private func hourly(for requests: [Request], besides similar: [Allowance]) -> Money {
        let peak: Money = Self.busiestHour(of: requests, from: Money.zero) { $0 + $1.need.hourly * $2 }
        let sum: Money = min(peak + (similar.compactMap(\.upTo?.hourly).max() ?? .zero), maximumHourly)
        return min(Money(Int64(sum.approximate.rounded(.up))), maximumHourly)
    }

    private func ceilings(for parts: [AllowanceNeed.Part], of action: AllowedAction) -> Ceilings {
        let sizes: [LeasedSize] = parts.compactMap(\.size)
        // For SetResources, a ceiling also applies to the limit of a single container.
        func most(_ resource: String, in unit: Double, _ totals: [Double], upTo limit: Int) -> Int {
            let single: [Double] = parts.flatMap(\.fields).filter {
                action == .setResources && $0.path.hasSuffix(resource)
            }
            .compactMap { AllowanceBounds.amount($0.to).map { $0 / unit } }
            return Int(min((totals + single).reduce(1, max), Double(limit)).rounded(.up))
        }
        var ceilings = Ceilings()
        let cpus: Int = most("/cpu", in: 1, sizes.map { Double($0.milliCPUs) / 1_000 }, upTo: Self.maximumCPUs)
        let memory: Int = most(
            "/memory", in: Self.bytesInGiB, sizes.map { Double($0.memoryMiB) / 1_024 }, upTo: Self.maximumMemoryGiB)
        ceilings.cpus = FixedDecimal(Int64(cpus))
        ceilings.memory = "\(memory)Gi"
        guard action != .setResources else { return ceilings }
        ceilings.gpus = sizes.map(\.gpus).max()
        ceilings.pods = sizes.map(\.pods).max()
        return ceilings
    }

    private static func addSettings(to entry: inout Allowance, for fields: [FieldDifference]) {
        let steps: [(old: Double, new: Double)] = fields.compactMap { field in
            AllowanceBounds.amount(field.from).flatMap { old in AllowanceBounds.amount(field.to).map { (old, $0) } }
        }
        func factor(least: Double) -> FixedDecimal {
            let largest: Double = steps.map { max($0, $1) / max(least, min($0, $1)) }.reduce(1, max)
            return FixedDecimal(Int64(min(largest, maximumFactor).rounded(.up)))
        }
        switch entry.actions.first {
        case .setImage?: entry.repositories = Array(fields.otherRepositories.sorted().prefix(8))
        case .setResources? where steps.contains { $0.old > $0.new * 2 }: entry.maxFactor = factor(least: 0.001)
        case .scale?:
            if let least = steps.map(\.new).min(), least < Double(entry.minReplicas ?? 1) {
                entry.minReplicas = Int(max(0, least))
            }
            if steps.contains(where: { abs($0.new - $0.old) > Double(AllowanceBounds.defaultScaleStep) }),
                factor(least: 1) > FixedDecimal(Int64(AllowanceBounds.defaultScaleFactor))
            {
                entry.maxFactor = factor(least: 1)
            }
        default: break
        }
    }
}
