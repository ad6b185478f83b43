import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Deleting an object that is already being deleted")
struct RepeatedDeletionTests {
    private typealias World = WriteWorld

    private static func marked(_ object: JSONValue, grace: Int = 0, finalizer: JSONValue? = nil) -> JSONValue {
        let metadata: JSONValue = [
            "deletionTimestamp": "2027-01-15T08:00:00Z", "deletionGracePeriodSeconds": grace.json,
            "finalizers": .array([finalizer].compactMap(\.self)),
        ]
        return object.merging(patch: ["metadata": metadata])
    }

    private static func pod(_ patch: JSONValue = [:]) -> JSONValue {
        let owner: JSONValue = ["apiVersion": "apps/v1", "kind": "ReplicaSet", "controller": true]
        let content: JSONValue = [
            "metadata": ["ownerReferences": [owner]], "spec": ["nodeName": "a", "containers": [["name": "web"]]],
        ]
        return World.object("Pod", content.merging(patch: patch))
    }

    private static let pending: JSONValue = pod(["spec": ["nodeName": .null]])
    private static let failed: JSONValue = pod(["status": ["phase": "Failed"]])
    private static let terminating: JSONValue = marked(pod(), grace: 30)
    private static let orphaning: JSONValue = marked(World.web(), finalizer: "orphan")
    private static let cascading: JSONValue = marked(World.web(), finalizer: "foregroundDeletion")
    private static let expired: JSONValue = marked(
        WriteWorld.object("Job", in: "batch/v1", ["status": ["conditions": [["type": "Complete", "status": "True"]]]]),
        finalizer: "foregroundDeletion")
    private static let held: JSONValue = marked(World.web(), finalizer: "example.com/hold")
    private static let forced: JSONValue = ["gracePeriodSeconds": 0, "propagationPolicy": "Background"]

    private static let unchanged: [(JSONValue, JSONValue)] = [
        (marked(pending), forced), (marked(failed), forced), (marked(pod()), forced),
        (terminating, ["propagationPolicy": "Background"]), (terminating, ["gracePeriodSeconds": 30]),
        (terminating, ["gracePeriodSeconds": 60]), (orphaning, [:]), (orphaning, ["propagationPolicy": "Orphan"]),
        (orphaning, ["orphanDependents": true]), (cascading, ["propagationPolicy": "Foreground"]), (held, forced),
        (expired, ["propagationPolicy": "Background"]),
    ]

    @Test("a repetition that changes nothing is not judged, as the API server's second admission", arguments: unchanged)
    func passes(object: JSONValue, options: JSONValue) {
        #expect(ObjectWrite(deleting: object, options: options).isDeletionUnderWay)
    }

    /// Each has the object before and after the repetition, and what approvers read.
    private static let altered: [(JSONValue, JSONValue, JSONValue, String)] = [
        (terminating, forced, marked(pod()), "without a grace period"),
        (marked(failed, grace: 30), forced, marked(failed), "without a grace period"),
        (terminating, ["gracePeriodSeconds": 29], marked(pod(), grace: 29), "shortened to 29s"),
        (terminating, ["gracePeriodSeconds": -5], marked(pod(), grace: 1), "shortened to 1s"),
        (orphaning, ["propagationPolicy": "Background"], held, "delete its dependents"),
        (orphaning, ["orphanDependents": false], held, "delete its dependents"),
        (orphaning, ["propagationPolicy": "Foreground"], cascading, "delete its dependents"),
        (cascading, ["propagationPolicy": "Background"], held, "delete its dependents"),
        (held, ["propagationPolicy": "Foreground"], cascading, "delete its dependents"),
        (cascading, ["propagationPolicy": "Orphan"], orphaning, "leave its dependents"),
    ]

    @Test(
        "a shorter grace period or another propagation requires approval, and is done once stored", arguments: altered)
    func judged(object: JSONValue, options: JSONValue, result: JSONValue, words: String) throws {
        let write = ObjectWrite(deleting: object, options: options)
        #expect(!write.isDeletionUnderWay)
        let world = try World("routine: [{operation: DeletePod}]")
        let assessment = world.assess(write)
        #expect(assessment.verdict.decision == .requireApproval)
        let explanation = Gate.explain(assessment, of: world.request(write), in: world.context)
        #expect(explanation.json.text().contains(words))

        let requested = write.requested(named: "write")
        #expect(try ObjectWrite(requested, on: object) == write)
        let admitted = write.admitted(as: requested)
        #expect(ObjectWrite.progress(of: requested, admitted: admitted, live: object) == .unchanged)
        #expect(ObjectWrite.progress(of: requested, admitted: admitted, live: result) == .written)
    }

    @Test("the default propagation of a Job, and the options for a Secret, are not overlooked")
    func specialKinds() {
        let job = Self.marked(World.object("Job", in: "batch/v1", [:]), finalizer: "example.com/hold")
        #expect(!ObjectWrite(deleting: job, options: [:]).isDeletionUnderWay)
        #expect(ObjectWrite(deleting: job, options: Self.forced).isDeletionUnderWay)
        let secret = Self.marked(World.object("Secret", [:]), finalizer: "orphan")
        #expect(!ObjectWrite(deleting: secret, options: Self.forced).isDeletionUnderWay)
    }

    @Test("a first deletion is judged")
    func first() {
        #expect(!ObjectWrite(deleting: Self.pending, options: Self.forced).isDeletionUnderWay)
    }

    @Test("a deletion without a policy orphans the pods of a Job, which matters only while it runs")
    func defaultPolicy() {
        let running = World.object("Job", in: "batch/v1", [:])
        let finished = running.merging(patch: ["status": ["conditions": [["type": "Complete", "status": "True"]]]])
        let orphaning = ObjectWrite(deleting: running, options: ["propagationPolicy": "Orphan"])
        #expect(ObjectWrite(deleting: running, options: [:]) == orphaning)
        #expect(ObjectWrite(deleting: finished, options: [:]).after == nil)
        #expect(ObjectWrite(deleting: World.web(), options: [:]).after == nil)
    }
}
