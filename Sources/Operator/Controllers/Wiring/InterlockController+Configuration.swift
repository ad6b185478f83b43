import KubeCore
import KubeRuntime

extension InterlockController {
    public struct Configuration: Sendable {
        /// Trusts the annotations of approvers and requesters without proof of their author. For tests only.
        public var trustsUnverifiedApprovals: Bool
        /// How many objects of one kind are reconciled at the same time.
        public var workers: Int
        /// If the API server has not confirmed a cache for this long, nothing is admitted.
        public var staleAfter: Duration
        /// Names this process in events: the name of its pod.
        public var instance: String
        /// The delays after failed reconciles.
        public var backoff: Backoff
        /// How messages are sent to people outside the cluster.
        public var escalations = EscalationConfiguration()
        /// The admission policies that must be in force before approvals count. If nil, no approval counts.
        public var expectedAdmission: ExpectedAdmission?
        /// The controller's namespace. It contains the record of the admission policies.
        public var namespace: String
        /// The name by which a signature in a manifest can be limited to this cluster.
        package var clusterName: String?
        /// How long the admission policies must be in force before approvals count. API servers enforce a policy some
        /// time after it was written.
        ///
        /// Use less than a second in tests only: creation times are in whole seconds, so an object from just before
        /// could seem to be newer.
        public var admissionGrace: Duration
        /// How often the controller tests whether the API server enforces the policies.
        public var admissionProbePeriod = Duration.seconds(60)
        /// How long a deleted policy still applies, in case another policy replaces it.
        package var policySettlingTime: Duration = .seconds(30)
        /// How often the list of what is stuck is computed.
        package var healthPeriod: Duration = .seconds(30)
        /// Whether the webhooks are tested by dry runs, once in each `healthPeriod`.
        package var probesWebhooks: Bool = false
        /// Whether it keeps a VerdictRecord in each namespace.
        package var recordsVerdicts: Bool = false
        /// The restore of etcd for which this process was started again.
        package var seenRestore: SeenRestore?
        /// How long a provider may take to create a node. After that, missing nodes are scaled down.
        public var provisioningTimeout = Duration.seconds(1_800)
        /// Where to query the GPU use of pools. If nil, no pool is idle.
        public var prometheus: PrometheusAccess?
        /// If nil, nothing is recorded outside of the cluster.
        public var journal: JournalSettings?
        /// Where agents can send their spans. If nil, nowhere.
        public var spans: SpanSettings?
        /// If nil, no traces are sent.
        public var traces: TraceSettings?

        public init(
            trustsUnverifiedApprovals: Bool = false, workers: Int = 4, staleAfter: Duration = .seconds(330),
            instance: String = "interlock", backoff: Backoff = .workQueue,
            expectedAdmission: ExpectedAdmission? = nil, namespace: String = "interlock-system",
            admissionGrace: Duration = .seconds(5)
        ) {
            self.trustsUnverifiedApprovals = trustsUnverifiedApprovals
            self.workers = workers
            self.staleAfter = staleAfter
            self.instance = instance
            self.backoff = backoff
            self.expectedAdmission = expectedAdmission
            self.namespace = namespace
            self.admissionGrace = admissionGrace
        }

        var admissionSettings: AdmissionPolicyMonitor.Settings? {
            guard !trustsUnverifiedApprovals, let expectedAdmission else { return nil }
            // A cache is confirmed about once per minute, by a bookmark or a request, so this tolerates two missed
            // confirmations.
            return AdmissionPolicyMonitor.Settings(
                expected: expectedAdmission, namespace: namespace, grace: admissionGrace,
                staleAfter: min(staleAfter, .seconds(150)), probePeriod: admissionProbePeriod)
        }

        /// Applies if no admission policies are watched.
        var trustWithoutPolicies: TrustBasis {
            if trustsUnverifiedApprovals { return .unverified }
            return .none(
                reason: """
                    no admission policies are configured to verify who wrote them (for testing, use \
                    --trust-unverified-approvals)
                    """)
        }
    }
}
