import InterlockAPI
import JSON
import KubeCore

/// A change with decoded specs, or the reason why they cannot be decoded.
///
/// A class, because it is large and every policy reads it. `@unchecked`: only its initializers and that of `GateInput` set its properties.
final class DecodedChange: @unchecked Sendable {
    /// Indirect, because specs are large.
    indirect enum Content: Sendable {
        case pool(before: GPUNodePoolSpec?, after: GPUNodePoolSpec?)
        case agent(before: AgentConfigSpec?, after: AgentConfigSpec?)
        case cloudResource(before: CloudResourceSpec?, after: CloudResourceSpec?)
        /// Of a kind that is not Interlock's own.
        case object(before: JSONValue?, after: JSONValue?)
        case unreadable(String)
    }

    let change: TargetChange
    let content: Content
    /// The pods that the object runs after the change, and before it.
    let pods: ObjectPods?
    let podsBefore: ObjectPods?
    /// For the operation Run.
    private(set) var job: JobEstimate?
    /// For an object that may have pods.
    private(set) var workload: WorkloadChange?
    /// For the plan of a grant.
    private(set) var grant: RequestedGrant?
    /// Why the request's grant does not cover the change; nil if it does, or there is none.
    private(set) var outsideOfGrant: String?
    /// What a person has to accept before the change joins that grant.
    private(set) var grantGaps: [GrantedFields.Gap] = []
    private(set) var grantFit: GrantRoom.Fit?
    /// The pods that the requester has recently added to other workloads without approval.
    var earlierPods: Int = 0
    /// For a pool that is mixed before or after the change.
    private(set) var machines: MachineChange?
    private(set) var joinsService: Bool = false
    /// The paths of the fields that are not known to be harmless.
    private(set) var unlisted: [String] = []
    /// Boxed, because most changes have none and a Terraform plan has thousands of changes.
    private var sums: [StepSum] = []
    /// Every field that changes: those of `/spec`, and then the others of a direct write.
    let differences: [FieldDifference]
    /// For other kinds than Interlock's own.
    private(set) var actions: [AllowedAction.Found] = []
    private(set) var allowances: AllowanceReview = AllowanceReview()
    private(set) var found: [FoundEffect] = []
    private(set) var repair: Repair?
    /// See `EffectSearch.runObstacle`.
    private(set) var runObstacle: String?
    /// See `accompaniesRepair(with:)`.
    private(set) var accompaniesRepair: Bool = false
    /// What it would destroy, interrupt or open, besides its cost.
    private(set) var harms: [PlannedEffect] = []
    /// What `harms` assumes for want of a cluster.
    private(set) var assumption: String?
    private(set) var owners: [FieldOwner] = []
    private(set) var hasChanges: Bool
    /// For messages: `GPUNodePool h100-inference`.
    let title: String
    /// The facts that bounds check, computed once for all policies.
    private(set) var extent: ChangeExtent = ChangeExtent()

    init(_ change: TargetChange) {
        self.change = change
        title = change.standIn?.title ?? "\(change.kind.name) \(change.shownTarget)"
        content = Self.content(of: change, title: title)
        let after = change.operation == .delete ? nil : change.after
        pods = change.kind.isOwn ? nil : ObjectPods(in: after, of: change.kind)
        podsBefore = change.kind.isOwn ? nil : ObjectPods(in: change.before, of: change.kind)
        let field = change.kind.contentField
        differences =
            JSONDifference.between(before: change.before, after: after).map {
                FieldDifference(path: "/\(field)" + $0.path, from: $0.from, to: $0.to)
            } + (change.direct?.otherFields ?? [])
        hasChanges =
            change.operation == .delete
            ? change.targetUID != nil || change.before != nil : !differences.isEmpty || !change.unproven.isEmpty
    }

