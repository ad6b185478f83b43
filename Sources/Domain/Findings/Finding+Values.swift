import InterlockAPI
import JSON
import KubeCore

extension Finding {
    /// The name of the case as statuses store it, such as `TooManyGPUs`.
    package var code: String {
        let name: String = Mirror(reflecting: self).children.first?.label ?? String(describing: self)
        return name.prefix(1).uppercased() + name.dropFirst()
    }

    package static let closedKindCode: String = Finding.kindNotAllowed(target: "", kind: "", through: nil).code
    package static let breakerCode: String = Finding.circuitBreakerOpen(policy: "", until: Timestamp(seconds: 0)).code
    package static let preemptionCode: String = Finding.preemptsPods(priorityClass: "", pods: 0).code
    package static let reservedNameCode: String = Finding.nameReserved(target: "").code
    /// Of the findings that can depend on what other workloads hold. The last two are those of CEL rules.
    package static let totalCodes: Set<String> = codes(of: [
        .tooManyGPUs(scope: "", before: 0, found: 0, limit: 0),
        .surgeExceedsGPUs(found: 0, limit: 0, policy: ""),
        .rateOverBudget(scope: "", before: .zero, found: .zero, limit: .zero, currency: ""),
        .restOfPeriodOverBudget(
            scope: nil, needed: .zero, left: .zero, limit: .zero, spent: .zero, committed: .zero, currency: "",
            until: Timestamp(seconds: 0), countsMinimums: false),
        .wholePeriodOverBudget(
            scope: nil, period: "", before: .zero, found: .zero, limit: .zero, currency: "", countsMinimums: false),
        .concealed(resources: "", requiresApproval: false),
        .ruleViolated(target: nil, expression: "", message: nil, machine: nil),
        .approvalRequired(approvers: "", condition: "", cause: nil, isBroken: false, machine: nil),
    ])
    /// Of the findings about a total that could not be computed.
    package static let unknownTotalCodes: Set<String> = codes(of: [
        .notCheckable(target: nil, cause: ""), .totalGPUsUnknown(cause: ""), .totalCostUnknown(cause: ""),
    ])
    package static let grantCeilingCode: String = Finding.grantCeilingExceeded(
        grant: "", resource: "", found: 0, limit: 0
    ).code

    private static func codes(of findings: [Finding]) -> Set<String> { Set(findings.map(\.code)) }

    /// The associated values by their labels, without those that are nil.
    package var values: JSONObject {
        guard let tuple = Mirror(reflecting: self).children.first?.value else { return [:] }
        var values: JSONObject = [:]
        for case (let label?, let value) in Mirror(reflecting: tuple).children {
            values[label] = (value as? any SchemaValue)?.json
        }
        return values
    }
}

extension RuleVerdict {
    package init(
        policy: String, rule: String, kind: RuleKind, decision: Decision, finding: Finding,
        place: VerdictPlace = VerdictPlace()
    ) {
        self.init(policy: policy, rule: rule, kind: kind, decision: decision, message: "", place: place)
        report(finding)
    }

    /// Replaces the code, the values and the message.
    package mutating func report(_ finding: Finding) {
        code = finding.code
        values = finding.values
        message = FindingSentence(rule: name).text(of: finding)
    }

    package func reports(_ finding: Finding) -> Bool { code == finding.code && values == finding.values }

    /// What is wrong with one target, without any text that an edit or a later release may reword.
    package var violation: JSONValue {
        var facts: JSONObject = values
        for wording in ["message", "cause", "target"] { facts[wording] = nil }
        return [.string(policy), .string(rule), code.map(JSONValue.string) ?? .null, .object(facts)]
    }
}
