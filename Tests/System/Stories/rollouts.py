"""The room that rollouts need under a limit on GPUs. The team's other workload has one GPU."""

import functools
import json
import time
from contextlib import contextmanager

from api import Failure, make, require, run, until
from team import Team, patiently

RECREATE = {"type": "Recreate", "rollingUpdate": None}


def image(tag):
    return {"template": {"spec": {"containers": [{"name": "main", "image": f"example.com/model:{tag}"}]}}}


class RolloutStory(Team):
    def __init__(self, world, name, plot):
        super().__init__(world, name)
        self.plot, self.note = plot, "the limit held"
        policy = self.onboarding[-1]["spec"]
        policy["bounds"] = {"maxGPUs": 7}
        for entry in policy["allow"]:
            if "upTo" in entry:
                entry["upTo"] = {"gpus": 64}

    def tell(self):
        getattr(self, self.plot.kind.replace("-", "_"))()

    def server(self, name, size, grace=1, kind="Deployment", gpus=1):
        item = self.workload(kind, name, size, gpus)
        item["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = grace
        self.admin.create(item)
        until(f"{name} is ready", lambda: self.status(item).get("readyReplicas") == size)
        return item

    def set_image(self, client, item, tag="2-bad"):
        patiently(lambda: client.patch(item, {"spec": image(tag)}, media="strategic-merge-patch+json"))

    def waits(self, send):
        self.refused(send, "can exceed the limit of 7")

    def two_rollouts(self):
        first, second = self.server("first", 2, grace=35), self.server("second", 2)
        self.set_image(self.agent, first)
        self.waits(lambda: self.agent.patch(second, {"spec": {"replicas": 3}}))
        until("the rollout is stuck", lambda: self.status(first)["replicas"] == 3)
        for item in first, second:
            self.waits(lambda item=item: self.agent.patch(item, {"spec": {"replicas": 3}}))
        self.waits(lambda: self.set_image(self.agent, second))

    def approved_loss(self):
        """A neighbor under the same disruption budget shrinks between an approval and its write."""
        first, second = (self.server(name, 3, gpus=0) for name in ("first", "second"))
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["first", "second"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 4, "selector": selector}))
        patch = {"metadata": {"annotations": {"example.com/commit": "2"}}, "spec": {"replicas": 2}}
        task = self.refused(lambda: self.agent.patch(first, patch), "interlock wait")
        self.admit(make("AgentTask", task, self.name))
        self.admin.patch(second, {"spec": {"replicas": 1}})
        until("the neighbor has shrunk", lambda: self.status(second).get("replicas") == 1)
        self.refused(lambda: self.agent.patch(first, patch), "PodDisruptionBudget")
        self.note = "the budget held"

    def approved_outage(self):
        """Somebody who accepts one ready pod fewer has not accepted that none is left."""
        for name, is_scale in ("deleted", False), ("scaled", True):
            item = self.server(name, 2, kind="StatefulSet", gpus=0)
            spec = {"minAvailable": 2, "selector": item["spec"]["selector"]}
            self.admin.create(make("PodDisruptionBudget", name, self.name, spec=spec))
            send = functools.partial(self.agent.delete, make("Pod", f"{name}-0", self.name))
            if is_scale:
                send = functools.partial(self.agent.patch, item, {"spec": {"replicas": 1}})
            self.admit(make("AgentTask", self.refused(send, "1 ready pod where"), self.name))
            failing = make("Pod", f"{name}-{0 if is_scale else 1}", self.name)
            self.admin.patch(failing, image("2-bad")["template"], media="strategic-merge-patch+json")
            until("one pod is ready", lambda item=item: self.status(item).get("readyReplicas") == 1)
            self.refused(send, "only ready pod" if is_scale else "last ready pod")
        self.note = "the last ready pods stayed"

    def end_beside(self, item, added, disturb, kept, words):
        """The end of a lease keeps so many ready pods until what has happened to the workload is repaired."""
        lasting = item["spec"]["replicas"]
        self.admin.create(item)
        until("it is ready", lambda: self.status(item).get("readyReplicas") == lasting)
        target, more = item, {"replicas": lasting + added}
        if self.plot.kind == "rolling-range":
            target = self.person.create(self.scaler_of("chat", lasting, lasting))
            more = {"minReplicas": lasting + added, "maxReplicas": lasting + added}
        lease = {"annotations": {"interlock.dev/lease": "60s"}}
        self.write(lambda: self.agent.patch(target, {"metadata": lease, "spec": more}))
        until("the added pods are ready", lambda: self.status(item).get("readyReplicas") == lasting + added)
        repair = disturb()

        def is_overdue():
            ready = len(self.ready_pods("chat"))
            require(ready >= kept, f"the end has left {ready} ready pods")
            return any(reason == "LeaseBlocked" and words in text for _, reason, text in self.events())

        until("the end is overdue", is_overdue, 240, every=1)
        repair()
        until("it has ended", lambda: self.admin.get(item)["spec"]["replicas"] == lasting, 180, every=1)
        self.note = "the end has waited for the ready pods"

    def stick(self, item):
        """Returns what finishes the rollout."""
        self.set_image(self.agent, item)

        def repair():
            self.set_image(self.admin, item, 1)
            # A StatefulSet does not replace a pod that has never been ready.
            for pod in self.observer.pods.all(self.name):
                if item["kind"] == "StatefulSet" and pod["spec"]["containers"][0]["image"].endswith("-bad"):
                    self.admin.delete(make("Pod", pod["metadata"]["name"], self.name))

        return repair

    def rolling_ordinal(self):
        item = self.workload("StatefulSet", "chat", 1, 0)
        self.end_beside(item, 1, lambda: self.stick(item), 1, "its rollout has not finished")

    def rolling_budget(self):
        item = self.workload("Deployment", "chat", 4, 0)
        spec = {"minAvailable": 4, "selector": item["spec"]["selector"]}
        self.admin.create(make("PodDisruptionBudget", "chat", self.name, spec=spec))
        self.end_beside(item, 4, lambda: self.stick(item), 4, "PodDisruptionBudget chat requires 4")

    def rolling_range(self):
        item = self.workload("Deployment", "chat", 1, 0)
        item["spec"]["strategy"] = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
        self.end_beside(item, 2, lambda: self.stick(item), 1, "its rollout has not finished")

    def leased_ranges(self):
        """The leases of two autoscalers end together, and their workloads share a disruption budget."""
        items = [self.server(name, 1, gpus=0) for name in "ab"]
        scalers = [self.person.create(self.scaler_of(name, 1)) for name in "ab"]
        lease = {"annotations": {"interlock.dev/lease": "60s"}}
        more = {"metadata": lease, "spec": {"minReplicas": 3, "maxReplicas": 3}}
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["a", "b"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 3, "selector": selector}))
        for scaler in scalers:
            self.write(functools.partial(self.agent.patch, scaler, more))
        until("all are ready", lambda: all(self.status(item).get("readyReplicas") == 3 for item in items))

        def is_overdue():
            sizes = [self.admin.get(scaler)["spec"]["minReplicas"] for scaler in scalers]
            require(sum(sizes) >= 3, f"the end has left {sizes} replicas")
            return sum(sizes) == 3 and any(reason == "LeaseBlocked" for _, reason, _ in self.events())

        until("one end is overdue", is_overdue, 240, every=1)
        self.note = "the budget held"

    def failed_ordinal(self):
        """With `Parallel`, a StatefulSet removes its last ready pod beside an unready one."""
        item = self.workload("StatefulSet", "chat", 1, 0)
        item["spec"]["podManagementPolicy"] = "Parallel"

        def fail():
            first = make("Pod", "chat-0", self.name)
            self.admin.patch(first, image("2-bad")["template"], media="strategic-merge-patch+json")
            return lambda: self.admin.delete(first)

        self.end_beside(item, 1, fail, 1, "its last ready ones")

    def young_pods(self):
        """A second rollout would remove the only ready pod, because it is not yet available."""
        item = self.workload("Deployment", "chat", size=1, gpus=0)
        item["spec"]["minReadySeconds"] = 590
        self.admin.create(item)
        until("its pod is ready", lambda: self.status(item).get("readyReplicas"))
        self.set_image(self.agent, item)
        self.refused(lambda: self.set_image(self.agent, item, "3-bad"), "can stop its only ready pod")
        self.set_image(self.agent, item, "1")
        self.note = "the ready pod stayed"

    def expect_undo(self, item, patch, *options):
        """A person rolls out a bad revision, and the agent returns without an approval."""
        self.admin.patch(item, patch, media="strategic-merge-patch+json")
        until("the rollout is stuck", lambda: self.status(item)["replicas"] == 2)
        self.kubectl("rollout", "undo", "deployment/chat", *options)
        until("the bad pod is gone", lambda: self.status(item)["replicas"] == 1)
        self.note = "the undo passed"

    def annotated_undo(self):
        """kubectl also restores the annotations of a revision, where CI often records its commit."""
        item = self.server("chat", 1, gpus=0)
        for tag, options in ("2-bad", ["--to-revision=1"]), ("3-bad", []):
            patch = {"metadata": {"annotations": {"example.com/commit": tag}}, "spec": image(tag)}
            self.expect_undo(item, patch, *options)

    def undone_access(self):
        """The working revision has an account that no policy lists, and a label that a Service selects."""
        item = self.workload("Deployment", "chat", size=1, gpus=0)
        item["spec"]["template"]["metadata"] = {"labels": {"role": "chat", "version": "1"}}
        item["spec"]["template"]["spec"]["serviceAccountName"] = "old"
        service = make("Service", "chat", self.name, spec={"selector": {"version": "1"}, "ports": [{"port": 80}]})
        for other in make("ServiceAccount", "old", self.name), service, item:
            self.admin.create(other)
        until("its pod is ready", lambda: self.status(item).get("readyReplicas"))
        spec = image("2-bad")
        spec["template"]["metadata"] = {"labels": {"version": "2"}}
        spec["template"]["spec"]["serviceAccountName"] = "default"
        self.expect_undo(item, {"spec": spec})

    def autoscale(self, most):
        self.admin.create(self.scaler_of("chat", most, least=2))

    def autoscaled_rollout(self, most=6, grace=1):
        item = self.server("chat", 2, grace)
        self.autoscale(most)
        self.waits(lambda: self.set_image(self.agent, item))

    def autoscaled_grace(self):
        self.autoscaled_rollout(most=4, grace=35)

    def paused_surge(self):
        item, single = self.server("chat", 2), self.server("single", 1)
        self.autoscale(4)
        self.set_image(self.agent, item)
        until("the rollout is stuck", lambda: self.status(item)["replicas"] == 3)
        paused = self.admin.patch(item, {"spec": {"paused": True}})["metadata"]["generation"]
        until("it is paused", lambda: self.status(item)["observedGeneration"] == paused)
        self.waits(lambda: self.agent.patch(single, {"spec": {"replicas": 2}}))

    def slow_undo(self):
        """The missing pod starts while those of the failed release terminate, so it needs room beside them."""
        item, single = self.server("chat", 4, grace=35), self.server("single", 1)
        self.set_image(self.admin, item)
        until("the rollout is stuck", lambda: self.status(item).get("updatedReplicas") == 2)
        self.waits(lambda: self.set_image(self.agent, single))
        self.pass_second()
        until("the replaced pod is gone", lambda: self.observer.existing(self.name, "chat") == 5)
        self.waits(lambda: self.set_image(self.agent, item, 1))
        self.admin.delete(single)
        until("there is room", lambda: not self.observer.existing(self.name, "single"))
        self.pass_second()
        self.set_image(self.agent, item, 1)

    def early_growth(self):
        def scale(name, size):
            self.server(name, 3)
            target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
            return {"name": name, "target": target, "spec": {"replicas": size}}

        changes = [scale("chat", 4), scale("search", 2)]
        try:
            self.request("grow-first", changes=changes)
        except Failure as denial:
            require("exceed the limit of 7" in str(denial), str(denial))
        else:
            raise Failure("a task was admitted whose first step cannot run")
        changes[0]["dependsOn"] = ["search"]
        task = self.request("shrink-first", changes=changes)
        until("the task succeeds", lambda: self.status(task)["phase"] == "Succeeded", seconds=180, every=2)

    def full_undo(self):
        item, single = self.server("chat", 4), self.server("single", 1)
        self.set_image(self.admin, item)
        until("the rollout is stuck", lambda: self.status(item).get("updatedReplicas") == 2)
        self.waits(lambda: self.set_image(self.agent, single))
        self.set_image(self.agent, item, 1)

    def undone_set(self):
        """A StatefulSet keeps its failing pod after the agent's own undo."""
        store = self.server("store", 3, kind="StatefulSet", gpus=0)
        self.set_image(self.agent, store)
        until("the rollout is stuck", lambda: "2-bad" in str(self.observer.pods.all(self.name)))
        self.set_image(self.agent, store, 1)
        until("the undo is seen", lambda: self.status(store)["observedGeneration"] == 3)
        until("both are recorded", lambda: self.interlock("history").count("/image") == 2, every=3)
        self.interlock("rollback", "--agent", "bot", "--since", "1h", "--yes", user="admin")
        until("all pods are ready", lambda: self.status(store).get("readyReplicas") == 3, seconds=60)
        self.note = "the rollback replaced the pod"

    def scale_back(self, kind, grace):
        item = self.server("chat", 6, grace, kind)
        self.admin.patch(item, {"spec": {"replicas": 4}})
        until("a pod is terminating", lambda: any(life.deleted for life in self.observer.of(self.name, "chat")))
        return lambda: self.agent.patch(item, {"spec": {"replicas": 6}})

    def returned_set(self):
        patiently(self.scale_back("StatefulSet", grace=60))

    def returned_pods(self):
        patiently(self.scale_back("Deployment", grace=30))

    def slow_return(self):
        self.waits(self.scale_back("Deployment", grace=120))

    def autoscaled_return(self):
        self.autoscale(6)
        self.slow_return()

    def restored_pods(self):
        """An autoscaler takes a scale-down back while the pods are still terminating."""
        item, single = self.server("chat", 4, grace=120), self.server("single", 1)
        self.autoscale(4)
        self.waits(lambda: self.agent.patch(item, {"spec": {"replicas": 2}}))
        patiently(lambda: self.agent.patch(item, {"spec": {"replicas": 3}}))
        for other in single, item:
            self.waits(lambda other=other: self.agent.patch(other, {"spec": {"replicas": 2}}))

    def woken_autoscaler(self):
        item = self.server("chat", 5, grace=120)
        self.autoscale(6)
        self.admin.patch(item, {"spec": {"replicas": 0}})
        until("its pods are terminating", lambda: not self.status(item).get("replicas"))
        self.waits(lambda: self.agent.patch(item, {"spec": {"replicas": 1}}))

    def lent_room(self, size=0):
        """A person uses the room of an autoscaler while that does not need it."""
        item = self.admin.create(self.workload("Deployment", "chat", size))
        self.autoscale(4)
        borrower = self.server("borrower", 6 - size)

        def scale():
            return self.agent.patch(item, {"spec": {"replicas": size + 1}})

        self.refused(scale, "exceed the limit of 7")
        self.admin.patch(borrower, {"spec": {"replicas": 0}})
        until("the room is free", lambda: "borrower" not in str(self.observer.pods.all(self.name)))
        patiently(scale)

    def lent_range(self):
        self.lent_room(size=2)

    def larger_pods(self, kind="Deployment", size=2):
        """The old pod has three GPUs, and stays if the new ones fail."""
        item, spec = self.server("chat", 1, kind=kind, gpus=3), self.workload(kind, "chat", size, 1)["spec"]
        task = self.refused(lambda: self.agent.patch(item, {"spec": spec}), "interlock wait")
        until("it names the limit", lambda: "limit of 7" in str(self.status(make("AgentTask", task, self.name))))

    def larger_ordinals(self):
        self.larger_pods("StatefulSet", size=5)

    def scale_stuck(self, old_gpus):
        item, spec = self.server("chat", 1, gpus=old_gpus), self.workload("Deployment", "chat", 1, 1)["spec"]
        spec["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.admin.patch(item, {"spec": spec})
        until("the rollout is stuck", lambda: self.status(item)["replicas"] == 2)
        return lambda: self.agent.patch(item, {"spec": {"replicas": 2}})

    def larger_revision(self):
        self.waits(self.scale_stuck(old_gpus=3))

    def fail_shrinking(self, kind, size, gpus, **strategy):
        """A person releases a bad image with one GPU for each pod. Returns the workload, with its earlier template."""
        item, spec = self.server("chat", size, kind=kind, gpus=gpus), self.workload(kind, "chat", size, 1)["spec"]
        spec["template"]["spec"]["containers"][0]["image"] += "-bad"
        spec["template"]["spec"]["terminationGracePeriodSeconds"] = 1
        self.admin.patch(item, {"spec": spec | ({"strategy": {"rollingUpdate": strategy}} if strategy else {})})
        new = 2 if strategy.get("maxSurge") and strategy.get("maxUnavailable") else 1

        def is_stuck():
            pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "chat"]
            status = self.status(item)
            is_shown = status.get("updatedReplicas") == new and status["replicas"] == len(pods)
            return is_shown and all(pod["status"]["phase"] == "Running" for pod in pods)

        until("the rollout is stuck", is_stuck)
        return item

    def shrunk_undo(self, kind="Deployment", size=1, gpus=5, **strategy):
        """The pods that still have the earlier size count once in the undo."""
        self.fail_shrinking(kind, size, gpus, **strategy)
        text = self.kubectl("rollout", "undo", f"{kind}/chat")
        require("rolled back" in text, text)

    def shrunk_trio(self):
        self.shrunk_undo(size=3, gpus=2, maxSurge=1, maxUnavailable=1)

    def shrunk_in_place(self):
        self.shrunk_undo(size=3, gpus=2, maxSurge=0, maxUnavailable=1)

    def shrunk_task(self):
        """A task makes the same undo. Another template of that size needs room beside the old pods."""
        item = self.fail_shrinking("Deployment", 1, 5)
        other = json.loads(json.dumps(item["spec"]["template"]).replace("model:1", "model:3"))
        self.waits(lambda: self.agent.patch(item, {"spec": {"template": other}}))
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "chat"}
        containers = {"template": {"spec": {"containers": item["spec"]["template"]["spec"]["containers"]}}}
        task = self.request("undo", changes=[{"name": "chat", "target": target, "spec": containers}])
        until("the task has succeeded", lambda: self.status(task)["phase"] == "Succeeded", 150)

    def shrunk_pair(self):
        self.shrunk_undo(size=2, gpus=2)

    def shrunk_set(self):
        self.shrunk_undo("StatefulSet", 3, 2)

    def fitting_revision(self):
        patiently(self.scale_stuck(old_gpus=2))

    def named_surge(self):
        """The write would wait anyway, and its approver must still read of the limit."""
        item, spec = self.server("chat", 6), image(2)
        spec["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "db"}}]
        task = self.refused(lambda: self.agent.patch(item, {"spec": spec}, media="strategic-merge-patch+json"), "db")
        until("it has a plan", lambda: self.status(make("AgentTask", task, self.name)).get("plan"))
        why = " ".join(self.interlock("why", task, check=False).split())
        require("can exceed the limit of 7" in why, why)

    def taken_room(self):
        """A rollout is approved for another reason, and somebody takes its room before it is sent."""
        item, other, spec = self.server("chat", 2), self.server("search", 1), image(2)
        spec["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "db"}}]
        send = functools.partial(self.agent.patch, item, {"spec": spec}, media="strategic-merge-patch+json")
        self.admit(make("AgentTask", self.refused(send, "db"), self.name))
        self.admin.patch(other, {"spec": {"replicas": 4}})
        until("the room is taken", lambda: self.status(other).get("readyReplicas") == 4)
        self.admit(make("AgentTask", self.refused(send, "can exceed the limit of 7"), self.name))
        patiently(send)

    def larger_surge(self):
        """An approver accepts one GPU above the limit, and somebody takes two more before the rollout is sent."""
        item, other = self.server("chat", 3, grace=35), self.server("search", 1)
        send = functools.partial(self.agent.patch, item, {"spec": image(2)}, media="strategic-merge-patch+json")
        self.await_gpus(5)
        self.admit(make("AgentTask", self.refused(send, "up to 8 GPUs"), self.name))
        self.admin.patch(other, {"spec": {"replicas": 3}})
        self.await_gpus(7)
        self.admit(make("AgentTask", self.refused(send, "up to 10 GPUs"), self.name))
        patiently(send)

    def approve_late(self, send, meanwhile, words):
        """The approver answers a plan that the cluster has outdated, so the write needs another approval."""
        task = make("AgentTask", self.refused(send, "interlock wait"), self.name)
        read = until("it has a plan", lambda: self.status(task).get("plan"))["digest"]
        meanwhile()

        def is_planned_again():
            self.interlock("approve", task["metadata"]["name"], "-m", "go", "--yes", "--digest", read, check=False)
            status = self.status(task)
            require("admission" not in status, f"it was admitted without {words}")
            return words in json.dumps(status) and status["plan"]

        reason = until("it is planned again", is_planned_again, every=1)["previous"][0]["reason"]
        require("does not list" not in reason, reason)
        self.refused(send, words)
        self.admit(task)
        patiently(send)
        self.note = "only the later plan was admitted"

    def unread_surge(self):
        item, other = self.server("chat", 3, grace=35), self.server("search", 1)
        send = functools.partial(self.agent.patch, item, {"spec": image(2)}, media="strategic-merge-patch+json")
        self.await_gpus(5)

        def grow():
            self.admin.patch(other, {"spec": {"replicas": 3}})
            self.await_gpus(7)

        self.approve_late(send, grow, "up to 10 GPUs")

    def breach_budget(self):
        """Returns a write that leaves a shared budget one pod short, and a person's step that takes another one."""
        first, second = (self.server(name, 3, gpus=0) for name in ("first", "second"))
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["first", "second"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 6, "selector": selector}))

        def shrink():
            self.admin.patch(second, {"spec": {"replicas": 2}})
            until("its pod is gone", lambda: len(self.ready_pods("second")) == 2)

        return functools.partial(self.agent.patch, first, {"spec": {"replicas": 2}}), shrink

    def unread_breach(self):
        self.approve_late(*self.breach_budget(), "leaves 4 ready pods")

    def deeper_breach(self):
        send, shrink = self.breach_budget()
        self.admit(make("AgentTask", self.refused(send, "leaves 5 ready pods"), self.name))
        shrink()
        self.admit(make("AgentTask", self.refused(send, "leaves 4 ready pods"), self.name))
        patiently(send)
        self.note = "the deeper breach has needed an approval"

    def defaulted_container(self):
        """A LimitRange gives a second container a GPU, which counts once."""
        defaults = [{"type": "Container", "default": {"nvidia.com/gpu": "1"}}]
        self.admin.create(make("LimitRange", "defaults", self.name, spec={"limits": defaults}))
        item = self.workload("Deployment", "chat", 2)
        item["spec"]["template"]["spec"]["containers"].append({"name": "log", "image": "example.com/log:1"})
        self.admin.create(item)
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)
        self.await_gpus(5)
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 4}}), "9 GPUs")
        patiently(lambda: self.agent.patch(item, {"spec": {"replicas": 3}}))

    def growing_outage(self):
        """Whoever has accepted that no pod is left is not asked again when the budget grows with its workload."""
        item = self.server("chat", 3, gpus=0)
        self.admin.patch(item, {"spec": {"strategy": RECREATE}})
        self.admin.create(self.scaler_of("chat", 6, least=2))
        spec = {"maxUnavailable": 1, "selector": {"matchLabels": {"role": "chat"}}}
        self.admin.create(make("PodDisruptionBudget", "chat", self.name, spec=spec))
        send = functools.partial(self.agent.patch, item, {"spec": image(2)}, media="strategic-merge-patch+json")
        self.admit(make("AgentTask", self.refused(send, "requires 2"), self.name))
        self.admin.patch(item, {"spec": {"replicas": 4}}, "/scale")
        until("it has grown", lambda: self.status(item).get("readyReplicas") == 4)
        patiently(send)
        self.note = "one approval was enough"

    def deleted_schedule(self):
        """The deletion of a CronJob stops its run, whether that has started before the approval or after it."""
        idle, busy = (self.workload("CronJob", name, 1, 0) for name in ("idle", "busy"))
        idle["spec"]["schedule"] = "0 0 29 2 *"
        for item in idle, busy:
            self.person.create(item)
        self.refused(lambda: self.agent.delete(idle), "stops any Job that its schedule starts")
        until("a run has started", lambda: self.status(busy).get("active"))
        self.refused(lambda: self.agent.delete(busy), "stops its running Job busy-")
        self.note = "both requests have named the loss"

    def outdated_job(self):
        """The room that an outdated approval has reserved must not get the same Job denied."""
        job = self.workload("Job", "train", size=4)
        job["spec"]["template"]["spec"]["hostname"] = "trainer"
        job["metadata"]["generateName"] = job["metadata"].pop("name")
        send = functools.partial(self.agent.create, job)
        self.admit(make("AgentTask", self.refused(send, "interlock wait"), self.name))
        rules = [{"name": "jobs", "when": "true", "from": {"users": ["alice"]}}]
        spec = {"match": {"namespaces": [self.name]}, "approvals": rules}
        policy = self.create(make("GuardPolicy", f"{self.name}-rules", spec=spec))
        until("the rule is in force", lambda: self.status(policy).get("observedGeneration"))
        self.admit(make("AgentTask", self.refused(send, "interlock wait"), self.name))
        patiently(send)

    def partitioned_growth(self):
        """Below its partition, a StatefulSet creates pods from the earlier template."""
        item, spec = self.server("chat", 1, kind="StatefulSet", gpus=2), image(1)
        spec["template"]["spec"]["containers"][0]["resources"] = {"limits": {"nvidia.com/gpu": "1"}}
        spec["updateStrategy"] = {"rollingUpdate": {"partition": 3}}
        self.admin.patch(item, {"spec": spec}, media="strategic-merge-patch+json")
        until("it is observed", lambda: self.status(item)["observedGeneration"] == 2)
        self.waits(lambda: self.agent.patch(item, {"spec": {"replicas": 4}}))
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 3}}), "more GPUs than this plan counts")

    def adopted_pods(self):
        """A new workload stops the pods that its predecessor has left, as a change of that one would have."""
        single, several = self.server("db", 1, kind="StatefulSet", gpus=0), self.server("chat", 3, gpus=0)
        spec = {"minAvailable": 2, "selector": {"matchLabels": {"role": "chat"}}}
        self.admin.create(make("PodDisruptionBudget", "chat", self.name, spec=spec))
        run("kubectl", "delete", "statefulset/db", "deployment/chat", "-n", self.name, "--cascade=orphan")
        broken = self.workload("StatefulSet", "db", 1, 0)
        broken["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        self.refused(lambda: self.agent.create(broken), "its only ready pod")
        self.refused(lambda: self.agent.create(several | {"spec": several["spec"] | {"replicas": 1}}), "requires 2")
        self.refused(lambda: self.agent.create(single), "adopts 1 ready pod")
        self.write(lambda: self.agent.create(single))
        until("it has its pod", lambda: self.status(single).get("readyReplicas") == 1)
        self.refused(lambda: self.agent.delete(single), "its only ready pod")

    def adopted_range(self):
        """An autoscaler that was added between the two workloads shrinks the second."""
        item, spec = self.server("chat", 3, gpus=0), {"minAvailable": 2, "selector": {"matchLabels": {"role": "chat"}}}
        self.admin.create(make("PodDisruptionBudget", "chat", self.name, spec=spec))
        run("kubectl", "delete", "deployment/chat", "-n", self.name, "--cascade=orphan")
        self.admin.create(self.scaler_of("chat", 1))
        self.refused(lambda: self.agent.create(item), "requires 2 at the minimum of its autoscaler")

    def late_shortage(self):
        """Pods can become ready before an autoscaler uses its range."""
        item = self.workload("Deployment", "chat", 3, gpus=0)
        item["spec"]["template"]["spec"]["schedulerName"] = "later"
        self.admin.create(item)
        spec = {"minAvailable": 3, "selector": item["spec"]["selector"]}
        self.admin.create(make("PodDisruptionBudget", "chat", self.name, spec=spec))
        until("its pods exist", lambda: self.status(item).get("replicas") == 3)
        for most in 2, 4:
            self.refused(functools.partial(self.agent.create, self.scaler_of("chat", most)), "chat requires 3")
        patiently(lambda: self.agent.create(self.scaler_of("chat", 4, least=3)))
        self.note = "the budget held"

    def unsent_scale(self):
        """An approved write stops no pod until it is sent, and it is then checked again."""
        item = self.admin.create(self.workload("StatefulSet", "chat", 2, gpus=0))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)
        self.world.kubelets.stalled.add((self.name, "chat"))
        patch = {"spec": {"replicas": 1, "ordinals": {"start": 0}}}
        task = self.refused(lambda: self.agent.patch(item, patch), "ordinals")
        self.admit(make("AgentTask", task, self.name))
        patiently(lambda: self.agent.delete(make("Pod", "chat-0", self.name)))
        self.refused(lambda: self.agent.patch(item, patch), "only ready pod")
        self.note = "only the write that stops the last pod has waited"

    def inject_sidecar(self, gpus=1):
        limits = {"nvidia.com/gpu": str(gpus)} if gpus else {}
        sidecar = {"name": "proxy", "image": "example.com/proxy:1", "resources": {"limits": limits}}
        patch = [{"op": "add", "path": "/spec/containers/-", "value": sidecar}]
        self.owned.append(self.world.inject(self.name, {"role": "chat"}, patch))
        probe, path = self.workload("Pod", "chat", gpus=0), f"/api/v1/namespaces/{self.name}/pods?dryRun=All"
        until("the webhook is called", lambda: len(self.admin.send("POST", path, probe)["spec"]["containers"]) == 2)

    def injected_gpus(self, gpus=1):
        """A webhook gives each pod a GPU that its template does not show, so a limit cannot count the new pods."""
        self.inject_sidecar()
        item = self.admin.create(self.workload("Deployment", "chat", 2, gpus))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)
        words = "its pods have more than their template"
        self.refused(lambda: self.agent.create(self.scaler_of("chat", 3, least=2)), words)
        self.refused(lambda: self.set_image(self.agent, item), words)
        task = self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 3}}), words)
        self.admit(make("AgentTask", task, self.name))
        for size in 3, 2:
            patiently(functools.partial(self.agent.patch, item, {"spec": {"replicas": size}}))
        self.note = "only growth has waited"

    def injected_runs(self):
        """The same for a further run of a CronJob, for its schedule, and for a wider Job."""
        self.inject_sidecar()
        item = self.workload("CronJob", "chat", 1)
        item["spec"].update(schedule="0 2 29 2 *", concurrencyPolicy="Allow")
        item["spec"]["jobTemplate"]["spec"]["activeDeadlineSeconds"] = 600
        self.admin.create(item)
        run("kubectl", "create", "job", "first", "--from=cronjob/chat", "-n", self.name)
        until("it runs", lambda: self.ready_pods("chat"))
        words = "its pods have more than their template"
        job = json.loads(self.kubectl("create", "job", "second", "--from=cronjob/chat", "--dry-run=client", "-ojson"))
        self.refused(lambda: self.agent.create(job), words)
        self.refused(lambda: self.agent.patch(item, {"spec": {"schedule": "0 3 29 2 *"}}), words)
        self.refused(lambda: self.agent.patch(make("Job", "first", self.name), {"spec": {"parallelism": 2}}), words)

    def defaulted_sidecar(self):
        """A LimitRange gives a GPU to an injected container that asks for none."""
        limits = [{"type": "Container", "max": {"nvidia.com/gpu": "1"}}]
        self.admin.create(make("LimitRange", "most", self.name, spec={"limits": limits}))
        self.inject_sidecar(gpus=0)
        item = self.server("chat", 2)
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 3}}), "more than their template")

    def hidden_gpus(self):
        self.injected_gpus(gpus=0)

    def moved_ordinals(self):
        """A move repairs the highest ordinal first, and a scale-down would remove that pod just as it becomes ready."""
        item = self.workload("StatefulSet", "chat", 5, gpus=0, fleet="missing")
        item["spec"].update(podManagementPolicy="Parallel", updateStrategy={"rollingUpdate": {"partition": 1}})
        self.world.kubelets.stalled.add((self.name, "chat"))
        self.admin.create(item)
        until("its pods exist", lambda: self.status(item).get("replicas") == 5)
        move = {"spec": {"template": {"spec": {"nodeSelector": {"fleet": "fixed"}}}}}
        patiently(lambda: self.agent.patch(item, move))
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 1}}), "the first pods of its rollout")
        self.note = "the scale-down has waited"

    def lasting_strategy(self):
        """The approver of a task learns that its rollback would stop all pods, and so will not happen."""
        item = self.server("chat", 2, gpus=0)
        self.admin.patch(item, {"spec": {"strategy": RECREATE}})
        spec = image(2) | {"strategy": {"type": "RollingUpdate"}}
        spec["template"]["spec"]["hostNetwork"] = True
        change = {"name": "chat", "target": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "chat"}}
        task = self.submit("roll", changes=[change | {"spec": spec}], onFailure="Rollback")
        until("the task has a plan", lambda: "plan" in self.status(task))
        plan = " ".join(self.interlock("why", "roll", check=False).split())
        require("a rollback would stop all pods of Deployment chat" in plan, f"the approver reads: {plan}")
        self.note = "the plan says so"

    def synced_room(self):
        """Argo CD restores the replicas that an agent removes, so their GPUs stay taken until it has."""
        argo, synced = self.admin.named("argocd-controller"), self.workload("Deployment", "chat", 4)
        argo.apply(synced)
        other = self.server("search", 2)
        self.await_gpus(7)
        patiently(lambda: self.agent.patch(synced, {"spec": {"replicas": 2}}, "/scale"))
        self.await_gpus(5)
        self.waits(lambda: self.agent.patch(other, {"spec": {"replicas": 3}}))
        patiently(lambda: self.agent.patch(synced, {"spec": {"replicas": 4}}))
        self.admin.patch(other, {"spec": {"replicas": 1}})
        until("there is room", lambda: self.observer.existing(self.name, "search") == 1)
        self.await_gpus(6)
        patiently(lambda: self.agent.patch(other, {"spec": {"replicas": 2}}))

    def reserved_name(self):
        """Charts and generators choose names that look like those of an agent's configuration."""
        for name in "grafana-agent", "settings-7b58f9c2d4":
            send = functools.partial(self.agent.create, make("ConfigMap", name, self.name, data={"a": "1"}))
            task = make("AgentTask", self.refused(send, "can pass for an agent's configuration"), self.name)
            until("the task has a plan", lambda task=task: "plan" in self.status(task))
            plan = " ".join(self.interlock("why", task["metadata"]["name"], check=False).split())
            require("can pass for an agent's configuration" in plan, f"the approver reads: {plan}")
            self.admit(task)
            patiently(send)
        self.note = "both were created after an approval"

    def leased_sibling(self):
        """No budget holds the end of an agent's own workload, so its pods cannot stand in for lasting ones."""
        old = self.server("chat", 3, gpus=0)
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["chat", "early", "late"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 3, "selector": selector}))
        early, late = (self.workload("Deployment", name, 1, 0) for name in ("early", "late"))
        lease = {"metadata": {"annotations": {"interlock.dev/lease": "1h"}}}
        shrink = functools.partial(self.agent.patch, old, {"spec": {"replicas": 2}})
        patiently(lambda: self.agent.create(early))
        until("it is ready", lambda: self.ready_pods("early"))
        patiently(lambda: self.agent.patch(early, lease))
        words = "2 ready pods, without those that a lease or a sync removes,"
        self.refused(shrink, words)
        rollout = image("2-bad") | {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}}
        self.refused(lambda: self.agent.patch(old, {"spec": rollout}, media="strategic-merge-patch+json"), words)
        patiently(lambda: self.agent.create(late))
        until("it is ready", lambda: self.ready_pods("late"))
        patiently(shrink)
        self.refused(lambda: self.agent.patch(late, lease), "when its lease ends")
        self.note = "both orders have waited"

    def leased_backend(self):
        """The same for the Service of a person, whose backends are both the agent's."""
        lasting, leased = (self.workload("Deployment", name, 1, 0) for name in ("lasting", "leased"))
        lease = {"interlock.dev/lease": "1h"}
        leased["metadata"]["annotations"] |= lease
        self.person.create(make("Service", "x", self.name, spec={"selector": {"app": "x"}, "ports": [{"port": 80}]}))
        self.world.kubelets.stalled.add((self.name, "lasting"))
        for item in lasting, leased:
            item["spec"]["template"]["metadata"] = {"labels": item["metadata"]["labels"] | {"app": "x"}}
            self.write(functools.partial(self.agent.create, item))
        self.world.kubelets.stalled.remove((self.name, "lasting"))
        until("both are ready", lambda: self.ready_pods("lasting") and self.ready_pods("leased"))
        words = "can leave Service x without a ready pod"
        self.refused(lambda: self.agent.delete(lasting), words)
        self.refused(lambda: self.agent.patch(lasting, {"metadata": {"annotations": lease}}), words)
        patiently(lambda: self.agent.delete(leased))
        self.note = "the lasting backend stayed"

    def synced_sibling(self):
        """The same for the replicas that Argo CD will take back."""
        synced = self.admin.named("argocd-controller").apply(self.workload("Deployment", "chat", 2, 0))
        other = self.server("search", 2, gpus=0)
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["chat", "search"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 4, "selector": selector}))
        patiently(lambda: self.agent.patch(synced, {"spec": {"replicas": 3}}))
        until("it has grown", lambda: len(self.ready_pods("chat")) == 3)
        self.refused(lambda: self.agent.patch(other, {"spec": {"replicas": 1}}), "a lease or a sync removes")
        patiently(lambda: self.agent.patch(synced, {"spec": {"replicas": 2}}))
        self.note = "the budget held"

    def synced_spare(self):
        """Nor can such a replica stand in for a pod of its own workload."""
        argo = self.admin.named("argocd-controller")
        chat, store = self.workload("Deployment", "chat", 1, 0), self.workload("StatefulSet", "store", 1, 0)
        chat["spec"]["strategy"] = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
        store["spec"]["podManagementPolicy"] = "Parallel"
        for item in chat, store:
            argo.apply(item)
            patiently(functools.partial(self.agent.patch, item, {"spec": {"replicas": 2}}))
            until("it has grown", lambda item=item: self.status(item).get("readyReplicas") == 2)
        words = "when a sync tool reverts it"
        self.refused(lambda: self.set_image(self.agent, chat), words)
        self.refused(lambda: self.agent.delete(make("Pod", "store-0", self.name)), words)
        patiently(lambda: self.agent.delete(make("Pod", "store-1", self.name)))
        self.note = "the last ready pods stayed"

    def synced_image(self):
        """Argo CD reverts an image with a rollout of its own, which needs room."""
        synced = self.admin.named("argocd-controller").apply(self.workload("Deployment", "chat", 2))
        other = self.server("search", 2)
        self.await_gpus(5)
        self.set_image(self.agent, synced, 2)

        def images():
            pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "chat"]
            return [pod["spec"]["containers"][0]["image"] for pod in pods]

        until("the old pods are gone", lambda: images() == ["example.com/model:2"] * 2)
        self.pass_second()
        self.waits(lambda: self.agent.patch(other, {"spec": {"replicas": 4}}))
        self.set_image(self.agent, synced, 3)

    def synced_strategy(self):
        """Argo CD reverts an image with the strategy in Git, and not with the gentler one of the agent."""
        item = self.workload("Deployment", "chat", 2, 0)
        item["spec"]["strategy"] = {"type": "Recreate"}
        plain = self.workload("Deployment", "search", 4, 0)
        plain["spec"]["strategy"] = {"rollingUpdate": {"maxUnavailable": 1}}
        gentle = {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 0}}}
        for each in item, plain:
            self.admin.named("argocd-controller").apply(each)
            until("it is ready", lambda each=each: self.status(each).get("readyReplicas") == each["spec"]["replicas"])
        words, media = "before a new one is ready when a sync tool reverts it", "strategic-merge-patch+json"
        self.refused(lambda: self.agent.patch(item, {"spec": gentle | image(2)}, media=media), words)
        for each in item, plain:
            patiently(functools.partial(self.agent.patch, each, {"spec": gentle}))
        self.refused(lambda: self.set_image(self.agent, item, 2), words)
        self.set_image(self.agent, plain, 2)
        self.note = "only the image whose reversal stops all pods has waited"

    def synced_both(self):
        """It reverts the image and the replicas together, so its rollout has the size in Git."""
        synced = self.admin.named("argocd-controller").apply(self.workload("Deployment", "chat", 4))
        self.server("search", 2)
        self.await_gpus(7)
        patiently(lambda: self.agent.patch(synced, {"spec": {"replicas": 2}}))
        until("it has shrunk", lambda: self.observer.existing(self.name, "chat") == 2)
        self.await_gpus(5)
        self.waits(lambda: self.set_image(self.agent, synced, 2))

    def reverted_later(self, name, size, gpus=0, kind="Deployment"):
        """A workload with an image that Argo CD will revert. Git has neither its replicas nor its strategy."""
        item = self.workload(kind, name, size, gpus)
        del item["spec"]["replicas"]
        item["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 1
        self.admin.named("argocd-controller").apply(item)
        self.person.patch(item, {"spec": {"replicas": size}})
        until(f"{name} is ready", lambda: self.status(item).get("readyReplicas") == size)
        self.set_image(self.agent, item, 2)
        self.await_new_pods(name, size, "model:2")
        return item

    def await_new_pods(self, name, size, mark):
        def is_replaced():
            pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == name]
            return len(pods) == len(self.ready_pods(name)) == size and all(mark in str(pod["spec"]) for pod in pods)

        until(f"the pods of {name} are replaced", is_replaced)

    def synced_rollout(self):
        """Later writes decide how many pods the reversal of an image stops and starts."""
        store, search = self.reverted_later("store", 2, kind="StatefulSet"), self.reverted_later("search", 2)
        chat = self.reverted_later("chat", 2, gpus=1)
        words = "before a new one is ready when a sync tool restores its earlier pod template"
        self.refused(lambda: self.agent.patch(store, {"spec": {"replicas": 1}}), f"its only ready pod {words}")
        for spec in {"strategy": RECREATE}, {"strategy": RECREATE, "paused": True}:
            self.refused(functools.partial(self.agent.patch, search, {"spec": spec}), words)
        self.waits(lambda: self.agent.patch(chat, {"spec": {"replicas": 6}}))
        for item, size in (store, 3), (search, 1), (chat, 3):
            patiently(functools.partial(self.agent.patch, item, {"spec": {"replicas": size}}))

    def synced_store(self, **spec):
        item = self.workload("StatefulSet", "store", 1, 0)
        item["spec"] |= spec
        item["metadata"]["annotations"]["configmap.reloader.stakater.com/reload"] = "settings"
        self.admin.named("argocd-controller").apply(item)
        until("it is ready", lambda: self.status(item).get("readyReplicas"))
        return item

    def synced_at_once(self):
        """A replica that a sync takes back covers no restart, whether it comes with the write or before it."""
        settings = make("ConfigMap", "settings", self.name, data={"a": "1"})
        self.admin.named("argocd-controller").apply(settings)
        item, words = self.synced_store(), "when a sync tool reverts it"
        both = {"spec": image(2) | {"replicas": 2}}
        self.refused(lambda: self.agent.patch(item, both, media="strategic-merge-patch+json"), words)
        patiently(lambda: self.agent.patch(item, {"spec": {"replicas": 2}}))
        until("it has grown", lambda: self.status(item).get("readyReplicas") == 2)
        self.refused(lambda: self.agent.patch(settings, {"data": {"a": "2"}}), words)
        self.note = "the last ready pod stayed"

    def synced_release(self):
        """The strategy in Git starts the rollout that the agent's has held back."""
        item = self.synced_store(updateStrategy={"type": "RollingUpdate"})
        held = {"updateStrategy": {"type": "OnDelete", "rollingUpdate": None}}
        patiently(lambda: self.agent.patch(item, {"spec": held}))
        restart = {"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "2027-01-01T00:00:00Z"}}}
        self.refused(lambda: self.agent.patch(item, {"spec": {"template": restart}}), "when a sync tool reverts it")
        self.note = "the last ready pod stayed"

    def synced_neighbor(self):
        """The reversal of an image takes a pod from the budget that its workload shares."""
        self.reverted_later("store", 2, kind="StatefulSet")
        written, other = time.time(), self.server("search", 3, gpus=0)
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["store", "search"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 3, "selector": selector}))
        until("the write of the image is no longer recent", lambda: time.time() > written + 31)
        self.refused(lambda: self.agent.patch(other, {"spec": {"replicas": 1}}), "a lease or a sync removes")
        patiently(lambda: self.agent.patch(other, {"spec": {"replicas": 2}}))
        self.note = "the budget held"

    def synced_pod_size(self):
        """The sync gives each added replica the GPUs that Git has for a pod."""
        item = self.workload("Deployment", "chat", 1, 3)
        del item["spec"]["replicas"]
        item["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 1
        self.admin.named("argocd-controller").apply(item)
        until("it is ready", lambda: self.status(item).get("readyReplicas"))
        smaller = image(2)
        gpus = {"nvidia.com/gpu": "1"}
        smaller["template"]["spec"]["containers"][0]["resources"] = {"limits": gpus}
        self.write(lambda: self.agent.patch(item, {"spec": smaller}, media="strategic-merge-patch+json"))
        self.await_new_pods("chat", 1, "model:2")
        self.await_gpus(2)
        self.waits(lambda: self.agent.patch(item, {"spec": {"replicas": 3}}))

    def synced_range(self):
        """Each sync overrides a new autoscaler, so that frees no room."""
        self.admin.named("argocd-controller").apply(self.workload("Deployment", "chat", 4))
        other = self.server("search", 2)
        self.await_gpus(7)
        patiently(lambda: self.agent.create(self.scaler_of("chat", 2)))
        self.await_gpus(5)
        self.waits(lambda: self.agent.patch(other, {"spec": {"replicas": 4}}))

    def synced_volumes(self):
        """A sync deletes the volumes of the replicas that it takes back."""
        item = self.workload("StatefulSet", "db", 1, 0)
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        item["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
        item["spec"]["persistentVolumeClaimRetentionPolicy"] = {"whenScaled": "Delete"}
        self.admin.named("argocd-controller").apply(item)
        words = "can delete the volume data-db-1 when a sync tool reverts it"
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 2}}), words)
        scaler = self.scaler_of("db", 2, 2)
        scaler["spec"]["scaleTargetRef"]["kind"] = "StatefulSet"
        self.refused(lambda: self.agent.create(scaler), words)
        self.note = "the increases have waited"

    def synced_settings(self):
        """A reloader restarts its workload again when the values in Git return."""
        argo, item = self.admin.named("argocd-controller"), self.workload("Deployment", "chat", 2)
        item["metadata"]["annotations"]["configmap.reloader.stakater.com/reload"] = "settings"
        settings = argo.apply(make("ConfigMap", "settings", self.name, data={"level": "1"}))
        argo.apply(item)
        other = self.server("search", 2)
        self.await_gpus(5)
        patiently(lambda: self.agent.patch(settings, {"data": {"level": "2"}}))
        self.set_image(self.admin.named("Reloader"), item, "reloaded")
        self.await_new_pods("chat", 2, "reloaded")
        self.await_gpus(5)
        self.waits(lambda: self.agent.patch(other, {"spec": {"replicas": 4}}))

    def queued_job(self, size, grace=60):
        self.world.kueue.add_default_queue(self.name)
        job = self.workload("Job", "train", size)
        job["metadata"]["labels"]["kueue.x-k8s.io/queue-name"] = "default"
        job["spec"] |= {"suspend": True, "activeDeadlineSeconds": 600}
        job["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = grace
        self.write(lambda: self.agent.create(job))
        until("it runs", lambda: self.status(job).get("ready") == size)
        return job

    def room_of_resumption(self):
        """The pods that Kueue is about to start count before they exist, and at each further suspension."""
        other, job = self.server("search", 1), self.queued_job(2)
        suspend = functools.partial(self.agent.patch, job, {"spec": {"suspend": True}})
        with self.undisturbed(), self.world.kueue.delayed(self.name):
            patiently(suspend)
            self.refused(lambda: self.agent.patch(other, {"spec": {"replicas": 4}}), "exceed the limit of 7")
        until("it runs again", lambda: self.observer.existing(self.name, "train") == 4)
        self.admin.patch(other, {"spec": {"replicas": 4}})
        self.await_gpus(9)
        until("its status shows that", lambda: self.status(job).get("ready") == 2)
        self.waits(suspend)

    def shorter_lease(self):
        """An earlier end stops the pods that a budget has come to need, as a deletion does."""
        item = self.workload("Deployment", "chat", 2, 0)
        item["metadata"]["annotations"]["interlock.dev/lease"] = "8h"
        patiently(lambda: self.agent.create(item))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)
        spec = {"minAvailable": 2, "selector": item["spec"]["selector"]}
        self.admin.create(make("PodDisruptionBudget", "chat", self.name, spec=spec))

        def lease(length, target=item):
            return lambda: self.agent.patch(target, {"metadata": {"annotations": {"interlock.dev/lease": length}}})

        self.refused(lease("1m"), "Shorten the lease of Deployment chat; this leaves 0 ready pods")
        patiently(lease("9h"))
        job = self.workload("Job", "train", 1, 0)
        job["spec"]["activeDeadlineSeconds"] = 3600
        patiently(lambda: self.agent.create(job))
        until("it runs", lambda: self.status(job).get("ready"))
        spec = {"minAvailable": 1, "selector": {"matchLabels": {"role": "train"}}}
        self.admin.create(make("PodDisruptionBudget", "train", self.name, spec=spec))
        self.refused(lease("1m", job), "PodDisruptionBudget train requires 1 when its lease ends")
        self.note = "only the earlier end has waited"

    def leased_by_task(self, name, is_needed):
        item = self.workload("Deployment", name, 2, 0)
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
        task = self.request(name, changes=[{"name": name, "target": target, "spec": item["spec"]}], lease="8h")
        until("the task has succeeded", lambda: self.status(task).get("phase") == "Succeeded")
        until("its pods are ready", lambda: len(self.ready_pods(name)) == 2)
        if is_needed:
            spec = {"minAvailable": 2, "selector": item["spec"]["selector"]}
            self.admin.create(make("PodDisruptionBudget", name, self.name, spec=spec))
        return task

    def shorter_task(self):
        """The same if a task asks for the earlier end."""
        task = self.leased_by_task("chat", is_needed=True)
        patiently(lambda: self.agent.patch(task, {"spec": {"lease": "1m"}}))
        status = until("it is planned", lambda: (found := self.status(task))["observedGeneration"] == 2 and found)
        require(status["phase"] == "AwaitingApproval", f"the shorter lease has passed: {status['message']}")
        require("PodDisruptionBudget chat requires 2 when its lease ends" in str(status["plan"]), str(status["plan"]))
        self.note = "the earlier end has waited"

    def deleted_task(self):
        """An agent that removes its finished tasks ends only the workloads that nobody else needs."""
        for task in self.leased_by_task("needed", is_needed=True), self.leased_by_task("spare", is_needed=False):
            patiently(functools.partial(self.agent.delete, task))
        until("the spare workload has ended", lambda: not self.ready_pods("spare"), 180)
        require(not any(life.deleted for life in self.observer.of(self.name, "needed")), "the budget was broken")
        require("it runs until its lease ends" in str(self.events()), "no event says why it still runs")
        self.note = "the budget held"

    def leased_pair(self):
        """Two leased workloads under one budget cannot each end early by counting on the other."""
        first, second = (self.leased_by_task(name, is_needed=False) for name in ("first", "second"))
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["first", "second"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 2, "selector": selector}))
        shorter = {"metadata": {"annotations": {"interlock.dev/lease": "1m"}}}
        self.refused(lambda: self.agent.patch(make("Deployment", "first", self.name), shorter), "when its lease ends")
        for task in first, second:
            patiently(functools.partial(self.agent.delete, task))

        def is_kept():
            ledger = json.loads(run("kubectl", "get", "spendledgers", "-A", "-o", "json"))["items"]
            leases = [lease for item in ledger for lease in item.get("status", {}).get("leases", [])]
            return [lease.get("endsWithTask") for lease in leases if lease["namespace"] == self.name] == [None, None]

        until("both keep their own end", is_kept, every=2)
        require(len(self.ready_pods("first") | self.ready_pods("second")) == 4, "a workload has ended early")
        self.note = "the budget held"

    def sooner_end(self):
        """A leased workload can count on another one only if that does not end long before it."""
        items = [self.workload("Deployment", name, 2, 0) for name in ("long", "short")]
        for item, length in zip(items, ("8h", "1h"), strict=True):
            item["metadata"]["annotations"]["interlock.dev/lease"] = length
            patiently(functools.partial(self.agent.create, item))
        until("both are ready", lambda: len(self.ready_pods("long") | self.ready_pods("short")) == 4)
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["long", "short"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 2, "selector": selector}))
        self.refused(lambda: self.agent.delete(items[0]), "without those that a lease or a sync removes")
        patiently(lambda: self.agent.patch(items[1], {"spec": {"replicas": 1}}))
        self.note = "the budget held"

    def piled_suspensions(self):
        """Pods with the default grace period are gone soon, but each suspension would add more of them."""
        job = self.queued_job(3, grace=30)
        suspend = functools.partial(self.agent.patch, job, {"spec": {"suspend": True}})
        with self.undisturbed():
            with self.world.kueue.delayed(self.name):
                patiently(suspend)
                until("its pods stop", lambda: self.status(job).get("terminating"))
            until("it runs again", lambda: self.status(job).get("active") == 3)
            self.waits(suspend)

    def resumed_in_queue(self):
        """Kueue resumes a suspended Job at once, while its earlier pods are still terminating."""
        job = self.queued_job(5)
        self.waits(lambda: self.agent.patch(job, {"spec": {"suspend": True}}))
        patiently(lambda: self.agent.delete(job, propagationPolicy="Background"))

    def late_stop(self):
        """An approval to stop a workload or a Service without a ready pod ends when its pods become ready."""
        self.world.kubelets.stalled.add((self.name, "chat"))
        item = self.admin.create(self.workload("Deployment", "chat", 2, gpus=0))
        until("its pods exist", lambda: self.status(item).get("replicas") == 2)
        stops = lambda: self.agent.patch(item, {"spec": {"replicas": 0}}), lambda: self.agent.delete(item)
        spec = {"selector": {"role": "chat"}, "ports": [{"port": 80}]}
        service = self.person.create(make("Service", "chat", self.name, spec=spec))
        cut = functools.partial(self.agent.delete, service)
        for stop in *stops, cut:
            self.admit(make("AgentTask", self.refused(stop, "requires approval"), self.name))
        self.world.kubelets.stalled.remove((self.name, "chat"))
        until("they are ready", lambda: self.status(item).get("readyReplicas") == 2)
        self.refused(cut, "takes 2 ready pods out of the Service")
        self.person.delete(service)
        for stop in stops:
            self.refused(stop, "stops its 2 ready pods")
        self.note = "the approver is asked about the outage"

    def lowest_ordinal(self):
        """An autoscaler removes the highest ordinals of a parallel StatefulSet, even if only they are ready."""
        item, scaler = self.workload("StatefulSet", "chat", 3, gpus=0), self.scaler_of("chat", 3)
        item["spec"]["podManagementPolicy"] = "Parallel"
        scaler["spec"]["scaleTargetRef"]["kind"] = "StatefulSet"
        for each in item, scaler:
            self.admin.create(each)
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 3)
        self.refused(lambda: self.agent.delete(make("Pod", "chat-0", self.name)), "at the minimum of its autoscaler")
        patiently(lambda: self.agent.delete(make("Pod", "chat-1", self.name)))
        self.note = "only the pod that the autoscaler keeps has waited"

    def pending_surge(self):
        """Pods that wait for a node start beside their replacements when it comes."""
        item = self.workload("Deployment", "chat", 5)
        item["spec"]["template"]["spec"]["schedulerName"] = "later"
        self.admin.create(item)
        until("its pods exist", lambda: self.status(item).get("replicas") == 5)
        self.waits(lambda: self.set_image(self.agent, item))
        move = {"spec": {"template": {"spec": {"nodeSelector": {"first-3": "True"}}}}}
        self.waits(lambda: self.agent.patch(item, move))
        # Without a ready pod, nothing is lost by stopping the old pods first.
        move["spec"]["strategy"] = {"type": "Recreate", "rollingUpdate": None}
        patiently(lambda: self.agent.patch(item, move))

    def unborn_surge(self):
        """The pods that a quota holds back start beside their replacements when it is raised."""
        quota = self.admin.create(make("ResourceQuota", "none", self.name, spec={"hard": {"pods": "0"}}))
        until("the quota counts", lambda: self.status(quota))
        first, second = (self.admin.create(self.workload("Deployment", name, 2)) for name in ("first", "second"))
        self.await_gpus(5)
        self.set_image(self.agent, first)
        self.waits(lambda: self.set_image(self.agent, second))
        until("the rollout has begun", lambda: self.status(first).get("unavailableReplicas") == 3)
        self.waits(lambda: self.agent.patch(second, {"spec": {"replicas": 3}}))

    def labelled_pods(self):
        """A budget can select a label that pods get at run time, and that no template has."""
        item = self.server("db", 3, gpus=0)
        for pod in [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "db"][:2]:
            self.admin.patch(make("Pod", pod["metadata"]["name"], self.name), {"metadata": {"labels": {"lead": "1"}}})
        spec = {"minAvailable": 2, "selector": {"matchLabels": {"lead": "1"}}}
        self.admin.create(make("PodDisruptionBudget", "lead", self.name, spec=spec))
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 1}}), "lead requires 2")
        self.refused(lambda: self.set_image(self.agent, item, "2"), "lead requires 2")
        patiently(lambda: self.agent.patch(item, {"spec": {"replicas": 4}}))
        self.note = "the budget held"

    def fail_after(self, item, spec, meanwhile):
        """A task changes the item, and then its Job fails. Returns the task's last status."""
        name = item["metadata"]["name"]
        job = self.workload("Job", f"{name}-check", 1, 0)["spec"] | {"backoffLimit": 0, "activeDeadlineSeconds": 600}
        target = {"apiVersion": item["apiVersion"], "kind": item["kind"], "name": name}
        check = {"apiVersion": "batch/v1", "kind": "Job", "name": f"{name}-check"}
        changes = [
            {"name": "change", "target": target} | (spec if "data" in spec else {"spec": spec}),
            {"name": "check", "operation": "Run", "target": check, "spec": job},
        ]
        task = self.request(name, changes=changes, onFailure="Rollback")
        until("the check runs", lambda: self.observer.running(self.name, f"{name}-check"))
        meanwhile()
        pods = self.observer.pods.all(self.name)
        self.world.kubelets.finish(next(p for p in pods if p["metadata"]["labels"]["role"] == f"{name}-check"), code=1)
        until("the task has ended", lambda: self.status(task)["phase"] in ("Failed", "RolledBack"), every=1)
        return self.status(task)

    def harmful_rollback(self):
        """The rollback of a task is a write like any other, and nobody has approved it."""
        store = self.server("store", 1, kind="StatefulSet", gpus=0)
        spec = {"minAvailable": 2, "selector": store["spec"]["selector"]}
        budget = make("PodDisruptionBudget", "store", self.name, spec=spec)
        status = self.fail_after(store, {"replicas": 3}, lambda: self.admin.create(budget))
        require("its rollback leaves 1 ready pod" in status["message"], status["message"])
        broken = self.workload("Deployment", "chat", gpus=0)
        broken["spec"]["strategy"] = {"type": "Recreate"}
        broken["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        status = self.fail_after(self.admin.create(broken), image(2), lambda: None)
        require("its rollback stops its 2 ready pods" in status["message"], status["message"])
        self.note = "the ready pods stayed"

    def reloading_rollback(self):
        """The approver has accepted the restart of one workload, and the rollback would restart another one too."""

        def serve(name):
            server = self.workload("Deployment", name, 1, 0)
            server["metadata"]["annotations"]["configmap.reloader.stakater.com/reload"] = "app"
            server["spec"]["strategy"] = {"type": "Recreate"}
            self.admin.create(server)
            until(f"{name} is ready", lambda: self.status(server).get("readyReplicas"))

        settings = self.admin.create(make("ConfigMap", "app", self.name, data={"a": "1"}))
        serve("first")
        status = self.fail_after(settings, {"data": {"a": "2"}}, lambda: serve("second"))
        require(status["phase"] == "Failed" and "Deployment second" in status["message"], status["message"])
        self.note = "the second workload was not restarted"

    @contextmanager
    def pending_reload(self, item):
        settings = self.admin.create(make("ConfigMap", "app", self.name, data={"a": "1"}))
        self.admin.patch(item, {"metadata": {"annotations": {"configmap.reloader.stakater.com/reload": "app"}}})
        until("its status is current", lambda: self.status(item)["observedGeneration"] == 2)
        with self.undisturbed():
            self.agent.patch(settings, {"data": {"a": "2"}})
            yield

    def widened_reload(self):
        """Until the reloader has restarted the workload, its added pods will be replaced too."""
        item = self.server("chat", 2, grace=35)
        with self.pending_reload(item):
            self.waits(lambda: self.agent.patch(item, {"spec": {"replicas": 4}}))
            self.waits(lambda: self.agent.create(self.scaler_of("chat", 5, least=5)))
            self.agent.patch(item, {"spec": {"replicas": 3}})
            self.waits(lambda: self.agent.patch(item, {"spec": {"replicas": 4}}))

    def loosened_reload(self):
        """The strategy changes before a reloader has restarted the workload for a new value of its ConfigMap."""
        item = self.server("chat", 2, gpus=0)
        with self.pending_reload(item):
            self.refused(lambda: self.agent.patch(item, {"spec": {"strategy": RECREATE}}), "its 2 ready pods")
        self.note = "the strategy has waited"

    def unfinished_recreate(self):
        """With a rolling update, the new pods would start beside those that are still terminating."""
        item = self.server("chat", 6, grace=90)
        with self.undisturbed():
            self.admin.patch(item, {"spec": image(2) | {"strategy": RECREATE}}, media="strategic-merge-patch+json")
            until("its pods are terminating", lambda: not self.status(item).get("replicas"))
            self.waits(lambda: self.agent.patch(item, {"spec": {"strategy": {"type": "RollingUpdate"}}}))

    def restored_strategy(self):
        """The API server adds settings to a rolling update, which must go with it."""
        item = self.server("chat", 2, gpus=0)
        self.admin.patch(item, {"spec": {"strategy": {"type": "Recreate", "rollingUpdate": None}}})
        status = self.fail_after(item, {"strategy": {"type": "RollingUpdate"}}, lambda: None)
        require(status["phase"] == "RolledBack", status["message"])
        self.note = "the strategy is back"

    def exact_room(self):
        """The second write arrives while the first one's pods change, as in a Helm upgrade."""
        for item in self.server("chat", 2, grace=20), self.server("single", 1, grace=20):
            self.set_image(self.agent, item, 2)

    def exact_deletion(self):
        self.server("chat", 5, grace=35)
        names = (pod["metadata"]["name"] for pod in self.observer.pods.all(self.name))
        pod = make("Pod", next(name for name in names if name.startswith("chat")), self.name)
        patiently(lambda: self.agent.delete(pod))

    def parallel_deletions(self):
        """There is room for the replacement of only one pod that stops slowly."""
        self.server("chat", 5, grace=60)
        self.await_gpus(6)
        pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "chat"]
        refusals = self.refusals_among([functools.partial(self.agent.delete, pod) for pod in pods[:3]])
        require(len(refusals) >= 2 and all("exceed the limit of 7" in text for text in refusals), refusals)

    def shorter_grace(self):
        item = self.server("chat", 3, grace=35)
        spec = image("2-bad")
        spec["template"]["spec"]["terminationGracePeriodSeconds"] = 1
        self.admin.patch(item, {"spec": spec}, media="strategic-merge-patch+json")
        until("the rollout is stuck", lambda: self.status(item)["replicas"] == 4)
        self.waits(lambda: self.agent.create(self.workload("Job", size=1)))

    def expect_step_to_wait(self, item, meanwhile, words):
        """A task changes the item after a slow first step."""
        first = self.server("first", 1, gpus=0)
        self.world.kubelets.stalled.add((self.name, "first"))
        targets = [{"apiVersion": "apps/v1", "kind": i["kind"], "name": i["metadata"]["name"]} for i in (first, item)]
        task = self.request("steps", changes=[{"name": t["name"], "target": t, "spec": image(2)} for t in targets])
        require(self.status(task)["verdict"]["decision"] == "Allow", "the task needed a person from the start")
        until("the first step has begun", lambda: self.status(first)["replicas"] == 2)
        meanwhile()
        self.world.kubelets.stalled.discard((self.name, "first"))
        until("the second step waits", lambda: words in str(self.status(task)), every=2)
        require("model:2" not in str(self.admin.get(item)["spec"]), "the second step was written")

    def later_loss(self):
        store = self.server("store", 2, kind="StatefulSet", gpus=0)
        self.expect_step_to_wait(store, lambda: self.admin.patch(store, {"spec": {"replicas": 1}}), "only ready pod")

    def later_surge(self):
        chat, search = self.server("chat", 2), self.server("search", 2)
        self.expect_step_to_wait(chat, lambda: self.set_image(self.admin, search), "can exceed the limit of 7")

    def shared_minimum(self):
        self.server("chat", 3, gpus=0)
        search = self.server("search", 2, gpus=0)
        self.autoscale(3)
        selector = {"matchExpressions": [{"key": "role", "operator": "In", "values": ["chat", "search"]}]}
        self.admin.create(make("PodDisruptionBudget", "all", self.name, spec={"minAvailable": 4, "selector": selector}))
        self.refused(lambda: self.agent.patch(search, {"spec": {"replicas": 1}}), "requires 4")
