import CEL
import InterlockAPI
import JSON
import KubeCEL

/// The rules with which the API server validates entries of policies, for policies that were stored before these rules
/// existed.
enum EntryRules {
    private static let environment = Environment.kubernetes(variables: [.init("self", .dynamic)])

    /// By their expressions.
    private static let programs: [String: Program] = {
        let syntaxes: [NameSyntax] = [
            .gpuClass, .namespace, .agent, .instanceType, .zone, .region, .text, .person,
        ]
        var programs: [String: Program] = [:]
        for rule in syntaxes.flatMap(\.rules) + [NameSyntax.labels] {
            do throws(CompileError) {
                programs[rule.rule] = try environment.compile(Source(rule.rule), expecting: .bool)
            } catch {
                // A rule that does not compile here is skipped; the API server still enforces it.
                continue
            }
        }
        return programs
    }()

    static func rejects(_ value: JSONValue, by rule: SchemaRule) -> Bool {
        guard let program = programs[rule.rule] else { return false }
        var activation = Activation(environment)
        activation["self"] = Value(value)
        if case .bool(false) = program.evaluate(activation).value { return true }
        return false
    }
}
