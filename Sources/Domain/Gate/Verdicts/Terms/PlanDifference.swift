import InterlockAPI
import JSON
import KubeCore

/// Why a plan has another digest than before: which fields, prices or rules changed.
///
/// Compares statuses, so it works after a restart, too.
public enum PlanDifference {
    /// The most differences that one message names.
    private static let maximumNamed = 4
    private static let maximumValue = 60

    /// One line: `/spec/replicas of GPUNodePool h100 will be 8 instead of 6; rule gpu-guard/people was edited`.
    public static func reason(
        from before: (plan: PlanStatus, verdict: VerdictStatus?), to after: (plan: PlanStatus, verdict: VerdictStatus?)
    ) -> String {
        let parts =
            changes(before.plan.changes, after.plan.changes) + purpose(before.plan.purpose, after.plan.purpose)
            + cost(before.plan.cost, after.plan.cost)
            + harms(before.plan, after.plan)
            + rules(before.verdict?.rules ?? [], after.verdict?.rules ?? [])
        if parts.isEmpty { return "a field that the status does not list was edited" }
        let rest = parts.count > maximumNamed ? ["\(parts.count - maximumNamed) more differences"] : []
        return (parts.prefix(maximumNamed) + rest).joined(separator: "; ")
    }

    private static func changes(_ before: [PlannedChange], _ after: [PlannedChange]) -> [String] {
        var parts: [String] = []
        for old in before where !after.contains(where: { $0.name == old.name }) {
            parts.append("change \(old.name) is no longer part of the plan")
        }
        for new in after {
            guard let old = before.first(where: { $0.name == new.name }) else {
                parts.append("change \(new.name) is new")
                continue
            }
            parts += change(old, new)
        }
        let common = before.map(\.name).filter { name in after.contains { $0.name == name } }
        if parts.isEmpty, common != after.map(\.name) { parts.append("the changes are in a different order") }
        return parts
    }

    private static func change(_ old: PlannedChange, _ new: PlannedChange) -> [String] {
        let title = "\(new.kind.name) \(new.target)"
        if old.kind != new.kind || old.target != new.target {
            return ["change \(new.name) targets \(title) instead of \(old.kind.name) \(old.target)"]
        }
        if old.operation != new.operation {
            return ["\(title) will be \(participle(new.operation)) instead of \(participle(old.operation))"]
        }
        var parts: [String] = []
        if let uid = old.uid, uid != new.uid {
            parts.append("\(title) was deleted" + (new.uid == nil ? "" : " and recreated"))
        } else if old.uid == nil, new.uid != nil {
            parts.append("\(title) was created by another user")
        }
        if let busy = new.evictions, busy.nodes != old.evictions?.nodes {
            parts.append("the change to \(title) \(busy.summary) instead of \(old.evictions?.nodes ?? 0)")
        }
        let paths = (old.differences + new.differences).map(\.path).withoutRepetition
        for path in paths {
            let left = old.differences.first { $0.path == path }
            let right = new.differences.first { $0.path == path }
            // Statuses of earlier releases have no digests of values.
            if left?.from == right?.from, left?.to == right?.to { continue }
            // An earlier release stored the value that is hidden now.
            let isHidden = right?.isFromHidden == true || right?.isToHidden == true
            parts.append(
                "\(path) of \(title) " + (isHidden && left != nil ? "has a different value" : field(left, right)))
        }
        if parts.isEmpty, old.beforeDigest != nil, old.beforeDigest != new.beforeDigest {
            parts.append("\(title) was edited")
        }
        return parts
    }

    private static func participle(_ operation: Operation) -> String {
        switch operation {
        case .apply: "changed"
        case .delete: "deleted"
        case .run: "run"
        }
    }

    private static func field(_ left: FieldDifference?, _ right: FieldDifference?) -> String {
        guard let right else { return "no longer changes" }
        guard let left else { return "will be \(text(right.to)) (currently \(text(right.from)))" }
        if left.to != right.to {
            guard right.toDigest == nil, left.toDigest == nil else { return "will be set to a different value" }
            let (old, new) = texts(left.to, right.to)
            return "will be \(new) instead of \(old)"
        }
        guard right.fromDigest == nil, left.fromDigest == nil else { return "has a different current value" }
        let (old, new) = texts(left.from, right.from)
        return "is currently \(new) instead of \(old)"
    }

    /// Long strings are shown from just before their first difference, because their beginnings may be identical.
    private static func texts(_ left: JSONValue?, _ right: JSONValue?) -> (String, String) {
        guard let old = left?.stringValue, let new = right?.stringValue else { return (text(left), text(right)) }
        let common = zip(old, new).prefix { $0 == $1 }.count
        guard common > maximumValue / 2, max(old.count, new.count) > maximumValue else {
            return (text(left), text(right))
        }
        let skipped = common - maximumValue / 3
        return (text(.string("…" + old.dropFirst(skipped))), text(.string("…" + new.dropFirst(skipped))))
    }

