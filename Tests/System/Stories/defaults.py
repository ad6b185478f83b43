"""LimitRanges, whose defaults no template shows, and which can change while pods run."""

from datetime import UTC, datetime

from api import make, require, until
from grants import GrantStory
from observer import gpus_of
from team import patiently


class DefaultsStory(GrantStory):
    def set_default(self, amount, resource="nvidia.com/gpu"):
        """Kubernetes makes the maximum of a LimitRange its default."""
        limits = [{"type": "Container", "max": {resource: str(amount)}}]
        return self.admin.apply(make("LimitRange", "most", self.name, spec={"limits": limits}))

    def server(self, client):
        item = self.workload("Deployment", "server", size=2, gpus=0)
        return patiently(lambda: client.create(item))

    def restart(self, client, server):
        mark = {"kubectl.kubernetes.io/restartedAt": datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")}
        return client.patch(server, {"spec": {"template": {"metadata": {"annotations": mark}}}})

    def pod_of(self, server, gpus):
        def find():
            pods = [pod for pod in self.observer.pods.all(self.name) if pod["metadata"]["labels"]["role"] == "server"]
            is_ready = self.status(server).get("readyReplicas") == 2
            return is_ready and [gpus_of(pod) for pod in pods] == [gpus] * 2 and pods[0]["metadata"]["name"]

        return make("Pod", until(f"both pods have {gpus} GPUs", find, every=2), self.name)

    def default_gpus(self):
        self.set_default(2)
        self.refused(lambda: self.agent.create(self.named("Deployment", "endless", gpus=0)), "requires approval")
        self.begin(gpus=3)
        self.passes(self.named("Job", "explicit"))
        self.refused(lambda: self.agent.create(self.named("Job", "wide", gpus=0, size=2)), "would have 5 GPUs")
        self.passes(self.named("Deployment", "server", gpus=0))
        self.revoke(size=2)

    def default_cpus(self):
        self.set_default(16, "cpu")
        self.begin(gpus=4, cpus=4)
        job = self.named("Job", "wide", size=2)
        del job["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"]["cpu"]
        self.refused(lambda: self.agent.create(job), "would have 32 CPUs")
        self.passes(self.named("Job", "explicit"))
        self.note = "the default CPUs counted"

    def later_defaults(self):
        server = self.server(self.admin)
        for gpus in 1, 2:
            pod = self.pod_of(server, gpus - 1)
            self.set_default(gpus)
            self.refused(lambda: self.restart(self.agent, server), f"{2 * gpus - 2} → {2 * gpus} GPUs")
            self.refused(lambda pod=pod: self.agent.delete(pod), "USD per hour")
            self.restart(self.admin, server)
        pod = self.pod_of(server, 2)
        patiently(lambda: self.agent.delete(pod))
        self.note = "the replacements counted as growth"

    def unleased_defaults(self):
        self.begin(gpus=2)
        server = self.server(self.agent)
        pod = self.pod_of(server, 0)
        self.set_default(1)
        self.refused(lambda: self.agent.delete(pod), "a LimitRange gives its replacement more GPUs")
        self.restart(self.admin, server)
        self.pod_of(server, 1)
        until("the grant is revoked", self.revoked_at, every=2)
        report = until("it has ended", lambda: self.status(self.grant)["grant"].get("report"), every=2)
        require("Deployment server, which it does not end" in report, report)
        self.note = "the report named the workload outside of the grant"

    def changed_defaults(self):
        limit_range = self.set_default(2)
        self.begin(gpus=4)
        server = self.server(self.agent)
        self.pod_of(server, 2)
        self.set_default(1)
        self.refused(lambda: self.agent.patch(server, {"spec": {"replicas": 4}}), "would have 6 GPUs")
        self.admin.delete(limit_range)
        self.refused(lambda: self.agent.create(self.named("Job", "next", gpus=4)), "would have 8 GPUs")
        self.set_default(4)
        self.refused(lambda: self.restart(self.agent, server), "would have 8 GPUs")
        self.note = "the running pods kept their room"
