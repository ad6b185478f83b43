import JSON
import KubeClient
import KubeCore

/// The kinds of Kueue, in the version that the cluster prefers.
public struct KueueKinds: Sendable {
    public let workload: ResourceKind
    public let admissionCheck: ResourceKind
    let resourceFlavor: ResourceKind

    static let group = "kueue.x-k8s.io"
    /// Both have the same fields for admission checks. The newest first.
    private static let versions = ["v1beta2", "v1beta1"]

    init(version: String) {
        workload = ResourceKind(group: Self.group, version: version, kind: "Workload", plural: "workloads")
        admissionCheck = ResourceKind(
            group: Self.group, version: version, kind: "AdmissionCheck", plural: "admissionchecks", isNamespaced: false)
        resourceFlavor = ResourceKind(
            group: Self.group, version: version, kind: "ResourceFlavor", plural: "resourceflavors", isNamespaced: false)
    }

    /// Nil if Kueue is not installed, or has only versions that are not known here.
    public static func served(by client: APIClient) async throws(APIError) -> KueueKinds? {
        let group: JSONValue
        do throws(APIError) {
            group = try await client.raw("GET", "/apis/\(Self.group)")
        } catch {
            if error.isNotFound { return nil }
            throw error
        }
        let served = Set((group["versions"]?.arrayValue ?? []).compactMap { $0["version"]?.stringValue })
        return versions.first(where: served.contains).map(KueueKinds.init)
    }
}
