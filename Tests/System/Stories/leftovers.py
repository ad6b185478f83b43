"""Pods that outlive the object with their end, or that Kubernetes does not stop with it."""

import time
from functools import partial

from api import Client, documents, make, require, until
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
        started_at = self.lease_autoscaler()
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

    def lease_autoscaler(self, **limits):
        first = self.autoscaler(1)
        first["spec"] |= limits
        for item in self.workload("Deployment", size=1), first:
            self.person.create(item)
        self.write(lambda: self.agent.patch(first, self.leased(self.autoscaler(3))))
        started_at = time.time()
        self.expect_running()
        return started_at

    def new_autoscaler(self):
        end = self.lease_autoscaler() + self.length
        self.write(lambda: self.agent.delete(self.autoscaler(3)))
        scaler = self.autoscaler(3)
        scaler["spec"]["minReplicas"] = 1
        self.person.create(scaler)
        self.expect_steady(end + 20, lambda: self.pods() == 3, "a person's autoscaler lost its replicas")
        self.expect_message("no longer has an end", "per hour")
        self.note = "taken over"

    def lost_ends(self):
        self.length = 3600
        self.lease_autoscaler(maxReplicas=3)
        self.refused(lambda: self.agent.delete(self.autoscaler(3)), "would keep the leased replicas")
        renamed = self.autoscaler(3)
        renamed["metadata"]["name"] = "renamed"
        self.refused(lambda: self.agent.create(renamed), "would keep the leased replicas")
        server = self.person.create(self.workload("Deployment", "server", size=1))
        self.write(lambda: self.agent.patch(server, self.leased({"metadata": {}, "spec": {"replicas": 2}})))
        self.refused(lambda: self.agent.delete(server, propagationPolicy="Orphan"), "would keep the leased replicas")
        peer, self.length = self.add_peer(), 30
        self.refused(lambda: peer.patch(server, self.leased({"metadata": {}})), "only agent bot can change")
        self.refused(lambda: peer.patch(self.autoscaler(3), self.autoscaler(4)), "agent bot has leased its size")
        # Without metrics, the autoscaler keeps its replicas.
        until("the autoscaler has acted", lambda: self.status(self.autoscaler(3)).get("desiredReplicas") == 3)
        self.write(lambda: self.agent.patch(self.autoscaler(3), {"spec": {"minReplicas": 1}}))
        self.refused(lambda: self.agent.delete(self.autoscaler(3)), "would keep the leased replicas")
        self.note = "refused"

    def owned_volume(self):
        self.length, pod = 20, self.workload("Pod")
        uid = self.write(lambda: self.agent.create(self.leased(pod)))["metadata"]["uid"]
        owned = {"ownerReferences": [{"apiVersion": "v1", "kind": "Pod", "name": "work", "uid": uid}]}
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        claim = self.person.create(make("PersistentVolumeClaim", "data", self.name, owned, spec=spec))
        self.expect_message("EndOverdue", "PersistentVolumeClaim data", seconds=120)
        self.person.patch(claim, {"metadata": {"ownerReferences": None}})
        self.expect_gone(time.time())
        require("deletionTimestamp" not in self.admin.get(claim)["metadata"], "the end deleted a volume")

    def add_peer(self):
        user = f"{self.name}-peer"
        onboarding = self.interlock("agent", "onboard", "peer", "--user", user, "--enforce", user="admin")
        for item in documents(text=onboarding):
            self.create(item)
        self.owned.append(make("GuardPolicy", f"interlock-halt-{user}"))
        return Client(self.world.folder, "kubectl", agent=user)

    def two_agents(self):
        peer = self.add_peer()
        self.work = self.person.create(self.workload("Deployment", size=1))
        for client, size in (self.agent, 3), (peer, 4):
            self.write(partial(client.patch, self.work, {"spec": {"replicas": size}}, "/scale"))
        self.size = 4
        self.expect_running()
        for policy, lasting in (f"{self.name}-peer", 3), (self.policy, 1):
            self.policy, self.lasting, ordered_at = policy, lasting, time.time()
            self.halt("--end-workloads")
            self.expect_gone(ordered_at)
            self.expect_steady(time.time() + 5, lambda: self.pods() == self.lasting, "another's replica was stopped")

    def shared_lease(self):
        peer = self.add_peer()
        self.work = self.person.create(self.workload("Deployment", size=1))
        for client, size in (self.agent, 2), (peer, 3):
            self.write(partial(client.patch, self.work, {"spec": {"replicas": size}}, "/scale"))
        self.refused(lambda: self.agent.patch(self.work, self.leased({"metadata": {}})), "what agent peer has added")
        self.write(lambda: peer.patch(self.work, self.leased({"metadata": {}})))
        end = time.time() + self.length
        self.expect_leases(1)
        self.write(lambda: self.agent.patch(self.work, {"spec": {"replicas": 4}}, "/scale"))
        until("the observer has seen all pods", lambda: self.pods() == 4)
        self.length, self.lasting = 5, 2
        self.refused(lambda: peer.patch(self.work, self.leased({"metadata": {}})), "a shorter lease")
        self.expect_gone(end + self.world.downtime(since=end - 60))
        self.expect_steady(time.time() + 5, lambda: self.pods() == 2, "a replica without a lease was stopped")

    def shared_task(self):
        peer = self.add_peer()
        self.work = self.person.create(self.workload("Deployment", size=1))
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "work"}
        task = self.request("more", lease="1h", changes=[{"name": "more", "target": target, "spec": {"replicas": 2}}])
        until("the task is done", lambda: self.status(task)["phase"] == "Succeeded", every=2)
        self.write(lambda: peer.patch(self.work, {"spec": {"replicas": 3}}, "/scale"))
        self.expect_running()
        self.person.delete(task)
        self.expect_steady(time.time() + 80, lambda: self.pods() == 3, "another agent's replica ended early")
        self.note = "it keeps its end"
