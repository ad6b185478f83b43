import Glibc
import InterlockReports
import Text

/// Questions to the user.
struct Confirmation: Sendable {
    /// Returns the typed line, or nil at the end of input. There is no function without a terminal.
    let ask: (@Sendable (String) -> String?)?

    var isPossible: Bool { ask != nil }

    /// Uses standard input and standard error if both are a terminal.
    static func standard() -> Confirmation {
        guard isatty(0) == 1, isatty(2) == 1 else { return Confirmation(ask: nil) }
        return Confirmation { question in
            Terminal.prompt(question)
            return readLine()
        }
    }

    func agrees(to question: String) -> Bool {
        guard let answer = ask?("\(question) [y/N] ") else { return false }
        return ["y", "yes"].contains(answer.withoutOuterSpace.lowercased())
    }

    func types(_ word: String, after question: String?) -> Bool {
        guard let answer = ask?((question.map { $0 + "\n" } ?? "") + "Type \(word) to continue: ") else { return false }
        return answer.withoutOuterSpace == word
    }
}
