import InterlockAPI
import KubeCore

/// An object, or the admission policies, that escalations can be about.
enum EscalationSubject: Sendable, Hashable {
    case task(ObjectKey)
    case pool(ObjectKey)
    case agent(ObjectKey)
    case policy(ObjectKey)
    /// The ledger of a policy's budget.
    case ledger(ObjectKey)
    /// The admission policies of the cluster.
    case admissionPolicies
    /// This process.
    case controller

    /// The admission policies are not one object, so they have no UID of their own.
    static let admissionPoliciesUID = "admission"
    static let controllerUID = "controller"
}
