import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Providers

/// Promote, Roll back and Retry, each with what it will do.
struct RolloutPanel {
    let agent: AgentConfig
    let rollout: AgentRolloutStatus
    let names: RevisionNames
    /// False if the visitor's roles do not let them.
    let mayCommand: Bool

    private var rest: ArraySlice<RolloutStep> { (names.outline.plan?.steps ?? []).dropFirst(max(0, rollout.step)) }

    private var offers: [(verb: RolloutCommand.Verb, title: String, style: String, effect: String)] {
        let new = names.name(of: rollout.revision)
        let stable = rollout.servedShare.map { names.name(of: $0.stable) }
        let back = "All sessions, also running ones, get"
        var offers: [(RolloutCommand.Verb, String, String, String)] = []
        switch rollout.phase {
        case .rolledBack:
            return [(.retry, "Retry", "primary", "The rollout of \(new) begins again at its first step.")]
        case .completed:
            return rollout.previous.map { [(.rollback, "Roll back", "stop", "\(back) \(names.name(of: $0.name)).")] }
                ?? []
        case .paused, .progressing:
            // The page after a promotion must not have the next one under the pointer.
            let isPaused = rollout.phase == .paused
            guard isPaused || (rest.first?.pause != nil && rollout.announced == nil) else { break }
            let weight = names.outline.plan.map { _ in rest.compactMap(\.setWeight).first ?? 100 }
            let next = weight.map { " The next share of \(new) is \($0) %." } ?? ""
            let metrics = names.outline.plan?.analysis == nil ? "" : " The metrics still have to pass."
            offers.append(
                (
                    .promote, isPaused ? "Promote" : "Skip the wait", isPaused ? "primary" : "",
                    "Ends this pause." + next + metrics
                ))
        case .evaluating: break
        }
        return offers + [(.rollback, "Roll back", "stop", stable.map { "\(back) \($0)." } ?? "No session gets \(new).")]
    }

    var html: HTML {
        let offers = offers
        guard !offers.isEmpty else { return "" }
        let path = ConsoleSection.path(of: AgentConfig.kind, agent.key)
        let buttons = offers.map { offer in
            HTML(
                "div", ["class": "offer"],
                HTML(
                    "button",
                    ["class": offer.style.isEmpty ? nil : offer.style, "name": "verb", "value": offer.verb.rawValue],
                    HTML(offer.title)),
                ConsoleParts.quiet(offer.effect))
        }
        let form = ConsoleForm.form(
            "/rollout", next: path,
            values: ["namespace": agent.metadata.namespace, "name": agent.metadata.name, "place": rollout.place],
            isBound: true, buttons)
        let refusal = ConsoleParts.quiet(
            "\(offers.map(\.title).joined(separator: " and ")): this takes the right to update this agent, as the role interlock-editor has it."
        )
        let pending = ConsoleParts.notice(.wait, "The controller has not read the last command yet.")
        return HTML(
            "section", ["class": rollout.phase == .paused ? "card decision" : "card", "id": "commands"],
            HTML("h2", [:], rollout.phase == .paused ? "The rollout waits for a person" : "Steer the rollout"),
            agent.hasUnreadCommand ? pending : "", mayCommand ? form : refusal)
    }
}
