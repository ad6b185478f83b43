import ArgumentParser
import InterlockAPI
import InterlockClient
import KubeCore

/// What an approver can make a condition of an approval.
struct TermOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Approve with an end: Interlock takes back what the request adds after this time.", valueName: "duration"))
    var lease: DurationArgument?

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("Turn the request into a grant of this length.", valueName: "duration"))
    var duration: DurationArgument?

    @Option(help: ArgumentHelp("With --for: GPUs that the agent may use at a time.", valueName: "count"))
    var gpus: Int?

    @Option(help: ArgumentHelp("With --for: what these GPUs may cost in total.", valueName: "amount"))
    var budget: MoneyArgument?

    func terms() throws -> ApproverTerms? {
        try ApproverTerms(lease: lease?.length, grantFor: duration?.length, gpus: gpus, budget: budget?.amount)
    }
}

/// An amount without a currency, such as 300 or 12.50.
struct MoneyArgument: ExpressibleByArgument, Sendable {
    let amount: Money

    init?(argument: String) {
        guard let amount = Money(parsing: argument) else { return nil }
        self.amount = amount
    }
}
