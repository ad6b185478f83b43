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
            of: manifest, after: manifest, on: manifest, apply: { $0.merging(patch: ["status": ["replicas": 2]]) },
            replace: { $0 })
        #expect(ObjectWrite(from: manifest.merging(patch: ["status": ["replicas": 1]]), to: result).isEmpty)
    }

    @Test("replicas that an autoscaler sets between the read and the dry run are no part of the write")
    func scaledMeanwhile() async throws {
        func version(_ number: Int64) -> JSONValue {
            [
                "metadata": ["resourceVersion": .string("\(number)"), "generation": .integer(number)],
                "spec": ["replicas": .integer(number)],
            ]
        }
        let (live, result) = try await ManifestPrediction.consistent(
            startingFrom: version(2), read: { version(3) }, predict: { _ in version(3) })
        #expect(live?["spec"] == result["spec"])
    }

    @Test("a port that replaces one of the same name is predicted, although the API server rejects both together")
    func replacedPort() async throws {
        struct DuplicateName: Error {}
        func service(_ ports: JSONValue...) -> JSONValue {
            ["apiVersion": "v1", "kind": "Service", "metadata": ["annotations": [:]], "spec": ["ports": .array(ports)]]
        }
        let (old, new): (JSONValue, JSONValue) = (["name": "http", "port": 80], ["name": "http", "port": 8080])
        let foreign: JSONValue = ["name": "metrics", "port": 9090]
        let result = try await ManifestPrediction.result(
            of: service(new), after: service(old), on: service(old, foreign), apply: { _ in throw DuplicateName() },
            replace: { $0 })
        #expect(result == service(foreign, new))
    }
}
