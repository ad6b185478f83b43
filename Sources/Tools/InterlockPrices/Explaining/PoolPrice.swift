import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import Text

/// The cost of a pool, and the price that applies.
package struct PoolPrice {
    private static let maximumListed = 8

    let title: String
    let spec: GPUNodePoolSpec
    let currency: String?
    package let hourly: Result<Money, PriceProblem>
    let candidates: [PriceCandidate]
    /// The machines with which the pool costs most, each kind as a pool of its own.
    private let mix: [GPUNodePoolSpec]
    private let now: Timestamp

    package init(_ title: String, _ spec: GPUNodePoolSpec, books: [PriceBook], at now: Timestamp) {
        let table = PriceTable(books: books, at: now)
        self.title = title
        self.spec = spec
        currency = table.currency
        hourly = table.hourly(of: spec)
        self.now = now
        // A pool without a price has no mix, and `hourly` has the reason.
        mix = spec.isMixed ? (try? table.dearestMix(of: spec).get()) ?? [] : [spec]
        let all = mix.flatMap { Self.candidates(for: $0, in: books, by: table) }
        candidates = all.filter { $0.outcome == .applies } + all.filter { $0.outcome != .applies }
    }

    private static func candidates(
        for share: GPUNodePoolSpec, in books: [PriceBook], by table: PriceTable
    ) -> [PriceCandidate] {
        let candidates = PriceCandidate.all(for: share, in: books, at: table.instant)
        // The gate's cost is the right one. If the candidates do not explain it, none is shown.
        guard case .success(let cost) = table.hourly(of: share), let first = candidates.first,
            first.outcome == .applies, share.desiredReplicas > 0
        else { return candidates }
        return first.cost(of: share) == cost ? candidates : []
    }

    package func lines(_ terminal: Terminal) -> [String] {
        var lines = [terminal.styled(printable(title), .bold) + "  " + printable(summary)]
        switch hourly {
        case .failure(let problem): lines.append("  " + terminal.styled(printable(problem.message), .red))
        case .success(let cost):
            let currency = printable(currency ?? "", limit: 16)
            lines.append("  per hour    \(cost.text) \(currency)")
            lines.append("  per day     \((cost * 24).text) \(currency)")
            lines.append(
                "  per month   \((cost * Money.hoursPerMonth).text) \(currency)  (\(Money.hoursPerMonth) hours)")
        }
        if spec.isMixed { lines += mix.map { "  priced as   " + printable(Self.summary(of: $0)) } }
        for candidate in candidates.prefix(Self.maximumListed) {
            let label = candidate.outcome == .applies ? "price       " : "not used    "
            lines.append(
                "  \(label)\(candidate.price.hourly) for \(printable(candidate.subject)) (\(printable(candidate.place))): \(candidate.reason)"
            )
        }
        if candidates.count > Self.maximumListed {
            lines.append("  … and \(candidates.count - Self.maximumListed) more matching prices")
        }
        let sources: Set<PriceSource> = Set(candidates.filter { $0.outcome == .applies }.compactMap(\.source))
        lines += Set(sources.map { $0.text(at: now) }).sorted().map { "  source      " + printable($0) }
        return lines + sources.compactMap { $0.ageWarning(at: now) }.sorted().map { "  warning     " + printable($0) }
    }

    package var json: JSONValue {
        var object: JSONObject = [
            "pool": .string(title), "nodes": .integer(Int64(mix.map(\.desiredReplicas).reduce(0, +))),
            "prices": .array(candidates.map(json)),
        ]
        if spec.isMixed {
            object["dearestMix"] = .array(
                mix.map {
                    [
                        "instanceType": $0.instanceType?.json ?? .null, "capacityType": $0.capacityType.json,
                        "nodes": $0.desiredReplicas.json,
                    ]
                })
        }
        switch hourly {
        case .failure(let problem): object["problem"] = .string(problem.message)
        case .success(let cost):
            object["currency"] = currency?.json
            object["hourly"] = cost.json
            object["daily"] = (cost * 24).json
            object["monthly"] = (cost * Money.hoursPerMonth).json
        }
        return .object(object)
    }

    private func json(_ candidate: PriceCandidate) -> JSONValue {
        var object: JSONObject = [
            "book": .string(candidate.book), "index": .integer(Int64(candidate.index)),
            "price": candidate.price.json, "decides": .bool(candidate.outcome == .applies),
            "reason": .string(candidate.reason),
        ]
        object["source"] = candidate.source?.json
        object["ageInDays"] = candidate.source?.age(at: now)?.json
        return .object(object)
    }

    private var summary: String {
        guard spec.isMixed else { return Self.summary(of: spec) }
        let types = NumberText.count(spec.allInstanceTypes.count, "instance type")
        return """
            \(spec.sizeText(spec.desiredReplicas)) of \(spec.allGPUClasses.joined(separator: " or ")) on \(types), \
            \(spec.allCapacityTypes.map(\.rawValue).joined(separator: " or ")) in \(spec.region)
            """
    }

    private static func summary(of spec: GPUNodePoolSpec) -> String {
        let nodes = spec.desiredReplicas
        let type = spec.instanceType.map { " on \($0)" } ?? ""
        return """
            \(NumberText.count(nodes, "node")) of \(spec.gpusPerNode) × \(spec.gpuClass)\(type), \
            \(spec.capacityType.rawValue) in \(spec.region)
            """
    }
}

extension PriceCandidate {
    /// The pool's cost with this price.
    fileprivate func cost(of pool: GPUNodePoolSpec) -> Money {
        price.instanceType == nil
            ? price.hourly * max(1, pool.gpusPerNode) * pool.desiredReplicas : price.hourly * pool.desiredReplicas
    }
}
