import CEL
import InterlockAPI
import KubeCEL

/// The definition of a workload kind with its expressions compiled.
package final class CompiledWorkloadKind: Sendable {
    struct Condition: Sendable {
        let when: Program
        let message: String
        let messageExpression: Program?
    }

    struct PodSetPrograms: Sendable {
        let forEach: Program?
        let pod: Program
        let minCount: Program?
        let maxCount: Program?
        let unlimited: [Condition]
    }

    struct AutoscalerPrograms: Sendable {
        let target: Program?
        let minReplicas: Program?
        let maxReplicas: Program?
    }

    package let definition: WorkloadKind
    /// Why the definition cannot be used. The pods of its kind are then unknown.
    let problems: [PolicyProblem]
    let environment: Environment
    let references: Program?
    let variables: [(name: String, program: Program)]
    let replicas: Program?
    let podSets: [PodSetPrograms]
    let unknown: [Condition]
    let suspended: Program?
    let finished: Program?
    let deadline: Program?
    let cron: Program?
    let overlaps: Program?
    let autoscaler: AutoscalerPrograms?
    let notReady: [Condition]

    /// Unlike in rules, literals may mix types, because definitions build PodSpecs.
    private static let base: Environment = Environment(
        libraries: Library.kubernetes + [.math, .bindings], variables: [.init("object", .dynamic)])

    /// - Parameter field: the path of the definition, for its problems.
    init(_ definition: WorkloadKind, at field: String) {
        var definition = definition
        // A policy that redefines a built-in autoscaler, for example to add scaleFields, must not hide what it scales.
        // The built-in expressions use no variables, so they fit any definition.
        if definition.autoscaler == nil, let builtIn = WorkloadKinds.definitions[definition.kind],
            builtIn.autoscaler != nil
        {
            definition.autoscaler = builtIn.autoscaler
            definition.version = definition.version ?? builtIn.version
        }
        self.definition = definition
        var compiler = Compiler(environment: Self.base, prefix: field)
        references = compiler.compile(definition.references, "references")
        compiler.declare("references")
        var variables: [(name: String, program: Program)] = []
        for (index, variable) in definition.variables.enumerated() {
            let name = RuleEnvironment.variable(variable.name)
            if let program = compiler.compile(variable.expression, "variables[\(index)].expression") {
                variables.append((name, program))
            }
            compiler.declare(name)
        }
        self.variables = variables
        replicas = compiler.compile(definition.replicas, "replicas", .int)
        unknown = compiler.compile(definition.unknown, "unknown")
        suspended = compiler.compile(definition.suspended, "suspended", .bool)
        finished = compiler.compile(definition.finished, "finished", .bool)
        deadline = compiler.compile(definition.deadline, "deadline", .int)
        cron = compiler.compile(definition.schedule?.cron, "schedule.cron", .string)
        overlaps = compiler.compile(definition.schedule?.overlaps, "schedule.overlaps", .bool)
        autoscaler = definition.autoscaler.map { autoscaler in
            AutoscalerPrograms(
                target: compiler.compile(autoscaler.target, "autoscaler.target"),
                minReplicas: compiler.compile(autoscaler.minReplicas, "autoscaler.minReplicas", .int),
                maxReplicas: compiler.compile(autoscaler.maxReplicas, "autoscaler.maxReplicas", .int))
        }
        notReady = compiler.compile(definition.notReady, "notReady")
        compiler.declare("item")
        podSets = definition.podSets.enumerated().compactMap { compiler.compile($1, "podSets[\($0)]") }
        if definition.version == nil, !definition.podSets.isEmpty || definition.autoscaler != nil {
            let needing = definition.podSets.isEmpty ? "autoscaler" : "podSets"
            compiler.report("version", "is required with \(needing), so that existing objects can be counted")
        }
        if definition.kind.isOwn { compiler.report("kind", "\(definition.kind.name) is one of Interlock's own kinds") }
        environment = compiler.environment
        problems = compiler.problems
    }

    /// Whether its objects never run pods.
    package var isFree: Bool { definition.podSets.isEmpty && definition.unknown.isEmpty && problems.isEmpty }

    /// Whether an autoscaler can set the number of its pods.
    package var hasReplicas: Bool { replicas != nil }

    /// Nil if existing objects are neither counted nor read as autoscalers.
    package var listedVersion: String? {
        guard !isFree || autoscaler != nil, let version = definition.version else { return nil }
        return definition.kind.group.isEmpty ? version : "\(definition.kind.group)/\(version)"
    }

    private struct Compiler {
        var environment: Environment
        let prefix: String
        var problems: [PolicyProblem] = []

        mutating func declare(_ name: String) { environment = environment.extended(variables: [.init(name, .dynamic)]) }

        mutating func report(_ field: String, _ message: String) {
            problems.append(PolicyProblem(field: "\(prefix).\(field)", message: message))
        }

        mutating func compile(_ text: String?, _ field: String, _ type: ValueType? = nil) -> Program? {
            guard let text else { return nil }
            do throws(CompileError) {
                return Program(
                    try environment.check(try environment.parse(Source(text)), expecting: type), in: environment)
            } catch {
                problems += PolicyProblem.all(of: error, in: "\(prefix).\(field)")
                return nil
            }
        }

        mutating func compile(_ conditions: [WorkloadCondition], _ field: String) -> [Condition] {
            conditions.enumerated().compactMap { index, condition in
                let path = "\(field)[\(index)]"
                if condition.message == nil, condition.messageExpression == nil {
                    report("\(path).message", "is required, unless messageExpression is set")
                }
                let message = compile(condition.messageExpression, "\(path).messageExpression", .string)
                return compile(condition.when, "\(path).when", .bool).map {
                    Condition(when: $0, message: condition.message ?? "", messageExpression: message)
                }
            }
        }

        mutating func compile(_ set: WorkloadPodSet, _ field: String) -> PodSetPrograms? {
            guard let pod = compile(set.pod, "\(field).pod") else { return nil }
            return PodSetPrograms(
                forEach: compile(set.forEach, "\(field).forEach"), pod: pod,
                minCount: compile(set.minCount, "\(field).minCount", .int),
                maxCount: compile(set.maxCount, "\(field).maxCount", .int),
                unlimited: compile(set.unlimited, "\(field).unlimited"))
        }
    }
}
