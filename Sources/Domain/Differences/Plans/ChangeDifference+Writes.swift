import Gate
import InterlockAPI
import JSON
import KubeCore
import Text

extension ChangeDifference {
    /// The difference of a write that the requester makes itself. It can have fields outside of `spec`.
    init(write planned: PlannedChange, sources: PlanSources) {
        let requested = sources.task?["writes"]?.arrayValue?.first { $0["name"] == .string(planned.name) }
        // A task that cannot be decoded, or whose write does not fit the target, is shown as the status has it.
        if let requested = requested.flatMap({ try? RequestedWrite(json: $0) }),
            let write = try? ObjectWrite(requested, on: sources.object), write.isPlanned(as: planned)
        {
            self.init(change: planned.name, before: write.before.map(Self.tidied), after: write.after.map(Self.tidied))
            return
        }
        let known = PlanFields(planned, sources)
        let mark: Line.Mark = planned.operation == .delete ? .removed : planned.uid == nil ? .added : .same
        let tree = FieldTree(known.fields, depth: 0, requested: nil)
        let shown = known.fields.isEmpty ? [] : tree.comparisons(mark, isComplete: known.omitted == 0)
        self.init(change: planned.name, lines: LineWriter.lines(of: shown))
        if known.omitted > 0 || known.lacksAfter, let patch = known.requested {
            let note = Comparison(mark: .changed, content: .note("the complete write, as a JSON patch"))
            lines += LineWriter.lines(of: [note]) + LineWriter.lines(of: Comparison.of(nil, ["patch": patch]))
        }
        let gaps = PlanGaps(planned: planned, known: known, sources: sources)
        let isOutdated = sources.absence == .changed && planned.uid != nil
        let isWhole =
            planned.operation == .delete || known.requested != nil || (known.omitted == 0 && !known.lacksAfter)
        isVerified = isWhole && !isOutdated
        let missing =
            "the task or \(planned.kind.name) \(planned.target) has changed since this plan was made; wait for the next plan"
        gap = (isVerified ? gaps.ofBefore : missing).map { TerminalText.line($0) }
    }

    /// Without the empty lists and maps that every object has for the gate.
    private static func tidied(_ content: JSONValue) -> JSONValue {
        var metadata = content["metadata"]?.objectValue ?? [:]
        metadata.removeAll { $0.value == [:] || $0.value == [] }
        var content = content
        content["metadata"] = metadata.isEmpty ? nil : .object(metadata)
        return content
    }
}
