import JSON
import KubeCore
import Summaries

extension Diagnosis {
    private static let mostListedOfReason = 5

    /// Whether a controller leads, and what it reports about itself. The most urgent finding is first.
    static func work(ofLeader lease: JSONValue?, in namespace: String, now: Timestamp) -> [DoctorFinding] {
        let lock = leader(lease, in: namespace, now: now)
        let reported = ControllerReport(lease: lease)?.stuck ?? []
        // A leader whose clock is behind seems not to renew its lock. Any other old report is out of date.
        guard lock.state == .ok else {
            return reported.filter { $0.reason == .clockSetBack }.map(DoctorFinding.init) + [lock]
        }
        return reported.isEmpty ? [lock] : reported.map(DoctorFinding.init)
    }

    /// - Parameter items: the most urgent first.
    static func stuck(_ items: [StuckItem]) -> [DoctorFinding] {
        guard !items.isEmpty else { return [.ok("no task, pool or approval is stuck")] }
        return StuckReason.allCases.flatMap { reason in
            let all = items.filter { $0.reason == reason }
            let listed = all.prefix(mostListedOfReason).map(DoctorFinding.init)
            guard all.count > listed.count else { return listed }
            let rest = DoctorFinding(
                state: reason.isFailure ? .problem : .warning,
                message: "\(reason.rawValue): \(all.count - listed.count) more",
                remedy: "\(Invocation.command("status -A -o json")) lists all")
            return listed + [rest]
        }
    }
}

extension DoctorFinding {
    init(_ item: StuckItem) {
        self.init(
            state: item.reason.isFailure ? .problem : .warning,
            message: "\(item.reason.rawValue) since \(item.since.withoutFraction): \(item.sentence)",
            remedy: item.remedy)
    }
}
