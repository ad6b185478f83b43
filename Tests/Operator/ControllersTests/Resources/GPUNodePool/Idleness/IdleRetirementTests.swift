import Gate
import InterlockAPI
import InterlockTestKit
import KubeCore
import Providers
import Testing

@testable import Controllers

private typealias Base = IdlenessMachineTests

@Suite("Idleness: an autoscaled pool")
struct IdleRetirementTests {
    private static func machine(_ name: String, created: Int, size: Int = 1, isDraining: Bool = false) -> PoolMachine {
        var machine = PoolMachine.node(name, created: Base.at(created))
        machine.size = size
        machine.isDraining = isDraining
        return machine
    }

    private static let two: [PoolMachine] = [machine("old", created: -300), machine("young", created: -200)]

    /// A check at minute 10 of a pool of size 16 that retires its nodes after an hour.
    private func finding(
        _ machines: [PoolMachine], floor: Int = 0, since: Int = -60, listed: [String] = [],
        use: PoolUse = .used(0, by: nil), admittedAt: Int? = nil
    ) throws -> IdlenessMachine.Finding {
        let criteria = try #require(
            try IdlenessCriteria(for: Base.pool(retireAfterIdle: .hours(1)), under: [], namespaceLabels: [:]))
        var earlier = IdleObservation()
        earlier.since = Base.at(since)
        earlier.observedAt = Base.at(9)
        earlier.retiring = listed
        let check = IdlenessMachine.Check(
            use: use, youngest: nil, replicas: 16, floor: floor, admittedAt: admittedAt.map(Base.at), lastNotIdle: nil,
            at: Base.at(10), autoscaled: machines)
        return IdlenessMachine(criteria: criteria).finding(after: earlier, check)
    }

    @Test("its machines retire when the time is up, and its size stays")
    func retires() throws {
        #expect(try finding(Self.two, since: -40).observation.retiring.isEmpty)
        let due = try finding(Self.two)
        #expect(due.observation.retiring == ["old", "young"])
        #expect(!due.mustScaleDown && due.newlyRetiring.count == 2)
        #expect(try finding(Self.two, listed: ["old", "young"]).newlyRetiring.isEmpty)
    }

    @Test("the floor keeps running, and an earlier choice stays")
    func keepsFloor() throws {
        #expect(try finding(Self.two, floor: 1).observation.retiring == ["young"])
        #expect(try finding(Self.two, floor: 1, listed: ["old"]).observation.retiring == ["old"])
        let large = try finding([Self.machine("large", created: -300, size: 8)], floor: 1)
        #expect(large.state == .atFloor && large.observation.retiring.isEmpty)
    }

    @Test("use, an unknown utilisation and an admitted change each cancel the drains that have not begun")
    func cancelled() throws {
        let machines: [PoolMachine] = Self.two + [Self.machine("going", created: -100, isDraining: true)]
        let listed: [String] = ["going", "gone", "old", "young"]
        #expect(try finding(machines, listed: listed).observation.retiring == ["going", "old", "young"])
        #expect(try finding(machines, listed: listed, use: .used(0.5, by: nil)).observation.retiring == ["going"])
        #expect(try finding(machines, listed: listed, use: .unknown("down")).observation.retiring == ["going"])
        #expect(try finding(machines, listed: listed, admittedAt: 9).observation.retiring == ["going"])
    }

    @Test("without nodes it is not idle, so the time starts again for the next ones")
    func empty() throws {
        let found = try finding([], listed: ["gone"])
        #expect(found.state == .atFloor && found.observation.since == nil)
        #expect(found.observation.retiring.isEmpty && !found.mustScaleDown)
    }

    @Test("the saving is the cost of the machines that ran, and not of the limit")
    func saving() throws {
        var spec = GPUNodePoolSpec()
        spec.gpuClass = "nvidia-h100-80gb"
        spec.gpusPerNode = 1
        spec.region = "us-east-1"
        spec.replicas = 16
        let prices = PriceTable(books: [PriceBook.make()], at: Base.start)
        let note = try finding(Self.two).retirementNote(for: spec, at: prices)
        #expect(note?.hasPrefix("Idle: removing 2 nodes, -20.00 USD per hour") == true)
    }
}
