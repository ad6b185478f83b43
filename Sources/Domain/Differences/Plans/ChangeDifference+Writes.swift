import Gate
import InterlockAPI
import JSON
import KubeCore
import Text

extension ChangeDifference {
    /// The difference of a write that the requester makes itself. It can have fields outside of `spec`.
    init(write planned: PlannedChange, sources: PlanSources) {
        // A task that cannot be decoded, or whose write does not fit the target, is shown as the status has it.
        let stored = sources.task?["writes"]?.arrayValue?.first { $0["name"] == .string(planned.name) }.flatMap {
            try? RequestedWrite(json: $0)
        }
        // Helm deletes the present object before such a creation.
        let object: JSONValue? = stored?.createsHook == true || stored?.createsInRollback == true ? nil : sources.object
        let opened = stored?.opened(with: object ?? sources.keyHolder)
        if let opened, let write = try? ObjectWrite(opened, on: object),
            write.isPlanned(as: planned)
        {
            self.init(
                change: planned.name,
                lines: Self.lines(
                    ofWrite: Comparison.of(write.before.map(Self.tidied), write.after.map(Self.tidied)), planned))
            return
        }
        let known = PlanFields(planned, sources)
        let mark: Line.Mark = planned.operation == .delete ? .removed : planned.uid == nil ? .added : .same
        let tree = FieldTree(known.fields, depth: 0, requested: nil)
        let shown = known.fields.isEmpty ? [] : tree.comparisons(mark, isComplete: known.omitted == 0)
        self.init(change: planned.name, lines: Self.lines(ofWrite: shown, planned))
        let isSealed = stored?.sealed != nil
        let patch: JSONValue? =
            isSealed && known.requested != nil ? opened.map { .array($0.patch.map(JSONValue.object)) } : known.requested
        if known.omitted > 0 || known.lacksAfter, let patch {
            let note = Comparison(mark: .changed, content: .note("the complete write, as a JSON patch"))
            lines += LineWriter.lines(of: [note]) + LineWriter.lines(of: Comparison.of(nil, ["patch": patch]))
        }
        let gaps = PlanGaps(planned: planned, known: known, sources: sources)
        let isOutdated = sources.absence == .changed && planned.uid != nil
        let isWhole =
            planned.operation == .delete || patch != nil || (known.omitted == 0 && !known.lacksAfter && !isSealed)
        isVerified = isWhole && !isOutdated
        let missing =
            "the task or \(planned.kind.name) \(planned.target) has changed since this plan was made"
        let isWithheld = isSealed && opened == nil && !isOutdated
        gap = (isVerified ? gaps.ofBefore : isWithheld ? gaps.ofSealed : missing).map { TerminalText.line($0) }
    }

    private static func lines(ofWrite content: [Comparison], _ planned: PlannedChange) -> [Line] {
        let (defaults, isWhole) = (
            ServerDefaults(for: planned.kind), planned.verb == .create || planned.verb == .delete
        )
        return LineWriter.lines(
            of: content.map { isWhole ? defaults.removed(from: $0) : defaults.removed(fromPartsOf: $0) })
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