    private static func text(_ value: JSONValue?) -> String {
        guard let value else { return "nothing" }
        let text = value.stringValue?.shown ?? value.text()
        return text.count > maximumValue ? text.prefix(maximumValue) + "…" : text
    }

    /// The cluster can change these while the request stays the same.
    private static func harms(_ before: PlanStatus, _ after: PlanStatus) -> [String] {
        guard let old = before.terms, let new = after.terms, old.intent == new.intent else { return [] }
        var parts: [String] = []
        if old.losses != new.losses || old.remainingPods != new.remainingPods {
            func sentences(_ plan: PlanStatus, unlike other: PlanStatus, _ word: String) -> [String] {
                plan.changes.flatMap { change in
                    let known: [PlannedEffect] = other.changes.first { $0.name == change.name }?.effects ?? []
                    return change.effects.filter { !known.contains($0) }.map {
                        "the change of \(change.kind.name) \(change.target) \(word) \($0.text)"
                    }
                }
            }
            let added: [String] = sentences(after, unlike: before, "now")
            parts = added.isEmpty ? sentences(before, unlike: after, "no longer") : added
        }
        if old.surgeGPUs != new.surgeGPUs {
            parts.append("extra pods can exceed a GPU limit by \(new.surgeGPUs ?? 0) instead of \(old.surgeGPUs ?? 0)")
        }
        return parts
    }

    private static func purpose(_ before: [String: String], _ after: [String: String]) -> [String] {
        // Statuses of earlier versions have none.
        guard !before.isEmpty else { return [] }
        return PlanStatus.purposes.filter { before[$0] != after[$0] }.map { part in
            part == PlanStatus.checks ? "the checks or onFailure were edited" : "the \(part) was edited"
        }
    }

    private static func cost(_ before: PlanCost?, _ after: PlanCost?) -> [String] {
        switch (before, after) {
        case (nil, nil): return []
        case (nil, _?): return ["its cost is now known"]
        case (_?, nil): return ["it no longer has a cost of its own, or that is no longer known"]
        case (let before?, let after?):
            if before.currency != after.currency {
                return ["it is priced in \(after.currency) instead of \(before.currency)"]
            }
            if ((before.worstCase ?? before.unnoticed) == nil) != ((after.worstCase ?? after.unnoticed) == nil) {
                return [after.worstCase == nil ? "its cost is no longer limited" : "its cost is now limited"]
            }
            let amounts = [
                ("it costs", " more per hour", before.hourlyDelta, after.hourlyDelta),
                ("its target costs", " per hour before the change", before.hourlyBefore, after.hourlyBefore),
                (
                    "it costs up to", " more per hour with announced prices",
                    before.peakHourlyDelta ?? before.hourlyDelta, after.peakHourlyDelta ?? after.hourlyDelta
                ),
                (
                    "its old nodes cost", " per hour until they are replaced", before.hourlyOverlap ?? .zero,
                    after.hourlyOverlap ?? .zero
                ),
            ]
            guard let moved = amounts.first(where: { $0.2 != $0.3 }) else { return [] }
            // A difference of less than a cent also changes the digest, so exact amounts are shown if the rounded ones
            // are equal.
            let (old, new) = moved.2.text == moved.3.text ? ("\(moved.2)", "\(moved.3)") : (moved.2.text, moved.3.text)
            return ["\(moved.0) \(new) \(after.currency)\(moved.1) instead of \(old)"]
        }
    }

    private static func rules(_ before: [RuleVerdict], _ after: [RuleVerdict]) -> [String] {
        var parts: [String] = []
        let names = (before + after).map(\.name.description).withoutRepetition
        for name in names {
            let old = before.filter { $0.name.description == name }
            let new = after.filter { $0.name.description == name }
            guard let first = new.first else {
                parts.append("rule \(name) no longer applies")
                continue
            }
            guard let last = old.first else {
                parts.append("rule \(name) now decides \(first.decision.rawValue)")
                continue
            }
            if Set(old.map(\.decision)) != Set(new.map(\.decision)) {
                parts.append("rule \(name) decides \(first.decision.rawValue) instead of \(last.decision.rawValue)")
            } else if Set(old.map(\.content)) != Set(new.map(\.content)) {
                parts.append("rule \(name) was edited")
            }
        }
        return parts
    }
}

extension PlanStatus {
    /// This plan with the history of the plan before it.
    public func following(
        _ before: PlanStatus?, _ verdicts: (before: VerdictStatus?, after: VerdictStatus), at now: Timestamp
    ) -> PlanStatus {
        var next = self
        next.previous = before?.previous ?? []
        guard let before, before.digest != digest else { return next }
        // A plan that is current again leaves the history.
        next.previous.removeAll { $0.digest == digest || $0.digest == before.digest }
        let reason = PlanDifference.reason(from: (before, verdicts.before), to: (self, verdicts.after))
        var previous = PreviousPlan(digest: before.digest, reason: reason, at: now)
        previous.terms = before.terms
        next.previous.insert(previous, at: 0)
        next.previous.removeLast(max(0, next.previous.count - PreviousPlan.maximumKept))
        return next
    }
}
