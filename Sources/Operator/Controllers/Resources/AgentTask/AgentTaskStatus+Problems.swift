import InterlockAPI
import KubeCore

extension AgentTaskStatus {
    /// Counts how often a task was denied, or replanned after its admission, for the same reason. If the problem keeps
    /// recurring, the task becomes Stalled, because another attempt would end the same way.
    mutating func countProblem(after earlier: AgentTaskStatus, generation: Int, at now: Timestamp) {
        let isNewSession = earlier.session?.id != session?.id
        let isDenied = phase == .denied && (earlier.phase != .denied || isNewSession)
        let isPlannedAgain = phase == .planning && earlier.admission != nil && admission == nil && !isNewSession
        if phase == .succeeded { problem = nil }
        // Do not count refusals by a request limit: they end automatically, whereas a stalled task needs a user.
        guard isDenied || isPlannedAgain, refusal == nil, let message else { return }
        var next = RepeatedProblem()
        next.message = String(message.prefix(1_024))
        next.count = problem.map { Self.isSame($0.message, next.message) ? $0.count + 1 : 1 } ?? 1
        problem = next
        guard next.count >= RepeatedProblem.limit else { return }
        problem?.until = earlier.admission?.stuckAfter.map { now + $0.duration }
        enter(
            .stalled,
            message:
                "stopped after the same problem occurred \(next.count) times in a row; edit or delete the task: \(message)",
            generation: generation, at: now)
    }

    /// Whether the task waits for an edit, because each try had the same problem.
    var isStuck: Bool { phase == .stalled && admission == nil }

    /// Compares without digits, because times and amounts may differ.
    private static func isSame(_ one: String, _ other: String) -> Bool {
        one.filter { !$0.isNumber } == other.filter { !$0.isNumber }
    }
}
