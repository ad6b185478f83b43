import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// Writes the admitted content to a pool's target. It takes fields from other managers only to correct drift, to scale
/// down, or where they merely repeat the value that Interlock wrote.
struct ProviderApplier: Sendable {
    enum Result: Sendable {
        /// The target has the admitted content.
        case applied(JSONValue?)
        /// Another client changed the target meanwhile. Check again after this time.
        case outdated(Duration)
        case blocked(ProvisioningError)
        /// Other managers own fields. The message names them and says what to do.
        case conflict(String)
        /// The API server rejects the content. The message says why.
        case rejected(String)
        /// Interlock corrects the drift after this time.
        case delayed(String, Duration)

        var isApplied: Bool { if case .applied = self { true } else { false } }
    }

    /// Limits the work if another client writes the target all the time.
    private static let contentionDelay = Duration.seconds(1)

    let provisioner: PoolProvisioner
    let wanted: ProvidedObject
    let found: JSONValue?

    private var title: String { "\(wanted.reference.kind.kind) \(wanted.reference.key.name)" }

    private func wasApplied(_ status: GPUNodePoolStatus) -> Bool {
        guard let earlier = status.provider else { return false }
        return earlier.names(wanted.reference) && earlier.replicas != nil
    }

    func write(_ status: inout GPUNodePoolStatus) async throws -> Result {
        let result = try await writeContent(&status)
        guard case .applied(let target?) = result, let patch = cleanup(of: target) else { return result }
        do {
            let client = provisioner.providers.context.client(of: provisioner)
            return .applied(try await client.merge(wanted.reference, patch, into: .object))
        } catch let answer as Status where answer.hasCode(.conflict) {
            // The pool must not become Ready yet, because its author treats that as the signal to remove the fields
            // from the manifest.
            return .outdated(.requeueDelay)
        }
    }

    /// A merge patch with what server-side apply cannot do; nil if nothing is left.
    private func cleanup(of target: JSONValue) -> JSONValue? {
        let handover = LastApplied.patch(of: target, without: wanted.handedOver)
        let left = wanted.absent.filter { target.setting(nil, at: $0[...]) != target }
        guard !left.isEmpty, let version = target[path: "metadata", "resourceVersion"] else { return handover }
        return left.reduce(handover ?? ["metadata": ["resourceVersion": version]]) {
            $0.setting(.some(.null), at: $1[...])
        }
    }

    /// Writes the wanted fields, and repeats all others that Interlock owns as they are.
    func writeOverOwnFields() async throws -> Result {
        guard let found else { return .outdated(.requeueDelay) }
        var whole = wanted
        whole.manifest = ProviderFields.own(in: found, with: wanted.manifest)
        let contested = ProviderFields(whole.manifest, in: found).differences.flatMap(\.owners)
        return try await ProviderApplier(provisioner: provisioner, wanted: whole, found: found)
            .apply(isForced: contested.allSatisfy(mayTakeField))
    }

    private var createsTarget: Bool {
        (provisioner.provider as? any MachineProvider).map { type(of: $0).createsTargets } ?? false
    }

    private var isRestored: Bool { wanted.ownership == .restored }

    /// On a target that Interlock created, it was the first writer and may take any field. On a user's target, a
    /// manager that uses server-side apply releases a field when its manifest drops it, so only other managers, which
    /// would keep it forever, lose the field.
    private func mayTakeField(from owner: ProviderFields.Owner) -> Bool { createsTarget || !owner.isApplying }

    /// Whether to force ownership of fields that Interlock changes and that other managers have come to share, for
    /// example through an edit that they reverted.
    private func takesBack(_ fields: ProviderFields) -> Bool {
        let contested = fields.differences.filter { !$0.owners.isEmpty }
        return contested.contains(where: \.isOurs)
            && contested.allSatisfy { lowersSharedSize($0) || $0.owners.allSatisfy(mayTakeField) }
    }

    /// Whether this reduces a size that another manager shares. A manifest with the previous size must not keep nodes
    /// that are no longer admitted.
    private func lowersSharedSize(_ difference: ProviderFields.Difference) -> Bool {
        func number(_ value: JSONValue?) -> Int64? { value?.integerValue ?? value?.stringValue.flatMap { Int64($0) } }
        guard difference.isOurs, wanted.sizeFields.contains(difference.path), let new = number(difference.wanted),
            let old = number(difference.found)
        else { return false }
        return new < old
    }

