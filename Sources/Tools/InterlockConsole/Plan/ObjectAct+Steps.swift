import Evidence
import HTML
import InterlockAPI
import KubeCore
import Text

/// Audit events as the steps of a change.
extension ObjectAct {
    static let decided: String = "Decided"
    static let breakGlass: String = "BreakGlass"
    static let scaled: String = "Scaled"

    /// The name of an event for people.
    static func title(of name: String) -> String {
        switch name {
        case ActName.taskDenied: "Task denied"
        case ActName.writePassed: "Write allowed"
        case breakGlass: "Break-glass approval"
        case EventReason.nodeLeaving: "Drain scheduled"
        default: ConsoleParts.words(ofState: name)
        }
    }

    /// The plan that it belongs to. An approval can name a plan by the beginning of its digest.
    var planKey: String? { digest.map { String(DigestText.digits(of: $0).prefix(12)) } }

    var moment: ConsoleParts.Moment { timelineItem { HTML($0) } }

    /// For a page with the steps of many changes.
    var briefMoment: ConsoleParts.Moment { timelineItem(ConsoleParts.excerpt) }

    private func timelineItem(_ show: (String) -> HTML) -> ConsoleParts.Moment {
        let title = HTML([HTML("strong", [:], HTML(Self.title(of: name))), HTML(by.map { " by \($0)" } ?? "")])
        let words: HTML = quotation.flatMap { $0.isEmpty ? nil : HTML("q", [:], show($0)) } ?? ""
        return ConsoleParts.Moment(
            at: at, content: ConsoleParts.lines(title, ConsoleParts.dotted([words, show(message ?? "")])),
            tone: ObjectTimeline.tone(ofAct: name))
    }

    /// Orders events that have the same second.
    private var stage: Int {
        switch name {
        case ActName.requested: 0
        case ActName.planned: 1
        case Self.decided: 2
        case ActName.approved, ConditionReason.denied, Self.breakGlass: 3
        case ActName.admitted: 4
        case ActName.taskDenied: 6
        default: TaskPhase(rawValue: name)?.isEnd == true ? 6 : 5
        }
    }

    /// Each cause before its effect: requested, planned, decided, approved, admitted, applied.
    ///
    /// Time alone does not give this order. An admission has the time in the object's status, whereas its plan and
    /// verdict have the later time at which the journal recorded them.
    static func inCausalOrder(_ acts: [ObjectAct]) -> [ObjectAct] {
        var acts = acts.sorted { $0.at.withoutFraction < $1.at.withoutFraction }
        let plans = Dictionary(grouping: acts.indices) { acts[$0].planKey }
        for (key, indices) in plans where key != nil {
            for stage in [2, 1] {
                let causes = indices.filter { acts[$0].stage == stage }
                let effects = indices.filter { (stage + 1...4).contains(acts[$0].stage) }.map { acts[$0].at }
                for index in causes {
                    // A repeated verdict can be news, unless it was recorded together with its effect.
                    let own = effects.filter { index == causes.first || acts[index].at - $0 < .seconds(5) }
                    acts[index].at = min(acts[index].at, own.min() ?? acts[index].at)
                }
            }
        }
        return acts.sorted { ($0.at.withoutFraction, $0.stage) < ($1.at.withoutFraction, $1.stage) }
    }
}
