import Controllers
import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore
import KubeRuntime

/// Moves the time forward so that the controller misses nothing.
///
/// It wakes only what is due, and reads objects without decoding them: both would take most of the demo's time.
extension CompanyStage {
    /// How long the controller may take for one thing, in real time.
    static let patience = Duration.seconds(30)

    /// The end of a lease, or the time of a schedule.
    private struct Appointment {
        let time: Timestamp
        let kind: ResourceKind
        let key: ObjectKey
    }

    /// Stops at each appointment on the way, because the controller would otherwise act late.
    func travel(to destination: Timestamp) async throws {
        while let next = try await nextAppointment(), next.time <= min(destination, .systemNow()) {
            time.jump(to: next.time)
            if next.kind == ScheduledTask.kind { try await countSpend() }
            controller.reconcile(next.kind, next.key)
            try await wait(until: "\(next.kind.kind) \(next.key) has processed the event due at \(next.time)") {
                let object = try await admin.named(next.kind, next.key)
                return object[path: "status", "active"] == nil
                    && Self.times(of: object).allSatisfy { $0 > next.time }
            }
        }
        time.jump(to: destination)
    }

    /// The end of the journey.
    func arrive() async throws {
        try await travel(to: .systemNow() + .seconds(60))
        try await countSpend()
        controller.reconcileAll()
    }

    /// Without this, the next task would first have to wait for its ledger.
    func countSpend() async throws {
        // The gate takes a ledger for current during ten minutes.
        let recently = time.now + .seconds(-480)
        func isCounted() async throws -> Bool {
            try await objects(SpendLedger.kind).allSatisfy { ledger in
                let counted = Self.time(ledger[path: "status", "through"]) ?? Self.time(ledger[path: "spec", "start"])
                return counted ?? recently >= min(recently, Self.time(ledger[path: "spec", "end"]) ?? recently)
            }
        }
        if try await isCounted() { return }
        controller.countSpend()
        try await wait(until: "the ledgers are up to date", isCounted)
    }

    private func nextAppointment() async throws -> Appointment? {
        var all: [Appointment] = []
        for kind in [GPUNodePool.kind, ScheduledTask.kind] {
            for object in try await objects(kind) {
                let key = try ObjectMeta(json: object["metadata"] ?? .null).key
                all += Self.times(of: object).map { Appointment(time: $0, kind: kind, key: key) }
            }
        }
        return all.min { $0.time < $1.time }
    }

    private static func times(of object: JSONValue) -> [Timestamp] {
        let leases = object[path: "status", "overlays"]?.arrayValue ?? []
        return (leases.map { $0["until"] } + [object[path: "status", "nextScheduleTime"]]).compactMap(time)
    }

    private static func time(_ json: JSONValue?) -> Timestamp? { json?.stringValue.flatMap(Timestamp.init(parsing:)) }

    private func objects(_ kind: ResourceKind) async throws -> [JSONValue] {
        try await admin.client.listAll(kind, options: ListOptions(dropsManagedFields: true)).objects
    }

    func wait(until claim: String, _ condition: () async throws -> Bool) async throws {
        if try await holds(within: Self.patience, condition) { return }
        throw ClientError(.failed, "the demo timed out waiting until \(claim)")
    }

    /// Asks again and again, because most waits are shorter than the handshake of a watch.
    func holds(within limit: Duration, _ condition: () async throws -> Bool) async throws -> Bool {
        let start = ContinuousClock.now
        repeat {
            try await Task.sleep(for: .milliseconds(10) + (ContinuousClock.now - start) / 8)
            if try await condition() { return true }
        } while ContinuousClock.now - start < limit
        return false
    }
}
