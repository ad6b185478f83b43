import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Every feature of a policy, against every subject", .timeLimit(.minutes(10)))
struct PolicyTableTests {
    private typealias Row = [AdmissionSubject: Decided]

    private static func row(task: Decided, edit: Decided, deletion: Decided, lease: Decided, rollback: Decided) -> Row {
        // A direct write always gets the answer of a task.
        [.task: task, .write: task, .edit: edit, .deletion: deletion, .lease: lease, .rollback: rollback]
    }

    /// Every subject but the deletion raises a pool from 2 to 4 nodes, or a Deployment from 2 to 32 GPUs. A rollback belongs to a task that was admitted
    /// before the policy changed: the admission covers its approvals and evidence, and a freeze does not keep a failed
    /// change in place.
    private static let table: [PolicyFeature: Row] = [
        .bounds: row(task: .stopped, edit: .stopped, deletion: .passes, lease: .stopped, rollback: .stopped),
        .budget: row(task: .stopped, edit: .stopped, deletion: .passes, lease: .stopped, rollback: .stopped),
        .rules: row(task: .stopped, edit: .stopped, deletion: .stopped, lease: .stopped, rollback: .stopped),
        .approvals: row(
            task: .needsApproval, edit: .needsApproval, deletion: .needsApproval, lease: .needsApproval,
            rollback: .passes),
        .freeze: row(task: .stopped, edit: .stopped, deletion: .stopped, lease: .stopped, rollback: .passes),
        .halt: row(task: .stopped, edit: .stopped, deletion: .stopped, lease: .stopped, rollback: .stopped),
        .evidence: row(task: .stopped, edit: .stopped, deletion: .stopped, lease: .stopped, rollback: .passes),
        // Only agents report calls.
        .telemetry: row(task: .stopped, edit: .passes, deletion: .passes, lease: .stopped, rollback: .passes),
        .enforcement: row(task: .passes, edit: .passes, deletion: .passes, lease: .passes, rollback: .passes),
        .match: row(task: .passes, edit: .passes, deletion: .passes, lease: .passes, rollback: .passes),
        .matchConditions: row(task: .passes, edit: .passes, deletion: .passes, lease: .passes, rollback: .passes),
    ]

    @Test("the table has every field of a policy, and every subject")
    func isComplete() {
        let fields = Set(GuardPolicySpec.fields.map(\.name))
        #expect(fields.subtracting(PolicyFeature.otherFields) == Set(Self.table.keys.map(\.rawValue)))
        #expect(Self.table.values.allSatisfy { Set($0.keys) == Set(AdmissionSubject.allCases) })
    }

    @Test(
        "each subject gets the answer of the table, and only what passes takes effect",
        arguments: PolicyFeature.allCases)
    func decides(_ feature: PolicyFeature) async throws {
        try await LeaseScenario.withCluster { leases in
            let (scenario, kinds) = (leases.scenario, [WriteStage.deploymentKind])
            try await scenario.cluster.install(ProviderDefinitions.karpenter())
            try await WriteStage.lead(leases) { stage in
                try await stage.setUp()
                try await scenario.cluster.apply(CapacityScenario.prices)
                try await ObjectScenario(scenario: scenario, clock: leases.clock).addFacts()
                // Without approval rules, the baseline would ask for a person where the policy under test does not match.
                try await scenario.cluster.apply(GuardPolicy.make("no-approvals") { _ in })
                try await scenario.cluster.apply(GuardPolicy.make("workloads") { $0.match.kinds = kinds })
                for subject in AdmissionSubject.allCases where subject != .write {
                    try await prepare(subject, in: scenario)
                }
                let policy = GuardPolicy.make("guard") {
                    $0.match.kinds = kinds + [.gpuNodePool]
                    feature.apply(to: &$0, at: leases.clock.time)
                }
                try await scenario.cluster.apply(policy)
                try await scenario.cluster.expect(GuardPolicy.self, policy.key, to: "be in force") {
                    $0.status.observedGeneration == $0.metadata.generation
                }
                for subject in AdmissionSubject.allCases {
                    let decided = try await request(subject, on: stage)
                    #expect(decided == Self.table[feature]?[subject], "\(subject)")
                    guard subject != .write else { continue }
                    let wanted: Int? = subject == .deletion ? nil : 4
                    let size = try await scenario.admittedReplicas(subject.rawValue)
                    #expect(size == (decided == .passes ? wanted : 2), "\(subject)")
                }
            }
        }
    }

    @Test("a pool without a provider is deleted only with evidence, too, and at once when none is required any more")
    func poolWithoutMachines() async throws {
        try await LeaseScenario.withCluster { leases in
            let scenario = leases.scenario
            try await leases.withController {
                try await scenario.setUp()
                try await scenario.policy { $0.evidence = .required }
                try await scenario.cluster.expect(GPUNodePool.self, scenario.pool, to: "be protected") {
                    !$0.metadata.finalizers.isEmpty
                }
                try await scenario.delete(GPUNodePool.self, scenario.pool)
                #expect(try await scenario.decision(onPool: scenario.pool) == .stopped)
                try await scenario.policy { _ in }
                try await CapacityScenario(base: scenario).expectGone(
                    ResourceReference(kind: GPUNodePool.kind, key: scenario.pool))
            }
        }
    }

    /// Each subject has a pool with its name, which has 2 nodes afterwards.
    private func prepare(_ subject: AdmissionSubject, in scenario: Scenario) async throws {
        if subject == .deletion {
            // A pool without a provider has no machines to protect, and is deleted at once.
            var pool = CapacityScenario(base: scenario).karpenterPool(2)
            pool.metadata.name = subject.rawValue
            try await scenario.cluster.apply(pool)
            try await scenario.cluster.expect(GPUNodePool.self, pool.key, to: "be admitted and protected") {
                $0.status.admitted != nil && !$0.metadata.finalizers.isEmpty
            }
            return
        }
        try await scenario.addPool(subject.rawValue)
        guard subject == .rollback else { return }
        try await scenario.cluster.expectPhase(
            .succeeded, of: scenario.submit([.scale(subject.rawValue, to: 4)], as: "grow"))
        let task = try await scenario.submit([.scale(subject.rawValue, to: 2)], as: subject.rawValue) {
            $0.spec.verify = [ObjectScenario.failingCheck]
            $0.spec.verify[0].timeout = .hours(1)
            $0.spec.onFailure = .rollback
        }
        try await scenario.cluster.expectPhase(.verifying, of: task)
    }

    private func request(_ subject: AdmissionSubject, on stage: WriteStage) async throws -> Decided {
        let (scenario, name) = (stage.scenario, subject.rawValue)
        let key = scenario.key(name)
        switch subject {
        case .task: try await scenario.submit([.scale(name, to: 4)], as: name)
        case .lease: try await scenario.submit([.scale(name, to: 4)], as: name) { $0.spec.lease = .hours(6) }
        case .rollback: try await stage.leases.clock.advance(by: .seconds(3_700))
        case .edit: try await scenario.cluster.edit(GPUNodePool.self, key, ["spec": ["replicas": 4]])
        case .deletion: try await scenario.delete(GPUNodePool.self, key)
        case .write:
            if try await stage.write(WriteStage.replicas(32)) { return .passes }
            return try await stage.tasks().contains { !$0.spec.writes.isEmpty } ? .needsApproval : .stopped
        }
        return [.edit, .deletion].contains(subject)
            ? try await scenario.decision(onPool: key) : try await scenario.decision(onTask: key)
    }
}
