import CEL
import InterlockAPI
import JSON
import KubeCore

/// Evaluates the definition of a kind for one object. All its expressions share one cost limit.
struct WorkloadEvaluation {
    struct Failure: Error {
        let message: String
    }

    private let kind: CompiledWorkloadKind
    private let fractions: FractionalTemplates
    private var activation: Activation
    private var rest: UInt64 = RuleLimits.perPolicy
    /// No real workload has more, and the limit keeps sums far from overflowing.
    private static let mostSets: Int = 256
    /// Each is a request to the API server.
    private static let mostReferences: Int = 48

    /// - Parameter references: the objects that it refers to, by `Kind/name`.
    init(_ kind: CompiledWorkloadKind, of object: JSONValue, references: JSONObject = [:]) {
        self.kind = kind
        fractions = FractionalTemplates(in: object)
        var object = object
        for part in ["metadata", "spec", "status"] where object[part]?.objectValue == nil { object[part] = [:] }
        for part in ["labels", "annotations"] where object[path: "metadata", part]?.objectValue == nil {
            object["metadata"]?[part] = [:]
        }
        activation = Activation(kind.environment)
        activation["object"] = Value(object)
        activation["references"] = Value(.object(references))
        // In order: each variable sees those before it. It is evaluated when an expression reads it.
        for (name, program) in kind.variables {
            let seen = activation
            activation.set(name) { limits in program.evaluate(seen, limits: limits) }
        }
    }

    mutating func references() throws(Failure) -> [ChangeTarget] {
        let references = try list(kind.references, "references", orElse: [])
        guard references.count <= Self.mostReferences else {
            throw Failure(message: "it refers to more than \(Self.mostReferences) objects")
        }
        return references.map { reference in
            ChangeTarget(
                apiVersion: reference["apiVersion"]?.stringValue ?? "v1", kind: reference["kind"]?.stringValue ?? "",
                name: reference["name"]?.stringValue ?? "")
        }
    }

    mutating func isSuspended() throws(Failure) -> Bool { try isTrue(kind.suspended, "suspended") }
    mutating func isFinished() throws(Failure) -> Bool { try isTrue(kind.finished, "finished") }
    mutating func whyUnknown() throws(Failure) -> String? { try message(of: kind.unknown, "unknown") }
    mutating func whyNotReady() throws(Failure) -> String? { try message(of: kind.notReady, "notReady") }
    mutating func replicas() throws(Failure) -> Int? { try count(kind.replicas, "replicas") }

    mutating func deadline() throws(Failure) -> DurationString? {
        try count(kind.deadline, "deadline").flatMap { $0 > 0 ? .seconds(Int64($0)) : nil }
    }

    /// Nil for a kind without a schedule.
    mutating func schedule() throws(Failure) -> (cron: String, overlaps: Bool)? {
        guard let program = kind.cron else { return nil }
        guard case .string(let cron) = try value(of: program, "schedule.cron") else {
            throw Self.mistyped("schedule.cron", "string")
        }
        guard kind.overlaps != nil else { return (cron, true) }
        return (cron, try isTrue(kind.overlaps, "schedule.overlaps"))
    }

    /// Nil if the object scales nothing.
    mutating func scaledTarget() throws(Failure) -> ChangeTarget? {
        guard let program = kind.autoscaler?.target else { return nil }
        let reference = try value(of: program, "autoscaler.target").json
        guard reference.objectValue != nil else { throw Self.mistyped("autoscaler.target", "map") }
        return ChangeTarget(reference: reference, isScaled: true)
    }

    mutating func scaledReplicas() throws(Failure) -> ClosedRange<Int> {
        let least = try count(kind.autoscaler?.minReplicas, "autoscaler.minReplicas") ?? 0
        let most = try count(kind.autoscaler?.maxReplicas, "autoscaler.maxReplicas") ?? WorkloadKinds.anyReplicas
        return least...max(least, most)
    }

    mutating func podSets(withAllRequests: Bool = false, defaults: ContainerDefaults? = nil) throws(Failure) -> [PodSet]
    {
        var sets: [PodSet] = []
        for programs in kind.podSets {
            for item in try list(programs.forEach, "forEach", orElse: [.null]) {
                guard sets.count < Self.mostSets else {
                    throw Failure(message: "it has more than \(Self.mostSets) pod sets")
                }
                activation["item"] = Value(item)
                sets.append(try podSet(programs, withAllRequests: withAllRequests, defaults: defaults))
            }
        }
        return sets
    }

    private mutating func podSet(
        _ programs: CompiledWorkloadKind.PodSetPrograms, withAllRequests: Bool, defaults: ContainerDefaults?
    ) throws(Failure)
        -> PodSet
    {
        let pod = try value(of: programs.pod, "pod").json
        let parts = (pod.arrayValue ?? [pod]).filter { !$0.isNull }
        guard parts.allSatisfy({ $0.objectValue != nil }) else { throw Self.mistyped("pod", "PodSpec") }
        let merged = parts.reduce(JSONValue.object([:])) { $0.applying($1) }
        var set = PodSet(
            count: try count(programs.maxCount, "maxCount") ?? 1, pod: defaults?.added(to: merged) ?? merged,
            annotations: fractions.annotations(of: parts), withAllRequests: withAllRequests)
        set.minCount = try count(programs.minCount, "minCount") ?? set.count
        set.count = max(set.count, set.minCount)
        set.unlimited = try message(of: programs.unlimited, "unlimited")
        return set
    }

    private mutating func message(of conditions: [CompiledWorkloadKind.Condition], _ field: String) throws(Failure)
        -> String?
    {
        for condition in conditions where try isTrue(condition.when, field) {
            guard let program = condition.messageExpression else { return condition.message }
            guard case .string(let text) = try value(of: program, field) else { throw Self.mistyped(field, "string") }
            return RuleText.line(text) ?? condition.message
        }
        return nil
    }

    private mutating func isTrue(_ program: Program?, _ field: String) throws(Failure) -> Bool {
        guard let program else { return false }
        guard case .bool(let isTrue) = try value(of: program, field) else { throw Self.mistyped(field, "boolean") }
        return isTrue
    }

    private mutating func count(_ program: Program?, _ field: String) throws(Failure) -> Int? {
        guard let program else { return nil }
        guard case .int(let count) = try value(of: program, field) else { throw Self.mistyped(field, "integer") }
        guard count >= 0 else { throw Failure(message: "its \(field) is negative") }
        return Int(min(count, 1 << 31))
    }

    private mutating func list(_ program: Program?, _ field: String, orElse fallback: [JSONValue]) throws(Failure)
        -> [JSONValue]
    {
        guard let program else { return fallback }
        guard let list = try value(of: program, field).json.arrayValue else { throw Self.mistyped(field, "list") }
        return list
    }

    private mutating func value(of program: Program, _ field: String) throws(Failure) -> Value {
        let evaluation = program.evaluate(activation, limits: Limits(cost: min(rest, RuleLimits.perExpression)))
        rest -= min(rest, evaluation.cost)
        guard case .error(let error) = evaluation.value else { return evaluation.value }
        throw Failure(message: "\(field) of its definition cannot be evaluated: \(error.message.prefix(200))")
    }

    private static func mistyped(_ field: String, _ type: String) -> Failure {
        Failure(message: "\(field) of its definition does not return the expected type (\(type))")
    }
}
