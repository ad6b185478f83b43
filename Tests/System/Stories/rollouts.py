"""The room that rollouts need under a limit on GPUs. The team's other workload has one GPU."""

from api import make, until
from team import Team, patiently


class RolloutStory(Team):
    def __init__(self, world, name, plot):
        super().__init__(world, name)
        self.plot, self.note = plot, "the limit held"
        policy = self.onboarding[-1]["spec"]
        policy["bounds"] = {"maxGPUs": 7}
        for entry in policy["allow"]:
            if "upTo" in entry:
                entry["upTo"] = {"gpus": 64}

    def tell(self):
        getattr(self, self.plot.kind.replace("-", "_"))()

    def server(self, name, size, grace=1):
        item = self.workload("Deployment", name, size)
        item["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = grace
        self.admin.create(item)
        until(f"{name} is ready", lambda: self.status(item).get("readyReplicas") == size)
        return item

    def set_image(self, client, item, tag="2-bad"):
        spec = {"template": {"spec": {"containers": [{"name": "main", "image": f"example.com/model:{tag}"}]}}}
        patiently(lambda: client.patch(item, {"spec": spec}, media="strategic-merge-patch+json"))

    def waits(self, send):
        self.refused(send, "can exceed the limit of 7")

    def two_rollouts(self):
        first, second = self.server("first", 2, grace=35), self.server("second", 2)
        self.set_image(self.agent, first)
        self.waits(lambda: self.agent.patch(second, {"spec": {"replicas": 3}}))
        until("the rollout is stuck", lambda: self.status(first)["replicas"] == 3)
        for item in first, second:
            self.waits(lambda item=item: self.agent.patch(item, {"spec": {"replicas": 3}}))
        self.waits(lambda: self.set_image(self.agent, second))

    def autoscale(self, most):
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "chat"}
        spec = {"scaleTargetRef": target, "minReplicas": 2, "maxReplicas": most}
        self.admin.create(make("HorizontalPodAutoscaler", "chat", self.name, spec=spec))

    def autoscaled_rollout(self, most=6, grace=1):
        item = self.server("chat", 2, grace)
        self.autoscale(most)
        self.waits(lambda: self.set_image(self.agent, item))

    def autoscaled_grace(self):
        self.autoscaled_rollout(most=4, grace=35)

    def paused_surge(self):
        item, single = self.server("chat", 2), self.server("single", 1)
        self.autoscale(4)
        self.set_image(self.agent, item)
        until("the rollout is stuck", lambda: self.status(item)["replicas"] == 3)
        paused = self.admin.patch(item, {"spec": {"paused": True}})["metadata"]["generation"]
        until("it is paused", lambda: self.status(item)["observedGeneration"] == paused)
        self.waits(lambda: self.agent.patch(single, {"spec": {"replicas": 2}}))

    def full_undo(self):
        item, single = self.server("chat", 4), self.server("single", 1)
        self.set_image(self.admin, item)
        until("the rollout is stuck", lambda: self.status(item).get("updatedReplicas") == 2)
        self.waits(lambda: self.set_image(self.agent, single))
        self.set_image(self.agent, item, 1)
