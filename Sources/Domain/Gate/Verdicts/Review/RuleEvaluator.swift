import CEL
import Findings
import InterlockAPI
import JSON
import KubeCore

/// Evaluates the expressions of one policy for the changes of one request, within one cost limit.
///
/// A class, because all expressions share the rest of that limit.
final class RuleEvaluator {
    enum Answer: Hashable {
        case isTrue
        case isFalse
        /// The value depends on something that is not known, with the reason.
        case unproven(String)
        /// It cannot be evaluated, with the reason.
        case broken(String)
        /// It reads a field that only other kinds have, and the policy names no kinds: it does not apply.
        case foreign
        /// It reads `object`, which is null for a deletion. With the same reason.
        case gone(String)

        /// Nil if it is known whether the rule applies.
        var failure: (cause: String, isBroken: Bool)? {
            switch self {
            case .isTrue, .isFalse, .foreign: nil
            case .unproven(let cause): (cause, false)
            case .broken(let cause), .gone(let cause): (cause, true)
            }
        }

        var whyUnanswered: String? {
            failure.map { FindingSentence.unanswered(because: $0.cause, isBroken: $0.isBroken) }
        }
    }

    private let policy: CompiledPolicy
    private let facts: RuleFacts
    private let input: GateInput
    /// The activations that contain values specific to this policy.
    private var activations: [RuleSubject: Activation] = [:]
    private var rest = RuleLimits.perPolicy
    /// Explanations have a separate cost limit, so that computing them cannot change a verdict.
    private var restForFacts: UInt64 = RuleLimits.perExpression

    init(_ policy: CompiledPolicy, facts: RuleFacts, input: GateInput) {
        self.policy = policy
        self.facts = facts
        self.input = input
    }

    private var rules: CompiledRules { policy.rules }

    /// All machines of the change at this place.
    func subjects(ofChange index: Int) -> [RuleSubject] {
        facts.targets[index].machines.indices.map { RuleSubject(change: index, machine: $0) }
    }

    /// Whether an expression is true, for each of some machines of one change. Machines that it cannot tell apart share an
    /// evaluation.
    func answers(_ expression: CompiledRules.RuleProgram, of subjects: [RuleSubject]) -> [Answer] {
        if subjects.count == 1 { return [answer(expression.program, of: subjects[0])] }
        var known: [MachineChange.Pair: Answer] = [:]
        return subjects.map { subject in
            let pair = machines(of: subject)
            let key = MachineChange.Pair(
                before: pair.before?.keeping(expression.reads), after: pair.after?.keeping(expression.reads))
            let answer = known[key] ?? answer(expression.program, of: subject)
            known[key] = answer
            return answer
        }
    }

    /// The machine that an answer is about; nil if the expression is the same for all.
    func machine(of subject: RuleSubject, for expression: CompiledRules.RuleProgram) -> String? {
        let pair = machines(of: subject)
        return expression.reads.isEmpty ? nil : (pair.after ?? pair.before)?.title
    }

    /// What an explanation adds to name that machine.
    func suffix(for subject: RuleSubject, of expression: CompiledRules.RuleProgram) -> String {
        FindingSentence.suffix(forMachine: machine(of: subject, for: expression))
    }

    private func machines(of subject: RuleSubject) -> MachineChange.Pair {
        facts.targets[subject.change].machines[subject.machine]
    }

    private func view(of subject: RuleSubject) -> RuleTarget.View {
        facts.targets[subject.change].view(ofMachine: subject.machine)
    }

    private func answer(_ program: Program, of subject: RuleSubject) -> Answer {
        let index = subject.change
        switch value(of: program, for: subject) {
        case .bool(let isTrue): return isTrue ? .isTrue : .isFalse
        case .unknown(let unknown): return .unproven(facts.reason(for: unknown, of: view(of: subject)))
        case .error(let error):
            if policy.content.match.kinds.isEmpty, facts.isForeign(error.attribute, toChange: index) { return .foreign }
            let reason = describe(error, in: program, of: subject)
            return facts.isGone(error.attribute, inChange: index) ? .gone(reason) : .broken(reason)
        case let other: return .broken("its value is of type \(other.typeName), not a boolean")
        }
    }

    /// Nil if the value is no text.
    func text(_ expression: CompiledRules.RuleProgram, of subject: RuleSubject) -> String? {
        guard case .string(let text) = value(of: expression.program, for: subject) else { return nil }
        return withoutHiddenValues(text, of: subject)
    }

    /// The parts of a condition that give it its value, in words; empty for a literal.
    func facts(of condition: CompiledRules.RuleProgram, being truth: Bool, for subject: RuleSubject) -> [String] {
        let variables = Dictionary(rules.variables.map { ($0.name, $0.syntax) }) { _, last in last }
        let words = ValueWords(
            kind: facts.targets[subject.change].kind, currency: input.estimate.currency, variables: variables)
        let activation = activation(of: subject)
        var finder = ConditionFacts(variables: variables, words: words) { [self] part in
            let program = Program(ParsedExpression(source: condition.program.source, root: part), in: rules.environment)
            let evaluation = program.evaluate(activation, limits: Limits(cost: restForFacts))
            restForFacts -= min(restForFacts, evaluation.cost)
            return evaluation.value
        }
        return finder.facts(of: condition.syntax, being: truth)
    }

    /// Frees the values that expressions have read, after the last one.
    func finish() { activations = [:] }

    private func value(of program: Program, for subject: RuleSubject) -> Value {
        guard rest > 0 else {
            return .failure(
                .costLimit,
                "the policy's expressions exceed the total CEL cost limit of \(RuleLimits.perPolicy) per request")
        }
        let limits = Limits(cost: min(rest, RuleLimits.perExpression))
        let evaluation = program.evaluate(activation(of: subject), limits: limits)
        rest -= min(rest, max(evaluation.cost, 1))
        return evaluation.value
    }

    private func activation(of subject: RuleSubject) -> Activation {
        let window = input.request.lease ?? policy.longestWindow
        if policy.rules.variables.isEmpty, !policy.rules.mayReadBudget {
            return facts.sharedActivation(of: subject, window: window)
        }
        if let activation = activations[subject] { return activation }
        var activation = facts.activation(of: subject, window: window, in: rules.environment)
        activation.set("budget") { [policy, input] _ in Evaluation(value: RuleCost.budget(of: policy, input: input)) }
        // In order: each variable sees those before it. It is evaluated when an expression reads it.
        for variable in rules.variables {
            let seen = activation
            let program = variable.program
            activation.set(variable.name) { limits in program.evaluate(seen, limits: limits) }
        }
        activations[subject] = activation
        return activation
    }

    /// Redacts hidden values, because an expression can read the whole target and its text ends up in a task's status.
    private func withoutHiddenValues(_ text: String, of subject: RuleSubject) -> String {
        HiddenValues(of: input.changes[subject.change].change, in: input.request).redacting(text)
    }

    private func describe(_ error: EvaluationError, in program: Program, of subject: RuleSubject) -> String {
        let message = withoutHiddenValues(error.message, of: subject).split(whereSeparator: \.isNewline).joined(
            separator: " "
        ).prefix(300)
        guard error.offset >= 0 else { return String(message) }
        let (line, column) = program.source.position(at: error.offset)
        return "\(message), at \(line):\(column)"
    }
}
