import Controllers
import InterlockAPI
import InterlockClient
import KubeCore
import KubeRuntime

/// Moves the time forward so that the controller misses nothing.
extension CompanyStage {
    /// How long the controller may take for one thing, in real time.
    static let patience = Duration.seconds(30)

    /// Stops where a lease ends or a schedule is due, because the controller would otherwise act late.
    func travel(to destination: Timestamp) async throws {
        while let stop = try await nextStop(), stop <= min(destination, .systemNow()) {
            jump(to: stop)
            try await wait(until: "the leases and schedules of \(stop) are done") {
                guard try await nextStop().map({ $0 > stop }) ?? true else { return false }
                return try await admin.all(ScheduledTask.self).allSatisfy(\.status.active.isEmpty)
            }
        }
        jump(to: destination)
    }

    /// The end of the journey. The console then finds all spend counted.
    func arrive() async throws {
        try await travel(to: .systemNow() + .seconds(60))
        try await wait(until: "the ledgers are up to date") {
            let recently = time.now + .seconds(-300)
            return try await admin.all(SpendLedger.self).allSatisfy { ledger in
                let counted = ledger.status.through ?? ledger.spec.start ?? recently
                return counted >= min(recently, ledger.spec.end ?? recently)
            }
        }
    }

    private func jump(to moment: Timestamp) {
        time.jump(to: moment)
        controller.reconcileAll()
    }

    private func nextStop() async throws -> Timestamp? {
        let leases = try await admin.all(GPUNodePool.self).flatMap(\.status.activeLeases).compactMap(\.until)
        let runs = try await admin.all(ScheduledTask.self).compactMap(\.status.nextScheduleTime)
        return (leases + runs).min()
    }

    func wait(until claim: String, _ condition: () async throws -> Bool) async throws {
        if try await holds(within: Self.patience, condition) { return }
        throw ClientError(.failed, "the demo waited in vain until \(claim)")
    }

    /// Asks again and again: a watch would end with each jump, and most waits are shorter than its handshake.
    func holds(within limit: Duration, _ condition: () async throws -> Bool) async throws -> Bool {
        let start = ContinuousClock.now
        while try await !condition() {
            let waited = ContinuousClock.now - start
            if waited > limit { return false }
            try await Task.sleep(for: .milliseconds(8) + waited / 8)
        }
        return true
    }
}
