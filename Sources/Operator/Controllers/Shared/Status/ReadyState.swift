import InterlockAPI
import KubeCore

/// The conditions that kstatus reads: `Ready` always exists, `Reconciling` and `Stalled` only while they are true.
struct ReadyState: Sendable, Hashable {
    enum Progress: Sendable, Hashable {
        case ready
        /// Not ready; it continues by itself.
        case reconciling
        /// Not ready until a user changes something.
        case stalled
        /// Not ready on purpose.
        case paused
    }

    var progress: Progress
    /// In CamelCase, for programs.
    var reason: String
    /// For display.
    var message: String
    /// When to reconcile again; nil to wait for a change.
    var retry: Duration?

    /// Transition times change only with a condition's status.
    func set(in conditions: inout [Condition], generation: Int, at now: Timestamp) {
        func condition(_ type: String, _ status: Condition.Value) -> Condition {
            Condition(
                type: type, status: status, reason: reason, message: Self.clipped(message),
                observedGeneration: generation)
        }
        conditions.set(condition(ConditionType.ready, progress == .ready ? .yes : .no), at: now)
        for (type, isSet) in [
            (ConditionType.reconciling, progress == .reconciling), (ConditionType.stalled, progress == .stalled),
        ] {
            if isSet { conditions.set(condition(type, .yes), at: now) } else { conditions.remove(type) }
        }
    }

    /// The API server refuses messages over 32 KiB.
    static func clipped(_ message: String) -> String {
        message.utf8.count <= 8_000 ? message : String(message.prefix(2_000)) + "…"
    }
}
