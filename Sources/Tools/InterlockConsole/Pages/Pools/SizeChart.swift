import Gate
import HTML
import InterlockAPI
import KubeCore

/// The admitted size of a pool over time.
struct SizeChart {
    let pool: GPUNodePool
    let history: SizeHistory
    let hasJournal: Bool
    let address: PageAddress
    let now: Timestamp

    private static let ranges: [(days: Int, title: String)] = [(1, "24 hours"), (7, "7 days"), (30, "30 days")]
    /// More dots cover each other.
    private static let mostSteps: Int = 200

    /// Without a choice, the shortest range that has all steps.
    private var days: Int {
        let first = history.steps.first?.at ?? now
        let chosen = Self.ranges.first { "\($0.days)" == address["days"] }
        return (chosen ?? Self.ranges.first { now - first < .seconds($0.days * 86_400) })?.days ?? 30
    }

    var card: HTML {
        guard let spec = pool.status.admitted else { return "" }
        let days = days
        let start = now + .seconds(-days * 86_400)
        let steps = history.steps.filter { $0.at >= start }
        let tabs = Self.ranges.map {
            ConsoleParts.Tab(title: $0.title, address: address.with("days", "\($0.days)"), isCurrent: $0.days == days)
        }
        let rows = steps.suffix(Self.mostSteps).reversed().map { step -> [HTML] in
            [HTML(Self.text(of: step, in: spec)), link(step.cause), ConsoleParts.time(step.at, now: now)]
        }
        let table = ConsoleTable(
            caption: "Size changes", columns: [.title("Size"), .text("Cause"), .short("When")], rows: rows)
        let source =
            hasJournal
            ? "" : " This console has no journal, so the chart shows only the changes in the pool's status (up to 64)."
        return ConsoleParts.card(
            "Admitted \(spec.sizeUnit) over time", id: "sizes", aside: ConsoleParts.tabs("Range", tabs),
            [
                chart(steps, from: start, of: spec).html, ConsoleParts.quiet("Times are in UTC." + source),
                rows.isEmpty ? "" : ConsoleParts.more("Size changes and their causes", [table.html]),
            ])
    }

    private func chart(_ steps: [SizeHistory.Step], from start: Timestamp, of spec: GPUNodePoolSpec) -> Chart {
        func place(_ time: Timestamp) -> Double { (time - start) / (now - start) }
        // Nothing is drawn for the time before the pool, or before the first size on record.
        let created = pool.metadata.creationTimestamp.flatMap { Timestamp(parsing: $0) } ?? start
        let earlier = history.steps.last { $0.at < start }?.to
        var size = earlier ?? (steps.isEmpty ? spec.desiredReplicas : steps.first?.from)
        let begin = earlier == nil ? min(max(start, created), steps.first?.at ?? now) : start
        var points: [Chart.Point] = size.map { [(place(begin), Double($0))] } ?? []
        for step in steps {
            points += [size, step.to].compactMap { $0.map { (place(step.at), Double($0)) } }
            size = step.to
        }
        points.append((1, Double(spec.desiredReplicas)))
        let most = points.map(\.value).max() ?? 0
        // A distant ceiling would flatten the line.
        let ceiling = spec.ceiling.flatMap { Double($0) <= 3 * max(2, most) ? $0 : nil }
        var chart = Chart(
            "Size changes: \(steps.count). Current size: \(spec.sizeText(spec.desiredReplicas))",
            scale: ChartScale(reaching: max(most, Double(ceiling ?? 0)) * 1.1, isWhole: true),
            marks: marks(from: start).map {
                (place($0), days == 1 ? CalendarText.clock(of: $0) : CalendarText.day(of: $0))
            })
        chart.addLine(points, style: Tone.info.style, isFilled: true)
        if let ceiling { chart.addLimit(Double(ceiling), name: "Maximum \(ceiling)", tone: .plain) }
        for step in steps.suffix(Self.mostSteps) {
            let time = "\(CalendarText.day(of: step.at)) \(CalendarText.clock(of: step.at))"
            chart.addDot(
                at: (place(step.at), Double(step.to)), style: "open \(Tone.info.style)",
                tip: "\(time): \(Self.text(of: step, in: spec)), \(Self.text(of: step.cause))")
        }
        return chart
    }

    /// Round times, few enough for a phone.
    private func marks(from start: Timestamp) -> [Timestamp] {
        let step: Int64 = days == 1 ? 21_600 : days == 7 ? 172_800 : 604_800
        let first = (start.microseconds / 1_000_000 / step + 1) * step
        return stride(from: first, to: now.microseconds / 1_000_000 - step / 6, by: Int(step)).map(
            Timestamp.init(seconds:))
    }

    private static func text(of step: SizeHistory.Step, in spec: GPUNodePoolSpec) -> String {
        (step.from.map { "\($0) → " } ?? "") + spec.sizeText(step.to)
    }

    private static func text(of cause: SizeHistory.Cause?) -> String {
        switch cause {
        case .task(let name)?: "task \(name)"
        case .leaseEnd(let name)?: "the lease of task \(name) ended"
        case .edit(let user)?: "an edit" + (user.map { " by \($0)" } ?? "")
        case .scaleDown(let reason)?: "scaled down: \(ConsoleParts.words(ofState: reason.rawValue).lowercased())"
        case nil: "cause not recorded"
        }
    }

    private func link(_ cause: SizeHistory.Cause?) -> HTML {
        switch cause {
        case .task(let name)?, .leaseEnd(let name)?:
            let key = ObjectKey(namespace: pool.metadata.namespace, name: name)
            return ConsoleParts.link(Self.text(of: cause), to: ConsoleSection.path(of: AgentTask.kind, key))
        case .edit?, .scaleDown?, nil: return HTML(Self.text(of: cause))
        }
    }
}
