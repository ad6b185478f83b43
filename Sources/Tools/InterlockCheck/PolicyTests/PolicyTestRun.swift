import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Planning

/// Runs the cases of a file through the gate.
package struct PolicyTestRun {
    package struct Outcome: Sendable {
        let name: String
        let place: SourcePlace
        /// Why the case failed, one line each; empty where it passed.
        package let failures: [String]
    }

    private let file: PolicyTestFile
    private let base: ManifestSet

    /// - Throws: the first error of a policy. No case runs then.
    package init(_ file: PolicyTestFile) throws {
        self.file = file
        var set = ManifestSet(defaultNamespace: "default")
        set.add(file.policies, for: .policies)
        if let finding = set.findings.first(where: { $0.level == .invalid }) {
            throw ClientError(finding: finding)
        }
        guard !set.policies.isEmpty else {
            throw ClientError(.invalid, "\(file.source.name): the files in its policy contain no GuardPolicy")
        }
        if file.suite.enforces == true { set.enforcePolicies() }
        base = set
    }

    package func outcomes() -> [Outcome] {
        file.suite.cases.enumerated().map { index, test in
            let place = file.place(of: JSONPointer(["cases", "\(index)", "name"]))
            return Outcome(name: test.name, place: place, failures: failures(of: test, at: index))
        }
    }

    private func failures(of test: PolicyTestCase, at index: Int) -> [String] {
        let given = JSONPointer(["cases", "\(index)", "given"])
        let namespace = test.given.namespace?.name
        var existing = ManifestSet(defaultNamespace: namespace ?? "default")
        var set = base
        for (offset, other) in test.given.others.enumerated() {
            let object = file.object(other, at: given.appending("others").appending(offset), namespace: namespace)
            if existing.add(object, for: .subjects) { set.addOther(object, for: .policies) }
        }
        // A workload changes as from one branch to another.
        var before = ManifestSet(defaultNamespace: "default")
        if let old = test.given.oldObject {
            let object = file.object(old, at: given.appending("oldObject"), namespace: namespace)
            if existing.add(object, for: .subjects) { before.addOther(object, for: .subjects) }
        }
        for (name, labels) in existing.namespaces { set.namespaces[name] = labels }
        if let namespace = test.given.namespace { set.namespaces[namespace.name] = namespace.labels }
        if let new = test.given.object {
            let object = file.object(new, at: given.appending("object"), namespace: namespace)
            if set.add(object, for: .subjects) { set.addOther(object, for: .subjects) }
        }
        let findings = existing.findings + set.findings
        if let finding = findings.first(where: { $0.level == .invalid }) {
            return ["\(finding.place.description): \(finding.message)"]
        }
        let live = LiveSide(snapshot: Self.snapshot(of: existing, namespaces: set.namespaces))
        let workload = (set.candidates + before.candidates).first?.object
        var judge = CheckJudge(
            set, live: live, base: workload.map { _ in BaseSide(set: before) }, settings: settings(of: test.given))
        let checked: CheckedChange
        if test.given.object != nil || workload != nil, let change = judge.judgeAll().first {
            checked = change
        } else if let workload {
            return [
                judge.unchanged > 0
                    ? "object and oldObject are the same" : "\(workload.kind) is not a kind that policies match"
            ]
        } else if let old = existing.subjects.last, test.given.oldObject != nil {
            checked = judge.judge(deletionOf: old)
        } else {
            return ["given requires object or oldObject"]
        }
        return mismatches(of: checked, with: test.expect)
    }

    private func settings(of given: PolicyTestGiven) -> CheckSettings {
        var settings = CheckSettings(now: given.now ?? Timestamp(seconds: 1_767_268_800))
        settings.namespace = given.namespace?.name ?? "default"
        settings.requester = given.requester
        settings.groups = given.groups
        settings.agent = given.agent.map {
            RequestingAgent(name: $0.name, riskClass: $0.riskClass, isEnabled: true)
        }
        return settings
    }

    /// The other objects of the case, as if they were admitted.
    private static func snapshot(
        of set: ManifestSet, namespaces: [String: [String: String]]
    ) -> ClusterSnapshot {
        var snapshot = ClusterSnapshot(namespaces: namespaces)
        for subject in set.subjects {
            switch subject.content {
            case .pool(var pool):
                pool.status.admitted = pool.spec
                pool.status.observedGeneration = 1
                if pool.metadata.uid.isEmpty { pool.metadata.uid = "given" }
                snapshot.pools[subject.key] = pool
                snapshot.commitments[subject.key] = Commitments.Pool(
                    key: subject.key, labels: pool.metadata.labels,
                    namespaceLabels: namespaces[subject.key.namespace], admitted: pool.spec)
            case .agent(var agent):
                agent.status.admitted = agent.spec
                agent.status.observedGeneration = 1
                snapshot.agents[subject.key] = agent
            case .task: break
            }
        }
        return snapshot
    }

    private func mismatches(of checked: CheckedChange, with expected: PolicyTestExpectation) -> [String] {
        var failures: [String] = []
        if let finding = checked.findings.first(where: { $0.level == .invalid }) {
            return ["\(finding.place.description): \(finding.message)"]
        }
        if checked.verdict.decision != expected.decision {
            failures.append("expected \(expected.decision.rawValue), got \(checked.verdict.decision.rawValue)")
        }
        let reported = checked.findings.filter { $0.level != .note }
        if let rule = expected.rule, !reported.contains(where: { $0.isOf(rule) }) {
            failures.append("expected a verdict from \(rule)")
        }
        let matching = reported.filter { finding in expected.rule.map(finding.isOf) ?? true }
        if let code = expected.code, !matching.contains(where: { $0.verdict?.code == code }) {
            let found: [String] = matching.compactMap { $0.verdict?.code }
            failures.append("expected the code \(code), got \(found.isEmpty ? "none" : found.joined(separator: ", "))")
        }
        if let message = expected.message, !matching.contains(where: { $0.message.contains(message) }) {
            failures.append("expected a message that contains \"\(message)\"")
        }
        // One person can count for several rules, but only once for each.
        let quorum =
            Dictionary(checked.approvals.needed.map { ($0.rule, $0.quorum) }, uniquingKeysWith: +).values.max() ?? 0
        if let wanted = expected.quorum, wanted != quorum {
            failures.append("expected a quorum of \(wanted), got \(quorum)")
        }
        failures += expected.cost?.mismatches(with: checked.plan) ?? []
        guard !failures.isEmpty else { return [] }
        return failures + reported.map { "\($0.rule): \($0.message)" }
    }
}

