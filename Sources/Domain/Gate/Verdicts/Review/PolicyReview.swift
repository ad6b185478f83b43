import Findings
import InterlockAPI
import KubeCore

/// The verdict of one matching policy on a request.
///
/// All rules are checked, in a fixed order: a denial by one does not hide the others.
struct PolicyReview {
    let scope: PolicyScope
    let input: GateInput
    /// The most denials that one rule lists: thousands of names must fit into a status.
    static let maximumPerRule = 8

    private(set) var rules: [RuleVerdict] = []
    private var listed: Set<RuleVerdict> = []
    private var listedDenials: [PolicyRule: Int] = [:]
    private var unlisted: [PolicyRule: (count: Int, place: VerdictPlace)] = [:]
    /// The targets that a message is about, for rules that are checked for each change.
    private(set) var subjects: [RuleVerdict: [String]] = [:]
    private(set) var requirements: [ApprovalRequirement] = []
    /// The content of each approval rule, by `policy/rule`.
    private(set) var contents: [String: RuleContent] = [:]
    /// The subjects for which one of the policy's approval rules decides who approves.
    private(set) var answered: Set<RuleSubject> = []
    /// Rules that deny only because the spend ledger is not up to date.
    var uncounted: Set<PolicyRule> = []

    init(_ scope: PolicyScope, of input: GateInput) {
        (self.scope, self.input) = (scope, input)
        reviewProblems()
        guard policy.isReadable else { return }
        if policy.content.halt {
            deny(.halt, .halted)
        }
        reviewFreezes()
        reviewBounds()
        reviewValidations()
        reviewWaivers()
        reviewApprovals()
        scope.evaluator?.finish()
        countUnlisted()
    }

    /// The verdict on what objects are, for objects that are admitted already.
    init(ofAdmitted scope: PolicyScope, _ input: GateInput) {
        (self.scope, self.input) = (scope, input)
        reviewAdmittedBounds()
        reviewAdmittedValidations()
        countUnlisted()
    }

    var policy: CompiledPolicy { scope.policy }

    /// The changes that the policy matches, without those that change nothing.
    var changes: [DecodedChange] { scope.placed.compactMap { $0.change.hasChanges ? $0.change : nil } }

    var uncountedDenials: [RuleVerdict] {
        rules.filter { $0.decision == .deny && uncounted.contains(PolicyRule(name: $0.rule, kind: $0.kind)) }
    }

    /// What a break-glass can override; nil if the policy does not allow break-glass, or has neither approvals nor
    /// freezes.
    var offer: BreakGlassOffer? {
        guard let terms = policy.spec?.breakGlass else { return nil }
        let frozen = rules.filter { $0.kind == .freeze }
        if requirements.isEmpty, frozen.isEmpty { return nil }
        return BreakGlassOffer(
            policy: policy.name, terms: terms, freezes: frozen, isForAgent: input.request.agent != nil)
    }

    mutating func deny(_ rule: PolicyRule, _ finding: Finding, at place: VerdictPlace = VerdictPlace()) {
        add(rule, .deny, finding, at: place)
    }

    /// Adds a verdict. The same message about several changes is one verdict.
    ///
    /// - Parameter subject: the target, for a message that need not name it.
    mutating func add(
        _ rule: PolicyRule, _ decision: Decision, _ finding: Finding, at place: VerdictPlace = VerdictPlace(),
        subject: String? = nil
    ) {
        let verdict = verdict(of: rule, decision, finding, at: place)
        if let subject { subjects[verdict, default: []].append(subject) }
        if listed.contains(verdict) { return }
        if decision == .deny, listedDenials[rule, default: 0] >= Self.maximumPerRule {
            unlisted[rule, default: (0, VerdictPlace(taskField: place.taskField, fields: place.fields))].count += 1
        } else {
            rules.append(verdict)
            listed.insert(verdict)
            if decision == .deny { listedDenials[rule, default: 0] += 1 }
        }
    }

    /// Adds how many denials are not listed. Comes last.
    private mutating func countUnlisted() {
        if unlisted.isEmpty { return }
        let sorted = unlisted.sorted { ($0.key.name, $0.key.kind.rawValue) < ($1.key.name, $1.key.kind.rawValue) }
        for (rule, more) in sorted {
            rules.append(verdict(of: rule, .deny, .moreNotListed(count: more.count), at: more.place))
        }
    }

    private func verdict(of rule: PolicyRule, _ decision: Decision, _ finding: Finding, at place: VerdictPlace)
        -> RuleVerdict
    {
        RuleVerdict(
            policy: policy.name, rule: rule.name, kind: rule.kind, decision: decision, finding: finding, place: place)
    }

    private mutating func reviewProblems() {
        for problem in policy.problems {
            deny(.valid, .invalidPolicy(cause: "\(problem)"))
        }
        guard let currency = policy.content.budget?.currency, let known = input.context.prices.currency,
            currency != known
        else { return }
        deny(.valid, .wrongCurrency(budget: currency, prices: known))
    }

    private mutating func reviewFreezes() {
        for freeze in policy.freezes {
            switch freeze.end(at: input.context.now) {
            case .at(let end)?: deny(.freeze, .frozen(window: freeze.name, until: end, orLater: false))
            case .notBefore(let end)?:
                deny(.freeze, .frozen(window: freeze.name, until: end, orLater: true))
            case nil: break
            }
        }
    }

    /// The baseline approval does not apply to a change for which the policy decides who approves.
    mutating func skipBaseline(for subject: RuleSubject) {
        if scope.isSure(of: subject) { answered.insert(subject) }
    }

    /// Requires approvals. A rule that several changes need is one requirement.
    mutating func require(_ requirement: ApprovalRequirement, content: RuleContent) {
        guard contents.updateValue(content, forKey: requirement.rule) == nil else { return }
        requirements.append(requirement.ofPolicy)
    }
}

extension ApprovalRequirement {
    /// - Parameter name: `policy/rule`.
    init(_ name: String, _ rule: ApprovalRule) {
        self.init(
            rule: name, quorum: rule.quorum, from: rule.from, committee: rule.committee,
            separationOfDuties: rule.separationOfDuties,
            secondFactor: rule.secondFactor, requireJustification: rule.requireJustification, validFor: rule.validFor)
    }
}
