"""Simulated kubelets, and Karpenter or a stand-in for it."""

import contextlib
import itertools
import json
import os
import time

from api import Refusal, Watch, condition, free_port, make, repeat, seconds, timestamp
from observer import gpus_of

TYPE = "p5.48xlarge"
RESOURCES = {"cpu": "192", "memory": "2048Gi", "pods": "110", "nvidia.com/gpu": "8"}
PLACE = {
    "topology.kubernetes.io/region": "us-east-1",
    "topology.kubernetes.io/zone": "us-east-1a",
    "karpenter.sh/capacity-type": "on-demand",
}
LABELS = {"node.kubernetes.io/instance-type": TYPE, **PLACE}
NODE_CLASS = {"group": "karpenter.kwok.sh", "kind": "KWOKNodeClass", "name": "gpu"}


def node(name, labels):
    status = {"capacity": RESOURCES, "allocatable": RESOURCES}
    return make("Node", name, metadata={"labels": LABELS | labels | {"kubernetes.io/hostname": name}}, status=status)


def requirements(labels):
    return [{"key": key, "operator": "In", "values": [value]} for key, value in labels.items()]


def node_pool(name):
    spec = {"nodeClassRef": NODE_CLASS, "requirements": requirements(LABELS)}
    template = {"metadata": {"labels": {"fleet": name}}, "spec": spec}
    disruption = {"consolidationPolicy": "WhenEmpty", "consolidateAfter": "10s"}
    return make("NodePool", name, spec={"template": template, "disruption": disruption})


def gpu_pool(namespace, size, ceiling):
    machine = {"instanceType": TYPE, "gpuClass": "nvidia-h100-80gb", "gpusPerNode": 8, "region": "us-east-1"}
    spec = {"initialReplicas": size, "floor": 0, "ceiling": ceiling, "labels": {"fleet": namespace}}
    provider = {"provider": {"karpenter": {"nodeClassRef": NODE_CLASS}}}
    return make("GPUNodePool", "pool", namespace, spec=machine | spec | provider)


def room_of(pod):
    """In eighths of a node."""
    return 8 if "affinity" in pod["spec"] else max(1, gpus_of(pod))


class Kubelets:
    """Pods start at once, and use all of their grace period."""

    def __init__(self, client, observer):
        self.client, self.observer = client.named("kubelet"), observer
        # The namespaces whose work is not ready.
        self.crashed = set()
        # The namespaces and roles whose new pods never start.
        self.stalled = set()
        repeat(self.register)
        repeat(self.step)

    def register(self):
        for item in self.observer.nodes.all():
            taints = item["spec"].get("taints", [])
            kept = [taint for taint in taints if taint["key"] != "node.kubernetes.io/not-ready"]
            if not item["status"].get("conditions"):
                status = {"capacity": RESOURCES, "allocatable": RESOURCES, "conditions": [condition("Ready")]}
                self.client.patch(item, {"status": status}, "/status")
            elif kept != taints:
                version = {"resourceVersion": item["metadata"]["resourceVersion"]}
                self.client.patch(item, {"metadata": version, "spec": {"taints": kept}})

    def step(self):
        for pod in self.observer.pods.all():
            if pod["spec"].get("nodeName"):
                # The watch can be behind the last step.
                with contextlib.suppress(Refusal):
                    self.follow(pod)

    def follow(self, pod):
        metadata, status = pod["metadata"], pod["status"]
        is_ready = metadata["namespace"] not in self.crashed or metadata["labels"]["role"] != "work"
        is_ready = is_ready and not pod["spec"]["containers"][0]["image"].endswith("-bad")
        shown = {item["type"]: item["status"] for item in status.get("conditions", [])}
        if "deletionTimestamp" not in metadata:
            if (
                shown.get("Ready") != str(is_ready)
                and (metadata["namespace"], metadata["labels"]["role"]) not in self.stalled
            ):
                self.report(pod, "Running", is_ready, {"running": {"startedAt": timestamp()}})
        elif seconds(metadata["deletionTimestamp"]) <= time.time():
            if status["phase"] != "Failed":
                ended = {"exitCode": 137, "finishedAt": timestamp()}
                self.report(pod, "Failed", False, {"running": None, "terminated": ended})
            self.client.delete(pod, gracePeriodSeconds=0, preconditions={"uid": metadata["uid"]})

    def finish(self, pod, code=0):
        ended = {"exitCode": code, "finishedAt": timestamp()}
        self.report(pod, "Failed" if code else "Succeeded", False, {"running": None, "terminated": ended})

    def report(self, pod, phase, is_ready, state):
        status = {
            "phase": phase,
            "startTime": pod["status"].get("startTime", timestamp()),
            "conditions": [condition("Ready", is_ready)],
            "containerStatuses": [{"name": "main", "ready": is_ready, "state": state}],
        }
        patch = {"metadata": {"uid": pod["metadata"]["uid"]}, "status": status}
        self.client.patch(pod, patch, "/status", "strategic-merge-patch+json")


