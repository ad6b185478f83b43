import Evidence
import HTTPServer
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import OpenTelemetry
import Synchronization
import Testing

@testable import Controllers

@Suite("Traces of tasks")
struct TaskTraceTests {
    private static let parent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"

    private func act(_ name: String, _ second: Int64, _ message: String = "", _ details: JSONObject = [:])
        -> JournalEntry
    {
        JournalEntry(
            act: name, at: Timestamp(seconds: second), id: "u/\(name)/\(second)",
            object: JournalObject(kind: "AgentTask", namespace: "shop", name: "task", uid: "u"), message: message,
            details: details)
    }

    @Test("a trace has a span for each step, and belongs to the trace of the agent")
    func spans() throws {
        let trace = try #require(
            TaskTrace(of: [
                act("Requested", 10, "", ["agent": "helper", "traceParent": .string(Self.parent)]), act("Planned", 11),
                act("Approved", 60), act("Admitted", 61), act("ChangeStarted", 62, "", ["step": "more"]),
                act("ChangeApplied", 90, "", ["step": "more"]),
                act("CheckFailed", 95, "p95 is 2", ["check": ["name": "p95"]]), act("RollingBack", 96, "p95"),
                act("RolledBack", 99, "every change is undone"),
            ]))
        #expect(trace.trace == "4bf92f3577b34da6a3ce929d0e0e4736")
        #expect(trace.spans[0].parent == "00f067aa0ba902b7" && trace.spans[0].failure == "every change is undone")
        let steps = trace.spans.dropFirst().map {
            "\($0.name) \($0.start.microseconds / 1_000_000)-\($0.end.microseconds / 1_000_000)"
        }
        #expect(steps == ["plan 10-11", "approval 11-61", "change more 62-90", "check p95 61-95", "rollback 96-99"])
        #expect(
            Set(trace.spans.map(\.id)).count == 6
                && trace.spans.dropFirst().allSatisfy { $0.parent == trace.spans[0].id })
        let span = TaskTrace.request([trace], resource: [:]).json["resourceSpans"]?[0]?["scopeSpans"]?[0]?["spans"]?[0]
        #expect(span?["startTimeUnixNano"] == "10000000000" && span?["status"]?["code"] == 2)
    }

    @Test("a task that has not ended has no trace, and a wrong traceparent is no parent")
    func others() {
        #expect(TaskTrace(of: [act("Requested", 10), act("Admitted", 11)]) == nil)
        for text in ["", "x", "00-0-0-01", "ff" + Self.parent.dropFirst(2), Self.parent.uppercased()] {
            let trace = TaskTrace(of: [act("Requested", 10, "", ["traceParent": .string(text)]), act("Succeeded", 11)])
            #expect(trace?.spans.first?.parent == nil && trace?.trace.utf8.count == 32, "\(text)")
        }
    }

    @Test("only the process that leads when a task ends has its trace", arguments: [true, false])
    func leader(_ isLeading: Bool) {
        var task = AgentTask.make("task", in: "shop", agent: "helper", changes: [])
        var traces = PendingTraces()
        _ = traces.follow(task, isLeading: !isLeading, at: Timestamp(seconds: 1))
        task.status.phase = .succeeded
        for second: Int64 in 2...3 { _ = traces.follow(task, isLeading: isLeading, at: Timestamp(seconds: second)) }
        #expect(traces.take(10).count == (isLeading ? 1 : 0))
    }

    @Test("a collector that was gone gets the trace of a task later")
    func exports() async throws {
        let bodies = Mutex<[[UInt8]]>([])
        let server = HTTPServer(configuration: .init(limits: .init(shutdownTimeout: .zero))) { request in
            let count = bodies.withLock { bodies in
                bodies.append(request.body)
                return bodies.count
            }
            return HTTPServer.Response(status: count == 1 ? 503 : 200)
        }
        let address = try await server.start()
        let result: Result<Void, any Error>
        do {
            try await Scenario.withCluster { scenario in
                var configuration = InterlockController.Configuration(trustsUnverifiedApprovals: true)
                configuration.traces = TraceSettings(url: "http://127.0.0.1:\(address.port)/v1/traces")
                try await scenario.cluster.withController(configuration: configuration) {
                    try await scenario.setUp()
                    let task = try await scenario.submit([.scale("h100", to: 3)])
                    try await scenario.cluster.expectPhase(.succeeded, of: task)
                    // The exporter tells nobody when it is done.
                    while bodies.withLock({ $0.count }) < 2 { try await Task.sleep(for: .milliseconds(20)) }
                }
            }
            result = .success(())
        } catch {
            result = .failure(error)
        }
        await server.shutdown()
        try result.get()
        let sent = bodies.withLock { $0 }
        #expect(sent[0] == sent[1], "the same trace is sent again")
        let spans = try JSONValue(parsing: sent[1])["resourceSpans"]?[0]?["scopeSpans"]?[0]?["spans"]?.arrayValue
        #expect(spans?.compactMap { $0["name"]?.stringValue }.first == "task task")
    }
}
