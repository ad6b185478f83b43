import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries

extension GuardedObject {
    /// Of its page.
    var path: String { ConsoleSection.path(of: kind, metadata.key) }
}

extension ConsoleParts {
    /// The phase of a task, or the reason of a condition.
    static func state(_ state: String) -> HTML { badge(words(ofState: state), tone(ofState: state)) }

    /// `AwaitingApproval` as `Awaiting approval`.
    static func words(ofState state: String) -> String {
        var words = ""
        var isAfterSmallLetter = false
        for character in state {
            words += character.isUppercase && isAfterSmallLetter ? " " + character.lowercased() : String(character)
            isAfterSmallLetter = character.isLowercase
        }
        return words
    }

    static func tone(ofState state: String) -> Tone {
        switch TaskPhase(rawValue: state) {
        case .succeeded?: .good
        case .denied?, .failed?, .stalled?, .rollingBack?, .rolledBack?: .danger
        case .awaitingApproval?: .wait
        case .applying?, .verifying?: .info
        case .planning?, .suspended?: .plain
        case nil: tone(ofReason: state)
        }
    }

    private static func tone(ofReason reason: String) -> Tone {
        typealias Reason = ConditionReason
        return switch reason {
        case Reason.ready, Reason.delivered, Reason.valid, Reason.scheduled: .good
        case Reason.provisioning, Reason.replacing, Reason.draining, Reason.evaluating, Reason.rollingOut: .info
        case Reason.invalid, Reason.refused, Reason.halted, Reason.launchFailed, Reason.providerRefused: .danger
        case GrantStatus.activeState: .info
        default: GrantStatus.EndReason(rawValue: reason) == nil ? .wait : .plain
        }
    }

    static func tone(of impact: Impact) -> Tone {
        switch impact {
        case .none, .low: .plain
        case .medium: .wait
        case .high, .destructive: .danger
        }
    }

    /// An outlined label with a meter. A state is a filled pill with a dot, so the two differ without color, too.
    static func impact(_ impact: Impact) -> HTML {
        guard impact != .destructive else {
            return HTML("span", ["class": "impact-label solid"], Icon.warning.html, HTML(impact.rawValue))
        }
        let level = Impact.allCases.firstIndex(of: impact) ?? 0
        let bars = (1...3).map { HTML("span", ["class": $0 <= level ? "on" : nil]) }
        return HTML(
            "span", ["class": "impact-label \(tone(of: impact).style)"],
            HTML("span", ["class": "meter", "aria-hidden": "true"], bars),
            impact == .none ? "No impact" : "\(impact.rawValue) impact")
    }

    /// What a change adds or saves: per hour, and below it per month or in all.
    static func cost(of summary: PlanSummary?, style: String? = nil) -> HTML {
        guard let cost = summary?.cost else {
            return lines(
                "", HTML(summary.map { $0.unknownCost == nil ? "no GPU cost" : "unknown" } ?? "unknown"), style: style)
        }
        let total = cost.total.flatMap { $0 > .zero ? "up to \($0.upperBoundText) \(cost.currency) total" : nil }
        guard cost.hourlyDelta != .zero else { return lines("", amounts(total ?? "no cost change"), style: style) }
        return lines(
            amounts("\(cost.hourlyDelta.signedText) \(cost.currency)/h"),
            amounts(cost.monthlyDelta.map { "\($0.signedEstimateText) per month" } ?? total ?? ""), style: style)
    }

    /// A dot for each approval that is needed. It needs words beside it.
    static func dots(_ approvals: PlanSummary.Approvals) -> HTML {
        let dots = (0..<min(max(0, approvals.quorum), 6)).map {
            HTML("span", ["class": $0 < approvals.have ? "given" : nil])
        }
        return HTML("span", ["class": "dots", "aria-hidden": "true"], dots)
    }

    static func approvals(_ approvals: PlanSummary.Approvals) -> HTML {
        HTML([
            dots(approvals), " \(approvals.have) of \(approvals.quorum)",
            HTML("span", ["class": "unseen"], " approvals"),
        ])
    }
}
