import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries
import Text

/// A plan that people approved or denied.
struct DecidedPlan: Sendable {
    private let listed: ListedObject
    private let path: String
    private let at: Timestamp?

    /// Nil if it still waits, or no person answered.
    ///
    /// - Parameter object: the decoded form of `listed`, which is not kept.
    init?(_ object: GuardedObject, from listed: ListedObject) {
        let answers = object.decidingAnswers
        guard !object.isWaiting, !answers.isEmpty else { return nil }
        self.listed = listed
        path = object.path
        at = answers.compactMap(\.at).max()
    }

    /// The newest first.
    static func list(_ plans: [DecidedPlan], at address: PageAddress, now: Timestamp) -> [HTML] {
        guard !plans.isEmpty else {
            return [
                ConsoleParts.empty(
                    "No decided plans",
                    "A plan is listed for as long as its object exists. interlock history also lists deleted tasks.")
            ]
        }
        let sorted = plans.sorted {
            ($1.at?.microseconds ?? 0, $0.path) < ($0.at?.microseconds ?? 0, $1.path)
        }
        let paging = Paging(total: plans.count, at: address)
        let table = ConsoleTable(
            caption: "Decided plans",
            columns: [.title("Change"), .prose("Decision"), .number("Cost"), .short("State"), .short("When")],
            rows: sorted[paging.range].compactMap { plan in plan.listed.decoded().map { plan.row(of: $0, now: now) } })
        return [table.html, paging.html]
    }

    private func row(of object: GuardedObject, now: Timestamp) -> [HTML] {
        let (summary, answers) = (object.summary, object.decidingAnswers)
        let denials = answers.filter { $0.answer == .deny }
        let deciding = denials.isEmpty ? answers : denials
        let verb =
            !denials.isEmpty
            ? "Denied" : answers.contains { $0.answer == .breakGlass } ? "Break-glass approval" : "Approved"
        return [
            ConsoleParts.lines(
                ConsoleParts.link(summary?.headline ?? object.metadata.name, to: object.path),
                HTML(object.metadata.namespace)),
            ConsoleParts.lines(
                "\(verb) by \(deciding.map(\.by).joined(separator: ", "))",
                ConsoleParts.quoted(deciding.last?.justification)),
            ConsoleParts.cost(of: summary), ConsoleParts.state(object.shownState),
            at.map { ConsoleParts.time($0, now: now) } ?? "",
        ]
    }
}

extension GuardedObject {
    /// The answers that count for the current plan, or were used to admit it.
    var decidingAnswers: [GivenApproval] {
        guard let approvals, let plan else { return [] }
        return approvals.given.filter { answer in
            answer.counts
                || (approvals.used.contains(UsedApproval.mark(of: answer))
                    && DigestText.begins(plan.digest, with: answer.digest))
        }
    }
}
