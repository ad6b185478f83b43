import CEL
import JSON
import Testing

/// Fields of JSON documents are read and tested in place. The same fields in other maps take the general way.
@Suite("Fields that are tested in their document")
struct DocumentFieldTests {
    private static let long: String = String(repeating: "nvidia-", count: 100)

    private static let document: JSONValue = [
        "spec": [
            "short": "prod", "class": "nvidia-h100-80gb-sxm", "long": .string(long), "empty": "", "composed": "\u{E9}",
            "number": 7, "none": .null, "a-key-of-more-than-fifteen-bytes": "x",
            "wide": .object(JSONObject((0..<40).map { ("key\($0)", .string("prod")) })),
        ],
        "text": "prod",
    ]

    private static let fields: [String] = [
        "spec.short", "spec.class", "spec.long", "spec.empty", "spec.composed", "spec.number", "spec.none",
        "spec.missing", "spec['a-key-of-more-than-fifteen-bytes']", "spec.wide.key39", "spec.wide.key40",
        "text.inside", "missing.inside", "spec",
    ]

    private static let tests: [String] = [
        "== 'prod'", "!= 'prod'", "== ''", "== 'nvidia-h100-80gb-sxm'", "== 'e\\u0301'", "== 'pr' + 'od'",
        "== '\(long)'", ".startsWith('nvidia-h100')", ".startsWith('')", ".startsWith('\(long)')", ".endsWith('sxm')",
        ".endsWith('longer than prod')", "in ['x', 'prod']", "in []", "in ['prod', 7]", "in ['e\\u0301', '']",
    ]

    /// The same value without a JSON object in it.
    private static func general(_ json: JSONValue) -> Value {
        guard case .object(let object) = json else { return Value(json) }
        return MapValue(object.map { (key: Value.string($0.key), value: general($0.value)) }).map(Value.map) ?? .null
    }

    @Test("the value and the cost are the same, with any limit and with unknown fields", arguments: fields)
    func same(field: String) throws {
        var expressions = Self.tests.flatMap { ["o.\(field) \($0)", "[o].all(x, x.\(field) \($0))"] }
        if !field.hasSuffix("]") { expressions += ["has(o.\(field))", "[o].all(x, has(x.\(field)))"] }
        let unknowns = [nil, Attribute("other"), Attribute("o", [.field("spec"), .field("short")]), Attribute("o")]
        let evaluators = [Value(Self.document), Self.general(Self.document)].map {
            Evaluator(["o": $0, "other": .null])
        }
        for expression in expressions {
            let program = try evaluators[0].program(expression)
            for unknown in unknowns {
                for limit in [1_000_000, 4, 30] as [UInt64] {
                    let results = evaluators.map { evaluator in
                        var activation = evaluator.activation
                        if let unknown { activation.setUnknown(unknown) }
                        let evaluation = program.evaluate(activation, limits: Limits(cost: limit))
                        return "\(evaluation.value) for \(evaluation.cost)"
                    }
                    #expect(results[0] == results[1], "\(expression.prefix(80)), at most \(limit)")
                }
            }
        }
    }
}
