import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Synchronization
import Testing

@testable import Controllers

@Suite("Asking the API server who may approve")
struct AccessReviewerTests {
    /// Returns a fixed answer, and records the requests.
    final class Server: Sendable {
        struct Down: Error {}

        private struct State {
            var asked: [JSONValue] = []
            var status: JSONValue? = ["allowed": true]
        }

        private let state = Mutex(State())

        var asked: [JSONValue] { state.withLock { $0.asked } }

        /// Nil fails.
        func answer(_ status: JSONValue?) { state.withLock { $0.status = status } }

        func review(_ review: JSONValue) throws -> JSONValue {
            try state.withLock { state in
                state.asked.append(review)
                guard let status = state.status else { throw Down() }
                return ["status": status]
            }
        }
    }

    let clock = ManualClock()
    let server = Server()

    static func question(_ user: String = "alice", verb: String = "approve") -> AccessReviewer.Question {
        AccessReviewer.Question(
            user: user, groups: ["platform-approvers", "system:authenticated"], verb: verb, kind: AgentTask.kind,
            key: ObjectKey(namespace: "prod", name: "task"))
    }

    private func ask(
        _ reviewer: AccessReviewer, _ question: AccessReviewer.Question = question()
    ) async -> AccessReviewer.Answer {
        await reviewer.answer(question) { [server] in try server.review($0) }
    }

    @Test("the request names the user, their groups, the verb and the object")
    func asks() async {
        let reviewer = AccessReviewer(clock: clock)
        #expect(await ask(reviewer).authorCheck == .allowed)
        let expected: JSONValue = [
            "user": "alice", "groups": ["platform-approvers", "system:authenticated"],
            "resourceAttributes": [
                "verb": "approve", "group": "interlock.dev", "version": "v1alpha1", "resource": "agenttasks",
                "namespace": "prod", "name": "task",
            ],
        ]
        #expect(server.asked.first?["spec"] == expected)
    }

    @Test("an answer is cached for 30 seconds, for the same user, groups, verb and object")
    func remembered() async throws {
        let reviewer = AccessReviewer(clock: clock)
        _ = await ask(reviewer)
        server.answer(["allowed": false])
        try await clock.advance(by: .seconds(29))
        #expect(await ask(reviewer).authorCheck == .allowed)
        #expect(await ask(reviewer, Self.question("bob")).authorCheck != .allowed)
        #expect(await ask(reviewer, Self.question(verb: "breakglass")).authorCheck != .allowed)
        try await clock.advance(by: .seconds(2))
        let revoked = await ask(reviewer)
        #expect(
            revoked.authorCheck
                == .refused("alice is not allowed to approve agenttasks here; grant that verb with RBAC"))
        #expect(revoked.retryAfter == nil)
    }

    @Test("without an answer, the API server is asked again with back-off")
    func unanswered() async throws {
        let reviewer = AccessReviewer(clock: clock)
        server.answer(nil)
        var waits: [Duration] = []
        for _ in 0..<7 {
            let answer = await ask(reviewer)
            guard case .unknown(let message) = answer.authorCheck, let wait = answer.retryAfter else {
                Issue.record("\(answer)")
                return
            }
            #expect(message.contains("the API server did not report whether alice may approve agenttasks"))
            waits.append(wait)
            let asked = server.asked.count
            #expect(await ask(reviewer).authorCheck == answer.authorCheck)
            #expect(server.asked.count == asked)
            try await clock.advance(by: wait)
        }
        #expect(waits == [1, 2, 4, 8, 16, 30, 30].map { Duration.seconds($0) })
        server.answer(["allowed": true])
        #expect(await ask(reviewer).authorCheck == .allowed)
    }

    static let unclearAnswers: [(JSONValue, Bool)] = [
        (["allowed": true, "denied": true], true), (["allowed": false, "evaluationError": "webhook is down"], false),
        ([:], false), (["allowed": "true"], false), (.null, false),
    ]

    @Test("only a clear yes allows an approver", arguments: unclearAnswers)
    func unclear(_ status: JSONValue, _ isDenial: Bool) async {
        let reviewer = AccessReviewer(clock: clock)
        server.answer(status)
        switch await ask(reviewer).authorCheck {
        case .allowed, .unproven: Issue.record("a denial was expected")
        case .refused: #expect(isDenial)
        case .unknown: #expect(!isDenial)
        }
    }

    @Test("the number of cached answers is limited")
    func bounded() async {
        let reviewer = AccessReviewer(clock: clock)
        for index in 0..<(AccessReviewer.maximumRemembered * 2) { _ = await ask(reviewer, Self.question("u\(index)")) }
        #expect(await reviewer.numberOfAnswers <= AccessReviewer.maximumRemembered)
    }
}
