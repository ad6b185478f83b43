"""Pods that outlive the object with their end, or that Kubernetes does not stop with it."""

import time

from api import make, require, until
from grants import GrantStory


class LeftoverStory(GrantStory):
    def leased(self, item):
        item["metadata"]["annotations"] = {"interlock.dev/lease": f"{self.length}s"}
        return item

    def expect_end(self, started_at):
        self.expect_gone(started_at + self.length + self.world.downtime(since=started_at))

    def expect_leases(self, count):
        def running():
            leases = self.status(make("SpendLedger", "interlock-workloads"))["leases"]
            return sum(item["namespace"] == self.name and "from" in item and "endedAt" not in item for item in leases)

        until(f"{count} leases run", lambda: running() == count, every=3)

    def delete_like_a_library(self, client, item):
        """Without a propagation policy, Kubernetes orphans the pods of a Job."""
        return client.send("DELETE", client.path(item))

    def autoscaler(self, replicas):
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "work"}
        spec = {"scaleTargetRef": target, "minReplicas": replicas, "maxReplicas": replicas}
        return make("HorizontalPodAutoscaler", "auto", self.name, spec=spec)

    def plain_delete(self):
        job = self.leased(self.workload("Job", size=3))
        self.write(lambda: self.agent.create(job))
        started_at = time.time()
        self.expect_running()
        self.write(lambda: self.delete_like_a_library(self.agent, job))
        self.expect_end(started_at)

    def persons_delete(self):
        names = {"Job": "long" * 15, "StatefulSet": "ranks", "Deployment": "server"}
        items = [self.leased(self.named(kind, name)) for kind, name in names.items()]
        for item in items:
            self.write(lambda item=item: self.agent.create(item))
        self.expect_running()
        self.expect_leases(3)
        for item in items:
            self.person.delete(item, propagationPolicy="Orphan")
        for item in items:
            self.expect_message("without its pods", item["metadata"]["name"], seconds=120)
        self.note = "reported"

    def generated_name(self):
        self.admin.patch(make("GuardPolicy", self.policy), {"spec": {"allow": [{"kinds": ["Job.batch"]}]}})
        generated, orphaned = self.workload("Job", size=2), self.named("Job", "orphaned")
        generated["metadata"]["generateName"] = generated["metadata"].pop("name") + "-"
        for job in generated, orphaned:
            self.write(lambda job=job: self.agent.create(job))
        self.expect_running()
        self.write(lambda: self.delete_like_a_library(self.agent, orphaned))
        self.halt()
        ordered_at = time.time()
        self.halt("--end-workloads")
        self.expect_gone(ordered_at)

    def lost_autoscaler(self):
        self.lasting = 1
        for item in self.workload("Deployment", size=1), self.autoscaler(1):
            self.person.create(item)
        self.write(lambda: self.agent.patch(self.autoscaler(1), self.leased(self.autoscaler(3))))
        started_at = time.time()
        self.expect_running()
        self.write(lambda: self.agent.delete(self.autoscaler(3)))
        self.refused(lambda: self.agent.create(self.autoscaler(3)), "would keep the leased replicas")
        self.expect_end(started_at)
        require(self.pods() == 1, "the owner's own replica was stopped")

    def paused_rollout(self):
        self.work = self.leased(self.workload("Deployment", size=3))
        self.write(lambda: self.agent.create(self.work))
        started_at = time.time()
        self.expect_running()
        pod = next(pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["name"].startswith("work"))
        self.person.patch(make("Pod", pod["metadata"]["name"], self.name), {"metadata": {"labels": {"role": "debug"}}})
        self.lasting = 1
        until("the pod is replaced", lambda: self.pods() == 4)
        self.world.kubelets.crashed.add(self.name)
        self.edit(self.admin.named("Reloader"), env=[{"name": "RELOADED", "value": "1"}])
        until("the rollout has begun", lambda: self.pods() > 4)
        strategy = {"type": "Recreate", "rollingUpdate": None}
        self.person.patch(self.work, {"spec": {"paused": True, "strategy": strategy}})
        self.expect_end(started_at)
        self.expect_message("lease has ended", "taken out of it keeps running")

    def owners_replicas(self):
        self.work = self.person.create(self.workload("Deployment", size=1))
        more = {"metadata": {"annotations": {"interlock.dev/lease": "1h"}}, "spec": {"replicas": 3}}
        self.write(lambda: self.agent.patch(self.work, more))
        self.expect_running()
        self.expect_leases(1)
        self.scale(self.person, -2)
        self.expect_leases(0)
        self.scale(self.person, +1)
        listing = self.halt("--end-workloads")
        require("no record" in listing, f"halt took the owner's replicas for the agent's: {listing}")
        self.note = "the halt left them"
