import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// The direct writes that passed, one by one, with their outcomes.
struct PassedWritesCard {
    private static let maximumRows: Int = 50
    private static let periods: [(value: String, title: String)] = [
        ("", "7 days"), ("24h", "24 hours"), ("4h", "4 hours"), ("1h", "1 hour"), ("15m", "15 minutes"),
    ]

    let passed: PassedWrites
    let address: PageAddress
    let now: Timestamp

    /// Reads `agent`, `object` and `since` from the query.
    static func filter(of address: PageAddress, at now: Timestamp) throws -> PassedWrites.Filter {
        let period: String = periods.first { !$0.value.isEmpty && $0.value == address["since"] }?.value ?? "168h"
        var filter = PassedWrites.Filter(since: now + (.zero - (DurationString(parsing: period)?.duration ?? .zero)))
        filter.agent = address["agent"]
        guard let object = address["object"] else { return filter }
        filter.object = WorkloadAddress([object])
        guard filter.object != nil else {
            throw ClientError(.invalid, "enter the object as KIND/NAME, such as deployment/web")
        }
        return filter
    }

    static func address(of write: RecordedWrite, in namespace: String) -> String { "/writes/\(namespace)/\(write.id)" }

    static func badge(_ observation: WriteObservation?) -> HTML {
        guard let result = observation?.result else { return HTML("span", ["class": "quiet"], "not observed") }
        let tone: Tone =
            switch result {
            case .regressed: .danger
            case .notReady, .unknown: .wait
            case .observing, .noRegression, .superseded: .plain
            }
        return ConsoleParts.badge(ConsoleParts.words(ofState: result.rawValue), tone)
    }

    var html: HTML {
        let agents: [String] = (passed.otherAgents + [passed.filter.agent].compactMap(\.self)).sorted()
        let filters: HTML = ConsoleForm.filters(
            at: address,
            [
                ConsoleForm.Filter(name: "agent", label: "Agent", choices: [("", "All")] + agents.map { ($0, $0) }),
                ConsoleForm.Filter(name: "object", label: "Object (KIND/NAME)"),
                ConsoleForm.Filter(name: "since", label: "Period", choices: Self.periods),
            ])
        let rest: Int = passed.entries.count - Self.maximumRows
        return ConsoleParts.card(
            "Writes that passed", id: "passed", aside: rollbackLink,
            [filters] + passed.gaps.map { ConsoleParts.notice(.wait, HTML("Writes may be missing: \($0)." as String)) }
                + [
                    passed.entries.isEmpty ? ConsoleParts.quiet("No recorded write matches.") : table,
                    rest > 0 ? ConsoleParts.quiet("\(rest) more are older. Use the filters to see them.") : "",
                ])
    }

    private var rollbackLink: HTML {
        guard let agent = passed.filter.agent, !passed.entries.isEmpty else { return "" }
        var query: [String: String] = [
            "agent": agent, "object": address["object"] ?? "", "from": passed.filter.since.withoutFraction.description,
        ]
        query["namespace"] = address["namespace"]
        return ConsoleParts.link("Roll back these writes…", to: PageAddress(WriteRollbackPage.path, query: query).text)
    }

    private var table: HTML {
        let table = ConsoleTable(
            caption: "Writes that passed",
            columns: [.title("Change"), .short("Outcome"), .short("Agent"), .short("When")],
            rows: passed.entries.prefix(Self.maximumRows).map { entry in
                let write: RecordedWrite = entry.write
                return [
                    ConsoleParts.lines(
                        ConsoleParts.link(write.summary, to: Self.address(of: write, in: entry.namespace)),
                        HTML("Allowed by \(write.allowedBy)" as String)),
                    Self.badge(write.observation(at: now)),
                    ConsoleParts.lines(HTML(write.agent), HTML(entry.namespace)),
                    ConsoleParts.time(write.at, now: now),
                ]
            })
        return HTML("div", ["class": "linked"], table.html)
    }
}
