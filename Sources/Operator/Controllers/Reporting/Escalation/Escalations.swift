import KubeCore
import KubeRuntime
import Logging
import Metrics
import Synchronization

/// Sends messages to people outside the cluster when something waits for them or goes wrong (`escalateTo` of
/// GuardPolicies).
///
/// Nothing waits for this service: informers only report which object changed (`check`). Its own task then finds the
/// messages from the present objects, so a restarted process finds them again. It works only in the process that makes
/// admissions.
final class Escalations: Sendable {
    /// What has arrived since the last step. Bounded by the number of objects and of messages in flight.
    struct Inbox {
        var isLeading = false
        var client: (any ClusterClient)?
        /// Grows each time that this process becomes the leader.
        var term = 0
        /// The changed subjects, with the UIDs that their objects had.
        var changed: [EscalationSubject: Set<String>] = [:]
        var checksAll = false
        var answers: [(dispatch: EscalationMachine.Dispatch, answer: EscalationAnswer, host: String?)] = []
        /// Whether the last write of the memory succeeded.
        var isSaved: Bool?
        /// The UIDs of the objects whose messages wait; nil while that is not known.
        var unsent: Set<String>?
    }

    let source: EscalationSource
    let sender: EscalationSender
    let configuration: EscalationConfiguration
    let limits: EscalationMachine.Limits
    let events: EventRecorder
    let metrics: InterlockMetrics
    let clock: any Clock<Duration>
    let now: @Sendable () -> Timestamp
    let logger: Logger
    // A mutex: informers and answers write it, and the service's task reads it.
    private let inbox = Mutex(Inbox())
    let wakeUps: AsyncStream<Void>
    private let waker: AsyncStream<Void>.Continuation

    /// - Parameter isOnlyProcess: without leader election, this process works from the start.
    convenience init(
        context: ControllerContext, source: EscalationSource, configuration: EscalationConfiguration,
        clock: any Clock<Duration>, isOnlyProcess: Bool
    ) {
        self.init(
            source: source, configuration: configuration, events: context.events,
            metrics: context.metrics, clock: clock, now: context.now, logger: context.logger)
        if isOnlyProcess { begin(context.client(of: self)) }
    }

    init(
        source: EscalationSource, configuration: EscalationConfiguration, limits: EscalationMachine.Limits = .init(),
        events: EventRecorder, metrics: InterlockMetrics, clock: any Clock<Duration>,
        now: @escaping @Sendable () -> Timestamp, logger: Logger
    ) {
        self.source = source
        self.configuration = configuration
        self.limits = limits
        sender = EscalationSender(configuration)
        self.events = events
        self.metrics = metrics
        self.clock = clock
        self.now = now
        self.logger = logger
        (wakeUps, waker) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    /// Checks a changed object soon. Never waits.
    func check(_ subject: EscalationSubject, uid: String) {
        let isNew = inbox.withLock { inbox in
            guard inbox.isLeading else { return false }
            return inbox.changed[subject, default: []].insert(uid).inserted
        }
        if isNew { waker.yield() }
    }

    /// Checks all objects soon, because a policy has changed.
    func checkAll() {
        inbox.withLock { $0.checksAll = $0.isLeading }
        waker.yield()
    }

    /// Whether a message about an object may still have to be sent. After a restart, only the object shows that.
    func maySend(about subject: EscalationSubject, uid: String) -> Bool {
        source.hasReceivers()
            && inbox.withLock { $0.checksAll || $0.changed[subject] != nil || $0.unsent?.contains(uid) ?? true }
    }

    func checkAdmissionPolicies() { check(.admissionPolicies, uid: EscalationSubject.admissionPoliciesUID) }

    /// Call this when the process begins to make admissions. `client` reads which messages the last leader sent.
    func begin(_ client: any ClusterClient) {
        inbox.withLock { inbox in
            inbox.isLeading = true
            inbox.client = client
            inbox.term += 1
            inbox.checksAll = true
        }
        waker.yield()
    }

    /// Call this when the process no longer makes admissions. The next leader sends what is left.
    func end() {
        inbox.withLock { inbox in
            inbox.isLeading = false
            inbox.client = nil
            inbox.changed = [:]
            inbox.checksAll = false
        }
        waker.yield()
    }

    func wake() { waker.yield() }
    func finishWaking() { waker.finish() }

    func withInbox<Answer>(_ body: (inout Inbox) -> Answer) -> Answer { inbox.withLock { body(&$0) } }
}
