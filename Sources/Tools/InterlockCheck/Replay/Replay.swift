import Evidence
import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore

/// Judges the changes of a journal again, with the policies as they were and with proposed ones.
package struct Replay {
    /// A change that the proposed policies decide otherwise.
    struct Difference {
        let entry: JournalEntry
        let before: Decision
        let after: Decision
        /// The rules that decide now, as `policy/rule: message`.
        let reasons: [String]
        let hourlyDelta: Money
    }

    /// A change for which the policies of its time give another verdict than the one on record.
    struct Mismatch {
        let entry: JournalEntry
        let recorded: String
        let replayed: Decision
    }

    private(set) var judged = 0
    /// For these changes the journal lacks something that the gate knew, so their results prove nothing.
    private(set) var mismatches: [Mismatch] = []
    /// Changes for which an earlier version recorded labels such as `env` as digests. No selector matches these.
    private(set) var withHiddenLabels = 0
    package private(set) var damage = JournalDamage()
    private(set) var differences: [Difference] = []
    /// How many people would have been asked, beyond those that were.
    private(set) var approvals = 0
    private(set) var currency = ""
    private let proposed: [CompiledPolicy]
    private var state = ReplayState()

    package init(_ proposed: [CompiledPolicy]) { self.proposed = proposed }

    /// - Parameter since: earlier acts only tell how things were.
    package mutating func run(_ folder: JournalFolder, since: Timestamp?) throws {
        var filter = JournalFilter()
        filter.restoresRemovedActs = true
        var acts = try folder.acts(filter)
        while let act = try acts.next() {
            do throws(DecodingFailure) {
                try follow(act.entry, isCounted: since.map { $0 <= act.entry.at } ?? true)
            } catch {
                throw ClientError(.invalid, "\(act.file): line \(act.number) cannot be re-evaluated: \(error)")
            }
        }
        damage = acts.damage
    }

    private mutating func follow(_ entry: JournalEntry, isCounted: Bool) throws(DecodingFailure) {
        try state.follow(entry)
        guard entry.act == ActName.judged, let json = entry.details["request"] else { return }
        let request = try ChangeRequest(json: json)
        state.learn(request)
        guard isCounted else { return }
        judged += 1
        let before = state.assess(request, with: [], at: entry.at)
        let after = state.assess(request, with: proposed, at: entry.at)
        if Self.hasHiddenLabels(json) { withHiddenLabels += 1 }
        if let recorded = entry.details["decision"]?.stringValue, recorded != before.verdict.decision.rawValue {
            mismatches.append(Mismatch(entry: entry, recorded: recorded, replayed: before.verdict.decision))
        }
        let people = { (assessment: Assessment) in assessment.requirements.reduce(0) { $0 + $1.quorum } }
        if after.verdict.decision != .deny { approvals += people(after) - people(before) }
        guard before.verdict.decision != after.verdict.decision else { return }
        if let cost = after.plan.cost { currency = cost.currency }
        let reasons = after.verdict.rules.filter { $0.decision == after.verdict.decision && $0.decision != .allow }
        differences.append(
            Difference(
                entry: entry, before: before.verdict.decision, after: after.verdict.decision,
                reasons: reasons.map { "\($0.name): \($0.message)" },
                hourlyDelta: after.plan.cost?.hourlyDelta ?? .zero))
    }

    /// No value of a label can have a colon.
    private static func hasHiddenLabels(_ json: JSONValue) -> Bool {
        if let elements = json.arrayValue { return elements.contains(where: hasHiddenLabels) }
        return (json.objectValue ?? [:]).contains { key, value in
            guard key.lowercased().hasSuffix("labels") else { return hasHiddenLabels(value) }
            return value.objectValue?.values.contains { $0.stringValue?.hasPrefix("sha256:") == true } == true
        }
    }

    /// What the changes that are now denied, and were not before, would not have cost per hour.
    var avoided: Money {
        differences.filter { $0.after == .deny && $0.hourlyDelta > .zero }.reduce(.zero) { $0 + $1.hourlyDelta }
    }

    /// What would have waited for people, and did not.
    var held: Money {
        differences.filter { $0.after == .requireApproval && $0.before < .requireApproval && $0.hourlyDelta > .zero }
            .reduce(.zero) { $0 + $1.hourlyDelta }
    }
}
