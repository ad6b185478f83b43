import InterlockAPI

extension PolicyReview {
    /// A rule in CEL allows a change where its expression is true. It is checked for each change that the policy matches;
    /// where the policy names no kinds, only for kinds that have the fields it reads.
    mutating func reviewValidations() {
        guard let evaluator = scope.evaluator else { return }
        for validation in policy.rules.validations {
            for (index, change) in scope.placed where change.hasChanges {
                for (subject, answer) in answers(of: validation, toChange: index, by: evaluator) {
                    review(validation, of: change, answer) {
                        $0.message(of: validation, for: change, subject, by: evaluator)
                    }
                }
            }
        }
    }

    /// Each answer once, with the first machine that has it.
    private func answers(
        of validation: CompiledRules.Validation, toChange index: Int, by evaluator: RuleEvaluator
    ) -> [(subject: RuleEvaluator.Subject, answer: RuleEvaluator.Answer)] {
        let subjects = scope.subjects(ofChange: index)
        var seen: Set<RuleEvaluator.Answer> = []
        return zip(subjects, evaluator.answers(validation.program, of: subjects))
            .filter { $1 != .isTrue && seen.insert($1).inserted }.map { (subject: $0, answer: $1) }
    }

    private mutating func review(
        _ validation: CompiledRules.Validation, of change: DecodedChange, _ answer: RuleEvaluator.Answer,
        message: (PolicyReview) -> String
    ) {
        let name = validation.rule.name
        let place = VerdictPlace(change: change.change.stepName)
        switch answer {
        case .isTrue, .foreign: return
        case .isFalse:
            apply(validation, to: change, message(self))
        case .unproven(let reason):
            add(
                .expression(name), input.request.allowsUnproven ? .warn : failure(of: validation),
                "\(change.title) cannot be checked against rule \(name) of \(title): \(reason)", at: place)
        // As for bounds: a deletion leaves no object that could violate the rule, unless the policy is about deletions.
        case .gone where policy.spec?.match.operations.contains(.delete) != true: return
        case .broken(let reason), .gone(let reason):
            add(
                .expression(name), failure(of: validation),
                """
                rule \(name) of \(title) could not be evaluated for \(change.title): \(reason); correct the rule, and \
                use has() for fields that may be missing
                """, at: place)
        }
    }

    private mutating func apply(_ validation: CompiledRules.Validation, to change: DecodedChange, _ message: String) {
        let name = validation.rule.name
        let decision: Decision
        switch validation.rule.decision {
        case .deny: decision = .deny
        case .warn: decision = .warn
        case .requireApproval:
            let key = "\(policy.name)/\(name)"
            let requirement = validation.approval.map { ApprovalRequirement(key, $0) } ?? ApprovalRequirement(rule: key)
            decision = .requireApproval
            require(requirement, content: validation.digest)
        }
        add(
            .expression(name), decision, message, at: VerdictPlace(change: change.change.stepName),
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
            var reason: String?
            for (index, _) in scope.placed {
                var subjects = scope.subjects(ofChange: index)
                if reason != nil { subjects.removeAll(where: answered.contains) }
                for (subject, answer) in zip(subjects, evaluator.answers(approval.when, of: subjects)) {
                    let applies = answer != .isFalse && answer != .foreign
                    if applies || approval.requiresNoApproval { skipBaseline(for: subject) }
                    guard reason == nil, let why = Self.reason(for: approval, answer) else { continue }
                    reason = why + evaluator.suffix(for: subject, of: approval.when)
                }
            }
            guard let reason else { continue }
            let rule = approval.rule
            let requirement = ApprovalRequirement("\(policy.name)/\(rule.name)", rule)
            add(.expression(rule.name), .requireApproval, "\(title) requires \(requirement.title), because \(reason)")
            require(requirement, content: approval.digest)
        }
    }

    /// Why approval is required; nil if it is not. The journal distinguishes verdicts by this text, so it must not
    /// contain changing values. `Gate.explain` provides the detailed explanation.
    private static func reason(for approval: CompiledRules.Approval, _ answer: RuleEvaluator.Answer) -> String? {
        switch answer {
        case .isFalse, .foreign: nil
        case .isTrue: approval.quote
        case .unproven, .broken, .gone: answer.whyUnanswered
        }
    }

    /// Denials of objects that are admitted already. A rule without an answer is skipped: it may be about changes.
    mutating func reviewAdmittedValidations() {
        guard let evaluator = scope.evaluator else { return }
        for validation in policy.rules.validations where validation.rule.decision == .deny {
            for (index, change) in scope.placed {
                for case (let subject, .isFalse) in answers(of: validation, toChange: index, by: evaluator) {
                    deny(
                        .expression(validation.rule.name), message(of: validation, for: change, subject, by: evaluator))
                }
            }
        }
    }

    private func message(
        of validation: CompiledRules.Validation, for change: DecodedChange, _ subject: RuleEvaluator.Subject,
        by evaluator: RuleEvaluator
    ) -> String {
        let text = validation.message.flatMap { evaluator.text($0, of: subject) }
        let machine = evaluator.suffix(for: subject, of: validation.program)
        if let message = Self.line(text) ?? Self.line(validation.rule.message) { return message + machine }
        let expression = (Self.line(validation.rule.expression) ?? "").prefix(200)
        return "\(change.title) violates rule \(validation.rule.name) of \(title): \(expression)\(machine)"
    }

    /// A text as one line of bounded length; nil for white space.
    static func line(_ text: String?) -> String? {
        guard let text else { return nil }
        let line = text.split(whereSeparator: { $0.isWhitespace || $0.isNewline }).joined(separator: " ")
        return line.isEmpty ? nil : String(line.prefix(1024))
    }
}
