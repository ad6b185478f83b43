import CDataFiles
import JSON
import KubeCore
import Text
import YAML

/// The CustomResourceDefinitions of Karpenter (karpenter.sh/v1), Cluster API (cluster.x-k8s.io/v1beta2) and Kueue for tests:
/// the field names, validation and subresources that Interlock uses.
///
/// They are not copies of the originals. Fields that Interlock does not use are accepted without validation.
/// The files are in `CDataFiles/data/crds`.
public enum ProviderDefinitions {
    /// - Parameter isStatic: whether NodePools have `spec.replicas`, as in Karpenter since 1.8.
    public static func nodePool(isStatic: Bool = true) throws -> JSONValue {
        let text = String(embedded: il_crd_nodepools())
        var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        lines.removeAll { !isStatic && $0.contains("# static") }
        return try parsed(lines.joined(separator: "\n"))
    }

    public static func nodeClaim() throws -> JSONValue { try parsed(String(embedded: il_crd_nodeclaims())) }
    public static func machineDeployment() throws -> JSONValue {
        try parsed(String(embedded: il_crd_machinedeployments()))
    }
    public static func machinePool() throws -> JSONValue { try parsed(String(embedded: il_crd_machinepools())) }
    public static func machine() throws -> JSONValue { try parsed(String(embedded: il_crd_machines())) }

    public static func karpenter(isStatic: Bool = true) throws -> [JSONValue] {
        [try nodePool(isStatic: isStatic), try nodeClaim()]
    }

    public static func clusterAPI() throws -> [JSONValue] {
        [try machineDeployment(), try machinePool(), try machine()]
    }

    public static func kueue() throws -> [JSONValue] {
        [try parsed(String(embedded: il_crd_admissionchecks())), try parsed(String(embedded: il_crd_workloads()))]
    }

    static func parsed(_ text: String) throws -> JSONValue {
        guard let document = try YAMLParser.documents(in: text, source: "ProviderDefinitions").first else {
            throw DecodingFailure(field: "", message: "a definition is empty")
        }
        return document.value
    }
}
