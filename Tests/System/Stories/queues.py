"""Kueue, or a stand-in for it."""

import contextlib
import json
import os

from api import Refusal, Watch, documents, free_port, make, repeat, until


class KueueStandIn:
    """Gives each Job a Workload, and lets the Job run exactly while that is active."""

    def __init__(self, world):
        world.define(world.abridged / "kueue.x-k8s.io_workloads.yaml")
        self.client, self.namespaces = world.admin.named("kueue"), set()
        self.jobs, self.workloads = Watch(self.client, "Job"), Watch(self.client, "Workload")
        repeat(self.step)

    def add_default_queue(self, namespace):
        self.namespaces.add(namespace)

    @contextlib.contextmanager
    def delayed(self, namespace):
        self.namespaces.discard(namespace)
        yield
        self.namespaces.add(namespace)

    def create(self, workload):
        """A terminating namespace keeps its Jobs until its pods are gone, and must not hold up the others."""
        try:
            self.client.create(workload)
        except Refusal as refusal:
            if "being terminated" not in str(refusal):
                raise
            self.namespaces.discard(workload["metadata"]["namespace"])

    def step(self):
        workloads = {item["metadata"]["ownerReferences"][0]["uid"]: item for item in self.workloads.all()}
        for job in self.jobs.all():
            name, namespace, uid = (job["metadata"][field] for field in ("name", "namespace", "uid"))
            if namespace not in self.namespaces:
                continue
            if uid not in workloads:
                owner = {"apiVersion": "batch/v1", "kind": "Job", "name": name, "uid": uid, "controller": True}
                spec = {"active": True, "podSets": [{"name": "main", "count": 1, "template": job["spec"]["template"]}]}
                self.create(make("Workload", f"job-{uid}", namespace, {"ownerReferences": [owner]}, spec=spec))
            elif job["spec"]["suspend"] == workloads[uid]["spec"]["active"]:
                self.client.patch(job, {"spec": {"suspend": not job["spec"]["suspend"]}})


class Kueue:
    """The real program, with its webhooks for Jobs and its own kinds."""

    def __init__(self, world):
        self.client, port, manifests = world.admin, free_port(), os.environ["KUEUE_MANIFESTS"]
        world.define(manifests)
        configuration = {
            "apiVersion": "config.kueue.x-k8s.io/v1beta2",
            "kind": "Configuration",
            "health": {"healthProbeBindAddress": "0"},
            "metrics": {"bindAddress": "0"},
            "webhook": {"host": "127.0.0.1", "port": port, "certDir": str(world.folder / "pki")},
            "leaderElection": {"leaderElect": False},
            "internalCertManagement": {"enable": False},
            "integrations": {"frameworks": ["batch/job"]},
            "featureGates": {"VisibilityOnDemand": False},
        }
        (world.folder / "kueue.json").write_text(json.dumps(configuration))
        world.start("kueue", os.environ["KUEUE"], f"--config={world.folder / 'kueue.json'}")
        for item in documents(manifests):
            if "webhooks" in item:
                groups = ("batch", "kueue.x-k8s.io")
                item["webhooks"] = [hook for hook in item["webhooks"] if hook["rules"][0]["apiGroups"][0] in groups]
                world.register(item, port, [hook["clientConfig"]["service"]["path"] for hook in item["webhooks"]])
        until("Kueue accepts a queue; see kueue.log", self.add_quota)

    def delayed(self, _):
        """The real program cannot be held up for one namespace."""
        return contextlib.nullcontext()

    def add_quota(self):
        names = ["nvidia.com/gpu", "cpu", "memory"]
        flavor = {"name": "any", "resources": [{"name": name, "nominalQuota": "1T"} for name in names]}
        spec = {"namespaceSelector": {}, "resourceGroups": [{"coveredResources": names, "flavors": [flavor]}]}
        try:
            self.client.apply(make("ResourceFlavor", "any", spec={}))
            return self.client.apply(make("ClusterQueue", "all", spec=spec)).get("status")
        except Refusal:
            return None

    def add_default_queue(self, namespace):
        queue = self.client.create(make("LocalQueue", "default", namespace, spec={"clusterQueue": "all"}))
        until("Kueue has seen the queue", lambda: self.client.get(queue).get("status"))


def start_kueue(world):
    return Kueue(world) if os.environ.get("KUEUE") else KueueStandIn(world)
