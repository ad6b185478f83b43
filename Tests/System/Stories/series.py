"""Series of writes, with Kubernetes' controllers as the oracle: a series that passes unasked must do no harm.

An administrator makes each write that Interlock stops, to find out whether the series would have been harmless.
"""

import collections
import math
import random
import re
import time
from datetime import UTC, datetime, timedelta

from api import Refusal, make, require, until
from observer import gpus_of
from team import Team, patiently

MAX_GPUS = 6
# Seconds without any change of a pod, after which the controllers are taken to be done.
QUIET = 4
BUDGETS = [{"minAvailable": n} for n in (1, 2, 3, "50%", "75%")] + [{"maxUnavailable": n} for n in (0, 1, "25%")]
# By whether all writes passed, and whether there was harm.
outcomes = collections.Counter()


def rolling(**limits):
    return {"type": "RollingUpdate", "rollingUpdate": limits}


STRATEGIES = {
    "Deployment": [rolling(maxSurge="25%", maxUnavailable="25%")] * 4
    + [rolling(maxSurge=s, maxUnavailable=u) for s, u in [(0, 1), (1, 0), ("100%", "50%"), (1, "100%"), (0, "10%")]]
    + [{"type": "Recreate", "rollingUpdate": None}] * 2,
    "StatefulSet": [rolling(partition=n) for n in (0, 0, 0, 1, 2)] + [{"type": "OnDelete", "rollingUpdate": None}],
    "DaemonSet": [rolling(maxSurge=s, maxUnavailable=u) for s, u in [(0, 1), (0, 1), (1, 0), (0, "70%"), (0, 2)]]
    + [{"type": "OnDelete", "rollingUpdate": None}],
}
WRITES = {
    "Deployment": "bad bad good undo scale scale strategy pause autoscale delete",
    "StatefulSet": "bad bad good undo scale scale strategy autoscale delete",
    "DaemonSet": "bad bad good undo strategy delete",
    "CronJob": "schedule schedule concurrency parallelism suspend good",
}


def summary():
    count = outcomes.total()
    harmless = outcomes[True, False] + outcomes[False, False]
    return (
        f"{count} series: {outcomes[True, True]} of {count - harmless} harmful ones passed, "
        f"and {outcomes[False, False]} of {harmless} harmless ones waited"
    )


