import InterlockAPI
import JSON
import Testing
import Text

@testable import Controllers

@Suite("The webhook for the limits of governed NodePools")
struct LimitsReviewTests {
    private static let listed = "cpu=96,nodes=2,nvidia.com/gpu="
    private static let stored = nodePool(["cpu": "192", "memory": "1Ti", "nvidia.com/gpu": "8"])

    private static func nodePool(_ limits: JSONValue?, listed: String? = listed) -> JSONValue {
        var object: JSONValue = ["metadata": ["annotations": [PoolKey.governedBy: "ml/gpu"]], "spec": [:]]
        object["metadata"]?["annotations"]?[PoolKey.limitsBefore] = listed.map(JSONValue.string)
        object["spec"]?["limits"] = limits
        return object
    }

    private func review(_ object: JSONValue, over old: JSONValue = stored) throws -> (JSONValue, [JSONValue]) {
        let request: JSONValue = ["uid": "r1", "userInfo": ["username": "flux"], "object": object, "oldObject": old]
        let response = try #require(LimitsReview.answer(to: ["request": request])?["response"])
        #expect(response["allowed"] == true)
        let patch = try JSONValue(parsing: try #require(Base64.decode((response["patch"]?.stringValue ?? "W10=").utf8)))
        return (try JSONPatch(patch).apply(to: object), response["warnings"]?.arrayValue ?? [])
    }

    @Test("the listed limits keep their value or their absence, the others change, and the client is told")
    func kept() throws {
        let (result, warnings) = try review(Self.nodePool(["cpu": 96, "memory": "2Ti", "nodes": 2]))
        #expect(result == Self.nodePool(["cpu": "192", "memory": "2Ti", "nvidia.com/gpu": "8"]))
        #expect(warnings.count == 3)
        #expect(
            warnings.first
                == "the limit cpu remains 192, because GPUNodePool ml/gpu governs it; change that pool instead")
    }

    @Test("they return into a spec without limits, whatever the new annotation lists")
    func withoutLimits() throws {
        let (result, _) = try review(Self.nodePool(nil, listed: ""))
        #expect(result == Self.nodePool(["cpu": "192", "nvidia.com/gpu": "8"]))
    }

    @Test("the same quantity as a number gets no warning")
    func number() throws {
        let (result, warnings) = try review(Self.nodePool(["cpu": 192, "memory": "1Ti", "nvidia.com/gpu": 8]))
        #expect(result == Self.stored && warnings.isEmpty)
    }

    @Test("a write that removes or adds the annotation stays as it is")
    func wayOut() throws {
        let free = Self.nodePool(["cpu": 1], listed: nil)
        #expect(try review(free).0 == free)
        #expect(try review(Self.stored, over: free).0 == Self.stored)
    }
}