class KarpenterStandIn:
    """Launches nodes for pending pods or a static size, drains those of deleted NodeClaims, and removes empty ones."""

    def __init__(self, client, observer):
        self.client, self.observer = client.named("karpenter"), observer
        self.pools, self.numbers, self.busy = Watch(client, "NodePool"), itertools.count(), {}
        repeat(self.step, every=1)

    def step(self):
        claims = self.client.send("GET", self.client.collection("NodeClaim"))["items"]
        for pool in self.pools.all():
            name, spec = pool["metadata"]["name"], pool["spec"]
            labels = spec["template"]["metadata"]["labels"] | {"karpenter.sh/nodepool": name}
            own = [claim for claim in claims if claim["metadata"]["labels"]["karpenter.sh/nodepool"] == name]
            pods = self.observer.pods.all(labels["fleet"])
            selecting = [pod for pod in pods if pod["spec"]["nodeSelector"].get("fleet") == labels["fleet"]]
            wanted = spec.get("replicas", -(-sum(map(room_of, selecting)) // 8))
            if len(own) < min(wanted, int(spec.get("limits", {}).get("nodes", wanted))):
                self.launch(f"{name}-{next(self.numbers)}", labels)
            ready = condition("Ready") | {"observedGeneration": pool["metadata"]["generation"]}
            status = pool.get("status", {"conditions": [{}]})
            if (status.get("nodes"), status["conditions"][0].get("observedGeneration")) != (
                len(own),
                ready["observedGeneration"],
            ):
                self.client.patch(pool, {"status": {"nodes": len(own), "conditions": [ready]}}, "/status")
            for claim in own:
                self.follow(
                    claim, [pod for pod in pods if pod["spec"].get("nodeName") == claim["metadata"]["name"]], spec
                )

    def launch(self, name, labels):
        metadata = {"labels": LABELS | labels, "finalizers": ["karpenter.sh/termination"]}
        spec = {"nodeClassRef": NODE_CLASS, "requirements": requirements(LABELS)}
        claim = self.client.create(make("NodeClaim", name, metadata=metadata, spec=spec))
        self.client.create(node(name, labels))
        conditions = [condition(step) for step in ("Launched", "Registered", "Initialized", "Ready")]
        status = {"nodeName": name, "providerID": f"story://{name}", "capacity": RESOURCES, "conditions": conditions}
        self.client.patch(claim, {"status": status}, "/status")

    def follow(self, claim, pods, spec):
        name = claim["metadata"]["name"]
        if "deletionTimestamp" in claim["metadata"]:
            self.client.patch(make("Node", name), {"spec": {"unschedulable": True}})
            for pod in pods:
                self.client.delete(pod)
            if not pods:
                self.client.delete(make("Node", name))
                self.client.patch(claim, {"metadata": {"finalizers": None}})
        elif pods or "replicas" in spec or name not in self.busy:
            self.busy[name] = time.time()
        elif time.time() - self.busy[name] > 20:
            self.client.delete(claim)


def start_karpenter(world):
    program = os.environ.get("KARPENTER")
    if not program:
        world.define(*world.abridged.glob("karpenter.*"))
        KarpenterStandIn(world.admin, world.observer)
        return
    world.define(os.environ["KARPENTER_MANIFESTS"])
    world.admin.create(make("KWOKNodeClass", "gpu", spec={}))
    claims = Watch(world.admin, "NodeClaim")

    def correct_capacity():
        """Unlike a cloud, kwok reports the requests of the first pods as the capacity of a machine."""
        for claim in claims.all():
            if claim.get("status", {}).get("capacity", RESOURCES).get("cpu") != RESOURCES["cpu"]:
                world.admin.patch(claim, {"status": {"capacity": RESOURCES}}, "/status")

    repeat(correct_capacity)
    offering = {"Price": 55.04, "Available": True, "Requirements": requirements(PLACE)}
    machine = {"name": TYPE, "architecture": "amd64", "operatingSystems": ["linux"], "resources": RESOURCES}
    types = world.folder / "instance-types.json"
    types.write_text(json.dumps([machine | {"offerings": [offering]}]))
    world.start(
        "karpenter",
        program,
        f"--instance-types-file-path={types}",
        "--disable-leader-election",
        f"--metrics-port={free_port()}",
        f"--health-probe-port={free_port()}",
        "--feature-gates=StaticCapacity=true",
    )
