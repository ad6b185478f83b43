import InterlockAPI
import KubeCore

extension PolicyBound {
    /// Bounds on how many nodes a pool has, and on how fast it grows.
    static let sizes: [PolicyBound] = [
        PolicyBound("maxNodesPerPool", \.maxNodesPerPool, kind: .poolSize, limits: LimitedField.size) { limit, _ in
            BoundLimit(
                denies: ["more than \(limit) nodes in one pool"], problems: problems(of: limit, atLeast: 0),
                checks: [
                    .size { pool, bound in
                        let nodes = pool.inNodes
                        guard nodes.grows, nodes.after > limit else { return nil }
                        return "\(nodes.after) nodes in \(pool.title) are more than the \(limit) of \(bound)"
                            + pool.conversion
                    }
                ])
        },
        PolicyBound("maxScaleStep", \.maxScaleStep, kind: .poolSize, limits: LimitedField.size) { limit, bounds in
            BoundLimit(
                denies: ["more than \(limit) nodes added to a pool \(span(bounds.scaleWindow))"],
                problems: problems(of: limit, atLeast: 0),
                checks: [
                    .growth { pool, bound in
                        let nodes = pool.inNodes
                        return stepDenial(limit, ScaleWindow(bounds.scaleWindow, of: nodes), nodes, bound)
                            .map { $0 + pool.conversion }
                    }
                ])
        },
        PolicyBound("maxScaleFactor", \.maxScaleFactor, kind: .poolSize, limits: LimitedField.size) { factor, bounds in
            BoundLimit(
                denies: ["more than \(factor) times the nodes of a pool \(span(bounds.scaleWindow))"],
                problems: factor < FixedDecimal(1) ? ["must be at least 1, not \(factor)"] : [],
                checks: [.growth { factorDenial(factor, ScaleWindow(bounds.scaleWindow, of: $0), $0, $1) }])
        },
    ]

    private static func span(_ window: DurationString?) -> String {
        let window = window ?? PolicyBounds.defaultScaleWindow
        return window.milliseconds == 0 ? "in one change" : "within \(window)"
    }

    private static func stepDenial(_ limit: Int, _ window: ScaleWindow, _ pool: PoolGrowth, _ bound: String) -> String?
    {
        let added = Int128(pool.after) - Int128(window.fewest)
        guard pool.grows, added > Int128(limit) else { return nil }
        let room = pool.after - min(pool.after, max(0, limit))
        return "\(pool.title) scales up by \(added) nodes, which exceeds the limit of \(limit) set by \(bound)"
            + window.explanation(from: window.fewest, to: pool.after, allowedFrom: room, orNone: true)
    }

    private static func factorDenial(
        _ factor: FixedDecimal, _ window: ScaleWindow, _ pool: PoolGrowth, _ bound: String
    ) -> String? {
        guard pool.grows else { return nil }
        if window.isFewestRunningUnknown {
            return """
                \(pool.title) was scaled so often within \(window.length) that its smallest size is unknown, so \(bound) \
                cannot be checked; try again after a period without changes
                """
        }
        // A scale factor is meaningless for a pool that had no nodes, so only `maxScaleStep` limits it.
        guard let fewest = window.fewestRunning else { return nil }
        let (nodes, scale) = (Int128(pool.after) * Int128(FixedDecimal.scale), Int128(factor.millionths))
        guard nodes > Int128(fewest) * scale else { return nil }
        let room = scale > 0 ? (nodes + scale - 1) / scale : Int128(Int.max)
        let allowed = Int128(fewest) * scale / Int128(FixedDecimal.scale)
        return """
            \(pool.title) scales up from \(fewest) to \(pool.after) \(pool.unit), but the factor of \(factor) set by \(bound) allows at most \
            \(allowed)\(window.explanation(from: fewest, to: pool.after, allowedFrom: Int(clamping: room), orNone: false))
            """
    }
}
