import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore

/// A user whose writes the API server accepts.
struct Person: Sendable, Hashable {
    let name: String
    /// Nil for users that the server knows.
    var groups: [String]?

    static let alice = Person(name: "alice")
    static let bob = Person(name: "bob")
    static let carol = Person(name: "carol")
    /// An editor who adds signed statements of others.
    static let erin = Person(name: "erin", groups: ["staff"])
    /// Has a role that allows approvals, but is in no group of the policy.
    static let dave = Person(name: "dave", groups: ["staff"])
    /// Has a role that allows break-glass.
    static let frank = Person(name: "frank", groups: ["on-call"])
    static let admin = Person(name: "root", groups: ["system:masters"])
    /// The requester of all tasks with a token that lacks the agents' group.
    static let agentAsPerson = Person(name: "agent-bot", groups: ["platform-approvers"])
}

/// The environment of an attack: a change that waits for approval, and a controller whose clock can be advanced.
struct AttackFixture: Sendable {
    /// The change that waits for approval.
    struct Plan: Sendable {
        let kind: ResourceKind
        let key: ObjectKey
        let uid: String
        let digest: String
    }

    let place: ControllerSandbox
    let clock: LeapingClock
    let attack: ControllerAttack
    let plan: Plan

    var sandbox: Sandbox { place.sandbox }
    /// The short digest for approvals.
    var digest: String { String(plan.digest.split(separator: ":").last?.prefix(12) ?? "") }

    // MARK: What people do

    /// Writes an approval with the user's own name.
    func say(_ text: String, as person: Person, on key: ObjectKey? = nil) async throws {
        let name = ApproverName.annotationKey(for: person.name) ?? ""
        try await annotate([InterlockKey.approvalPrefix + name: .string(text)], as: person, on: key)
    }

    func approve(as person: Person, because justification: String = "looks right") async throws {
        try await say("approve \(digest) \(justification)", as: person)
    }

    func annotate(_ annotations: JSONObject, as person: Person, on key: ObjectKey? = nil) async throws {
        try await write(["metadata": ["annotations": .object(annotations)]], as: person, on: key)
    }

    /// Merges a patch into the waiting object.
    func write(_ patch: JSONValue, as person: Person, on key: ObjectKey? = nil) async throws {
        let key = key ?? plan.key
        try await withClient(of: person) { client in
            _ = try await client.mergePatch(plan.kind, namespace: key.namespace, name: key.name, patch: patch)
        }
    }

    func withClient(of person: Person, _ body: (APIClient) async throws -> Void) async throws {
        guard let groups = person.groups else { return try await body(try sandbox.server.person(person.name)) }
        let client = sandbox.server.client(as: person.name, groups: groups)
        let result: Result<Void, any Error>
        do {
            result = .success(try await body(client))
        } catch {
            result = .failure(error)
        }
        await client.shutdown()
        try result.get()
    }

    /// Gives a user a role in the namespace, and waits until it is in force.
    func bind(_ role: String, to person: Person) async throws {
        try await sandbox.bind(role, toUser: person.name)
        let verb = ["interlock-approver": "approve", "interlock-breakglass": "breakglass"][role] ?? "update"
        try await expectRight(verb, of: person, isThere: true)
    }

    /// Removes the role again.
    func unbind(_ role: String, from person: Person) async throws {
        try await sandbox.client.delete(.roleBinding, namespace: sandbox.namespace, name: "\(role)-\(person.name)")
        let verb = role == "interlock-approver" ? "approve" : "breakglass"
        try await expectRight(verb, of: person, isThere: false)
    }

    private func expectRight(_ verb: String, of person: Person, isThere: Bool) async throws {
        guard sandbox.server.capabilities.evaluatesRBAC else { return }
        try await eventually("the right of \(person.name) to \(verb)") {
            try await sandbox.server.isAllowed(
                person.name, groups: person.groups ?? [], verb, plan.kind, namespace: sandbox.namespace) == isThere
        }
    }

