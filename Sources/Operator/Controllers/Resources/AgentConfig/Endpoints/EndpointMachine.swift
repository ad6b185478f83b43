import InterlockAPI
import KubeCore

/// What is known about an endpoint.
struct EndpointMeasurement: Sendable, Hashable {
    /// Nil without a query for it.
    var latency: MeasuredValue?
    var errors: MeasuredValue?
    /// Why a policy does not allow the endpoint now.
    var denial: String?
}

/// Computes the traffic shares of an agent's endpoints, without side effects.
enum EndpointMachine {
    /// Smaller changes are not written, because each of them changes the requests of many sessions.
    static let smallestChange = 5
    /// A failed endpoint gets 1% of the traffic again after this time. Without requests, it would never have new
    /// metrics.
    static let pause = Duration.seconds(300)

    struct Result: Sendable, Hashable {
        var endpoints: [EndpointStatus]
        /// That no endpoint works; nil if one does.
        var problem: String?
    }

    /// - Parameter isHalted: then the shares stay, except that an endpoint that fails loses its own.
    static func divided(
        _ endpoints: [ModelEndpoint], measured: [EndpointMeasurement], earlier: [EndpointStatus],
        maxErrors: FixedDecimal?, isHalted: Bool = false, at now: Timestamp
    ) -> Result {
        let candidates = zip(endpoints, measured).map { endpoint, measured in
            Candidate(
                endpoint, measured: measured, earlier: earlier.first { $0.name == endpoint.name }, maxErrors: maxErrors,
                at: now)
        }
        let fastest = candidates.compactMap(\.latency).min()
        let hasShares = earlier.map(\.name) == endpoints.map(\.name) && earlier.contains { $0.weight > 0 }
        let wanted = zip(endpoints, candidates).map { endpoint, candidate -> Double in
            guard candidate.isUsable else { return 0 }
            if isHalted, hasShares { return Double(earlier.first { $0.name == endpoint.name }?.weight ?? 0) }
            let factor = candidate.latency.flatMap { latency in fastest.map { $0 / latency } } ?? 1
            return Double(endpoint.weight) * factor
        }
        var states = candidates.map(\.status)
        guard wanted.contains(where: { $0 > 0 }) else {
            let last = hasShares ? earlier.map(\.weight) : percentages(of: endpoints.map { Double(max(1, $0.weight)) })
            for index in states.indices { states[index].weight = last[index] }
            let reasons = states.map { "\($0.name): \($0.message ?? "its weight is 0")" }.joined(separator: "; ")
            return Result(
                endpoints: states, problem: "no endpoint is healthy, so the last weights remain in effect; \(reasons)")
        }
        var shares = percentages(of: wanted)
        for (index, candidate) in candidates.enumerated() where !isHalted && candidate.mayTryAgain(at: now) {
            guard let largest = shares.indices.max(by: { shares[$0] < shares[$1] }) else { continue }
            shares[index] += 1
            shares[largest] -= 1
        }
        let isSmall =
            hasShares
            && zip(earlier, shares).allSatisfy { abs($0.weight - $1) < smallestChange && ($0.weight == 0) == ($1 == 0) }
        for index in states.indices { states[index].weight = isSmall ? earlier[index].weight : shares[index] }
        return Result(endpoints: states, problem: nil)
    }

    /// Whole numbers with the sum 100; the largest remainders are rounded up.
    static func percentages(of weights: [Double]) -> [Int] {
        let sum = weights.reduce(0, +)
        guard sum > 0, sum.isFinite else { return weights.map { _ in 0 } }
        let exact = weights.map { $0 / sum * 100 }
        var shares = exact.map { Int($0) }
        let order = exact.indices.sorted { exact[$0] - Double(shares[$0]) > exact[$1] - Double(shares[$1]) }
        for index in order.prefix(100 - shares.reduce(0, +)) { shares[index] += 1 }
        return shares
    }
}

/// An endpoint with its values, before it has a share.
private struct Candidate {
    var status: EndpointStatus
    let isDenied: Bool
    let latency: Double?

    var isUsable: Bool { !isDenied && status.failedAt == nil }

    init(
        _ endpoint: ModelEndpoint, measured: EndpointMeasurement, earlier: EndpointStatus?,
        maxErrors: FixedDecimal?, at now: Timestamp
    ) {
        status = EndpointStatus(name: endpoint.name)
        isDenied = measured.denial != nil
        latency = Self.number(measured.latency).flatMap { $0 > 0 ? $0 : nil }
        let errors = Self.number(measured.errors)
        status.latency = latency.map(CheckLimits.text)
        status.errors = errors.map(CheckLimits.text)
        if let denial = measured.denial {
            status.message = denial
        } else if let errors, let maxErrors {
            guard errors > Double(maxErrors.millionths) / Double(FixedDecimal.scale) else { return }
            status.failedAt = now
            status.message = "too many errors: \(CheckLimits.text(errors))"
        } else if maxErrors != nil {
            // Without requests there are no metrics, so a failed endpoint stays failed until it has served some.
            status.failedAt = earlier?.failedAt
            status.message = earlier?.failedAt.flatMap { _ in earlier?.message }
        }
    }

    func mayTryAgain(at now: Timestamp) -> Bool {
        !isDenied && status.failedAt.map { $0 + EndpointMachine.pause <= now } ?? false
    }

    private static func number(_ value: MeasuredValue?) -> Double? {
        if case .known(let number)? = value, number.isFinite { number } else { nil }
    }
}
