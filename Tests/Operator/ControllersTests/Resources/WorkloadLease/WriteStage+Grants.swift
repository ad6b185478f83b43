import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import Controllers

extension WriteStage {
    static let job = ResourceKind(group: "batch", version: "v1", kind: "Job", plural: "jobs")

    /// A policy under which every write outside of a grant needs an approval.
    @Sendable static func asksAlways(_ spec: inout GuardPolicySpec) {
        spec.match.kinds += [.job, .pod]
        spec.approvals = [.make(quorum: 1, when: "true")]
    }

    /// Requests a grant, and approves it.
    @discardableResult
    func grant(_ terms: Grant, as name: String = "sweep") async throws -> ObjectKey {
        let task = try await scenario.submit([], as: name) {
            $0.spec.grant = terms
            $0.metadata.annotations[InterlockKey.requestedBy] = "agent-bot"
        }
        let planned = try await cluster.expectPhase(.awaitingApproval, of: task)
        try await scenario.approve(task, by: "alice", digest: try #require(planned.status.plan?.digest))
        try await cluster.expect(AgentTask.self, task, to: "have its grant") { $0.status.grant != nil }
        return task
    }

    /// - Parameter pod: merged into the spec of the pod.
    /// - Parameter container: merged into its only container.
    static func work(
        _ kind: ResourceKind, _ name: String, gpus: Int = 1, pod: JSONValue = [:], container: JSONValue = [:]
    ) -> JSONValue {
        var object = workload(name, replicas: 1)
        let plain: JSONValue = [
            "name": "main", "image": "model:1", "resources": ["limits": ["nvidia.com/gpu": .string("\(gpus)")]],
        ]
        var template = (object[path: "spec", "template"] ?? [:]).merging(patch: [
            "spec": pod.merging(patch: ["containers": [plain.merging(patch: container)]])
        ])
        if kind != deployment { template["spec"]?["restartPolicy"] = "Never" }
        (object["apiVersion"], object["kind"]) = (.string(kind.apiVersion), .string(kind.kind))
        object["spec"]?["template"] = template
        if kind == job { object["spec"] = ["template": template] }
        if kind == .pod { object["spec"] = template["spec"] }
        return object
    }

    /// The webhook must see the UID that the object keeps, so the object is stored first, and removed if it is refused.
    @discardableResult
    func create(_ object: JSONValue, _ kind: ResourceKind) async throws -> WriteAnswer {
        let name = try #require(object[path: "metadata", "name"]?.stringValue)
        _ = try await cluster.access.apply(reference(name, kind), object, as: "kubectl", mode: ApplyMode())
        var stored = try #require(try await cluster.access.get(reference(name, kind)))
        stored["metadata"]?["resourceVersion"] = nil
        let answer = try await ask("CREATE", about: name, kind, ["object": stored])
        if answer.refusal != nil { try await remove(name, kind) }
        return answer
    }

    /// Asks about a creation without storing the object, which would make the task for its approval outdated.
    func request(creating object: JSONValue, _ kind: ResourceKind) async throws -> WriteAnswer {
        let name = try #require(object[path: "metadata", "name"]?.stringValue)
        var defaulted = try await cluster.access.apply(
            reference(name, kind), object, as: "kubectl", mode: ApplyMode(isDryRun: true))
        defaulted["metadata"]?["resourceVersion"] = nil
        return try await ask("CREATE", about: name, kind, ["object": defaulted])
    }

    /// - Returns: whether the agent may delete it.
    @discardableResult
    func delete(_ name: String, _ kind: ResourceKind) async throws -> Bool {
        let old = try #require(try await cluster.access.get(reference(name, kind)))
        guard try await ask("DELETE", about: name, kind, ["oldObject": old]).refusal == nil else { return false }
        try await remove(name, kind)
        return true
    }

    private func remove(_ name: String, _ kind: ResourceKind) async throws {
        let uid = try #require(
            try await cluster.access.get(reference(name, kind))?[path: "metadata", "uid"]?.stringValue)
        _ = try await cluster.access.delete(reference(name, kind), uid: uid, resourceVersion: nil)
    }

    /// Lets time pass in steps, so that each notice and each end is seen at its time.
    func pass(minutes: Int, step: Int = 5) async throws {
        for _ in stride(from: 0, to: minutes, by: step) {
            try await leases.clock.advance(by: .seconds(60 * step))
            try await ControllerCaches.catchUp()
        }
    }

    /// Lets the time pass until some leases have their notice, and then 30 minutes more. The clock can outrun the controller, and
    /// a late notice moves the end.
    func passEnd(of names: [String], noticedAfter minutes: Int = 55) async throws {
        try await pass(minutes: minutes)
        for name in names { try await expectLease(of: name, to: "is announced") { $0.noticeAt != nil } }
        try await pass(minutes: 30)
    }

    func expectSpec(of name: String, _ kind: ResourceKind = deployment, _ field: String, _ value: JSONValue)
        async throws
    {
        _ = try await cluster.expectObject(kind, key(name), to: "have \(field) \(value.text())") {
            $0?[path: "spec", field] == value
        }
    }

    func spec(of name: String, _ kind: ResourceKind = deployment) async throws -> JSONValue? {
        try await cluster.access.get(reference(name, kind))?["spec"]
    }

    @discardableResult
    func expectLease(of name: String, to what: String, _ isMet: @escaping @Sendable (WorkloadLease) -> Bool)
        async throws -> SpendLedger
    {
        try await cluster.expect(
            SpendLedger.self, ObjectKey(name: "interlock-workloads"), to: "have a lease of \(name) that \(what)"
        ) {
            $0.status.leases.contains { $0.name == name && isMet($0) }
        }
    }
}