    private func writeContent(_ status: inout GPUNodePoolStatus) async throws -> Result {
        guard let found else {
            guard wasApplied(status) else { return try await apply(isForced: false) }
            return try await correctDrift(.deleted(title), isForced: false, &status)
        }
        let fields = ProviderFields(wanted.manifest, in: found)
        if wanted.ownership == .forced {
            return fields.isSettled ? .applied(found) : try await apply(isForced: true)
        }
        let drifted = wasApplied(status) ? fields.differences.filter(isDrift) : []
        guard !drifted.isEmpty else {
            provisioner.clearDrift(&status)
            if fields.isSettled { return .applied(found) }
            let result = try await apply(isForced: isRestored || wasApplied(status) && takesBack(fields))
            // Without its size field, a target has no limit or a default one. So the size is restored first, and the
            // drift is reported afterward.
            let removed = fields.differences.filter { wanted.sizeFields.contains($0.path) && !$0.isOurs }
            if result.isApplied, wasApplied(status), !removed.isEmpty {
                provisioner.markDrift(.removed(title, removed.map(\.name)), isCorrected: true, &status)
            }
            return result
        }
        let drift = ProviderDrift.changed(title, drifted)
        guard isRestored || provisioner.admitted.correctsDrift else {
            provisioner.markDrift(drift, isCorrected: false, &status)
            return try await apply(isForced: false)
        }
        return try await correctDrift(drift, isForced: true, &status)
    }

    private func isDrift(_ difference: ProviderFields.Difference) -> Bool {
        !difference.isOurs && !difference.owners.isEmpty && !wanted.isShared(difference.path)
            && (!isRestored || wanted.sizeFields.contains(difference.path))
    }

    private func correctDrift(
        _ drift: ProviderDrift, isForced: Bool, _ status: inout GPUNodePoolStatus
    ) async throws -> Result {
        let (backoff, uid) = (provisioner.providers.driftBackoff, provisioner.pool.metadata.uid)
        if let next = backoff.next(of: uid, after: provisioner.lastCorrection(status), at: provisioner.now) {
            return .delayed(
                "\(drift.message); the drift recurred after a correction, and Interlock will correct it again at \(next)",
                next - provisioner.now)
        }
        guard ensureRecorded(drift, &status) else { return .outdated(.requeueDelay) }
        let result = try await apply(isForced: isForced)
        guard case .applied = result else {
            if case .outdated = result { return .outdated(Self.contentionDelay) }
            return result
        }
        backoff.recordCorrection(of: uid, at: provisioner.now)
        provisioner.markDrift(drift, isCorrected: true, &status)
        return result
    }

    /// Adds the drift to `status`, and returns whether the stored status has it already. It must be stored before the
    /// correction, which removes every other trace.
    private func ensureRecorded(_ drift: ProviderDrift, _ status: inout GPUNodePoolStatus) -> Bool {
        let recorded = provisioner.pool.status.conditions[ConditionType.drift]
        if recorded?.reason == DriftReason.changed, recorded?.message == drift.message { return true }
        provisioner.markDrift(drift, isCorrected: false, &status)
        return false
    }

    /// Writes only the version that was read.
    private func apply(isForced: Bool) async throws -> Result {
        do {
            let object = try await provisioner.providers.context.client(of: provisioner).apply(
                wanted.reference, found.map { OwnedObjects.conditional(wanted.manifest, on: $0) } ?? wanted.manifest,
                as: ProviderFieldManager.name, mode: ApplyMode(isForced: isForced))
            return .applied(object)
        } catch let answer as Status where answer.hasCode(.conflict) {
            guard let conflict = OwnershipConflict(answer) else { return .outdated(.requeueDelay) }
            let paths = conflict.owners.map { $0.field.split(separator: ".").map(String.init) }
            if paths.allSatisfy(wanted.isShared) { return .applied(found) }
            let fields = conflict.owners.map { "\($0.field) of \(title) is managed by \"\($0.manager)\"" }
            let advice =
                conflict.owners.contains { $0.manager == "capi-topology" }
                ? "remove replicas from its entry in spec.topology.workers of the Cluster"
                : conflict.owners.allSatisfy(\.isManual)
                    ? "revert that edit, or set shadowChanges: PutBack in a GuardPolicy"
                    : "remove the field from the manifest of that manager, or delete the pool. Interlock does not take it over"
            return .conflict(fields.joined(separator: ", ") + "; " + advice)
        } catch let answer as Status where answer.hasCode(.badRequest, .forbidden, .invalid) {
            return .rejected(
                "the API server rejected the admitted content of \(title); Interlock will retry: \(answer)")
        }
    }
}
