import JSON

/// Makes specs of policies and bindings comparable: two results are equal exactly if the specs mean the same.
///
/// Defaults are filled in. Null, empty lists and empty objects are removed, because in these kinds they mean the same
/// as a missing field.
package enum NormalizedPolicySpec {
    package static func spec(of object: JSONValue) -> JSONValue {
        var spec = object["spec"]?.objectValue ?? JSONObject()
        switch object["kind"]?.stringValue {
        case "ValidatingAdmissionPolicy": fill(&spec, key: "failurePolicy", value: "Fail")
        case "MutatingAdmissionPolicy":
            fill(&spec, key: "failurePolicy", value: "Fail")
            fill(&spec, key: "reinvocationPolicy", value: "Never")
        default: break
        }
        for key in ["matchConstraints", "matchResources"] {
            if let match = pruned(spec[key])?.objectValue { spec[key] = .object(withDefaults(match)) }
        }
        return pruned(.object(spec)) ?? [:]
    }

    private static func withDefaults(_ match: JSONObject) -> JSONObject {
        var match = match
        fill(&match, key: "matchPolicy", value: "Equivalent")
        for key in ["resourceRules", "excludeResourceRules"] {
            guard let rules = match[key]?.arrayValue else { continue }
            match[key] = .array(
                rules.map { rule in
                    guard var rule = rule.objectValue else { return rule }
                    fill(&rule, key: "scope", value: "*")
                    return .object(rule)
                })
        }
        return match
    }

    private static func fill(_ object: inout JSONObject, key: String, value: JSONValue) {
        if object[key] == nil || object[key] == .null { object[key] = value }
    }

    /// Nil if nothing remains.
    private static func pruned(_ value: JSONValue?) -> JSONValue? {
        switch value {
        case nil, .null?: return nil
        case .array(let elements)?:
            // Removing an element would change the positions of the others.
            return elements.isEmpty ? nil : .array(elements.map { pruned($0) ?? $0 })
        case .object(let members)?:
            let kept = members.compactMap { key, value in pruned(value).map { (key, $0) } }
            return kept.isEmpty ? nil : .object(JSONObject(kept))
        case let other?: return other
        }
    }
}
