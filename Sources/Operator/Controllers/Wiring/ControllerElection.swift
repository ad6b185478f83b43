import KubeClient
import KubeRuntime
import Logging
import Metrics
import ServiceLifecycle
import Summaries

/// Takes part in the leader election for one shard, and runs the controller while it leads. Each term has its own
/// client.
///
/// The client writes only while its term is valid, and is closed when the term's work has finished, so a write from one
/// term cannot happen in another. In a service group, put this before the controller, so that it stops later. See
/// `docs/contributing/decisions/0013`.
public final class ControllerElection: Service {
    public let elector: LeaderElector
    private let shard: Int
    private let controller: InterlockController
    private let configuration: APIClient.Configuration

    /// - Parameters:
    ///   - shard: the shard whose leader-election lease the elector uses.
    ///   - configuration: of each term's client.
    public init(
        of controller: InterlockController, by elector: LeaderElector, shard: Int = 0,
        configuration: APIClient.Configuration
    ) {
        self.shard = shard
        self.controller = controller
        self.elector = elector
        self.configuration = configuration
    }

    public func run() async throws {
        if shard == 0 {
            controller.leadership?.watchAdmittingLeader { [elector] in elector.isHeld }
            controller.leadership?.watchAdmittingIdentity { [elector] in elector.holder }
            controller.health.onObservation { [elector] report, _ in
                elector.annotate(ControllerReport.annotation, with: report.text)
            }
        }
        try await elector.run { [controller, configuration, shard] term in
            let client = APIClient(configuration: configuration.fenced(by: term))
            // Use an unstructured task, because the client is needed until the term's last work has finished.
            let closing = Task {
                _ = await term.waitUntilDrained()
                await client.shutdown()
            }
            await controller.lead(term, of: shard, through: client)
            _ = closing
        }
    }
}

extension ControllerElection {
    /// Creates one election for each shard. Several processes share the shards.
    ///
    /// - Parameters:
    ///   - configuration: of the election for shard 0. The others differ in the lease.
    ///   - leases: a client for the leader-election leases only, so that other requests cannot delay a renewal.
    public static func campaigns(
        of controller: InterlockController, _ election: LeaderElector.Configuration, shards: ShardMap,
        leases: APIClient, configuration: APIClient.Configuration, logger: Logger, metrics: any MetricsFactory
    ) -> [ControllerElection] {
        let shares = shards.count > 1 ? ElectionShares() : nil
        return (0..<shards.count).map { shard in
            var election = election
            election.lease = ShardMap.lease(election.lease, shard: shard)
            let elector = LeaderElector(election, client: leases, sharing: shares, logger: logger, metrics: metrics)
            return ControllerElection(of: controller, by: elector, shard: shard, configuration: configuration)
        }
    }
}

extension APIClient.Configuration {
    /// Allows writes only while the term is valid, and reports unanswered writes to the term.
    fileprivate func fenced(by term: LeaderTerm) -> APIClient.Configuration {
        var configuration = self
        configuration.fence = term
        let observer = observer
        configuration.observer = { request in
            if request.code == nil, request.method != "GET" { term.noteUnansweredWrite() }
            observer?(request)
        }
        return configuration
    }
}
