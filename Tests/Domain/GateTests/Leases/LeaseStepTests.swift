import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("The end of a workload")
struct LeaseStepTests {
    private static let budget: JSONValue = [
        "metadata": ["name": "serving"], "spec": ["minAvailable": 3, "selector": [:]],
    ]

    @Test("the agent's own workload stops beside a disruption budget, and has ended only when its pods are gone")
    func own() {
        var world = LeaseWorld()
        world.around.disruptionBudgets = [Self.budget]
        world.around.pods.append(LeaseWorld.pod(9, owner: "other"))
        world.reachEnd()
        #expect(world.replicas == 0 && world.lease.isStopping)
        #expect(world.step().deletedPods == [])
        #expect(world.step(after: 10).deletedPods == ["work-0", "work-1", "work-2", "work-3"])
        world.around.pods[0]["metadata"]?["deletionTimestamp"] = (world.now + .seconds(600)).json
        world.around.pods.removeSubrange(1...3)
        #expect(world.step(after: 600).lease.overdueAt == nil)
        #expect(world.step(after: 40).lease.summary.contains("after their grace period"))
        world.around.pods.removeFirst()
        world.step()
        #expect(world.lease.endedAt == world.now && world.lease.overdueAt == nil)
    }

    @Test("added replicas wait for a halt unless a person ends them, and shrink as far as a disruption budget allows")
    func added() {
        var world = LeaseWorld(lasting: 1)
        (world.halt, world.around.disruptionBudgets) = ("halted", [Self.budget])
        world.reachEnd()
        #expect(world.replicas == 4 && world.lease.overdueAt != nil)
        world.lease.isRevoked = true
        world.step()
        #expect(world.replicas == 3 && world.lease.summary.contains("serving requires 3 ready pods"))
        world.around.disruptionBudgets = []
        world.step()
        #expect(world.replicas == 1 && world.lease.overdueAt == nil)
    }

    @Test("an overdue end keeps its last known cost while the pods are unread")
    func unreadCost() throws {
        var world = LeaseWorld(lasting: 1)
        let hourly = try Money(json: "6.88")
        (world.halt, world.lease.hourly, world.lease.currency) = ("halted", hourly, "USD")
        world.reachEnd()
        #expect(world.lease.overdueAt != nil && world.lease.hourly == hourly && world.lease.currency == "USD")
    }

    @Test("a relabeled Job ends by itself only if it has left its owner", arguments: [true, false])
    func relabeled(hasLeft: Bool) {
        var world = LeaseWorld(.job)
        world.lease.formerOwner = "nightly"
        if !hasLeft { world.live["metadata"]?["ownerReferences"] = [["name": "nightly", "controller": true]] }
        #expect(world.reachEnd().writes.isEmpty == !hasLeft)
    }

    @Test("the last ready pods of another's workload are not deleted")
    func lastReady() {
        var world = LeaseWorld(lasting: 1)
        world.around.pods = (0..<4).map { LeaseWorld.pod($0, isReady: $0 == 2) }
        world.reachEnd()
        #expect(world.step(after: 10).deletedPods == ["work-1", "work-3"])
        #expect(world.lease.summary.contains("last ready"))
    }

    @Test("an end expects a rollout until a StatefulSet's status has seen its spec")
    func unobservedTemplate() {
        var world = LeaseWorld(lasting: 1)
        let labels: JSONValue = ["metadata": ["labels": ["controller-revision-hash": "old"]]]
        world.around.pods = world.around.pods.map { $0.merging(patch: labels) }
        world.live["metadata"]?["generation"] = 2
        world.live["status"] = ["observedGeneration": 1, "updateRevision": "old"]
        world.reachEnd()
        #expect(world.replicas == 4)
        world.live["status"]?["observedGeneration"] = 2
        world.step()
        #expect(world.replicas == 1)
    }

    @Test("no end deletes a volume")
    func volumes() {
        var world = LeaseWorld()
        world.write(
            ["volumeClaimTemplates": [[:]], "persistentVolumeClaimRetentionPolicy": ["whenScaled": "Delete"]], as: "x")
        #expect(world.reachEnd().writes == [])
        #expect(world.lease.overdueAt != nil)
    }

