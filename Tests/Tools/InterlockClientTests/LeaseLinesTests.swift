import InterlockAPI
import InterlockTestKit
import KubeCore
import Testing

@testable import InterlockClient

@Suite("Leases in words")
struct LeaseLinesTests {
    static let noon = Timestamp(seconds: 1_795_003_200)

    private func pool(_ change: (inout GPUNodePoolStatus) -> Void) -> [String] {
        var pool = GPUNodePool.make("gpus", in: "dev")
        pool.status.admitted = pool.spec
        change(&pool.status)
        return LeaseLines.lines(of: pool)
    }

    private func activeLease(_ replicas: Int, until: Timestamp?) -> ActiveLease {
        var activeLease = ActiveLease()
        activeLease.task = "dev/burst"
        activeLease.replicas = replicas
        activeLease.until = until
        return activeLease
    }

    @Test("a pool lists each lease with its task and end")
    func leases() {
        #expect(pool { _ in }.isEmpty)
        let lines = pool {
            $0.activeLeases = [activeLease(6, until: Self.noon), activeLease(1, until: Self.noon + .seconds(3_600))]
        }
        #expect(
            lines == [
                "lease     6 nodes for task dev/burst until \(Self.noon)",
                "lease     1 node for task dev/burst until \(Self.noon + .seconds(3_600))",
            ])
    }

    @Test("a pool's own lease is listed until it ends")
    func own() {
        func lines(_ change: (inout GPUNodePoolStatus) -> Void) -> [String] {
            pool {
                $0.admitted?.lease = .hours(2)
                $0.admittedBy = AdmittedBy()
                $0.admittedBy?.at = Self.noon
                change(&$0)
            }
        }
        #expect(lines { _ in } == ["lease     the pool's own, until \(Self.noon + .seconds(7_200))"])
        let ended = lines {
            var scaleDown = ScaleDown()
            scaleDown.reason = .leaseEnded
            scaleDown.replicas = 1
            scaleDown.at = Self.noon + .seconds(7_200)
            scaleDown.message = "the pool's own lease has ended"
            $0.scaleDowns = [scaleDown]
        }
        #expect(
            ended == [
                "scaled    down to 1 node (LeaseEnded) at \(Self.noon + .seconds(7_200)): the pool's own lease has ended"
            ])
    }

    @Test("a scale-down is listed with its reason, and text of a provider is safe on the terminal")
    func scaleDowns() {
        let lines = pool {
            var scaleDown = ScaleDown()
            scaleDown.reason = .noCapacity
            scaleDown.replicas = 0
            scaleDown.message = "2 of 2 nodes did not come within 30 min: no \u{1B}[2Jcapacity\nlease     9 nodes"
            $0.scaleDowns = [scaleDown]
        }
        #expect(lines.count == 1)
        #expect(lines.first?.hasPrefix("scaled    down to 0 nodes (NoCapacity): 2 of 2 nodes did not come") == true)
        // As it is printed.
        #expect(lines.map { printable($0) }.allSatisfy { !$0.contains("\u{1B}") && !$0.contains("\n") })
    }

    private func task(_ change: (inout AgentTask) -> Void) -> [String] {
        var task = AgentTask.make("burst", in: "dev", agent: "bot", changes: [])
        change(&task)
        return LeaseLines.lines(of: task)
    }

    @Test("a task shows the end of its lease, once it has begun")
    func tasks() {
        #expect(task { _ in }.isEmpty)
        #expect(task { $0.spec.lease = .hours(6) }.isEmpty)
        let running = task {
            $0.spec.lease = .hours(6)
            $0.status.admission = TaskAdmission()
            $0.status.lease = LeaseStatus()
            $0.status.lease?.until = Self.noon
        }
        #expect(running == ["lease     until \(Self.noon)"])
        let ended = task {
            $0.spec.lease = .hours(6)
            $0.status.lease = LeaseStatus()
            $0.status.lease?.until = Self.noon
            $0.status.lease?.endedAt = Self.noon + .seconds(1)
        }
        #expect(ended == ["lease     ended at \(Self.noon + .seconds(1))"])
    }

    @Test("a renewal that waits shows the current lease")
    func renewal() {
        let lines = task {
            $0.spec.lease = .hours(2)
            $0.status.lease = LeaseStatus()
            $0.status.lease?.until = Self.noon
        }
        #expect(lines == ["lease     until \(Self.noon)"])
    }
}
