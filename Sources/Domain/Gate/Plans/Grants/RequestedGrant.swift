import Findings
import InterlockAPI
import JSON
import KubeCore
import Text

/// A grant in a plan. It is judged as its largest change: all of its GPUs at once, on the most expensive machines.
struct RequestedGrant: Sendable {
    private(set) var terms: Grant = Grant()
    private(set) var hourly: Money = .zero
    private(set) var overrun: Money = .zero
    private(set) var assumption: String?
    /// Why its GPUs have no price.
    private(set) var problem: String?
    private(set) var findings: [Finding] = []
    private(set) var reserve: GrantReserve
    /// Beyond those that the same grant already runs, if the request extends it.
    private(set) var addedGPUs: Int = 0
    private let currency: String

    init(_ change: TargetChange, of request: ChangeRequest, _ pools: PoolRoom, in context: GateContext) {
        currency = context.prices.currency ?? ""
        reserve = GrantReserve(
            namespace: request.namespace, task: request.taskName ?? "", agent: request.agent?.name ?? "",
            until: context.now)
        do throws(DecodingFailure) { terms = try Grant(json: change.after ?? [:]) } catch {
            findings = [.invalidRequest(cause: "the grant cannot be read at \(error)")]
            return
        }
        if let cause = terms.problem ?? Self.obstacle(to: request, context.policies) {
            findings = [.invalidRequest(cause: cause)]
        }
        let earlier: GrantReserve? = context.commitments.grants.first(where: reserve.isSame)
        if let running = earlier?.gpus, running > terms.gpus {
            findings.append(
                .invalidRequest(
                    cause: "the workloads of the grant have \(running) GPUs; request as many, or stop some first"))
        }
        addedGPUs = max(0, terms.gpus - (earlier?.gpus ?? 0))
        reserve.until = context.now + min(terms.duration, Grant.longest).duration
        guard terms.gpus > 0 else { return }
        let limits: JSONValue = .object([AcceleratorResources.nvidia: 1])
        let set = PodSet(
            count: 1, pod: ["tolerations": [["operator": "Exists"]], "containers": [["resources": ["limits": limits]]]])
        let pod: Accelerators = set.devices.accelerators(claims: [:], prices: context.prices, gpuClass: nil)
        let reach: PodReach? = pools.reach(of: set, pod, prices: context.prices)
        switch context.prices.hourly(
            of: pod, set.requests, pods: min(terms.gpus, 1 << 20), at: set.placement, within: reach)
        {
        case .success(let price):
            (hourly, assumption) = (price.hourly, price.assumption)
            // Each GPU can be on a node of its own, and so can a launcher without one.
            overrun =
                price.nodes.map { $0.overrun(at: max(price.hourly, $0.hourly * (min(terms.gpus, 1 << 20) + 1))) }
                ?? .zero
        case .failure(let missing): problem = "the GPUs of the grant have no price: \(missing.message)"
        }
        reserve.maxHourly = hourly
        reserve.left = max(.zero, (terms.budget ?? .zero) - (earlier?.spent ?? .zero))
    }

    /// Why the grant would not do what its approver reads.
    private static func obstacle(to request: ChangeRequest, _ policies: PolicySet) -> String? {
        if request.task?[path: "spec", "grant", "accepted"] != nil {
            return
                "spec.grant.accepted cannot be requested; make the write that has these values, so that an approver sees them"
        }
        for audit in policies.policies.compactMap(\.audit)
        where audit.kinds.contains(where: {
            policies.workloadKinds.mayRunPods($0) && audit.covers($0, of: request) && !policies.isOpen($0, for: request)
        }) {
            return
                "policy \(audit.policy) only audits the writes of this agent, so a grant would limit nothing; set its enforcement to Enforce"
        }
        let isUsable: Bool = policies.policies.contains {
            $0.isEnforced && !$0.allowances.openKinds.isEmpty && $0.content.match.answer(for: request) != .no
        }
        return isUsable
            ? nil
            : "a grant belongs to the user who requests it, and no enforced policy lets \(request.requester?.shown ?? "that user") write workloads here; request it as the agent"
    }

    private var actionsText: String {
        terms.actions.map {
            $0 == .scale ? "Scale (to at most \(terms.maxReplicas ?? 0) replicas, without more GPUs)" : $0.rawValue
        }.inWords
    }

    /// `16 GPUs and 300.00 USD for 8h`.
    var amountText: String {
        if terms.isActionsOnly == true { return "only \(actionsText) on any object for \(terms.duration)" }
        let cpus: String = "\(terms.mostCPUs.groupedText) CPUs"
        guard terms.gpus > 0 else { return "\(cpus) and no GPUs for \(terms.duration)" }
        let parts: [String?] = [
            NumberText.count(terms.gpus, "GPU"), cpus, terms.budget.map { "\($0.text) \(currency)" },
        ]
        return parts.compactMap(\.self).inWords + " for \(terms.duration)"
    }

    /// What else the approver agrees to. No list is shortened, because each name is access.
    var accessText: String {
        let lists = [("service account", terms.serviceAccounts), ("Secret", terms.secrets), ("volume", terms.volumes)]
        let access: [String] = lists.filter { !$1.isEmpty }.map { "the \($0)\($1.count == 1 ? "" : "s") \($1.inWords)" }
        return (access.isEmpty ? "" : "; its pods can use \(access.inWords)")
            + (terms.accepted.isEmpty ? "" : "; it covers \(GrantedFields.inWords(terms.accepted))")
            + (terms.actions.isEmpty || terms.isActionsOnly == true
                ? "" : "; it also allows \(actionsText) on the objects of others")
    }
}

