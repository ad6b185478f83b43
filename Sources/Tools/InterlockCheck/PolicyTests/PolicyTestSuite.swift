import InterlockAPI
import JSON
import KubeCore

/// A file of cases for policies, as `interlock policy test` reads it.
struct PolicyTestSuite: SchemaObject {
    var policy: [String] = []
    var with: [String] = []
    var enforces: Bool?
    var cases: [PolicyTestCase] = []

    static let fields: [Field<Self>] = [
        .required("policy", \.policy, "Files with the policies under test, relative to this file."),
        .collection(
            "with", \.with, "Files with the prices and namespaces that the policies need, relative to this file."),
        .optional("enforce", \.enforces, "Whether policies in Audit and Warn mode are treated as enforced."),
        .required("cases", \.cases, "The test cases.", .minimumItems(1)),
    ]
}

/// One case: a change, and the verdict that the gate must reach.
struct PolicyTestCase: SchemaObject {
    var name = ""
    var given = PolicyTestGiven()
    var expect = PolicyTestExpectation()

    static let fields: [Field<Self>] = [
        .required("name", \.name, "What the case tests.", .minimumLength(1)),
        .required("given", \.given, "The change and its context."),
        .required("expect", \.expect, "The expected verdict."),
    ]
}

/// A change and its surroundings.
struct PolicyTestGiven: SchemaObject {
    var object: JSONObject?
    var oldObject: JSONObject?
    var others: [JSONObject] = []
    var namespace: PolicyTestNamespace?
    var requester: String?
    var groups: [String]?
    var agent: PolicyTestAgent?
    var now: Timestamp?

    static let fields: [Field<Self>] = [
        .optional("object", \.object, "The object after the change. If omitted, oldObject is deleted."),
        .optional("oldObject", \.oldObject, "The currently admitted object. If omitted, object is new."),
        .collection("others", \.others, "Other pools and agents, as admitted, and existing workloads."),
        .optional("namespace", \.namespace, "The namespace of the object, if its labels matter."),
        .optional("requester", \.requester, "The requester; unknown by default."),
        .optional("groups", \.groups, "The groups of the requester."),
        .optional("agent", \.agent, "The requesting agent."),
        .optional("now", \.now, "The time; by default 2026-01-01T12:00:00Z, a Thursday."),
    ]
}

/// A namespace with its labels.
struct PolicyTestNamespace: SchemaObject {
    var name = ""
    var labels: [String: String] = [:]

    static let fields: [Field<Self>] = [
        .required("name", \.name, "Its name.", .minimumLength(1)),
        .collection("labels", \.labels, "Its labels."),
    ]
}

/// A requesting agent.
struct PolicyTestAgent: SchemaObject {
    var name = ""
    var riskClass = RiskClass.changeMaking

    static let fields: [Field<Self>] = [
        .required("name", \.name, "Its name.", .minimumLength(1)),
        .required("riskClass", \.riskClass, "Its risk class."),
    ]
}

/// The expected verdict.
struct PolicyTestExpectation: SchemaObject {
    var decision = Decision.allow
    var rule: String?
    var code: String?
    var message: String?
    var quorum: Int?
    var cost: PolicyTestCost?

    static let fields: [Field<Self>] = [
        .required("decision", \.decision, "The strictest decision: Allow, Warn, RequireApproval or Deny."),
        .optional(
            "rule", \.rule, "A rule that must be in the verdict, as policy/rule. A freeze also has its own name."),
        .optional("code", \.code, "The code of the rule's finding, such as TooManyGPUs."),
        .optional(
            "message", \.message,
            "Text that the rule's message must contain. Built-in messages can change in any release."),
        .optional("quorum", \.quorum, "The number of required approvers.", .minimum(0)),
        .optional("cost", \.cost, "The cost of the change."),
    ]
}

/// The expected cost.
struct PolicyTestCost: SchemaObject {
    var hourlyDelta: Money?
    var worstCase: Money?
    var isUnknown: Bool?

    static let fields: [Field<Self>] = [
        .optional("hourlyDelta", \.hourlyDelta, "The cost that the change adds per hour, to the nearest hundredth."),
        .optional("worstCase", \.worstCase, "The maximum cost until a human can stop the change."),
        .optional("unknown", \.isUnknown, "Whether the cost is unknown."),
    ]
}
