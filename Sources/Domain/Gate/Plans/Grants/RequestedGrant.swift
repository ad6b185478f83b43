import Findings
import InterlockAPI
import JSON
import KubeCore
import Text

/// A grant in a plan. It is judged as its largest change: all of its GPUs at once, on the most expensive machines.
struct RequestedGrant: Sendable {
    private(set) var terms: Grant = Grant()
    private(set) var hourly: Money = .zero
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
        if let cause = terms.problem { findings = [.invalidRequest(cause: cause)] }
        let earlier: GrantReserve? = context.commitments.grants.first(where: reserve.isSame)
        addedGPUs = max(0, terms.gpus - (earlier?.gpus ?? 0))
        reserve.until = context.now + min(terms.duration, Grant.longest).duration
        guard terms.gpus > 0 else { return }
        let limits: JSONValue = .object([AcceleratorResources.nvidia: 1])
        let set = PodSet(count: 1, pod: ["containers": [["resources": ["limits": limits]]]])
        let pod: Accelerators = set.devices.accelerators(claims: [:], prices: context.prices, gpuClass: nil)
        let reach: PodReach? = pools.reach(of: set, pod, prices: context.prices)
        switch context.prices.hourly(of: pod, set.requests, pods: 1, at: set.placement, within: reach) {
        case .success(let price): (hourly, assumption) = (price.hourly * terms.gpus, price.assumption)
        case .failure(let missing): problem = "the GPUs of the grant have no price: \(missing.message)"
        }
        reserve.maxHourly = hourly
        reserve.left = max(.zero, (terms.budget ?? .zero) - (earlier?.spent ?? .zero))
    }

    /// `16 GPUs and 300.00 USD for 8h`.
    var amountText: String {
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
            + (terms.actions.isEmpty
                ? "" : "; it also allows \(terms.actions.map(\.rawValue).inWords) on the objects of others")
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
        if gpus > 0, budget ?? .zero == .zero { return "a grant with GPUs needs a budget" }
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
            guard change.before == nil else {
                let decoded = DecodedChange(change)
                let isCleanup: Bool = EffectSearch(decoded, under: policies).isCleanup
                let found: [AllowedAction] =
                    isCleanup ? [.cleanup] : AllowedAction.all(in: decoded, under: policies).map(\.action)
                grant.actions = (grant.actions + found.filter(Self.possibleActions.contains)).withoutRepetition
                continue
            }
            let used = GrantedFields.references(of: change)
            grant.secrets = (grant.secrets + used.secrets).withoutRepetition
            grant.volumes = (grant.volumes + used.volumes).withoutRepetition
            grant.serviceAccounts = (grant.serviceAccounts + used.accounts).withoutRepetition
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
        }
        (noticeAt, stoppedAt, endReason, revokedBy, endedAt, report) = (nil, nil, nil, nil, nil, nil)
        self.terms = terms
        user = request.requester ?? ""
        agent = request.agent?.name ?? ""
        rules = plan.terms?.rules ?? []
        currency = plan.cost?.currency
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
            (change.state.isGranted, change.state.grantedUIDs) = (change.before == nil, [])
            (one.changes, one.lease, one.grant) = ([change], nil, ActiveGrant(task: "", status: status))
            let granted = GateInput(one, in: context, hasTotals: false)
            if let reason = granted.reasonAgainstGrant {
                return change.before == nil
                    ? reason : "it covers an existing object only for a routine action without a loss"
            }
            if change.before == nil { gpus += granted.leasedSize?.gpus ?? 0 }
        }
        return gpus > grant.gpus ? "the request needs \(gpus) GPUs, and the grant has \(grant.gpus)" : nil
    }
}
