import ArgumentParser
import DevCluster
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures
@testable import interlock

/// The commands against an API server in this process, with tasks that wait as if a controller had planned them.
@Suite("Approving, with an API server")
struct ApprovingLiveTests {
    struct People: Sendable {
        var admin: ClusterSession
        var alice: ClusterSession
        var agent: ClusterSession
        var server: DevCluster
    }

    private func withCluster(_ body: (People) async throws -> Void) async throws {
        let server = DevCluster()
        let endpoint = try await server.start()
        let clients = ["admin", "alice", "agent-bot"].map { TestCluster.client(of: endpoint, as: $0) }
        let sessions = clients.map { ClusterSession(client: $0, namespace: "shop") }
        let result: Swift.Result<Void, any Error>
        do {
            let cluster = TestCluster(admin: .init(clients[0]))
            try await cluster.installDefinitions()
            try await cluster.createNamespace("shop")
            try await cluster.apply(GuardPolicy.make("gpu-guard") { $0.approvals = [.make("gpu-class")] })
            try await Self.letApproversApprove(clients[0])
            result = .success(
                try await body(People(admin: sessions[0], alice: sessions[1], agent: sessions[2], server: server)))
        } catch {
            result = .failure(error)
        }
        for client in clients { await client.shutdown() }
        await server.shutdown()
        try result.get()
    }

