import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Testing

@testable import InterlockAgentTools

@Suite("What an agent may do with a task")
struct OwnTaskTests {
    private static let now = Timestamp(seconds: 1_000_000)

    private static func task(_ phase: TaskPhase, _ change: (inout AgentTask) -> Void = { _ in }) -> AgentTask {
        var task = AgentTask(metadata: ObjectMeta(name: "more"), spec: AgentTaskSpec())
        task.metadata.annotations[InterlockKey.requestedBy] = "bot"
        task.metadata.creationTimestamp = (now + .seconds(-600)).description
        task.status.phase = phase
        change(&task)
        return task
    }

    private static func leased(_ phase: TaskPhase, for seconds: Int = 60) -> AgentTask {
        task(phase) {
            $0.status.lease = LeaseStatus()
            $0.status.lease?.until = now + .seconds(seconds)
        }
    }

    private func mayWithdraw(_ task: AgentTask, as user: String = "bot", endsLease: Bool = false) -> Bool {
        (try? task.confirmWithdrawal(by: user, endsLease: endsLease, at: Self.now)) != nil
    }

    private func mayRenew(_ task: AgentTask, as user: String = "bot") -> Bool {
        (try? task.confirmRenewal(by: user, at: Self.now)) != nil
    }

    @Test("it withdraws only its own tasks that have not begun", arguments: TaskPhase.allCases)
    func withdrawal(_ phase: TaskPhase) {
        let waits = [.planning, .awaitingApproval, .suspended].contains(phase)
        #expect(mayWithdraw(Self.task(phase), endsLease: true) == waits)
        #expect(!mayWithdraw(Self.task(phase), as: "other"))
        #expect(!mayWithdraw(Self.task(phase) { $0.status.admission = TaskAdmission() }))
        #expect(!mayWithdraw(Self.task(phase) { $0.status.interrupted = [AdmittedTarget()] }))
    }

    @Test("a lease ends early only if the agent says so, also while its renewal waits or after that was denied")
    func leases() {
        for phase in [TaskPhase.succeeded, .awaitingApproval, .denied] {
            #expect(!mayWithdraw(Self.leased(phase)) && mayWithdraw(Self.leased(phase), endsLease: true))
            #expect(mayRenew(Self.leased(phase)) && !mayRenew(Self.leased(phase), as: "other"))
        }
        for task in [Self.leased(.verifying), Self.leased(.failed), Self.leased(.succeeded, for: 0)] {
            #expect(!mayWithdraw(task, endsLease: true) && !mayRenew(task))
        }
    }

    @Test("without a key, a task answers for a repetition while it is open or new")
    func repetition() {
        #expect(RequestIdentity.isRepetition(of: Self.task(.awaitingApproval), now: Self.now))
        #expect(RequestIdentity.isRepetition(of: Self.task(.succeeded), now: Self.now + .seconds(-500)))
        #expect(!RequestIdentity.isRepetition(of: Self.task(.succeeded), now: Self.now))
    }

    @Test("a task that was edited does not show the end of the run before")
    func outdated() {
        let task = Self.task(.succeeded) { ($0.metadata.generation, $0.status.message) = (2, "done") }
        let answer = TaskState.shape.json(TaskState(task: task))
        #expect(answer["state"] == "Planning" && answer["hasEnded"] == false && answer["message"] == nil)
        #expect(answer.faults(under: .object(TaskState.shape.schema)) == [])
    }

    @Test("a pool that was never admitted has no nodes")
    func pool() {
        var spec = GPUNodePoolSpec()
        spec.replicas = 2
        let answer = PoolList.shape.json([GPUNodePool(metadata: ObjectMeta(name: "new"), spec: spec)])
        #expect(answer["pools"]?[0]?["nodes"] == 0 && answer["pools"]?[0]?["admitted"] == false)
        #expect(answer.faults(under: .object(PoolList.shape.schema)) == [])
    }
}
