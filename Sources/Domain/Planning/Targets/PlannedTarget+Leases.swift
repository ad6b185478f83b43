import Gate
import InterlockAPI
import JSON
import KubeCore

extension PlannedTarget {
    /// The effect of a lease on its pool. The API server may still reject the resulting spec.
    ///
    /// - Parameters:
    ///   - pool: nil if it does not exist.
    ///   - task: the task that asks for the lease. Its earlier lease does not count towards the maximum.
    package static func leased(_ change: TaskChange, over pool: GPUNodePool?, by task: ObjectKey) -> PlannedTarget {
        let leased: LeasedChange
        do throws(LeasedChange.Refusal) {
            leased = try LeasedChange(change)
        } catch {
            return .denied(error.message)
        }
        let title = change.target.title
        guard let pool else {
            return .denied("\(title) does not exist in namespace \(task.namespace); a lease needs an existing pool")
        }
        guard pool.status.observedGeneration > 0 else { return .waiting("\(title) has not been reconciled yet") }
        guard !pool.metadata.isBeingDeleted else { return .waiting("\(title) is being deleted") }
        guard let base = pool.status.admittedBase else {
            return .waiting("\(title) is not admitted yet; a lease needs an admitted pool")
        }
        guard pool.status.activeLeases.filter({ $0.task != task.description }).count < LeaseAdoption.maximumLeases
        else {
            return .waiting("\(title) has the maximum of \(LeaseAdoption.maximumLeases) leases")
        }
        let content: GPUNodePoolSpec
        do throws(LeasedChange.Refusal) {
            content = try leased.content(over: pool.status, of: title)
        } catch {
            return .denied(error.message)
        }
        var admitted = AdmittedTarget()
        admitted.change = change.name
        admitted.kind = .gpuNodePool
        admitted.name = change.target.name
        admitted.uid = pool.metadata.uid
        // Use the base spec, because other leases start and end independently. See `docs/contributing/decisions/0023`.
        admitted.before = SpecDigest.of(base)
        admitted.after = SpecDigest.of(content)
        admitted.spec = content.json.objectValue
        let target = TargetChange(
            name: change.name, kind: .gpuNodePool, target: change.target.name,
            targetUID: pool.metadata.uid.isEmpty ? nil : pool.metadata.uid, labels: pool.metadata.labels,
            before: pool.status.withoutLeases?.json, after: content.json, scaling: pool.status.scaling,
            unapproved: pool.status.unapproved, nodes: pool.status.nodes)
        return .planned(target, admitted, denials: [])
    }
}

extension LeasedChange {
    /// Why a task with a lease cannot contain this change; nil if it can.
    package static func denial(of change: TaskChange) -> String? {
        do throws(Refusal) {
            _ = try LeasedChange(change)
            return nil
        } catch {
            return error.message
        }
    }
}
