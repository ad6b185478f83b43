"""A task scales a Deployment down and then fails, so Interlock rolls it back beside a grant or a lease."""

import time

from api import make, require, until
from grants import GrantStory
from team import patiently


class RollbackStory(GrantStory):
    def shrink(self, replicas):
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "server"}
        check = self.workload("Job", "check", size=1, gpus=0)
        check["spec"]["backoffLimit"] = 0
        changes = [{"name": "shrink", "target": target, "spec": {"replicas": replicas}}, self.step(check)]
        self.task = self.request("shrink", changes=changes, onFailure="Rollback")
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
        self.ready_pods(4, grace=1)
        self.shrink(0)
        until("the grant is revoked", self.revoked_at, every=2)
        until("the grant has ended", lambda: self.status(self.grant)["phase"] == "Succeeded")
        self.fail_check("keeps the change")
        self.expect_size(0)

    def crowded_rollback(self):
        """The rollback waits for room, and its pods then end with the grant."""
        self.begin(gpus=4)
        self.ready_pods(4, grace=1)
        self.shrink(1)
        until("the grant has room", lambda: self.status(self.grant)["grant"]["gpus"] == 1)
        job = self.passes(self.named("Job", "next", size=3))
        self.fail_check("would have 7 GPUs")
        self.expect_size(1)
        patiently(lambda: self.agent.delete(job))
        until("it is rolled back", lambda: self.status(self.task)["phase"] == "RolledBack", seconds=180, every=1)
        self.refused(lambda: self.agent.create(self.named("Job", "last")), "would have 5 GPUs")
        self.expect_steady(time.time() + 10, lambda: self.pods() == 4, "the earlier pods do not run")
        self.revoke(size=4)

    def unleased_rollback(self):
        server = self.person.create(self.named("Deployment", "server"))
        patch = {"metadata": {"annotations": {"interlock.dev/lease": "1h"}}, "spec": {"replicas": 3}}
        self.write(lambda: self.agent.patch(server, patch))
        until("the leased pods run", lambda: self.status(server).get("readyReplicas") == 3)
        self.shrink(1)
        self.fail_check("has ended its lease")
        self.expect_size(1)
