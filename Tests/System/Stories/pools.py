"""The start and the end of a pool's lease."""

import time

from api import require, until
from grants import GrantStory
from machines import gpu_pool


class PoolStory(GrantStory):
    def moved_job(self):
        """A person's Job loses its node during an agent's lease, and so runs on the youngest node at its end."""
        self.size, self.length = 1, 100
        self.admit(self.create(gpu_pool(self.name, size=1, ceiling=4)))
        self.person.create(self.workload("Job", "training", size=1, gpus=8, fleet=self.name))
        until("the training runs", lambda: self.observer.running(self.name, "training"))
        self.expect_steady(time.time() + 2, lambda: self.observer.running(self.name, "training"), "it has stopped")
        change = {"name": "more", "target": {"kind": "GPUNodePool", "name": "pool"}, "spec": {"replicas": 2}}
        self.request("burst", lease=f"{self.length}s", changes=[change])
        self.write(lambda: self.agent.create(self.workload("Job", size=1, gpus=8, fleet=self.name)))
        self.expect_running()
        self.lose_node("training")
        moved = self.observer.of(self.name, "training")[-1]
        until("the pool has one node", lambda: len(self.observer.fleet(self.name)) == 1, self.length + 60)
        require(not moved.deleted, "the end of the lease stopped the older Job")
        self.note = "the lease's work has stopped"

    def earlier_lease(self):
        """A task that needed no person leases no nodes once a grant bounds its agent."""
        pool = self.create(gpu_pool(self.name, size=4, ceiling=8))
        self.admit(pool)
        check = self.step(self.workload("Job", "check", size=1, gpus=0))
        change = {"name": "more", "target": {"kind": "GPUNodePool", "name": "pool"}, "spec": {"replicas": 5}}
        check["spec"]["activeDeadlineSeconds"] = 600
        task = self.request("burst", lease="20m", changes=[check, change | {"dependsOn": ["check"]}])
        require(self.status(task)["verdict"]["decision"] == "Allow", "the task has needed a person")
        until("the check runs", lambda: self.observer.running(self.name, "check"))
        self.begin(gpus=1)
        until("the grant is revoked", self.revoked_at, every=2)
        (pod,) = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "check"]
        self.world.kubelets.finish(pod)
        until("it has gone on", lambda: self.status(task)["phase"] in ("AwaitingApproval", "Succeeded"), every=1)
        require(self.status(task)["phase"] == "AwaitingApproval", "it has leased a node after the revocation")
        require(not self.status(pool).get("activeLeases"), "the pool has adopted the lease")
        self.note = "its step has waited for a person"

    def tear_down(self):
        """A namespace with a pool cannot be deleted without another approval, so it goes with the cluster."""
