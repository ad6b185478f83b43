import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// What agents have written directly in the last week, and what an audit would have stopped.
struct WritesPage {
    private static let maximumRows: Int = 50

    let overview: WriteOverview
    let scope: String
    let now: Timestamp
    /// Its query selects the listed writes by `user` or `action`.
    var address: PageAddress = PageAddress(ConsoleSection.writes.rawValue)
    var passed: PassedWrites.Filter = PassedWrites.Filter()

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        let overview = try await visit.session.writeOverview(
            days: 7, namespaces: visit.namespaces == .all ? nil : Array(visit.namespaces.names), now: visit.now)
        return WritesPage(
            overview: overview, scope: visit.scope, now: visit.now, address: visit.address,
            passed: try PassedWritesCard.filter(of: visit.address, at: visit.now)
        ).page
    }

    var page: ConsolePage {
        let empty = ConsoleParts.empty(
            "No writes in the last \(overview.days) days",
            "With interlock install --guard-writes, Interlock evaluates the changes that agents make with kubectl or Helm."
        )
        return ConsolePage(
            title: "Writes", section: .writes, below: "Direct writes that agents made with their own tools \(scope).",
            content: overview.notes.map { ConsoleParts.notice(.wait, HTML($0)) }
                + (overview.all.total == 0 ? [empty] : content))
    }

    private var content: [HTML] {
        if let name = address["user"] ?? address["action"] {
            let entries: [RecordedVerdicts.Entry] = overview.entries.filter {
                name == (address["user"] == nil ? $0.group.operation : $0.group.user)
            }
            let back: HTML = ConsoleParts.link("All writes", to: address.with("user", nil).with("action", nil).text)
            return [
                ConsoleParts.card(
                    name, aside: back,
                    [entries.isEmpty ? ConsoleParts.quiet("The record has no details of these writes.") : list(entries)]
                )
            ]
        }
        let all = overview.all
        func tile(_ label: String, _ outcome: WriteOutcome, isAudited: Bool, tone: Tone) -> Tile? {
            let count = all.count(outcome, isAudited: isAudited)
            let isShown = count > 0 || all.counts.contains { $0.isAudited == isAudited }
            return isShown ? Tile(label: label, value: count.groupedText, tone: count > 0 ? tone : .plain) : nil
        }
        let (waiting, denied) = (VerdictPage.tone(of: .approvalNeeded), VerdictPage.tone(of: .denied))
        let tiles = [
            Tile(label: "Changes made", value: overview.made.groupedText),
            tile("Would have required approval", .approvalNeeded, isAudited: true, tone: waiting),
            tile("Would have been denied", .denied, isAudited: true, tone: denied),
            tile("Required approval", .approvalNeeded, isAudited: false, tone: waiting),
            tile("Denied", .denied, isAudited: false, tone: denied),
        ]
        return [
            ConsoleParts.notice(
                .plain, HTML(([overview.sentence] + overview.advice).map { HTML("div", [:], HTML($0)) })),
            Tile.row(tiles.compactMap(\.self)),
            PassedWritesCard(passed: PassedWrites(overview.records, matching: passed), address: address, now: now).html,
            overview.recent.isEmpty
                ? "" : ConsoleParts.card("Writes that the policies did not allow", [list(overview.recent)]),
            ConsoleParts.card("By operation", [table("Operation", overview.byAction, selectedBy: "action")]),
            ConsoleParts.card("By user", [table("User", overview.byUser, selectedBy: "user")]),
        ]
    }

    private func list(_ entries: [RecordedVerdicts.Entry]) -> HTML {
        let table = ConsoleTable(
            caption: "Recent writes",
            columns: [.title("Change"), .prose("Verdict"), .short("Agent"), .short("When")],
            rows: entries.prefix(Self.maximumRows).map { entry in
                let write: VerdictGroup = entry.group
                return [
                    ConsoleParts.link(write.summary, to: VerdictPage.address(of: entry)),
                    ConsoleParts.lines(
                        VerdictPage.badge(write), HTML(entry.answers.map(\.result).joined(separator: ", "))),
                    ConsoleParts.lines(HTML(write.agent ?? Self.short(write.user ?? "")), HTML(entry.namespace)),
                    ConsoleParts.lines(
                        ConsoleParts.time(write.lastAt, now: now),
                        HTML(write.count == 1 ? "once" : "\(write.count.groupedText) times")),
                ]
            })
        let rest: Int = entries.count - Self.maximumRows
        return HTML(
            "div", ["class": "linked"],
            [
                table.html,
                rest > 0
                    ? ConsoleParts.quiet(
                        "\(rest) more are older. Select a namespace, an operation or a user to see them.") : "",
            ])
    }

    private func table(_ title: String, _ groups: [WriteOverview.Group], selectedBy parameter: String) -> HTML {
        let table = ConsoleTable(
            caption: "Writes by \(title.lowercased())",
            columns: [.title(title)] + WriteOverview.columns.map { .number($0) },
            rows: groups.map { group in
                [ConsoleParts.link(Self.short(group.name), to: address.with(parameter, group.name).text)]
                    + group.figures.map { HTML($0) }
            })
        return HTML("div", ["class": "linked"], table.html)
    }

    /// The prefix is the same for all service accounts, and would wrap in every row.
    private static func short(_ user: String) -> String { String(user.trimmingPrefix("system:serviceaccount:")) }
}
