import Findings
import InterlockAPI
import KubeCore

extension PolicyBound {
    /// Bounds on how many nodes a pool has, and on how fast it grows.
    static let poolSizes: [PolicyBound] = [
        PolicyBound("maxNodesPerPool", \.maxNodesPerPool, kind: .poolSize, limits: LimitedField.size) { limit, _ in
            BoundLimit(
                denies: ["more than \(limit) nodes in one pool"], problems: problems(of: limit, atLeast: 0),
                checks: [
                    .size { pool in
                        let nodes = pool.inNodes
                        guard nodes.grows, nodes.after > limit else { return nil }
                        return .tooManyNodes(
                            target: pool.title, found: nodes.after, limit: limit, gpus: pool.gpus,
                            smallestType: pool.smallestType)
                    }
                ])
        },
        PolicyBound("maxScaleStep", \.maxScaleStep, kind: .poolSize, limits: LimitedField.size) { limit, bounds in
            BoundLimit(
                denies: ["more than \(limit) nodes added to a pool \(span(bounds.scaleWindow))"],
                problems: problems(of: limit, atLeast: 0),
                checks: [.growth { stepDenial(limit, ScaleWindow(bounds.scaleWindow, of: $0.inNodes), $0) }])
        },
        PolicyBound("maxScaleFactor", \.maxScaleFactor, kind: .poolSize, limits: LimitedField.size) { factor, bounds in
            BoundLimit(
                denies: ["more than \(factor) times the nodes of a pool \(span(bounds.scaleWindow))"],
                problems: factor < FixedDecimal(1) ? ["must be at least 1, not \(factor)"] : [],
                checks: [.growth { factorDenial(factor, ScaleWindow(bounds.scaleWindow, of: $0), $0) }])
        },
    ]

    private static func span(_ window: DurationString?) -> String {
        let window = window ?? PolicyBounds.defaultScaleWindow
        return window.milliseconds == 0 ? "in one change" : "within \(window)"
    }

    private static func stepDenial(_ limit: Int, _ window: ScaleWindow, _ pool: PoolGrowth) -> Finding? {
        let nodes = pool.inNodes
        guard nodes.grows, nodes.after - window.fewest > limit else { return nil }
        let room = nodes.after - min(nodes.after, max(0, limit))
        let earlier = window.earlierSize(window.fewest, allowedFrom: room, orNone: true)
        return .scaleStepTooLarge(
            target: pool.title, from: window.fewest, to: nodes.after, limit: limit, window: earlier?.window,
            allowedAt: earlier?.until, gpus: pool.gpus, smallestType: pool.smallestType)
    }

    private static func factorDenial(_ factor: FixedDecimal, _ window: ScaleWindow, _ pool: PoolGrowth) -> Finding? {
        guard pool.grows else { return nil }
        if window.isFewestRunningUnknown { return .scaleHistoryIncomplete(target: pool.title, window: window.length) }
        // A scale factor is meaningless for a pool that had no nodes, so only `maxScaleStep` limits it.
        guard let fewest = window.fewestRunning else { return nil }
        let (nodes, scale) = (Int128(pool.after) * Int128(FixedDecimal.scale), Int128(factor.millionths))
        guard nodes > Int128(fewest) * scale else { return nil }
        let room = scale > 0 ? (nodes + scale - 1) / scale : Int128(Int.max)
        let allowed = Int128(fewest) * scale / Int128(FixedDecimal.scale)
        let earlier = window.earlierSize(fewest, allowedFrom: Int(clamping: room), orNone: false)
        return .scaleFactorTooLarge(
            target: pool.title, from: fewest, to: pool.after, unit: pool.unit, limit: factor,
            allowed: Int(clamping: allowed), window: earlier?.window, allowedAt: earlier?.until)
    }
}
