import InterlockAPI
import JSON
import KubeCore

/// An object that was admitted before the policies changed.
public struct AdmittedObject: Sendable {
    public var kind: TargetKind
    public var key: ObjectKey
    public var labels: [String: String]
    public var namespaceLabels: [String: String]?
    /// The admitted spec.
    public var spec: JSONValue

    public init(
        kind: TargetKind, key: ObjectKey, labels: [String: String], namespaceLabels: [String: String]?, spec: JSONValue
    ) {
        self.kind = kind
        self.key = key
        self.labels = labels
        self.namespaceLabels = namespaceLabels
        self.spec = spec
    }
}

extension AdmittedObject {
    /// A request without a requester that changes nothing.
    public var unchangedRequest: ChangeRequest {
        let change = TargetChange(
            name: "spec", kind: kind, target: key.name, labels: labels, before: spec, after: spec)
        return ChangeRequest(
            uid: "", namespace: key.namespace, namespaceLabels: namespaceLabels, requester: nil, changes: [change])
    }
}

extension Gate {
    /// The rules of enforced policies that would deny an admitted object now.
    ///
    /// For reports only. Rules on how an object changes, on who asks, and on totals do not apply; `CommittedTotals` has
    /// the totals.
    public static func violations(of object: AdmittedObject, in context: GateContext) -> [RuleVerdict] {
        let policies = context.policies.policies.filter {
            $0.enforcement == .enforce && $0.spec?.match.isAboutRequesters == false
        }
        let ungranted = NodePoolGrants.violations(of: object, context.policies)
        guard !policies.isEmpty else { return ungranted }
        let input = GateInput(object.unchangedRequest, in: context, hasTotals: false)
        return ungranted
            + policies.compactMap { PolicyScope($0, of: input) }
            .flatMap { PolicyReview(ofAdmitted: $0, input).rules }
    }

    /// The denials of a request by enforced policies, and for a kind or a NodePool that no policy allows. Without the other
    /// built-in rules.
    ///
    /// - Parameter emergencies: policies whose freezes do not count, because a break-glass admitted the change.
    public static func denials(
        of request: ChangeRequest, past emergencies: Set<String> = [], in context: GateContext
    ) -> [RuleVerdict] {
        var request = request
        request.isAdmitted = true
        return denials(of: GateInput(request, in: context), past: emergencies)
    }

    static func denials(of input: GateInput, past emergencies: Set<String>) -> [RuleVerdict] {
        let scopes = input.context.policies.policies.filter { $0.enforcement == .enforce }
            .compactMap { PolicyScope($0, of: input) }
        return NodePoolGrants.denials(of: input) + OpenKinds.denials(of: input, scopes)
            + scopes.flatMap { scope in
                let isPassed = emergencies.contains(scope.policy.name)
                return PolicyReview(scope, of: input).rules.filter {
                    $0.decision == .deny && !(isPassed && $0.kind == .freeze)
                }
            }
    }
}