    /// Also computes the values that depend on the cluster: the cost of a Job, the impact, and earlier steps.
    convenience init(at place: Int, of request: ChangeRequest, _ workloads: WorkloadSurvey, in context: GateContext) {
        self.init(request.changes[place])
        // A manifest is applied by the tool that manages its fields.
        if !request.isManifest { owners = change.owners }
        workload = workloads.changes[place]
        // An autoscaler's minimum raises a workload without changing any of its fields.
        if workload?.raises == true || change.state.lease?.start == .renewed { hasChanges = true }
        // A lower minimum changes no field either, but the workload can lose pods and their volumes.
        if change.lowersMinimum,
            change.kind == .statefulSet || !EffectSearch(self, under: context.policies).found.isEmpty
        {
            hasChanges = true
        }
        if change.kind == .grant { grant = workloads.grant }
        if change.operation == .run, let workload {
            job = JobEstimate(
                change, size: workload.after, duration: workload.duration, in: request.namespace, workloads.pools,
                prices: context.prices)
        }
        if case .pool(let before, let after) = content {
            machines = MachineChange(from: before, to: after, prices: context.prices)
        }
        unlisted = ImpactTable.unlisted(in: self, of: request, context)
        if case .object = content, hasChanges, change.kind != .grant { recognize(in: request, context) }
        // An end takes nothing from anybody. `AllowanceReview` judges a later one.
        if change.isLeasable(context.policies.workloadKinds) {
            unlisted.removeAll { $0 == PlannedLease.annotationPath }
        }
        if let sum = StepSum(self, of: request, in: context) { sums = [sum] }
        extent = ChangeExtent(of: self, at: context.now)
    }

    private func recognize(in request: ChangeRequest, _ context: GateContext) {
        let pool = change.pool.flatMap { context.commitments[ObjectKey(namespace: request.namespace, name: $0)] }
        actions = AllowedAction.all(in: self, taints: pool?.admitted?.taints ?? [], under: context.policies)
        let search = EffectSearch(OwnChanges(decoded: self, request: request, context: context))
        if search.isCleanup, change.direct?.otherFields.isEmpty ?? true { actions.append((.cleanup, [])) }
        (found, assumption, repair, runObstacle) = (search.found, search.assumption, search.repair, search.runObstacle)
        joinsService = search.joinsService
        accompaniesRepair = accompaniesRepair(with: found)
        // Under `spec.allow`, nothing passes that no action names.
        if change.operation != .delete, context.policies.needsAction(for: change, of: request) {
            unlisted = differences.map(\.path)
        }
    }

    var adoptsPods: Bool { change.adoptionQuery != nil && found.contains { $0.effect.type == .workLost } }

    /// Comes after the estimates of all changes, because a ceiling limits their sum.
    func apply(_ review: AllowanceReview) {
        allowances = review
        unlisted.removeAll(where: review.covered.contains)
        harms =
            found.filter {
                let isOwn: Bool = review.revertsCreation ? $0.isOwnWork : $0.isLossOfAdded(by: change)
                if $0.isOwnWork, accompaniesRepair { return false }
                if !$0.peers.isEmpty, !review.revertsPeers { return true }
                if !$0.jobUIDs.isEmpty, review.revertsJobs { return false }
                if let service = $0.service, review.revertedServices.contains(service) { return false }
                return !(isOwn && review.lists(.revert)) && !(hasAccessOfRepair && $0.effect.type == .accessGained)
            }.map(\.effect) + gainedAccess(through: unlisted)
    }

    /// Instead of the allowances of policies, for a write under a grant.
    func apply(_ grant: ActiveGrant, fitting fit: GrantRoom.Fit?, to request: ChangeRequest, _ context: GateContext) {
        grantFit = fit
        let review = GrantReview(decoded: self, effects: found, grant: grant, request: request, context: context)
        outsideOfGrant = review.reasonAgainst
        grantGaps = outsideOfGrant == nil ? review.gaps : []
        if outsideOfGrant == nil { unlisted = grantGaps.flatMap(\.paths) }
        if outsideOfGrant == nil, grantGaps.isEmpty { allowances = .granted } else { apply(AllowanceReview()) }
    }

    /// Whether a policy lets its pods have the labels and the service account of their CronJob, or of the last ready revision.
    var hasAccessOfRepair: Bool { [.run, .revision].contains(repair) && allowances.lists(.repair) }

    var sum: StepSum? { sums.first }

    /// The changed fields of `spec`, or of a ConfigMap's `data`.
    var contentDifferences: [FieldDifference] { differences.dropLast(change.direct?.otherFields.count ?? 0) }

