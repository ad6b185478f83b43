import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Text

/// The direct writes in the output of `history`.
struct PassedWritesReport {
    private static let shownFields: Int = 6

    let passed: PassedWrites
    let showsNamespaces: Bool
    let now: Timestamp

    /// - Parameter isWide: one line for each write, with all columns.
    func lines(isWide: Bool, on terminal: Terminal) -> [String] {
        var table = Table(
            ["TIME (UTC)", "WRITE", "AGENT"] + (showsNamespaces ? ["NAMESPACE"] : []) + ["OBJECT", "OUTCOME"]
                + (isWide ? ["USER", "ALLOWED BY", "CHANGE"] : []))
        for entry in passed.entries {
            let write: RecordedWrite = entry.write
            var cells: [String] = [HistoryReport.text(write.at), "write/\(write.id)", write.agent]
            if showsNamespaces { cells.append(entry.namespace) }
            cells += [
                "\(write.kind.name.lowercased())/\(write.name)", write.observation(at: now)?.result.rawValue ?? "-",
            ]
            table.add(cells + (isWide ? [write.user, write.allowedBy, write.summary] : []))
        }
        let rows: [String] = table.lines()
        guard !isWide else { return rows }
        return [rows[0]]
            + zip(passed.entries, rows.dropFirst()).flatMap { entry, row in
                [row] + details(of: entry.write).flatMap { terminal.paragraph($0, indent: 2, style: .dim) }
            }
    }

    private func details(of write: RecordedWrite) -> [String] {
        let rest: Int = write.changes.count - Self.shownFields
        return ["\(write.summary); allowed by \(write.allowedBy)"]
            + write.changes.prefix(Self.shownFields).map(\.text)
            + (rest > 0 ? ["… and \(NumberText.count(rest, "more field"))"] : [])
            + (write.isUnconfirmed == true ? ["Interlock could not see whether this write was stored."] : [])
            + (write.observation(at: now)?.message.map { ["Outcome: \($0)"] } ?? [])
    }

    var entries: [JSONValue] { passed.entries.map { Self.json(of: $0, at: now) } }

    static func json(of entry: PassedWrites.Entry, at now: Timestamp) -> JSONValue {
        let write: RecordedWrite = entry.write
        var object: JSONObject = [
            "id": .string(write.id), "at": write.at.json, "user": .string(write.user),
            "agent": .string(write.agent),
            "verb": write.verb.json, "kind": write.kind.json, "namespace": .string(entry.namespace),
            "name": .string(write.name), "change": .string(write.summary), "allowedBy": .string(write.allowedBy),
            "fields": write.changes.json, "confirmed": .bool(write.isUnconfirmed != true),
        ]
        object["outcome"] = write.observation(at: now)?.result.json
        object["outcomeMessage"] = write.observation(at: now)?.message?.json
        object["noRollback"] = write.omission?.json
        return .object(object)
    }
}
