import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Synchronization

/// The decision of the request limits on one request.
enum RequestDecision: Sendable, Hashable {
    /// The request is counted. `advisories` are the limits of Warn and Audit policies that it exceeds.
    case counted(CountedRequest, advisories: [RequestExcess])
    case refused(Refusal, RuleVerdict)
}

/// Counts open tasks and recent requests, and decides on new requests, oldest first.
///
/// The counts are derived from the statuses of the cached tasks, so they are the same in every process and survive a
/// restart. A decision counts as soon as it is made, and is remembered until the status shows it. A task change takes
/// constant time, and a decision takes logarithmic time on average.
final class TaskRequests: Sendable {
    /// Decides on one request; nil if the task cannot be read.
    typealias Judge = (CachedObject<AgentTask>, TaskStanding, RequestTally) -> RequestDecision?

    /// One refusal in this time is reported, for each requester and namespace.
    static let reportPeriod: Duration = .seconds(3_600)

    private struct Entry {
        var uid: String
        var generation: Int
        var places: [RequestAccount]
        /// The queue in which the request waits; nil if the task has no pending request.
        var line: RequestAccount?
        var decision: RequestDecision?
    }

    /// The undecided requests of one user in one namespace. The user name only determines their order, so it needs no
    /// verification.
    private struct Line {
        var waiting: [ObjectKey: Turn] = [:]
        /// A sorted batch of these requests, with the next one last.
        var next: [ObjectKey] = []
    }

    /// Orders by creation second, then by resource version, which is an increasing number within one kind.
    private typealias Turn = (time: Int64, version: UInt64)

    private struct State {
        var tally: RequestTally = RequestTally()
        var entries: [ObjectKey: Entry] = [:]
        var lines: [RequestAccount: Line] = [:]
        var reports: [RequestAccount: Timestamp] = [:]
    }

    private let store: Store<AgentTask>
    // A mutex: the informer counts, and all reconcilers decide.
    private let state: Mutex<State> = Mutex(State())

    init(_ tasks: Informer<AgentTask>) {
        store = tasks.store
        tasks.onChange { [self] change in state.withLock { _ = recount(change.key, in: &$0) } }
    }

    /// The decision on the task's request; nil if the task asks for nothing new.
    ///
    /// Throws if the cache has another version of the task than `version`.
    func decision(on key: ObjectKey, version: String, by judge: Judge) throws(ControllerError) -> RequestDecision? {
        // Each round decides on one request, so that a long line does not block the informer.
        while true {
            let step = state.withLock { state -> Step in
                guard recount(key, in: &state)?.resourceVersion == version else { return .outdated }
                guard let entry = state.entries[key], let line = entry.line else { return .done(nil) }
                if let decision = entry.decision { return .done(decision) }
                let next = Self.takeNext(of: line, in: &state) ?? key
                let decision = decide(on: next, by: judge, in: &state)
                return next == key ? .done(decision) : .again
            }
            switch step {
            case .again: continue
            case .done(let decision): return decision
            case .outdated: throw .outdatedRead("AgentTask \(key)")
            }
        }
    }

    private enum Step {
        case done(RequestDecision?)
        case again
        case outdated
    }

    /// For previews, which count nothing.
    func withTally<Answer>(_ body: (RequestTally) -> Answer) -> Answer { state.withLock { body($0.tally) } }

    /// Reads the store instead of the change, because a reconciler may see a version before its change arrives.
    private func recount(_ key: ObjectKey, in state: inout State) -> CachedObject<AgentTask>? {
        let task = store[key]
        let old = state.entries[key]
        var new: Entry?
        if let task {
            let standing = TaskStanding(task)
            if standing.isAsking, let old, old.line != nil, old.uid == standing.uid,
                old.generation == standing.generation
            {
                return task
            }
            new = Entry(uid: standing.uid, generation: standing.generation, places: standing.places)
            if standing.isAsking {
                new?.line = RequestAccount(namespace: key.namespace, owner: .requester(task.namedRequester))
            }
            if let counted = standing.counted { Self.add(counted, of: task, to: &state.tally) }
            Self.noteReport(of: task, in: &state)
            Self.leave(old?.line, key, in: &state)
            if let line = new?.line {
                let turn = (standing.askedAt?.microseconds ?? .max, UInt64(task.resourceVersion) ?? .max)
                state.lines[line, default: Line()].waiting[key] = turn
            }
        } else {
            Self.leave(old?.line, key, in: &state)
        }
        state.tally.move(from: old?.places ?? [], to: new?.places ?? [])
        state.entries[key] = new.flatMap { $0.places.isEmpty && $0.line == nil ? nil : $0 }
        return task
    }

    private func decide(on key: ObjectKey, by judge: Judge, in state: inout State) -> RequestDecision? {
        guard let task = recount(key, in: &state), var entry = state.entries[key], entry.line != nil else { return nil }
        Self.leave(entry.line, key, in: &state)
        guard var decision = judge(task, TaskStanding(task), state.tally) else { return nil }
        switch decision {
        case .counted(let counted, _):
            let places = counted.accounts(in: key.namespace)
            state.tally.move(from: entry.places, to: places)
            Self.add(counted, of: task, to: &state.tally)
            entry.places = places
        case .refused(var refusal, let verdict):
            let account = RequestAccount(namespace: key.namespace, owner: .requester(refusal.requester))
            if let now = refusal.reportedAt, let last = state.reports[account], now < last + Self.reportPeriod {
                refusal.reportedAt = nil
            }
            if let now = refusal.reportedAt { state.reports[account] = now }
            decision = .refused(refusal, verdict)
        }
        entry.decision = decision
        state.entries[key] = entry
        return decision
    }

    /// Sorts only the requests that have arrived since the last sorted one was taken.
    private static func takeNext(of account: RequestAccount, in state: inout State) -> ObjectKey? {
        guard var line = state.lines.removeValue(forKey: account) else { return nil }
        defer { state.lines[account] = line }
        while let key = line.next.popLast() {
            if line.waiting[key] != nil { return key }
        }
        line.next = line.waiting.sorted { $0.value > $1.value }.map(\.key)
        return line.next.popLast()
    }

    private static func leave(_ line: RequestAccount?, _ key: ObjectKey, in state: inout State) {
        guard let line else { return }
        state.lines[line]?.waiting[key] = nil
        if state.lines[line]?.waiting.isEmpty == true { state.lines[line] = nil }
    }

    private static func add(_ counted: CountedRequest, of task: CachedObject<AgentTask>, to tally: inout RequestTally) {
        guard let at = counted.at else { return }
        tally.add(request: "\(task.uid)/\(counted.generation)", of: counted.accounts(in: task.key.namespace), at: at)
    }

    private static func noteReport(of task: CachedObject<AgentTask>, in state: inout State) {
        guard let refusal = task.document["status"]?["refusal"],
            let at = refusal.string(at: "reportedAt").flatMap(Timestamp.init(parsing:))
        else { return }
        let account = RequestAccount(namespace: task.key.namespace, owner: .requester(refusal.string(at: "requester")))
        state.reports[account] = max(state.reports[account] ?? at, at)
    }
}
