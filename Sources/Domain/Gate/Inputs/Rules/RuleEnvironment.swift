import CEL
import InterlockAPI
import KubeCEL

/// The variables and functions of expressions in policies.
///
/// `object` and `oldObject` are the target after and before the change, without status; null where it does not exist.
/// `task` and `agent` are null for a direct edit, and `budget` where the policy has none. `plan`, `cost` and
/// `requester` have fixed fields, so an error in a field's name is found when the policy is compiled. Amounts are
/// doubles in the currency of the prices.
enum RuleEnvironment {
    /// Without the variables of a policy, which are added as `variables.<name>`.
    ///
    /// With all libraries of Kubernetes, and some that it does not include.
    static let base = kubernetes.extended(
        libraries: [.math, .encoders, .regex, .bindings, .strings(format: .literals)])

    private static let kubernetes = Environment.kubernetes(
        variables: [
            .init("object", .dynamic), .init("oldObject", .dynamic), .init("task", .dynamic), .init("agent", .dynamic),
            .init("namespaceObject", .dynamic), .init("plan", .structure(RuleTypes.plan)),
            .init("cost", .structure(RuleTypes.cost)), .init("budget", .dynamic),
            .init("requester", .structure(RuleTypes.requester)),
        ], types: RuleTypes())

    static func variable(_ name: String) -> String { "variables.\(name)" }
}

/// The structures with fixed fields.
struct RuleTypes: TypeProvider {
    static let plan = "interlock.Plan"
    static let evictions: String = "interlock.Evictions"
    static let owner: String = "interlock.FieldOwner"
    static let cost = "interlock.Cost"
    static let requester = "interlock.Requester"

    private static let fields: [String: [String: ValueType]] = [
        plan: [
            "impact": .string, "changes": .list(.dynamic), "evictions": .structure(evictions),
            "owners": .list(.structure(owner)), "effects": .list(.string),
        ],
        owner: ["change": .string, "manager": .string, "tool": .string, "restores": .string, "fields": .list(.string)],
        evictions: ["nodes": .int, "gpus": .int, "namespaces": .list(.string)],
        cost: [
            "currency": .string, "hourlyBefore": .double, "hourlyAfter": .double, "hourlyDelta": .double,
            "worstCase": .double,
        ],
        requester: ["username": .string, "groups": .list(.string)],
    ]

    func field(_ name: String, of structure: String) -> ValueType? { Self.fields[structure]?[name] }
    func hasStructure(_ name: String) -> Bool { Self.fields[name] != nil }

    func make(_ structure: String, fields: [String: Value]) -> Value {
        .failure(.invalidArgument, "\(structure) is provided by Interlock and cannot be constructed")
    }
}
