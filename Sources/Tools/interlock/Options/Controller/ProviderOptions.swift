import ArgumentParser
import InterlockClient
import KubeCore

/// Options for Karpenter and Cluster API.
struct ProviderOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "How long a provider may take to start a node. After this time, Interlock scales the pool down to its current nodes.",
            discussion: "The pool keeps that size until Interlock admits another change.",
            valueName: "duration"))
    var provisioningTimeout = "30m"

    func timeout() throws -> Duration {
        guard let value = DurationString(parsing: provisioningTimeout), value.duration >= .seconds(60),
            value.duration <= .seconds(86_400)
        else {
            throw CommandExit.error(
                "--provisioning-timeout must be between 1m and 24h, such as 30m, not \(printable(provisioningTimeout))")
        }
        return value.duration
    }
}
