import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Controllers
@testable import Planning

/// The statuses and events are as Kubernetes 1.34 wrote them on a node, without the fields that nothing reads.
@Suite("Why a Job or a workload does not run")
struct CauseTests {
    private static func job(failure: String? = nil, failedPods: Int64? = nil) -> JSONValue {
        var status: JSONObject = ["startTime": "2026-12-01T10:00:00Z"]
        status["conditions"] = failure.map { [["type": "Failed", "status": "True", "message": .string($0)]] }
        status["failed"] = failedPods.map(JSONValue.integer)
        return ["metadata": ["ownerReferences": [["uid": "task"]]], "status": .object(status)]
    }

    private static func pod(_ state: JSONValue, name: String = "p", last: JSONValue = [:]) -> JSONValue {
        [
            "metadata": ["name": .string(name)],
            "status": ["containerStatuses": [["name": "main", "state": state, "lastState": last]]],
        ]
    }

    private static let unpulled = pod(["waiting": ["reason": "ImagePullBackOff", "message": "Back-off pulling image"]])
    private static let outOfMemory: JSONValue = ["terminated": ["exitCode": 137, "reason": "OOMKilled"]]
    private static let deadline = "Job was active longer than specified deadline"
    private static let quota: JSONValue = [
        "reason": "FailedCreate",
        "note": #"Error creating: pods "j-x7k2p" is forbidden: failed quota: q: must specify requests.cpu for: main"#,
    ]

    /// The action after looking at each of these states of a Job in turn.
    private func action(after states: (job: JSONValue, pods: [JSONValue], events: [JSONValue])...) -> StepAction? {
        var step = StepStatus(name: "run")
        var action: StepAction?
        for (job, pods, events) in states {
            step.job = JobMachine.result(of: job, pods, step.job ?? JobResult(name: "j"), events: events)
            action = JobMachine.action("Job j", step: step, job: job, pods: pods, owner: "task")
        }
        return action
    }

    @Test("a Job without a pod is not called running, and a quota's refusal is named")
    func refused() {
        #expect(action(after: (Self.job(), [], [])) == .wait("waiting for Job j: it has no pod yet"))
        #expect(
            action(after: (Self.job(), [], [Self.quota]))
                == .wait(
                    "waiting for Job j: its pod was rejected: failed quota: q: must specify requests.cpu for: main"))
    }

    @Test("the final message keeps an image that could not be pulled, although the pod is gone")
    func image() {
        #expect(
            action(after: (Self.job(), [Self.unpulled], []), (Self.job(failure: Self.deadline, failedPods: 1), [], []))
                == .fail("Job j failed: \(Self.deadline); it never started: ImagePullBackOff: Back-off pulling image"))
    }

    @Test("a cause that has passed is not blamed for a later failure")
    func passed() {
        #expect(
            action(
                after: (Self.job(), [], [Self.quota]), (Self.job(), [Self.pod(["running": [:]])], []),
                (Self.job(failure: Self.deadline, failedPods: 1), [], [Self.quota]))
                == .fail("Job j failed: \(Self.deadline)"))
    }

    @Test("a container that ran out of memory is more than exit code 137")
    func memory() {
        #expect(
            action(after: (Self.job(failure: "backoff limit", failedPods: 1), [Self.pod(Self.outOfMemory)], []))
                == .fail("Job j failed: backoff limit; OOMKilled: it needed more memory than its limit; exit code 137"))
    }

    @Test("a task shows no log of a pod that only has its Job's label, nor of a stranger's Job")
    func logs() {
        let job: JSONValue = ["metadata": ["uid": "job", "ownerReferences": [["uid": "task"]]]]
        let own: JSONValue = ["metadata": ["ownerReferences": [["uid": "job"]]]]
        let labelled: JSONValue = ["metadata": ["ownerReferences": [["uid": "replica-set"]]]]
        #expect(JobMachine.ownPods(among: [labelled, own, [:]], of: job, task: "task") == [own])
        #expect(JobMachine.ownPods(among: [own], of: job, task: "another").isEmpty)
    }

    @Test("a workload names the pods that do not run, and why")
    func workload() {
        let crashing = Self.pod(["waiting": ["reason": "CrashLoopBackOff"]], name: "a", last: Self.outOfMemory)
        func cause(_ pods: JSONValue...) -> String? { ObjectReadiness.cause(in: pods.map(PodView.init)) }
        #expect(cause(Self.pod(["running": [:]]), Self.pod(["waiting": ["reason": "ContainerCreating"]])) == nil)
        #expect(cause(Self.unpulled) == "pod p is not ready: ImagePullBackOff: Back-off pulling image")
        #expect(
            cause(Self.unpulled, crashing)
                == "pod a and 1 more are not ready: CrashLoopBackOff; before that: OOMKilled: it needed more memory than its limit"
        )
        let limited: JSONValue = [
            "spec": ["replicas": 2],
            "status": ["conditions": [["type": "ReplicaFailure", "status": "True", "message": "exceeded quota: q"]]],
        ]
        #expect(
            ObjectReadiness.problem(with: limited, TargetKind(group: "apps", name: "Deployment"))
                == "its pods cannot be created: exceeded quota: q")
    }
}
