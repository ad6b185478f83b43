"""A task changes a Deployment and then fails, so Interlock rolls it back beside a grant or a lease."""

import json
import time

from api import make, require, run, timestamp, until
from grants import GrantStory
from team import patiently


class RollbackStory(GrantStory):
    def change(self, replicas, **fields):
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "server"}
        check = self.workload("Job", "check", size=1, gpus=0)
        check["spec"]["backoffLimit"] = 0
        changes = [{"name": "change", "target": target, "spec": {"replicas": replicas, **fields}}, self.step(check)]
        self.task = self.request("change", changes=changes, onFailure="Rollback")
        until("the check runs", lambda: self.observer.running(self.name, "check"))
        until("the pods have stopped", lambda: self.pods() == replicas)

    def fail_check(self, words):
        (pod,) = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "check"]
        self.world.kubelets.finish(pod, code=1)
        until(f"the task says {words!r}", lambda: words in self.status(self.task)["message"], every=1)

    def expect_size(self, replicas):
        found = self.admin.get(make("Deployment", "server", self.name))["spec"]["replicas"]
        require(found == replicas, f"the rollback has left {found} replicas")
        self.note = "the rollback started no pods without an end"

    def ended_rollback(self):
        self.begin(gpus=4)
        self.start_pods(4, grace=1)
        self.change(0)
        until("the grant is revoked", self.revoked_at, every=2)
        until("the grant has ended", lambda: self.status(self.grant)["phase"] == "Succeeded")
        self.fail_check("keeps the change")
        self.expect_size(0)

    def crowded_rollback(self):
        """The rollback waits for room, and its pods then end with the grant."""
        self.begin(gpus=4)
        self.start_pods(4, grace=1)
        self.change(1)
        until("the grant has room", lambda: self.status(self.grant)["grant"]["gpus"] == 1)
        job = self.passes(self.named("Job", "next", size=3))
        self.fail_check("would have 7 GPUs")
        self.expect_size(1)
        patiently(lambda: self.agent.delete(job))
        until("it is rolled back", lambda: self.status(self.task)["phase"] == "RolledBack", seconds=180, every=1)
        self.refused(lambda: self.agent.create(self.named("Job", "last")), "would have 5 GPUs")
        until("the deleted Job's pods are gone", lambda: self.pods() <= 4)
        self.expect_steady(time.time() + 10, lambda: self.pods() == 4, "the earlier pods do not run")
        self.revoke(size=4)

    def later_step(self, kind="Deployment"):
        """A task's later step enlarges a running workload, so nothing else can take that room meanwhile."""
        self.begin(gpus=4)
        # Interlock returns the replicas to this manager after the step, as if a person had set them.
        server = self.named("Deployment", "server")
        server["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 1
        patiently(lambda: self.agent.named("kubectl").apply(server))
        until("the pod is ready", lambda: self.status(server).get("readyReplicas"))
        check = self.workload("Job", "check", size=1, gpus=0)
        target, spec = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "server"}, {"replicas": 3}
        if kind != "Deployment":
            spec = {"scaleTargetRef": target, "minReplicas": 3, "maxReplicas": 3}
            target = {"apiVersion": "autoscaling/v2", "kind": kind, "name": "server"}
        task = self.request("grow", changes=[self.step(check), {"name": "grow", "target": target, "spec": spec}])
        until("the check runs", lambda: self.observer.running(self.name, "check"))
        until("the grant counts the step", lambda: self.status(self.grant)["grant"]["gpus"] >= 3, every=1)
        self.expect_steady(time.time() + 30, lambda: self.status(self.grant)["grant"]["gpus"] >= 3, "its room is free")
        self.refused(lambda: self.agent.create(self.named("Job", "next", size=3)), "would have 6 GPUs")
        (pod,) = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "check"]
        self.world.kubelets.finish(pod, code=0)
        until("the task has succeeded", lambda: self.status(task)["phase"] == "Succeeded", every=1)
        self.passes(self.named("Job", "next"))
        self.refused(lambda: self.agent.create(self.named("Job", "last")), "would have 5 GPUs")
        self.revoke(size=4)

        def blames_nobody():
            message = self.status(task)["message"]
            require(message == "all changes were applied", f"the task says: {message}")
            return True

        self.expect_steady(time.time() + 10, blames_nobody, "the task blames others")

    def later_leased_step(self):
        """The same without a grant: the step must not take the end away from the agent's workload."""
        server = self.named("Deployment", "server")
        server["metadata"]["annotations"] = {"interlock.dev/lease": "1h"}
        self.write(lambda: self.agent.named("kubectl").apply(server))
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "server"}
        check = self.step(self.workload("Job", "check", size=1, gpus=0))
        task = self.request("grow", changes=[check, {"name": "grow", "target": target, "spec": {"replicas": 2}}])
        until("the check runs", lambda: self.observer.running(self.name, "check"))
        self.expect_steady(time.time() + 40, lambda: self.pods() == 1, "the step has begun")
        (pod,) = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "check"]
        self.world.kubelets.finish(pod, code=0)
        until("the task has succeeded", lambda: self.status(task)["phase"] == "Succeeded", every=1)

        def is_kept():
            events = self.admin.send("GET", self.admin.collection("Event", self.name))["items"]
            return all(event["reason"] != "LeaseTakenOver" for event in events)

        self.expect_steady(time.time() + 15, is_kept, "the step has passed for a person's change")
        self.note = "the lease has stayed"

    def synced_task(self):
        """The sync tool owns the replicas only as a default, and later syncs another field."""
        server = self.named("Deployment", "server")
        del server["spec"]["replicas"]
        tool = self.person.named("argocd-controller")
        path = tool.collection("Deployment", self.name) + "?fieldManager=argocd-controller"
        tool.send("POST", path, server)
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "server"}
        self.request("grow", changes=[{"name": "grow", "target": target, "spec": {"replicas": 2}}], lease="1m")
        until("the leased pods run", lambda: self.status(server).get("readyReplicas") == 2)
        tool.patch(server, {"spec": {"minReadySeconds": 1}})
        until("the lease has ended", lambda: self.admin.get(server)["spec"]["replicas"] == 1, seconds=150, every=1)
        self.note = "the leased replica is gone"

    def committed_size(self):
        """A server-side apply of the leased size changes no value, so its manager keeps its earlier time."""
        tool, server = self.person.named("kustomize-controller"), self.named("Deployment", "server")
        spec = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "other"}, "maxReplicas": 2}
        scaler = make("HorizontalPodAutoscaler", "other", self.name, spec=spec)
        self.expect_steady(time.time() + 2, lambda: tool.apply(server) and tool.apply(scaler), "the sync has failed")
        lease = {"metadata": {"annotations": {"interlock.dev/lease": "1h"}}}
        self.write(lambda: self.agent.patch(server, lease | {"spec": {"replicas": 2}}))
        self.write(lambda: self.agent.patch(scaler, lease | {"spec": {"minReplicas": 2, "maxReplicas": 3}}))
        server["spec"]["replicas"], spec["maxReplicas"] = 2, 6
        tool.apply(server)
        tool.apply(scaler)

        def takeovers():
            events = self.admin.send("GET", self.admin.collection("Event", self.name))["items"]
            return {event["involvedObject"]["kind"] for event in events if event["reason"] == "LeaseTakenOver"}

        until("both are taken over", lambda: takeovers() == {"Deployment", "HorizontalPodAutoscaler"}, every=2)
        self.note = "the committed sizes stay"

    def waiting_task(self):
        """A task that nobody has approved does not keep a person from taking a workload over."""
        self.begin(gpus=4)
        self.start_pods(3, grace=1)
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "server"}
        changes = [{"name": "slow", "target": target, "spec": {"minReadySeconds": 1}}]
        changes.append({"name": "drop", "target": target | {"name": "other"}, "operation": "Delete"})
        spec = {"agent": "bot", "objective": "Tidy up", "justification": "It is due today", "changes": changes}
        task = patiently(lambda: self.agent.create(make("AgentTask", "tidy", self.name, spec=spec)))
        until("the task waits", lambda: self.status(task).get("phase") == "AwaitingApproval")
        server = make("Deployment", "server", self.name)
        self.expect_steady(time.time() + 50, lambda: self.pods() == 3, "its pods do not run")
        self.person.patch(server, {"spec": {"replicas": 1}})
        until("the grant has room", lambda: self.status(self.grant)["grant"]["gpus"] == 1)
        self.person.patch(server, {"spec": {"replicas": 3}})
        until("it has left the grant", lambda: not self.status(self.grant)["grant"].get("gpus"))
        self.note = "the person has taken it over"

    def resizing(self, name, replicas):
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
        return {"name": "grow", "target": target, "spec": {"replicas": replicas}}

    def unwritten_step(self):
        """A lease whose step never ran has nothing to take back, and its step must not run afterward."""
        raised, late, grown = (self.person.create(self.named("Deployment", name)) for name in "abc")
        tasks = [self.gated(name, self.resizing(name, 3), lease=lease) for name, lease in (("a", "1m"), ("b", "1m"))]
        tasks.append(self.gated("c", self.resizing("c", 3), lease="2m"))
        for server in raised, grown:
            self.person.patch(server, {"spec": {"replicas": 2}})
        self.expect_steady(time.time() + 80, lambda: self.admin.get(raised)["spec"]["replicas"] == 2, "it was lowered")
        for task in tasks[1:]:
            self.load(task)
        until("the late step is refused", lambda: "is over" in self.status(tasks[1])["message"], every=1)
        require(self.admin.get(late)["spec"]["replicas"] == 1, "the step has run after its lease")
        until("it is planned again", lambda: "from 2 to 3" in str(self.status(tasks[2]).get("plan")), every=1)
        self.admit(tasks[2])
        until("the step has run", lambda: self.admin.get(grown)["spec"]["replicas"] == 3)
        until("its lease has ended", lambda: self.admin.get(grown)["spec"]["replicas"] < 3, seconds=240, every=1)
        require(self.admin.get(grown)["spec"]["replicas"] == 2, "the end has removed the person's replica")
        self.note = "the person's replicas have stayed"

    def kept_rollback(self):
        """A rollback leaves what a person or a sync tool has taken over."""
        servers = [self.named("Deployment", name) for name in ("kept", "adopted", "raised", "dropped")]
        self.person.create(servers[2])
        changes = [self.resizing("raised", 2)]
        for server in servers[:2] + servers[3:]:
            name = server["metadata"]["name"]
            changes.append(self.resizing(name, 1) | {"name": name, "spec": server["spec"]})
        check = self.workload("Job", "check", size=1, gpus=0)
        check["spec"]["backoffLimit"] = 0
        self.task = self.request("change", changes=[*changes, self.step(check)], onFailure="Rollback", lease="1h")
        until("the check runs", lambda: self.observer.running(self.name, "check"))
        for server in servers[0], servers[2]:
            self.person.patch(server, {"metadata": {"annotations": {"interlock.dev/keep": "true"}}})
        self.person.named("kustomize-controller").apply(servers[1])
        self.fail_check("")
        until("it has ended", lambda: self.status(self.task)["phase"] in ("RolledBack", "Failed"), every=1)
        items = self.admin.send("GET", self.admin.collection("Deployment", self.name))["items"]
        sizes = {item["metadata"]["name"]: item["spec"]["replicas"] for item in items}
        require(sizes == {"other": 1, "kept": 1, "adopted": 1, "raised": 2}, f"the rollback has left {sizes}")
        self.note = "only what nobody took over is gone"

    def earlier_task(self):
        """A task that needed no person starts no GPUs once a grant bounds its agent."""
        task = self.gated("early", self.step(self.named("Job", "early")), lease="20m")
        require(self.status(task)["verdict"]["decision"] == "Allow", "the task has needed a person")
        self.begin(gpus=1)
        until("the grant is revoked", self.revoked_at, every=2)
        self.load(task)
        until("it waits for a person", lambda: self.pods() or self.status(task)["phase"] == "AwaitingApproval", every=1)
        require(not self.pods(), "its Job has started after the revocation")
        self.admit(task)
        until("the approved Job runs", self.pods)
        self.note = "its step has waited for a person"

    def kept_at_once(self):
        """A person keeps a task's Job, perhaps before the grant has counted it."""
        self.begin(gpus=1)
        task = self.request("run", changes=[self.step(self.named("Job", "run"))], deadline="1m", onFailure="Rollback")
        (job,) = until("it exists", lambda: self.admin.send("GET", self.admin.collection("Job", self.name))["items"])
        self.person.patch(job | {"kind": "Job"}, {"metadata": {"annotations": {"interlock.dev/keep": "true"}}})
        until("the grant names it", lambda: self.status(self.grant)["grant"].get("takenOver"), every=1)
        until("the task has failed", lambda: self.status(task)["phase"] in ("Failed", "RolledBack"), 120, every=1)
        require("keeps running" in self.status(task)["message"], self.status(task)["message"])
        self.expect_steady(time.time() + 10, self.pods, "the Job was deleted")
        self.note = "the Job has outlasted its task's deadline"

    def kept_parts(self):
        """A person keeps one autoscaled server of a grant by its Deployment, and another by its autoscaler."""
        self.begin(gpus=4)
        keep = {"metadata": {"annotations": {"interlock.dev/keep": "true"}}}
        settings = self.passes(make("ConfigMap", "app", self.name, data={"a": "1"}))
        first, second = (self.named("Deployment", name) for name in ("first", "second"))
        first["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "app"}}]
        for item in first, self.scaler_of("first", 2), second:
            self.passes(item)
        scaler = self.scaler_of("second", 2)
        kept = scaler | {"metadata": scaler["metadata"] | keep["metadata"]}
        self.refused(lambda: self.agent.create(kept), "interlock.dev/keep")
        scaler = self.passes(scaler)
        until("their pods run", lambda: self.pods() == 2)
        self.refused(lambda: self.agent.patch(scaler, keep), "interlock.dev/keep")
        self.person.patch(first, keep)
        self.person.patch(scaler, keep)
        until("the first is reported", self.takeovers, every=1)
        self.refused(lambda: self.agent.delete(settings), "in use by Deployment first")
        # Like the Job of a JobSet, it stands between its pod and the kept workload.
        code, job = self.passes(make("ConfigMap", "code", self.name, data={"a": "1"})), self.workload("Job", "part", 1)
        job["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "code"}}]
        owner = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "first", "controller": True}
        job["metadata"]["ownerReferences"] = [owner | {"uid": self.admin.get(first)["metadata"]["uid"]}]
        self.admin.create(job)
        until("its pod runs", lambda: self.observer.running(self.name, "part"))
        self.refused(lambda: self.agent.delete(code), "in use by Job part")
        until("the grant is revoked", self.revoked_at, every=2)
        notes = until("both are reported", lambda: len(found := self.takeovers()) == 2 and found, every=1)
        require(all("13.76 USD per hour" in note for note in notes), f"the notices say: {notes}")
        self.expect_steady(time.time() + 10, lambda: self.pods() == 2, "a kept server was stopped")
        self.note = "both servers have stayed, with their ConfigMap"

    def kept_before(self):
        """A leased step must not add replicas that nothing ends, and a task names the end that stops its workload."""
        server = self.person.create(self.named("Deployment", "server"))
        task = self.gated("grow", self.resizing("server", 2), lease="1h")
        self.person.patch(server, {"metadata": {"annotations": {"interlock.dev/keep": "true"}}})
        self.load(task)
        until("it has ended", lambda: self.status(task)["phase"] in ("Succeeded", "Failed"), every=1)
        require(self.admin.get(server)["spec"]["replicas"] == 1, "the step has run without an end")
        spec = self.named("Deployment", "stuck")["spec"]
        spec["template"]["spec"]["containers"][0]["image"] += "-bad"
        task = self.request("stuck", changes=[self.resizing("stuck", 1) | {"spec": spec}], lease="30s")
        until("it has failed", lambda: self.status(task)["phase"] == "Failed", seconds=120, every=1)
        require("its lease ends" in self.status(task)["message"], self.status(task)["message"])
        self.note = "both tasks have said why they failed"

    def kept_workload(self):
        """The annotation counts where the workload already has a lease, and where only its autoscaler has one."""
        keep = {"metadata": {"annotations": {"interlock.dev/keep": "true"}}}
        server, scaled = (self.person.create(self.named("Deployment", name)) for name in ("server", "scaled"))
        target = self.resizing("scaled", 1)["target"]
        spec = {"scaleTargetRef": target, "minReplicas": 1, "maxReplicas": 1}
        scaler = self.person.create(make("HorizontalPodAutoscaler", "scaled", self.name, spec=spec))

        def lease(length, **spec):
            return {"metadata": {"annotations": {"interlock.dev/lease": length}}, "spec": spec}

        self.write(lambda: self.agent.patch(scaler, lease("1m", minReplicas=2, maxReplicas=2)))
        end = time.time() + 75
        self.person.patch(scaled, keep)
        self.write(lambda: self.agent.patch(server, lease("1h", replicas=2)))
        task = self.gated("grow", self.resizing("server", 3))
        self.person.patch(server, keep)
        self.load(task)
        until("it has ended", lambda: self.status(task)["phase"] in ("Succeeded", "Failed"), every=1)
        require(self.admin.get(server)["spec"]["replicas"] == 2, "the step has run without an end")
        self.expect_steady(end, lambda: self.admin.get(scaler)["spec"]["maxReplicas"] == 2, "its lease has ended")
        self.refused(lambda: self.agent.patch(scaler, lease("2h", maxReplicas=3)), "its workload has the annotation")
        self.note = "both have stayed as they were kept"

    def kept_autoscaler(self):
        """A rollback leaves the autoscaler of a workload that a person has kept a moment before."""
        server = self.person.create(self.named("Deployment", "server"))
        scaler = self.person.create(self.scaler_of("server", 1))
        target = {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "name": "server"}
        check = self.workload("Job", "check", size=1, gpus=0)
        check["spec"]["backoffLimit"] = 0
        changes = [{"name": "grow", "target": target, "spec": {"minReplicas": 2, "maxReplicas": 2}}, self.step(check)]
        self.task = self.request("change", changes=changes, onFailure="Rollback", lease="1h")
        until("the check runs", lambda: self.observer.running(self.name, "check"))
        # Interlock reads the autoscaler again when its pods change.
        until("the leased pods run", lambda: self.status(server).get("readyReplicas") == 2)
        self.expect_steady(time.time() + 15, lambda: self.pods() == 2, "a pod has stopped")
        self.person.patch(server, {"metadata": {"annotations": {"interlock.dev/keep": "true"}}})
        self.fail_check("")
        until("it has ended", lambda: self.status(self.task)["phase"] in ("RolledBack", "Failed"), every=1)
        require(self.admin.get(scaler)["spec"]["maxReplicas"] == 2, self.status(self.task)["message"])
        self.note = "the autoscaler has stayed as it was kept"

    def kept_lease(self):
        """A step's autoscaler was priced with the lease of its workload, which a person then keeps."""
        # With an hourly ceiling, the policy would let the kept workload grow like any other service.
        allow = self.onboarding[-1]["spec"]["allow"]
        for entry in allow:
            entry.get("upTo", {}).pop("hourly", None)
        policy = self.admin.patch(make("GuardPolicy", self.policy), {"spec": {"allow": allow}})
        until("the policy is in force", lambda: self.status(policy).get("observedGeneration") == 2)
        server = self.named("Deployment", "server")
        server["metadata"]["annotations"]["interlock.dev/lease"] = "1h"
        self.write(lambda: self.agent.create(server))
        until("its pod runs", self.pods)
        target = {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "name": "server"}
        task = self.gated("grow", {"name": "grow", "target": target, "spec": self.scaler_of("server", 3, 3)["spec"]})
        self.person.patch(server, {"metadata": {"annotations": {"interlock.dev/keep": "true"}}})
        self.load(task)
        self.expect_new_plan(task)

    def expect_new_plan(self, task):
        until("it has gone on", lambda: self.status(task)["phase"] != "Applying", every=1)
        until("it is planned", lambda: self.status(task)["phase"] != "Planning", every=1)
        require(self.status(task)["phase"] == "AwaitingApproval", self.status(task)["message"])
        self.note = "the step has waited for a person"

    def renewed_step(self):
        """A step was priced with the rest of a short lease, which the agent then renews."""
        server = self.named("Deployment", "server")
        server["metadata"]["annotations"]["interlock.dev/lease"] = "10m"
        self.passes(server)
        until("its pod runs", self.pods)
        task = self.gated("grow", self.resizing("server", 4))
        patiently(lambda: self.agent.patch(server, {"metadata": {"annotations": {"interlock.dev/lease": "8h"}}}))
        self.load(task)
        self.expect_new_plan(task)

    def overtaken_step(self):
        """A step was priced with a running lease, and a sync tool adopts the workload just before that step."""
        server = self.named("Deployment", "server")
        server["metadata"]["annotations"]["interlock.dev/lease"] = "1h"
        self.passes(server)
        until("its pod runs", self.pods)
        task = self.gated("grow", self.resizing("server", 4))
        tracking = f"app:apps/Deployment:{self.name}/server"
        server["metadata"]["annotations"] = {"argocd.argoproj.io/tracking-id": tracking}
        run("kubectl", "apply", "--field-manager=argocd-controller", "-f", "-", text=json.dumps(server))
        self.load(task)
        until("it has gone on", lambda: self.status(task)["phase"] != "Applying", every=1)
        require(self.admin.get(server)["spec"]["replicas"] == 1, "the step has run without an end")
        self.note = "the step has not run"

    def later_autoscaler(self):
        self.later_step("HorizontalPodAutoscaler")

    def unleased_rollback(self):
        server = self.person.create(self.named("Deployment", "server", size=2))
        patch = {"metadata": {"annotations": {"interlock.dev/lease": "1h"}}, "spec": {"replicas": 3}}
        self.write(lambda: self.agent.patch(server, patch))
        until("the leased pods run", lambda: self.status(server).get("readyReplicas") == 3)
        self.change(1)
        self.fail_check("was restored without its leased replicas")
        self.expect_size(2)

    def nested_rollback(self):
        """It removes the fields that the task added, and not the objects that contain them."""
        # With ready pods, the return to Recreate would be an outage, which a rollback does not cause.
        server = self.named("Deployment", "server", size=0)
        server["spec"]["strategy"] = {"type": "Recreate"}
        server = self.person.create(server)
        term = {"matchExpressions": [{"key": "fleet", "operator": "Exists"}]}
        affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}}
        pod = {"nodeSelector": {"first-1": "False"}, "affinity": affinity, "terminationGracePeriodSeconds": 1}
        strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1}}
        self.change(0, template={"metadata": {"annotations": {"note": "new"}}, "spec": pod}, strategy=strategy)
        self.fail_check("")
        until("it has ended", lambda: self.status(self.task)["phase"] in ("RolledBack", "Failed"), every=1)
        spec = self.admin.get(server)["spec"]
        require(spec == server["spec"], f"{self.status(self.task)['message']}: {spec}")
        self.note = "the spec is as it was"

    def blue_green(self):
        """The agent may take its own pods out of its own Service, so that is no reason to roll back."""
        self.begin(gpus=2)
        blue, green = (self.workload("Deployment", name, size=1) for name in ("blue", "green"))
        self.passes(blue)
        until("blue is ready", lambda: self.status(blue).get("readyReplicas"))
        spec = {"selector": blue["spec"]["selector"]["matchLabels"], "ports": [{"port": 80}]}
        service = self.passes(make("Service", "model", self.name, spec=spec))
        selector = green["spec"]["selector"]["matchLabels"]
        changes = [
            {"name": "start", "target": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "green"}},
            {"name": "switch", "target": {"apiVersion": "v1", "kind": "Service", "name": "model"}},
        ]
        changes[0]["spec"], changes[1]["spec"] = green["spec"], {"selector": selector}
        task = self.request("switch", changes=changes, onFailure="Rollback")
        until("it has ended", lambda: self.status(task)["phase"] in ("Succeeded", "RolledBack", "Failed"), every=1)
        require(self.admin.get(service)["spec"]["selector"] == selector, self.status(task)["message"])
        self.note = "the Service has switched"

    def exposing_task(self):
        """The API server allocates other node ports for a write than for its dry run."""
        target = {"apiVersion": "v1", "kind": "Service", "name": "model"}
        ports = [{"name": "http", "port": 80}, {"name": "grpc", "port": 81}]

        def change(name, spec, ending, *steps):
            changes = [{"name": name, "target": target, "spec": spec}, *steps]
            task = self.request(name, changes=changes, onFailure="Rollback")
            if steps:
                until("the check runs", lambda: self.observer.running(self.name, "check"))
                self.task = task
                self.fail_check("")
            until("it has ended", lambda: self.status(task)["phase"] in ("Succeeded", "RolledBack", "Failed"), every=1)
            require(self.status(task)["phase"] == ending, self.status(task)["message"])
            return self.admin.get(make("Service", "model", self.name))["spec"]["ports"]

        first = change("create", {"type": "NodePort", "ports": ports[:1]}, "Succeeded")
        check = self.workload("Job", "check", size=1, gpus=0)
        check["spec"]["backoffLimit"] = 0
        restored = change("extend", {"type": "NodePort", "ports": ports}, "RolledBack", self.step(check))
        require(restored == first, f"the rollback has left the ports {restored}")
        self.note = "the Service was created, extended and restored"

    def surging_rollback(self):
        self.begin(gpus=3)
        self.start_pods(2, grace=1)
        self.change(2, template={"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": timestamp()}}})
        until("the grant has room", lambda: self.status(self.grant)["grant"]["gpus"] == 2)
        self.passes(self.named("Job", "next"))
        self.fail_check("does not cover 4 GPUs during a rollout")
        self.revoke(size=3)
