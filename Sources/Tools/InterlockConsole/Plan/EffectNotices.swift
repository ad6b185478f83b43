import HTML
import InterlockAPI

/// The data and work that a plan loses, and the access that it gives.
struct EffectNotices {
    let changes: [PlannedChange]
    /// The title of the page. It usually has all effects of a single change, which are then not repeated.
    let sentence: String

    var html: HTML { HTML(PlannedEffect.Kind.allCases.map(notice)) }

    private func notice(_ kind: PlannedEffect.Kind) -> HTML {
        let lines: [HTML] = changes.flatMap { change -> [HTML] in
            let subject: String = changes.count > 1 ? "\(change.kind.name) \(change.target): " : ""
            return change.effects.filter { $0.type == kind && (changes.count > 1 || !sentence.contains($0.text)) }
                .map { HTML("li", [:], HTML(subject + $0.text)) }
        }
        guard !lines.isEmpty else { return "" }
        let (title, tone): (String, Tone) =
            switch kind {
            case .dataLost: ("Data lost", .danger)
            case .workLost: ("Work interrupted", .wait)
            case .accessGained: ("Access gained", .wait)
            case .unknown: ("Unknown effects", .wait)
            }
        return ConsoleParts.notice(
            tone, HTML([HTML("strong", [:], HTML(title)), HTML("ul", ["class": "rows"], lines)]))
    }
}
