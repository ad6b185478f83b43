import Gate
import JSON
import KubeCore
import KubeRuntime
import Logging
import Metrics
import Synchronization

/// Watches the admission policies of a cluster, and decides how far approvals are trusted.
///
/// The policies are compared when one of them changes. The age of their caches is checked at each call. For changes
/// that the caches do not show yet, callers use `ApprovalVerifier.confirm`. See `docs/contributing/decisions/0020`.
final class AdmissionPolicyMonitor: Sendable {
    struct Settings: Sendable {
        var expected: ExpectedAdmission
        /// The controller's namespace.
        var namespace: String
        /// API servers enforce a policy some time after it was written, so approvals count only after this time.
        var grace: Duration
        /// If the API server has not confirmed a cache for this long, the cache is not used.
        var staleAfter: Duration
        /// How often the controller tests whether the policies are enforced.
        var probePeriod = Duration.seconds(60)
    }

    struct State {
        /// Whether the API server serves mutating admission policies; nil until this is known.
        var mutates: Bool?
        /// The result of the last comparison.
        var compared: EnforcementState?
        /// Why the last probe found that unaltered policies are not enforced.
        var unenforced: PolicyMismatch?
        var trustBasis: TrustBasis?
        /// Whether this process has ever found its own policies installed. See `installationProblem`.
        var isInstalled = false
        /// The versions that are in force, and when this process saw them first.
        var firstSeen: (versions: PolicyVersions, at: Duration)?
        var listeners: [@Sendable (TrustBasis) -> Void] = []
    }

    let settings: Settings
    let factory: any InformerFactory
    let policies: [ResourceKind: Informer<JSONValue>]
    let records: Informer<JSONValue>
    let sleep: @Sendable (Duration) async throws -> Void
    let logger: Logger
    // A mutex: informers write it, and decisions read it.
    let state = Mutex(State())
    private let stopwatch: Stopwatch
    private let inForce: Meter
    // Held for a whole comparison, so that the last comparison to end has seen the last change.
    private let comparing = Mutex(())
    /// The expected policies, keyed by whether the API server serves mutating admission policies.
    private let variants: [Bool: [[ExpectedPolicy]]]

    init(
        _ settings: Settings, sources factory: any InformerFactory, clock: any Clock<Duration>, logger: Logger,
        metrics: any MetricsFactory
    ) {
        self.settings = settings
        self.factory = factory
        variants = [
            true: settings.expected.possible(mutates: true), false: settings.expected.possible(mutates: false),
        ]
        self.logger = logger
        stopwatch = Stopwatch(clock)
        sleep = { try await clock.sleep(for: $0) }
        inForce = Meter(label: InterlockMetrics.admissionPoliciesInForce, factory: metrics)
        inForce.set(0)
        var policies: [ResourceKind: Informer<JSONValue>] = [:]
        for kind in ResourceKind.admissionKinds {
            policies[kind] = factory.informer(kind, indexes: []) { json throws(DecodingFailure) in json }
        }
        self.policies = policies
        records = factory.informer(.configMap, labelled: EnforcementRecord.label, indexes: []) {
            json throws(DecodingFailure) in json
        }
        for informer in policies.values { informer.onChange { [weak self] _ in self?.compare() } }
        records.onChange { [weak self] _ in self?.update() }
    }

    // MARK: Results

    var trustBasis: TrustBasis {
        if let reason = unreadReason {
            return .none(reason: reason, unread: stopwatch.elapsed < Self.recordLimit ? .starting : .late)
        }
        switch lastComparison {
        case .notInForce(let mismatch): return .none(reason: mismatch.message)
        case .inForce(let versions):
            let record = EnforcementRecord(namespace: settings.namespace, versions: versions)
            guard let configMap = records.store[record.key]?.value,
                let policies = record.policiesInForce(by: configMap)
            else {
                return .none(
                    reason: """
                        the admission policies have just come into force; wait until every API server enforces them
                        """)
            }
            return .proven(by: policies)
        }
    }

    /// Whether the policies are in force, according to the caches and the last probe.
    var enforcement: EnforcementState { unreadPoliciesReason.map(Self.unknown) ?? lastComparison }

    private var lastComparison: EnforcementState {
        let (compared, unenforced) = state.withLock { ($0.compared, $0.unenforced) }
        if let unenforced, case .inForce = compared { return .notInForce(unenforced) }
        return compared ?? Self.unknown(Self.notCompared)
    }

    /// Why the caches cannot tell whether the policies are in force; nil if they can, even if the answer is no.
    private var unreadReason: String? {
        unreadPoliciesReason ?? (records.hasSynced ? nil : "the record of the admission policies has not been read yet")
    }

