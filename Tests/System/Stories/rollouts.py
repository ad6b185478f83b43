"""The room that rollouts need under a limit on GPUs. The team's other workload has one GPU."""

import functools
import json
import time
from concurrent.futures import ThreadPoolExecutor

from api import Failure, make, require, run, seconds, timestamp, until
from machines import node
from team import Team, patiently

RECREATE = {"type": "Recreate", "rollingUpdate": None}
STRATEGIC = "strategic-merge-patch+json"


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

    def young_pods(self):
        """A second rollout would remove the only ready pod, because it is not yet available."""
        item = self.workload("Deployment", "chat", size=1, gpus=0)
        item["spec"]["minReadySeconds"] = 590
        self.admin.create(item)
        until("its pod is ready", lambda: self.status(item).get("readyReplicas"))
        self.set_image(self.agent, item)
        self.refused(lambda: self.set_image(self.agent, item, "3-bad"), "stops its only ready pod")
        self.set_image(self.agent, item, "1")
        self.note = "the ready pod stayed"

    def expect_undo(self, item, patch, *options):
        """A person rolls out a bad revision, and the agent returns without an approval."""
        self.admin.patch(item, patch, media="strategic-merge-patch+json")
        until("the rollout is stuck", lambda: self.status(item)["replicas"] == 2)
        with self.world.uptime:
            identity = ["-n", self.name, "--as", self.name, "--as-group", "ai-agents"]
            # kubectl does not repeat a write that a new leader refuses.
            patiently(lambda: self.agent.patch(item, {"metadata": {"labels": {"probe": "1"}}}))
            run("kubectl", "rollout", "undo", "deployment/chat", *options, *identity)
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
        self.full_undo(grace=35)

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

    def full_undo(self, grace=1):
        item, single = self.server("chat", 4, grace), self.server("single", 1)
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
        self.set_image(self.agent, first)
        self.waits(lambda: self.set_image(self.agent, second))
        until("the rollout has begun", lambda: self.status(first).get("unavailableReplicas") == 3)
        self.waits(lambda: self.agent.patch(second, {"spec": {"replicas": 3}}))

    def prepare_priorities(self):
        """The story gets a node and a priority class with its name, and no GPU limit."""
        self.admin.patch(make("GuardPolicy", self.policy), {"spec": {"bounds": None}})
        self.admin.create(node(self.name, {"fleet": self.name}))
        run("kubectl", "create", "priorityclass", self.name, "--value=1000")

    def ranked_server(self, name, gpus, priority=None, memory="1Gi", **fields):
        item = self.workload("Deployment", name, 1, gpus, fleet=self.name)
        pod = item["spec"]["template"]["spec"]
        pod.update(fields)
        pod["priorityClassName"], pod["containers"][0]["resources"]["limits"]["memory"] = priority, memory
        self.admin.create(item)
        until(f"{name} is ready", lambda: self.status(item).get("readyReplicas"))
        return item

    def cordoned_room(self):
        """The free GPUs of a node that is being drained are no room for new pods."""
        self.prepare_priorities()
        self.admin.create(node(f"{self.name}-spare", {"fleet": self.name}) | {"spec": {"unschedulable": True}})
        self.ranked_server("db", 4)
        urgent = self.ranked_server("chat", 2, self.name)
        patiently(lambda: self.agent.patch(urgent, {"spec": {"replicas": 2}}))
        until("the node is full", lambda: self.status(urgent).get("readyReplicas") == 2)
        self.refused(lambda: self.agent.patch(urgent, {"spec": {"replicas": 3}}), "preempt up to 1 running pod")
        self.note = "no pod was preempted"

    def taken_memory(self):
        """A node has free GPUs, but a pod without any has the memory that goes with them."""
        self.prepare_priorities()
        self.ranked_server("db", 0, memory="1200Gi")
        urgent = self.ranked_server("chat", 1, self.name, memory="400Gi")
        patiently(lambda: self.agent.patch(urgent, {"spec": {"replicas": 2}}))
        until("the memory is taken", lambda: self.status(urgent).get("readyReplicas") == 2)
        self.refused(lambda: self.agent.patch(urgent, {"spec": {"replicas": 3}}), "preempt up to 1 running pod")
        self.note = "no pod was preempted"

    def cpu_preemption(self):
        """Neither workload has a GPU."""
        self.prepare_priorities()
        self.ranked_server("db", 0, memory="1200Gi")
        urgent = self.ranked_server("chat", 0, self.name, memory="400Gi")
        patiently(lambda: self.agent.patch(urgent, {"spec": {"replicas": 2}}))
        until("the memory is taken", lambda: self.status(urgent).get("readyReplicas") == 2)
        self.refused(lambda: self.agent.patch(urgent, {"spec": {"replicas": 3}}), "preempt up to 1 running pod")
        self.refused(lambda: self.set_image(self.agent, urgent), "preempt up to 1 running pod")
        patiently(lambda: self.agent.patch(urgent, {"spec": {"replicas": 1}}))
        self.note = "no pod was preempted"

    def await_preemption(self, item, spec):
        """The controller learns of a changed node a moment later. A dry run shows when it has."""
        identity = ["-n", self.name, "--as", self.name, "--as-group", "ai-agents"]
        patch = json.dumps({"spec": spec})
        command = ["patch", item["kind"], item["metadata"]["name"], "--dry-run=server", "-p", patch]
        until("it is foreseen", lambda: "can then" in run("kubectl", *identity, *command, check=False), 60, every=1)

    def confined_pods(self):
        """The only node with room already has a replica, and the replicas avoid each other."""
        self.prepare_priorities()
        self.ranked_server("db", 8)
        self.admin.create(node(f"{self.name}-spare", {"fleet": self.name}))
        term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"role": "chat"}}}
        affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
        spare = {"fleet": self.name, "kubernetes.io/hostname": f"{self.name}-spare"}
        self.ranked_server("search", 1, self.name, nodeSelector=spare)
        self.admin.patch(make("Node", self.name), {"spec": {"unschedulable": True}})
        urgent = self.ranked_server("chat", 1, self.name, affinity=affinity)
        self.admin.patch(make("Node", self.name), {"spec": {"unschedulable": False}})
        self.await_preemption(urgent, {"replicas": 2})
        patiently(lambda: self.agent.patch(make("Deployment", "search", self.name), {"spec": {"replicas": 2}}))
        self.refused(lambda: self.agent.patch(urgent, {"spec": {"replicas": 2}}), "preempt up to 1 running pod")
        self.note = "no pod was preempted"

    def spread_move(self):
        """One full node holds no move while the others have room, also beside the same pods of another namespace."""
        self.prepare_priorities()
        self.ranked_server("db", 0, memory="2040Gi")
        for suffix in "ab":
            self.admin.create(node(f"{self.name}-{suffix}", {"fleet": self.name}))
        item, own = self.ranked("Deployment", "api", 2, "100Gi"), {"labelSelector": {"matchLabels": {"role": "api"}}}
        pod = item["spec"]["template"]["spec"]
        rule = {"requiredDuringSchedulingIgnoredDuringExecution": [own | {"topologyKey": "kubernetes.io/hostname"}]}
        zones = own | {"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
        pod.update(affinity={"podAntiAffinity": rule}, topologySpreadConstraints=[zones], priorityClassName=None)
        staging = self.create(make("Namespace", f"{self.name}-staging"))["metadata"]["name"]
        other = self.admin.create(make("Deployment", "api", staging, spec=item["spec"]))
        until("staging is ready", lambda: self.status(other).get("readyReplicas") == 2)
        pod.update(nodeSelector={"fleet": "retired"}, priorityClassName=self.name)
        self.admin.create(item)
        until("its pods wait", lambda: self.observer.existing(self.name, "api") == 2)
        move = {"template": {"spec": {"nodeSelector": {"fleet": self.name}}}, "strategy": RECREATE}
        patiently(lambda: self.agent.patch(item, {"spec": move}))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 3}}), "preempt up to 1 running pod")
        self.note = "the move has needed no person"

    def break_release(self, name, strategy):
        """A release without the Secret takes a server down. Returns functions that write it and its predecessor."""
        item = self.workload("Deployment", name, 1, 0)
        item["spec"]["strategy"], container = strategy, item["spec"]["template"]["spec"]["containers"][0]
        container["envFrom"] = [{"secretRef": {"name": "database"}}]
        created = seconds(self.admin.create(item)["metadata"]["creationTimestamp"])
        until("it has served", lambda: self.observer.running(self.name, name) and time.time() > created + 5)

        def write(client, ready=1, **fields):
            patch = {"spec": {"template": {"spec": {"containers": [container | fields]}}}}
            generation = patiently(lambda: client.patch(item, patch))["metadata"]["generation"]
            wanted = {"observedGeneration": generation, "updatedReplicas": 1, "readyReplicas": ready or None}
            until("it is rolled out", lambda: all(self.status(item).get(key) == wanted[key] for key in wanted))

        release = functools.partial(write, ready=0, image="example.com/model:2-bad", envFrom=None)
        release(self.admin)
        return release, write

    def attempted_repair(self):
        """Neither a failed repair nor a second attempt at the release hides the last revision that was ready."""
        release, restore = self.break_release("chat", RECREATE)
        release(self.agent, env=[{"name": "LOG", "value": "debug"}])
        restore(self.agent)
        release(self.admin)
        restore(self.agent)
        self.note = "the returns have needed no person"

    def unreported_outage(self):
        """With this strategy, Kubernetes calls a Deployment available although it has no ready pod."""
        with self.world.uptime:
            release, restore = self.break_release("chat", {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}})
            # Without a probe, a crashing pod is ready for a moment.
            pods = self.observer.pods.all(self.name)
            pod = next(pod for pod in pods if pod["spec"]["containers"][0]["image"].endswith("-bad"))
            for status in "True", "False":
                ready = {"type": "Ready", "status": status, "lastTransitionTime": timestamp()}
                target = make("Pod", pod["metadata"]["name"], self.name)
                self.admin.patch(target, {"status": {"conditions": [ready]}}, "/status")
            release(self.admin, env=[{"name": "LOG", "value": "debug"}])
            restore(self.agent)
        self.note = "the return has needed no person"

    def retried_release(self):
        """The team tries an older, broken release again, which for Kubernetes is an undo."""
        with self.world.uptime:
            release, restore = self.break_release("chat", RECREATE)
            restore(self.admin, image="example.com/model:3")
            release(self.admin)
            restore(self.agent, image="example.com/model:3")
        self.note = "the return has needed no person"

    def manual_rollout(self):
        """With OnDelete, the status of a StatefulSet keeps naming its first revision as the current one."""
        item = self.workload("StatefulSet", "db", 1, 0)
        item["spec"]["updateStrategy"], container = (
            {"type": "OnDelete"},
            item["spec"]["template"]["spec"]["containers"][0],
        )

        def write(client, name):
            patch = {"spec": {"template": {"spec": {"containers": [container | {"image": name}]}}}}
            return patiently(lambda: client.patch(item, patch))["metadata"]["generation"]

        def runs(name):
            pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"] == "db-0"]
            return any(
                (pod["spec"]["containers"][0]["image"], pod["status"]["phase"]) == (name, "Running") for pod in pods
            )

        with self.world.uptime:
            self.admin.create(item)
            until("it runs", lambda: runs(container["image"]))
            for name in "b.example.com/db:2", "c.example.com/db:3-bad":
                generation = write(self.admin, name)
                until("it is seen", lambda wanted=generation: self.status(item).get("observedGeneration") == wanted)
                self.admin.delete(make("Pod", "db-0", self.name))
                until(f"{name} runs", lambda name=name: runs(name))
            self.refused(lambda: write(self.agent, container["image"]), "interlock wait")
            write(self.agent, "b.example.com/db:2")
        self.note = "only the last ready revision has passed"

    def moving_task(self):
        """Pods without a node are gone at once, so their replacements need no more room under the limit."""
        item = self.admin.create(self.workload("Deployment", "chat", 2, 3, fleet="retired"))
        until("its pods wait", lambda: self.status(item).get("replicas") == 2)
        move = {"template": {"spec": {"nodeSelector": {"fleet": "fixed"}}}}
        move["strategy"] = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": "100%"}}
        status = self.decided(
            "move", {"target": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "chat"}, "spec": move}
        )
        require(status["verdict"]["decision"] == "Allow", status["message"])
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)

    def removing_task(self):
        """A task cannot remove a field, and must not claim that it has."""
        item = self.server("chat", 1, gpus=0)
        container = {"name": "main", "env": [{"name": "LOG", "value": "debug"}]}
        self.admin.patch(item, {"spec": {"template": {"spec": {"containers": [container]}}}}, media=STRATEGIC)
        self.admin.create(make("ConfigMap", "app", self.name, data={"a": "1"}))
        pods = [{"containers": [container | {"env": None}]}, {"nodeSelector": {"fleet": None}}]
        chat = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "chat"}
        changes = [{"target": chat, "spec": spec} for spec in [{"template": {"spec": pod}} for pod in pods]]
        changes.append({"target": chat, "spec": {"strategy": {"type": "Recreate"}}})
        changes.append({"target": {"apiVersion": "v1", "kind": "ConfigMap", "name": "app"}, "data": {"a": None}})
        for number, change in enumerate(changes):
            status = self.decided(f"remove-{number}", change)
            require(status["phase"] == "Denied" and "cannot remove this field" in status["message"], status["message"])
        unset = {"replicas": 2, "template": {"metadata": {"creationTimestamp": None}, "spec": {"volumes": None}}}
        status = self.decided("scale", {"target": chat, "spec": unset})
        require(status["verdict"]["decision"] == "Allow", status["message"])
        nightly = self.workload("CronJob", "nightly", 1, 0)
        nightly["spec"].update(schedule="0 3 29 2 *", startingDeadlineSeconds=5)
        self.admin.create(nightly)
        target = {"apiVersion": "batch/v1", "kind": "CronJob", "name": "nightly"}
        self.decided("unset", {"target": target, "spec": {"startingDeadlineSeconds": None}})
        for task in make("AgentTask", "scale", self.name), make("AgentTask", "unset", self.name):
            until("it has succeeded", lambda task=task: self.status(task)["phase"] == "Succeeded", 30)
        require("startingDeadlineSeconds" not in self.admin.get(nightly)["spec"], "the deadline has stayed")
        self.note = "each task has said what it can do"

    def decided(self, name, change):
        """The status of a new task, as soon as it has a verdict."""
        spec = {"agent": "bot", "objective": "Repair it", "justification": "It has failed"}
        task = make("AgentTask", name, self.name, spec=spec | {"changes": [change | {"name": "change"}]})
        patiently(lambda: self.agent.create(task))
        until("it is judged", lambda: "verdict" in (status := self.status(task)) or status.get("phase") == "Denied")
        return self.status(task)

    def injected_pods(self):
        """A webhook gives the pods a class and a large sidecar, which their template does not show."""
        self.prepare_priorities()
        sidecar = {"name": "proxy", "image": "example.com/proxy:1", "resources": {"requests": {"memory": "400Gi"}}}
        added = {"priorityClassName": self.name, "priority": 1000, "containers/-": sidecar}
        patch = [{"op": "add", "path": f"/spec/{field}", "value": value} for field, value in added.items()]
        self.owned.append(self.world.inject(self.name, {"role": "chat"}, patch))
        self.ranked_server("db", 0, memory="1200Gi")
        probe = self.workload("Pod", "chat", gpus=0)
        path = f"/api/v1/namespaces/{self.name}/pods?dryRun=All"
        until("the webhook is called", lambda: self.admin.send("POST", path, probe)["spec"]["priority"] == 1000)
        urgent = self.ranked_server("chat", 0)
        patiently(lambda: self.agent.patch(urgent, {"spec": {"replicas": 2}}))
        until("the memory is taken", lambda: self.status(urgent).get("readyReplicas") == 2)
        self.refused(lambda: self.agent.patch(urgent, {"spec": {"replicas": 3}}), "preempt up to 1 running pod")
        self.note = "no pod was preempted"

    def indirect_pods(self):
        """A new metric can wake an autoscaler, and a host port can be in use on a node that has room."""
        self.prepare_priorities()
        self.ranked_server("db", 0, memory="1200Gi")
        self.await_preemption(self.ranked_server("chat", 0, self.name, memory="600Gi"), {"replicas": 2})
        scaler = self.admin.create(self.scaler_of("chat", 2))
        metric = {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 1}}
        patch = {"spec": {"metrics": [{"type": "Resource", "resource": metric}]}}
        self.refused(lambda: self.agent.patch(scaler, patch), "preempt up to 1")
        edge = self.ranked("Deployment", "edge", 0, "1Gi")
        edge["spec"]["template"]["spec"]["containers"][0]["ports"] = [{"containerPort": 80, "hostPort": 80}]
        self.admin.create(edge)
        self.refused(lambda: self.agent.patch(edge, {"spec": {"replicas": 1}}), "preempt up to 1")
        self.note = "no pod was preempted"

    def ranked(self, kind, name, size, memory):
        item = self.workload(kind, name, size, 0, fleet=self.name)
        pod = item["spec"].get("jobTemplate", item)["spec"]["template"]["spec"]
        pod["priorityClassName"], pod["containers"][0]["resources"]["limits"]["memory"] = self.name, memory
        return item

    def drained_set(self):
        """The replacement of a pod on a cordoned node cannot take the room of its predecessor."""
        self.prepare_priorities()
        self.ranked_server("db", 0, memory="1800Gi")
        spare = self.admin.create(node(f"{self.name}-spare", {"fleet": self.name}))
        # Until the new node takes pods, the scheduler would preempt instead.
        self.admin.delete(self.ranked_server("probe", 0, memory="600Gi"))
        item, pod = self.admin.create(self.ranked("StatefulSet", "chat", 2, "600Gi")), make("Pod", "chat-1", self.name)
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 2)
        patiently(lambda: self.agent.delete(pod))
        until("it is replaced", lambda: len(self.observer.of(self.name, "chat")) == 3)
        until("it is ready again", lambda: self.status(item).get("readyReplicas") == 2)
        self.admin.patch(spare, {"spec": {"unschedulable": True}})
        self.await_preemption(item, {"template": {"metadata": {"annotations": {"example.com/try": "1"}}}})
        self.refused(lambda: self.agent.delete(pod), "preempt up to 1")
        self.refused(lambda: self.set_image(self.agent, item), "preempt up to 1")
        self.note = "no pod was preempted"

    def missing_pods(self):
        """Pods that are Pending, or that a broken pod or a schedule holds back, have no room to hand over."""
        self.prepare_priorities()
        self.ranked_server("db", 0, memory="1500Gi")
        large, stuck = self.ranked("StatefulSet", "large", 1, "3000Gi"), self.ranked("StatefulSet", "stuck", 3, "200Gi")
        stuck["spec"]["template"]["spec"]["containers"][0]["image"] += "-bad"
        nightly = self.ranked("CronJob", "nightly", 1, "600Gi")
        nightly["spec"]["schedule"] = "0 3 29 2 *"
        for item in large, stuck, nightly:
            self.admin.create(item)
        until("its first pod runs", lambda: self.observer.running(self.name, "stuck"))
        smaller = {"name": "main", "resources": {"limits": {"memory": "1600Gi"}}}
        patch = {"spec": {"template": {"spec": {"containers": [smaller]}}}}
        self.refused(lambda: self.agent.patch(large, patch, media="strategic-merge-patch+json"), "preempt up to 1")
        self.refused(lambda: self.set_image(self.agent, stuck, "2"), "preempt up to 1")
        self.set_image(self.admin, stuck, "2")
        self.refused(lambda: self.agent.delete(make("Pod", "stuck-0", self.name)), "preempt up to 1")
        self.refused(lambda: self.agent.patch(nightly, {"spec": {"schedule": "* * * * *"}}), "preempt up to 1")
        self.note = "no pod was preempted"

    def reloaded_room(self):
        """A rollout needs room whether the agent starts it, or a reloader."""
        settings = self.admin.create(make("ConfigMap", "app", self.name, data={"a": "1"}))
        reload = {"metadata": {"annotations": {"configmap.reloader.stakater.com/reload": "app"}}}
        item = self.server("search", 5)
        self.admin.patch(item, reload)
        self.waits(lambda: self.agent.patch(settings, {"data": {"a": "2"}}))
        self.admin.delete(item)
        self.prepare_priorities()
        self.ranked_server("db", 0, memory="1200Gi")
        self.admin.patch(self.ranked_server("chat", 0, self.name, memory="600Gi"), reload)
        self.refused(lambda: self.agent.patch(settings, {"data": {"a": "3"}}), "preempt up to 1")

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

    def run_template(self):
        """A task may run the template of a CronJob as kubectl may, and neither beside a run that forbids it."""
        nightly = self.workload("CronJob", "nightly", 1, 0)
        job = nightly["spec"]["jobTemplate"]["spec"]
        job["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "database"}}]
        nightly["spec"]["schedule"], job["activeDeadlineSeconds"] = "0 3 29 2 *", 600
        self.admin.create(nightly)

        def decision(name, spec):
            target = {"apiVersion": "batch/v1", "kind": "Job", "name": name}
            return self.decided(name, {"operation": "Run", "target": target, "spec": spec})["verdict"]

        for name, spec in ("other", job | {"completions": 2}), ("first", job):
            verdict = decision(name, spec)
            require((verdict["decision"] == "Allow") == (name == "first"), f"{name}: {verdict}")
        until("it runs", lambda: self.observer.running(self.name, "nightly"))
        require(decision("second", job)["decision"] == "RequireApproval", "two runs overlap")
        self.note = "one run has needed no person"

    def restored_strategy(self):
        """The API server adds settings to a rolling update, which must go with it."""
        item = self.server("chat", 2, gpus=0)
        self.admin.patch(item, {"spec": {"strategy": {"type": "Recreate", "rollingUpdate": None}}})
        status = self.fail_after(item, {"strategy": {"type": "RollingUpdate"}}, lambda: None)
        require(status["phase"] == "RolledBack", status["message"])
        self.note = "the strategy is back"

    def crowded_undo(self):
        """The pods of the failed revision still hold their room when the earlier ones return."""
        self.prepare_priorities()
        item = self.admin.create(self.ranked("Deployment", "chat", 4, "250Gi"))
        until("it is ready", lambda: self.status(item).get("readyReplicas") == 4)
        self.set_image(self.admin, item)
        until("the rollout is stuck", lambda: self.observer.running(self.name, "chat") == 5)
        self.ranked_server("db", 0, memory="700Gi")
        self.refused(lambda: self.set_image(self.agent, item, "1"), "preempt up to 1")
        self.note = "no pod was preempted"

    def avoided_pod(self):
        """The node has room, but the new pod must not share it with a pod that has the same label."""
        self.prepare_priorities()
        other, item = self.ranked("Deployment", "db", 1, "1Gi"), self.ranked("Deployment", "chat", 0, "1Gi")
        for template in other["spec"]["template"], item["spec"]["template"]:
            template["metadata"]["labels"] = template["metadata"]["labels"] | {"app": "shop"}
        other["spec"]["template"]["spec"]["priorityClassName"] = None
        term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "shop"}}}
        rule = {"requiredDuringSchedulingIgnoredDuringExecution": [term]}
        item["spec"]["template"]["spec"]["affinity"] = {"podAntiAffinity": rule}
        for workload in other, item:
            self.admin.create(workload)
        until("the other is ready", lambda: self.status(other).get("readyReplicas"))
        self.refused(lambda: self.agent.patch(item, {"spec": {"replicas": 1}}), "preempt up to 1")
        self.note = "no pod was preempted"

    def shared_room(self):
        """The node has room for either new pod, but not for both."""
        self.prepare_priorities()
        self.ranked_server("db", 0, memory="1000Gi")
        items = [self.ranked_server(name, 0, self.name, memory="300Gi") for name in "ab"]
        with self.world.uptime, ThreadPoolExecutor() as pool:
            patiently(lambda: self.agent.patch(items[0], {"spec": {"replicas": 2}}, "?dryRun=All"))
            sent = [pool.submit(self.agent.patch, item, {"spec": {"replicas": 2}}) for item in items]
            errors = [str(write.exception()) for write in sent]
        require(sum("preempt up to 1" in text for text in errors) == 1, f"concurrent scale-ups: {errors}")
        self.note = "one scale-up has waited"

    def default_class(self):
        """Pods whose template names no class get the cluster's default, which outranks a batch class."""
        self.prepare_priorities()
        self.ranked_server("db", 4, self.name)
        run("kubectl", "create", "priorityclass", f"{self.name}-default", "--value=2000", "--global-default")
        try:
            first = self.workload("Job", "first", 1, 0, fleet=self.name)
            first["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"]["memory"] = "2048Gi"
            self.refused(lambda: self.agent.create(first), f"class {self.name}-default may find no room")
            urgent = self.ranked_server("chat", 2)
            patiently(lambda: self.agent.patch(urgent, {"spec": {"replicas": 2}}))
            until("the node is full", lambda: self.status(urgent).get("readyReplicas") == 2)
            words = f"class {self.name}-default may find no room"
            self.refused(lambda: self.agent.patch(urgent, {"spec": {"replicas": 3}}), words)
            self.refused(lambda: self.agent.create(self.workload("Job", gpus=1, fleet=self.name)), words)
        finally:
            run("kubectl", "delete", "priorityclass", f"{self.name}-default")
        self.note = "no pod was preempted"

    def terminating_room(self):
        """The scheduler does not wait for the room of a terminating pod with the same priority."""
        self.prepare_priorities()
        self.ranked_server("db", 4)
        urgent = self.ranked_server("chat", 2, self.name)
        patiently(lambda: self.agent.patch(urgent, {"spec": {"replicas": 2}}))
        until("the node is full", lambda: self.status(urgent).get("readyReplicas") == 2)
        pod = next(pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "chat")
        self.refused(lambda: self.agent.delete(make("Pod", pod["metadata"]["name"], self.name)), "preempt up to 1")
        self.note = "no pod was preempted"

    def filled_node(self):
        """An approval from a time when the node had room does not cover a preemption."""
        self.prepare_priorities()
        urgent = self.ranked_server("chat", 2, self.name)
        patch = {"metadata": {"annotations": {"example.com/commit": "2"}}, "spec": {"replicas": 2}}
        task = self.refused(lambda: self.agent.patch(urgent, patch), "interlock wait")
        self.admit(make("AgentTask", task, self.name))
        self.ranked_server("db", 6)
        self.admit(make("AgentTask", self.refused(lambda: self.agent.patch(urgent, patch), "preempt up to"), self.name))
        patiently(lambda: self.agent.patch(urgent, patch))
        self.note = "the preemption had its own approval"

    def preempting_pods(self):
        """On a full node, the scheduler makes room for a pod by stopping one with a lower priority."""
        self.prepare_priorities()
        run("kubectl", "create", "priorityclass", f"{self.name}-patient", "--value=1000", "--preemption-policy=Never")
        low, urgent = self.ranked_server("db", 3), self.ranked_server("chat", 2, self.name)
        patient = self.ranked_server("batch", 1, f"{self.name}-patient")
        patiently(lambda: self.agent.patch(urgent, {"spec": {"replicas": 2}}))
        until("the node is full", lambda: self.status(urgent).get("readyReplicas") == 2)
        self.refused(lambda: self.agent.patch(urgent, {"spec": {"replicas": 3}}), "preempt up to 1 running pod")
        self.refused(lambda: self.set_image(self.agent, urgent), "preempt up to 1 running pod")
        for item in patient, low:
            patiently(lambda item=item: self.agent.patch(item, {"spec": {"replicas": 2}}))
        self.note = "no pod was preempted"

    def exact_room(self):
        """The second write arrives while the first one's pods change, as in a Helm upgrade."""
        for item in self.server("chat", 2, grace=20), self.server("single", 1, grace=20):
            self.set_image(self.agent, item, 2)

    def exact_deletion(self):
        self.server("chat", 5, grace=35)
        names = (pod["metadata"]["name"] for pod in self.observer.pods.all(self.name))
        pod = make("Pod", next(name for name in names if name.startswith("chat")), self.name)
        patiently(lambda: self.agent.delete(pod))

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
