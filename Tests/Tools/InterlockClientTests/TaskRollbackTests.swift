import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockReports

@Suite("interlock rollback")
struct TaskRollbackTests {
    private func pool(_ edit: (inout GPUNodePoolSpec) -> Void) -> GPUNodePool {
        var spec = GPUNodePoolSpec()
        (spec.gpuClass, spec.floor, spec.region) = ("h100", 2, "eu")
        edit(&spec)
        return GPUNodePool(metadata: ObjectMeta(name: "p", namespace: "shop", uid: "u1"), spec: spec)
    }

    private func digest(_ pool: GPUNodePool) -> String { ContentDigest.sha256(pool.spec.json) }

    /// Of a task that set 6 nodes and a ceiling where there was neither.
    private func action(_ live: GPUNodePool?, creates: Bool = false) throws -> TaskRollback.Action {
        var target = AdmittedTarget()
        (target.change, target.name, target.uid) = ("scale", "p", creates ? nil : "u1")
        target.after = digest(pool { ($0.replicas, $0.ceiling) = (6, 9) })
        if !creates { target.earlier = EarlierValues(spec: ["ceiling": 4], digest: digest(pool { $0.ceiling = 4 })) }
        return try TaskRollback(target, GPUNodePool.kind, changed: ["replicas": 6, "ceiling": 9], live: live?.json)
            .action
    }

    @Test("fields get their earlier values, and those without one are removed")
    func restores() throws {
        #expect(try action(pool { ($0.replicas, $0.ceiling) = (6, 9) }) == .restore(["replicas": .null, "ceiling": 4]))
        #expect(try action(pool { $0.ceiling = 4 }) == .none)
    }

    @Test("a Service is restored whether or not the stored digests include its node port", arguments: [true, false])
    func nodePorts(areIncluded: Bool) throws {
        func spec(_ targetPort: JSONValue, nodePort: JSONValue = .null) -> JSONValue {
            [
                "ports": [
                    JSONValue.object([:]).merging(patch: ["port": 80, "targetPort": targetPort, "nodePort": nodePort])
                ]
            ]
        }
        func digest(_ port: JSONValue) -> String {
            ContentDigest.sha256(spec(port, nodePort: areIncluded ? 30080 : .null))
        }
        let earlier = try #require(spec(8080, nodePort: 30080).objectValue)
        var target = AdmittedTarget()
        (target.kind, target.name, target.uid, target.spec) = (.service, "web", "u1", spec(9090).objectValue)
        (target.after, target.earlier) = (digest(9090), EarlierValues(spec: earlier, digest: digest(8080)))
        func action(_ port: JSONValue) throws -> TaskRollback.Action {
            let kind = ResourceKind(group: "", version: "v1", kind: "Service", plural: "services")
            let live: JSONValue = ["metadata": ["name": "web", "uid": "u1"], "spec": spec(port, nodePort: 30080)]
            return try TaskRollback(target, kind, changed: target.spec ?? [:], live: live).action
        }
        #expect(try action(9090) == .restore(earlier))
        #expect(try action(8080) == .none)
        #expect(try action(7070) == .keep("has since been changed"))
    }

    @Test("the command that is named after a rollback knows the kind")
    func followUp() throws {
        var target = AdmittedTarget()
        target.name = "p"
        func command(_ kind: ResourceKind) throws -> String? {
            try TaskRollback(target, kind, changed: [:], live: pool { _ in }.json).followUp(in: "shop")
        }
        let sets = ResourceKind(group: "apps", version: "v1", kind: "StatefulSet", plural: "statefulsets")
        #expect(try command(sets) == "kubectl get statefulsets.apps/p -n shop")
        #expect(try command(GPUNodePool.kind)?.hasSuffix(" why pool/p -n shop") == true)
    }

    @Test("approvers see the checks of a task, and what a failure does")
    func report() {
        var spec = AgentTaskSpec()
        let lines = { (spec: AgentTaskSpec) in
            WhyReport(terminal: Terminal(isColoured: false, isInteractive: false) { _ in })
                .origin(of: GuardedObject(AgentTask(metadata: ObjectMeta(name: "t", namespace: "n"), spec: spec)))
                .filter { $0.hasPrefix("  after") }
        }
        #expect(lines(spec) == [])
        spec.onFailure = .rollback
        #expect(lines(spec) == ["  after     a failure rolls the changes back"])
        var check = Verification()
        check.name = "p95"
        (spec.verify, spec.onFailure) = ([check], .hold)
        #expect(lines(spec) == ["  after     checks p95; a failure keeps the changes"])
    }

    @Test("what somebody changed since stays, and what the task created is deleted")
    func others() throws {
        #expect(try action(pool { ($0.replicas, $0.ceiling) = (7, 9) }) == .keep("has since been changed"))
        #expect(try action(nil) == .keep("has since been deleted"))
        var another = pool { ($0.replicas, $0.ceiling) = (6, 9) }
        another.metadata.uid = "u2"
        #expect(try action(another) == .keep("was deleted and recreated"))
        #expect(try action(pool { ($0.replicas, $0.ceiling) = (6, 9) }, creates: true) == .delete)
        #expect(try action(nil, creates: true) == .none)
    }
}