    /// Why one of these fields is not known after the change; nil if all are.
    func unproven(_ fields: String...) -> String? {
        change.unproven.first { fields.contains($0.field) }?.reason
    }

    /// The first of these fields that is not known after the change.
    func unproven(_ fields: [LimitedField]) -> UnprovenField? {
        change.unproven.first { fields.contains(.target(change.kind, $0.field)) }
    }

    /// The pool after the change; nil for other kinds, and for a deletion.
    var pool: GPUNodePoolSpec? { if case .pool(_, let pool) = content { pool } else { nil } }
    var agent: AgentConfigSpec? { if case .agent(_, let agent) = content { agent } else { nil } }
    var cloudResource: CloudResourceSpec? {
        if case .cloudResource(_, let resource) = content { resource } else { nil }
    }

    /// The change of nodes or GPUs, which the fields alone do not show, or that a resource is replaced.
    var effect: String? {
        let parts = [ownEffect, job == nil ? workload?.summary : nil].compactMap(\.self)
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }

    private var ownEffect: String? {
        if case .cloudResource(_, let after?) = content, after.isReplaced { return "deleted and recreated" }
        if let job { return "runs with \(job.summary)\(workload?.shortageRemark ?? "")" }
        if let actor = change.through {
            let old = change.before?["replicas"]?.integerValue
            var limits: [String] = []
            if let from = change.state.minReplicasBefore, let to = change.state.minReplicasAfter, from != to {
                limits.append("at least \(from) → \(to)")
            }
            if let new = change.after?["replicas"]?.integerValue, new != old {
                let isOpen = new >= WorkloadKinds.anyReplicas
                limits.append(isOpen ? "any number of" : "up to \(old.map { "\($0) → " } ?? "")\(new)")
            }
            return limits.isEmpty
                ? "\(actor) acts on it" : "\(limits.joined(separator: " and ")) replicas, through \(actor)"
        }
        if case .object(let before?, let after?) = content, let old = before["replicas"]?.integerValue,
            let new = after["replicas"]?.integerValue, old != new
        {
            return "\(old) → \(new) replicas"
        }
        return poolEffect
    }

    private static func content(of change: TargetChange, title: String) -> Content {
        if change.operation != .delete, change.after == nil {
            return .unreadable("the spec of \(title) after the change is unknown; plan it again")
        }
        do throws(DecodingFailure) {
            let after = change.operation == .delete ? nil : change.after
            switch change.kind {
            case .gpuNodePool:
                let pools = (try decode(GPUNodePoolSpec.self, change.before), try decode(GPUNodePoolSpec.self, after))
                if let problem = pools.1.flatMap(countProblem) { return .unreadable("\(title): \(problem)") }
                return .pool(before: pools.0, after: pools.1)
            case .agentConfig:
                return .agent(
                    before: try decode(AgentConfigSpec.self, change.before),
                    after: try decode(AgentConfigSpec.self, after))
            case .cloudResource:
                return .cloudResource(
                    before: try decode(CloudResourceSpec.self, change.before),
                    after: try decode(CloudResourceSpec.self, after))
            default: return .object(before: change.before, after: after)
            }
        } catch {
            return .unreadable("\(title) cannot be read at \(error.inside("spec")); correct it")
        }
    }

    private static func decode<Spec: SchemaObject>(
        _ type: Spec.Type, _ json: JSONValue?
    ) throws(DecodingFailure) -> Spec? {
        guard let json else { return nil }
        return try Spec(json: json)
    }

    /// Rejects counts that the schema does not allow. A negative count would lower the total cost.
    private static func countProblem(of spec: GPUNodePoolSpec) -> String? {
        let most = Int(Int32.max)
        if spec.gpusPerNode > most { return "spec.gpusPerNode of \(spec.gpusPerNode) is too large" }
        if spec.desiredReplicas > most { return "spec.replicas of \(spec.desiredReplicas) is too large" }
        if spec.gpusPerNode < 1 { return "spec.gpusPerNode must be at least 1, not \(spec.gpusPerNode)" }
        if spec.floor < 0 { return "spec.floor must not be negative, but is \(spec.floor)" }
        if spec.desiredReplicas < 0 { return "spec.replicas must not be negative, but is \(spec.desiredReplicas)" }
        return nil
    }
}
