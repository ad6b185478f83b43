import Controllers
import JSON
import KubeCore
import KubeRuntime
import Logging

extension TestCluster {
    /// Runs a controller during `body`, then stops it like a crash, without finishing its work.
    ///
    /// - Parameter configuration: nil trusts approvals if the cluster's admission policies prove them. If
    ///   `expectedAdmission` is nil, it trusts all approvals.
    public func withController<Result: Sendable>(
        access: (any ClusterClient)? = nil, configuration: InterlockController.Configuration? = nil,
        clock: any Clock<Duration> = ContinuousClock(), now: @escaping @Sendable () -> Timestamp = { .systemNow() },
        logger: Logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }, _ body: () async throws -> Result
    ) async throws -> Result {
        try await withController(
            access: access, configuration: configuration, clock: clock, now: now, logger: logger,
            using: { _ in try await body() })
    }

    /// For tests that call the controller itself, as the API server calls its webhook.
    package func withController<Result: Sendable>(
        access: (any ClusterClient)? = nil, configuration: InterlockController.Configuration? = nil,
        clock: any Clock<Duration>, now: @escaping @Sendable () -> Timestamp,
        logger: Logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() },
        using body: (InterlockController) async throws -> Result
    ) async throws -> Result {
        let caches = ControllerCaches(self.controller.sources, patience: patience)
        let controller = InterlockController(
            access: access ?? self.controller.access, sources: caches, events: self.controller.events,
            configuration: configuration ?? standardConfiguration, clock: clock,
            now: now, logger: logger)
        let running = Task { await controller.run() }
        defer { running.cancel() }
        _ = await controller.waitUntilSynced()
        if configuration == nil, expectedAdmission != nil { try await expectApprovalsBelieved() }
        let result = try await ControllerCaches.$running.withValue(ControllerCaches.running + [caches]) {
            try await body(controller)
        }
        running.cancel()
        await running.value
        return result
    }

    private var standardConfiguration: InterlockController.Configuration {
        var configuration = InterlockController.Configuration(
            trustsUnverifiedApprovals: expectedAdmission == nil, expectedAdmission: expectedAdmission,
            admissionGrace: .zero)
        configuration.policySettlingTime = .zero
        return configuration
    }

    /// Waits until a controller has recorded that the current admission policies are in force.
    public func expectApprovalsBelieved(in namespace: String = "interlock-system") async throws {
        _ = try await expectAny(.configMap, "the controller to record that the admission policies are in force") {
            $0[path: "metadata", "namespace"]?.stringValue == namespace
                && $0[path: "metadata", "labels", "interlock.dev/admission-record"] != nil
        }
    }
}
