import Evidence
import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// One row for each change, the latest first.
struct ActivityPage {
    let log: ActivityLog
    let hasJournal: Bool
    let address: PageAddress
    let scope: String
    let now: Timestamp

    /// The filter offers these even if the part of the journal that was read has none.
    private static let mainActs = [
        ActName.requested, ActName.approved, ActName.admitted, ActName.taskDenied, ActName.changeFailed,
        ActName.checkFailed, ActName.rollingBack, ActName.writeRefused, ActName.policyChanged, ActName.deleted,
    ]

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        var log = ActivityLog(at: visit.address, now: visit.now)
        if let journal = visit.journal, !visit.namespaces.names.isEmpty {
            try log.add(journal, shows: visit.shows)
        } else {
            log = try await visit.reduce(AgentTask.kind, into: log) { log, listed in
                if let task = listed.decoded() { log.add(task) }
            }
            for pool in try await visit.all(GPUNodePool.self) { log.add(GuardedObject(pool), with: pool.ownActs) }
            for agent in try await visit.all(AgentConfig.self) {
                log.add(GuardedObject(agent), with: agent.ownActs(until: visit.now))
            }
            // The frame says so if the visitor may not read the policies.
            for halt in try await visit.unlessForbidden(visit.session.haltStates) ?? [] { log.add(halt) }
        }
        return ActivityPage(
            log: log, hasJournal: visit.journal != nil, address: visit.address, scope: visit.scope, now: visit.now
        ).page
    }

    var page: ConsolePage {
        let acts = log.names.union([address["act"]].compactMap(\.self) + (log.isPartial ? Self.mainActs : [])).sorted()
        let filters = ConsoleForm.filters(
            at: address,
            [
                .init(name: "q", label: "Name, user or text"),
                .init(name: "kind", label: "Kind", choices: [("", "Any")] + ActivityChange.kinds),
                .init(
                    name: "act", label: "Event",
                    choices: [("", "Any")] + acts.map { ($0, ObjectAct.title(of: $0)) }),
                .init(
                    name: "days", label: "Time",
                    choices: [
                        ("", "Last \(ActivityLog.defaultDays) days"), ("1", "Last 24 hours"), ("30", "Last 30 days"),
                        ("all", "Any"),
                    ]),
            ])
        let source = ConsoleParts.notice(
            .plain,
            "This console has no journal. These changes come from the status of existing objects, so deleted objects and earlier plans are missing, as are changes of policies. Direct writes are on the page Writes."
        )
        return ConsolePage(
            title: "Activity", section: .activity,
            below: "Changes \(scope)\(hasJournal ? ", from the journal" : ""). Open a row to see its steps.",
            content: [
                hasJournal ? "" : source, log.warning.map { ConsoleParts.notice(.wait, "Warning: \($0).") } ?? "",
                filters,
            ] + list)
    }

    private var list: [HTML] {
        let entries = log.latest
        guard !entries.isEmpty else {
            return [ConsoleParts.empty("No matching changes", "Choose a longer time range or remove a filter.")]
        }
        let paging = Paging(total: entries.count, isPartial: log.isPartial, at: address)
        var days: [(title: String, id: String, rows: [HTML])] = []
        for change in entries[paging.range] {
            let id = "day-\(change.at.description.prefix(10))"
            if days.last?.id != id { days.append((CalendarText.day(of: change.at), id, [])) }
            days[days.count - 1].rows.append(change.html(now: now))
        }
        let matching = log.matching
        let isCut = log.isPartial ? entries.count == ActivityLog.mostKept : matching > entries.count
        let total = log.isPartial ? "" : " of \(matching.groupedText)"
        let rest = "Showing the latest \(entries.count.groupedText)\(total) changes. Use a filter to find earlier ones."
        let cards = days.map {
            ConsoleParts.card($0.title, id: $0.id, aside: "UTC", [HTML("div", ["class": "changes"], $0.rows)])
        }
        return cards + [paging.html, isCut ? ConsoleParts.quiet(rest) : ""]
    }
}
