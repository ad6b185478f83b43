import Evidence
import InterlockAPI
import KubeCore
import OpenTelemetry

extension JournalFolder {
    /// The calls of models and tools in the trace of a task, as its agent reported them: since the day before the task.
    package func calls(of task: GuardedObject) throws -> (calls: [JournalEntry], damage: JournalDamage) {
        guard let context = task.metadata.annotations[InterlockKey.traceParent].flatMap(TraceContext.init(parsing:))
        else { return ([], JournalDamage()) }
        var filter = JournalFilter()
        (filter.namespace, filter.trace) = (task.metadata.namespace, context.trace)
        filter.since = task.metadata.creationTimestamp.flatMap(Timestamp.init(parsing:)).map { $0 + .seconds(-86_400) }
        var acts = try acts(filter)
        var calls: [JournalEntry] = []
        while let act = try acts.next() { calls.append(act.entry) }
        return (calls, acts.damage)
    }
}
