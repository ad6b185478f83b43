import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import ServiceLifecycle
import Testing

@Suite("Stopping", .timeLimit(.minutes(15)))
struct ShutdownTests {
    @Test("a controller stops by itself after a graceful shutdown, whatever it watches")
    func graceful() async throws {
        try await TrustScenario.open { trust in
            let (access, quiet) = (trust.cluster.controller, Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
            let controller = InterlockController(
                access: access.access, sources: access.sources, events: access.events,
                configuration: TrustScenario.configuration, logger: quiet)
            // The group has no timeout, so a task that hangs would fail the test.
            let group = ServiceGroup(services: [controller], logger: quiet)
            let running = Task { try await group.run() }
            _ = await controller.waitUntilSynced()
            try await trust.cluster.expectApprovalsBelieved()
            await group.triggerGracefulShutdown()
            try await running.value
        }
    }

    @Test("a reconcile that finishes during a graceful shutdown still gets its event written")
    func lastEvents() async throws {
        try await LeaseScenario.withCluster { leases in
            let (base, quiet) = (leases.cluster.controller, Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
            let (denials, denial) = AsyncStream.makeStream(of: Void.self)
            let access = FaultyAccess(base.access) { moment, call in
                guard moment == .after, case .merge(let task, .status) = call, task.kind == AgentTask.kind,
                    try await base.access.get(task)?[path: "status", "phase"] == "Denied"
                else { return }
                denial.finish()
                try await gracefulShutdown()
            }
            let controller = InterlockController(
                access: access, sources: base.sources, events: base.events,
                configuration: .init(trustsUnverifiedApprovals: true), logger: quiet)
            let group = ServiceGroup(services: [controller], logger: quiet)
            let running = Task { try await group.run() }
            let target: JSONValue = ["apiVersion": "v1", "kind": "Secret", "name": "token"]
            let spec: JSONValue = [
                "agent": "nobody", "objective": "Delete it", "justification": "It is old",
                "changes": [["name": "delete", "operation": "Delete", "target": target]],
            ]
            _ = try await leases.cluster.access.create(
                AgentTask.kind, in: "default",
                [
                    "apiVersion": .string(AgentTask.kind.apiVersion), "kind": "AgentTask",
                    "metadata": ["name": "late"], "spec": spec,
                ])
            for await _ in denials {}
            await group.triggerGracefulShutdown()
            try await running.value
            let kind = ResourceKind(group: "events.k8s.io", version: "v1", kind: "Event", plural: "events")
            let events = try await leases.cluster.access.list(kind, in: "default", labelled: nil)
            #expect(events.contains { $0["reason"] == "Denied" && $0[path: "regarding", "name"] == "late" })
        }
    }
}
