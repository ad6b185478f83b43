import Gate
import InterlockAPI
import InterlockClient
import KubeCore

/// The accelerators of a cluster: what they cost, what they could cost, who uses them and who can change them.
package struct ClusterScan: Sendable {
    /// The host of the API server.
    package var server: String
    package var time: Timestamp
    package var prices: ScanPrices
    /// Nil if the API server did not say who asks.
    package var caller: Caller?
    /// Nil if nothing shows a managed Kubernetes.
    package var platform: SeparationWarning.Platform?
    /// All nodes, also those without accelerators; nil if they could not be read.
    package var allNodes: Int?
    /// The dearest first. Groups that can have no accelerators are left out.
    package var groups: [ScannedGroup] = []
    /// The dearest first; nil if the pods could not be read.
    package var namespaces: [NamespaceUse]?
    /// Nil if the roles could not be read.
    package var accounts: [AccountAccess]?
    /// The cluster's own; empty without an installation.
    package var policies: [GuardPolicy] = []
    package var problems: [ScanProblem] = []

    package init(server: String, time: Timestamp, prices: ScanPrices) {
        self.server = server
        self.time = time
        self.prices = prices
    }

    package var nodes: Int { groups.reduce(0) { $0 + $1.nodes } }

    package var gpus: Int { groups.reduce(0) { $0 + $1.gpus } }

    /// Whether groups may be missing, because nodes or the objects that make them could not be read.
    package var mayLackGroups: Bool { problems.contains { $0.hidesGroups } }

    package var hourly: Amount {
        groups.reduce(Amount(.zero, isWhole: allNodes != nil)) { $0 + $1.hourly }
    }

    /// What the limits of all groups allow. It is not whole if one of them has no limit, or none that is known.
    package var hourlyAtLimits: Amount {
        groups.reduce(Amount(.zero, isWhole: !mayLackGroups)) { $0 + $1.hourlyAtLimit }
    }

    /// What no pod asks for; nil if the pods could not be read.
    package var unrequested: GPUShare? {
        guard namespaces != nil else { return nil }
        return groups.map { $0.unrequested ?? .unknown }.reduce(GPUShare(), +)
    }
}

/// Something that the scan could not find out, or that a user should know before relying on it.
package struct ScanProblem: Sendable, Hashable {
    package enum Kind: String, Sendable {
        /// The caller may not list a kind.
        case missingRight = "MissingRight"
        /// A list failed for another reason.
        case notRead = "NotRead"
        case brokenObject = "BrokenObject"
        case unknownMachine = "UnknownMachine"
        case unknownPrice = "UnknownPrice"
        case oldPrices = "OldPrices"
        /// Pods have devices that may be accelerators.
        case uncountedDevices = "UncountedDevices"
        case separationOfDuties = "SeparationOfDuties"
    }

    package var kind: Kind
    /// One sentence without a full stop. It contains text of other users.
    package var message: String
    var hidesGroups: Bool = false
}
