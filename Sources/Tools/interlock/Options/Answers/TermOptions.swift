import ArgumentParser
import InterlockAPI
import InterlockClient
import KubeCore

/// What an approver can make a condition of an approval.
struct TermOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Approve with an end: Interlock takes back what the request adds after this time.", valueName: "duration"),
        transform: DurationArgument.init(explaining:))
    var lease: DurationArgument?

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("Turn the request into a grant of this length.", valueName: "duration"),
        transform: DurationArgument.init(explaining:))
    var duration: DurationArgument?

    @Option(help: ArgumentHelp("With --for: GPUs that the agent may use at a time.", valueName: "count"))
    var gpus: Int?

    @Option(
        help: ArgumentHelp("With --for: what these GPUs may cost in total.", valueName: "amount"),
        transform: AmountArgument.init(explaining:))
    var budget: AmountArgument?

    @Flag(help: "With --for: allow only the actions of the request, such as Scale, and no new workloads.")
    var actionsOnly: Bool = false

    func terms() throws -> ApproverTerms? {
        try ApproverTerms(
            lease: lease?.length, grantFor: duration?.length, gpus: gpus, budget: budget?.amount,
            isActionsOnly: actionsOnly)
    }
}
