import Gate
import InterlockAPI
import KubeCore

/// What a plan reads from the status of a pool or an AgentConfig.
package protocol AdmittedStatus: SchemaObject {
    associatedtype Admitted: SchemaObject
    var observedGeneration: Int { get }
    var conditions: [Condition] { get }
    /// The effective spec.
    var admitted: Admitted? { get }
    /// The admitted spec without leases and scale-downs.
    var admittedBase: Admitted? { get }
    /// The admitted spec with scale-downs and without leases; plans begin with it.
    var withoutLeases: Admitted? { get }
    /// Whether Interlock scaled the object down. The next admission ends that.
    var isScaledDown: Bool { get }
    /// What takes effect at once if `spec` is admitted, as plans show it.
    func plannedSpec(of spec: Admitted) -> Admitted
    /// Recently admitted numbers of nodes; empty for objects without nodes.
    var scaling: [ScaleRecord] { get }
    /// Sizes before recent changes that nobody approved; empty for objects without nodes.
    var unapproved: [UnapprovedStep] { get }
    /// How many nodes exist; nil if unknown or for objects without nodes.
    var nodes: Int? { get }
    /// The same nodes by their type and place.
    var machines: [MachineGroup] { get }
    /// Whether nodes that are being removed still exist.
    var isRemovingNodes: Bool { get }
}

extension AdmittedStatus {
    package var scaling: [ScaleRecord] { [] }
    package var unapproved: [UnapprovedStep] { [] }
    package var nodes: Int? { nil }
    package var machines: [MachineGroup] { [] }
    package var isRemovingNodes: Bool { false }
    package var admittedBase: Admitted? { admitted }
    package var withoutLeases: Admitted? { admitted }
    package var isScaledDown: Bool { false }
    package func plannedSpec(of spec: Admitted) -> Admitted { spec }

    package var admittedDigest: String? { admitted.map(SpecDigest.of) }
    package var baseDigest: String? { admittedBase.map(SpecDigest.of) }
}

extension AgentConfigStatus: AdmittedStatus {}

extension GPUNodePoolStatus: AdmittedStatus {
    package var isScaledDown: Bool { !lastingScaleDowns.isEmpty }

    /// Whether nodes that the pool is removing still exist. The provider's routine replacements count only if they are
    /// blocked.
    package var isRemovingNodes: Bool {
        leaving.contains {
            $0.reason == .surplus && $0.admittedUntil == nil || $0.reason == .draining && $0.heldBy != nil
        }
    }
}
