import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("Owners of fields")
struct FieldOwnerTests {
    static let image = "/spec/containers/[name=web]/image"

    private func object(_ manager: String, _ operation: String, annotations: JSONValue = [:]) throws -> JSONValue {
        try JSONValue(
            parsing: #"""
                {"metadata": {"uid": "u", "annotations": \#(annotations.text()), "managedFields": [
                   {"manager": "\#(manager)", "operation": "\#(operation)", "fieldsV1": {"f:spec": {"f:replicas": {}, "f:args": {},
                     "f:containers": {"k:{\"name\":\"web\"}": {".": {}, "f:image": {}, "f:resources": {}}}}}}]},
                 "spec": {"replicas": 2, "args": ["a"], "containers": [{"name": "proxy", "image": "p"}, {"name": "web", "image": "w", "resources": {}}]}}
                """#)
    }

    @Test("a manager owns its items of a list and its atomic lists, but not what is added beside them")
    func paths() throws {
        let live = try object("helm", "Apply")
        let others = [
            "/spec/containers/[name=proxy]/image", "/spec/containers/[name=web]/resources/limits/cpu", "/spec/paused",
        ]
        let owned = [Self.image, "/spec/args/1"]
        #expect(ObjectManagers(of: live).owners(of: others + owned, in: live).map(\.paths) == [owned])
    }

    static let managers: [(String, String, FieldOwner.Restoration?)] = [
        ("kustomize-controller", "Apply", .onSync), ("argocd-controller", "Update", .onSync),
        ("helm", "Update", .onApply),
        ("kubectl", "Apply", .onApply), ("some-operator", "Update", .unknown), ("kubectl", "Update", nil),
        ("kubectl-edit", "Update", nil), ("interlock/shop/task", "Apply", nil),
    ]

    @Test("the manager says when a field is written again", arguments: managers)
    func restoration(manager: String, operation: String, expected: FieldOwner.Restoration?) throws {
        let live = try object(manager, operation)
        #expect(ObjectManagers(of: live).owners(of: [Self.image], in: live).first?.restores == expected)
    }

    @Test("a tool restores neither a default of the API server nor an object that it ignores")
    func notRestored() throws {
        for live in [
            try object(
                "argocd-controller", "Update",
                annotations: ["kubectl.kubernetes.io/last-applied-configuration": #"{"spec": {}}"#]),
            try object(
                "kustomize-controller", "Apply", annotations: ["kustomize.toolkit.fluxcd.io/ssa": "IfNotPresent"]),
        ] {
            #expect(ObjectManagers(of: live).owners(of: ["/spec/replicas"], in: live) == [])
        }
    }

    @Test(
        "only the earlier value counts as a revert",
        arguments: [(1, 2, nil), (2, 3, Reversal.Reason.reverted), (1, 3, .overwritten)])
    func reversal(from: Int, to: Int, expected: Reversal.Reason?) throws {
        let live = try object("helm", "Apply")
        var change = PlannedChange()
        change.differences = [FieldDifference(path: "/spec/replicas", from: from.json, to: to.json)]
        change.owners = ObjectManagers(of: live).owners(of: ["/spec/replicas"], in: live)
        #expect(Reversal(of: change, live: live, hasEarlierValues: false)?.reason == expected)
    }

    @Test("what the controller has taken back at the end of a lease was not overwritten by others")
    func endIsNoReversal() throws {
        var change = PlannedChange()
        change.differences = [FieldDifference(path: "/spec/replicas", from: 1, to: 3)]
        let planned = try object("kubectl", "Apply")
        change.owners = ObjectManagers(of: planned).owners(of: ["/spec/replicas"], in: planned)
        for (manager, expected) in [("interlock", nil), ("kubectl-scale", Reversal.Reason.overwritten)] {
            #expect(
                Reversal(of: change, live: try object(manager, "Update"), hasEarlierValues: false)?.reason == expected)
        }
    }

    @Test("a signature from before a restore does not count, even without a record of its use")
    func signatureAfterRestore() throws {
        let time = Timestamp(seconds: 1_800_000_000)
        let statement = try PlanStatement(
            answer: .approve, digest: ContentDigest.sha256("plan"), principal: "alice", justification: "",
            task: PlanStatement.manifest,
            time: time, expires: time + .seconds(600))
        #expect(UsedSignatures(entries: [:], since: time).check(statement, on: "u") == .allowed)
        #expect(UsedSignatures(entries: [:], since: time + .seconds(1)).check(statement, on: "u") != .allowed)
    }
}