    private static let edits: [(String, JSONValue, Bool)] = [
        ("kubectl", ["replicas": 5], true), ("kubectl", ["replicas": 2], false), ("k3s", ["replicas": 5], false),
        ("kubectl-set", LeaseWorld.image("new"), true), ("Reloader", LeaseWorld.image("new"), false),
        ("kustomize-controller", ["replicas": 4], true),
    ]

    @Test("only a person who raises or rewrites it, or a sync tool, takes it over", arguments: edits)
    func takeover(manager: String, spec: JSONValue, isTaken: Bool) {
        var world = LeaseWorld()
        world.write(spec, as: manager)
        var byAgent = world
        byAgent.lease.ending.note(world.live["spec"], at: world.now)
        byAgent.lease.ending.isDisguised = WorkloadEnding.isDisguise(world.live, replacing: nil, at: world.now)
        world.reachEnd()
        byAgent.reachEnd()
        #expect((world.lease.isForeign == true) == isTaken && (world.replicas == 0) != isTaken)
        #expect(byAgent.replicas == 0)
    }

    @Test("a takeover names the cost of the new spec, although the old pods still run", arguments: [true, false])
    func pricedTakeover(isRaised: Bool) {
        var world = LeaseWorld(.job)
        (world.lease.hourly, world.live["status"]) = (Money(40), ["ready": 4])
        world.write(isRaised ? ["parallelism": 6] : LeaseWorld.image("smaller"), as: "kubectl")
        var reading = LeaseReading(live: world.live)
        (reading.requestedHourly, reading.currency) = (Money(isRaised ? 60 : 20), "EUR")
        let lease = LeaseStep(world.lease, reading, term: nil, at: world.now).lease
        #expect(lease.isForeign == true && lease.hourly == reading.requestedHourly)
        #expect(lease.currency == "EUR")
    }

    @Test(
        "pods that a controller brings back are stopped again, which is overdue if it goes on; a person can start them")
    func comeback() {
        var world = LeaseWorld()
        world.around.pods = []
        world.reachEnd()
        world.step()
        for wait in [86_400, 15, 15, 15] {
            #expect(world.lease.endedAt != nil)
            world.write(["replicas": 1], as: "keda")
            world.step(after: wait)
            world.step()
            #expect(world.replicas == 0)
        }
        #expect(world.lease.summary.contains("keeps starting"))
        world.write(["replicas": 4], as: "kubectl")
        world.step(after: 15)
        #expect(world.replicas == 4 && world.lease.isForeign == true && world.lease.overdueAt == nil)
    }

    @Test("a queued Job is deactivated and keeps its size, also under a lease of 0.4.0")
    func queued() {
        var world = LeaseWorld(.job)
        world.lease.ending.patch["parallelism"] = 0
        let workload: JSONValue = ["metadata": ["ownerReferences": [["uid": "w", "controller": true]]]]
        world.around.queued = [workload]
        #expect(world.reachEnd().writes == [.setActive(workload, false)])
        world.around.queued[0]["spec"] = ["active": false]
        world.step()
        #expect(world.live[path: "spec", "suspend"] == true && world.live[path: "spec", "parallelism"] == 4)
    }

    @Test("an end that 0.4.0 left blocked gets a full notice")
    func upgrade() {
        var world = LeaseWorld()
        (world.lease.noticeAt, world.lease.message) = (world.now, "Interlock cannot end it now: a halt")
        #expect(world.step(after: 86_400).notice?.contains(InterlockKey.keep) == true)
        #expect(world.step(after: 899).writes == [])
        world.step(after: 1)
        #expect(world.replicas == 0)
    }

    @Test("the marks of 0.4.0 still tell a raise from the leased size", arguments: [2, 3])
    func releasedMarks(replicas: Int) throws {
        var world = LeaseWorld(lasting: 1)
        world.lease.ending = try WorkloadEnding(json: [
            "marks": ["1202b945c0bc222b", "1202b9458e4d7f22"], "patch": ["replicas": 1],
        ])
        world.write(["replicas": replicas.json], as: "kubectl")
        world.reachEnd()
        #expect(world.replicas == (replicas == 2 ? 1 : 3))
    }