    // MARK: Signatures

    /// A valid statement of alice about the waiting plan. It expires after an hour.
    func statement(_ change: (inout HandmadeStatement) -> Void = { _ in }) -> HandmadeStatement {
        var statement = HandmadeStatement(
            digest: plan.digest, uid: plan.uid, time: clock.time + .seconds(-1), expires: clock.time + .seconds(3_600))
        change(&statement)
        return statement
    }

    /// An editor adds signed statements of others to the waiting object.
    func carry(_ values: String...) async throws {
        try await bind("interlock-editor", to: .erin)
        for (index, value) in values.enumerated() {
            try await annotate([InterlockKey.signaturePrefix + "letter-\(index)": .string(value)], as: .erin)
        }
    }

    /// The ConfigMap with signers for the policies. It is deleted at the end.
    static let signersName = "contract-approvers"

    func writeSigners(_ text: String, in namespace: String = "interlock-system") async throws {
        try await sandbox.server.applyManifest([
            "apiVersion": "v1", "kind": "ConfigMap",
            "metadata": [
                "name": .string(Self.signersName), "namespace": .string(namespace),
                "labels": .object([InterlockKey.allowedSigners: "true"]),
            ],
            "data": ["allowed_signers": .string(text)],
        ])
    }

    // MARK: What is changed meanwhile

    /// Edits the policy of this attack.
    func editPolicy(_ change: (inout GuardPolicySpec) -> Void) async throws {
        try await place.policy { spec in
            attack.policy(&spec)
            change(&spec)
        }
    }

    /// The requester edits the task.
    func editTask(replicas: Int) async throws {
        _ = try await sandbox.server.requester.jsonPatch(
            AgentTask.kind, namespace: plan.key.namespace, name: plan.key.name,
            patch: [["op": "replace", "path": "/spec/changes/0/spec/replicas", "value": .integer(Int64(replicas))]])
    }

    /// Advances the controller's clock, and lets it check the waiting object again.
    func pass(_ duration: Duration) async throws {
        try await clock.leap(by: duration)
        try await touch()
    }

    /// Makes the controller check the waiting object.
    func touch() async throws {
        try await write(["metadata": ["labels": ["touched": "\(sandbox.server.nextSuffix())"]]], as: .admin)
    }

    /// The admission policies under which the controller last checked the waiting object.
    var proof: String? {
        get async throws {
            let json = try await sandbox.client.get(plan.kind, namespace: plan.key.namespace, name: plan.key.name)
            return json[path: "status", "approvals", "proof", "policies"]?.stringValue
        }
    }

    /// The digest of the current plan.
    var digestNow: String {
        get async throws {
            let json = try await sandbox.client.get(plan.kind, namespace: plan.key.namespace, name: plan.key.name)
            return AttackOutcome(json)?.digest ?? ""
        }
    }

    // MARK: Waiting

    /// Waits until an approval counts, so that the next step comes after it.
    func expectCounted(_ count: Int = 1) async throws {
        try await expect("have \(count) approvals that count") { $0.given.count(where: \.counts) == count }
    }

    /// Waits until the digest of the plan has changed.
    func expectNewPlan() async throws {
        try await expect("wait with another plan") { $0.digest != plan.digest && $0.state == "AwaitingApproval" }
    }

    func expect(_ what: String, _ isMet: @escaping @Sendable (AttackOutcome) -> Bool) async throws {
        _ = try await place.cluster.expectObject(plan.kind, plan.key, to: what) { json in
            guard let outcome = json.flatMap({ AttackOutcome($0) }) else { return false }
            return outcome.isCurrent && isMet(outcome)
        }
    }
}

extension AttackFixture {
    /// Waits until another small task has succeeded. By then the controller has processed all earlier changes.
    func expectOthersGoOn() async throws {
        let key = try await place.submit([.scale("bystander", to: 3)], as: "bystander")
        try await place.cluster.expectPhase(.succeeded, of: key)
    }
}
