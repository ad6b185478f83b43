import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Summaries

/// Whether Interlock works, as far as the role interlock-reader can tell. `Doctor` looks closer, and needs an admin.
extension ClusterSession {
    /// A sentence for each part that is known not to work.
    package func healthWarnings() async throws -> [String] {
        try await health(now: .systemNow()).filter { $0.state == .problem }.map { finding in
            "Interlock is not healthy: \(finding.message). An admin can run interlock doctor."
        }
    }

    /// The findings `controller` and `admission`, and one for each other fault that the leader reports.
    package func health(now: Timestamp) async throws -> [DoctorFinding] {
        let place = try await namespaceOfController()
        let lease = try await unlessForbidden { try await find(.lease, namespace: place, name: "interlock-controller") }
        var (controller, admission) = (
            try await controllerHealth(lease, in: place, now: now), try await admissionHealth()
        )
        (controller.check, admission.check) = ("controller", "admission")
        let report: ControllerReport? = Diagnosis.report(in: lease ?? nil, now: now)
        let others: [DoctorFinding] = ControllerReport.Part.allCases.filter { $0 != .controller }.flatMap { part in
            (report?.stuck { $0.part == part } ?? []).map { item in
                var finding = DoctorFinding(item)
                finding.check = part.rawValue
                return finding
            }
        }
        return [controller, admission] + others
    }

    /// Whether the direct writes of agents reach Interlock; nil if the user cannot find out. It never fails, because a
    /// halt must not.
    package func writeGuard(now: Timestamp) async -> WriteGuard? {
        var reported: WriteGuard?
        do {
            let place = try await namespaceOfController()
            let lease = try await unlessForbidden {
                try await find(.lease, namespace: place, name: "interlock-controller")
            }
            reported = Diagnosis.report(in: lease ?? nil, now: now)?.writeGuard
            // Only admins may read the configuration. It is more recent than the report, and needs no controller.
            let configuration = try await find(WriteWebhook.kind, namespace: nil, name: WriteWebhook.name)
            return WriteGuard(configuration, missesAgent: reported == .incomplete)
        } catch {
            return reported
        }
    }

    /// - Parameter lease: nil if the user may not read it.
    private func controllerHealth(_ lease: JSONValue??, in place: String, now: Timestamp) async throws -> DoctorFinding
    {
        let leader = lease.map { Diagnosis.leader($0, in: place, now: now) }
        if let lease, let first = Diagnosis.work(ofLeader: lease, in: place, now: now).first,
            leader?.state == .ok || first != leader
        {
            return first
        }
        let ledgers = try await unlessForbidden { try await all(SpendLedger.self) }
        let renewed = (lease ?? nil)?[path: "spec", "renewTime"]?.stringValue.flatMap(Timestamp.init(parsing:))
        // A single controller needs no lease, but it counts the costs each minute.
        let counted = ledgers?.compactMap(\.status.through).max()
        if let leader, let renewed, counted.map({ $0 - renewed < .seconds(60) }) ?? true { return leader }
        return Diagnosis.counting(ledgers, now: now)
    }

    private func admissionHealth() async throws -> DoctorFinding {
        let kind = ManifestKind.admission("ValidatingAdmissionPolicyBinding", "validatingadmissionpolicybindings")
        let name = AdmissionManifests.probedPolicy
        guard let binding = try await unlessForbidden({ try await find(kind, namespace: nil, name: name) }) else {
            return .unreadable
        }
        guard binding?[path: "spec", "validationActions"]?.arrayValue?.contains("Deny") == true else {
            return .problem(
                "the admission policy \(name) is not in force, so the identity of requesters and approvers cannot be verified",
                remedy: "run \(Invocation.command("install --apply"))")
        }
        return .ok("the policy that proves approvals is bound")
    }
}

extension Diagnosis {
    /// - Parameter ledgers: nil if the user may not read them.
    static func counting(_ ledgers: [SpendLedger]?, now: Timestamp) -> DoctorFinding {
        guard let ledgers else { return .unreadable }
        guard let last = ledgers.compactMap(\.status.through).max() else {
            return DoctorFinding(
                state: .unknown, message: "neither a lease nor a SpendLedger shows that a controller is running",
                remedy: "run \(Invocation.command("doctor"))")
        }
        guard now - last <= CostStatement.staleAfter else {
            return .problem("no controller has recorded costs since \(last)", remedy: "start the controller")
        }
        return .ok("it has recorded costs up to \(last)")
    }
}

extension DoctorFinding {
    fileprivate static let unreadable: DoctorFinding = DoctorFinding(
        state: .unknown, message: "you do not have permission to read this",
        remedy: "ask an admin for the ClusterRole interlock-reader")
}
