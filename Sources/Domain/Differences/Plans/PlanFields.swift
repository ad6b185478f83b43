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
        // An earlier release wrote the same for a long value and for a short one that imitates it. With the task of that plan,
        // only one of the two can be meant.
        let written = isLegacy && !sources.isCurrent ? [] : [content, sources.after].compactMap(\.self)
        var newValues = WholeValues(in: written, and: further.compactMap(\.to))
        var oldValues = WholeValues(in: sources.before + [sources.earlier].compactMap(\.self), and: [])
        var inTask: JSONObject?
        for field in listed {
            let before = field.from.map {
                oldValues.value(for: $0, digest: isLegacy ? Self.legacyDigest($0) : field.fromDigest)
            }
            var digest = field.toDigest
            if isLegacy, let to = field.to, let claimed = Self.legacyDigest(to) {
                inTask =
                    inTask
                    ?? JSONObject(
                        written.flatMap { FieldSummary.leaves(of: $0, kind: planned.kind) }.map {
                            ($0.path, $0.to ?? .null)
                        })
                digest = inTask?[field.path] == to ? nil : claimed
            }
            let after = field.to.map { newValues.value(for: $0, digest: digest) }
            lacksBefore = lacksBefore || before?.remark != nil
            lacksAfter = lacksAfter || after?.remark != nil
            fields.append(FieldTree.Field(path: Self.steps(of: field.path), before: before, after: after))
        }
        let paths = Set(listed.map { Array($0.path.utf8) })
        for field in further where !paths.contains(Array(field.path.utf8)) {
            fields.append(
                FieldTree.Field(
                    path: Self.steps(of: field.path),
                    before: field.to == nil ? Comparison.Value(remark: "its value is not known") : nil,
                    after: field.to.map { Comparison.Value(json: $0) }))
        }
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
        (documents.flatMap(Self.longTexts) + values).map { (ContentDigest.sha256($0), $0) }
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
            remark: "only the beginning" + (parts.map { " of \($0.bytes.groupedText) bytes" } ?? ""), digest: digest)
    }

    private static func longTexts(in value: JSONValue) -> [JSONValue] {
        if let text = value.stringValue { return text.utf8.count > FieldSummary.maximumBytes ? [value] : [] }
        return (value.arrayValue ?? value.objectValue?.values ?? []).flatMap(longTexts)
    }
}
