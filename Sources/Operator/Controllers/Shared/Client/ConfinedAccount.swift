import KubeClient
import KubeCore
import Planning

/// A service account that the controller impersonates for one purpose.
///
/// RBAC cannot limit a role to some fields, to the objects of one owner, or to dry runs. An admission policy with the name of the
/// account does that, without limiting the roles that admins give to the controller itself.
struct ConfinedAccount: Sendable {
    enum Name: String, Sendable {
        /// Writes only the ConfigMaps of AgentConfigs.
        case delivery = "interlock-delivery"
        /// Only stops workloads. See `docs/contributing/decisions/0046`.
        case ending = "interlock-ending"
        /// Sends only dry runs.
        case planning = "interlock-planning"
    }

    let name: Name
    let namespace: String

    /// Sends requests as this account.
    func sending<Value>(_ send: () async throws -> Value) async throws -> Value {
        let user = Impersonation(user: "system:serviceaccount:\(namespace):\(name.rawValue)")
        return try await Impersonation.$current.withValue(user) { try await send() }
    }

    /// Sends requests as the controller, and again as this account if the controller's own roles do not allow them.
    func ifNeeded<Value>(_ send: () async throws -> Value) async throws -> Value {
        do { return try await send() } catch let status as Status where status.isMissingRight {
            do { return try await sending(send) } catch let other as Status where other.isMissingRight { throw status }
        }
    }
}
