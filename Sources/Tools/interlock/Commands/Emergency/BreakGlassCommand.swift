import ArgumentParser
import InterlockClient

struct BreakGlassCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "break-glass",
        abstract: "Approve an urgent plan without the missing approvals.",
        discussion: """
            For emergencies. You need the RBAC verb breakglass, and a GuardPolicy that names you in breakGlass.

            This emergency approval replaces missing approvals and overrides freezes. Limits, budgets, rules, halts and denials \
            still apply. Interlock reports it, it expires after some minutes, and another approver must review it with \
            interlock approve.

              interlock break-glass triple-h100 -n shop -m "INC-4211: checkout is down, nobody else reachable"

            On a terminal, you confirm with the name of the object. Without a terminal, use --digest and --yes.
            """)

    @OptionGroup var answer: AnswerOptions

    func run() async throws {
        try await answer.give(.breakGlass)
    }
}