class Series:
    def __init__(self, team, seed):
        self.team, self.admin, self.role, self.chance = team, team.admin, f"s{seed}", random.Random(seed)
        self.kind = self.chance.choice(["Deployment"] * 6 + ["StatefulSet"] * 4 + ["DaemonSet"] * 2 + ["CronJob"])
        self.size = self.chance.choice([1, 3] if self.kind == "DaemonSet" else [1, 2, 2, 3, 4, 5])
        self.gpus = int(self.kind == "CronJob" or (self.kind != "DaemonSet" and self.chance.random() < 0.3))
        self.budget = self.chance.choice(BUDGETS) if self.kind != "CronJob" and self.chance.random() < 0.5 else None
        self.item = team.workload(self.kind, self.role, self.size, self.gpus)
        self.objects, self.log, self.has_passed = [self.item], [], True
        self.pods, self.changed_at, self.most_gpus, self.range = {}, time.time(), 0, None
        # How many ready pods were left each time that one stopped, and the fewest replicas that it has had by then.
        self.stops, self.smallest = [], self.size
        # Its pods are pending until the nodes get this label.
        is_late = self.kind in ("Deployment", "StatefulSet") and seed % 4 == 0
        self.missing_label = f"late-{seed}" if is_late else None

    def __str__(self):
        return f"{self.role} ({self.kind} of {self.size}, {self.gpus} GPUs each, {self.budget}: {self.log})"

    def note(self, pod, is_gone):
        if pod["metadata"]["labels"]["role"] != self.role:
            return
        before, self.changed_at = len(self.ready()), time.time()
        self.pods[pod["metadata"]["uid"]] = pod
        if is_gone or "deletionTimestamp" in pod["metadata"]:
            del self.pods[pod["metadata"]["uid"]]
        if len(self.ready()) < before:
            self.stops.append((before - 1, self.smallest))
        counted = [pod for pod in self.pods.values() if not self.is_held(pod)]
        self.most_gpus = max(self.most_gpus, sum(map(gpus_of, counted)))

    def is_held(self, pod):
        return self.missing_label in pod["spec"]["nodeSelector"]

    def ready(self):
        def is_ready(pod):
            return any((c["type"], c["status"]) == ("Ready", "True") for c in pod["status"].get("conditions", []))

        return sorted(filter(is_ready, list(self.pods.values())), key=lambda pod: pod["metadata"]["name"])

    def set_up(self):
        spec = self.item["spec"]
        pod = spec.get("jobTemplate", {"spec": spec})["spec"]["template"]["spec"]
        pod["terminationGracePeriodSeconds"] = 1
        options = self.strategy() if self.kind != "CronJob" else self.concurrency() | {"schedule": "0 2 29 2 *"}
        if self.kind == "StatefulSet":
            options["podManagementPolicy"] = self.chance.choice(["OrderedReady", "Parallel"])
        if self.kind == "Deployment" and self.chance.random() < 0.2:
            self.log.append("paused")
        if self.kind == "DaemonSet":
            del spec["replicas"]
            pod.update(restartPolicy="Always", nodeSelector={f"first-{self.size}": "True"})
        if self.missing_label:
            pod["nodeSelector"][self.missing_label] = "True"
            self.log.append("pending")
        spec.update(options)
        self.log.append(options)
        self.admin.create(self.item)
        if self.budget:
            budget = self.budget | {"selector": spec["selector"]}
            self.objects.append(self.admin.create(make("PodDisruptionBudget", self.role, self.team.name, spec=budget)))
        if self.kind == "CronJob":
            # A new schedule then has a missed start, which Kubernetes makes up at once.
            earlier = (datetime.now(UTC) - timedelta(minutes=90)).strftime("%Y-%m-%dT%H:%M:%SZ")
            return self.admin.patch(self.item, {"status": {"lastScheduleTime": earlier}}, "/status")
        until(f"{self} starts", lambda: self.pods if self.missing_label else len(self.ready()) == self.size)
        if "paused" in self.log:
            self.admin.patch(self.item, {"spec": {"paused": True}})

    def strategy(self):
        return {
            "strategy" if self.kind == "Deployment" else "updateStrategy": self.chance.choice(STRATEGIES[self.kind])
        }

    def concurrency(self):
        return {"concurrencyPolicy": self.chance.choice(["Allow", "Allow", "Forbid", "Replace"])}

    def image(self, tag):
        spec = {"template": {"spec": {"containers": [{"name": "main", "image": f"example.com/model:{tag}"}]}}}
        return {"jobTemplate": {"spec": spec}} if self.kind == "CronJob" else spec

    def draw_write(self):
        """Its description, and a function that sends it through a client."""
        names = WRITES[self.kind].split() + (["move"] * 3 if self.missing_label else [])
        name, number = self.chance.choice(names), self.chance.choice([0, 1, 1, 2, 3, 4, 6])
        if name == "delete" and (ready := self.ready()):
            pod = ready[number % len(ready)]
            return f"delete {pod['metadata']['name']}", lambda client: client.delete(pod)
        if name == "autoscale":
            least = max(1, number)
            self.range = range(least, least + self.chance.choice([1, 1, 3]))
            self.smallest = min(self.smallest, self.range[-1])
            target = {"apiVersion": "apps/v1", "kind": self.kind, "name": self.role}
            spec = {"minReplicas": least, "maxReplicas": self.range[-1], "scaleTargetRef": target}
            self.objects.append(scaler := make("HorizontalPodAutoscaler", self.role, self.team.name, spec=spec))
            return f"autoscale {self.range}", lambda client: client.apply(scaler)
        live = self.admin.get(self.item)["spec"]
        patches = {
            "bad": lambda: self.image(f"{len(self.log)}-bad"),
            "move": lambda: {"template": {"spec": {"nodeSelector": {self.missing_label: None}}}},
            "undo": lambda: self.image(1),
            "scale": lambda: {"replicas": number},
            "strategy": self.strategy,
            "pause": lambda: {"paused": not live.get("paused")},
            "schedule": lambda: {"schedule": f"{self.chance.choice(['*', '*', 7, 37])} * * * *"},
            "concurrency": self.concurrency,
            "parallelism": lambda: {"jobTemplate": {"spec": {"parallelism": number, "completions": number}}},
            "suspend": lambda: {"suspend": not live["suspend"]},
        }
        patch = patches.get(name, lambda: self.image(len(self.log) + 1))()
        self.smallest = min(self.smallest, patch.get("replicas", self.smallest))
        text = name if "image" in str(patch) else patch
        return text, lambda client: client.patch(self.item, {"spec": patch}, media="strategic-merge-patch+json")

    def write(self):
        text, send = self.draw_write()
        self.log.append(text)
        try:
            if self.has_passed:
                self.ask(send)
            if not self.has_passed:
                send(self.team.person)
        except Refusal as refusal:
            # A rollout has deleted the pod first.
            require(refusal.code == 404, f"{self}: {refusal}")
        self.changed_at = time.time()

    def ask(self, send):
        try:
            patiently(lambda: send(self.team.agent))
        except Refusal as refusal:
            if not (reason := re.search("Reason: (.*)", str(refusal))):
                raise
            self.has_passed = False
            self.log.append(f"STOPPED: {reason[1][:200]}")
            if task := re.search(r"interlock wait (\S+)", str(refusal)):
                self.admin.delete(make("AgentTask", task[1], self.team.name))

    def is_settled(self):
        if time.time() - self.changed_at < QUIET:
            return False
        live = self.admin.get(self.item)
        is_seen = self.kind == "CronJob" or live["status"].get("observedGeneration") == live["metadata"]["generation"]
        if not is_seen or (self.range and live["spec"]["replicas"] not in [0, *self.range]):
            self.changed_at = time.time()
            return False
        is_started = all(pod["status"]["phase"] == "Running" or self.is_held(pod) for pod in list(self.pods.values()))
        return is_started and self.team.observer.existing(self.team.name, self.role) == len(self.pods)

    def run(self):
        for _ in range(self.chance.choice([0, 1, 1, 2, 2])):
            self.write()
            # Otherwise the next write arrives before the controllers have acted.
            if self.chance.random() < 0.6:
                until(f"{self} settles", self.is_settled)
                self.log.append("wait")
        self.write()
        if self.admin.get(self.item)["spec"].get("schedule") == "* * * * *":
            next_start = (time.time() // 60 + 1) * 60
            until("the next start has passed", lambda: time.time() > next_start + QUIET)
        until(f"{self} settles", self.is_settled)
        if self.missing_label:
            self.bring_nodes()

    def bring_nodes(self):
        """Outdated pods that become ready only now have never served, so it is no loss if the rollout stops them."""
        label, earlier = self.missing_label, list(self.stops)
        self.missing_label, self.changed_at = None, time.time()
        self.label_nodes({label: "True"})
        until(f"{self} settles on its nodes", self.is_settled)
        self.label_nodes({label: None})
        self.stops = earlier

    def label_nodes(self, labels):
        for number in range(3):
            self.admin.patch(make("Node", f"fixed-{number}"), {"metadata": {"labels": labels}})

    def required(self, replicas):
        ((field, value),) = self.budget.items()
        pods = math.ceil(int(value[:-1]) * replicas / 100) if isinstance(value, str) else value
        return pods if field == "minAvailable" else replicas - pods

    def harm(self):
        # The team's other workload has one GPU.
        if self.most_gpus + 1 > MAX_GPUS:
            return f"{self.most_gpus + 1} GPUs ran"
        for left, replicas in self.stops:
            if left == 0:
                return "the last ready pod stopped"
            # A budget that asked for more pods than there were at the start was not broken by the series.
            if self.budget and left < min(self.size, self.required(replicas)):
                return f"the budget was left with {left} pods"

    def tear_down(self):
        for item in {item["kind"]: item for item in self.objects}.values():
            self.admin.delete(item)
        until(f"{self} is gone", lambda: not self.team.observer.existing(self.team.name, self.role))


class SeriesStory(Team):
    """The series of some seeds, one after the other, under the starter policy without its rates and ceilings."""

    def __init__(self, world, name, plot):
        super().__init__(world, name)
        self.seeds, self.note = plot.seeds, f"{len(plot.seeds)} series"
        policy = self.onboarding[-1]["spec"]
        policy["bounds"] = {"maxGPUs": MAX_GPUS}
        for entry in policy["allow"]:
            entry.pop("maxPerHour", None)
            if "upTo" in entry:
                entry["upTo"] = {"gpus": 64}

    def tell(self):
        missed = []
        for seed in self.seeds:
            series = Series(self, seed)
            self.observer.listeners[self.name] = series.note
            series.set_up()
            series.run()
            harm = series.harm()
            series.tear_down()
            outcomes[series.has_passed, bool(harm)] += 1
            if series.has_passed and harm:
                missed.append(f"{series} passed, and {harm}")
            elif not series.has_passed and not harm:
                print(f"harmless, but waited: {series}", flush=True)
        require(not missed, "\n".join(missed))
