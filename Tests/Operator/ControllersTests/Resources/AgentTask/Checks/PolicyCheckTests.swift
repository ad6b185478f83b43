import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@Suite("No field of a task gets it past the checks and bounds of policies", .timeLimit(.minutes(10)))
struct PolicyCheckTests {
    /// A policy whose check passes up to 0.8.
    private func guarding(_ checks: CheckScenario, onFailure: OnFailure = .rollback) async throws {
        let errors = CheckScenario.check("errors") {
            ($0.max, $0.timeout) = (FixedDecimal(millionths: 800_000), .seconds(1))
        }
        try await checks.scenario.policy {
            $0.verification = PolicyVerification()
            $0.verification?.checks = [errors]
            $0.verification?.onFailure = onFailure
        }
    }

    private func awaitStart(ofPolicyCheck checks: CheckScenario, _ key: ObjectKey) async throws {
        try await checks.cluster.expect(AgentTask.self, key, to: "have begun the policy's check") {
            $0.status.checks.contains { $0.name == "guard/errors" && $0.from != nil && $0.phase == .pending }
        }
    }

    enum Escape: CaseIterable {
        case hold, deadline, slowCheck, failingCheck

        func edit(_ task: inout AgentTask) {
            switch self {
            case .hold: task.spec.onFailure = .hold
            case .deadline: task.spec.deadline = .seconds(45)
            case .slowCheck:
                task.spec.changes[0].verify = [
                    CheckScenario.check("own") {
                        $0.max = FixedDecimal(5)
                        $0.prometheus?.query = "rate(a[20h])"
                    }
                ]
            case .failingCheck:
                var check = ObjectScenario.failingCheck
                check.object?.name = "devops-assistant-agent"
                task.spec.verify = [check]
            }
        }
    }

    @Test("a failed check of a policy rolls the change back", arguments: Escape.allCases)
    func escape(_ escape: Escape) async throws {
        try await CheckScenario.run { checks in
            try await guarding(checks)
            checks.prometheus.answer(.value("0.9"))
            let key = try await checks.scenario.submit([.scale("h100", to: 3)], escape.edit)
            try await awaitStart(ofPolicyCheck: checks, key)
            if escape == .deadline || escape == .failingCheck {
                try await checks.advance(by: .seconds(46), of: key)
                let stopped = try await checks.cluster.expect(AgentTask.self, key, to: "stop") {
                    $0.status.failure != nil
                }
                #expect(stopped.status.phase == .verifying)
            }
            try await checks.advance(by: .seconds(65), of: key)
            let task = try await checks.cluster.expectPhase(.rolledBack, of: key)
            #expect(task.status.message?.contains("check guard/errors failed") == true)
            try await checks.cluster.expectApplied(2, to: checks.scenario.pool)
        }
    }

    @Test("the change stays if the check passes after the deadline, or the policy says Hold", arguments: [true, false])
    func stays(passes: Bool) async throws {
        try await CheckScenario.run { checks in
            try await guarding(checks, onFailure: passes ? .rollback : .hold)
            checks.prometheus.answer(.value(passes ? "0.1" : "0.9"))
            let key = try await checks.scenario.submit([.scale("h100", to: 3)], Escape.deadline.edit)
            try await awaitStart(ofPolicyCheck: checks, key)
            try await checks.advance(by: .seconds(65), of: key)
            let task = try await checks.cluster.expectPhase(.failed, of: key)
            #expect(task.status.checks.map(\.phase) == [passes ? .passed : .failed])
            #expect(task.status.message?.contains("deadline") == true)
            #expect(try await checks.scenario.admittedReplicas() == 3)
        }
    }

    @Test("after a suspension, a rollback still restores the values from before the task")
    func resumed() async throws {
        try await CheckScenario.run { checks in
            try await guarding(checks)
            checks.prometheus.answer(.value("0.9"))
            let key = try await checks.scenario.submit([.scale("h100", to: 3)])
            try await awaitStart(ofPolicyCheck: checks, key)
            try await checks.cluster.edit(AgentTask.self, key, ["spec": ["suspend": true]])
            try await checks.cluster.expectPhase(.suspended, of: key)
            try await checks.cluster.edit(AgentTask.self, key, ["spec": ["suspend": false]])
            try await checks.cluster.expectPhase(.verifying, of: key)
            try await checks.advance(by: .seconds(65), of: key)
            try await checks.cluster.expectPhase(.rolledBack, of: key)
            try await checks.cluster.expectApplied(2, to: checks.scenario.pool)
        }
    }

    @Test(
        "a rollback grows past a bound that was there at the admission, but past no newer one",
        arguments: [true, false])
    func bounds(isNewer: Bool) async throws {
        try await CheckScenario.run { checks in
            let grown = try await checks.scenario.submit([.scale("h100", to: 9)], as: "earlier")
            try await checks.cluster.expectPhase(.succeeded, of: grown)
            let bound: @Sendable () async throws -> Void = {
                try await checks.scenario.policy {
                    $0.bounds = PolicyBounds()
                    $0.bounds?.maxNodesPerPool = 5
                }
            }
            if !isNewer { try await bound() }
            checks.prometheus.answer(.value("0.9"))
            let key = try await checks.submit([.scale("h100", to: 3)]) {
                ($0.max, $0.timeout) = (FixedDecimal(millionths: 1), .seconds(1))
            }
            try await checks.cluster.expectPhase(.verifying, of: key)
            if isNewer { try await bound() }
            try await checks.advance(by: .seconds(65), of: key)
            let task = try await checks.cluster.expectPhase(isNewer ? .failed : .rolledBack, of: key)
            #expect(task.status.message?.contains("maxNodesPerPool") == isNewer)
            #expect(try await checks.scenario.admittedReplicas() == (isNewer ? 3 : 9))
        }
    }

    static let impossible: [(String, @Sendable (inout AgentTask) -> Void)] = [
        ("can never return a value", { $0.spec.verify = [CheckScenario.check("c") { $0.max = FixedDecimal(1) }] }),
        (
            "looks back for more than",
            {
                $0.spec.verify = [
                    CheckScenario.check("c") {
                        $0.max = FixedDecimal(1)
                        $0.prometheus?.query = "a offset 2d"
                    }
                ]
            }
        ),
        ("is not a valid object name", { $0.spec.agent = "shop/assistant" }),
        ("is not a valid object name", { $0.spec.verify = [object { $0.name = "../x" }] }),
        ("does not serve", { $0.spec.verify = [object { $0.kind = "Deploymnet" }] }),
        ("does not serve", { $0.spec.verify = [object { $0.apiVersion = "a b/?%" }] }),
        ("cannot read Secrets", { $0.spec.verify = [object { $0.kind = "Secret" }] }),
        ("install agent-sandbox", { $0.spec.sandbox = SandboxRequest(warmPool: "a") }),
    ]

    private static func object(_ edit: (inout ObjectCheck) -> Void) -> Verification {
        var check = ObjectScenario.failingCheck
        var object = check.object ?? ObjectCheck()
        edit(&object)
        check.object = object
        return check
    }

    @Test("a task that can never work is denied before anything changes")
    func denied() async throws {
        try await CheckScenario.run { checks in
            checks.prometheus.answer(.error(400))
            for (index, (reason, edit)) in Self.impossible.enumerated() {
                let key = try await checks.scenario.submit([.scale("h100", to: 3)], as: "task-\(index)", edit)
                let task = try await checks.cluster.expectPhase(.denied, of: key)
                #expect(task.status.message?.contains(reason) == true, "\(task.status.message ?? "")")
            }
            #expect(try await checks.scenario.admittedReplicas() == 2)
        }
    }
}