    /// The shipped role, for the group that alice is in.
    private static func letApproversApprove(_ admin: APIClient) async throws {
        let session = ClusterSession(client: admin, namespace: "shop")
        let role = try #require(
            try Manifests.all().first {
                $0[path: "metadata", "name"] == "interlock-approver" && $0["kind"] == "ClusterRole"
            })
        try await session.apply(role)
        try await session.apply([
            "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
            "metadata": ["name": "approvers"],
            "roleRef": [
                "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "interlock-approver",
            ],
            "subjects": [
                ["apiGroup": "rbac.authorization.k8s.io", "kind": "Group", "name": "platform-approvers"]
            ],
        ])
    }

    /// Writes a task with a status.
    @discardableResult
    private func submit(
        _ name: String, to people: People, _ change: (inout AgentTask) -> Void = { _ in }
    ) async throws -> GuardedReference {
        let task = ApprovingFixture.task(name, change)
        var manifest = task.json
        manifest["status"] = nil
        manifest["metadata"] = [
            "name": .string(name), "namespace": "shop", "annotations": task.metadata.annotations.json,
        ]
        _ = try await people.admin.client.create(AgentTask.kind, namespace: "shop", object: manifest)
        try await set(["status": task.status.json], of: name, people)
        return GuardedReference(kind: AgentTask.kind, name: name)
    }

    private func set(_ patch: JSONValue, of name: String, _ people: People) async throws {
        _ = try await people.admin.client.mergePatch(
            AgentTask.kind, namespace: "shop", name: name, patch: patch, subresource: "status")
    }

    private func annotations(_ name: String, _ people: People) async throws -> [String: String] {
        let json = try await people.admin.client.get(AgentTask.kind, namespace: "shop", name: name)
        return try AgentTask(json: json).metadata.annotations
    }

    /// The message of the error with which `body` fails.
    private func message(_ body: () async throws -> Void) async -> String {
        do {
            try await body()
            return "nothing failed"
        } catch let error as ClientError {
            return error.message
        } catch {
            return "\(error)"
        }
    }

    @Test("an approval is under the user's own key with the whole digest, and counts for a rule")
    func approve() async throws {
        try await withCluster { people in
            let task = try await submit("x", to: people)
            let given = try await people.alice.answer(
                .approve, to: task, digest: "3f2a9c013f2a", justification: "INC-4211")
            #expect(given.outdatedMessage == nil)
            #expect(given.draft.eligibility == .counts(["gpu-guard/gpu-class"]))
            let digits = ApprovingFixture.digest.dropFirst("sha256:".count)
            #expect(
                try await annotations("x", people)["approvals.interlock.dev/alice"] == "approve \(digits) INC-4211")
        }
    }

    @Test("without the RBAC verb nothing is written, and the message contains the command that grants it")
    func notAllowed() async throws {
        try await withCluster { people in
            let task = try await submit("x", to: people)
            let message = await message {
                try await people.agent.answer(.approve, to: task, digest: nil, justification: "please")
            }
            #expect(message.contains("agent-bot may not approve agenttasks.interlock.dev in namespace shop"))
            #expect(message.contains("--clusterrole=interlock-approver --user='agent-bot'"))
            #expect(try await annotations("x", people).keys.allSatisfy { !$0.hasPrefix("approvals.") })
        }
    }

    @Test("a plan that is another one than was named is not approved")
    func otherDigest() async throws {
        try await withCluster { people in
            let task = try await submit("x", to: people)
            let message = await message {
                try await people.alice.answer(.approve, to: task, digest: "77aa00bb77aa", justification: "yes")
            }
            #expect(message.contains("is 3f2a9c013f2a now, not 77aa00bb77aa"))
            #expect(message.contains("interlock why task/x -n shop"))
            #expect(try await annotations("x", people)["approvals.interlock.dev/alice"] == nil)
        }
    }

    @Test("if the plan changes before the answer is written, the message says so, and the answer has the old digest")
    func moves() async throws {
        try await withCluster { people in
            let task = try await submit("x", to: people)
            let draft = try await people.alice.draft(
                AnswerRequest(verb: .approve, object: task, justification: "yes", digest: nil))
            try await set(["status": ["plan": ["digest": .string(ApprovingFixture.otherDigest)]]], of: "x", people)
            let given = try await people.alice.write(draft)
            #expect(given.outdatedMessage?.contains("changed before your decision was written") == true)
            let text = try await annotations("x", people)["approvals.interlock.dev/alice"] ?? ""
            #expect(text.contains(ApprovingFixture.digest.dropFirst("sha256:".count)))
        }
    }

    @Test("an emergency approval is reviewed with the digest of its record, by another approver")
    func review() async throws {
        try await withCluster { people in
            let task = try await submit("x", to: people) {
                $0.status.phase = .succeeded
                $0.status.plan = nil
                $0.status.breakGlass = [ApprovingFixture.emergency(by: "bob")]
            }
            let given = try await people.alice.answer(.approve, to: task, digest: nil, justification: "was right")
            #expect(given.outdatedMessage == nil && given.draft.isReview)
            #expect(given.draft.eligibility == .counts(["gpu-guard, as its review"]))
            let text = try await annotations("x", people)["approvals.interlock.dev/alice"] ?? ""
            #expect(text.contains(ApprovingFixture.otherDigest.dropFirst("sha256:".count)))
            #expect(
                ApproverEligibility.of(ApprovingFixture.alice, reviewing: ApprovingFixture.emergency(by: "alice"))
                    == .no("you gave the break-glass approval, so another approver must review it"))
        }
    }

    @Test("the message about a missing object names it")
    func absent() async throws {
        try await withCluster { people in
            let none = GuardedReference(kind: AgentTask.kind, name: "none")
            let message = await message {
                try await people.alice.answer(.approve, to: none, digest: nil, justification: "yes")
            }
            #expect(message.contains("there is no AgentTask shop/none;"), "\(message)")
        }
    }

    @Test("a name alone finds a pool, and a wrong name or namespace gets a suggestion")
    func locating() async throws {
        try await withCluster { people in
            try await submit("triple-h100", to: people)
            try await TestCluster(admin: .init(people.admin.client)).apply(
                GPUNodePool.make("h100", in: "shop", floor: 2))
            #expect(try await people.alice.locate(.guarded("h100")).reference.kind == GPUNodePool.kind)
            let elsewhere = people.alice.inNamespace("default")
            #expect(try await elsewhere.locateEverywhere(.guarded("triple-h100")).session.namespace == "shop")
            for (session, text, advice) in [
                (people.alice, "triple-h10", "triple-h100"), (people.alice, "task/h100", "pool/h100"),
                (elsewhere, "triple-h100", "task/shop/triple-h100"),
            ] {
                let message = await message { _ = try await session.locate(.guarded(text)) }
                #expect(message.hasSuffix("; did you mean \(advice)?"), "\(message)")
            }
        }
    }

    @Test("history lists counted decisions with escaped text, and says what it cannot know")
    func history() async throws {
        try await withCluster { people in
            try await submit("more", to: people) {
                $0.status.approvals?.given = [
                    ApprovingFixture.approval(by: "alice") { $0.justification = "ok\n\u{1B}[2Jforged" },
                    ApprovingFixture.approval(by: "eve", counts: false),
                ]
            }
            func output(_ words: String...) async throws -> String {
                let output = RecordedOutput()
                try await HistoryCommand.parse(["--since", "2026-01-01"] + words).show(
                    people.admin, on: output.terminal)
                return output.text
            }
            for text in [try await output(), try await output("-o", "wide")] {
                #expect(text.contains("2026-01-01 11:50  Approved  alice  more    AwaitingApproval"), "\(text)")
                #expect(!text.contains("eve ") && !text.contains("\u{1B}") && !text.contains("ok\n"))
                #expect(text.contains("deleted tasks") && text.contains("interlock journal show"))
            }
            #expect(try await output("--by", "alic").contains("There are decisions by alice."))
            let document = try JSONValue(parsing: try await output("-A", "-o", "json"))
            #expect(document["items"]?.arrayValue?.compactMap { $0["by"] } == ["alice"] && document["note"] != nil)
            func forbid(_ plural: String) throws {
                let refusal = Status(code: 403, reason: "Forbidden", message: "\(plural) is forbidden")
                try people.server.inject(Fault(plural: plural, effect: .answer(refusal), count: .max))
            }
            try forbid("agenttasks")
            let partial = try JSONValue(parsing: try await output("-o", "json"))
            #expect(partial["unreadable"]?.arrayValue?.compactMap { $0["kind"] } == ["AgentTask"])
            for plural in ["gpunodepools", "agentconfigs"] { try forbid(plural) }
            await #expect(throws: ClientError.self) { try await output() }
        }
    }

    @Test("a stalled task is listed, in JSON apart from the approvals")
    func others() async throws {
        try await withCluster { people in
            try await submit("stuck", to: people) { $0.status.phase = .stalled }
            let (text, json) = (RecordedOutput(), RecordedOutput())
            #expect(try await PendingCommand.parse([]).show(people.alice, text.terminal) == 0)
            #expect(text.text.contains("stuck\n  Stalled: "), "\(text.text)")
            _ = try await PendingCommand.parse(["-o", "json"]).show(people.alice, json.terminal)
            let document = try JSONValue(parsing: json.text)
            #expect(document["items"] == [] && document["others"]?[0]?["attention"]?["reason"] == "Stalled")
        }
    }

    @Test("the overview counts what waits, and shows what may not be read as unknown")
    func overview() async throws {
        try await withCluster { people in
            try await submit("x", to: people)
            var overview = try await people.alice.overview(now: ApprovingFixture.now)
            func lines() -> [String] { OverviewReport(overview, on: RecordedOutput().terminal).lines }
            #expect(
                lines().contains("  waiting     1 approval") && lines().contains("  halts       none"), "\(lines())")
            #expect(lines().contains { $0.hasPrefix("  admission   DOWN") }, "\(lines())")
            #expect(lines().contains { $0.hasPrefix("  month       unknown") }, "\(lines())")
            let refusal = ClientError(.forbidden, "no")
            (overview.policies, overview.objects[.task]) = (.failure(refusal), .failure(refusal))
            for label in ["halts", "waiting", "running", "budgets"] {
                #expect(lines().contains { $0.hasPrefix("  \(label)") && $0.contains("unknown") }, "\(label)")
            }
            let document = OverviewDocument.of(overview).json
            #expect(document["running"] == nil && document["halts"] == nil && document["unreadable"]?["tasks"] == "no")
        }
    }

    @Test("the overview counts a task as held by its status, in any phase")
    func held() async throws {
        try await withCluster { people in
            try await submit("new", to: people) { $0.status.phase = .planning }
            try await submit("working", to: people) { $0.status.phase = .applying }
            try await submit("halted", to: people) {
                $0.status.phase = .applying
                $0.status.held = true
            }
            let overview = try await people.alice.overview(now: ApprovingFixture.now)
            #expect(overview.held.map(\.key.name) == ["halted"])
            #expect(overview.running.map(\.key.name) == ["working"])
        }
    }

    @Test("a lease that nobody renews is a warning; one that nobody ever held is not, as without an election")
    func health() async throws {
        try await withCluster { people in
            try await TestCluster(admin: .init(people.admin.client)).createNamespace("interlock-system")
            func state(_ spec: JSONValue) async throws -> DoctorFinding.State? {
                try await people.admin.apply([
                    "apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "spec": spec,
                    "metadata": ["name": "interlock-controller", "namespace": "interlock-system"],
                ])
                return try await people.admin.health(now: ApprovingFixture.now).first?.state
            }
            #expect(try await state([:]) == .unknown)
            #expect(try await state(["holderIdentity": "a", "renewTime": "2026-01-01T11:59:50.000000Z"]) == .ok)
            #expect(try await state(["holderIdentity": "a", "renewTime": "2026-01-01T11:00:00.000000Z"]) == .problem)
            #expect(try await people.admin.healthWarnings().first?.contains("has not renewed its lease") == true)
        }
    }

    @Test("a list has the waiting objects, and those for the caller")
    func pending() async throws {
        try await withCluster { people in
            try await submit("mine", to: people)
            try await submit("own", to: people) { $0.metadata.annotations["interlock.dev/requested-by"] = "alice" }
            try await submit("done", to: people) { $0.status.phase = .succeeded }
            try await submit("planning", to: people) { $0.status.phase = .planning }
            let output = RecordedOutput()
            var command = try PendingCommand.parse([])
            #expect(try await command.show(people.alice, output.terminal, now: ApprovingFixture.now) == 2)
            #expect(output.text.contains("own"))
            #expect(
                output.text.contains("2 changes are pending approval; they add up to 786.56 USD per hour."),
                "\(output.text)")
            #expect(
                output.text.contains(
                    "1 task is waiting for something other than approval; kubectl get agenttasks -n shop -o wide"))
            command = try PendingCommand.parse(["--mine", "-o", "json"])
            let mine = RecordedOutput()
            #expect(try await command.show(people.alice, mine.terminal) == 1)
            let document = try JSONValue(parsing: mine.text)
            #expect(document["items"]?[0]?["name"] == "mine")
            #expect(document["items"]?[0]?["you"]?["wouldCount"] == true)
            command = try PendingCommand.parse(["--mine"])
            let none = RecordedOutput()
            #expect(try await command.show(people.agent, none.terminal) == 0)
            #expect(none.text.hasPrefix("Nothing is pending your approval in namespace shop; interlock pending -A"))
        }
    }

    @Test("a watched list shows new objects, and those that no longer wait", .timeLimit(.minutes(10)))
    func watch() async throws {
        try await withCluster { people in
            try await submit("first", to: people)
            let output = RecordedOutput()
            let (writes, continuation) = AsyncStream.makeStream(of: Void.self)
            let terminal = Terminal(isColoured: false, isInteractive: false) { text in
                output.take(text)
                continuation.yield()
            }
            let command = try PendingCommand.parse(["-w"])
            let alice = people.alice
            let following = Task { try await command.follow(alice, terminal) }
            defer { following.cancel() }
            var written = writes.makeAsyncIterator()
            func wait(for text: String) async { while !output.text.contains(text) { await written.next() } }
            await wait(for: "first")
            try await submit("second", to: people)
            await wait(for: "second")
            try await set(["status": ["phase": "Succeeded"]], of: "first", people)
            await wait(for: "AgentTask shop/first is no longer pending")
            let ended = output.text.split(separator: "\n").filter { $0.contains("is no longer pending") }
            #expect(ended.count == 1, "the second task still waits")
        }
    }

    @Test("halt without a name creates a policy that matches everything, and resume ends the halt")
    func halt() async throws {
        try await withCluster { people in
            let situation = try await people.admin.haltSituation(nil)
            #expect(situation.policy == nil)
            let halted = try await people.admin.setHalt(true, situation, name: nil, reason: "agents fight")
            #expect(halted.isHalted && halted.scope == "everything" && halted.by == "admin")
            let states = try await people.admin.haltStates().map { "\($0.policy) \($0.isHalted)" }
            #expect(states.sorted() == ["gpu-guard false", "interlock-halt true"])
            let again = try await people.admin.haltSituation(nil)
            #expect(again.policy != nil)
            let resumed = try await people.admin.setHalt(false, again, name: nil, reason: nil)
            #expect(!resumed.isHalted && resumed.reason == nil && resumed.by == nil)
        }
    }

    @Test("a halt counts the running tasks of one page, and gives no number for more")
    func haltInFlood() async throws {
        try await withCluster { people in
            try await submit("running", to: people) { $0.status.phase = .applying }
            var task = ApprovingFixture.task("more").json
            task["status"] = nil
            for number in 1...ClusterSession.pageSize {
                if number == ClusterSession.pageSize {
                    #expect(try await people.admin.haltSituation(nil).applying == 1)
                }
                task["metadata"] = ["name": .string("more-\(number)")]
                _ = try await people.admin.client.create(AgentTask.kind, namespace: "shop", object: task)
            }
            let situation = try await people.admin.haltSituation(nil)
            #expect(situation.applying == nil)
            #expect(try await people.admin.setHalt(true, situation, name: nil, reason: "a flood").isHalted)
        }
    }

    @Test("resume succeeds after a write that leaves the halt as it was shown")
    func resumeAfterOtherWrite() async throws {
        try await withCluster { people in
            let admin = people.admin
            _ = try await admin.setHalt(
                true, try await admin.haltSituation("gpu-guard"), name: "gpu-guard", reason: nil)
            let shown = try await admin.haltSituation("gpu-guard")
            _ = try await admin.client.mergePatch(
                GuardPolicy.kind, name: "gpu-guard", patch: ["metadata": ["labels": ["seen": "yes"]]])
            #expect(try await !admin.setHalt(false, shown, name: "gpu-guard", reason: nil).isHalted)
        }
    }

    @Test("resume fails if the policy has changed since it was shown, and halt does not")
    func resumeConflict() async throws {
        try await withCluster { people in
            let situation = try await people.admin.haltSituation("gpu-guard")
            _ = try await people.admin.setHalt(true, situation, name: "gpu-guard", reason: nil)
            let conflict = await message {
                _ = try await people.admin.setHalt(false, situation, name: "gpu-guard", reason: nil)
            }
            #expect(conflict.contains("has changed since it was shown"), "\(conflict)")
            let halted = try await people.admin.setHalt(true, situation, name: "gpu-guard", reason: "again")
            #expect(halted.isHalted && halted.reason == "again")
            let absent = await message { _ = try await people.admin.haltSituation("none") }
            #expect(absent.contains("there is no GuardPolicy none"), "\(absent)")
        }
    }
}
