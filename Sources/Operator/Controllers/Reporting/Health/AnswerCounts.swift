import KubeCore

/// What the webhook has answered to an agent. The raw values are labels of a metric, and values of a header.
enum AnswerKind: String, Sendable, CaseIterable {
    case allowed
    case refused
    /// Refused without a verdict, or too late for the API server.
    case undecided
    /// Let through by an audit without a verdict.
    case unjudged

    init(_ answer: WriteAnswer) {
        guard let refusal = answer.refusal else {
            self = answer.isUnjudged ? .unjudged : .allowed
            return
        }
        self = refusal.code == 503 ? .undecided : .refused
    }
}

/// The answers of one period.
struct AnswerCounts: Sendable, Hashable {
    var all: Int = 0
    var withoutVerdict: Int = 0

    mutating func add(_ kind: AnswerKind) {
        all += 1
        if kind == .undecided || kind == .unjudged { withoutVerdict += 1 }
    }
}

extension [AnswerCounts] {
    /// Whether at least a fifth of the answers had no verdict, in more periods than one change of leader can touch.
    var lacksVerdicts: Bool {
        count { $0.withoutVerdict > 0 } >= 3 && map(\.withoutVerdict).reduce(0, +) * 5 >= map(\.all).reduce(0, +)
    }
}