extension Grant {
    /// Why it cannot be granted; nil if it can.
    package var problem: String? {
        if duration < .seconds(1) || duration > Self.longest {
            return "a grant lasts between 1s and 30 days, not \(duration)"
        }
        if gpus < 0 || gpus > 100_000 || budget ?? .zero < .zero {
            return "a grant has 0 to 100,000 GPUs, and no negative budget"
        }
        if gpus > 0, budget ?? .zero == .zero {
            return "a grant with GPUs needs a budget" + (budget == nil ? "" : ", and this one is zero")
        }
        if actions.contains(.scale), maxReplicas ?? 0 < 1 {
            return "a grant with the action Scale needs a maximum of replicas"
        }
        if isActionsOnly == true, gpus > 0 || !listedAccess.isEmpty {
            return "a grant of only actions has no GPUs, Secrets, volumes or service accounts"
        }
        if accepted.count > Self.maximumAccepted || accepted.contains(where: { $0.utf8.count > 1_024 }) {
            return "a grant accepts at most \(Self.maximumAccepted) unusual values of 1 KiB each"
        }
        return actions.first { !Self.possibleActions.contains($0) }.map {
            "a grant cannot allow \($0.rawValue) on the objects of others; it can allow \(Self.possibleActions.map(\.rawValue).inWords)"
        }
    }

    /// The only change in the plan of a grant.
    package func change(for agent: String) -> TargetChange {
        TargetChange(name: "grant", kind: .grant, target: agent, before: nil, after: json)
    }

    /// The grant with the access and the actions that the writes of a request need, so that it can replace that request.
    package func covering(_ changes: [TargetChange], under policies: PolicySet) -> Grant {
        var grant = self
        for change in changes where change.through == nil {
            let decoded = DecodedChange(change)
            let search = EffectSearch(decoded, under: policies)
            guard change.before == nil else {
                let found: [AllowedAction.Found] =
                    search.isCleanup ? [(.cleanup, [])] : AllowedAction.all(in: decoded, under: policies)
                grant.actions =
                    (grant.actions + found.map(\.action).filter(Self.possibleActions.contains)).withoutRepetition
                for size in found.filter({ $0.action == .scale }).flatMap(\.fields).flatMap({ [$0.from, $0.to] }) {
                    grant.maxReplicas = max(grant.maxReplicas ?? 1, Int(Int32(clamping: size?.integerValue ?? 0)))
                }
                continue
            }
            guard isActionsOnly != true else { continue }
            let fields = GrantedFields(of: decoded, effects: search.found)
            grant.secrets = (grant.secrets + fields.names[.secret, default: []]).withoutRepetition
            let written: [String] = fields.names[.volume, default: []].filter { name in
                fields.gaps.contains { $0.value == GrantedFields.Access.volume.value(name) }
            }
            grant.volumes = (grant.volumes + written).withoutRepetition
            grant.serviceAccounts = (grant.serviceAccounts + fields.names[.account, default: []]).withoutRepetition
            let listed: [String] = grant.listedAccess
            grant.accepted =
                (grant.accepted + fields.gaps.compactMap(\.value).filter { !listed.contains($0) }).withoutRepetition
        }
        return grant
    }
}

extension GrantStatus {
    /// A grant at its admission.
    ///
    /// - Parameter earlier: of the same task. An extension keeps its objects, and what it has spent.
    package init(
        _ terms: Grant, admitting plan: PlanStatus, for request: ChangeRequest, after earlier: GrantStatus?,
        at now: Timestamp
    ) {
        self = earlier ?? GrantStatus()
        // An earlier revocation names the ID, and must not count for a grant that was approved after its end.
        if earlier == nil || endedAt != nil {
            id = String(ContentDigest.sha256([.string(request.uid), now.microTime.json]).suffix(16))
            (from, through) = (now.withoutFraction, now.withoutFraction)
            // Its end has assumed that they stay empty. From now on they are counted again.
            assumed = max(.zero, emptyNodes.reduce(assumed) { $0 - $1.cost(from: now) })
        }
        (noticeAt, stoppedAt, endReason, revokedBy, endedAt, report) = (nil, nil, nil, nil, nil, nil)
        (self.terms, countsNodes) = (terms, true)
        user = request.requester ?? ""
        agent = request.agent?.name ?? ""
        rules = plan.terms?.rules ?? []
        (currency, overrun) = (plan.cost?.currency, plan.cost?.overrun ?? .zero)
        maxHourly = plan.cost?.hourlyAfter ?? .zero
        until = now.withoutFraction + terms.duration.duration
    }
}

extension Gate {
    /// Why a grant could not replace a request, because it would not let these writes pass; nil if it would.
    package static func reason(against grant: Grant, replacing input: GateInput) -> String? {
        let request: ChangeRequest = input.asked
        let context: GateContext = input.context
        var status = GrantStatus()
        (status.terms, status.until) = (grant, context.now + .seconds(3_600))
        var gpus: Int = 0
        for var change in request.changes where change.through == nil {
            var one = request
            (change.state.isGranted, change.state.grantedUIDs) = (
                change.before == nil && grant.isActionsOnly != true, []
            )
            (one.changes, one.lease, one.grant) = ([change], nil, ActiveGrant(task: "", status: status))
            let granted = GateInput(one, in: context, hasTotals: false)
            if let reason = granted.reasonAgainstGrant {
                let isExplained: Bool =
                    change.before == nil ? grant.isActionsOnly != true : granted.changes[0].onlyAction == .scale
                return isExplained ? reason : "it covers an existing object only for a routine action without a loss"
            }
            if let fields = granted.unacceptedByGrant {
                return "each write with such \(fields) requires its own approval"
            }
            if change.before == nil { gpus += granted.leasedSize?.gpus ?? 0 }
        }
        return gpus > grant.gpus ? "the request needs \(gpus) GPUs, and the grant has \(grant.gpus)" : nil
    }
}