extension CheckFinding {
    /// All freezes of a policy are its rule `freeze`, whose finding has the name of the window.
    fileprivate func isOf(_ name: String) -> Bool {
        guard rule != name else { return true }
        let parts = name.split(separator: "/", maxSplits: 1)
        return parts.count == 2 && rule == "\(parts[0])/freeze"
            && verdict?.values["window"] == .string(String(parts[1]))
    }
}

extension PolicyTestCost {
    fileprivate func mismatches(with plan: PlanStatus?) -> [String] {
        let unknown = plan == nil ? "the change has no plan" : plan?.unknownCost
        var failures: [String] = []
        if isUnknown == true, unknown == nil { failures.append("expected an unknown cost") }
        let amounts = [
            ("hourlyDelta", hourlyDelta, plan?.cost?.hourlyDelta), ("worstCase", worstCase, plan?.cost?.worstCase),
        ]
        if let unknown {
            let needsCost = isUnknown == false || amounts.contains { $0.1 != nil }
            return needsCost ? ["expected a known cost, but \(unknown)"] : []
        }
        for case (let name, let wanted?, let found) in amounts {
            // A plan with a cost and no worst case has no limit.
            let text = found?.text ?? (plan?.cost == nil ? Money.zero.text : "no limit")
            if wanted.text != text { failures.append("expected cost.\(name) of \(wanted.text), got \(text)") }
        }
        return failures
    }
}
