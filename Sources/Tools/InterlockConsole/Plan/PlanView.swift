import Differences
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries
import Text

/// The plan of a task, a pool or an agent, and the decision on it.
struct PlanView {
    let object: GuardedObject
    /// Nil before the first plan.
    let summary: PlanSummary?
    let differences: [ChangeDifference]
    let reader: ReportReader?
    let user: String
    /// The digest in the link that led here.
    var linkedDigest: String?
    let now: Timestamp

    static func read(_ object: GuardedObject, _ visit: ConsoleVisit) async throws -> PlanView {
        let place = visit.session.inNamespace(object.metadata.namespace)
        return PlanView(
            object: object, summary: object.summary, differences: await place.differences(of: object),
            reader: try await place.reader(of: object), user: visit.caller.user, linkedDigest: visit.address["plan"],
            now: visit.now)
    }

    /// Whether somebody has to decide.
    var isOpen: Bool { object.isWaiting || object.unreviewed != nil }

    /// While a new spec is planned, the page shows texts of the one and figures of the other, so that is a change, too.
    var binding: String { (object.plan?.digest ?? "") + (object.isPlanOutdated ? " outdated" : "") }

    /// For the page of a pool or an agent, which has another title.
    var html: HTML {
        let heading = HTML("div", ["class": "inline"], ConsoleParts.badge("Awaiting decision", .wait), sentence)
        return HTML(
            "div", ["class": "stack", "id": "edit"], [heading] + notices + [layout(above: [], below: [], side: [])])
    }

    var sentence: HTML {
        guard let summary else { return "" }
        let style = summary.impact == .destructive ? "sentence destructive" : "sentence"
        return HTML("p", ["class": style, "data-fact": "Change"], HTML(summary.sentence))
    }

    var notices: [HTML] {
        if object.isPlanOutdated, object.plan != nil {
            return [
                ConsoleParts.notice(
                    .wait, "The spec has changed and is being planned again. The plan below is the previous one.")
            ]
        }
        guard let linkedDigest, let plan = object.plan, !DigestText.begins(plan.digest, with: linkedDigest) else {
            return []
        }
        let reason = plan.previous.first { DigestText.begins($0.digest, with: linkedDigest) }.map { ": \($0.reason)" }
        return [
            ConsoleParts.notice(
                .wait,
                HTML([
                    HTML("strong", [:], "The plan has changed since you last saw it"),
                    "\(reason ?? ""). Review it again.",
                ]))
        ]
    }

    /// The effects and the diff come first, and the decision directly after them. A wide screen shows it beside them.
    ///
    /// - Parameters:
    ///   - above: stands before the changes.
    ///   - below: stands after the rules.
    ///   - side: stands below the decision.
    func layout(above: [HTML], below: [HTML], side: [HTML]) -> HTML {
        let parts = summary.map { PlanParts(summary: $0, now: now) }
        let changes = zip(summary?.changes ?? [], differences).enumerated().map { change($1.0, $1.1, number: $0) }
        let effects: EffectNotices = EffectNotices(
            changes: object.plan?.changes ?? [], sentence: summary?.sentence ?? "")
        var main: [HTML] = [effects.html, parts?.tiles ?? ""]
        if let summary { main.append(EvictionsCard(summary: summary, now: object.isWaiting ? now : nil).html) }
        main += above + changes
        let background: [HTML] = [parts?.notes ?? "", parts?.budgets ?? "", parts?.rules ?? ""] + below
        let decision = summary.map {
            DecisionPanel(
                object: object, summary: $0, reader: reader, user: user,
                isVerified: differences.allSatisfy(\.isVerified), now: now
            ).html
        }
        return HTML(
            "div", ["class": "plan", "id": "plan"], HTML("div", ["class": "stack", "id": "review"], main),
            HTML("div", ["class": "stack side"], [decision ?? ""] + side),
            HTML("div", ["class": "stack", "id": "background"], background))
    }

    private func change(_ change: PlanSummary.Change, _ difference: ChangeDifference, number: Int) -> HTML {
        let planned = object.plan?.changes.first { $0.name == change.name }
        let name = "\(change.kind.name) \(change.target)"
        let address = ConsoleSection.path(
            of: change.kind, ObjectKey(namespace: object.metadata.namespace, name: change.target))
        let isLinked = planned?.uid != nil && address != object.path
        let isOneOfSeveral = (summary?.changes.count ?? 0) > 1
        var content = [DifferenceView.html(difference)]
        if let sum = planned?.sum {
            content.append(HTML("p", [:], HTML("strong", [:], "Cumulative change: "), HTML(sum)))
        }
        if let unlisted = planned?.unlisted, !unlisted.isEmpty {
            content.append(
                ConsoleParts.more(
                    "Fields that Interlock cannot classify as safe",
                    [HTML("ul", ["class": "links"], unlisted.map { HTML("li", [:], HTML("code", [:], HTML($0))) })]))
        }
        return ConsoleParts.card(
            isOneOfSeveral ? "\(change.name): \(change.headline)" : "Diff", id: "change-\(number)",
            aside: ConsoleParts.inline([
                (isLinked ? address : nil).map { ConsoleParts.link(name, to: $0) } ?? HTML("span", [:], HTML(name)),
                isOneOfSeveral ? ConsoleParts.impact(change.impact) : "",
            ]), content)
    }
}
