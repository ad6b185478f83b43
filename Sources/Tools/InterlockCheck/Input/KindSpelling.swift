import Gate
import InterlockAPI
import InterlockClient

/// Finds the kind of workload that a misspelled one stands for. Policies match kinds exactly, so a misspelling in a
/// manifest or in a policy would let a workload pass unchecked.
struct KindSpelling {
    /// All kinds of these API groups have a definition, except ControllerRevision.
    private static let completeGroups: Set<String> = ["apps", "batch"]

    private let kinds: WorkloadKinds
    private let defined: [TargetKind]
    private let autoscalers: [TargetKind]

    init(_ kinds: WorkloadKinds) {
        (self.kinds, defined, autoscalers) = (kinds, kinds.definedKinds, kinds.autoscalerKinds)
    }

    /// It compiles the kind's definition, so compare names first.
    func isWorkload(_ kind: TargetKind) -> Bool {
        kinds[kind] != nil && (kinds.mayRunPods(kind) || autoscalers.contains(kind))
    }

    /// The workload kinds that `kind` may stand for; empty if it is not a misspelling.
    func corrections(of kind: TargetKind) -> [TargetKind] {
        guard kinds[kind] == nil, kind.name != "ControllerRevision" else { return [] }
        let alike: [TargetKind] = defined.filter { known in
            (Self.areVariants(kind.name, known.name) || Spelling.areAlike(kind.name, known.name))
                && Self.mayBeSame(group: kind.group, known.group) && isWorkload(known)
        }
        guard alike.isEmpty, Self.completeGroups.contains(kind.group) else { return alike }
        return defined.filter { $0.group == kind.group && isWorkload($0) }
    }

    /// For kinds without a definition, only case and plural are certain: TCPRoute and TLSRoute are both real.
    static func areVariants(_ kind: TargetKind, _ other: TargetKind) -> Bool {
        kind != other && kind.group == other.group && areVariants(kind.name, other.name)
    }

    private static func areVariants(_ name: String, _ other: String) -> Bool {
        let (one, two) = (name.folded, other.folded)
        return one == two || one == two + "s" || two == one + "s"
    }

    /// Only Kubernetes' own groups have no dot, and their workloads have distinct names.
    private static func mayBeSame(group: String, _ known: String) -> Bool {
        group == known || Spelling.areAlike(group, known) || !group.contains(".") && !known.contains(".")
    }
}
