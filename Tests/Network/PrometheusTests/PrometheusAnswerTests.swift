import Testing

@testable import Prometheus

/// Answers that are numbers, and answers that never are.
@Suite("Prometheus: answers")
struct PrometheusAnswerTests {
    static let instant: Int64 = 1_795_000_000

    static func answer(_ text: String, status: Int = 200) throws(PrometheusError) -> [PrometheusSample] {
        try PrometheusAnswer(status: status, body: Array(text.utf8), at: instant).samples
    }

    static func vector(_ series: String, also: String = "") -> String {
        #"{"status":"success","data":{"resultType":"vector","result":[\#(series)]}\#(also)}"#
    }

    static func series(_ value: String, _ metric: String = #"{"a":"b"}"#) -> String {
        #"{"metric":\#(metric),"value":[1795000000,"\#(value)"]}"#
    }

    @Test("every series of a vector is a sample, and a scalar is one without labels")
    func numbers() throws {
        let two = Self.vector(Self.series("0.5") + "," + Self.series("1e-05", #"{"a":"c"}"#))
        #expect(
            try Self.answer(two) == [
                PrometheusSample(labels: ["a": "b"], value: 0.5), PrometheusSample(labels: ["a": "c"], value: 0.00001),
            ])
        let scalar = #"{"status":"success","data":{"resultType":"scalar","result":[1795000000.4,"-3"]}}"#
        #expect(try Self.answer(scalar) == [PrometheusSample(labels: [:], value: -3)])
        let quiet = Self.vector(Self.series("0"), also: #","warnings":[],"infos":null,"isPartial":false"#)
        #expect(try Self.answer(quiet).first?.value == 0)
    }

    @Test(
        "a hint on how a query is written takes nothing from its answer",
        arguments: [
            "PromQL info: metric might not be a counter, name does not end in _total/_sum/_count/_bucket: \\\"gpu_use\\\" (1:10)",
            "PromQL info: metric might not be a counter, name does not end in _total: \\\"orders_ignored\\\"",
            "PromQL info: input to histogram_quantile needed to be fixed for monotonicity",
        ])
    func hints(info: String) throws {
        #expect(try Self.answer(Self.vector(Self.series("0"), also: #","infos":["\#(info)"]"#)).first?.value == 0)
        // As Thanos sends it.
        #expect(try Self.answer(Self.vector(Self.series("0"), also: #","warnings":["\#(info)"]"#)).first?.value == 0)
    }

    @Test(
        "a hint does not hide a warning, and is none if samples were left out",
        arguments: [
            "PromQL warning: mix of histograms and floats", "PromQL info: ignored histograms", "store 3 is gone",
        ])
    func hintAndWarning(warning: String) {
        let both = #","warnings":["PromQL info: metric might not be a counter","\#(warning)"]"#
        let error = #expect(throws: PrometheusError.self) { try Self.answer(Self.vector(Self.series("0"), also: both)) }
        #expect(error?.description.hasSuffix(warning) == true)
    }

    @Test(
        "a value that is not a finite decimal number is rejected",
        arguments: ["NaN", "+Inf", "-Inf", "nan", "inf", "0x10", "0x1p3", "", " 1", "1 ", "one", "1e999", "1_0", "١"])
    func notANumber(value: String) {
        let error = #expect(throws: PrometheusError.self) { try Self.answer(Self.vector(Self.series(value))) }
        #expect(error?.kind == .notANumber)
    }

    @Test("an invalid value invalidates the whole answer")
    func oneOfTwo() {
        let text = Self.vector(Self.series("0.1") + "," + Self.series("NaN", #"{"a":"c"}"#))
        #expect(throws: PrometheusError.self) { try Self.answer(text) }
    }

    struct Refusal: Sendable, CustomTestStringConvertible {
        var name: String
        var text: String
        var status = 200
        var kind: PrometheusError.Kind
        var says: String

        var testDescription: String { name }
    }

    static let refusals: [Refusal] = [
        Refusal(name: "nothing found", text: vector(""), kind: .noData, says: "no series matches"),
        Refusal(
            name: "a warning", text: vector(series("0"), also: #","warnings":["store a is down"]"#), kind: .incomplete,
            says: "store a is down"),
        Refusal(
            name: "a note", text: vector(series("0"), also: #","infos":["ignored histograms"]"#), kind: .incomplete,
            says: "ignored histograms"),
        Refusal(
            name: "a hint, and samples that were left out",
            text: vector(
                series("0"),
                also:
                    #","infos":["PromQL info: metric might not be a counter","PromQL info: incompatible sample types encountered for binary operator"]"#
            ), kind: .incomplete, says: "incompatible sample types"),
        Refusal(
            name: "warnings that are not a list", text: vector(series("0"), also: #","warnings":"x""#),
            kind: .malformed,
            says: "not a list"),
        Refusal(
            name: "a part", text: vector(series("0"), also: #","isPartial":true"#), kind: .incomplete,
            says: "incomplete"
        ),
        Refusal(
            name: "a range", text: #"{"status":"success","data":{"resultType":"matrix","result":[]}}"#,
            kind: .wrongType,
            says: "matrix"),
        Refusal(
            name: "a string",
            text: #"{"status":"success","data":{"resultType":"string","result":[1795000000,"1"]}}"#, kind: .wrongType,
            says: "string"),
        Refusal(
            name: "a histogram", text: vector(#"{"metric":{},"histogram":[1795000000,{}]}"#), kind: .wrongType,
            says: "histogram"),
        Refusal(
            name: "an answer for another time", text: vector(#"{"metric":{},"value":[1794999000,"0"]}"#),
            kind: .incomplete, says: "a time other than the requested one"),
        Refusal(
            name: "one series twice", text: vector(series("0") + "," + series("1")), kind: .malformed, says: "twice"),
        Refusal(
            name: "a number that is not written as text", text: vector(#"{"metric":{},"value":[1795000000,0]}"#),
            kind: .malformed, says: "no valid value"),
        Refusal(name: "no labels", text: vector(#"{"value":[1795000000,"0"]}"#), kind: .malformed, says: "labels"),
        Refusal(name: "a success without data", text: #"{"status":"success"}"#, kind: .malformed, says: "no result"),
        Refusal(
            name: "an error with status 200", text: #"{"status":"error","errorType":"timeout","error":"too slow"}"#,
            kind: .failed, says: "timeout: too slow"),
        Refusal(
            name: "a wrong query", text: #"{"status":"error","errorType":"bad_data","error":"parse error"}"#,
            status: 400, kind: .failed, says: "parse error"),
        Refusal(name: "an unavailable server", text: "gone", status: 503, kind: .refused, says: "503"),
        Refusal(name: "refused credentials", text: "", status: 401, kind: .refused, says: "refused the credentials"),
        Refusal(name: "a redirect", text: "", status: 302, kind: .refused, says: "not followed"),
        Refusal(name: "another server", text: "not found", status: 404, kind: .refused, says: "host and path"),
        Refusal(
            name: "numbers with another status", text: vector(series("0")), status: 206, kind: .refused, says: "206"),
        Refusal(name: "a page", text: "<html>", kind: .malformed, says: "not JSON"),
    ]

    @Test("an answer that is not certainly a number is rejected with a message", arguments: refusals)
    func refused(_ refusal: Refusal) {
        let error = #expect(throws: PrometheusError.self) { try Self.answer(refusal.text, status: refusal.status) }
        #expect(error?.kind == refusal.kind)
        #expect(error?.description.contains(refusal.says) == true, "\(error?.description ?? "-")")
    }

    @Test("a server's words cannot drive a terminal or fill a log")
    func words() {
        let long = String(repeating: "x", count: 10_000)
        let text = #"{"status":"error","error":"\u001b[2J\n\#(long)"}"#
        let error = #expect(throws: PrometheusError.self) { try Self.answer(text, status: 422) }
        #expect(error?.description.unicodeScalars.contains { $0.value < 0x20 } == false)
        #expect((error?.description.count ?? .max) <= 601)
    }
}
