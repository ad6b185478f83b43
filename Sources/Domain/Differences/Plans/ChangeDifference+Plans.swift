import Gate
import InterlockAPI
import JSON
import Text

extension ChangeDifference {
    /// The difference of a planned change whose whole content is at hand, as in a preview or a check of files.
    package init(_ planned: PlannedChange, before: JSONValue?, after: JSONValue?) {
        let after = planned.operation == .delete ? nil : after
        self.init(change: planned.name, lines: Self.lines(of: Comparison.of(before, after), in: planned))
    }

    /// The differences of a plan that the gate has just made for these changes, in the plan's order.
    package static func all(of plan: PlanStatus, changes: [TargetChange]) -> [ChangeDifference] {
        plan.changes.enumerated().map { index, planned in
            guard index < changes.count, changes[index].name == planned.name else { return ChangeDifference(planned) }
            return ChangeDifference(planned, before: changes[index].before, after: changes[index].after)
        }
    }

    /// The difference of a change in a status, completed from the sources. Without any, it has what the status has.
    package init(_ planned: PlannedChange, sources: PlanSources = PlanSources()) {
        guard planned.verb == nil else {
            self.init(write: planned, sources: sources)
            return
        }
        let known = PlanFields(planned, sources)
        let others = known.others(of: planned.kind)
        // Each key of a ConfigMap is a key, whatever it looks like.
        let guide = known.requested ?? (planned.kind == .configMap ? [:] : nil)
        let all = FieldTree(known.fields + others, depth: 1, requested: guide)
        for before in sources.before.map(Optional.some) + [nil] {
            let after = planned.operation == .delete ? nil : sources.after ?? all.applied(to: before)
            guard Self.isPlanned(before: before, after: after, planned, known, sources) else { continue }
            self.init(planned, before: before, after: after)
            return
        }
        let mark: Line.Mark = planned.operation == .delete ? .removed : planned.uid == nil ? .added : .same
        let tree = others.isEmpty ? all : FieldTree(known.fields, depth: 1, requested: guide)
        let shown = known.fields.isEmpty ? [] : tree.comparisons(mark, isComplete: known.omitted == 0)
        self.init(change: planned.name, lines: Self.lines(of: shown, in: planned))
        if !others.isEmpty {
            let note = Comparison(
                mark: .changed, content: .note("the task also sets these fields; some may already have this value"))
            let rest = FieldTree(others, depth: 1, requested: guide).comparisons(.added, isComplete: false)
            lines += LineWriter.lines(of: [note]) + Self.lines(of: rest, in: planned)
        }
        let gaps = PlanGaps(planned: planned, known: known, sources: sources)
        isVerified = gaps.ofWritten == nil
        gap = (gaps.ofWritten ?? gaps.ofBefore).map { TerminalText.line($0) }
    }

    private static func isPlanned(
        before: JSONValue?, after: JSONValue?, _ planned: PlannedChange, _ known: PlanFields, _ sources: PlanSources
    ) -> Bool {
        if let digest = planned.digest {
            return FieldSummary.digest(before: before, after: after, of: planned) == digest
        }
        // Of an earlier release. It does not say which of a task's fields it left out, or what the API server added to them.
        guard sources.isCurrent, before != nil || planned.uid == nil || sources.after != nil,
            sources.after != nil || planned.operation == .delete || (known.omitted == 0 && !known.lacksAfter)
        else { return false }
        let fields = JSONDifference.between(before: before, after: after)
        func listed(_ value: JSONValue?) -> JSONValue? { value.map { FieldSummary.shortened($0)?.value ?? $0 } }
        return fields.count - known.listed.count == known.omitted
            && zip(fields, known.listed).allSatisfy {
                "/" + planned.kind.contentField + $0.path == $1.path && listed($0.from) == $1.from
                    && listed($0.to) == $1.to
            }
    }

    private static func lines(of content: [Comparison], in planned: PlannedChange) -> [Line] {
        let members = content.map { comparison in
            let isWhole: Bool = planned.uid == nil || planned.operation == .delete
            let marked: Comparison =
                planned.operation == .run
                ? ServerDefaults.ofTaskJob.marked(in: comparison)
                : isWhole
                    ? ServerDefaults(for: planned.kind).marked(in: comparison, at: "/" + planned.kind.contentField)
                    : comparison
            return Comparison.Member(key: planned.kind.contentField, value: marked.with(planned.impliedReplicas))
        }
        return LineWriter.lines(of: [.object(members, .same)])
    }
}

extension Comparison {
    /// With the number of nodes that a pool has on the side where it does not set `replicas`.
    fileprivate func with(_ implied: ImpliedReplicas?) -> Comparison {
        guard let implied, case .members(var members) = content,
            let index = members.firstIndex(where: { $0.key == "replicas" }),
            case .leaf(let before, let after) = members[index].value.content
        else { return self }
        let unset = Value(json: .integer(Int64(implied.value)), remark: TerminalText.line(implied.field))
        members[index].value = .leaf(before ?? unset, after ?? unset)
        return Comparison(mark: mark, content: .members(members))
    }
}
