import JSON
import KubeCore
import Summaries

extension Diagnosis {
    private static let mostListedOfReason = 5

    /// Whether a controller leads, and what it reports about itself. The most urgent finding is first.
    static func work(ofLeader lease: JSONValue?, in namespace: String, now: Timestamp) -> [DoctorFinding] {
        let lock = leader(lease, in: namespace, now: now)
        let reported = ControllerReport(lease: lease)?.stuck { $0.part == .controller } ?? []
        // A leader whose clock is behind seems not to renew its lock. Any other old report is out of date.
        guard lock.state == .ok else {
            return reported.filter { $0.reason == .clockSetBack }.map(DoctorFinding.init) + [lock]
        }
        return reported.isEmpty ? [lock] : reported.map(DoctorFinding.init)
    }

    /// Nil unless the holder of the lock still renews it. An older report is out of date.
    static func report(in lease: JSONValue?, now: Timestamp) -> ControllerReport? {
        leader(lease, in: "", now: now).state == .ok ? ControllerReport(lease: lease) : nil
    }

    /// What only the leader knows about the webhooks. `doctor` tests the rest itself, which is more recent.
    ///
    /// - Parameter installed: whether the configuration of each webhook exists now.
    static func webhooks(in report: ControllerReport, installed: (writes: Bool, stamps: Bool)) -> [DoctorFinding] {
        let items: [StuckItem] = report.stuck {
            $0 == .writesWithoutVerdict || $0 == .guardMissing && !installed.writes
                || $0 == .stampsMissing && !installed.stamps
        }
        let unprobed: DoctorFinding = .warning(
            "the controller cannot test a webhook, so no alert would report its failure",
            remedy: "let the rules of interlock-writes cover configmaps; if they do, the controller's log has the cause"
        )
        return items.map(DoctorFinding.init) + (report.hasUnprobedWebhook ? [unprobed] : [])
    }

    /// - Parameter items: the most urgent first.
    static func stuck(_ items: [StuckItem]) -> [DoctorFinding] {
        guard !items.isEmpty else { return [.ok("no task, pool, lease or approval is stuck")] }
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
