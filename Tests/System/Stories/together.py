"""Losses that take several objects or several requests."""

import functools
import re

from api import make, require, until
from team import Team


class TogetherStory(Team):
    """Writes that are harmless alone, and the repairs and reasons around them."""

    def __init__(self, world, name, plot):
        super().__init__(world, name)
        self.onboarding[-1]["spec"]["bounds"] = {"maxGPUs": 1}
        self.note = "the losses add up"

    def start(self, name, size, group):
        item = self.workload("Deployment", name, size, gpus=0)
        item["spec"]["template"]["metadata"] = {"labels": {"role": name, "group": group}}
        self.admin.create(item)
        until(f"{name} is ready", lambda: self.status(item).get("readyReplicas") == size)

    def scaler(self, name, kind="Deployment"):
        spec = {"maxReplicas": 1, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": kind, "name": name}}
        return make("HorizontalPodAutoscaler", name, self.name, spec=spec)

    def tell(self):
        self.start("parallel", 3, "alone")
        # The replacements stay unready.
        self.world.kubelets.stalled.add((self.name, "parallel"))
        pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "parallel"]
        refusals = self.refusals_among([functools.partial(self.agent.delete, pod) for pod in pods])
        require(sum("last ready pod" in text for text in refusals) == 1, f"concurrent deletions: {refusals}")

        for name in "ab":
            self.start(name, 2, "shared")
        spec = {"minAvailable": 3, "selector": {"matchLabels": {"group": "shared"}}}
        self.write(lambda: self.agent.create(make("PodDisruptionBudget", "shared", self.name, spec=spec)))
        self.admin.create(self.scaler("a", kind="deployment"))
        self.write(lambda: self.agent.patch(self.scaler("a"), self.scaler("a")))
        text = self.refusal_of(lambda: self.agent.create(self.scaler("b")))
        require("shared requires 3" in text, f"the second autoscaler: {text}")

        restart = {"spec": {"template": {"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "1"}}}}}
        text = self.refusal_of(lambda: self.agent.patch(make("Deployment", "other", self.name), restart))
        require("can exceed the limit of 1" in text, f"a rollout at the GPU limit: {text}")

        item = self.workload("Job", gpus=0)
        item["spec"]["template"]["spec"]["hostPID"] = True
        task = re.search(r"interlock wait (\S+)", self.refusal_of(lambda: self.agent.create(item)))[1]
        until("the Job has a plan", lambda: "plan" in self.status(make("AgentTask", task, self.name)))
        text = self.interlock("why", task, check=False)
        require("hostPID: true" in text and "dnsPolicy" not in text, f"the diff of a new Job: {text}")

        self.admin.create(item := self.workload("StatefulSet", "db", gpus=0))
        until("db is ready", lambda: self.status(item).get("readyReplicas") == 2)
        target = {"apiVersion": "v1", "kind": "Pod", "name": "db-0"}
        task = self.request("restart", changes=[{"name": "pod", "operation": "Delete", "target": target}])
        until("the task accepts the replacement", lambda: self.status(task)["phase"] == "Succeeded")
