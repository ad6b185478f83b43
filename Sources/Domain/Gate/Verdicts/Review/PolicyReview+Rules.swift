import Findings
import InterlockAPI

extension PolicyReview {
    /// A rule in CEL allows a change where its expression is true. It is checked for each change that the policy matches;
    /// where the policy names no kinds, only for kinds that have the fields it reads.
    mutating func reviewValidations() {
        guard let evaluator = scope.evaluator else { return }
        for validation in policy.rules.validations {
            for (index, change) in scope.placed where change.hasChanges {
                // A grant can meet approvals in advance. All else is checked on each of its writes.
                if change.grant != nil, validation.rule.decision != .requireApproval { continue }
                for (subject, answer) in answers(of: validation, toChange: index, by: evaluator)
                where change.grant == nil || answer == .isFalse {
                    review(validation, of: change, answer) {
                        $0.finding(of: validation, for: change, subject, by: evaluator)
                    }
                }
            }
        }
    }

    /// Each answer once, with the first machine that has it.
    private func answers(
        of validation: CompiledRules.Validation, toChange index: Int, by evaluator: RuleEvaluator
    ) -> [(subject: RuleSubject, answer: RuleEvaluator.Answer)] {
        let subjects = scope.subjects(ofChange: index)
        var seen: Set<RuleEvaluator.Answer> = []
        return zip(subjects, evaluator.answers(validation.program, of: subjects))
            .filter { $1 != .isTrue && seen.insert($1).inserted }.map { (subject: $0, answer: $1) }
    }

    private mutating func review(
        _ validation: CompiledRules.Validation, of change: DecodedChange, _ answer: RuleEvaluator.Answer,
        finding: (PolicyReview) -> Finding
    ) {
        let name = validation.rule.name
        let place = VerdictPlace(change: change.change.stepName)
        switch answer {
        case .isTrue, .foreign: return
        case .isFalse:
            apply(validation, to: change, finding(self))
        case .unproven(let reason):
            add(
                .expression(name), input.request.allowsUnproven ? .warn : failure(of: validation),
                .ruleUnproven(target: change.title, cause: reason), at: place)
        // As for bounds: a deletion leaves no object that could violate the rule, unless the policy is about deletions.
        case .gone where policy.spec?.match.operations.contains(.delete) != true: return
        case .broken(let reason), .gone(let reason):
            add(
                .expression(name), failure(of: validation),
                .ruleBroken(target: change.title, cause: reason), at: place)
        }
    }

    private mutating func apply(_ validation: CompiledRules.Validation, to change: DecodedChange, _ finding: Finding) {
        let name = validation.rule.name
        let decision: Decision
        switch validation.rule.decision {
        case .deny: decision = .deny
        case .warn: decision = .warn
        case .requireApproval:
            let key = "\(policy.name)/\(name)"
            let requirement = validation.approval.map { ApprovalRequirement(key, $0) } ?? ApprovalRequirement(rule: key)
            decision = .requireApproval
            require(requirement, content: validation.content)
        }
        add(
            .expression(name), decision, finding, at: VerdictPlace(change: change.change.stepName),
            subject: change.change.target)
    }

    /// The decision when a rule cannot be evaluated: an enforced rule denies, unless it only warns.
    private func failure(of validation: CompiledRules.Validation) -> Decision {
        policy.enforcement == .enforce && validation.rule.decision != .warn ? .deny : .warn
    }

    /// Requires approvals where the condition of an approval rule is true, or has no answer.
    mutating func reviewApprovals() {
        guard let evaluator = scope.evaluator else { return }
        for approval in policy.rules.approvals {
            let requirement = ApprovalRequirement("\(policy.name)/\(approval.rule.name)", approval.rule)
            var finding: Finding?
            for (index, _) in scope.placed {
                var subjects = scope.subjects(ofChange: index)
                if finding != nil { subjects.removeAll(where: answered.contains) }
                for (subject, answer) in zip(subjects, evaluator.answers(approval.when, of: subjects)) {
                    let applies = answer != .isFalse && answer != .foreign
                    if applies { skipBaseline(for: subject) }
                    guard finding == nil, applies else { continue }
                    // The journal tells verdicts apart by their findings, so this one has no values that change.
                    // `Gate.explain` has those.
                    finding = .approvalRequired(
                        approvers: requirement.title, condition: approval.quote, cause: answer.failure?.cause,
                        isBroken: answer.failure?.isBroken == true,
                        machine: evaluator.machine(of: subject, for: approval.when))
                }
            }
            guard let finding else { continue }
            add(.expression(approval.rule.name), .requireApproval, finding)
            require(requirement, content: approval.content)
            if let limit = approval.rule.maxGrant, let grant = input.workloads.grant, grant.terms.duration > limit {
                let cause =
                    "rule \(approval.rule.name) of policy \(policy.name) allows grants of at most \(limit) (maxGrant)"
                deny(.expression(approval.rule.name), .grantNotApplicable(cause: cause))
            }
        }
    }

    /// Denials of objects that are admitted already. A rule without an answer is skipped: it may be about changes.
    mutating func reviewAdmittedValidations() {
        guard let evaluator = scope.evaluator else { return }
        for validation in policy.rules.validations where validation.rule.decision == .deny {
            for (index, change) in scope.placed {
                for case (let subject, .isFalse) in answers(of: validation, toChange: index, by: evaluator) {
                    deny(
                        .expression(validation.rule.name), finding(of: validation, for: change, subject, by: evaluator))
                }
            }
        }
    }

    private func finding(
        of validation: CompiledRules.Validation, for change: DecodedChange, _ subject: RuleSubject,
        by evaluator: RuleEvaluator
    ) -> Finding {
        let text = validation.message.flatMap { evaluator.text($0, of: subject) }
        let message = RuleText.line(text) ?? RuleText.line(validation.rule.message)
        return .ruleViolated(
            target: message == nil ? change.title : nil,
            expression: String((RuleText.line(validation.rule.expression) ?? "").prefix(200)), message: message,
            machine: evaluator.machine(of: subject, for: validation.program))
    }
}

extension PolicyReview {
    /// The action `Any` replaces the baseline approval, and leaves the approval rules of all policies in force.
    mutating func reviewWaivers() {
        for (index, change) in scope.placed where change.allowances.waivers.contains(policy.name) {
            let all = (0..<input.machineCount(ofChange: index)).map {
                RuleSubject(change: index, machine: $0)
            }
            for subject in all { skipBaseline(for: subject) }
        }
    }
}
