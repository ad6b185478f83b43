import Gate
import KubeClient
import KubeCore

extension ControllerContext {
    /// Sends a request that an end needs. If the controller's own roles do not allow it, as after the removal of an agent, it
    /// is sent again as the account `interlock-ending`, which can only stop workloads. See
    /// `docs/contributing/decisions/0046`.
    func withRightToEnd<Value>(_ send: () async throws -> Value) async throws -> Value {
        do { return try await send() } catch let status as Status where status.isMissingRight {
            do { return try await Impersonation.$current.withValue(endingAccount) { try await send() } } catch let other
                as Status where other.isMissingRight
            {
                throw status
            }
        }
    }

    /// Whether such a request would be authorized.
    func mayEnd(by verb: String, _ kind: ResourceKind, in namespace: String) async throws -> Bool {
        if try await client.may(verb, kind, in: namespace) { return true }
        // The admission policy of that account closes these namespaces.
        guard !namespace.hasPrefix("kube-"), namespace != cluster.signerFilesNow.namespace else { return false }
        do {
            return try await Impersonation.$current.withValue(endingAccount) {
                try await client.may(verb, kind, in: namespace)
            }
        } catch let status as Status where status.isMissingRight {
            return false
        }
    }

    /// Kueue's Workload; nil if Kueue is not installed.
    func queuedWorkloadKind() async throws -> ResourceKind? {
        for version in ["v1beta2", "v1beta1", "v1"] {
            if let kind = try await client.resourceKind("Workload", apiVersion: "kueue.x-k8s.io/\(version)") {
                return kind
            }
        }
        return nil
    }

    private var endingAccount: Impersonation {
        Impersonation(user: "system:serviceaccount:\(cluster.signerFilesNow.namespace):interlock-ending")
    }
}
