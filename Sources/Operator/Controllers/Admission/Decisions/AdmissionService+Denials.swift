import Gate
import InterlockAPI
import KubeCore

extension AdmissionService {
    /// The denials for the policies' statuses, including those that Warn and Audit policies only report.
    func denials(in assessment: Assessment, of kind: ResourceKind, _ metadata: ObjectMeta, at now: Timestamp)
        -> [(policy: String, denial: PolicyDenial)]
    {
        func denial(_ verdict: RuleVerdict, _ enforcement: Enforcement) -> (policy: String, denial: PolicyDenial) {
            var denial = PolicyDenial(verdict, enforcement: enforcement, of: kind, metadata, at: now)
            denial.plan = assessment.plan.digest
            return (verdict.policy, denial)
        }
        var denials: [(policy: String, denial: PolicyDenial)] = []
        for verdict in assessment.verdict.rules where verdict.decision == .deny {
            denials.append(denial(verdict, .enforce))
        }
        let warned = Set(assessment.verdict.warnings)
        for verdict in assessment.advisories where verdict.decision > .allow {
            denials.append(denial(verdict, warned.contains(verdict) ? .warn : .audit))
        }
        // Built-in rules belong to no policy.
        let policies = Set(context.cluster.policySetNow.policies.map(\.name))
        return denials.filter { policies.contains($0.policy) }
    }
}

extension PolicyDenial {
    init(
        _ verdict: RuleVerdict, enforcement: Enforcement, of kind: ResourceKind, _ metadata: ObjectMeta,
        at now: Timestamp
    ) {
        self.init()
        at = now
        self.kind = kind.kind
        namespace = metadata.namespace
        name = metadata.name
        rule = verdict.rule
        decision = verdict.decision
        self.enforcement = enforcement
        message = String(verdict.message.prefix(400))
    }
}
