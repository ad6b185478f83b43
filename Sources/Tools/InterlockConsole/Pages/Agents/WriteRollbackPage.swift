import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// One direct write that passed, or all writes of an agent since a time, with the diff of their rollback.
struct WriteRollbackPage {
    static let path: String = "/writes/rollback"

    let passed: PassedWrites
    let steps: [WriteRollback]
    let visit: ConsoleVisit

    /// Nil if the record has no such write.
    static func read(_ id: String, in namespace: String, _ visit: ConsoleVisit) async throws -> ConsolePage? {
        var filter = PassedWrites.Filter()
        filter.ids = [id]
        guard
            case .success(let passed) = try await visit.ifAllowed({
                try await visit.session.passedWrites(in: [namespace], matching: filter)
            }), let write = passed.entries.first?.write
        else { return nil }
        let page = WriteRollbackPage(passed: passed, steps: try await visit.session.rollback(of: passed), visit: visit)
        return ConsolePage(
            title: write.summary, section: .writes, above: [PassedWritesCard.badge(write.observation(at: visit.now))],
            content: [page.card(of: write, in: namespace), page.undo], binding: page.steps.digest)
    }

    /// The query has `agent`, the time `from`, and optionally `object`.
    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        var filter: PassedWrites.Filter = try PassedWritesCard.filter(of: visit.address, at: visit.now)
        guard let agent = filter.agent, let since = visit.address["from"].flatMap(Timestamp.init(parsing:)) else {
            return .error(400, "Select an agent on the page Writes, and follow the link to the rollback.")
        }
        filter.since = since
        let passed: PassedWrites = try await visit.session.passedWrites(
            in: visit.namespaces == .all ? [""] : Array(visit.namespaces.names), matching: filter)
        let page = WriteRollbackPage(passed: passed, steps: try await visit.session.rollback(of: passed), visit: visit)
        let count: String = NumberText.count(passed.entries.count, "write")
        return ConsolePage(
            title: "Roll back the writes of \(agent)", section: .writes,
            below: HTML("\(count) since \(since), \(visit.scope)." as String),
            content: passed.gaps.map { ConsoleParts.notice(.wait, HTML("Writes may be missing: \($0)." as String)) }
                + [page.undo], binding: page.steps.digest)
    }

    private func card(of write: RecordedWrite, in namespace: String) -> HTML {
        let fields: [HTML] = write.changes.prefix(100).map { HTML("div", [:], HTML("code", [:], HTML($0.text))) }
        let facts: HTML = ConsoleParts.facts([
            ("Outcome", write.observation(at: visit.now)?.message.map { HTML($0) }),
            ("Fields", fields.isEmpty ? nil : HTML("div", [:], fields)), ("Allowed by", HTML(write.allowedBy)),
            ("Stored", write.isUnconfirmed == true ? HTML("Unconfirmed" as String) : nil),
            ("When", ConsoleParts.time(write.at, now: visit.now)), ("Agent", HTML(write.agent)),
            ("User", HTML(write.user)), ("Namespace", HTML(namespace)),
        ])
        return ConsoleParts.card("Write", aside: HTML("code", [:], HTML("write/\(write.id)" as String)), [facts])
    }

    private var undo: HTML {
        let parts: [HTML] = steps.map { step in
            let notes: [String] = step.remainders.map { "Not rolled back: \($0)." } + step.notes
            return HTML(
                "div", ["class": "fields"],
                [
                    HTML("h3", [:], HTML("\(step.title): \(step.text)" as String)),
                    step.difference.map(DifferenceView.html) ?? "",
                ]
                    + notes.map { ConsoleParts.notice(.wait, HTML($0)) })
        }
        // The form names the writes that the page shows, so that a later write is never rolled back unseen.
        let form: HTML = ConsoleForm.form(
            "/rollback", next: visit.address.text,
            values: [
                "writes": passed.entries.map(\.write.id).joined(separator: " "), "digest": steps.digest,
                "namespace": passed.entries.map(\.namespace).withoutRepetition.joined(separator: " "),
            ], isBound: true,
            [
                ConsoleParts.quiet("The rollback is an edit made as you, with your own permissions."),
                HTML("button", ["class": "stop"], "Roll back"),
            ])
        return ConsoleParts.card(
            "Roll back", id: "undo",
            steps.isEmpty
                ? [ConsoleParts.quiet("No recorded write matches.")]
                : parts + [steps.contains(where: \.hasWork) ? form : result])
    }

    private var result: HTML {
        guard steps.allSatisfy(\.remainders.isEmpty) else { return "" }
        return ConsoleParts.notice(.good, HTML("Undone: no object has these changes any longer." as String))
    }
}
