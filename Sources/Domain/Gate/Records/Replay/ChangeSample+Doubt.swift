import Findings
import InterlockAPI
import JSON

extension ChangeSample {
    /// Why the real change could have had another verdict than its sample; nil if the sample has all that the policies read.
    func doubt(about change: ReplayedChange, _ input: GateInput) -> String? {
        let policies: [CompiledPolicy] = input.context.policies.policies.filter {
            $0.isEnforced && $0.mayBeAbout(input.request)
        }
        let isAgentGone: Bool = input.request.agent != nil && input.request.agent?.spec == nil
        let names: [String] = hiddenNames.sorted() + (isAgentGone ? ["agent.spec"] : [])
        for policy in policies {
            if let name = names.first(where: policy.content.mentions) {
                return "a rule of \(policy.title) may read \(name), which is not recorded because it can be secret"
            }
        }
        guard change.outcome == .allowed || change.outcome == .approvalNeeded else { return nil }
        let totals: [RuleVerdict] = change.group.rules.filter { $0.kind.isBudget || $0.kind == .gpuTotal }
        if let rule = totals.first,
            policies.contains(where: { $0.content.budget != nil || !$0.limits.totals.isEmpty })
        {
            let isUnknown: Bool = Finding.unknownTotalCodes.contains(rule.code ?? "")
            let verb: String = isUnknown ? "could not be checked against" : "exceeded"
            return "it \(verb) \(rule.name) at the time, and the totals of that time are not recorded"
        }
        let entries: [Allowance] = policies.flatMap(\.allowances.entries).map(\.allowance)
        guard change.outcome == .allowed else {
            return input.changes.contains { $0.mayHaveListedValue(of: entries) }
                ? "the policy lists values or commands, and those of the change are not recorded because they can be secret"
                : nil
        }
        if request.changes.contains(where: { $0.state.knownEffects?.isPartial == true }) {
            return "the policies of that time did not need all of its effects, so they are not recorded"
        }
        let isRated: Bool = entries.contains { entry in
            entry.maxPerHour.map { $0 < change.occurrence.count } == true
                && input.changes.contains { entry.actions.contains(where: $0.allowances.lists) }
        }
        return isRated ? "a rate applies, and the times of its oldest repeats are not recorded" : nil
    }
}

extension GuardPolicySpec {
    /// Whether one of its expressions has this name as a whole word, or reads fields whose names it computes.
    fileprivate func mentions(_ name: String) -> Bool {
        var expressions: [String] = matchConditions.map(\.expression) + approvals.map(\.when)
        if let rules { expressions += rules.variables.map(\.expression) + rules.validations.map(\.expression) }
        func words(_ text: String) -> [Substring] { text.split { !$0.isLetter && !$0.isNumber && $0 != "_" } }
        // What precedes a bracket, and the index if it is a plain literal.
        let index = #/(\w+|[)\]}])\s*\[\??\s*((?:\d+|'[\w./-]*'|"[\w./-]*")(?=\s*\]))?/#
        return expressions.contains { text in
            (!words(name).isEmpty && words(text).contains(words(name)))
                || text.matches(of: index).contains { $0.output.1 != "in" && $0.output.2 == nil }
                || text.contains(/\.(all|exists\w*|transform\w+)\(\s*\w+\s*,\s*\w+\s*,/)
        }
    }
}

extension DecodedChange {
    /// Whether an entry could cover a field of the change, depending on a value that is hidden.
    fileprivate func mayHaveListedValue(of entries: [Allowance]) -> Bool {
        if let command = ExecCommand(change) {
            guard let known = command.words.firstIndex(of: SampleMask.hidden) else { return false }
            return entries.flatMap(\.commands).contains { pattern in
                zip(pattern.split(separator: " "), command.words[..<known]).allSatisfy {
                    NamePattern(String($0)).matches($1)
                }
            }
        }
        let hidden: [FieldDifference] = differences.filter {
            unlisted.contains($0.path)
                && [SampleMask.hidden, SampleMask.changed].contains(($0.to ?? $0.from)?.stringValue)
        }
        return entries.flatMap(\.values).contains { listed in
            var open: HarmlessValue = listed
            open.values = ["*"]
            return hidden.contains(where: open.covers)
        }
    }
}
