import Gate
import InterlockAPI
import InterlockReports
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import Controllers
@testable import ControllersTests
@testable import InterlockClient

@Suite("The JSON about a direct write without a stated reason", .timeLimit(.minutes(10)))
struct ReleasedKeysTests {
    @Test("has an empty objective and justification in pending, why and a notification")
    func keys() async throws {
        try await WriteStage.run(policy: WriteStage.asksAlways) { stage in
            try await stage.write(WriteStage.replicas(4))
            let task = try await stage.waitingTask()
            let destination = EscalationDestination(source: .file("hook"), format: .interlock)
            let route = EscalationRoute(policy: "guard", destination: destination, after: .zero)
            let message = try #require(
                task.escalations(to: [route], requester: nil, now: stage.leases.clock.time).first)
            let documents = [
                try #require(PendingItem(GuardedObject(task), policies: nil)).document.value,
                WhyDocument.json(for: GuardedObject(task), broughtBy: nil), message.escalation.json,
            ]
            for document in documents { #expect(document["objective"] == "" && document["justification"] == "") }
            #expect(!message.escalation.body(in: .slack).text().contains("justification"))
        }
    }
}
