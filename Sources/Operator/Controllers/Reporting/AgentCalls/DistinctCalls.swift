import Gate
import InterlockAPI

/// Deduplicates a call that several libraries report, such as a provider's SDK and an instrumentation around it.
///
/// Their spans arrive in any order and in different requests. The first is counted immediately, and a later one adds
/// only its excess, so no span reduces a count, and a cheap span cannot replace an expensive one. When in doubt, two
/// spans are two calls.
struct DistinctCalls {
    /// An SDK, an instrumentation, and a framework around both.
    static let maximumSpansOfCall: Int = 3
    /// Each span is compared with this many of its trace.
    static let maximumOfTrace: Int = 2_048
    private static let maximumOfGeneration: Int = 32_768

    /// What a span adds to the counts.
    struct Addition: Hashable {
        /// Whether an earlier span has reported the call.
        var isRepeated: Bool = false
        var input: Int64
        var output: Int64
        var cost: Money
        var hasTexts: Bool

        var isNews: Bool { !isRepeated || hasTexts || input > 0 || output > 0 }
    }

    private struct Call {
        var spans: [SpanMarks]
        var counted: Addition
    }

    private struct Trace: Hashable {
        let id: String
        let sender: SpanSettings.Sender
    }

    /// When `new` is full, it becomes `old`, which bounds the memory.
    private var new: [Trace: [Call]] = [:]
    private var old: [Trace: [Call]] = [:]
    private var sizeOfNew: Int = 0

    /// - Parameter cost: of this span by itself.
    mutating func add(_ call: AgentCall, cost: Money) -> Addition {
        let trace = Trace(id: call.trace, sender: call.sender)
        let moved = old.removeValue(forKey: trace)
        var calls = new.removeValue(forKey: trace) ?? moved ?? []
        let whole = Addition(
            input: call.tokens?.input ?? 0, output: call.tokens?.output ?? 0, cost: cost, hasTexts: !call.texts.isEmpty)
        let addition = Self.add(SpanMarks(call), whole, to: &calls)
        sizeOfNew += 1 + (moved?.count ?? 0)
        if sizeOfNew > Self.maximumOfGeneration { (old, new, sizeOfNew) = (new, [:], calls.count) }
        new[trace] = calls
        return addition
    }

    private static func add(_ span: SpanMarks, _ whole: Addition, to calls: inout [Call]) -> Addition {
        let index = calls.lastIndex { call in
            call.spans.count < maximumSpansOfCall && call.spans.contains(where: span.resembles)
                && !call.spans.contains(where: span.excludes)
        }
        guard let index else {
            if calls.count >= maximumOfTrace { calls.removeFirst() }
            calls.append(Call(spans: [span], counted: whole))
            return whole
        }
        let before = calls[index].counted
        let after = Addition(
            input: max(before.input, whole.input), output: max(before.output, whole.output),
            cost: max(before.cost, whole.cost), hasTexts: before.hasTexts || whole.hasTexts)
        calls[index].spans.append(span)
        calls[index].counted = after
        return Addition(
            isRepeated: true, input: after.input - before.input, output: after.output - before.output,
            cost: after.cost - before.cost, hasTexts: whole.hasTexts && !before.hasTexts)
    }
}

/// What tells whether two spans are about one call. Texts are kept as hashes, whose seed no sender knows.
private struct SpanMarks {
    /// In a stream, OpenLLMetry counts the tokens of the first event twice.
    private static let outputTolerance: Int64 = 16

    private let kind: AgentCall.Kind
    private let id: Int
    private let parent: Int
    private let library: Int
    private let answer: Int?
    private let name: Int
    private let requested: Int
    private let time: ClosedRange<UInt64>
    private let tokens: TokenCount?

    init(_ call: AgentCall) {
        (kind, time, tokens) = (call.kind, call.time, call.tokens)
        (id, parent, library) = (call.span.hashValue, call.parent.hashValue, call.library.hashValue)
        answer = call.answerID?.hashValue
        (name, requested) = (call.name.hashValue, (call.requested ?? call.name).hashValue)
    }

    func resembles(_ other: SpanMarks) -> Bool {
        guard time.overlaps(other.time), kind == other.kind, name == other.name || requested == other.requested
        else { return false }
        if hasSameAnswer(as: other) { return true }
        switch (tokens, other.tokens) {
        case (let own?, let others?):
            return own.input == others.input && abs(own.output - others.output) <= Self.outputTolerance
        case (nil, nil): return true
        default: return isNested(with: other)
        }
    }

    /// Some servers repeat the IDs of answers. So two spans of one library are two calls, unless it wraps itself.
    func excludes(_ other: SpanMarks) -> Bool {
        if answer != nil, other.answer != nil, answer != other.answer { return true }
        return library == other.library && !(hasSameAnswer(as: other) && isNested(with: other))
    }

    private func hasSameAnswer(as other: SpanMarks) -> Bool { answer != nil && answer == other.answer }
    private func isNested(with other: SpanMarks) -> Bool { parent == other.id || id == other.parent }
}
