"""New pods with a priority, for which the scheduler can stop the pods of other workloads."""

import json
from concurrent.futures import ThreadPoolExecutor

from api import make, require, run, until
from machines import node
from rollouts import RECREATE, RolloutStory
from team import patiently


class PreemptionStory(RolloutStory):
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
        with self.undisturbed(), ThreadPoolExecutor() as pool:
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

    def negative_priority(self):
        """Pods without a class outrank those with a negative one, of which only a placeholder may give way unasked."""
        self.prepare_priorities()
        low = f"{self.name}-low"
        run("kubectl", "create", "priorityclass", low, "--value=-10")
        try:
            spare = self.ranked("Deployment", "spare", 1, "600Gi")
            pod = spare["spec"]["template"]["spec"]
            pod["priorityClassName"], pod["containers"][0]["image"] = low, "example.com/pause:3.10"
            self.admin.create(spare)
            until("the placeholder runs", lambda: self.status(spare).get("readyReplicas"))
            chat = self.ranked_server("chat", 0, memory="800Gi")
            patiently(lambda: self.agent.patch(chat, {"spec": {"replicas": 2}}))
            until("it has taken the placeholder's room", lambda: self.status(chat).get("readyReplicas") == 2, 90)
            self.admin.patch(chat, {"spec": {"replicas": 1}})
            until("the placeholder is back", lambda: self.status(spare).get("readyReplicas"), 90)
            # Without the placeholder there would be room, but the scheduler stops the younger of two equal pods.
            self.ranked_server("db", 0, low, memory="400Gi")
            self.refused(lambda: self.agent.patch(chat, {"spec": {"replicas": 2}}), "preempt up to 2")
            self.admin.delete(spare)
            self.ranked_server("batch", 0, low, memory="400Gi")
            self.refused(lambda: self.agent.patch(chat, {"spec": {"replicas": 2}}), "preempt up to 2")
        finally:
            run("kubectl", "delete", "priorityclass", low)
        self.note = "only the placeholder was preempted"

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
