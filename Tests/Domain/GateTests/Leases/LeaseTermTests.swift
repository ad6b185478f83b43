import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Terms of leases")
struct LeaseTermTests {
    @Test(
        "a warning comes a tenth of the lease before its end, and never earlier than 15 minutes before",
        arguments: [(6 * 3600, 900), (3600, 360), (60, 6), (0, 0)])
    func warning(length: Int64, before: Int64) {
        let term = LeaseTerm(from: Fixture.now, lasting: .seconds(length))
        #expect(term.until - term.warning == .seconds(before))
    }

    @Test("a lease has two events: its warning and its end")
    func turns() {
        let term = LeaseTerm(from: Fixture.now, lasting: .hours(1))
        #expect(term.nextEvent(after: Fixture.now) == term.warning)
        #expect(!term.isEnding(at: Fixture.now))
        #expect(term.nextEvent(after: term.warning) == term.until)
        #expect(term.isEnding(at: term.warning))
        #expect(term.nextEvent(after: term.until) == nil)
        #expect(!term.isEnding(at: term.until))
    }

    @Test("the next event of a pool is the earliest of all its leases")
    func earliest() {
        var status = GPUNodePoolStatus()
        var base = EffectiveSpecTests.base(2)
        base.lease = .hours(2)
        status.admit(base, broughtBy: nil, at: Fixture.now)
        status.admittedBy = AdmittedBy()
        status.admittedBy?.at = Fixture.now
        #expect(status.nextLeaseEvent(after: Fixture.now) == Fixture.now + .seconds(7200 - 720))
        status.take(EffectiveSpecTests.activeLease(4, from: 0, until: 600), at: Fixture.now)
        #expect(status.nextLeaseEvent(after: Fixture.now) == Fixture.now + .seconds(540))
        let ended = status.scaledDown(
            by: EffectiveSpecTests.scaleDown(.leaseEnded, 1), at: Fixture.now + .seconds(7200))
        #expect(ended?.ownLease == nil)
    }

    @Test("a full history keeps the fewest nodes of the records that it merges")
    func history() {
        var records: [ScaleRecord] = []
        records.record(from: 5, to: 1, at: Fixture.now)
        for step in 0..<200 {
            let (from, to) = step.isMultiple(of: 2) ? (1 + 3 * min(step, 1), 8) : (8, 4)
            records.record(from: from, to: to, at: Fixture.now + .seconds(Int64(step)))
        }
        records.record(from: 7, to: 7, at: Fixture.now)
        #expect(records.count == 64)
        #expect(records.map { min($0.from, $0.to) }.min() == 1)
        #expect(records.first?.at == Fixture.now + .seconds(199))
    }

    @Test("a scale-down that removes no node does nothing")
    func downwards() {
        var status = GPUNodePoolStatus()
        status.admit(EffectiveSpecTests.base(4), broughtBy: nil, at: Fixture.now)
        for replicas in [4, 5] {
            #expect(status.scaledDown(by: EffectiveSpecTests.scaleDown(.idle, replicas), at: Fixture.now) == nil)
        }
        let held = status.scaledDown(by: EffectiveSpecTests.scaleDown(.idle, 2), at: Fixture.now)
        #expect(held?.admitted?.desiredReplicas == 2)
        #expect(held?.base == EffectiveSpecTests.base(4))
        #expect(held?.scaling.first?.to == 2)
        // The same reason again, further down, takes its place.
        let lower = held?.scaledDown(by: EffectiveSpecTests.scaleDown(.idle, 1), at: Fixture.now)
        #expect(lower?.scaleDowns.map(\.replicas) == [1])
    }

    @Test("a scale-down of a lease keeps an earlier scale-down of the base")
    func beneathLeases() throws {
        var status = GPUNodePoolStatus()
        status.admit(EffectiveSpecTests.base(12), broughtBy: nil, at: Fixture.now)
        status = try #require(status.scaledDown(by: EffectiveSpecTests.scaleDown(.noCapacity, 3), at: Fixture.now))
        status.take(EffectiveSpecTests.activeLease(10, from: 60), at: Fixture.now + .seconds(60))
        let later = Fixture.now + .seconds(120)
        status = try #require(status.scaledDown(by: EffectiveSpecTests.scaleDown(.noCapacity, 8), at: later))
        #expect(status.admitted?.desiredReplicas == 8)
        _ = status.endLeases(of: Set(status.activeLeases.map(\.taskUID)), at: later)
        #expect(status.admitted?.desiredReplicas == 3)
    }

    @Test("too many scale-downs become one with the lowest size")
    func manyRestraints() {
        var status: GPUNodePoolStatus? = GPUNodePoolStatus()
        status?.admit(EffectiveSpecTests.base(60, floor: 0, ceiling: 100), broughtBy: nil, at: Fixture.now)
        for number in 0..<40 {
            var scaleDown = EffectiveSpecTests.scaleDown(.budgetExhausted, 50 - number)
            scaleDown.policy = "policy-\(number)"
            status = status?.scaledDown(by: scaleDown, at: Fixture.now)
        }
        #expect(status?.scaleDowns.count == 16)
        #expect(status?.admitted?.desiredReplicas == 11)
    }

    @Test("a scale-down limits a lease that was admitted by a clock that was ahead")
    func skew() {
        var status = GPUNodePoolStatus()
        status.admit(EffectiveSpecTests.base(4), broughtBy: nil, at: Fixture.now)
        status.take(EffectiveSpecTests.activeLease(9, from: 30), at: Fixture.now)
        let held = status.scaledDown(by: EffectiveSpecTests.scaleDown(.idle, 1), at: Fixture.now)
        #expect(held?.admitted?.desiredReplicas == 1)
    }
}
