import Evidence
import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// Who did what, the latest first.
struct ActivityPage {
    let log: ActivityLog
    let hasJournal: Bool
    let address: PageAddress
    let scope: String
    let now: Timestamp

    private static let kinds: [(value: String, title: String)] = [
        (AgentTask.kind.kind, "Task"), (GPUNodePool.kind.kind, "Pool"), (AgentConfig.kind.kind, "Agent"),
        (GuardPolicy.kind.kind, "Policy"), (PriceBook.kind.kind, "Price list"),
    ]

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
                .init(name: "q", label: "Name, person or text"),
                .init(name: "kind", label: "Kind", choices: [("", "Any")] + Self.kinds),
                .init(
                    name: "act", label: "Event",
                    choices: [("", "Any")] + acts.map { ($0, ConsoleParts.words(ofState: $0)) }),
                .init(
                    name: "days", label: "Time",
                    choices: [
                        ("", "Last \(ActivityLog.defaultDays) days"), ("1", "Last 24 hours"), ("30", "Last 30 days"),
                        ("all", "Any"),
                    ]),
            ])
        let source = ConsoleParts.notice(
            .plain,
            "This console has no journal. These events are from the statuses of objects that still exist, so deleted objects and earlier plans are missing."
        )
        return ConsolePage(
            title: "Activity", section: .activity,
            below: "Who did what \(scope)\(hasJournal ? ", from the journal" : "").",
            content: [
                hasJournal ? "" : source, log.warning.map { ConsoleParts.notice(.wait, "Warning: \($0).") } ?? "",
                filters,
            ] + list)
    }

    private var list: [HTML] {
        let entries = log.latest
        guard !entries.isEmpty else {
            return [ConsoleParts.empty("No event matches", "Choose a longer time, or remove a filter.")]
        }
        let paging = Paging(total: entries.count, isPartial: log.isPartial, at: address)
        var days: [(title: String, moments: [ConsoleParts.Moment])] = []
        for entry in entries[paging.range] {
            let day = CalendarText.day(of: entry.act.at)
            if days.last?.title != day { days.append((day, [])) }
            days[days.count - 1].moments.append(moment(entry))
        }
        let isCut = log.isPartial ? entries.count == ActivityLog.mostKept : log.matching > entries.count
        let total = log.isPartial ? "" : " of \(log.matching.groupedText)"
        let rest = "These are the latest \(entries.count.groupedText)\(total) events. A filter finds earlier ones."
        return days.map { ConsoleParts.card($0.title, aside: "UTC", [ConsoleParts.timeline($0.moments, now: now)]) } + [
            paging.html, isCut ? ConsoleParts.quiet(rest) : "",
        ]
    }

    private func moment(_ entry: ActivityLog.Entry) -> ConsoleParts.Moment {
        let (object, act) = (entry.object, entry.act)
        let key = ObjectKey(namespace: object.namespace, name: object.name)
        let path =
            object.kind == GuardPolicy.kind.kind
            ? PolicyFacts.address(of: object.name)
            : PendingList.kinds.first { $0.kind == object.kind }.map { ConsoleSection.path(of: $0, key) }
        let noun = Self.kinds.first { $0.value == object.kind }?.title.lowercased() ?? object.kind
        let about = (object.namespace.isEmpty ? "" : " in \(object.namespace)") + (act.by.map { " · by \($0)" } ?? "")
        let title = HTML([
            HTML("strong", [:], HTML(ConsoleParts.words(ofState: act.name))), " · \(noun) ",
            path.map { ConsoleParts.link(object.name, to: $0) } ?? HTML(object.name), HTML(about),
        ])
        return ConsoleParts.Moment(
            at: act.at, content: ConsoleParts.lines(title, ConsoleParts.excerpt(act.message ?? "")),
            tone: ObjectTimeline.tone(ofAct: act.name))
    }
}
