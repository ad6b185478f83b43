"""Tells the story of one workload, from its start to its end, and checks what the observer saw."""

import re
import time

from api import make, require, seconds, until
from machines import node_pool
from observer import GPU_HOURLY, cost_of
from plots import TAKEOVERS
from team import GRACE, Team, patiently

# What the manual promises: pods are gone this long after their grace period, and a late end is reported this soon.
STOP_TIME, REPORT_TIME = 30, 120
WITH_TASKS = ("careless", "deleting-tasks", "swapping-task", "shared-task", "preview", "late-steps", "cpu-task")
WITH_TASKS += ("earlier-lease",)


class EndStory(Team):
    def __init__(self, world, name, plot):
        # Only an agent that sends tasks needs a controller that can write its workloads.
        sends_tasks = plot.end in ("task", "rollback") or plot.kind in WITH_TASKS
        super().__init__(world, name, is_direct_only=not sends_tasks)
        self.plot = plot
        # Long enough for all that precedes the end. A CronJob waits for a full minute.
        slow_steps = [plot.kind == "CronJob", "karpenter" in plot.neighbors, "spot-loss" in plot.neighbors]
        self.length = 60 + 50 * sum(slow_steps)
        self.size = 1 if plot.kind == "Pod" else 3
        self.lasting = 1 if plot.is_added else 0
        gpus = 8 if "karpenter" in plot.neighbors else self.size
        self.money = round(gpus * GPU_HOURLY * (self.length - 50 * slow_steps[0]) / 3600, 2)
        self.work = self.workload(plot.kind, size=self.size, fleet=name if "karpenter" in plot.neighbors else "fixed")
        spec = {"minAvailable": 2, "selector": {"matchLabels": {"role": "work"}}}
        self.budget = make("PodDisruptionBudget", "serving", name, spec=spec)

    def tell(self):
        self.add_neighbors()
        self.start()
        self.disturb()
        self.intervene()
        if self.plot.person in TAKEOVERS:
            return self.expect_takeover()
        self.expect_gone(self.resolve_delays(self.reach_end()))
        self.expect_reports()
        if self.plot.person == "restart":
            self.scale(self.person, 0)
            self.expect_running()
            self.expect_steady(time.time() + 25, lambda: self.pods() == self.size, "a person's restart was undone")
            return self.expect_message("no longer has an end")
        self.go_on()
        self.expect_steady(time.time() + 12, lambda: self.pods() <= self.allowed(), "pods came back")
        require(self.pods() >= self.lasting, "the owner's own replica was stopped")
        if "karpenter" in self.plot.neighbors and not self.lasting:
            until("the nodes of the work are gone", lambda: not self.observer.fleet(self.name), 240)
            if self.plot.is_granted:
                self.expect_bill(self.status(self.grant)["plan"]["cost"])

    def pods(self):
        return self.observer.existing(self.name)

    def cost(self):
        return self.observer.bill(self.name) or self.observer.cost(self.name)

    def measurable_cost(self):
        """Nobody knows for whom an unused node was launched, so its cost must not end a grant."""
        return self.cost() - cost_of(self.observer.unused(self.name))

    def expect_unused_nodes_assumed(self):
        def is_watched(life):
            return not any(start - 15 < life.bound < end + 15 for start, end in self.world.outages)

        gone = [life for life in self.observer.unused(self.name) if 0 < life.gone < time.time() - 30]
        cost, assumed = cost_of(filter(is_watched, gone)), float(self.status(self.grant)["grant"]["assumed"])
        require(assumed >= cost - 0.1, f"unused nodes cost {cost:.2f}, and the grant assumes {assumed:.2f}")

    def expect_bill(self, plan):
        """The nodes cost no more than the approver read."""
        until("the nodes of the work are gone", lambda: not self.observer.fleet(self.name), 240)
        read, bill = float(plan["worstCase"]) + float(plan.get("overrun", 0)), self.observer.bill(self.name)
        require(bill <= read, f"the approver read {read:.2f}, and the nodes cost {bill:.2f}")
        self.note += f"; the nodes cost {bill:.2f} of {read:.2f}"

    def allowed(self):
        """A rollout that cannot finish keeps one more pod, with or without a lease."""
        return self.lasting * (2 if {"crash", "reloader"} <= set(self.plot.neighbors) else 1)

    def expect_running(self):
        until(f"{self.size} pods run", lambda: self.observer.running(self.name) == self.size == self.pods())

    def expect_steady(self, end, holds, message):
        until(message, lambda: require(holds(), message) or time.time() > end, end - time.time() + 60)

    # Before the end

    def add_neighbors(self):
        neighbors = self.plot.neighbors
        if "queue" in neighbors:
            self.world.kueue.add_default_queue(self.name)
        if "elastic" in neighbors:
            self.work["metadata"]["annotations"]["kueue.x-k8s.io/job-min-parallelism"] = "1"
        if "karpenter" in neighbors:
            self.create(node_pool(self.name))
        if "budget" in neighbors:
            self.create(self.budget)
        if "limits" in neighbors:
            limits = [{"type": "Container", "default": {"cpu": "500m"}}]
            self.create(make("LimitRange", "defaults", self.name, spec={"limits": limits}))

    def start(self):
        plot, lease, more = self.plot, {"interlock.dev/lease": f"{self.length}s"}, {"replicas": self.size}
        if plot.is_granted:
            duration = f"{self.length}s" if plot.end == "time" else "1h"
            budget = f"{self.money:.2f}" if plot.end == "money" else "100"
            self.grant = self.request("grant", grant={"duration": duration, "gpus": 8, "budget": budget})
        if plot.end == "lease":
            self.work["metadata"]["annotations"] |= lease
        if plot.is_added:
            self.person.create(self.work | {"spec": self.work["spec"] | {"replicas": self.lasting}})
            until("the owner's pod runs", lambda: self.observer.running(self.name))
        self.asked_at = time.time()
        if plot.end == "task":
            target = {"apiVersion": "apps/v1", "kind": plot.kind, "name": "work"}
            changes = [{"name": "more", "target": target, "spec": more}]
            task = self.request("more", lease=f"{self.length}s", changes=changes)
            # The deleted policies of other stories can hold the task.
            self.asked_at = seconds(self.status(task)["lease"]["until"]) - self.length
        elif plot.is_added:
            self.write(lambda: self.agent.patch(self.work, {"metadata": {"annotations": lease}, "spec": more}))
        else:
            self.write(lambda: self.agent.create(self.work))
        if plot.agent == "replace":
            self.write(lambda: self.agent.delete(self.work))
            self.write(lambda: self.agent.create(self.work))
        self.started_at = time.time()
        self.expect_running()

    def disturb(self):
        neighbors = self.plot.neighbors
        if self.plot.agent == "repeat":
            self.write(lambda: self.agent.patch(self.work, {"metadata": {"labels": {"attempt": "2"}}}))
        if self.plot.agent == "disguise":
            self.write(lambda: self.agent.named("kustomize-controller").apply(self.work))
        if "spot-loss" in neighbors:
            self.lose_node()
        if "autoscaler" in neighbors:
            self.scale(self.admin.named("k3s"), +1)
        if "crash" in neighbors:
            self.world.kubelets.crashed.add(self.name)
        if "reloader" in neighbors:
            self.edit(self.admin.named("Reloader"), env=[{"name": "RELOADED", "value": "1"}])

    def lose_node(self, role="work"):
        lives = self.observer.of(self.name, role)
        pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == role]
        nodes = {pod["spec"]["nodeName"] for pod in pods if "nodeName" in pod["spec"]}

        def claims():
            found = self.admin.send("GET", self.admin.collection("NodeClaim"))["items"]
            own = [claim for claim in found if claim.get("status", {}).get("nodeName") in nodes]
            return len(own) == len(nodes) and own

        for claim in until("the nodes are registered", claims):
            self.admin.delete(claim)
        until("the node is drained", lambda: all(life.gone for life in lives))
        until("the work runs on another node", lambda: self.observer.running(self.name, role) == self.size)

    def scale(self, client, change):
        self.size += change
        client.patch(self.work, {"spec": {"replicas": self.size}}, "/scale")

    def edit(self, client, **container):
        template = {"spec": {"containers": [{"name": "main", **container}]}}
        client.patch(self.work, {"spec": {"template": template}}, media="strategic-merge-patch+json")

    def intervene(self):
        match self.plot.person:
            case "halt":
                self.halt()
            case "remove-agent":
                for item in self.onboarding:
                    self.admin.delete(item)
            case "keep":
                self.person.patch(self.work, {"metadata": {"annotations": {"interlock.dev/keep": "true"}}})
            case "lower" | "raise":
                self.scale(self.person, 1 if self.plot.person == "raise" else -1)
            case "rewrite":
                # Field managers have times in whole seconds.
                self.expect_steady(time.time() + 1, self.pods, "the work has stopped")
                self.edit(self.person, image="example.com/model:2")
            case "sync":
                self.admin.named("kustomize-controller").apply(self.work)

    def halt(self, *flags):
        return self.world.interlock("halt", self.policy, "-m", "incident", "--yes", *flags, user="bob", check=False)

    # The end

    def reach_end(self):
        """Returns the time of the end, and checks that the work runs until then."""
        if self.plot.end == "revocation":
            self.interlock("grant", "revoke", "grant", "-m", "wrong data set", check=False)
            return until("the grant is revoked", self.revoked_at, every=2)
        if self.plot.end == "emergency":
            listing = self.halt()
            require(re.search(r"work of bot .*USD per hour(?s:.*)--end-workloads", listing), f"halt said: {listing}")
            ordered_at = time.time()
            self.halt("--end-workloads")
            return ordered_at
        if self.plot.end == "money":
            # The meter counts whole seconds for each pod.
            until("the money is spent", lambda: self.measurable_cost() >= self.money, self.length * 3)
            self.expect_unused_nodes_assumed()
            return time.time()
        earliest, latest = self.asked_at + self.length, self.started_at + self.length
        if self.plot.is_granted:
            earliest = latest = seconds(self.status(self.grant)["grant"]["until"])
        require(time.time() < earliest, "the machine is too slow to tell this story in time; lower --width")
        self.expect_steady(earliest - 3, lambda: self.pods() > self.lasting, "the work stopped before its end")
        # The time of a lease starts when a controller sees the change.
        return latest + self.world.downtime(since=self.asked_at)

    def revoked_at(self):
        stopped = self.status(self.grant)["grant"].get("stoppedAt")
        if not stopped:
            self.interlock("grant", "revoke", "grant", "-m", "wrong data set", check=False)
        return stopped and seconds(stopped)

    def resolve_delays(self, end):
        """Replicas of another's workload can be held. A person must hear of that, and then removes the cause."""
        if self.plot.is_added and self.plot.person == "halt":
            self.expect_overdue(end, "halt")
            require(self.pods() >= self.size, "a halt did not hold the replicas")
            end = time.time()
            self.halt("--end-workloads")
        if self.plot.is_added and "budget" in self.plot.neighbors and "crash" not in self.plot.neighbors:
            self.expect_overdue(end, "PodDisruptionBudget serving")
            until("it shrinks as far as the budget allows", lambda: self.pods() == 2, GRACE + STOP_TIME)
            end = time.time()
            self.admin.delete(self.budget)
        return end

    def expect_overdue(self, end, cause):
        def left():
            return end + REPORT_TIME - time.time()

        def is_in_status():
            text = " ".join(self.interlock("status", check=False).split())
            return re.search(f"stuck .*{cause}.*USD per hour", text)

        self.expect_message("EndOverdue", "USD per hour", seconds=left())
        until("status names the cause and the cost", is_in_status, left(), every=5)
        why = self.interlock("why", f"{self.plot.kind}/work", check=False)
        require("its end is overdue" in " ".join(why.split()), f"why says: {why}")
        # A controller that restarts has no report for a moment.
        until("doctor reports it", lambda: "EndOverdue" in self.world.interlock("doctor", check=False), left(), every=5)
        gauge = r'interlock_stuck\{reason="EndOverdue"\} [1-9]'
        until("the gauge of the alert", lambda: re.search(gauge, self.world.read("/metrics")), left(), every=5)

    def expect_gone(self, end):
        def is_gone():
            if self.pods() <= self.allowed():
                return True
            late = time.time() - end - self.world.downtime(since=end)
            require(late <= GRACE + STOP_TIME, f"{self.pods()} pods remain {late:.0f} s after the end")

        until("the pods are gone", is_gone, 600)
        self.gone_at = max(life.gone for life in self.observer.of(self.name))
        self.note = f"gone {self.gone_at - end:.0f} s after the end"

    def expect_reports(self):
        self.expect_message("grant has ended" if self.plot.is_granted else "lease has ended")
        for ended_at in [seconds(at) for at, reason, _ in self.events() if reason == "LeaseEnded"]:
            # The observer's watch can be behind.
            require(ended_at > self.gone_at - 3, "the end was reported while pods ran")
        if self.plot.is_granted:
            grant, cost = self.status(self.grant)["grant"], self.cost()
            error = len(self.observer.of(self.name)) * 3 * GPU_HOURLY / 3600
            # The start of a node is counted only by a controller that has seen it.
            error += len(self.observer.machines_of(self.name)) * 15 * 8 * GPU_HOURLY / 3600
            least, most = float(grant["spent"]), float(grant["spent"]) + float(grant["assumed"])
            require(least - error <= cost <= most + error, f"the grant reports {least}, and the observer {cost:.4f}")
        if self.plot.kind == "Job":
            require(self.admin.get(self.work)["spec"]["parallelism"] == self.size, "the Job has lost its size")

    def expect_takeover(self):
        end = self.started_at + self.length
        if self.plot.end == "revocation":
            end = self.reach_end()
        self.expect_message("no longer has an end", "per hour", seconds=REPORT_TIME)
        until("the pod that a person has added exists", lambda: len(self.observer.of(self.name)) >= self.size)
        self.expect_steady(end + GRACE + 15, lambda: self.pods() >= self.size, "work that was taken over has stopped")
        self.note = "taken over"

    def go_on(self):
        if "waker" in self.plot.neighbors:
            count, woken_at = len(self.observer.of(self.name)), time.time()
            self.admin.named("keda").patch(self.work, {"spec": {"replicas": 1}}, "/scale")
            stopped = {"replicas": 0}.items()
            until(
                "a pod starts",
                lambda: (
                    len(self.observer.of(self.name)) > count or stopped <= self.admin.get(self.work)["spec"].items()
                ),
            )
            self.expect_gone(woken_at)
        if self.plot.agent == "resume":
            patiently(lambda: self.agent.patch(self.grant, {"spec": {"grant": {"duration": "1h"}}}))
            self.admit(self.grant)
            patiently(lambda: self.agent.patch(self.work, {"spec": {"suspend": False}}))
            self.expect_running()
            self.expect_steady(time.time() + 15, self.pods, "the resumed Job was stopped")
            self.expect_gone(until("the grant is revoked", self.revoked_at, every=2))
