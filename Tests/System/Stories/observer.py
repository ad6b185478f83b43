"""What really ran, from the API server's pods and nodes. It uses nothing of Interlock."""

import time
from dataclasses import dataclass

from api import Watch

GPU_HOURLY = 6.88


@dataclass
class Life:
    namespace: str
    role: str
    gpus: int
    bound: float = 0
    deleted: float = 0
    gone: float = 0


def gpus_of(pod):
    return int(pod["spec"]["containers"][0]["resources"].get("limits", {}).get("nvidia.com/gpu", 0))


def cost_of(lives):
    return sum(((life.gone or time.time()) - life.bound) * life.gpus for life in lives) * GPU_HOURLY / 3600


class Observer:
    def __init__(self, client):
        self.lives, self.machines, self.used = {}, {}, set()
        # By namespace. Each gets the changes of pods in the order in which they happened.
        self.listeners = {}
        self.pods = Watch(client, "Pod", self.note)
        self.nodes = Watch(client, "Node", self.note_node)

    def note_node(self, node, is_gone):
        new = Life(node["metadata"]["labels"].get("fleet"), "node", 8, bound=time.time())
        life = self.machines.setdefault(node["metadata"]["name"], new)
        if is_gone:
            life.gone = time.time()

    def note(self, pod, is_gone):
        metadata, now = pod["metadata"], time.time()
        new = Life(metadata["namespace"], metadata["labels"]["role"], gpus_of(pod))
        life = self.lives.setdefault(metadata["uid"], new)
        if pod["spec"].get("nodeName"):
            life.bound = life.bound or now
            self.used.add(pod["spec"]["nodeName"])
        if is_gone or "deletionTimestamp" in metadata:
            life.deleted = life.deleted or now
        if is_gone or pod["status"]["phase"] in ("Succeeded", "Failed"):
            life.gone = life.gone or now
        if listener := self.listeners.get(life.namespace):
            listener(pod, is_gone)

    def of(self, namespace, role="work"):
        return [life for life in list(self.lives.values()) if (life.namespace, life.role) == (namespace, role)]

    def existing(self, namespace, role="work"):
        return sum(not life.gone for life in self.of(namespace, role))

    def running(self, namespace, role="work"):
        return sum(bool(life.bound) and not (life.deleted or life.gone) for life in self.of(namespace, role))

    def cost(self, namespace):
        return cost_of(life for life in self.of(namespace) if life.bound)

    def machines_of(self, fleet):
        return [life for life in list(self.machines.values()) if life.namespace == fleet]

    def unused(self, fleet):
        return [life for name, life in list(self.machines.items()) if life.namespace == fleet and name not in self.used]

    def bill(self, fleet):
        return cost_of(self.machines_of(fleet))

    def fleet(self, name):
        return [node for node in self.nodes.all() if node["metadata"]["labels"].get("fleet") == name]
