import InterlockAPI

/// Everything that one policy allows.
///
/// This is the only place that reads the fields with which policies allowed things before `spec.allow` existed.
package struct Allowances: Sendable {
    package struct Entry: Sendable {
        package let allowance: Allowance
        /// Where the policy has it, such as `spec.allow[2]`.
        package let field: String
        /// One satisfied entry of `spec.allow` is enough. The entries of `spec.routine` for an operation must all be
        /// satisfied, across policies.
        var isJoint: Bool = false
        /// Whether it is an entry of `spec.allow`, and no translation.
        package internal(set) var isWritten: Bool = false

        func applies(_ action: AllowedAction, to kind: TargetKind) -> Bool {
            allowance.actions.contains(action) && applies(to: kind)
        }

        func applies(to kind: TargetKind) -> Bool { allowance.kinds.isEmpty || allowance.kinds.contains(kind) }
    }

    package private(set) var entries: [Entry] = []
    /// The kinds other than Interlock's own that agents can change under the policy.
    package private(set) var openKinds: [TargetKind] = []
    /// Whether it opens its kinds by matching them. The changes that `ImpactTable` knows to be harmless then pass
    /// without an action.
    private(set) var isImplicit: Bool = false

    package init(_ spec: GuardPolicySpec) {
        if let written = spec.allow { add(written, within: spec.match.kinds) } else { addImplicit(spec) }
        for (index, rule) in spec.routine.enumerated() {
            entries.append(Entry(allowance: Allowance(rule), field: "spec.routine[\(index)]", isJoint: true))
        }
        if !spec.harmlessValues.isEmpty {
            add("spec.harmlessValues") { ($0.actions, $0.values) = ([.setValue], spec.harmlessValues) }
        }
        for (index, rule) in spec.approvals.enumerated() where rule.requiresNoApproval && spec.allow == nil {
            add("spec.approvals[\(index)]") { $0.actions = [.any] }
        }
    }

    private mutating func add(_ written: [Allowance], within matched: [TargetKind]) {
        for (index, var allowance) in written.enumerated() {
            // A fixed default, so that opening a kind in one entry never widens another.
            if allowance.kinds.isEmpty, !allowance.actions.isEmpty {
                allowance.kinds =
                    matched.isEmpty ? allowance.actions.flatMap(\.defaultKinds).withoutRepetition : matched
            }
            entries.append(Entry(allowance: allowance, field: "spec.allow[\(index)]", isWritten: true))
        }
        openKinds = entries.flatMap(\.allowance.kinds).withoutRepetition.filter {
            !$0.isOwn && (matched.isEmpty || matched.contains($0))
        }
    }

    /// Without `spec.allow`, a policy opens the kinds that it matches, and grants the names that its bounds allow.
    private mutating func addImplicit(_ spec: GuardPolicySpec) {
        openKinds = spec.match.kinds.filter { !$0.isOwn }
        // The bound itself denies all other names. A deny list alone allows nothing.
        if spec.bounds?.serviceAccounts?.allow.isEmpty == false {
            add("spec.bounds.serviceAccounts") { $0.serviceAccounts = ["*"] }
        }
        if spec.bounds?.warmPools?.allow.isEmpty == false { add("spec.bounds.warmPools") { $0.warmPools = ["*"] } }
        isImplicit = true
    }

    private mutating func add(_ field: String, _ fill: (inout Allowance) -> Void) {
        var allowance = Allowance()
        fill(&allowance)
        entries.append(Entry(allowance: allowance, field: field))
    }

    /// Whether an entry of `spec.allow` opens the kind.
    func names(_ kind: TargetKind) -> Bool { !isImplicit && openKinds.contains(kind) }

    var hasActions: Bool { entries.contains { !$0.allowance.actions.isEmpty } }
}

extension AllowedAction {
    package var defaultKinds: [TargetKind] {
        let serving: [TargetKind] = [.deployment, .statefulSet, .daemonSet]
        let all: [TargetKind] = serving + [.job, .cronJob, .pod, .horizontalPodAutoscaler, .configMap, .service]
        switch self {
        case .restart, .undoRollout: return serving
        case .scale: return [.deployment, .statefulSet, .horizontalPodAutoscaler]
        case .setImage, .setResources: return serving + [.cronJob]
        case .reconfigure: return all.filter { $0 != .pod && $0 != .job }
        case .setValue, .label, .create, .revert: return all
        case .repair: return serving + [.job]
        case .cleanup: return [.pod, .job]
        case .deletePod, .exec: return [.pod]
        case .pauseRollout, .resumeRollout: return [.deployment]
        case .suspend, .resume: return [.cronJob]
        case .cordon, .uncordon: return [.node]
        case .any: return all + [.gpuNodePool]
        }
    }
}

extension Allowance {
    fileprivate init(_ rule: RoutineRule) {
        self.init()
        actions = AllowedAction.allCases.filter { $0.operation == rule.operation }
        kinds = rule.kinds
        maxPerHour = rule.maxPerHour
        maxFactor = rule.maxFactor
        minReplicas = rule.minReplicas
        maxReplicas = rule.maxReplicas
        repositories = rule.repositories
    }

    /// Whether it holds for every change that has one of its actions.
    package var isUnconditional: Bool { upTo == nil && maxPerHour == nil }
}
