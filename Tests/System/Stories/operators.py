"""An agent trains with the kinds of operators. No operator runs, so the stories create the pods that they need."""

import functools
import time

from api import Refusal, documents, make, require, until
from grants import GrantStory
from team import patiently


class OperatorStory(GrantStory):
    def set_up(self):
        for kind in "PyTorchJob", "RayCluster", "RayJob":
            self.define(kind)
        flags = ["-n", self.name, "--user", self.name, "--enforce", "--training"]
        self.onboarding = documents(text=self.world.interlock("agent", "onboard", "bot", *flags))
        super().set_up()

    def training(self, kind, name, replicas=1, image="example.com/model:1"):
        head, worker = (self.workload("Job", gpus=gpus)["spec"]["template"] for gpus in (0, 1))
        worker["spec"]["containers"][0]["image"] = image
        group = {"replicas": replicas, "template": worker}
        if kind == "PyTorchJob":
            return make(kind, name, self.name, spec={"pytorchReplicaSpecs": {"Worker": group}})
        spec = {"headGroupSpec": {"template": head}, "workerGroupSpecs": [group | {"groupName": "gpu"}]}
        return make(kind, name, self.name, spec={"rayClusterSpec": spec} if kind == "RayJob" else spec)

    def part_of(self, owner, item):
        """Creates what the operator would."""
        reference = {key: owner[key] for key in ("apiVersion", "kind")} | {"controller": True}
        item["metadata"]["ownerReferences"] = [reference | {key: owner["metadata"][key] for key in ("name", "uid")}]
        return self.admin.create(item)

    def is_suspended(self, item):
        spec = self.admin.get(item)["spec"]
        return spec.get("runPolicy", spec).get("suspend", False)

    def taken_training(self):
        """Only a person's raise or new image takes a workload out of the grant."""
        self.begin(gpus=30)
        edits = {
            "raised": (self.person, {"replicas": 3}),
            "rewritten": (self.person, {"image": "example.com/model:2"}),
            "lowered": (self.person, {"replicas": 1}),
            "own": (self.agent, {"replicas": 3, "image": "example.com/model:2"}),
            "queued": (self.person.named("kueue"), {"replicas": 3}),
        }
        items = [self.passes(self.training(kind, name, 2)) for kind in ("PyTorchJob", "RayCluster") for name in edits]
        until("the grant counts them", lambda: self.status(self.grant)["grant"].get("gpus") == 20)
        # The times of field managers are whole seconds.
        self.expect_steady(time.time() + 3, lambda: not self.takeovers(), "a creation was a takeover")
        for item in items:
            name = item["metadata"]["name"]
            client, change = edits[name]
            patch = {"spec": self.training(item["kind"], name, **{"replicas": 2} | change)["spec"]}
            self.write(lambda client=client, item=item, patch=patch: client.patch(item, patch))
        until("the grant is revoked", self.revoked_at, every=2)
        until("the grant has ended", lambda: self.status(self.grant)["phase"] == "Succeeded")
        running = sorted(item["metadata"]["name"] for item in items if not self.is_suspended(item))
        require(running == ["raised"] * 2 + ["rewritten"] * 2, f"these still run: {running}")
        notes = until("they are reported", lambda: len(found := self.takeovers()) == 4 and found, every=1)
        require(sum("20.64 USD per hour" in note for note in notes) == 2, f"the notices say: {notes}")
        self.note = "only what a person has raised or rewritten still runs"

    def deleted_training(self):
        """Its status counts no ready replicas, but the approver must read that its pods stop."""
        training = self.person.create(self.training("PyTorchJob", "theirs"))
        self.refused(lambda: self.agent.delete(training), "stops its pods")
        self.note = "the request has named the loss"

    def served_head(self):
        """The operator's Service is a part of the workload, but that of a person keeps the agent from stopping it."""
        self.begin(gpus=4)
        selector = {"ray.io/node-type": "head"}
        for name in "unused", "used":
            cluster = self.passes(self.training("RayCluster", name))
            head = self.workload("Pod", name, 1, 0)
            head["metadata"]["labels"] |= selector | {"ray.io/cluster": name}
            self.part_of(cluster, head)
            until("the head is ready", lambda name=name: self.ready_pods(name))
            self.pass_second()
            spec = {"selector": selector | {"ray.io/cluster": name}, "ports": [{"port": 80}]}
            self.part_of(cluster, make("Service", name, self.name, spec=spec))
        self.person.create(make("Service", "chat", self.name, spec=spec))
        stop = {"spec": {"suspend": True}}
        self.refused(lambda: self.agent.delete(cluster), "leaves Service chat")
        self.refused(lambda: self.agent.patch(cluster, stop), "leaves Service chat")
        unused = make("RayCluster", "unused", self.name)
        patiently(lambda: self.agent.patch(unused, stop))
        self.note = "only the cluster that somebody uses has waited"

    def served_job(self):
        """The same for a RayJob, whose pods and Service belong to the RayCluster that it owns."""
        self.begin(gpus=4)
        for name in "unused", "used":
            job = self.passes(self.training("RayJob", name))
            cluster, head = self.part_of(job, self.training("RayCluster", name)), self.workload("Pod", name, 1, 0)
            head["metadata"]["labels"]["ray.io/cluster"] = name
            self.part_of(cluster, head)
            until("the head is ready", lambda name=name: self.ready_pods(name))
            self.pass_second()
            spec = {"selector": {"ray.io/cluster": name}, "ports": [{"port": 80}]}
            self.part_of(cluster, make("Service", name, self.name, spec=spec))
        self.person.create(make("Service", "chat", self.name, spec=spec))
        stop = {"spec": {"suspend": True, "shutdownAfterJobFinishes": True}}
        self.refused(lambda: self.agent.delete(job), "leaves Service chat")
        self.refused(lambda: self.agent.patch(job, stop), "leaves Service chat")
        patiently(lambda: self.agent.patch(make("RayJob", "unused", self.name), stop))
        self.note = "only the job that somebody uses has waited"

    def budgeted_training(self):
        """The status of an operator's workload counts no ready pods, but a disruption budget does."""
        training = self.person.create(self.training("PyTorchJob", "theirs"))
        self.part_of(training, self.workload("Pod", "worker", 1, 0))
        until("the worker is ready", lambda: self.ready_pods("worker"))
        spec = {"minAvailable": 1, "selector": {"matchLabels": {"role": "worker"}}}
        self.person.create(make("PodDisruptionBudget", "workers", self.name, spec=spec))
        self.refused(lambda: self.agent.delete(training), "where PodDisruptionBudget workers requires 1")
        self.note = "the request has named the budget"

    def fewer_workers(self):
        """A smaller group of workers gets the verdict of a suspension, and concerns no Service of the head."""
        self.begin(gpus=4)
        cluster = self.passes(self.training("RayCluster", "own", 2))
        for name, group in ("head", "headgroup"), ("first", "gpu"), ("second", "gpu"):
            pod = self.workload("Pod", name, 1, int(group == "gpu"))
            pod["metadata"]["labels"]["ray.io/group"] = group
            self.part_of(cluster, pod)
            until("it is ready", lambda name=name: self.ready_pods(name))
        self.pass_second()
        for group in "headgroup", "gpu":
            spec = {"selector": {"ray.io/group": group}, "ports": [{"port": 80}]}
            self.person.create(make("Service", group, self.name, spec=spec))

        def resize(size):
            return self.agent.patch(cluster, {"spec": self.training("RayCluster", "own", size)["spec"]})

        text = self.refusal_of(lambda: resize(0))
        require("leave Service gpu" in text and "headgroup" not in text, text or "the write has passed")
        patiently(lambda: resize(1))
        self.note = "only the last worker has been held"

    def two_groups(self):
        """A maximum of zero also empties a group. The pods of one that is empty count as gone before they are."""
        self.begin(gpus=4)
        cluster = self.training("RayCluster", "own")
        (group,) = cluster["spec"]["workerGroupSpecs"]
        cluster["spec"]["workerGroupSpecs"] = [group | {"groupName": name, "maxReplicas": 2} for name in "ab"]
        cluster = self.passes(cluster)
        for name in "ab":
            pod = self.workload("Pod", name, 1, 1)
            pod["metadata"]["labels"] |= {"ray.io/group": name, "ray.io/node-type": "worker"}
            self.part_of(cluster, pod)
            until("it is ready", lambda name=name: self.ready_pods(name))
        self.pass_second()
        spec = {"selector": {"ray.io/node-type": "worker"}, "ports": [{"port": 80}]}
        self.person.create(make("Service", "workers", self.name, spec=spec))

        def empty(index, field):
            operation = {"op": "replace", "path": f"/spec/workerGroupSpecs/{index}/{field}", "value": 0}
            return functools.partial(self.agent.patch, cluster, [operation], media="json-patch+json")

        patiently(empty(0, "replicas"))
        for field in "replicas", "maxReplicas":
            self.refused(empty(1, field), "Service workers without a ready pod")
        self.note = "the last worker has stayed"

    def fewer_ranks(self):
        """The approver of a smaller run, or of an earlier deadline, reads what that stops."""
        training = self.person.create(self.training("PyTorchJob", "theirs", 2))
        for name in "ab":
            pod = self.workload("Pod", "worker", 1, 1)
            pod["metadata"]["name"] = name
            self.part_of(training, pod)
        until("both are ready", lambda: len(self.ready_pods("worker")) == 2)
        spec = {"minAvailable": 2, "selector": {"matchLabels": {"role": "worker"}}}
        self.person.create(make("PodDisruptionBudget", "workers", self.name, spec=spec))
        for patch, words in [
            ({"pytorchReplicaSpecs": {"Worker": {"replicas": 1}}}, "leaves 1 ready pod where PodDisruptionBudget"),
            ({"runPolicy": {"activeDeadlineSeconds": 1}}, "can stop its pods"),
        ]:
            self.refused(lambda patch=patch: self.agent.patch(training, {"spec": patch}), words)
        self.note = "both requests have named the loss"

    def kept_workers(self):
        """An operator leaves running pods as they are, so a smaller spec frees no room."""
        self.begin(gpus=5)
        job = self.passes(self.training("RayJob", "job", 3))
        cluster = self.training("RayCluster", "cluster")
        (container,) = cluster["spec"]["workerGroupSpecs"][0]["template"]["spec"]["containers"]
        container["resources"]["limits"]["nvidia.com/gpu"] = "2"
        stored, smaller = self.passes(cluster), {"spec": self.training("RayCluster", "cluster", 2)["spec"]}
        # The operator may have started a pod that no cache shows yet.
        self.refused(lambda: self.agent.patch(cluster, smaller), "suspend or delete it first")
        self.part_of(stored, self.named("Pod", "worker", gpus=2))
        until("the grant counts its pod", lambda: self.status(self.grant)["grant"].get("hourly", "0.00") != "0.00")
        patiently(lambda: self.agent.patch(job, {"spec": self.training("RayJob", "job", 1)["spec"]}))
        self.refused(lambda: self.agent.patch(cluster, smaller), "suspend or delete it first")
        self.refused(lambda: self.agent.create(self.named("Job", "more")), "would have 6 GPUs")
        patiently(lambda: self.agent.patch(job, {"spec": {"suspend": True, "shutdownAfterJobFinishes": True}}))
        self.passes(self.named("Job", "more"))
        self.note = "the old workers have kept their room"

    def ended_training(self):
        """A workload that an end has suspended is not ready, so the next step does not run."""
        self.begin(gpus=1)
        job = self.training("PyTorchJob", "train")
        train = {"name": "train", "target": {"apiVersion": job["apiVersion"], "kind": job["kind"], "name": "train"}}
        publish = {"name": "publish", "target": {"apiVersion": "v1", "kind": "ConfigMap", "name": "result"}}
        changes = [train | {"spec": job["spec"]}, publish | {"data": {"model": "a"}, "dependsOn": ["train"]}]
        task = self.request("run", changes=changes)
        until("it waits", lambda: "not running yet" in self.status(task)["message"], every=1)
        until("the grant is revoked", self.revoked_at, every=2)
        until("it has ended", lambda: self.status(task)["phase"] in ("Succeeded", "Failed", "RolledBack"), every=1)
        require("was revoked" in self.status(task)["message"], self.status(task)["message"])
        self.note = "the task has failed with the cause"

    def raised_part(self):
        """The cluster of a RayJob ends with the grant, so no plan may say that it leaves."""
        self.begin(gpus=4)
        cluster = self.part_of(self.passes(self.training("RayJob", "job")), self.training("RayCluster", "part"))
        patch = {"spec": self.training("RayCluster", "part", 3)["spec"]}
        self.refused(lambda: self.agent.patch(cluster, patch), "can exceed the GPUs of its grant")
        self.note = "the request has named the grant"

    def shown_values(self):
        """The approver reads the values that the grant covers from then on."""
        self.begin(gpus=2)
        cluster, job = self.training("RayCluster", "open"), self.training("PyTorchJob", "first")
        cluster["spec"]["headGroupSpec"]["serviceType"] = "LoadBalancer"
        job["spec"]["runPolicy"] = {"schedulingPolicy": {"priorityClass": "urgent"}}
        self.refused(lambda: self.agent.create(cluster), "serviceType=LoadBalancer")
        self.refused(lambda: self.agent.create(job), "priorityClass=urgent")
        self.note = "the requests have shown both values"

    def leased_workers(self):
        """An answer does not advise a lease that would be denied."""
        cluster = self.person.create(self.training("RayCluster", "shared"))
        patch = {"spec": self.training("RayCluster", "shared", 12)["spec"]}
        try:
            patiently(lambda: self.agent.patch(cluster, patch))
        except Refusal as refusal:
            require("requires approval" in str(refusal) and "dev/lease=" not in str(refusal), str(refusal))
        require(self.admin.get(cluster)["spec"] == cluster["spec"], "the raise has passed unasked")
        self.note = "the raise has waited, without advice that fails"
