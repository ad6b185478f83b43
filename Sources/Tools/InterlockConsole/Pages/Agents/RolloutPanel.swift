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
        let back = "All sessions, including running ones, switch to"
        var offers: [(RolloutCommand.Verb, String, String, String)] = []
        switch rollout.phase {
        case .rolledBack:
            return [(.retry, "Retry", "primary", "Restarts the rollout of \(new) from its first step.")]
        case .completed:
            return rollout.previous.map { [(.rollback, "Roll back", "stop", "\(back) \(names.name(of: $0.name)).")] }
                ?? []
        case .paused, .progressing:
            // The page after a promotion must not have the next one under the pointer.
            let isPaused = rollout.phase == .paused
            guard isPaused || (rest.first?.pause != nil && rollout.announced == nil) else { break }
            let weight = names.outline.plan.map { _ in rest.compactMap(\.setWeight).first ?? 100 }
            let next = weight.map { " The next step sends \($0) % of new sessions to \(new)." } ?? ""
            let metrics = names.outline.plan?.analysis == nil ? "" : " The metrics still have to pass."
            offers.append(
                (
                    .promote, isPaused ? "Promote" : "Skip the wait", isPaused ? "primary" : "",
                    "Ends this pause." + next + metrics
                ))
        case .evaluating: break
        }
        return offers + [
            (.rollback, "Roll back", "stop", stable.map { "\(back) \($0)." } ?? "No session will use \(new).")
        ]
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
            "To control this rollout, you need permission to update the agent. The role interlock-editor grants it."
        )
        let pending = ConsoleParts.notice(.wait, "The controller has not processed the last command yet.")
        return HTML(
            "section", ["class": rollout.phase == .paused ? "card decision" : "card", "id": "commands"],
            HTML("h2", [:], rollout.phase == .paused ? "Awaiting promotion" : "Rollout controls"),
            agent.hasUnreadCommand ? pending : "", mayCommand ? form : refusal)
    }
}
