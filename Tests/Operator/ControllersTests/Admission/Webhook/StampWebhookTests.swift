import Cryptography
import FoundationEssentials
import HTTP
import InterlockTestKit
import JSON
import KubeClient
import KubeRuntime
import Logging
import Testing
import Text

@testable import Controllers

@Suite("The mutating webhook", .timeLimit(.minutes(5)))
struct StampWebhookTests {
    private static let task: JSONValue = ["kind": "AgentTask", "metadata": ["name": "t"]]
    private static let review: JSONValue = [
        "request": [
            "uid": "r1", "userInfo": ["username": "bot", "groups": ["a", "b"]], "object": task, "oldObject": .null,
        ]
    ]

    @Test("its patch gives a task without annotations its requester")
    func patch() throws {
        let response = try #require(StampReview.answer(to: Self.review)?["response"])
        #expect(response["uid"] == "r1" && response["allowed"] == true)
        let patch = try JSONValue(parsing: try #require(Base64.decode((response["patch"]?.stringValue ?? "").utf8)))
        #expect(
            try JSONPatch(patch).apply(to: Self.task)[path: "metadata", "annotations"]
                == ["interlock.dev/requested-by": "bot", "interlock.dev/requested-by-groups": "a\nb"])
    }

    static let others: [JSONValue] = [
        .null, [:], ["request": ["uid": "r1", "object": task]],
        ["request": ["uid": "r1", "userInfo": ["username": "bot"], "object": 7]],
    ]

    @Test("what is no review gets no answer", arguments: others)
    func noReview(_ body: JSONValue) {
        #expect(StampReview.answer(to: body) == nil)
    }

    @Test("it begins to listen when a certificate is mounted, takes a renewed one, and reports the time that is left")
    func certificates() async throws {
        let (folder, clock, metrics) = (try MountedFolder(), ManualClock(), PrometheusRegistry())
        let webhook = StampWebhook(
            folder: folder.path, host: "127.0.0.1", port: 0, namespace: "interlock-system", clock: clock,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }, metrics: metrics)
        let running = Task { await webhook.run() }
        func letTimePass(until isMet: () -> Bool) async throws {
            while !isMet() {
                try Task.checkCancellation()
                try await clock.advance(by: .seconds(2))
                await Task.yield()
            }
        }
        func daysLeft() -> Double? {
            let line = metrics.exposition().firstMatch(of: /\ninterlock_webhook_certificate_left_seconds (\S+)/)
            return line.flatMap { Double($0.output.1) }.map { ($0 / 86_400).rounded() }
        }
        try await letTimePass { webhook.problem == nil }
        #expect(webhook.port == nil)
        func mount(certificate: String, key: String) throws {
            try Data(key.utf8).write(to: URL(filePath: folder.path + "/tls.key"))
            try Data(certificate.utf8).write(to: URL(filePath: folder.path + "/tls.crt"))
        }
        try mount(certificate: "nonsense", key: "nonsense")
        try await letTimePass { webhook.problem?.contains("cannot use the certificate") == true }
        for days in [10, 3_650] {
            let made = try ServerCertificates(named: "webhook", hosts: [], addresses: ["127.0.0.1"], days: days)
            try mount(certificate: made.certificate, key: made.key)
            try await letTimePass { daysLeft() == Double(days) }
            let client = APIClient(
                configuration: .init(
                    server: "https://127.0.0.1:\(try #require(webhook.port))",
                    tls: HTTPClientTLS(authorities: .bytes(Array(made.authority.utf8)))))
            #expect(try await client.raw("POST", StampWebhook.path, body: Self.review)[path: "response", "uid"] == "r1")
            await client.shutdown()
        }
        running.cancel()
        await running.value
    }
}
