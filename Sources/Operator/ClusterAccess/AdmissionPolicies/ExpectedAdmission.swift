import InterlockAPI
import JSON
import KubeCore

/// The admission policies and bindings that prove who wrote an annotation, as this version installs them.
public struct ExpectedAdmission: Sendable {
    /// Sets of policies and bindings. One complete and unaltered set in force is enough. If there is none, errors are
    /// about the first set that the API server can have.
    public var variants: [[JSONValue]]
    /// The policy that must deny the controller's test write (`EnforcementProbe`). Nil skips the test.
    public var probedPolicy: String?
    /// The groups whose members are agents for these policies.
    public var agentGroups: [String]

    /// - Parameter variants: complete manifests. Objects of other kinds are ignored.
    public init(variants: [[JSONValue]], probedPolicy: String? = nil, agentGroups: [String] = []) {
        self.variants = variants
        self.probedPolicy = probedPolicy
        self.agentGroups = agentGroups
    }

    /// The sets that a server can have, without the policy that keeps limits: it proves nothing about authors, and the
    /// controller restores limits without it.
    ///
    /// - Parameter mutates: whether it serves MutatingAdmissionPolicies.
    package func possible(mutates: Bool) -> [[ExpectedPolicy]] {
        variants.map { $0.compactMap(ExpectedPolicy.init).filter { $0.name != AdmissionManifests.limitsPolicy } }
            .filter { variant in !variant.isEmpty && (mutates || !variant.contains { $0.kind.isMutating }) }
    }
}

/// One expected policy or binding.
package struct ExpectedPolicy: Sendable, Hashable {
    package let kind: ResourceKind
    package let name: String
    /// Normalized for the comparison (`NormalizedPolicySpec`).
    package let spec: JSONValue

    /// Nil for an object of another kind.
    package init?(_ manifest: JSONValue) {
        let apiVersion = manifest["apiVersion"]?.stringValue
        let kind = manifest["kind"]?.stringValue
        guard let kind = ResourceKind.admissionKinds.first(where: { $0.apiVersion == apiVersion && $0.kind == kind }),
            let name = manifest[path: "metadata", "name"]?.stringValue
        else { return nil }
        self.kind = kind
        self.name = name
        spec = NormalizedPolicySpec.spec(of: manifest)
    }

    /// `ValidatingAdmissionPolicy interlock-approvals`.
    package var title: String { "\(kind.kind) \(name)" }
}

extension ResourceKind {
    private static func admission(_ kind: String, _ plural: String) -> ResourceKind {
        ResourceKind(
            group: "admissionregistration.k8s.io", version: "v1", kind: kind, plural: plural, isNamespaced: false)
    }

    package static let validatingAdmissionPolicy = admission("ValidatingAdmissionPolicy", "validatingadmissionpolicies")
    package static let validatingAdmissionPolicyBinding = admission(
        "ValidatingAdmissionPolicyBinding", "validatingadmissionpolicybindings")
    package static let mutatingAdmissionPolicy = admission("MutatingAdmissionPolicy", "mutatingadmissionpolicies")
    package static let mutatingAdmissionPolicyBinding = admission(
        "MutatingAdmissionPolicyBinding", "mutatingadmissionpolicybindings")

    /// The kinds that `ExpectedAdmission` can contain.
    package static let admissionKinds = [
        validatingAdmissionPolicy, validatingAdmissionPolicyBinding, mutatingAdmissionPolicy,
        mutatingAdmissionPolicyBinding,
    ]

    package var isMutating: Bool { self == .mutatingAdmissionPolicy || self == .mutatingAdmissionPolicyBinding }
}
