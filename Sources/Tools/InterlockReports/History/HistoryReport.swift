import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import KubeRuntime
import Text

/// The output of `history`.
package struct HistoryReport {
    private let history: History
    private let scope: PendingScope

    package init(_ history: History, in scope: PendingScope) {
        self.history = history
        self.scope = scope
    }

    /// What the objects cannot show. Every result includes it, because an empty list is not proof.
    private static var limits: String {
        """
        This list shows what existing objects and the record of verdicts contain. It omits decisions that expired or whose \
        plan changed before admission, deleted tasks that have left the record, and the direct writes of the last seconds \
        before a controller crashed. For the complete history, enable the controller's journal and run \(Invocation.command("journal show DIRECTORY")).
        """
    }

    private var showsNamespaces: Bool { scope.limit != nil || scope.namespaces == [""] }

    /// - Parameter isWide: one line for each decision, with all columns.
    package func lines(isWide: Bool, on terminal: Terminal) -> [String] {
        let entries = history.entries
        var lists: [[String]] = entries.isEmpty ? [] : [rows(entries, isWide: isWide, on: terminal)]
        if !history.writes.entries.isEmpty { lists.append(writes.lines(isWide: isWide, on: terminal)) }
        let list: [String] = lists.isEmpty ? emptyLines(on: terminal) : lists.paragraphs
        return list + [""] + terminal.paragraph(Self.limits, style: .dim)
    }

    private var writes: PassedWritesReport {
        PassedWritesReport(passed: history.writes, showsNamespaces: showsNamespaces, now: .systemNow())
    }

    private func emptyLines(on terminal: Terminal) -> [String] {
        let filter = history.filter
        let place = scope.limit ?? (showsNamespaces ? "in the cluster" : "in namespace \(scope.namespaces[0])")
        let period = "since \(Self.text(filter.since))" + (filter.until.map { " and before \(Self.text($0))" } ?? "")
        let subject: String = filter.isOnlyForWrites ? "matching direct writes" : "decisions or direct writes"
        var text = "No \(subject)\(filter.by.map { " by \($0)" } ?? "") were found \(place) \(period) UTC."
        let agents: [String] = filter.agent == nil ? [] : history.writes.otherAgents
        if !agents.isEmpty { text += " There are writes by \(Array(agents.prefix(10)).inWords)." }
        let others = history.otherUsers.sorted()
        if !others.isEmpty {
            let rest = others.count > 10 ? " and \(others.count - 10) more" : ""
            text += " There are decisions by \(others.prefix(10).joined(separator: ", "))\(rest)."
        }
        if !showsNamespaces { text += " Use -A to search all namespaces." }
        return terminal.paragraph(text)
    }

    private func rows(_ entries: [HistoryEntry], isWide: Bool, on terminal: Terminal) -> [String] {
        let wide = isWide ? ["REQUESTER", "PROOF", "PLAN", "CHANGE", "REASON"] : []
        var table = Table(
            ["TIME (UTC)", "DECISION", "BY"] + (showsNamespaces ? ["NAMESPACE"] : []) + ["OBJECT", "OUTCOME"] + wide)
        for entry in entries {
            var cells = [entry.at.map(Self.text) ?? "unknown", entry.action.rawValue, Self.user(of: entry)]
            if showsNamespaces { cells.append(entry.key.namespace) }
            cells += [entry.name, entry.outcome == "Admitted" ? entry.outcome : entry.grant?.state ?? entry.outcome]
            if isWide {
                cells += [entry.requester ?? "-", entry.method?.rawValue ?? "-", DigestText.short(entry.digest)]
                cells += [entry.change ?? "-", entry.justification]
            }
            table.add(cells)
        }
        let rows = table.lines()
        guard !isWide else { return rows }
        return [rows[0]]
            + zip(entries, rows.dropFirst()).flatMap { entry, row in
                [row] + Self.details(of: entry).flatMap { terminal.paragraph($0, indent: 2, style: .dim) }
            }
    }

    private static func details(of entry: HistoryEntry) -> [String] {
        let change = entry.change ?? "Plan \(DigestText.short(entry.digest)), whose changes the object no longer stores"
        return [change + (entry.requester.map { "; requested by \($0)" } ?? "")]
            + (entry.justification.isEmpty ? [] : ["Reason: \"\(entry.justification)\""])
            + (entry.grant.map(writes) ?? [])
    }

    private static func writes(under grant: GrantStatus) -> [String] {
        let shown: ArraySlice<GrantedWrite> = grant.writes.suffix(10)
        let rest: Int = grant.writeCount - shown.count
        return ["Grant: \(grant.summary(at: .systemNow()))"]
            + (rest > 0 ? ["\(NumberText.count(rest, "earlier write")), and then:"] : [])
            + shown.map { "\($0.at.map(text) ?? "") \($0.summary)" }
    }

    private static func user(of entry: HistoryEntry) -> String {
        let person = entry.person.flatMap { $0 == entry.by ? nil : " (\($0))" } ?? ""
        // In front, so that cutting a long name cannot remove it.
        return (entry.method == .unverified ? "(unverified) " : "") + entry.by + person
    }

    /// `2026-12-28 09:40`.
    static func text(_ time: Timestamp) -> String {
        String("\(time)".prefix(16).map { $0 == "T" ? " " : $0 })
    }

    package var document: ListDocument {
        var document = ListDocument(kind: "History")
        document.add("since", history.filter.since.withoutFraction.json)
        if let until = history.filter.until { document.add("until", until.withoutFraction.json) }
        document.add("items", entries: history.entries.map { PackedJSON(Self.json(of: $0)) })
        document.add("writes", entries: writes.entries.map { PackedJSON($0) })
        if !history.writes.gaps.isEmpty { document.add("missingWrites", history.writes.gaps.json) }
        if scope.namespaces != [""] { document.add("namespaces", scope.namespaces.json) }
        let gaps = history.gaps.map { gap -> JSONValue in
            ["kind": .string(gap.kind), "namespace": .string(gap.namespace), "reason": .string(gap.reason)]
        }
        if !gaps.isEmpty { document.add("unreadable", .array(gaps)) }
        document.add("note", .string(Self.limits))
        return document
    }

    private static func json(of entry: HistoryEntry) -> JSONValue {
        let members: [(String, String?)] = [
            ("at", entry.at?.description), ("decision", entry.action.rawValue), ("by", entry.by),
            ("person", entry.person), ("method", entry.method?.rawValue),
            ("justification", entry.justification.isEmpty ? nil : entry.justification), ("kind", entry.kind),
            ("namespace", entry.key.namespace), ("name", entry.key.name), ("digest", entry.digest),
            ("change", entry.change), ("requester", entry.requester), ("outcome", entry.outcome),
        ]
        var object = JSONObject()
        for case (let name, let value?) in members { object[name] = .string(value) }
        object["grant"] = entry.grant?.document(at: .systemNow())
        return .object(object)
    }
}
