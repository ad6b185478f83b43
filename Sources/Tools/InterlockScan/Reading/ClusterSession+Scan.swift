import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore
import Providers

extension ClusterSession {
    /// Finds and prices the accelerators of the cluster. It only reads, and needs no installation.
    ///
    /// - Parameters:
    ///   - books: instead of the cluster's PriceBooks. Without either, the list prices count.
    ///   - region: of groups and nodes that name none.
    ///   - progress: gets a line for each list, and for each page of a long one.
    /// - Throws: only if the server does not answer at all, or does not know the user.
    package func scan(
        books: [PriceBook]? = nil, region: String? = nil, at time: Timestamp,
        progress: @escaping (String) -> Void = { _ in }
    ) async throws -> ClusterScan {
        var reader = try await ClusterReader(client: client, progress: progress)
        var survey = Survey()
        // Only host and port: people pass the result on, and an address can have a password.
        let authority = client.configuration.server.split(separator: "/").dropFirst().first
        survey.server = String(authority?.split(separator: "@").last ?? "")
        try await reader.readMachines(into: &survey)
        try await reader.readMakers(into: &survey)
        try await reader.readInterlock(into: &survey, withBooks: books == nil)
        try await reader.readUse(into: &survey)
        try await reader.readRoles(into: &survey)
        do {
            survey.caller = try await caller()
            survey.version = try await client.raw("GET", "/version")["gitVersion"]?.stringValue
        } catch {
            let message = "separation of duties is only partially checked: \(ClientError(error).message)"
            survey.problems.append(ScanProblem(kind: .notRead, message: message))
        }
        survey.absent = reader.absent
        survey.problems = reader.problems + survey.problems
        progress("pricing")
        return ClusterScan(survey, books: books, region: region, at: time)
    }
}

extension ClusterReader {
    fileprivate mutating func readMachines(into survey: inout Survey) async throws(APIError) {
        // The claims come first: a node that joins between the two lists is then in both, and not in none.
        survey.nodeClaims =
            try await summary(
                of: .nodeClaim, loss: "nodes that have not registered yet are missing", startingWith: []
            ) { $0.append(NodeRecord($1)) } ?? []
        survey.nodes = try await summary(
            of: .node, loss: "the running nodes and their usage are unknown", hidesGroups: true, startingWith: []
        ) { $0.append(NodeRecord($1)) }
        survey.offered =
            try await summary(
                of: OfferedDevices.kind, loss: "nodes that only a DRA driver describes are missing",
                startingWith: OfferedDevices()
            ) { $0.add(slice: $1) } ?? OfferedDevices()
    }

    fileprivate mutating func readMakers(into survey: inout Survey) async throws(APIError) {
        for kind in [.nodePool, .machineDeployment, .machinePool] + NodeGroupLayout.all.map(\.resource) {
            let loss = "their limits are unknown, and those without nodes are missing"
            survey.makers += try await objects(of: kind, loss: loss, hidesGroups: true) ?? []
        }
        survey.owners =
            try await summary(
                of: .machine, loss: "Cluster API nodes are grouped only by their annotations",
                startingWith: MachineOwners()
            ) { $0.add(machine: $1) } ?? MachineOwners()
        let referenced = Set(survey.makers.map { InfrastructureReference(of: $0).kind })
        for kind in InfrastructureKind.all where referenced.contains(kind.name) {
            let loss = "their instance types are unknown"
            for object in try await objects(of: kind.resource, loss: loss, hidesGroups: true) ?? [] {
                let reference = InfrastructureReference(kind: kind.name, key: object.key)
                survey.infrastructureTypes[reference] = kind.instanceType(in: object)
            }
        }
    }

    fileprivate mutating func readInterlock(into survey: inout Survey, withBooks: Bool) async throws(APIError) {
        survey.pools = try await objects(of: GPUNodePool.kind, loss: "governed groups may not show their pools") ?? []
        let policies = try await objects(of: GuardPolicy.kind, loss: "the user identities that they define are unknown")
        survey.policies = Self.decoded(policies ?? [], problems: &survey.problems)
        guard withBooks else { return }
        let books = try await objects(of: PriceBook.kind, loss: "the list prices are used")
        survey.books = Self.decoded(books ?? [], problems: &survey.problems)
    }

    fileprivate mutating func readUse(into survey: inout Survey) async throws(APIError) {
        guard survey.nodes != nil else { return survey.pods = nil }
        survey.pods = try await summary(
            of: .pod, where: PodRequests.selector, loss: "GPU allocation is unknown", startingWith: PodRequests()
        ) { $0.add(pod: $1) }
        guard survey.pods?.nodesWithClaims.isEmpty == false else { return }
        survey.claimed = try await summary(
            of: ClaimedDevices.kind, loss: "devices that are allocated through DRA are not counted",
            startingWith: ClaimedDevices()
        ) { $0.add(claim: $1) }
    }

    /// A part of the roles would make accounts look harmless that are not, so one missing list leaves none.
    fileprivate mutating func readRoles(into survey: inout Survey) async throws(APIError) {
        for kind in RoleIndex.kinds {
            let roles = try await summary(
                of: kind, loss: "it is unknown who can change GPU capacity", startingWith: survey.roles ?? RoleIndex()
            ) { $0.add($1.value) }
            if survey.roles != nil { survey.roles = roles }
        }
    }

    private static func decoded<Resource: CustomResource>(
        _ objects: [JSONValue], problems: inout [ScanProblem]
    ) -> [Resource] {
        var resources: [Resource] = []
        for object in objects {
            do throws(DecodingFailure) {
                resources.append(try Resource(json: object))
            } catch {
                let message = "\(Resource.kind.kind) \(object.key) cannot be read and is omitted: \(error)"
                problems.append(ScanProblem(kind: .brokenObject, message: message))
            }
        }
        return resources
    }
}
