import Gate
import HTML
import InterlockAPI
import KubeCore
import Text

/// What the list of pools and a pool's page both tell. Sizes are the admitted ones, and never those that the spec asks for.
struct PoolFigures {
    let pool: GPUNodePool

    var spec: GPUNodePoolSpec { pool.status.admitted ?? pool.spec }

    /// Nil if the pool was never admitted.
    var size: Int? { pool.status.admitted?.desiredReplicas }

    /// The part of the size that ends with leases.
    var leased: Int {
        guard let size, !pool.status.activeLeases.isEmpty else { return 0 }
        return max(0, size - (pool.status.withoutLeases?.desiredReplicas ?? size))
    }

    var gpus: Int { spec.gpus(atSize: size ?? 0) }

    /// `8 × nvidia-h100-80gb`, or `nvidia-l4, nvidia-a10g`.
    var machines: String {
        spec.isMixed ? Self.list(spec.allGPUClasses) : "\(spec.gpusPerNode) × \(spec.gpuClass)"
    }

    static func list(_ names: [String]) -> String {
        names.prefix(4).joined(separator: ", ") + (names.count > 4 ? " and \(names.count - 4) more" : "")
    }

    /// `min 2 · 4 leased · max 12`.
    var bounds: String {
        let parts = [
            "min \(spec.floor)", leased > 0 ? "\(leased) leased" : nil, spec.ceiling.map { "max \($0)" },
        ]
        return parts.compactMap(\.self).joined(separator: " · ")
    }

    /// The whole width is the ceiling. Nil if the pool was never admitted.
    var bar: Bar? {
        guard let size else { return nil }
        let floor = min(spec.floor, size - leased)
        return Bar(
            label: "\(spec.sizeText(size)): \(bounds)",
            parts: [
                .init(amount: Double(floor)), .init(amount: Double(size - leased - floor), isFaint: true),
                .init(amount: Double(leased), tone: .good),
            ], total: Double(spec.ceiling ?? size))
    }

    static var legend: HTML {
        Chart.legend([
            ("Minimum size", Tone.info.style), ("Above minimum", "faint \(Tone.info.style)"),
            ("Leased", Tone.good.style),
            ("Headroom to maximum", "room"),
        ])
    }

    /// `3 ready`; nil where nobody has counted.
    var ready: String? { pool.status.readyReplicas.map { "\($0) ready" } }

    /// Interlock measures it only for pools that retire when they are idle.
    func use(now: Timestamp) -> HTML {
        guard let idle = pool.status.idle else { return HTML("span", ["class": "quiet"], "not measured") }
        let badge = idle.since.map { ConsoleParts.badge("Idle for \(ConsoleParts.length(now - $0))", .wait) }
        guard let percent = idle.percent else {
            return badge ?? HTML("span", ["class": "use"], ConsoleParts.excerpt(idle.message ?? "unknown"))
        }
        let bar = Bar(
            label: "GPU utilization is \(percent) %",
            parts: [.init(amount: Double(percent), tone: badge == nil ? .good : .wait)], total: 100)
        return HTML(
            "div", ["class": "size used", "title": idle.message],
            HTML("div", ["class": "spread"], HTML("strong", [:], "\(percent) %"), badge ?? ""), bar.html)
    }

    var cost: HTML {
        guard let hourly = pool.status.hourlyCost, let currency = pool.status.currency else {
            return size == nil ? ConsoleParts.none : ConsoleParts.unknown
        }
        return ConsoleParts.lines(
            ConsoleParts.amounts("\(hourly.text) \(currency)/h"),
            "\((hourly * Money.hoursPerMonth).estimateText) per month")
    }

    /// What the existing nodes cost. It names the pools that it leaves out.
    /// - Parameter pods: the hourly cost of the pods outside of pools, by currency.
    static func costTile(_ label: String, of pools: [GPUNodePool], andPods pods: [String: Money] = [:]) -> Tile {
        let admitted = pools.filter { $0.status.admitted != nil }
        var (hourly, monthly, unpriced) = (CurrencySums(), CurrencySums(), 0)
        for pool in admitted {
            guard let cost = pool.status.hourlyCost, let currency = pool.status.currency else {
                unpriced += 1
                continue
            }
            hourly.add(cost, in: currency)
            monthly.add(cost * Money.hoursPerMonth, in: currency)
        }
        for (currency, cost) in pods {
            hourly.add(cost, in: currency)
            monthly.add(cost * Money.hoursPerMonth, in: currency)
        }
        let note =
            unpriced > 0
            ? "no price for \(NumberText.count(unpriced, "pool"))" : monthly.text.map { "\($0) per month at this rate" }
        return hourly.tile(label, per: "/h", note: note, otherwise: admitted.isEmpty ? "none" : "unknown")
    }
}

extension ActiveLease {
    /// Without its namespace, which is that of the pool.
    var taskName: String { String(task.split(separator: "/").last ?? "") }
}
