import Differences
import InterlockClient
import KubeCore
import Summaries
import Text

extension Confirmation {
    /// Asks for an approval. A deletion, and a change that could not be shown, need names typed: a `y` is typed from habit.
    func approves(
        _ summary: PlanSummary?, of object: GuardedObject, differences: [ChangeDifference], question: String
    ) -> Bool {
        let deleted = summary?.wasAdmitted == false ? summary?.deletedNames ?? [] : []
        let unverified = Self.warning(about: differences)
        guard !deleted.isEmpty || unverified != nil else { return agrees(to: question) }
        let names = deleted.isEmpty ? [object.metadata.name] : deleted
        let reasons = [
            unverified.map { "Careful: \($0)." },
            deleted.isEmpty ? nil : "The plan deletes \(printable(deleted.joined(separator: ", "), limit: .max)).",
        ]
        let introduction = ([question] + reasons.compactMap(\.self)).joined(separator: "\n")
        return names.enumerated().allSatisfy { index, name in
            types(printable(name), after: index == 0 ? introduction : nil)
        }
    }

    /// Nil if all that would be written was shown.
    static func warning(about differences: [ChangeDifference]) -> String? {
        let names = differences.filter { !$0.isVerified }.map(\.change)
        guard !names.isEmpty else { return nil }
        return printable(
            "change \(names.joined(separator: ", ")) could not be shown in full and checked against the plan")
    }
}
