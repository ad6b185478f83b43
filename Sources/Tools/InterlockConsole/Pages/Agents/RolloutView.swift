import HTML
import InterlockAPI
import KubeCore
import Providers

/// Where the rollout of an agent's newest revision stands: weights, steps, metrics and evaluations.
struct RolloutView {
    let rollout: AgentRolloutStatus
    let names: RevisionNames
    let now: Timestamp

    private var steps: [RolloutStep] { names.outline.plan?.steps ?? [] }

    static func bar(of share: RevisionShare, names: RevisionNames) -> Bar {
        let weight = share.canary == nil ? 0 : min(100, max(0, share.weight))
        return Bar(
            label: "New sessions use \(names.text(of: share))",
            parts: [.init(amount: Double(100 - weight)), .init(amount: Double(weight), tone: .good)], total: 100)
    }

    var card: HTML {
        let tone: Tone =
            switch rollout.phase {
            case .evaluating, .progressing: .info
            case .paused: .wait
            case .completed: .good
            case .rolledBack: .danger
            }
        let next = rollout.announced.flatMap { share in
            share.from.map {
                HTML(
                    "p", [:], "Sessions that start ", ConsoleParts.time($0, now: now),
                    " or later use \(names.text(of: share)).")
            }
        }
        let message = rollout.message.map {
            ConsoleParts.notice(tone, HTML($0.prefix(1).uppercased() + $0.dropFirst()))
        }
        // The steps and the buttons say that it waits for a person.
        let isTold = rollout.phase == .paused && !steps.isEmpty
        let aside = ConsoleParts.inline([
            rollout.startedAt.map { HTML("span", [:], "started ", ConsoleParts.time($0, now: now)) } ?? "",
            HTML(
                "span", ["data-fact": "Rollout"],
                ConsoleParts.badge(ConsoleParts.words(ofState: rollout.phase.rawValue), tone)),
        ])
        return ConsoleParts.card(
            "Rollout", id: "rollout", aside: aside, [weights, next ?? "", stepList, isTold ? "" : message ?? ""])
    }

    private var weights: HTML {
        guard let share = rollout.servedShare else { return ConsoleParts.quiet("No revision is being served yet.") }
        func side(_ role: String, _ revision: String, _ weight: Int, _ tone: Tone) -> HTML {
            HTML(
                "div", ["class": tone.style], HTML("span", ["class": "quiet small"], HTML(role)),
                HTML("strong", ["data-fact": "\(role) revision"], "\(weight) %"),
                HTML("span", [:], HTML(names.name(of: revision))))
        }
        let weight = share.canary == nil ? 0 : min(100, max(0, share.weight))
        let new = share.canary ?? (share.stable == rollout.revision ? nil : rollout.revision)
        return HTML(
            "div", ["class": "weights"],
            HTML(
                "div", ["class": "spread"], side("Stable", share.stable, 100 - weight, .info),
                new.map { side("New", $0, weight, .good) } ?? ""), Self.bar(of: share, names: names).html)
    }

    /// After the last step of the spec, all sessions move.
    private var stepList: HTML {
        guard !steps.isEmpty else { return "" }
        let titles = steps.map(Self.title) + ["100 %"]
        let items = titles.enumerated().map { index, title in
            let (tone, state) = state(ofStep: index, isPause: steps.dropFirst(index).first?.pause != nil)
            let isCurrent = tone == .wait || tone == .info
            return HTML(
                "li", ["class": tone.style, "aria-current": isCurrent ? "step" : nil], Icon(ofResult: tone).html,
                HTML("span", ["data-fact": isCurrent ? "Step" : nil], HTML(title)),
                HTML("span", ["class": "unseen"], ": \(state)"))
        }
        return HTML("ol", ["class": "steps", "aria-label": "Steps"], items)
    }

    private func state(ofStep index: Int, isPause: Bool) -> (Tone, String) {
        // The controller counts a share as done when it is published, two minutes before sessions get it.
        let waits = rollout.phase == .paused && index == rollout.step
        if rollout.announced != nil, rollout.phase != .rolledBack, rollout.phase != .evaluating, !waits {
            let last = steps.prefix(max(0, rollout.step)).lastIndex { $0.pause == nil }
            if let announced = rollout.phase == .completed ? steps.count : last, index >= announced {
                return index == announced ? (.info, "starts soon") : (.plain, "not started")
            }
        }
        if rollout.phase == .completed || index < rollout.step { return (.good, "done") }
        guard index == rollout.step else { return (.plain, "not started") }
        return switch rollout.phase {
        case .rolledBack: (.danger, "rolled back here")
        case .paused: (.wait, "awaiting promotion")
        case .progressing: (.info, isPause ? "paused" : "next")
        case .evaluating, .completed: (.plain, "not started")
        }
    }

