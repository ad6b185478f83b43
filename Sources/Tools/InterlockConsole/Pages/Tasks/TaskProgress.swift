import HTML
import InterlockAPI
import JSON
import KubeCore
import Summaries
import YAML

/// How far a task is: its stages, steps and checks.
struct TaskProgress {
    let task: AgentTask
    let approvals: PlanSummary.Approvals?

    /// Each stage with its result. A stage that was not needed, or not reached, is plain.
    var results: [(name: String, tone: Tone)] {
        let status = task.status
        let rules: Tone =
            status.verdict.map {
                $0.decision == .deny && status.admission == nil ? (status.isHeld ? .wait : .danger) : .good
            } ?? .plain
        let needed = approvals?.quorum ?? 0
        let approval: Tone =
            if status.phase == .awaitingApproval { .wait } else if status.admission != nil {
                needed > 0 ? .good : .plain
            } else {
                status.phase == .denied && rules == .good ? .danger : .plain
            }
        let steps = status.admission == nil ? [] : status.steps.map { Self.tone(of: $0.phase) }
        let isBreakGlass = status.admission != nil && status.breakGlass.contains { $0.digest == status.plan?.digest }
        let approvalName: String =
            needed > 0
            ? "Approval \(approvals?.have ?? 0)/\(needed)" : status.admission != nil ? "No approval needed" : "Approval"
        var results: [(name: String, tone: Tone)] = [
            ("Planned", status.plan != nil ? .good : status.phase?.isEnd == true ? .danger : .info), ("Rules", rules),
            isBreakGlass ? ("Break-glass", .good) : (approvalName, approval),
            ("Apply", Self.tone(ofAll: steps)),
        ]
        if !specifiedChecks.isEmpty || !status.checks.isEmpty {
            results.append(("Verify", Self.tone(ofAll: status.checks.map { Self.tone(of: $0.phase) })))
        }
        if let rollback = status.rollback {
            results.append(("Roll back", Self.tone(ofAll: rollback.steps.map { Self.tone(of: $0.phase) })))
        }
        return results
    }

    var stages: HTML {
        let words: [Tone: String] = [
            .plain: "not reached or not needed", .info: "in progress", .good: "done", .wait: "waiting",
            .danger: "failed",
        ]
        let items = results.map { name, tone in
            HTML(
                "li", ["class": tone.style], Icon(ofResult: tone).html, HTML(name),
                HTML("span", ["class": "unseen"], ": \(words[tone] ?? "")"))
        }
        return HTML("ol", ["class": "progress", "aria-label": "Progress"], items)
    }

    var steps: HTML {
        guard task.status.admission != nil else { return "" }
        let items =
            task.status.steps.map { step($0, title: $0.name) }
            + (task.status.rollback?.steps ?? []).map { step($0, title: "Rollback of \($0.name)") }
        return items.isEmpty ? "" : ConsoleParts.card("Steps", id: "steps", [HTML("ol", ["class": "results"], items)])
    }

    private func step(_ step: StepStatus, title: String) -> HTML {
        var content = [step.message.map(ConsoleParts.quiet) ?? ""]
        if let job = step.job {
            let facts = [
                "Job \(job.name)", job.exitCode.map { "exit code \($0)" },
                job.cost.map { "\($0.text) \(job.currency ?? "")" },
            ]
            content += [
                ConsoleParts.quiet(facts.compactMap(\.self).joined(separator: " · ")),
                job.message.map { HTML("pre", [:], HTML($0)) } ?? "",
            ]
        }
        return ConsoleParts.result(Self.tone(of: step.phase), title: title, state: step.phase.rawValue, content)
    }

    private var specifiedChecks: [Verification] { task.spec.changes.flatMap(\.verify) + task.spec.verify }

    /// After the admission, also those of policies.
    var checks: HTML {
        let checks =
            task.status.admission?.checks.map { (name: $0.name, check: $0.check) }
            ?? specifiedChecks.map { (name: $0.name, check: $0) }
        let items = checks.map { name, check in
            self.check(check, named: name, status: task.status.checks.first { $0.name == name })
        }
        return items.isEmpty ? "" : ConsoleParts.card("Checks", id: "checks", [HTML("ul", ["class": "results"], items)])
    }

    private func check(_ check: Verification, named name: String, status: CheckStatus?) -> HTML {
        let tone = Self.tone(of: status?.phase ?? .pending)
        let limits = [
            check.min.map { "at least \($0)" }, check.max.map { "at most \($0)" },
            check.noWorseThan.map { "at most \($0) worse than before" }, check.period.map { "for \($0)" },
            check.timeout.map { "within \($0)" }, check.job?.pool.map { "on pool \($0)" },
            status?.baseline.map { "before: \($0)" }, status?.value.map { "measured: \($0)" },
        ].compactMap(\.self)
        // A Job that checks is code that runs, so it is shown whole.
        let query =
            check.prometheus?.query ?? check.object.map { "\($0.kind) \($0.name): \($0.expression)" }
            ?? check.job.map { JSONValue.object($0.spec).yaml() }
        var content = [query.map { HTML("pre", [:], HTML($0)) } ?? ""]
        if !limits.isEmpty { content.append(HTML("ul", ["class": "values"], limits.map { HTML("li", [:], HTML($0)) })) }
        let marks = [check.min, check.max].compactMap { $0?.share }
        if let value = status?.value.flatMap({ Double($0) }), let limit = marks.max(), limit > 0 {
            let bar = Bar(
                label: limits.joined(separator: ", "), parts: [Bar.Part(amount: value, tone: tone)],
                total: limit * 1.25, marks: marks)
            content.append(bar.html)
        }
        content.append(status?.message.map(ConsoleParts.quiet) ?? "")
        return ConsoleParts.result(tone, title: name, state: (status?.phase ?? .pending).rawValue, content)
    }

    static func tone(of phase: StepPhase) -> Tone {
        switch phase {
        case .pending, .skipped: .plain
        case .applying, .waiting: .info
        case .done: .good
        case .failed: .danger
        }
    }

    static func tone(of phase: CheckPhase) -> Tone {
        switch phase {
        case .pending: .plain
        case .passing: .info
        case .failing, .unknown: .wait
        case .passed: .good
        case .failed: .danger
        }
    }

    private static func tone(ofAll tones: [Tone]) -> Tone {
        if let worst = [Tone.danger, .wait, .info].first(where: tones.contains) { return worst }
        return !tones.contains(.good) ? .plain : tones.contains(.plain) ? .info : .good
    }
}
