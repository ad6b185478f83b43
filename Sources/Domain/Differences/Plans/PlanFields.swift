import Gate
import InterlockAPI
import JSON

/// The fields of a planned change, with the whole values wherever a source has them.
struct PlanFields {
    private(set) var fields: [FieldTree.Field] = []
    /// What the task has for the change; nil unless it is what was planned.
    let requested: JSONValue?
    /// How many fields the status does not list.
    let omitted: Int
    /// Whether a listed field lacks its whole value before, or after.
    private(set) var lacksBefore: Bool = false
    private(set) var lacksAfter: Bool = false
    /// Without the entry that counts the omitted ones.
    let listed: [FieldDifference]

    init(_ planned: PlannedChange, _ sources: PlanSources) {
        let isLegacy = planned.digest == nil
        omitted = isLegacy ? planned.differences.last.map(Self.legacyCount) ?? 0 : max(0, planned.omitted ?? 0)
        listed = planned.differences.dropLast(omitted > 0 ? 1 : 0)
        let content = FieldSummary.requestedContent(of: planned.name, in: sources.task)
        let isPlanned = isLegacy ? sources.isCurrent : content.map(ContentDigest.sha256) == planned.requestDigest
        requested = isPlanned ? content : nil

        let further = planned.remainder?.differences ?? []
        var written = [content, sources.after].compactMap(\.self)
        // An earlier release wrote the same for a long value and for a short one that imitates it. So its values are completed
        // only from the very object that was planned, and only if that has no imitation.
        if isLegacy, !sources.isCurrent || written.flatMap(\.texts).contains(where: { Self.legacyDigest($0) != nil }) {
            written = []
        }
        var newValues = WholeValues(in: written, and: further.compactMap(\.to))
        var oldValues = WholeValues(in: sources.before + [sources.earlier].compactMap(\.self), and: [])
        let hiddenBefore = Self.valuesBefore(planned, sources)
        for field in listed {
            var before = field.from.map {
                oldValues.value(for: $0, digest: isLegacy ? Self.legacyDigest($0) : field.fromDigest)
            }
            var after = field.to.map {
                newValues.value(for: $0, digest: isLegacy ? Self.legacyDigest($0) : field.toDigest)
            }
            if field.isFromHidden == true { before = hiddenBefore[Array(field.path.utf8)] ?? Self.hidden }
            if field.isToHidden == true { after = Self.hidden }
            lacksBefore = lacksBefore || before?.remark != nil
            lacksAfter = lacksAfter || after?.remark != nil
            fields.append(FieldTree.Field(path: Self.steps(of: field.path), before: before, after: after))
        }
        let paths = Set(listed.map { Array($0.path.utf8) })
        for field in further where !paths.contains(Array(field.path.utf8)) {
            fields.append(
                FieldTree.Field(
                    path: Self.steps(of: field.path),
                    before: field.to == nil ? Comparison.Value(remark: "value unknown") : nil,
                    after: field.to.map { Comparison.Value(json: $0) }))
        }
    }

    private static var hidden: Comparison.Value { Comparison.Value(remark: "hidden") }

    /// The values of the target by their paths, if the reader has the content that was planned.
    private static func valuesBefore(_ planned: PlannedChange, _ sources: PlanSources) -> [[UInt8]: Comparison.Value] {
        guard planned.differences.contains(where: { $0.isFromHidden == true }),
            let content = sources.plannedContent(of: planned)
        else { return [:] }
        let values = FieldSummary.leaves(of: content, kind: planned.kind).map {
            (Array($0.path.utf8), Comparison.Value(json: $0.to))
        }
        return Dictionary(values) { first, _ in first }
    }

    /// The task's other values. The omitted fields are among them.
    func others(of kind: TargetKind) -> [FieldTree.Field] {
        guard omitted > 0, let requested else { return [] }
        let known = Set(fields.map { $0.path.map { Array($0.utf8) } })
        return FieldSummary.leaves(of: requested, kind: kind)
            .map { FieldTree.Field(path: Self.steps(of: $0.path), after: Comparison.Value(json: $0.to)) }
            .filter { !known.contains($0.path.map { Array($0.utf8) }) }
    }

    /// A path that is no pointer stays visible, as one key.
    private static func steps(of path: String) -> [String] {
        do { return try JSONPointer(parsing: path).tokens } catch { return ["", path] }
    }

    /// No real field has the path `/spec` and a text as its value.
    private static func legacyCount(_ last: FieldDifference) -> Int {
        guard last.path == "/spec", let text = last.to?.stringValue else { return 0 }
        return max(1, text.split(separator: " ").lazy.compactMap { Int($0) }.first ?? 1)
    }

    private static func legacyDigest(_ value: JSONValue) -> String? {
        value.stringValue.flatMap(WholeValues.StandIn.init)?.digest
    }
}

/// Finds long values by their digests.
private struct WholeValues {
    /// The parts of a shortened value.
    struct StandIn {
        let beginning: String
        let bytes: Int
        let digest: String

        init?(_ text: String) {
            let words = text.utf8.split(separator: UInt8(ascii: " "), omittingEmptySubsequences: false)
            let end = words.suffix(3).map { String(decoding: $0, as: UTF8.self) }
            guard words.count > 3, end[0].hasPrefix("("), let bytes = Int(end[0].dropFirst()), end[1] == "bytes,",
                end[2].hasPrefix("sha256:"), end[2].hasSuffix(")")
            else { return nil }
            beginning = String(decoding: Array(words.dropLast(3).joined(separator: " ".utf8)), as: UTF8.self)
            self.bytes = bytes
            digest = String(end[2].dropLast())
        }
    }

    private let documents: [JSONValue]
    private let values: [JSONValue]
    /// Made when the first value is looked for; most plans have no long one.
    private lazy var byDigest: [String: JSONValue] = Dictionary(
        (documents.flatMap(\.texts).filter(Self.isLong) + values).map { (ContentDigest.sha256($0), $0) }
    ) { first, _ in first }

    init(in documents: [JSONValue], and values: [JSONValue]) {
        self.documents = documents
        self.values = values
    }

    /// - Parameter digest: nil if the listed value is whole.
    mutating func value(for listed: JSONValue, digest: String?) -> Comparison.Value {
        guard let digest else { return Comparison.Value(json: listed) }
        if let whole = byDigest[digest], FieldSummary.shortened(whole)?.value == listed {
            return Comparison.Value(json: whole)
        }
        let parts = listed.stringValue.flatMap(StandIn.init)
        return Comparison.Value(
            json: parts.map { .string($0.beginning) } ?? listed,
            remark: "truncated" + (parts.map { " from \($0.bytes.groupedText) bytes" } ?? ""), digest: digest)
    }

    private static func isLong(_ text: JSONValue) -> Bool {
        text.stringValue?.utf8.count ?? 0 > FieldSummary.maximumBytes
    }
}

extension JSONValue {
    /// All strings in it.
    fileprivate var texts: [JSONValue] {
        stringValue != nil ? [self] : (arrayValue ?? objectValue?.values ?? []).flatMap(\.texts)
    }
}
