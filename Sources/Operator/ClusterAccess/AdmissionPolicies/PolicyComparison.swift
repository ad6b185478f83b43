import JSON
import KubeCore

/// Whether the admission policies of a cluster are in force.
package enum EnforcementState: Sendable, Hashable {
    case inForce(PolicyVersions)
    case notInForce(PolicyMismatch)
}

/// Why the admission policies of a cluster are not in force.
package struct PolicyMismatch: Sendable, Hashable {
    /// The missing or altered object; nil if the reason is not about one object.
    package var kind: ResourceKind?
    package var name = ""
    package var uid = ""
    /// Without a full stop, because longer messages contain it.
    package var message: String

    package init(kind: ResourceKind? = nil, name: String = "", uid: String = "", message: String) {
        self.kind = kind
        self.name = name
        self.uid = uid
        self.message = message
    }
}

/// Compares a cluster's policies with the expected ones. Values in, values out.
package enum PolicyComparison {
    package static let remedy = "run interlock install --apply"

    /// - Parameters:
    ///   - variants: sets of policies; one set in force is enough.
    ///   - found: returns the object of this kind and name; nil if there is none.
    package static func state(
        of variants: [[ExpectedPolicy]], found: (ExpectedPolicy) -> JSONValue?
    ) -> EnforcementState {
        var first: PolicyMismatch?
        for variant in variants {
            switch state(of: variant, found: found) {
            case .inForce(let versions): return .inForce(versions)
            case .notInForce(let mismatch): first = first ?? mismatch
            }
        }
        return .notInForce(
            first ?? PolicyMismatch(message: "no admission policies are configured"))
    }

    private static func state(
        of variant: [ExpectedPolicy], found: (ExpectedPolicy) -> JSONValue?
    ) -> EnforcementState {
        var versions: [PolicyVersion] = []
        var syncAccounts: [String] = []
        for expected in variant {
            guard let object = found(expected) else {
                return .notInForce(
                    PolicyMismatch(
                        kind: expected.kind, name: expected.name, message: "\(expected.title) is missing; \(remedy)"))
            }
            if let alteration = alteration(of: object, from: expected) {
                return .notInForce(
                    PolicyMismatch(
                        kind: expected.kind, name: expected.name,
                        uid: object[path: "metadata", "uid"]?.stringValue ?? "",
                        message: "\(expected.title) \(alteration); \(remedy)"))
            }
            versions.append(PolicyVersion(expected, object))
            syncAccounts += AdmissionSetting.syncAccounts.names(in: object) ?? []
        }
        return .inForce(PolicyVersions(versions, syncAccounts: syncAccounts))
    }

    /// Completes a sentence that begins with the object's name; nil if the object is as expected.
    private static func alteration(of object: JSONValue, from expected: ExpectedPolicy) -> String? {
        if object[path: "metadata", "deletionTimestamp"] != nil { return "is being deleted" }
        let found = NormalizedPolicySpec.spec(of: AdmissionSetting.emptied(in: object))
        guard let change = JSONDifference.between(before: expected.spec, after: found).first else { return nil }
        let field = "spec" + dotted(change.path)
        switch (change.from, change.to) {
        case (_, nil): return "was altered: \(field) was removed"
        case (nil, _): return "was altered: \(field) was added"
        case (let from?, let to?):
            guard let from = short(from), let to = short(to) else { return "was altered at \(field)" }
            return "was altered: \(field) is \(to), not \(from)"
        }
    }

    /// Writes a JSON pointer as a field path: `.validations[0].expression`.
    private static func dotted(_ pointer: String) -> String {
        pointer.split(separator: "/").map { token in
            if token.hasPrefix("[") { return String(token) }
            return token.allSatisfy(\.isWholeNumber) ? "[\(token)]" : ".\(token)"
        }.joined()
    }

    /// Nil if the value is too long for a message.
    private static func short(_ value: JSONValue) -> String? {
        let text = value.text()
        return text.utf8.count <= 40 ? text : nil
    }
}