    private static let notCompared: String = "the admission policies have not been compared yet"

    private var unreadPoliciesReason: String? {
        let (mutates, isCompared) = state.withLock { ($0.mutates, $0.compared != nil) }
        guard let mutates else {
            return "the admission policy kinds that the API server serves have not been discovered yet"
        }
        for kind in ResourceKind.admissionKinds where mutates || !kind.isMutating {
            guard let informer = policies[kind], informer.hasSynced, let silence = informer.sinceLastContact else {
                return "the \(kind.plural) have not been read yet"
            }
            if silence > settings.staleAfter {
                let limit = settings.staleAfter.components.seconds
                return "the API server has not confirmed the \(kind.plural) for more than \(limit) s"
            }
        }
        return isCompared ? nil : Self.notCompared
    }

    private static func unknown(_ message: String) -> EnforcementState {
        .notInForce(PolicyMismatch(message: message))
    }

    /// Why this process has never found its own admission policies installed; nil once it has.
    ///
    /// The policies count as installed once the leader has recorded them, so that the first task after a new
    /// installation has a verified requester. During an upgrade, the leader may run the old version and never record
    /// them, and it is replaced only after this process is ready. To avoid that deadlock, they also count as installed
    /// after `recordLimit` without a record.
    var installationProblem: String? {
        guard !state.withLock({ $0.isInstalled }), case .none(let reason) = trustBasis.trust else { return nil }
        return reason
    }

    /// How long a leader may take to write the record after the grace period.
    private static let recordLimit = Duration.seconds(10)

    /// Whether the last probe found that unaltered policies are not enforced.
    var isUnenforced: Bool { state.withLock { $0.unenforced != nil } }

    /// Stores the result of a probe; nil if the policies are enforced.
    func setUnenforced(_ mismatch: PolicyMismatch?) {
        state.withLock { $0.unenforced = mismatch }
        update()
    }

    /// The time until these versions may be recorded as in force; nil if they are not in force.
    func graceLeft(for versions: PolicyVersions) -> Duration? {
        let now = stopwatch.elapsed
        return state.withLock { state in
            guard let seen = state.firstSeen, seen.versions == versions else { return nil }
            return max(.zero, settings.grace - (now - seen.at))
        }
    }

    var recordKeys: [ObjectKey] {
        records.store.objects.map(\.key).filter { $0.namespace == settings.namespace }
    }

    /// Calls `listener` when the trust in approvals changes.
    func onChange(_ listener: @escaping @Sendable (TrustBasis) -> Void) {
        state.withLock { $0.listeners.append(listener) }
    }

    // MARK: Updates

    /// Compares the cached policies with the expected ones.
    func compare() {
        comparing.withLock { _ in
            guard let mutates = state.withLock({ $0.mutates }) else { return }
            // The initial list delivers one change per object. Compare only once, when the list is complete.
            guard policies.allSatisfy({ kind, informer in informer.hasSynced || kind.isMutating && !mutates }) else {
                return
            }
            let result = PolicyComparison.state(of: variants[mutates] ?? []) { expected in
                guard let json = policies[expected.kind]?.store[ObjectKey(name: expected.name)]?.value
                else { return nil }
                return json
            }
            state.withLock { $0.compared = result }
        }
        update()
    }

    /// Calls the listeners if the trust in approvals has changed.
    func update() {
        let (enforcement, trustBasis, now) = (enforcement, trustBasis, stopwatch.elapsed)
        let listeners: [@Sendable (TrustBasis) -> Void]? = state.withLock { state in
            if case .inForce(let versions) = enforcement {
                if state.firstSeen?.versions != versions { state.firstSeen = (versions, now) }
            } else {
                state.firstSeen = nil
            }
            let isOverdue = state.firstSeen.map { now - $0.at >= settings.grace + Self.recordLimit } ?? false
            if trustBasis.policies != nil || isOverdue { state.isInstalled = true }
            guard state.trustBasis != trustBasis else { return nil }
            state.trustBasis = trustBasis
            return state.listeners
        }
        guard let listeners else { return }
        report(trustBasis)
        for listener in listeners { listener(trustBasis) }
    }

    private func report(_ basis: TrustBasis) {
        if let policies = basis.policies {
            inForce.set(1)
            logger.notice(
                "the admission policies are in force; approvals count",
                metadata: ["since": "\(policies.since)", "policies": "\(policies.versions.digest)"])
        } else if case .none(let reason) = basis.trust {
            inForce.set(0)
            logger.warning("approvals do not count", metadata: ["reason": "\(reason)"])
        }
    }
}
