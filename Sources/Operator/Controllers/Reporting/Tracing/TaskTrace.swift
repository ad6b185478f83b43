import Evidence
import InterlockAPI
import JSON
import KubeCore
import OpenTelemetry

/// One step in the life of a task, for a tracing system.
struct TaskSpan: Sendable, Hashable {
    var name: String
    var id: String
    /// Nil for the first span of a trace.
    var parent: String?
    var start: Timestamp
    var end: Timestamp
    /// Why the step failed; nil if it did not.
    var failure: String?
    var attributes: [String: String] = [:]
}

/// The trace of a task, from its acts: one span for the whole task, and one for the plan, the approval, each change, each
/// check and the rollback.
struct TaskTrace: Sendable, Hashable {
    let trace: String
    private(set) var spans: [TaskSpan] = []
    private let root: String

    /// Nil while the task has not ended.
    ///
    /// - Parameter acts: in the order of their times.
    init?(of acts: [JournalEntry]) {
        let ends = [TaskPhase.succeeded, .failed, .rolledBack].map(\.rawValue) + [ActName.taskDenied]
        guard let requested = acts.last(where: { $0.act == ActName.requested }),
            let end = acts.last(where: { ends.contains($0.act) }), end.at >= requested.at
        else { return nil }
        let context = requested.details["traceParent"]?.stringValue.flatMap(TraceContext.init(parsing:))
        trace = context?.trace ?? TraceContext.identifier(requested.id, digits: 32)
        root = TraceContext.identifier(requested.id, digits: 16)
        var whole = TaskSpan(
            name: "task \(requested.object.name)", id: root, parent: context?.span, start: requested.at, end: end.at,
            failure: end.act == TaskPhase.succeeded.rawValue ? nil : end.message,
            attributes: [
                "k8s.namespace.name": requested.object.namespace, "interlock.task": requested.object.name,
                "interlock.result": end.act,
            ])
        whole.attributes["gen_ai.agent.name"] = requested.details["agent"]?.stringValue
        spans = [whole]

        let acts = acts.filter { $0.at >= requested.at }
        let planned = acts.last { $0.act == ActName.planned }
        let admitted = acts.last { $0.act == ActName.admitted }
        add("plan", start: requested.at, end: planned?.at)
        if acts.contains(where: { $0.act == ActName.approved }) {
            add("approval", start: planned?.at, end: admitted?.at)
        }
        var started: [String: Timestamp] = [:]
        for act in acts {
            let step = act.details["step"]?.stringValue ?? act.details["check"]?["name"]?.stringValue ?? ""
            switch act.act {
            case ActName.changeStarted: started[step] = started[step] ?? act.at
            case ActName.changeApplied: add("change \(step)", start: started[step] ?? admitted?.at, end: act.at)
            case ActName.changeFailed:
                add("change \(step)", start: started[step] ?? admitted?.at, end: act.at, failure: act.message)
            case ActName.checkPassed: add("check \(step)", start: admitted?.at, end: act.at)
            case ActName.checkFailed: add("check \(step)", start: admitted?.at, end: act.at, failure: act.message)
            case ActName.rollingBack: add("rollback", start: act.at, end: end.at, failure: act.message)
            default: break
            }
        }
    }

    private mutating func add(_ name: String, start: Timestamp?, end: Timestamp?, failure: String? = nil) {
        guard let start, let end else { return }
        spans.append(
            TaskSpan(
                name: name, id: TraceContext.identifier("\(root)/\(name)", digits: 16), parent: root,
                start: min(start, end), end: end, failure: failure))
    }
}

extension TaskTrace {
    static func request(_ traces: [TaskTrace], resource: [String: String]) -> ExportRequest {
        func nanoseconds(_ time: Timestamp) -> UInt64 { min(UInt64(clamping: time.microseconds), .max / 1_000) * 1_000 }
        let spans = traces.flatMap { trace in
            trace.spans.map { span in
                ExportedSpan(
                    trace: trace.trace, id: span.id, parent: span.parent, name: span.name,
                    start: nanoseconds(span.start),
                    end: nanoseconds(span.end), failure: span.failure, attributes: span.attributes)
            }
        }
        return ExportRequest(resource: resource, scope: "interlock", spans: spans)
    }
}
