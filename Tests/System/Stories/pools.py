"""The end of a pool's lease."""

import time

from api import make, require, until
from ends import EndStory
from machines import NODE_CLASS, TYPE


class MovedJobStory(EndStory):
    """A person's Job loses its node during an agent's lease, and so runs on the youngest node when the lease ends."""

    def tell(self):
        self.size, self.length = 1, 100
        machine = {"instanceType": TYPE, "gpuClass": "nvidia-h100-80gb", "gpusPerNode": 8, "region": "us-east-1"}
        spec = {"initialReplicas": 1, "floor": 0, "ceiling": 4, "labels": {"fleet": self.name}}
        provider = {"provider": {"karpenter": {"nodeClassRef": NODE_CLASS}}}
        self.admit(self.create(make("GPUNodePool", "pool", self.name, spec=machine | spec | provider)))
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

    def tear_down(self):
        """A namespace with a pool cannot be deleted without another approval, so it goes with the cluster."""