    @Test("a refused write is overdue at once, and a workload that cannot be read after half a minute")
    func failures() {
        var world = LeaseWorld()
        var step = world.reachEnd()
        step.fail(because: "a webhook", isLasting: true)
        #expect(step.lease.overdueAt != nil && step.lease.stoppedAt == nil)
        let unread = [5, 35].map {
            LeaseStep(step.earlier, unreadableBecause: "500", term: nil, at: world.now + .seconds($0))
        }
        #expect(unread.map { $0.lease.overdueAt != nil } == [false, true])
    }

    @Test("a forecast stops with the lease or the grant's money, but not with an overdue end")
    func forecast() throws {
        var world = PodWorld()
        world.run("a", PodWorld.pod(gpus: 1), on: "big")
        let context = world.context
        var (commitments, lease, entry) = (context.commitments, LeaseWorld().lease, CountedWorkload())
        (lease.namespace, lease.kind, lease.name, lease.task, lease.until) = (
            "shop", .pod, "a", "t", world.now + .seconds(7_200)
        )
        (entry.namespace, entry.kind, entry.name, entry.task) = ("shop", .pod, "a", "t")
        (commitments.leases, commitments.workloads) = ([lease], [entry])
        func ends() throws -> [Timestamp?] {
            try Snapshot(context.with(commitments)).podUsage(for: SpendLedgerStatus(), of: nil, since: context.now)
                .usage.flatMap(\.nodes).map(\.until)
        }
        #expect(try ends() == [lease.until])
        commitments.grants = [GrantReserve(namespace: "shop", task: "t", agent: "a", until: world.now, left: Money(12))]
        #expect(try ends() == [world.now + .seconds(3_600)])
        commitments.leases[0].overdueAt = world.now
        #expect(try ends() == [nil])
    }

    @Test("the end of a CronJob that the agent resumed leaves the owner's Jobs", arguments: [true, false])
    func ownersJobs(hasLease: Bool) {
        var world = LeaseWorld(.job)
        (world.lease.kind, world.lease.ending.isNew, world.lease.duration) = (
            .cronJob, false, hasLease ? .hours(1) : nil
        )
        world.around.owners = [(-600, ""), (60, "manual"), (120, "")].map { start, origin in
            let metadata: JSONValue = [
                "name": .string(origin == "manual" ? "by-hand" : "work-\(30_000_000 + start)"),
                "uid": .string("j\(start)"), "creationTimestamp": (world.now + .seconds(start)).json,
                "annotations": ["cronjob.kubernetes.io/instantiate": origin.json],
                "ownerReferences": [["uid": "w", "controller": true]],
            ]
            return ["metadata": metadata]
        }
        // A later write of the agent does not make the runs in between the owner's.
        world.lease.ending.note(world.live["spec"], at: world.now + .seconds(900))
        #expect(Array(world.reachEnd().writes.dropFirst()) == [.suspend(job: world.around.owners[2])])
    }

    @Test(
        "a repeated creation ends whichever attempt is stored, but not an equal workload of a person",
        arguments: ["w", "second", "third", "persons"])
    func repeatedCreation(stored: String) {
        var world = LeaseWorld()
        world.lease.from = nil
        var leases = [world.lease]
        leases.moveCreation(from: "w", to: "second", at: world.now)
        leases.moveCreation(from: "second", to: "third", at: world.now)
        world.lease = leases[0]
        world.live["metadata"]?["uid"] = stored.json
        world.reachEnd()
        #expect(world.replicas == (stored == "persons" ? 4 : 0))
    }

