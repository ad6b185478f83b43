import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers
import Synchronization

/// Records since when the admission policies are in force, and records an event when that changes. Only the leader does
/// this.
struct AdmissionPolicyReconciler: Reconciler {
    /// The only key: all policies together.
    static let key = ObjectKey(name: "admission-policies")

    let context: ControllerContext
    let monitor: AdmissionPolicyMonitor
    let reported: ReportedEnforcement

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        let state = monitor.enforcement
        if let event = reported.event(for: state) { context.events.record(event) }
        guard case .inForce(let versions) = state else {
            return monitor.isUnenforced ? try await probeAgain() : .waitForChange
        }
        let record = EnforcementRecord(namespace: monitor.settings.namespace, versions: versions)
        if monitor.trustBasis.policies == nil {
            // Wait for the earlier records: without them, an upgrade would look like a gap in enforcement.
            guard monitor.records.hasSynced else { return .after(.seconds(1)) }
            // The monitor is comparing these versions now.
            guard let left = monitor.graceLeft(for: versions) else { return .after(.seconds(1)) }
            if left > .zero { return .after(left) }
        }
        guard try await isEnforced() else { return .after(.seconds(1)) }
        if monitor.trustBasis.policies == nil {
            try await versions.confirm(at: context.client)
            try await write(record)
        }
        try await deleteRecords(except: record)
        return probe == nil ? .waitForChange : .after(monitor.settings.probePeriod)
    }

    private func write(_ record: EnforcementRecord) async throws {
        // Check the API server, because the cache may not show the record yet. An existing record is immutable.
        guard try await context.client.get(record.reference) == nil else { return }
        var earlier: [PoliciesInForce] = []
        // Read from the API server: the cache may still show a record that was deleted after a gap in enforcement.
        for key in monitor.recordKeys {
            let found = try await context.client.get(ResourceReference(kind: .configMap, key: key))
            if let policies = found.flatMap(record.predecessor(in:)) { earlier.append(policies) }
        }
        _ = try await context.client(of: self).apply(
            record.reference, record.manifest(continuing: earlier.max { $0.since < $1.since }),
            as: OwnedObjects.manager, mode: ApplyMode())
    }

    private var probe: EnforcementProbe? {
        monitor.settings.expected.probedPolicy.map {
            EnforcementProbe(policy: $0, namespace: monitor.settings.namespace)
        }
    }

    /// Tests whether the policies are enforced. If they are not, deletes every record, because the authors of
    /// annotations cannot be verified during that time.
    private func isEnforced() async throws -> Bool {
        guard let mismatch = try await probe?.mismatch(at: context.client(of: self)) else {
            monitor.setUnenforced(nil)
            return true
        }
        monitor.setUnenforced(mismatch)
        try await deleteRecords(except: nil)
        return false
    }

    private func probeAgain() async throws -> Outcome {
        try await isEnforced() ? .after(.milliseconds(20)) : .after(min(monitor.settings.probePeriod, .seconds(10)))
    }

    /// Deletes the records of older policy versions, which can never be in force again.
    private func deleteRecords(except record: EnforcementRecord?) async throws {
        for key in monitor.recordKeys where key != record?.key {
            let reference = ResourceReference(kind: .configMap, key: key)
            guard let found = try await context.client.get(reference),
                let uid = found[path: "metadata", "uid"]?.stringValue
            else { continue }
            try await context.client(of: self).delete(reference, uid: uid, resourceVersion: nil)
        }
    }
}
