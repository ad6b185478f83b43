import Evidence
import Foundation
import Gate
import InterlockAPI
import JSON
import KubeCore
import OpenTelemetry
import RepositoryRoot
import Testing

@testable import Controllers

@Suite("Each call counts once, at its price")
struct DistinctCallsTests {
    private static let task: JournalObject = JournalObject(kind: "AgentTask", namespace: "shop", name: "t", uid: "u")

    private static let prices: PriceTable = {
        var (small, large, spec) = (ModelPrice(), ModelPrice(), PriceBookSpec())
        (small.model, small.input, small.cachedInput, small.output) = ("small", Money(2), Money(1), Money(10))
        (large.model, large.input, large.cachedInput, large.output) = ("large", Money(4), Money(1), Money(20))
        large.cacheWrite = Money(5)
        (spec.currency, spec.models) = ("USD", [small, large])
        return PriceTable(books: [PriceBook(metadata: ObjectMeta(name: "b"), spec: spec)], at: Timestamp(seconds: 0))
    }()

    /// The status after each span was written by itself.
    private func counted(_ spans: [ReceivedSpan]) throws -> (calls: ReportedCalls, cost: Money) {
        var counts = AgentCallCounts()
        var written: ReportedCalls?
        for call in spans.compactMap(AgentCall.init) {
            _ = counts.add(.init(call: call, task: Self.task, agent: "helper"), earlier: nil, at: Self.prices)
            let calls = try #require(counts.unwritten(at: Timestamp(seconds: 1), isLast: true)["u"]?.calls)
            counts.markWritten(calls, uid: "u", at: Timestamp(seconds: 1))
            written = calls
        }
        let calls = try #require(written)
        return (calls, calls.costs.reduce(.zero) { $0 + $1.amount })
    }

    private func span(
        _ id: Int, of library: String, answer: String? = nil, model: String = "small", input: Int64? = 1_000_000,
        time: ClosedRange<UInt64> = 10...20, parent: Int = 0
    ) -> ReceivedSpan {
        var span = AgentCallTests.span("chat", id, ["gen_ai.response.model": .string(model)])
        span.attributes["gen_ai.response.id"] = answer.map(JSONValue.string)
        span.attributes["gen_ai.usage.input_tokens"] = input.map(JSONValue.integer)
        span.parent = AgentCallTests.span("", parent, [:]).id
        (span.scope, span.start, span.end) = (library, time.lowerBound, time.upperBound)
        return span
    }

    // Scripts/generate/spans made the files.
    // In millions of tokens, the call of `small` costs 0.1 × 2 + 0.2 × 1 + 0.01 × 10
    // = 0.50, and each of the three of `large` 0.1 × 4 + 0.2 × 1 + 0.1 × 5 + 0.01 × 20 = 1.30. OpenTelemetry's library
    // does not report the cache of `small`, which adds 0.20. OpenLLMetry reports a token too many in each of two streams.
    @Test(
        "the spans of real libraries give four calls and their cost, in any order",
        arguments: [
            ("opentelemetry", "4.60", 40_000), ("openllmetry", "4.40004", 40_002), ("openinference", "4.40", 40_000),
        ])
    func recorded(library: String, cost: String, output: Int) throws {
        let file = repositoryRoot.appending(path: "Tests/System/Spans/\(library).jsonl")
        let spans = try Array(Data(contentsOf: file)).split(separator: UInt8(ascii: "\n")).flatMap {
            try ReceivedSpan.spans(json: Array($0))
        }
        for order in [spans, spans.reversed(), spans.sorted { $0.scope < $1.scope }] {
            let (calls, total) = try counted(order)
            #expect(calls.models == 4 && calls.inputTokens == 1_500_000 && calls.outputTokens == output)
            #expect(total == Money(parsing: cost) && calls.withoutPrice.isEmpty)
        }
    }

    @Test("a cheap span does not take the place of a dear one, whichever comes first")
    func dearer() throws {
        for input: Int64? in [1, nil] {
            let spans = [span(1, of: "a", answer: "x", input: input), span(2, of: "b", answer: "x")]
            for order in [spans, spans.reversed()] {
                let (calls, cost) = try counted(order)
                #expect(calls.models == 1 && calls.inputTokens == 1_000_000 && cost == Money(2))
            }
        }
    }

