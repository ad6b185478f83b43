import ArgumentParser
import Controllers
import InterlockClient
import KubeCore
import KubeRuntime

/// Options of leader election, with the names that other controllers use.
struct ElectionOptions: ParsableArguments {
    @Flag(
        inversion: .prefixedNo,
        help: ArgumentHelp(
            "Reconcile only while this process holds the leader lock.",
            discussion: "With --no-leader-elect, two controllers could spend the same budget."))
    var leaderElect = true

    @Option(help: ArgumentHelp("Name of the leader lock.", valueName: "name"))
    var leaderElectLeaseName = "interlock-controller"

    @Option(
        help: ArgumentHelp(
            "Namespace of the leader lock.",
            discussion: "Default: the pod's namespace, or interlock-system outside a pod.",
            valueName: "name"))
    var leaderElectNamespace: String?

    @Option(
        help: ArgumentHelp(
            "How long after the leader's last renewal another process can take over, in whole seconds.",
            valueName: "seconds"))
    var leaderElectLeaseDuration = SecondsArgument(15)

    @Option(
        help: ArgumentHelp(
            "How long after the start of its last renewal the leader can still write.", valueName: "seconds"))
    var leaderElectRenewDeadline = SecondsArgument(10)

    @Option(
        help: ArgumentHelp("Interval between renewals, and between attempts to acquire the lock.", valueName: "seconds")
    )
    var leaderElectRetryPeriod = SecondsArgument(2)

    @Option(
        help: ArgumentHelp(
            "Unique name of this process.", discussion: "Default: the host name and a random suffix.",
            valueName: "name"))
    var leaderElectIdentity: String?

    @Option(
        help: ArgumentHelp(
            "Deprecated: distribute the namespaces over this many leaders.",
            discussion: """
                Sharding has little benefit, because one leader plans and admits all changes. Use the same number in \
                every process, and stop all processes before you change or remove it.
                """,
            valueName: "count"))
    var shards = 1
}

extension ElectionOptions {
    func shardMap() throws -> ShardMap {
        guard (1...ShardMap.limit).contains(shards) else {
            throw CommandExit.error("--shards must be between 1 and \(ShardMap.limit)")
        }
        guard leaderElect || shards == 1 else {
            throw CommandExit.error("--shards requires leader election; remove --no-leader-elect")
        }
        return ShardMap(count: shards)
    }

    /// For the log; nil if no deprecated option is in use.
    var deprecation: String? {
        guard shards > 1 else { return nil }
        return "--shards is deprecated, because it has little benefit; stop all replicas, and start them without it"
    }

    /// - Parameters:
    ///   - podNamespace: nil outside a pod.
    ///   - host: the name of the pod or machine.
    func configuration(podNamespace: String?, host: String) throws -> LeaderElector.Configuration {
        // Values outside these ranges cannot be stored in a Lease, or waited for.
        let (renewal, retry) = (leaderElectRenewDeadline.seconds, leaderElectRetryPeriod.seconds)
        guard let lease = Int(exactly: leaderElectLeaseDuration.seconds) else {
            throw CommandExit.error("--leader-elect-lease-duration must be a whole number of seconds")
        }
        guard (1...86_400).contains(lease), (0.001...86_400).contains(renewal), (0.001...86_400).contains(retry)
        else {
            throw CommandExit.error("the --leader-elect-… durations must be greater than 0 and at most 86400 seconds")
        }
        let times = ElectionTimes(
            leaseDuration: .seconds(lease), renewDeadline: .seconds(renewal), retryPeriod: .seconds(retry))
        if let problem = times.problem { throw CommandExit.error("--leader-elect: \(problem)") }
        let identity = leaderElectIdentity ?? ElectionIdentity.unique(host: host)
        guard !identity.isEmpty else { throw CommandExit.error("--leader-elect-identity must not be empty") }
        return LeaderElector.Configuration(
            lease: ObjectKey(
                namespace: leaderElectNamespace ?? podNamespace ?? Manifests.defaultNamespace,
                name: leaderElectLeaseName),
            identity: identity, times: times)
    }
}
