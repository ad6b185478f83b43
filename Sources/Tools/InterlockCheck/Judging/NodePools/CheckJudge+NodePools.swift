import Gate
import InterlockAPI
import KubeCore
import Machines
import Terraform

extension CheckJudge {
    /// Checks each NodePool of the files against the one of its name in the base, or else as a new pool.
    ///
    /// - Parameter earlier: those of the base.
    mutating func judgeNodePools(after earlier: [NamedNodePool]) -> [CheckedChange] {
        var changes: [CheckedChange] = []
        var used = Set(earlier.map(\.target))
        var left = Dictionary(grouping: earlier, by: \.name)
        for manifest in set.nodePools {
            for entry in manifest.entries {
                let name = manifest.name(of: entry)
                let same = left[name]?.firstIndex { $0.entry.pool.spec == entry.pool.spec }
                let old = (same ?? left[name]?.indices.first).flatMap { left[name]?.remove(at: $0) }
                guard same == nil else {
                    unchanged += 1
                    continue
                }
                let target = old?.target ?? freeTarget(named: name, among: &used)
                let new = NamedNodePool(manifest: manifest, entry: entry, target: target)
                changes.append(judge(new, from: old, isDeleted: false))
            }
            guard let clause = manifest.unread else { continue }
            let object = manifest.object
            var checked = CheckedChange(
                kind: object.kind.isEmpty ? "Values" : object.kind, namespace: "", name: object.name,
                place: object.place, answer: .invalid)
            checked.findings = [unread(clause, at: object.place, about: checked.title)]
            conclude(&checked) { _ in object.place }
            changes.append(checked)
        }
        // A pool that could not be read is not deleted.
        guard set.isComplete, set.nodePools.allSatisfy({ $0.unread == nil }) else { return changes }
        let deleted = Set(left.values.joined().map(\.target))
        return changes + earlier.filter { deleted.contains($0.target) }.map { judge($0, from: $0, isDeleted: true) }
    }

    private mutating func judge(_ pool: NamedNodePool, from old: NamedNodePool?, isDeleted: Bool) -> CheckedChange {
        let (manifest, entry, target) = (pool.manifest, pool.entry, pool.target)
        var checked = CheckedChange(
            kind: "NodePool", namespace: "", name: pool.name, place: manifest.place(of: entry), answer: .allowed)
        let governor = entry.pool.spec.name.flatMap(governor(ofNodePool:))
        guard
            let edit = NodePoolEdit(
                name: target, before: old?.entry.pool.spec, after: isDeleted ? nil : entry.pool.spec, in: market,
                governor: governor)
        else { return checked }
        var outcomes = edit.outcomes
        for name in outcomes.standIns.keys { outcomes.standIns[name]?.title = checked.title }
        judge(request(uid: "nodepool"), outcomes: outcomes, &checked)
        if let spec = pool.spec, old == nil || old?.spec != nil {
            // Readers know the manifest, not the mix that stands for it.
            checked.targets = [
                TargetChange(
                    name: "spec", kind: .gpuNodePool, target: target, before: old?.spec, after: isDeleted ? nil : spec)
            ]
        }
        let whole = checked.place
        let size = manifest.place(of: entry.pool.size, in: entry, isKey: true)
        checked.findings += remarks(on: edit, at: size, about: checked.title)
        conclude(&checked) { verdict in
            if WorstCase(deciding: verdict) != nil { return size }
            return Self.position(of: verdict, in: entry.pool, choices: edit.after?.choices.map(\.offer) ?? [])
                .map { manifest.place(of: $0, in: entry, isKey: $0 == entry.pool.requirements) } ?? whole
        }
        return checked
    }

    /// What the pool comes to at worst, and whether its limits hold.
    func remarks(on edit: NodePoolEdit, at place: SourcePlace, about subject: String) -> [CheckFinding] {
        if let governor = edit.governor {
            return remarks(on: edit, governedBy: governor.key, at: place, about: subject)
        }
        let summary = edit.summary.map {
            CheckFinding(level: .note, rule: "check/nodepool", message: $0, place: place, subject: subject)
        }
        let isSoft = edit.after?.reliesOnNodeLimit == true
        return [summary, isSoft ? unread(NodePoolEdit.nodeLimitClause, at: place, about: subject) : nil]
            .compactMap(\.self)
    }

    private func remarks(
        on edit: NodePoolEdit, governedBy pool: ObjectKey, at place: SourcePlace, about subject: String
    ) -> [CheckFinding] {
        func finding(_ level: CheckFinding.Level, _ message: String) -> CheckFinding {
            CheckFinding(level: level, rule: "check/nodepool", message: message, place: place, subject: subject)
        }
        let note = finding(.note, "GPUNodePool \(pool) sets its limits and is counted instead")
        let machines = Set(
            edit.unlisted.map { "\($0.spec.instanceType ?? $0.kind.title) \($0.spec.capacityType.rawValue)" }
        ).sorted()
        guard !machines.isEmpty else { return [note] }
        let names =
            machines.prefix(6).joined(separator: ", ") + (machines.count > 6 ? " and \(machines.count - 6) more" : "")
        let drift =
            "its template allows \(names), which GPUNodePool \(pool) does not list; add them there, or exclude them"
        return [note, finding(.warning, drift)]
    }

    /// The value that allows what a list of names denies; nil for other rules.
    private static func position(
        of verdict: RuleVerdict, in pool: FoundNodePool, choices: [NodeMarket.Offer]
    ) -> [String]? {
        guard verdict.kind == .bound else { return nil }
        let name = verdict.place.value ?? ""
        let offer = choices.first { [$0.spec.gpuClass, $0.spec.instanceType].contains(name) }
        switch verdict.place.fields.first {
        case "gpuClass", "instanceType": return offer.map { pool.position(of: $0.kind) } ?? pool.requirements
        case "capacityType": return CapacityType(rawValue: name).map { pool.position(of: $0) } ?? pool.requirements
        case "region", "zones": return pool.position(ofPlace: name)
        default: return nil
        }
    }
}
