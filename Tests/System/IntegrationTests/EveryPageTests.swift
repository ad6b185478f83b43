import ClusterAccess
import HTTPServer
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers
import Testing

@testable import Controllers
@testable import ControllersTests
@testable import InterlockClient
@testable import InterlockConsole

/// A controller plans and admits one task of each kind. Then it stops, and the test puts both stored statuses into each
/// phase. That includes combinations which no controller writes, and is quicker than provoking each phase.
@Suite("Every page of the console", .timeLimit(.minutes(10)))
struct EveryPageTests {
    enum Kind: CaseIterable {
        case poolChange, poolLease, poolDeletion, agentChange, objectChange, workloadLease, job, objective, grant
        case directUpdate, directCreation, directDeletion, directWriteWithGrant
    }

    @Test("opens with each kind of task in each phase")
    func opens() async throws {
        var tasks: [AgentTask] = []
        for kind in Kind.allCases {
            try await LeaseScenario.withServer { leases, _ in
                for var task in try await WriteStage.lead(leases, { try await Self.versions(of: kind, $0) }) {
                    task.metadata = ObjectMeta(
                        name: "\(kind)-\(tasks.count)".lowercased(), namespace: Scenario.namespace)
                    tasks.append(task)
                }
            }
        }
        try await LeaseScenario.withServer { leases, client in
            // This leaves the pool, the agent, the policy and the verdicts that the pages refer to.
            try await WriteStage.lead(leases) { _ = try await Self.versions(of: .directUpdate, $0) }
            for task in tasks { try await leases.cluster.apply(task) }
            let browser = try Browser(client)
            let start =
                ConsoleSection.allCases.map(\.path) + ["/search?q=direct"] + tasks.map { "/agenttask/\($0.key)" }
            #expect(try await browser.failures(from: start) == [], "without a status")
            for phase in TaskPhase.allCases {
                for task in tasks {
                    _ = try await leases.cluster.access.merge(
                        ResourceReference(kind: AgentTask.kind, key: task.key),
                        ["status": task.status.json.merging(patch: ["phase": phase.json])], into: .status)
                }
                #expect(try await browser.failures(from: start) == [], "in phase \(phase.rawValue)")
            }
        }
    }

    @Test("shows a task although its target's kind is no longer served")
    func removedKind() async throws {
        try await LeaseScenario.withServer { leases, client in
            var task = try await WriteStage.lead(leases) { try await Self.versions(of: .objectChange, $0) }[1]
            task.status.phase = .succeeded
            task.status.admission?.targets[0].apiVersion = "apps/v1beta1"
            _ = try await leases.cluster.access.merge(
                ResourceReference(kind: AgentTask.kind, key: task.key), ["status": task.status.json], into: .status)
            let page = try await Browser(client).open("/agenttask/\(task.key)")
            #expect(page.status == 200 && page.text.contains("does not serve Deployment in apps/v1beta1"))
        }
    }

    /// The task before and after its admission.
    private static func versions(of kind: Kind, _ stage: WriteStage) async throws -> [AgentTask] {
        try await stage.setUp()
        try await stage.policy {
            WriteStage.asksAlways(&$0)
            $0.match.kinds.append(.agentConfig)
        }
        try await request(kind, stage)
        if kind == .objective { return [try await stage.cluster.expectPhase(.planning, of: stage.key("task"))] }
        let waiting = try await stage.waitingTask()
        if kind == .directWriteWithGrant {
            try await stage.state("[for=1h gpus=2 budget=50]", on: waiting)
        } else {
            try await stage.scenario.approve(
                waiting.key, by: "alice", digest: try #require(waiting.status.plan?.digest))
        }
        var admitted = try await stage.cluster.expect(AgentTask.self, waiting.key, to: "be admitted") {
            $0.status.admission != nil
        }
        if kind == .directUpdate {
            try #require(try await stage.write(WriteStage.replicas(4)))
            admitted = try await stage.cluster.expectPhase(.succeeded, of: waiting.key)
        }
        return [waiting, admitted]
    }

    private static func request(_ kind: Kind, _ stage: WriteStage) async throws {
        func submit(_ changes: TaskChange..., edit: (inout AgentTaskSpec) -> Void = { _ in }) async throws {
            try await stage.scenario.submit(changes) {
                $0.metadata.annotations[InterlockKey.requestedBy] = "agent-bot"
                edit(&$0.spec)
            }
        }
        let job = WriteStage.work(WriteStage.job, "train")
        let scale = TaskChange.apply(WriteStage.deploymentKind, "chat", ["replicas": 4]) {
            $0.target = ChangeTarget(apiVersion: "apps/v1", kind: "Deployment", name: "chat")
        }
        switch kind {
        case .poolChange: try await submit(.scale("h100", to: 3))
        case .poolLease: try await submit(.scale("h100", to: 3)) { $0.lease = .hours(1) }
        case .poolDeletion: try await submit(.delete(.gpuNodePool, "h100"))
        case .agentChange:
            try await submit(
                .apply(
                    .agentConfig, "second", AgentConfig.make("second", in: stage.namespace).spec.json.objectValue ?? [:]
                ))
        case .objectChange: try await submit(scale)
        case .workloadLease: try await submit(scale) { $0.lease = .hours(1) }
        case .job: try await submit(.apply(.job, "train", job["spec"]?.objectValue ?? [:]) { $0.operation = .run })
        case .objective: try await submit()
        case .grant:
            try await submit { $0.grant = Grant(lasting: .hours(1), gpus: 4, budget: Money(millionths: 300_000_000)) }
        case .directUpdate: try await stage.write(WriteStage.replicas(4))
        case .directCreation, .directWriteWithGrant: _ = try await stage.request(creating: job, WriteStage.job)
        case .directDeletion: try await stage.delete("chat", WriteStage.deployment)
        }
    }
}

/// A browser that has signed in to a console.
private struct Browser {
    struct Page {
        let status: Int
        let text: String

        /// The paths of the other pages that it links to.
        var links: [String] {
            text.utf8.split(separator: UInt8(ascii: "<")).compactMap { tag in
                guard tag.starts(with: "a ".utf8) else { return nil }
                let path = tag.split(separator: UInt8(ascii: "\"")).first { $0.first == UInt8(ascii: "/") }
                return path.map { String(decoding: $0.prefix { !"?#".utf8.contains($0) }, as: UTF8.self) }
            }
        }
    }

    private let server: ConsoleServer
    private let headers: HTTPHeaderFields

    init(_ client: APIClient) throws {
        let access = ConsoleAccess(ClusterSession(client: client, namespace: "default"), name: "il-1", port: 7_000)
        let cookie = try #require(access.unusedCode.flatMap(access.open(with:))).prefix { $0 != ";" }
        server = ConsoleServer(visitors: access)
        headers = ["Host": "il-1.localhost:7000", "Cookie": String(cookie)]
    }

    /// Opens these pages and all that they lead to, and returns those that fail.
    func failures(from start: [String]) async throws -> [String] {
        var failures: [String] = []
        var seen = Set(start)
        var waiting = start
        while let path = waiting.popLast() {
            let page = try await open(path)
            if page.status != 200 { failures.append("\(path): \(page.status)") }
            waiting += page.links.filter { seen.insert($0).inserted }
        }
        return failures
    }

    func open(_ path: String) async throws -> Page {
        let response = await server.answer(try HTTPServer.Request(method: "GET", target: path, headers: headers))
        guard case .bytes(let bytes) = response.body else { return Page(status: response.status, text: "") }
        return Page(status: response.status, text: String(decoding: bytes, as: UTF8.self))
    }
}
