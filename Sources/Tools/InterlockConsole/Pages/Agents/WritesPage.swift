import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// What agents have written directly in the last week, and what an audit would have stopped.
struct WritesPage {
    let overview: WriteOverview
    let scope: String
    let now: Timestamp

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        let overview = try await visit.session.writeOverview(
            days: 7, namespaces: visit.namespaces == .all ? nil : Array(visit.namespaces.names), now: visit.now)
        return WritesPage(overview: overview, scope: visit.scope, now: visit.now).page
    }

    var page: ConsolePage {
        let empty = ConsoleParts.empty(
            "No writes in the last \(overview.days) days",
            "With interlock install --guard-writes, Interlock evaluates the changes that agents make with kubectl or Helm."
        )
        return ConsolePage(
            title: "Writes", section: .writes, below: "Direct writes that agents made with their own tools \(scope).",
            content: overview.all.total == 0 ? [empty] : content)
    }

    private var content: [HTML] {
        let all = overview.all
        let advice = overview.advice.map { " \($0)" }
        let note = overview.isIncomplete ? " " + WriteOverview.incompleteNote : ""
        func tile(_ label: String, _ outcome: WriteOutcome, isAudited: Bool, tone: Tone) -> Tile? {
            let count = all.count(outcome, isAudited: isAudited)
            let isShown = count > 0 || all.counts.contains { $0.isAudited == isAudited }
            return isShown ? Tile(label: label, value: count.groupedText, tone: count > 0 ? tone : .plain) : nil
        }
        let (waiting, denied) = (Self.tone(of: .approvalNeeded), Self.tone(of: .denied))
        let tiles = [
            Tile(label: "Changes made", value: overview.made.groupedText),
            tile("Would have required approval", .approvalNeeded, isAudited: true, tone: waiting),
            tile("Would have been denied", .denied, isAudited: true, tone: denied),
            tile("Required approval", .approvalNeeded, isAudited: false, tone: waiting),
            tile("Denied", .denied, isAudited: false, tone: denied),
        ]
        return [
            ConsoleParts.notice(.plain, HTML(overview.sentence + note + advice.joined())),
            Tile.row(tiles.compactMap(\.self)),
            overview.recent.isEmpty ? "" : ConsoleParts.card("Recent non-routine writes", [recent]),
            ConsoleParts.card("By operation", [table("Operation", overview.byAction)]),
            ConsoleParts.card("By user", [table("User", overview.byUser)]),
        ]
    }

    private var recent: HTML {
        ConsoleTable(
            caption: "Recent non-routine writes",
            columns: [.title("Change"), .short("Verdict"), .text("User"), .short("When")],
            rows: overview.recent.prefix(40).map { write in
                [
                    ConsoleParts.lines(HTML("strong", [:], HTML(write.summary)), HTML(write.reason)),
                    ConsoleParts.badge(write.result, Self.tone(of: write.outcome)),
                    ConsoleParts.lines(HTML(write.user), HTML(write.namespace)),
                    write.at.map { ConsoleParts.time($0, now: now) } ?? ConsoleParts.unknown,
                ]
            }
        ).html
    }

    private func table(_ title: String, _ groups: [WriteOverview.Group]) -> HTML {
        ConsoleTable(
            caption: "Writes by \(title.lowercased())",
            columns: [.title(title)] + WriteOverview.columns.map { .number($0) },
            rows: groups.map { group in ([group.name] + group.figures).map { HTML($0) } }
        ).html
    }

    private static func tone(of outcome: WriteOutcome) -> Tone {
        ConsoleParts.tone(ofState: (outcome == .denied ? TaskPhase.denied : .awaitingApproval).rawValue)
    }
}
