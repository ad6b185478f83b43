import ArgumentParser
import InterlockClient

struct BreakGlassCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "break-glass",
        abstract: "Admit a change in an emergency, without the required approvals.",
        discussion: """
            You need the RBAC verb breakglass, and a GuardPolicy must list you in breakGlass.

            A break-glass approval replaces missing approvals and overrides freezes. Limits, budgets, rules, halts \
            and denials still apply. Interlock reports the approval, it expires after a short time, and another \
            approver must review it with interlock approve.

              interlock break-glass triple-h100 -n shop -m "INC-4211: checkout is down, nobody else reachable"

            On a terminal, you confirm by typing the name of the object. Without a terminal, use --digest and --yes.
            """)

    @OptionGroup var answer: AnswerOptions

    func run() async throws {
        try await answer.give(.breakGlass)
    }
}