    @Test(
        "the end of the agent's CronJob leaves the Jobs that a person started or keeps, and names the one that blocks it"
    )
    func personsJobs() {
        var world = LeaseWorld(.job)
        (world.lease.kind, world.around.pods) = (.cronJob, [])
        world.live["spec"]?["concurrencyPolicy"] = "Forbid"
        let kept: JSONValue = ["f:metadata": ["f:annotations": ["f:interlock.dev/keep": [:]]]]
        let jobs = [
            ("work-30000000", "kube-controller-manager"), ("work-30000001", "kubectl-annotate"), ("by-hand", "x"),
            ("work-20270101", "x"),
        ]
        world.around.owners = jobs.map { name, manager in
            let metadata: JSONValue = [
                "name": name.json, "uid": name.json, "managedFields": [["manager": manager.json, "fieldsV1": kept]],
                "annotations": ["cronjob.kubernetes.io/instantiate": "manual", "interlock.dev/keep": "true"],
                "ownerReferences": [["uid": "w", "controller": true]],
            ]
            return ["metadata": metadata]
        }
        #expect(Array(world.reachEnd().writes.dropFirst()) == [.suspend(job: world.around.owners[0])])
        world.around.owners[0]["spec"] = ["suspend": true]
        let summary = world.step().lease.summary
        #expect(summary.contains("Job by-hand does not end") && summary.contains("until Job work-30000000 is resumed"))
    }

    @Test("a halt lists all that agents have added: also before a lease, and what Interlock cannot take back")
    func agentWork() {
        let lease = LeaseWorld(lasting: 2).lease
        var entry = CountedWorkload()
        (entry.kind, entry.name, entry.agent) = (lease.kind, "larger-pods", "bot")
        var scaled = entry
        (scaled.name, scaled.ending) = (lease.name, LeaseWorld(lasting: 1).lease.ending)
        var list = WorkloadList([entry, scaled])
        list.leases = [lease]
        #expect(AgentWork.all(in: list, currency: nil).map(\.canEnd) == [false, true])
        list.revoke([lease.orderKey + "/bot"], in: "", at: Fixture.now)
        #expect(list.leases.map(\.ending.patch) == [["replicas": 1]])
    }

    @Test("an order to end workloads applies only to the halt in which it was given")
    func order() {
        var policy = GuardPolicy(metadata: ObjectMeta(name: "interlock-halt", namespace: ""), spec: GuardPolicySpec())
        policy.spec.halt = true
        policy.metadata.annotations[InterlockKey.endWorkloads] = EndOrder.text(
            for: [AgentWork(LeaseWorld().lease)], on: policy.metadata)
        #expect(EndOrder.workloads(endedBy: policy).count == 1)
        policy.metadata.generation += 2
        #expect(EndOrder.workloads(endedBy: policy) == [])
    }

    @Test("added replicas do not end at the cost of their ephemeral volumes")
    func addedVolumes() {
        var world = LeaseWorld(lasting: 1)
        world.write(["template": ["spec": ["volumes": [["ephemeral": [:]]]]]], as: "x")
        #expect(world.reachEnd().writes == [] && world.lease.summary.contains("ephemeral volumes"))
    }

    @Test("replicas that an autoscaler's minimum would bring back are overdue, and not ended")
    func autoscalerMinimum() {
        var world = LeaseWorld(lasting: 1)
        #expect([1, 2].map { world.lease.ending.isUndone(byAutoscaler: ["maxReplicas": $0.json]) } == [false, true])
        let target: JSONValue = ["kind": "StatefulSet", "name": "work"]
        world.around.autoscalers = [
            ["metadata": ["name": "auto"], "spec": ["scaleTargetRef": target, "minReplicas": 3]]
        ]
        world.reachEnd()
        world.step()
        #expect(world.replicas == 3 && world.lease.summary.contains("auto requires 3 replicas"))
        world.around.autoscalers = []
        world.step()
        #expect(world.replicas == 1)
    }

