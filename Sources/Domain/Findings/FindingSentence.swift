import InterlockAPI
import KubeCore
import Text

/// Words the findings of one rule for people. No code reads these sentences, so they can change in any release.
package struct FindingSentence: Sendable {
    private let rule: RuleName

    package init(rule: RuleName) { self.rule = rule }

    private var policy: String { "policy \(rule.policy)" }
    /// `maxGPUs of policy gpu-guard`.
    private var bound: String { "\(rule.rule) of \(policy)" }

    /// One sentence without a period.
    package func text(of finding: Finding) -> String {
        switch finding {
        case .halted: "\(policy) halts every change that it matches; to allow them, set its spec.halt to false"
        case .frozen(let window, let until, let orLater):
            "\(policy) freezes changes until \(until)\(orLater ? " or later" : "") (\(window))"
        case .invalidPolicy(let cause): "\(policy) blocks all matching changes until it is corrected: \(cause)"
        case .wrongCurrency(let budget, let prices):
            text(of: .invalidPolicy(cause: "spec.budget.currency: is \(budget), but the PriceBook is in \(prices)"))
        case .moreNotListed(let count?): "\(bound) denies \(count) more that are not listed"
        case .moreNotListed(nil): "\(bound) has more findings that are not listed"

        case .ruleViolated(let target, let expression, let message, let machine):
            (message ?? "\(target ?? "the change") violates rule \(bound): \(expression)") + with(machine)
        case .ruleBroken(let target, let cause):
            "rule \(bound) could not be evaluated for \(target): \(cause); correct the rule, and use has() for fields that may be missing"
        case .ruleUnproven(let target, let cause): "\(target) cannot be checked against rule \(bound): \(cause)"
        case .approvalRequired(let approvers, "true", nil, _, let machine):
            "\(policy) requires \(approvers) for every change that it matches" + with(machine)
        case .approvalRequired(let approvers, let condition, let cause, let isBroken, let machine):
            "\(policy) requires \(approvers), because "
                + (cause.map { Self.unanswered(because: $0, isBroken: isBroken) } ?? condition) + with(machine)

        case .highImpact(let impact):
            "no matching policy lists approvers, so a change with \(impact.rawValue) impact requires approval from someone other than the requester"
        case .leaseRenewedTooLong(let since, let limit, let policy):
            "this lease extends a lease that began at \(since), and together they exceed the limit of \(limit) set by bounds.maxLease of policy \(policy), so it requires approval from someone other than the requester"
        case .circuitBreakerOpen(let policy, let until):
            "workloads began to fail after the agent's recent writes, so the circuit breaker of policy \(policy) is open until \(until), and only reverts of its own changes pass without approval"

        case .nameDenied(let name, let alias, let target, let isWarmPool):
            subject(name, of: target, isWarmPool) + part(alias) { ", which is \($0)," } + " is denied by \(bound)"
        case .nameNotAllowed(let name, let allowed, let omitted, let target, let isWarmPool):
            "\(subject(name, of: target, isWarmPool)) is not allowed by \(bound), which allows \(allowed.joined(separator: ", "))\(omitted > 0 ? " and \(omitted) more" : "")"
        case .fieldRequired(let target, let field): "\(target) must set \(field), because \(bound) limits it"
        case .requirementMissing(let target, let label):
            "\(target) must have a requirement on \(label), because \(bound) limits it"
        case .imageWithoutDigest(let target, let image):
            "image \(image) of \(target) has no digest, as \(bound) requires; write it as \(image)@sha256:…"
        case .poolNotEncrypted(let target): "\(target) must set spec.encryption.atRest to true, as \(bound) requires"
        case .indexNotEncrypted(let target, let index):
            "retrieval index \(index) of \(target) is not encrypted at rest, as \(bound) requires"
        case .storeNotEncrypted(let store): "\(store) is not encrypted at rest, as \(bound) requires"
        case .modelWithoutPrice(let target, let endpoint):
            "endpoint \(endpoint) of \(target) must set its price, because \(bound) limits it"
        case .modelTooExpensive(let target, let endpoint, let found, let limit):
            "endpoint \(endpoint) of \(target) costs \(found) for a million tokens, more than the \(limit) of \(bound)"

        case .tooManyChanges(let found, let limit): "\(found) changes in one task exceed \(set(limit))"
        case .leaseTooLong(nil, let found, let limit): "a lease of \(found) exceeds \(set(limit))"
        case .leaseTooLong(let target?, let found, let limit):
            "a lease of \(found) of \(target) is longer than the \(limit) of \(bound)"
        case .tooManyNodes(let target, let found, let limit, let gpus, let type):
            "\(found) nodes in \(target) are more than the \(limit) of \(bound)" + conversion(gpus, to: found, of: type)
        case .scaleStepTooLarge(let target, let from, let to, let limit, let window, let time, let gpus, let type):
            "\(target) scales up by \(to - from) nodes, which exceeds \(set(limit))"
                + earlierSize(from, within: window, reaching: to, at: time) + conversion(gpus, to: to, of: type)
        case .scaleFactorTooLarge(let target, let from, let to, let unit, let limit, let most, let window, let time):
            "\(target) scales up from \(from) to \(to) \(unit), but the factor of \(limit) set by \(bound) allows at most \(most)"
                + earlierSize(from, within: window, reaching: to, at: time)
        case .scaleHistoryIncomplete(let target, let window):
            "\(target) was scaled so often within \(window) that its smallest size is unknown, so \(bound) cannot be checked; try again after a period without changes"
        case .surgeExceedsGPUs(let found, let limit, let name):
            "through this change, an unfinished rollout, a reloader, a sync tool, a queue, an autoscaler or a schedule, new pods start beside the existing ones, so up to \(found) GPUs can exceed the limit of \(limit) in policy \(name)"
        case .preemptsPods(let priorityClass, let pods):
            "new pods \(priorityClass.isEmpty ? "that name no priority class" : "with the priority class \(priorityClass)") may find no room, and can then preempt up to \(NumberText.count(pods, "running pod")) of other workloads"
        case .tooManyGPUs(let scope, let before, let found, let limit):
            "\(found) GPUs in \(scope) exceed \(set(limit)); before the change, the total is \(before)"
        case .jobHasTooManyGPUs(let target, let found, let limit): "\(found) GPUs of \(target) exceed \(set(limit))"
        case .jobRunsTooLong(let target, let found, let limit):
            "\(target) may run for \(found), which exceeds \(set(limit))"
        case .jobCostsTooMuch(let target, let found, let limit):
            "the GPUs of \(target) may cost \(found), which exceeds \(set(limit))"

        case .increaseOverBudget(let found, let limit, let currency):
            "the change adds \(found.text) \(currency) per hour, \((found - limit).text) over \(set(limit.text))"
        case .rateOverBudget(let scope, let before, let found, let limit, let currency, let assumption):
            "the change raises the cost of \(scope) from \(before.text) to \(found.text) \(currency) per hour, \((found - limit).text) over \(set(limit.text))\(part(assumption) { "; the total counts an upper bound for \($0)" })"
        case .budgetExhausted(let scope, let limit, let currency, let until, let isEnforced):
            "the budget of \(limit.text) \(currency) set by \(bound)\(owner(scope)) is exhausted, and autoscaled pools \(isEnforced ? "are" : "would be") closed until \(until); retry then, or ask an administrator to increase the budget"
        case .restOfPeriodOverBudget(
            let scope, let needed, let left, let limit, let spent, let committed, let currency, let until, let minimums):
            "the change costs \(needed.text) \(currency) until \(until), but only \(left.text) of the \(limit.text) set by \(bound)\(owner(scope)) remains: \(spent.text) is spent and \(committed.text) is committed\(basis(minimums))"
        case .wholePeriodOverBudget(let scope, let period, let before, let found, let limit, let currency, let minimums):
            "\(fullPeriod(period)) with the change costs \(found.text) \(currency), which exceeds \(set(limit.text))\(owner(scope)); without the change it costs \(before.text)\(basis(minimums))"

        case .notCheckable(let target, let cause):
            "\(target ?? "the change") cannot be checked against \(bound): \(cause)"
        case .totalGPUsUnknown(let cause): "the GPUs limited by \(bound) are unknown: \(cause)"
        case .totalCostUnknown(let cause): "the cost limited by \(bound) is unknown: \(cause)"
        case .jobGPUsUnknown(let target, let cause):
            "the GPU count of \(target) is unknown, and \(bound) limits it: \(cause)"
        case .jobCostUnknown(let target, let cause):
            "the cost of \(target) is unknown, and \(bound) limits it: \(cause)"

        case .overTaskIncrease(let found, let limit, let currency):
            "the plan adds \(found.text)\(part(currency) { " " + $0 }) per hour, \((found - limit).text) over \(own(limit))"
        case .overTaskTotal(let found, let limit, let currency):
            "the plan can cost up to \(found.text)\(part(currency) { " " + $0 }), \((found - limit).text) over \(own(limit))"
        case .taskTotalUnlimited(let limit, let cause): "the plan can cost more than \(own(limit)), because \(cause)"
        case .taskLimitNotCheckable(let cause): "the plan cannot be checked against the task's \(rule.rule): \(cause)"

        case .agentDisabled(let agent):
            "agent \(agent) is disabled; to enable it, set spec.enabled to true in its AgentConfig"
        case .agentAdvisory(let agent):
            "agent \(agent) is Advisory and cannot make changes; a ChangeMaking agent or a human must request the change"
        case .wrongUser(let agent, let requester, let users):
            (requester.map { "\($0) requested the change as agent \(agent)" }
                ?? "the requester for agent \(agent) is unknown") + ", but spec.users of its AgentConfig allows "
                + (users.isEmpty ? "no user" : "only " + users.joined(separator: ", "))
        case .usersChanged(let target):
            "\(target): a task cannot change spec.users or the namespaces of an agent; a human must edit them in the AgentConfig"
        case .tooManyOpenTasks(let requester, let namespace, let found, let limit, let isBuiltIn):
            "\(requester) has \(NumberText.count(found, "open task")) in namespace \(namespace), and \(allowance(limit, isBuiltIn)); retry after some of them have finished or been deleted"
        case .tooManyRequests(let requester, let namespace, let limit, let retryAt, let isBuiltIn):
            "\(requester) has made \(NumberText.count(limit, "request")) within a minute in namespace \(namespace), and \(allowance(limit, isBuiltIn)); retry at \(retryAt) or later"

        case .kindNotAllowed(let target, _, _, _, let audit?):
            "no enforced policy allows tasks to change \(target), and the audit of policy \(audit) covers only direct writes; an administrator can set spec.enforcement of that policy to Enforce"
        case .kindNotAllowed(let target, let kind, let through, let policy, nil):
            "no policy allows agents to change \(target)\(part(through) { ", on which \($0) acts" }); \(Self.advice(toAllow: "kinds: [\(kind)]", in: policy))"
        case .nodeChangeNotAllowed(let target):
            "\(target): agents can only cordon and uncordon nodes; a human must make other changes"
        case .nameReserved(let target):
            "\(target): a name that ends in -agent or in ten hexadecimal digits can pass for an agent's configuration, so only an approved direct write can use it"
        case .serviceAccountNotAllowed(let target, let account, let policy):
            "\(target) uses service account \(account), which no policy allows; \(Self.advice(toAllow: "serviceAccounts: [\(account)]", in: policy))"
        case .warmPoolNotAllowed(let pool, let policy):
            "no policy allows a sandbox from warm pool \(pool); \(Self.advice(toAllow: "warmPools: [\(pool)]", in: policy))"
        case .nodePoolNotGranted(let pool, let nodePool, let invalid):
            "no policy allows GPUNodePool \(pool) to govern NodePool \(nodePool)"
                + (invalid.map { ", because policy \($0) has an error; correct it" }
                    ?? "; an administrator can add {name: \(nodePool), pool: \(pool)} to spec.nodePools of a GuardPolicy")
        case .nodePoolTaken(let nodePool, let pool):
            "GPUNodePool \(pool) governs NodePool \(nodePool), and only one pool can; delete that pool first"

        case .duplicateChange(let name): "two changes have the name \(name); rename one of them"
        case .targetChangedTwice(let target, let first, let second):
            "\(first) and \(second) both change \(target); merge them into one change"
        case .jobContradictsPool(let target, let pool, let request):
            "\(target) specifies GPUNodePool \(pool), but its pods request \(request); remove one of the two"
        case .jobMissesPool(let target, let pool, let label):
            "\(target) specifies GPUNodePool \(pool), but its pods do not select its nodes; add \(label) with the name of the node group to their nodeSelector"
        case .leaseWouldNotEnd(let target, let cause): "this change of \(target) conflicts with a lease: \(cause)"
        case .leaseNotPossible(let target, let cause): "\(target) cannot have a lease: \(cause)"
        case .grantCeilingExceeded(let grant, let resource, let found, let limit):
            "your workloads under grant \(grant) would have \(found) \(resource) at a time, and it allows \(limit); request fewer, or let others finish or delete them, and wait until their pods are gone"
        case .grantSpent(let grant, let limit, let currency, let until):
            "the \(limit.text) \(currency) of grant \(grant) are spent or assumed to be, so you can start no more GPUs until \(until); request a new grant"
        case .surgeExceedsGrant(let grant, let found, let limit):
            "pods are replaced before they are gone, so grant \(grant) would have \(found) GPUs instead of at most \(limit)"
        case .outsideOfGrant(let grant, let until):
            "until \(until), GPUs that grant \(grant) does not cover require approval, also if it was revoked or is spent"
        case .grantNotApplicable(let cause): "a grant does not cover this request: \(cause)"
        case .tooManyWorkloads(let found, let limit):
            "Interlock tracks \(found) GPU workloads and cannot track more than \(limit); delete some, or run them on pools"
        case .nodesNotLimitable(let target, let gpuClass):
            "\(target): Karpenter cannot limit nodes of \(gpuClass), whose resource is unknown; set resource, such as nvidia.com/gpu, for its instance type in the PriceBook"
        case .concealed(let resources, let requiresApproval):
            "a NodePool in a sensitive value of \(resources) \(requiresApproval ? "requires approval under" : "violates") \(rule.rule) of \(rule.policy == RuleName.baseline ? "the baseline" : policy); to see why, check that NodePool with -f, or separate it from the secret"

        case .priceUnknown(let cause), .agentUnavailable(let cause), .targetProtected(let cause),
            .targetUnavailable(let cause), .invalidRequest(let cause):
            cause
        }
    }

    /// - Parameters:
    ///   - entry: the members of an allowance, in YAML.
    ///   - policy: nil if it takes a new one.
    package static func advice(toAllow entry: String, in policy: String?) -> String {
        let place: String = policy.map { "policy \($0)" } ?? "a new policy that matches only this agent and namespace"
        return "an administrator can add {\(entry)} to spec.allow of \(place)"
    }

    /// Why the condition of a rule has no value.
    package static func unanswered(because cause: String, isBroken: Bool) -> String {
        "its condition \(isBroken ? "could not be evaluated" : "cannot be evaluated yet"): \(cause)"
    }

    /// What follows a sentence that is about one instance type of a mixed pool.
    package static func suffix(forMachine machine: String?) -> String {
        machine.map { " (with nodes of \($0))" } ?? ""
    }

    private func with(_ machine: String?) -> String { Self.suffix(forMachine: machine) }

    private func part(_ value: String?, _ words: (String) -> String) -> String { value.map(words) ?? "" }

    private func set(_ limit: some CustomStringConvertible) -> String { "the limit of \(limit) set by \(bound)" }

    private func own(_ limit: Money) -> String { "the limit of \(limit.text) set by the task's \(rule.rule)" }

    private func owner(_ scope: String?) -> String { part(scope) { " for \($0)" } }

    private func subject(_ name: String, of target: String?, _ isWarmPool: Bool) -> String {
        part(target) { "\($0): " } + (isWarmPool ? "warm pool " : "") + name
    }

    private func allowance(_ limit: Int, _ isBuiltIn: Bool) -> String {
        "\(isBuiltIn ? "the built-in limit is" : "\(policy) allows") \(limit) (\(rule.rule))"
    }

    private func basis(_ countsMinimums: Bool) -> String {
        countsMinimums
            ? " (an autoscaled pool counts at its minimum size, and at its full size while it is being closed)" : ""
    }

    private func conversion(_ gpus: Int?, to nodes: Int, of type: String?) -> String {
        guard let gpus else { return "" }
        return type.map { "; its \(gpus) GPUs can be \(nodes) nodes of \($0)" }
            ?? "; each GPU counts as a node while the machines are not known"
    }

    private func earlierSize(_ from: Int, within window: DurationString?, reaching size: Int, at time: Timestamp?)
        -> String
    {
        guard let window else { return "" }
        let end: String = time.map { ", and can scale up to \(size) after \($0)" } ?? ""
        return "; it had \(from) within the last \(window)\(end)"
    }
}

/// `a full month of 31 days`. A budget tests the longest month, whereas a price per month is for the average one.
package func fullPeriod(_ period: String) -> String {
    period.lowercased() == "month" ? "a full month of 31 days" : "a full \(period.lowercased())"
}
