import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Seeds
import Testing

/// Whenever a machine starts, the machines that stay are within the budget. All machines together exceed it by no more than
/// the overlap that plans have named.
@Suite("Spending, with random changes of pools that have machines", .timeLimit(.minutes(10)))
struct MachinePropertyTests {
    @Test(
        "the cost of the machines never passes the budget, beyond the planned overlap",
        arguments: [21, 22, 23] as [UInt64])
    func machines(seed: UInt64) async throws {
        try await BillScenario.run(busy: 40, maxHourly: "\(MachineLife.budget)") { bill, karpenter in
            var life = MachineLife(bill: bill, karpenter: karpenter, random: SeededGenerator(seed: seed))
            for pool in MachineLife.pools { try await bill.addPool(pool, of: BillScenario.small) }
            for step in 0..<45 { try await life.step(step) }
            // A run in which nothing happens would pass, too.
            #expect(life.admitted > 5 && life.denied > 0, "seed \(seed)")
            #expect(life.mostHourly > MachineLife.budget / 2, "seed \(seed)")
        }
    }
}

private struct MachineLife {
    static let budget: Int64 = 200
    static let pools = ["one", "two", "three"]

    let bill: BillScenario
    let karpenter: SimulatedKarpenter
    var random: SeededGenerator
    var supply = BillScenario.supply(busy: 40)
    /// What plans have named since the last old node went.
    var overlap: Int64 = 0
    var admitted = 0
    var denied = 0
    var mostHourly: Int64 = 0

    mutating func step(_ number: Int) async throws {
        let pool = Self.pools.randomElement(using: &random) ?? "one"
        let size = Int.random(in: 0...4, using: &random)
        let action = Int.random(in: 0..<10, using: &random)
        switch action {
        case 0...2: try await edit(pool, ["floor": size.json])
        case 3...5:
            let types = [BillScenario.large, BillScenario.small, BillScenario.cheap, BillScenario.gaudi]
            try await edit(pool, (types.randomElement(using: &random) ?? BillScenario.large).fields)
        case 6: try await edit(pool, ["labels": ["step": .string("\(number)")]])
        case 7: try await lease(pool, nodes: size + 1, as: "lease-\(number)")
        default:
            supply.drains = action == 8 ? !supply.drains : true
            supply.limitsLag = Bool.random(using: &random)
            karpenter.set(supply)
        }
        try await check("seed \(random.seed), step \(number)")
    }

    private mutating func edit(_ pool: String, _ fields: JSONObject) async throws {
        let before = try #require(try await bill.cluster.read(GPUNodePool.self, bill.key(pool)))
        let status = try await write(.object(fields), to: pool)
        guard status.conditions[ConditionType.ready]?.reason != "Denied" else {
            denied += 1
            let spec = before.spec.json
            let earlier = JSONObject(fields.map { ($0.key, spec[$0.key] ?? .null) })
            _ = try await write(.object(earlier), to: pool)
            return
        }
        admitted += 1
        if fields["floor"] == nil { overlap += (before.status.admittedHourlyCost?.millionths ?? 0) / 1_000_000 }
    }

    private func write(_ fields: JSONValue, to pool: String) async throws -> GPUNodePoolStatus {
        let written = try await bill.cluster.edit(GPUNodePool.self, bill.key(pool), ["spec": fields])
        let generation = Int(written[path: "metadata", "generation"]?.integerValue ?? 0)
        return try await bill.expect("judge the edit", in: pool) {
            $0.observedGeneration == generation
                && !["Admitted", "Waiting"].contains($0.conditions[ConditionType.ready]?.reason)
        }
    }

    /// A lease that ends at once, because its task is deleted.
    private mutating func lease(_ pool: String, nodes: Int, as name: String) async throws {
        let task = try await bill.scenario.base.submit([.scale(pool, to: nodes)], as: name) {
            $0.spec.lease = .hours(1)
        }
        let decided = try await bill.cluster.expect(AgentTask.self, task, to: "be decided") {
            $0.status.admission != nil || $0.status.phase == .denied || $0.status.verdict?.decision == .deny
        }
        if decided.status.admission != nil {
            try await bill.expect("adopt the lease", in: pool) { !$0.activeLeases.isEmpty }
            try await check("seed \(random.seed), \(name)")
        }
        try await bill.delete(AgentTask.kind, name)
        try await bill.expect("end the lease", in: pool) { $0.activeLeases.isEmpty }
    }

    private mutating func check(_ place: String) async throws {
        for pool in Self.pools {
            let drains = supply.drains
            try await bill.expect("have the admitted nodes (\(place))", in: pool) { status in
                let staying = status.machines.filter { !$0.isDraining }.reduce(0) { $0 + $1.nodes }
                return staying == status.admitted?.desiredReplicas
                    && (!drains || status.leaving.isEmpty && status.hourlyCost == status.admittedHourlyCost)
            }
        }
        // On a busy machine, the list after a launch can come too late to show the nodes of a lease.
        for machines in bill.takeLaunches() + [try await bill.machines()] {
            let all = machines.reduce(0) { $0 + $1.hourly }
            let staying = machines.filter { !$0.isLeaving }.reduce(0) { $0 + $1.hourly }
            #expect(staying <= Self.budget, "\(place): \(machines)")
            #expect(all <= Self.budget + overlap, "\(place), with an overlap of \(overlap): \(machines)")
            mostHourly = max(mostHourly, all)
        }
        if supply.drains { overlap = 0 }
    }
}