    private static func title(of step: RolloutStep) -> String {
        guard let pause = step.pause else { return "\(step.setWeight ?? 0) %" }
        return pause.duration.map { "Wait \($0)" } ?? "Manual promotion"
    }

    var metrics: HTML {
        let limits = names.outline.plan?.analysis?.metrics ?? []
        let unmeasured = limits.filter { limit in !rollout.metrics.contains { $0.name == limit.name } }
        let isOver = rollout.phase == .completed || rollout.phase == .rolledBack
        let all = rollout.metrics + (isOver ? [] : unmeasured.map { RolloutMetricStatus(name: $0.name) })
        guard !all.isEmpty else { return "" }
        let rows = all.map { metric -> [HTML] in
            let limit = limits.first { $0.name == metric.name }
            return [
                ConsoleParts.lines(HTML("strong", [:], HTML(metric.name)), HTML(metric.message ?? "")),
                Self.values(of: metric, limit: limit?.max ?? limit?.min), HTML(limit.map(Self.text) ?? ""),
                Self.badge(metric.phase),
            ]
        }
        let queries = limits.map { HTML("pre", ["class": "query"], "\($0.name): \($0.prometheus.query)") }
        let table = ConsoleTable(
            caption: "Metrics", columns: [.title("Metric"), .prose("Values"), .text("Limit"), .short("State")],
            rows: rows)
        let measured = rollout.metrics.compactMap(\.measuredAt).max()
        return ConsoleParts.card(
            "Metrics", id: "metrics",
            aside: measured.map { HTML(["measured ", ConsoleParts.time($0, now: now)]) } ?? "",
            [queries.isEmpty ? "" : ConsoleParts.more("Queries", queries), table.html])
    }

    /// Both revisions and the limit on one scale.
    private static func values(of metric: RolloutMetricStatus, limit: FixedDecimal?) -> HTML {
        let sides: [(name: String, value: String?, tone: Tone)] = [
            ("Stable", metric.stableValue, .info), ("New", metric.value, .good),
        ]
        let marks = limit.map { [$0.share] } ?? []
        let most = 1.15 * ((sides.compactMap { $0.value.flatMap { Double($0) } } + marks).max() ?? 0)
        let cells = sides.flatMap { name, value, tone -> [HTML] in
            let bar = value.flatMap { Double($0) }.map {
                Bar(label: "\(name): \(value ?? "")", parts: [.init(amount: $0, tone: tone)], total: most, marks: marks)
                    .html
            }
            return [
                HTML("span", ["class": "quiet"], HTML(name)), bar ?? HTML("span", [:], []),
                HTML("span", ["class": value == nil ? "quiet" : nil], HTML(value ?? "not measured")),
            ]
        }
        return HTML("div", ["class": "pair"], cells)
    }

    private static func text(of metric: RolloutMetric) -> String {
        let parts = [
            metric.min.map { "at least \($0)" }, metric.max.map { "at most \($0)" },
            metric.noWorseThan.map { "at most \($0) \(metric.better == .lower ? "above" : "below") stable" },
        ]
        return parts.compactMap(\.self).joined(separator: ", ")
    }

    private static func tone(of phase: CheckPhase) -> Tone {
        switch phase {
        case .passing, .passed: .good
        case .failing, .failed: .danger
        case .unknown: .wait
        case .pending: .plain
        }
    }

    private static func badge(_ phase: CheckPhase) -> HTML { ConsoleParts.badge(phase.rawValue, tone(of: phase)) }

    var evaluations: HTML {
        guard !rollout.evaluations.isEmpty else { return "" }
        let items = rollout.evaluations.map { evaluation in
            let details = [evaluation.score.map { "score \($0)" }, evaluation.message].compactMap(\.self)
            return ConsoleParts.result(
                Self.tone(of: evaluation.phase), title: evaluation.name, state: evaluation.phase.rawValue,
                details.map(ConsoleParts.quiet))
        }
        return ConsoleParts.card("Evaluations", id: "evaluations", [HTML("ul", ["class": "results"], items)])
    }
}
