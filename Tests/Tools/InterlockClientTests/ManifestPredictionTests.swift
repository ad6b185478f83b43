import ClusterAccess
import Gate
import JSON
import Testing

@Suite("The predicted result of a manifest")
struct ManifestPredictionTests {
    @Test("a status that changes during the dry run is no part of the write")
    func changingStatus() async throws {
        let manifest: JSONValue = ["apiVersion": "apps/v1", "kind": "Deployment", "spec": ["replicas": 2]]
        let result = try await ManifestPrediction.result(
            of: manifest, after: manifest, apply: { $0.merging(patch: ["status": ["replicas": 2]]) }, replace: { $0 })
        #expect(ObjectWrite(from: manifest.merging(patch: ["status": ["replicas": 1]]), to: result).isEmpty)
    }
}
