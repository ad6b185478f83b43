import InterlockAPI
import Terraform
import Text

extension CheckJudge {
    /// Checks a plan as one change.
    ///
    /// - Parameter source: the plan's configuration, for the positions of findings.
    mutating func judge(_ input: PlanInput, from source: TerraformSource? = nil) -> CheckedChange {
        let place = SourcePlace(source: input.name)
        var checked = CheckedChange(
            kind: CheckedChange.terraformPlan, namespace: settings.namespace, name: input.name, place: place,
            answer: .invalid)
        switch input.content {
        case .failure(let error):
            checked.findings.append(
                CheckFinding(
                    level: .invalid, rule: "terraform/\(error.reason.rawValue)", message: "\(error)", place: place))
        case .success(let plan):
            judge(plan, at: place, &checked)
            if let source { Self.findPlaces(of: &checked, in: source) }
        }
        return checked
    }

    private mutating func judge(_ plan: TerraformPlan, at place: SourcePlace, _ checked: inout CheckedChange) {
        checked.findings += unknownEffects(of: plan, at: place) + unread(plan, at: place)
        let planned = PlanRequest(plan, wording: market.wording)
        let hasAlternatives = plan.changes.contains {
            $0.capacity.contains { $0.before?.isAlternative == true || $0.after?.isAlternative == true }
        }
        let dearest = hasAlternatives ? PlanRequest(plan, wording: market.wording, dearestBy: market.prices) : planned
        let pools = PlannedNodePools(plan, in: market, governor: governor(ofNodePool:))
        var outcomes = Outcomes(planned.changes)
        outcomes[.cost] = dearest.changes
        outcomes.add(pools.shown)
        let request = request(uid: "terraform")
        count(cost: dearest.kept + pools.kept(.cost), gpus: planned.kept + pools.kept(.gpus), in: request)
        judge(request, outcomes: outcomes, sensitive: pools.sensitive, &checked)
        for edit in pools.changed { checked.findings += remarks(on: edit, at: place, about: edit.name) }
        checked.findings += pools.softLimits.map { unread(NodePoolEdit.nodeLimitClause, at: place, about: $0) }
        conclude(&checked) { _ in place }
        if checked.answer != .allowed { checked.findings += Self.risks(of: checked, at: place) }
        let targets = NamedTargets(
            outcomes[.nodes] + outcomes.choices, resources: pools.sensitiveResources, subjects: checked.subjects)
        for index in checked.findings.indices where checked.findings[index].subject == checked.title {
            let subject = targets.subject(of: checked.findings[index])
            checked.findings[index].subject = subject
            guard let subject, let pool = planned.pools[subject],
                checked.findings[index].verdict?.kind == .poolSize
            else { continue }
            checked.findings[index].subject = pool
            checked.findings[index].message = checked.findings[index].message.replacing(subject, with: pool)
        }
    }

    /// Deferred resources, drift and actions, and a plan without its configuration.
    private func unknownEffects(of plan: TerraformPlan, at place: SourcePlace) -> [CheckFinding] {
        func finding(_ level: CheckFinding.Level, _ rule: String, _ message: String, _ subject: String? = nil)
            -> CheckFinding
        {
            CheckFinding(level: level, rule: rule, message: message, place: place, subject: subject)
        }
        var findings = plan.deferred.map { deferred in
            finding(
                settings.allowsUnknown ? .warning : .denied, "check/deferred",
                "Terraform defers \(deferred.address) to a later plan (\(deferred.reason))", deferred.address)
        }
        if !plan.drift.isEmpty {
            let count = plan.drift.count
            let names = plan.drift.prefix(5).map(\.address).joined(separator: ", ") + (count > 5 ? ", …" : "")
            let subject = NumberText.count(count, "resource was", plural: "resources were")
            findings.append(finding(.note, "terraform/drift", "\(subject) changed outside of Terraform: \(names)"))
        }
        findings += plan.actions.map { action in
            finding(
                .warning, "check/action",
                "terraform apply runs the action \(action), whose effects are not in the plan",
                action)
        }
        if !plan.hasConfiguration, plan.changes.contains(where: \.hasChanges) {
            let message = """
                the plan has no configuration, so some values are unknown, and rules that need them deny; use the \
                complete output of `terraform show -json`
                """
            findings.append(finding(.note, "terraform/configuration", message))
        }
        return findings
    }

    /// Resources that may add GPU machines, and that no rule can check.
    private func unread(_ plan: TerraformPlan, at place: SourcePlace) -> [CheckFinding] {
        let most = 20
        let found = plan.changes.compactMap { change in change.unread.map { (change.address, $0) } }
        let rest = found.count - most
        let others = "\(rest) more resources may add GPU instances that no rule can check"
        return found.prefix(most).map { unread($1, at: place, about: $0) }
            + (rest > 0 ? [unread(others, at: place, about: nil)] : [])
    }

    /// Moves each finding to its resource. Findings about no single resource go to the change with the highest impact.
    private static func findPlaces(of checked: inout CheckedChange, in source: TerraformSource) {
        let riskiest = (checked.plan?.changes ?? []).filter { source.place(of: $0.target) != nil }
            .max { $0.impact < $1.impact }
        for index in checked.findings.indices where checked.findings[index].level != .note {
            let finding = checked.findings[index]
            if let place = (finding.subject ?? riskiest?.target).flatMap(source.place) {
                checked.findings[index].place = place
            }
        }
        for index in checked.findings.indices where checked.findings[index].level == .note {
            if let place = checked.findings[index].subject.flatMap(source.place) {
                checked.findings[index].place = place
            }
        }
    }

    /// Changes of High and Destructive impact, which approvers should see.
    private static func risks(of checked: CheckedChange, at place: SourcePlace) -> [CheckFinding] {
        let risky = (checked.plan?.changes ?? []).filter { $0.impact >= .high }
        let most = 20
        var notes = risky.prefix(most).map { change in
            let effect = change.effect ?? (change.operation == .delete ? "deleted" : "changed")
            return CheckFinding(
                level: .note, rule: "impact/\(change.impact.rawValue)", message: effect, place: place,
                subject: change.target, isOfImpact: true)
        }
        if risky.count > most {
            notes.append(
                CheckFinding(
                    level: .note, rule: "impact/High",
                    message: "\(risky.count - most) more changes of High or Destructive impact", place: place,
                    isOfImpact: true))
        }
        return notes
    }
}
