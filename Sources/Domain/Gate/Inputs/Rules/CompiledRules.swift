import CEL
import InterlockAPI
import JSON

/// The expressions of a policy, compiled once for each of its versions.
struct CompiledRules: Sendable {
    struct RuleProgram: Sendable {
        var program: Program
        var syntax: Expression
        var reads: MachineFields
    }

    struct Variable: Sendable {
        /// The name in expressions: `variables.<name>`.
        var name: String
        var program: Program
        var syntax: Expression
    }

    struct Condition: Sendable {
        var name: String
        var program: RuleProgram
    }

    struct Validation: Sendable {
        var rule: RuleValidation
        var program: RuleProgram
        var message: RuleProgram?
        /// The approval rule for the decision RequireApproval; nil if it names none.
        var approval: ApprovalRule?
        /// Of the rule and its approval rule.
        var content: RuleContent
    }

    /// A class, because a rule is large, and each review reads it.
    final class Approval: Sendable {
        let rule: ApprovalRule
        let when: RuleProgram
        let content: RuleContent
        /// The condition as a verdict quotes it.
        let quote: String

        init(_ rule: ApprovalRule, when: RuleProgram) {
            self.rule = rule
            self.when = when
            content = RuleContent(rule)
            quote = String((RuleText.line(rule.when) ?? "").prefix(200))
        }
    }

    private(set) var environment = RuleEnvironment.base
    private(set) var variables: [Variable] = []
    private(set) var conditions: [Condition] = []
    private(set) var validations: [Validation] = []
    private(set) var approvals: [Approval] = []
    /// False only if no expression reads `budget`.
    private(set) var mayReadBudget: Bool = false
    /// False only if no expression reads `cost`.
    private(set) var mayReadCost: Bool = false

    static let none = CompiledRules()

    private init() {}

    var isEmpty: Bool { conditions.isEmpty && validations.isEmpty && approvals.isEmpty }

    /// Compiles every expression. One with an error is left out, and its error is added to the problems.
    init(_ spec: GuardPolicySpec, problems: inout [PolicyProblem]) {
        var compiler = Compiler(environment: environment)
        for (index, condition) in spec.matchConditions.enumerated() {
            let field = "spec.matchConditions[\(index)].expression"
            guard let program = compiler.compile(condition.expression, field, expecting: .bool) else { continue }
            conditions.append(Condition(name: condition.name, program: program))
        }
        for (index, variable) in (spec.rules?.variables ?? []).enumerated() {
            let name = RuleEnvironment.variable(variable.name)
            let compiled = compiler.compile(variable.expression, "spec.rules.variables[\(index)].expression")
            let program = compiled?.program
            compiler.variables.formUnion(compiled?.reads ?? [])
            // The name is known even if its expression has an error, so each error is reported once.
            compiler.environment = compiler.environment.extended(variables: [.init(name, program?.type ?? .dynamic)])
            if let compiled {
                variables.append(Variable(name: name, program: compiled.program, syntax: compiled.syntax))
            }
        }
        for (index, rule) in (spec.rules?.validations ?? []).enumerated() {
            let field = "spec.rules.validations[\(index)]"
            let program = compiler.compile(rule.expression, field + ".expression", expecting: .bool)
            let message = rule.messageExpression.flatMap {
                compiler.compile($0, field + ".messageExpression", expecting: .string)
            }
            let approval = spec.approvals.first { $0.name == rule.approval }
            if let name = rule.approval, approval == nil {
                compiler.problems.append(
                    PolicyProblem(field: field + ".approval", message: "spec.approvals has no rule \(name)"))
            }
            guard let program else { continue }
            let content = RuleContent(rule, approval: approval)
            validations.append(
                Validation(rule: rule, program: program, message: message, approval: approval, content: content))
        }
        for (index, rule) in spec.approvals.enumerated() {
            let field = "spec.approvals[\(index)].when"
            guard let when = compiler.compile(rule.when, field, expecting: .bool) else { continue }
            approvals.append(Approval(rule, when: when))
        }
        environment = compiler.environment
        (mayReadBudget, mayReadCost) = (compiler.mayReadBudget, compiler.mayReadCost)
        problems += compiler.problems
        for (index, check) in (spec.verification?.checks ?? []).enumerated() {
            if check.job != nil {
                problems.append(
                    PolicyProblem(
                        field: "spec.verification.checks[\(index)].job",
                        message: "only a task can have a Job as a check; use a query or an expression"))
            }
            guard let message = check.object.flatMap({ ObjectExpression.problem(in: $0.expression) }) else { continue }
            problems.append(
                PolicyProblem(field: "spec.verification.checks[\(index)].object.expression", message: message))
        }
    }

    private struct Compiler {
        var environment: Environment
        var problems: [PolicyProblem] = []
        /// What the variables so far read.
        var variables: MachineFields = []
        var mayReadBudget: Bool = false
        var mayReadCost: Bool = false

        init(environment: Environment) {
            self.environment = environment
        }

        mutating func compile(_ text: String, _ field: String, expecting type: ValueType? = nil) -> RuleProgram? {
            // A substring search is sufficient, because CEL has no other way to spell an identifier.
            let bytes = Array(text.utf8)
            func names(_ variable: String) -> Bool {
                bytes.indices.contains { bytes[$0...].starts(with: variable.utf8) }
            }
            if names("budget") { mayReadBudget = true }
            if names("cost") { mayReadCost = true }
            do throws(CompileError) {
                let parsed = try environment.parse(Source(text))
                return RuleProgram(
                    program: Program(try environment.check(parsed, expecting: type), in: environment),
                    syntax: parsed.root, reads: .read(by: parsed.root, variables: variables))
            } catch {
                problems += PolicyProblem.all(of: error, in: field)
                return nil
            }
        }
    }
}
