import JSON

/// A list of names that an installation writes into the admission policies, as the CEL variable of the same name.
///
/// The policies are the only place for these lists, so that only those who can change a policy can change one. A value is a JSON
/// list of strings, which is also valid CEL. Any other expression counts as an altered policy.
package enum AdmissionSetting: String, Sendable, CaseIterable {
    /// Service accounts that may change a spec without the annotations that name its author.
    case syncAccounts
    /// If any, only their members may change GuardPolicies and PriceBooks.
    case policyEditorGroups
    /// Keys that other mutating webhooks add to the controller's writes.
    case foreignAnnotations, foreignLabels

    /// The ValidatingAdmissionPolicy from which to read it.
    package var policy: String {
        switch self {
        case .syncAccounts: "interlock-changes"
        case .policyEditorGroups: "interlock-policy-editors"
        case .foreignAnnotations, .foreignLabels: "interlock-controller-machines"
        }
    }

    /// Why a name cannot be in the list; nil if it can.
    package func problem(with name: String) -> String? {
        switch self {
        case .syncAccounts:
            return name.wholeMatch(of: /system:serviceaccount:[a-z0-9-]+:[a-z0-9.-]+/) == nil
                ? "is not a service account; use the form system:serviceaccount:NAMESPACE:NAME" : nil
        case .policyEditorGroups: return name.isEmpty ? "is empty; specify a group" : nil
        case .foreignAnnotations, .foreignLabels:
            if name.contains("interlock.dev/") || name.contains("karpenter.sh/") {
                return "determines who owns an object, so it cannot be ignored"
            }
            return name.wholeMatch(of: /[A-Za-z0-9._\/-]+/) == nil ? "is not a valid key; specify the full key" : nil
        }
    }

    /// Nil if the policy lacks this variable, or its expression is not a valid list.
    package func names(in policy: JSONValue?) -> [String]? {
        let variable = policy?[path: "spec", "variables"]?.arrayValue?.first { $0["name"] == .string(rawValue) }
        guard let text = variable?["expression"]?.stringValue,
            let list = (try? JSONValue(parsing: Array(text.utf8)))?.arrayValue
        else { return nil }
        let names = list.compactMap(\.stringValue).filter { problem(with: $0) == nil }
        return names.count == list.count ? names : nil
    }

    /// The object with these names in its variable. Other objects are unchanged.
    package func setting(_ names: [String], in object: JSONValue) -> JSONValue {
        guard var variables = object[path: "spec", "variables"]?.arrayValue,
            let index = variables.firstIndex(where: { $0["name"] == .string(rawValue) })
        else { return object }
        variables[index]["expression"] = .string(JSONValue.array(names.map(JSONValue.string)).text())
        return object.merging(patch: ["spec": ["variables": .array(variables)]])
    }

    /// The policy with its valid settings emptied, as it is shipped.
    static func emptied(in policy: JSONValue) -> JSONValue {
        allCases.reduce(policy) { $1.names(in: $0) == nil ? $0 : $1.setting([], in: $0) }
    }
}
