import Gate
import KubeCore
import Planning

extension ControllerContext {
    /// Whether a request that an end needs would be authorized, for the controller or for `interlock-ending`.
    func mayEnd(by verb: String, _ kind: ResourceKind, in namespace: String) async throws -> Bool {
        if try await client.may(verb, kind, in: namespace) { return true }
        // The admission policy of that account closes these namespaces.
        guard !namespace.hasPrefix("kube-"), namespace != cluster.signerFilesNow.namespace else { return false }
        do {
            return try await account(.ending).sending { try await client.may(verb, kind, in: namespace) }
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
}