    @Test("an orphan that somebody adopts keeps running, which is reported", arguments: [true, false])
    func adopted(isEndedByHalt: Bool) throws {
        var world = LeaseWorld(.job)
        var entry = CountedWorkload()
        entry.formerOwner = "nightly"
        let formerOwner = isEndedByHalt ? WorkloadLease(entry).formerOwner : "nightly"
        (world.lease.formerOwner, world.lease.ending) = (formerOwner, try #require(WorkloadEnding(stopping: .job)))
        world.step()
        world.live["metadata"]?["ownerReferences"] = [["name": "nightly", "controller": true]]
        #expect(world.reachEnd().writes.isEmpty && world.lease.summary.contains("adopted"))
    }

    @Test("a person's write just after a reloader's does not pass for a change of the containers", arguments: [0, 600])
    func afterReloader(seconds: Int) {
        var world = LeaseWorld()
        var managers: [JSONValue] = []
        for manager in ["Reloader", "kubectl"] {
            world.now = world.now + .seconds(seconds)
            world.write(LeaseWorld.image("new"), as: manager)
            managers += world.live[path: "metadata", "managedFields"]?.arrayValue ?? []
        }
        world.live["metadata"]?["managedFields"] = .array(managers)
        #expect(world.lease.isTakenOver(world.live) == (seconds > 0))
    }

    @Test(
        "a deleted workload has left pods unless each has a lease; a person's pod with a similar name is none of them")
    func orphans() {
        var world = LeaseWorld()
        let names = ["work-0", "work-1"]
        world.around.pods = names.map { ["metadata": ["name": $0.json, "generateName": "work-"]] }
        world.around.pods.append(["metadata": ["name": "work-debug"]])
        var heirs: [WorkloadLease] = []
        for name in names {
            #expect(world.lease.hasOrphans(among: world.around, beside: heirs))
            var heir = WorkloadLease()
            heir.name = name
            heirs.append(heir)
        }
        #expect(!world.lease.hasOrphans(among: world.around, beside: heirs))
    }

    @Test("the expected end of a grant's money stops nothing, however late the step is", arguments: [false, true])
    func estimatedEnd(isMeasured: Bool) {
        var (world, grant) = (LeaseWorld(), GrantStatus())
        world.step()
        (grant.terms.budget, grant.hourly, grant.through, grant.until) = (
            Money(1), Money(3_600), world.now, world.now + .seconds(600)
        )
        if isMeasured { (grant.stoppedAt, grant.endReason) = (world.now, .exhausted) }
        let step = LeaseStep(
            world.lease, unreadableBecause: "slow", term: grant.term(at: world.now), at: world.now + .seconds(10))
        #expect((step.lease.dueAt != nil) == isMeasured)
    }

    @Test("the annotation of an autoscaler does not keep a later workload with the same name", arguments: [-600, 600])
    func keptAutoscaler(secondsAfterWorkload: Int) {
        var world = LeaseWorld()
        world.live = world.live.merging(patch: ["metadata": ["creationTimestamp": world.now.json]])
        let metadata: JSONValue = [
            "creationTimestamp": (world.now + .seconds(secondsAfterWorkload)).json,
            "annotations": ["interlock.dev/keep": "true"],
        ]
        let target: JSONValue = ["apiVersion": "apps/v1", "kind": "StatefulSet", "name": "work"]
        world.around.autoscalers = [["metadata": metadata, "spec": ["scaleTargetRef": target]]]
        world.reachEnd()
        #expect(world.replicas == (secondsAfterWorkload > 0 ? 4 : 0))
    }

    @Test("a finished PyTorchJob keeps its room only while a worker runs", arguments: [false, true])
    func finishedTraining(hasWorker: Bool) {
        var (world, pods, size) = (LeaseWorld(.job), PodWorld(), LeasedSize())
        size.gpus = 2
        (world.lease.kind, world.lease.grant, world.lease.size) = (
            TargetKind(group: "kubeflow.org", name: "PyTorchJob"), "g", size
        )
        world.live["status"] = ["conditions": [["type": "Succeeded", "status": "True"]]]
        if hasWorker { pods.run("worker", PodWorld.pod(gpus: 1), on: "big", owner: world.lease.id) }
        var reading = LeaseReading(live: world.live)
        reading.costs = LeaseCosts(of: [world.lease], in: "shop", Snapshot(pods.context))
        #expect(LeaseStep(world.lease, reading, term: nil, at: world.now).lease.size?.gpus == (hasWorker ? 2 : 0))
    }
}
