import JSON
import Machines

/// Where a node runs. It decides what the name of an instance type means: `g6-standard-4` has the form of a GPU type
/// of Google Cloud, and is a CPU type of Linode.
package enum NodePlatform: Sendable, Hashable {
    /// A cloud with built-in tables of hardware and prices.
    case cloud(Cloud)
    /// Any other platform, to which those tables do not apply.
    case foreign(String)

    static let oracle: NodePlatform = .foreign("oci")

    /// By the scheme of `spec.providerID`.
    private static let clouds: [String: Cloud] = ["aws": .aws, "gce": .google, "azure": .azure]
    private static let foreignSchemes: [String] = [
        "openstack", "linode", "oci", "digitalocean", "hcloud", "vsphere", "nutanix", "ibm", "nebius", "scaleway",
        "vultr", "metal3", "kubevirt", "proxmox", "eks-hybrid",
    ]
    /// Distributions and simulators set these wherever they run.
    private static let neutralSchemes: Set<String> = ["k3s", "rke2", "kind", "kwok", "simulated"]

    private static let labels: [(key: String, platform: NodePlatform)] = [
        ("gpu.nvidia.com/class", .foreign("coreweave")), ("nebius.com/gpu-name", .foreign("nebius")),
        ("lke.linode.com/pool-id", .foreign("linode")), ("oci.oraclecloud.com/fault-domain", oracle),
        ("doks.digitalocean.com/node-pool", .foreign("digitalocean")), ("eks.amazonaws.com/nodegroup", .cloud(.aws)),
        ("cloud.google.com/gke-nodepool", .cloud(.google)), ("kubernetes.azure.com/cluster", .cloud(.azure)),
    ]

    /// Nil if nothing identifies the platform.
    init?(providerID: String?, labels: JSONValue, region: String?, evidence: NodeEvidence) {
        let scheme: String? = providerID.flatMap(Self.scheme)
        if let scheme, let cloud = Self.clouds[scheme] {
            self = .cloud(cloud)
        } else if let scheme, Self.foreignSchemes.contains(scheme) {
            self = .foreign(scheme)
        } else if let label = Self.labels.first(where: { labels[$0.key] != nil }) {
            self = label.platform
        } else if let cloud = evidence.suggestedCloud,
            scheme == nil || cloud.regions.contains(region ?? "")
        {
            self = .cloud(cloud)
        } else if let scheme {
            self = .foreign(scheme)
        } else if evidence.instanceType.flatMap(OracleShape.init) != nil {
            self = Self.oracle
        } else {
            return nil
        }
    }

    /// The foreign platform of a kind such as `OpenStackMachineTemplate` or `LinodeNodeClass`; nil for other kinds.
    package init?(templateKind: String) {
        guard let name = Self.foreignSchemes.first(where: templateKind.lowercased().hasPrefix) else { return nil }
        self = .foreign(name)
    }

    /// Nil if the ID says nothing about the platform.
    private static func scheme(of providerID: String) -> String? {
        if providerID.hasPrefix("ocid1.") { return "oci" }
        guard let end = providerID.firstIndex(of: ":") else { return "other" }
        let scheme: String = providerID[..<end].prefix(32).lowercased()
        return neutralSchemes.contains(scheme) ? nil : scheme
    }

    package var cloud: Cloud? { if case .cloud(let cloud) = self { cloud } else { nil } }

    package var isForeign: Bool { cloud == nil }

    package var name: String {
        switch self {
        case .cloud(let cloud): cloud.rawValue
        case .foreign(let name): name
        }
    }
}
