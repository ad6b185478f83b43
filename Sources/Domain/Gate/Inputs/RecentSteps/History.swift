import InterlockAPI
import KubeCore

/// Recently admitted steps. Rules count from them, so that many small steps cannot avoid what one large step requires.
///
/// Statuses store a history as a list of `StoredStep`.
struct History: Sendable {
    /// The window of totals, whichever one the other steps in their list have.
    static let day: DurationString = .hours(24)

    /// The oldest first.
    private(set) var steps: [Step]

    func filter(_ isIncluded: (Step) -> Bool) -> History { History(steps: steps.filter(isIncluded)) }

    /// The steps that still count. One without a time is treated as current, and a window of zero has no steps.
    func within(_ window: DurationString, at now: Timestamp) -> History {
        filter { step in
            let window: DurationString = step.subject == .total ? Self.day : window
            return window.milliseconds > 0 && (step.at.map { now - $0 < window.duration } ?? true)
        }
    }

    /// All steps as one, with the time of the earliest: the size at the start, and what was added since.
    var sum: Step? {
        guard let first = steps.first else { return nil }
        var sum: Step = steps.dropFirst().reduce(first) { $0.merged(with: $1) }
        sum.at = steps.compactMap(\.at).min()
        return sum
    }

    /// Records the steps of one admission. An approval instead removes the earlier steps that its plan showed.
    ///
    /// - Parameter window: after which earlier steps expire; nil keeps them.
    mutating func record(_ new: [Step], isApproved: Bool = false, keeping window: DurationString? = nil) {
        if let window, let now = new.first?.at { self = within(window, at: now) }
        guard !isApproved else { return steps.removeAll { old in new.contains { $0.shows(old) } } }
        for step in new {
            // The steps of one named target within the same five minutes share an entry.
            let same: Int? = steps.firstIndex {
                step.name != nil && $0.isLike(step) && $0.at.map { $0.second / 300 } == step.at.map { $0.second / 300 }
            }
            if let same { steps[same] = steps[same].merged(with: step) } else { steps.append(step) }
        }
    }

    /// Takes back what recorded steps have added. A Scale entry keeps its sizes, which the target did have.
    mutating func release(_ added: [Step]) {
        for step in added {
            let same: Int? = steps.lastIndex {
                $0.isLike(step) && (step.name != nil || $0.at == step.at) && $0.count >= step.count
            }
            guard let same else { continue }
            var rest: Step = steps[same]
            rest.count -= step.count
            rest.pods = max(0, rest.pods - step.pods)
            rest.hourly = max(.zero, rest.hourly - step.hourly)
            rest.total = max(.zero, rest.total - step.total)
            rest.addedReplicas? -= step.addedReplicas ?? 0
            steps[same] = rest
            if rest.count == 0, rest.total == .zero, rest.pods == 0, rest.hourly == .zero, !rest.isScale {
                steps.remove(at: same)
            }
        }
    }

    /// At most `limit` steps. The oldest are merged, which never allows more.
    ///
    /// Steps that cannot be merged are dropped, in this order:
    /// 1. Those for `Revert`. Without them, an agent can undo less.
    /// 2. Those for `Scale`, which no rate limits, and whose sizes belong to one target.
    /// 3. The oldest, if no two steps have the same author.
    func bounded(to limit: Int) -> History {
        var steps: [Step] = steps
        func oldestPair() -> (Int, Int)? {
            for next in steps.indices {
                if let first = steps[..<next].firstIndex(where: steps[next].merges) { return (first, next) }
            }
            return nil
        }
        while steps.count > limit {
            if let scale = steps.firstIndex(where: \.isOwnChange) ?? steps.firstIndex(where: \.isScale) {
                steps.remove(at: scale)
            } else if let (first, next) = oldestPair() {
                steps[next] = steps[first].merged(with: steps[next])
                steps.remove(at: first)
            } else {
                steps.removeFirst()
            }
        }
        return History(steps: steps)
    }
}
