import CEL
import InterlockAPI

/// Finds comparisons that are never true, because the field never has that value: `plan.impact == 'high'`.
enum UnknownWords {
    /// The possible values of each field.
    private static let words: [String: [String]] = {
        var words = [
            "plan.impact": Impact.allCases.map(\.rawValue), "agent.riskClass": RiskClass.allCases.map(\.rawValue),
        ]
        for object in ["object", "oldObject"] {
            words[object + ".kind"] = TargetKind.allCases.map(\.rawValue)
            words[object + ".spec.capacityType"] = CapacityType.allCases.map(\.rawValue)
            words[object + ".spec.riskClass"] = RiskClass.allCases.map(\.rawValue)
        }
        return words
    }()

    /// A message for each. An expression with a syntax error has none here, because compiling it reports the error.
    static func messages(of expression: String) -> [String] {
        do throws(CompileError) {
            var found: [String] = []
            walk(try RuleEnvironment.base.parse(Source(expression)).root, &found)
            return found
        } catch {
            return []
        }
    }

    private static func walk(_ expression: Expression, _ found: inout [String]) {
        if case .call(let function, _, let arguments) = expression.form, arguments.count == 2 {
            compare(arguments[0], arguments[1], by: function, &found)
        }
        for part in expression.subexpressions { walk(part, &found) }
    }

    private static func compare(
        _ left: Expression, _ right: Expression, by function: String, _ found: inout [String]
    ) {
        var pairs: [(field: Expression, value: Expression)] = []
        if function == Operator.equals || function == Operator.notEquals {
            pairs = [(left, right), (right, left)]
        } else if function == Operator.isIn, case .list(let elements) = right.form {
            pairs = elements.map { (left, $0.value) }
        }
        for (field, value) in pairs {
            guard case .literal(.string(let word)) = value.form else { continue }
            let name = field.description
            guard let known = words[name], !known.contains(word) else { continue }
            // Other kinds than Interlock's own have any name.
            if name.hasSuffix(".kind"), !known.contains(where: { beginning(of: $0) == beginning(of: word) }) {
                continue
            }
            found.append("\(name) is never \"\(String(word.prefix(40)).shown)\": it is \(list(known))")
        }
    }

    private static func beginning(of word: String) -> Substring { word.lowercased().prefix(6) }

    private static func list(_ words: [String]) -> String {
        words.dropLast().joined(separator: ", ") + " or " + (words.last ?? "")
    }
}