    @Test("calls that only look alike all count")
    func alike() throws {
        let first = span(1, of: "a", answer: "x")
        let others = [
            "the server repeats its ID": span(2, of: "a", answer: "x"),
            "another answer": span(2, of: "b", answer: "y", parent: 1),
            "another time": span(2, of: "b", answer: "x", time: 21...30),
            "another model": span(2, of: "b", answer: "x", model: "large"),
            "other tokens": span(2, of: "b", input: 999_999, parent: 1),
            "one library": span(2, of: "a", parent: 1),
        ]
        for (reason, other) in others { #expect(try counted([first, other]).calls.models == 2, "\(reason)") }
    }

    @Test("many calls cannot hide under one span or one ID")
    func hiding() throws {
        let children = (2...31).map { span($0, of: "sdk", parent: 1) }
        #expect(try counted([span(1, of: "wrapper")] + children).cost == Money(60))
        #expect(try counted((1...30).map { span($0, of: "library \($0)", answer: "x") }).calls.models == 10)
    }

    @Test("equal calls at one time are paired one to one, and a library may wrap itself")
    func concurrent() throws {
        let spans = (1...20).map { span($0, of: "sdk") } + (21...40).map { span($0, of: "wrapper") }
        #expect(try counted(spans).calls.models == 20)
        #expect(
            try counted([span(1, of: "a", answer: "x"), span(2, of: "a", answer: "x", parent: 1)]).cost == Money(2))
    }

    @Test("the span of another agent is no repetition")
    func senders() throws {
        var distinct = DistinctCalls()
        var calls = [span(1, of: "a", answer: "x"), span(2, of: "b", answer: "x")].compactMap(AgentCall.init)
        calls[0].sender = .agent(ObjectKey(namespace: "shop", name: "other"))
        #expect(calls.map { distinct.add($0, cost: Money(1)).cost } == [Money(1), Money(1)])
    }

    @Test("a later span is on record only for what it adds, such as the prompt")
    func journal() throws {
        var distinct = DistinctCalls()
        var spans = ["a", "b", "c"].enumerated().map { span($0 + 1, of: $1, answer: "x") }
        spans[2].attributes["gen_ai.input.messages"] = "Checkout is slow."
        let calls = spans.compactMap(AgentCall.init)
        let additions = calls.map { distinct.add($0, cost: .zero) }
        #expect(additions.map(\.isNews) == [true, false, true])
        let entry = calls[2].entry(
            of: Self.task, by: "helper", recordsText: true, repetition: additions[2], at: Timestamp(seconds: 1))
        #expect(entry.details["promptText"] == "Checkout is slow." && entry.details["inputTokens"] == 0)
    }

    @Test("a cache that is reported beside the input is added to it, and no number overflows")
    func cacheBesideInput() {
        func tokens(input: Int64, read: Int64, written: Int64) -> TokenCount? {
            let attributes: [String: JSONValue] = [
                "llm.request.type": "completion", "gen_ai.usage.prompt_tokens": .integer(input),
                "gen_ai.usage.cache_read_input_tokens": .integer(read),
                "gen_ai.usage.cache_creation_input_tokens": .integer(written),
            ]
            return AgentCall(AgentCallTests.span("anthropic.chat", 1, attributes))?.tokens
        }
        #expect(
            tokens(input: 5, read: 20, written: 10) == TokenCount(input: 35, cachedInput: 20, cacheWrite: 10, output: 0)
        )
        #expect(tokens(input: .min, read: .max, written: .max)?.input ?? 0 > 0)
    }

    @Test("OpenInference's tools count, and its agents and chains do not")
    func openInference() {
        let calls = ["TOOL", "AGENT", "CHAIN"].compactMap {
            AgentCall(AgentCallTests.span("chat", 1, ["openinference.span.kind": .string($0), "tool.name": "restart"]))
        }
        #expect(calls.map(\.kind) == [.tool] && calls.map(\.name) == ["restart"])
    }
}
