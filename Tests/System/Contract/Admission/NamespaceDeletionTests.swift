import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("Deleting a namespace with pools")
    struct NamespaceDeletion {
        @Test("it is refused while a pool of that namespace needs an admission of its own deletion")
        func refused() async throws {
            try await AdmissionFixture.open { fixture in
                let sandbox = fixture.sandbox
                let other = sandbox.name("without-pools")
                _ = try await sandbox.client.create(.namespace, object: ["metadata": ["name": .string(other)]])
                func refusal(_ name: String) async throws -> String? {
                    do throws(APIError) {
                        try await sandbox.client.delete(.namespace, name: name, dryRun: true)
                        return nil
                    } catch {
                        guard error.isForbidden else { throw error }
                        return error.status?.message
                    }
                }
                try await eventually("the deletion to be refused") {
                    try await refusal(sandbox.namespace)?.contains("kubectl delete gpunodepools --all") == true
                }
                #expect(try await refusal(other) == nil)
                let admitted = Condition(
                    type: ConditionType.draining, status: .yes, reason: "Admitted", message: "admitted",
                    observedGeneration: 1, lastTransitionTime: Timestamp(seconds: 0).description)
                // The fixture's other pools have no finalizer.
                for name in ["held", "going"] {
                    _ = try await sandbox.server.controller.mergePatch(
                        GPUNodePool.kind, namespace: sandbox.namespace, name: name,
                        patch: ["status": ["conditions": [admitted.json]]], subresource: "status")
                }
                try await eventually("the deletion to be allowed") { try await refusal(sandbox.namespace) == nil }
            }
        }
    }
}
