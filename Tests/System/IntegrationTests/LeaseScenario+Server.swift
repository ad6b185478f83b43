import DevCluster
import InterlockTestKit
import KubeClient

@testable import ControllersTests

extension LeaseScenario {
    /// Runs `body` on a new API server, with a client for the tools.
    static func withServer(_ body: (LeaseScenario, APIClient) async throws -> Void) async throws {
        var configuration = DevCluster.Configuration()
        configuration.usesTLS = false
        let server = DevCluster(configuration: configuration)
        let client = TestCluster.client(of: try await server.start(), as: "admin")
        defer {
            Task {
                await client.shutdown()
                await server.shutdown()
            }
        }
        let leases = LeaseScenario(
            scenario: Scenario(cluster: TestCluster(admin: .init(client))), clock: LeapingClock())
        try await leases.cluster.installDefinitions()
        try await body(leases, client)
    }
}
