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
    var leaderElectLeaseDuration = 15

    @Option(
        help: ArgumentHelp(
            "How long after the start of its last renewal the leader can still write.", valueName: "seconds"))
    var leaderElectRenewDeadline = 10.0

    @Option(
        help: ArgumentHelp("Time between two renewals, and between two attempts to take over.", valueName: "seconds"))
    var leaderElectRetryPeriod = 2.0

    @Option(
        help: ArgumentHelp(
            "Unique name of this process.", discussion: "Default: the host name and a random suffix.",
            valueName: "name"))
    var leaderElectIdentity: String?

    @Option(
        help: ArgumentHelp(
            "Deprecated: distribute the namespaces over this many leaders.",
            discussion: """
                It still works, but it gains little, because one leader plans and admits all changes. Use the same number \
                in every process, and stop all of them before you change or remove it.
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
            throw CommandExit.error("--shards needs leader election; remove --no-leader-elect")
        }
        return ShardMap(count: shards)
    }

    /// For the log; nil if no deprecated option is in use.
    var deprecation: String? {
        guard shards > 1 else { return nil }
        return "--shards is deprecated, because it gains little; stop all replicas, and start them without it"
    }

    /// - Parameters:
    ///   - podNamespace: nil outside a pod.
    ///   - host: the name of the pod or machine.
    func configuration(podNamespace: String?, host: String) throws -> LeaderElector.Configuration {
        // Values outside these ranges cannot be stored in a Lease, or waited for.
        guard (1...86_400).contains(leaderElectLeaseDuration), (0.001...86_400).contains(leaderElectRenewDeadline),
            (0.001...86_400).contains(leaderElectRetryPeriod)
        else { throw CommandExit.error("the times of --leader-elect-… must be above 0 and at most 86400 seconds") }
        let times = ElectionTimes(
            leaseDuration: .seconds(leaderElectLeaseDuration), renewDeadline: .seconds(leaderElectRenewDeadline),
            retryPeriod: .seconds(leaderElectRetryPeriod))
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
