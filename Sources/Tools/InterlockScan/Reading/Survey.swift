import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Providers

/// What was read from a cluster. Nil stands for a list that failed, and `problems` then says why.
struct Survey: Sendable {
    var server: String = ""
    /// As in `v1.33.5-eks-113cf36`.
    var version: String?
    var caller: Caller?
    var nodes: [NodeRecord]? = []
    var nodeClaims: [NodeRecord] = []
    var offered: OfferedDevices = OfferedDevices()
    var pods: PodRequests? = PodRequests()
    var claimed: ClaimedDevices? = ClaimedDevices()
    /// NodePools, node groups, MachineDeployments and MachinePools.
    var makers: [JSONValue] = []
    var owners: MachineOwners = MachineOwners()
    var infrastructureTypes: [InfrastructureReference: String] = [:]
    var pools: [JSONValue] = []
    var books: [PriceBook] = []
    var policies: [GuardPolicy] = []
    var roles: RoleIndex? = RoleIndex()
    /// The kinds that the cluster does not have, as RBAC names them.
    var absent: Set<String> = []
    var problems: [ScanProblem] = []

    /// All that costs money, each with its group. A machine is paid for before its node joins, and if it never does.
    var machines: [NodeRecord] {
        let joined = Set((nodes ?? []).compactMap(\.providerID))
        let starting = nodeClaims.filter { $0.providerID.map { !joined.contains($0) } ?? false }
        let imported: Set<String> = Set(makers.compactMap { NodeGroupFacts($0)?.name.name })
        return ((nodes ?? []) + starting).map { record in
            var record = record
            if let computeClass = record.computeClass, !imported.contains(record.group?.name ?? "") {
                record.group = computeClass
            }
            if record.group?.maker != .nodePool { record.group = owners.owner(of: record) ?? record.group }
            record.evidence.drivers = offered.inventories(on: record.name)
            return record
        }
    }
}
