"""One namespace with an onboarded agent, an approver, and somebody else's workload."""

import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from api import Client, Failure, Refusal, make, require, run, until, version_of

GRACE = 5


def patiently(send):
    """Repeats a write during a restart, while a new role or agent is unknown, or a deleted policy holds it."""
    end = time.time() + 90
    while True:
        try:
            return send()
        except Refusal as refusal:
            causes = r"cannot \w+ resource|no admitted AgentConfig|webhook did not answer|still applies until"
            passes = refusal.code >= 500 or re.search(causes, str(refusal))
            if not passes or "Repeating it will not help" in str(refusal) or time.time() > end:
                raise
            time.sleep(1)


class Team:
    def __init__(self, world, name, is_direct_only=False):
        self.world, self.name, self.admin, self.observer = world, name, world.admin, world.observer
        # Both use kubectl, so their field managers do not tell them apart.
        self.agent, self.person = Client(world.folder, "kubectl", agent=name), Client(world.folder, "kubectl")
        onboarding = world.direct_onboarding if is_direct_only else world.onboarding
        self.onboarding = json.loads(onboarding.replace("placeholder", name))
        self.policy = f"{name}-bot"
        self.owned = [make("Namespace", name)]

    def set_up(self):
        self.admin.create(self.owned[0])
        receiver = {"webhook": {"url": f"{self.world.chat}/{self.name}", "format": "Slack"}}
        spec = {"enforcement": "Warn", "match": {"namespaces": [self.name]}, "escalateTo": receiver}
        for item in [make("GuardPolicy", f"{self.name}-chat", spec=spec), *self.onboarding]:
            self.create(item)
        self.admin.create(self.workload("Deployment", "other", size=1))
        config = make("AgentConfig", "bot", self.name)
        until("the agent is admitted", lambda: self.status(config).get("admitted"))
        until("the other workload runs", lambda: self.observer.running(self.name, "other"))

    def create(self, item):
        self.owned.append(item)
        return patiently(lambda: self.admin.create(item))

    @contextmanager
    def undisturbed(self):
        """For clients that do not repeat a write: Interlock judges those of the agent, and does not restart."""
        with self.world.uptime:
            probe = make("ConfigMap", "probe", self.name)
            patiently(
                lambda: self.agent.send("POST", self.admin.collection("ConfigMap", self.name) + "?dryRun=All", probe)
            )
            yield

    def kubectl(self, *arguments):
        with self.undisturbed():
            return run("kubectl", *arguments, "-n", self.name, "--as", self.name, "--as-group", "ai-agents")

    def tear_down(self):
        # A restart can be minutes away, and the next stories need the GPUs.
        self.admin.delete(self.owned[0])
        self.world.finished.append(self.name)
        items = [*self.owned[1:], make("GuardPolicy", f"interlock-halt-{self.policy}")]
        self.world.discard([item for item in items if "namespace" not in item["metadata"]])

    def define(self, kind):
        """Adds a kind without a schema, for which no controller runs."""
        (group, version), plural = version_of(kind).split("/"), f"{kind.lower()}s"
        schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
        served = {"name": version, "served": True, "storage": True, "schema": schema}
        spec = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": [served]}
        definition = make("CustomResourceDefinition", f"{plural}.{group}", spec=spec)
        # The API server requires it for the groups of Kubernetes.
        definition["metadata"]["annotations"] = {"api-approved.kubernetes.io": "unapproved, only for tests"}
        self.admin.apply(definition)
        run("kubectl", "wait", f"crd/{plural}.{group}", "--for=condition=Established")

    def workload(self, kind, role="work", size=2, gpus=1, fleet="fixed"):
        labels, limits = {"role": role}, {"cpu": "1", "memory": "1Gi", "nvidia.com/gpu": str(gpus)}
        if not gpus:
            del limits["nvidia.com/gpu"]
        pod = {
            "nodeSelector": {"fleet": fleet},
            "terminationGracePeriodSeconds": GRACE,
            "restartPolicy": "Always" if kind in ("Deployment", "StatefulSet") else "Never",
            "containers": [{"name": "main", "image": "example.com/model:1", "resources": {"limits": limits}}],
        }
        template = {"metadata": {"labels": labels}, "spec": pod}
        job = {"parallelism": size, "completions": size, "template": template}
        specs = {
            "Pod": pod,
            "Job": job,
            "CronJob": {"schedule": "* * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": {"spec": job}},
        }
        spec = specs.get(kind, {"replicas": size, "selector": {"matchLabels": labels}, "template": template})
        return make(kind, role, self.name, {"labels": dict(labels), "annotations": {}}, spec=spec)

    def status(self, item):
        return self.admin.get(item).get("status", {})

    def await_gpus(self, count):
        """No webhook sees a person's write, so Interlock learns of it only from its watch."""
        policy = make("GuardPolicy", self.policy)
        until(f"{count} GPUs count", lambda: self.status(policy).get("gpusCommitted") == count)

    def ready_pods(self, role):
        return {
            pod["metadata"]["name"]
            for pod in self.observer.pods.all(self.name)
            if pod["metadata"]["labels"]["role"] == role
            and any(c["type"] == "Ready" and c["status"] == "True" for c in pod["status"].get("conditions", []))
        }

    def replace_pod(self, role):
        # After a rollout, the former pod is still ready for a moment while it terminates.
        (old,) = until("one pod is ready", lambda: len(pods := self.ready_pods(role)) == 1 and pods)
        self.person.delete(make("Pod", old, self.name))
        (new,) = until("it is replaced", lambda: self.ready_pods(role) - {old})
        return new

    def interlock(self, *arguments, user="alice", check=True):
        return self.world.interlock(*arguments, "-n", self.name, user=user, check=check)

    def pass_second(self):
        """Managed fields and the ledger have whole seconds, so a write counts as later only in the next one."""
        end = int(time.time()) + 1
        until("a second has passed", lambda: time.time() > end)

    def scaler_of(self, name, most, least=1):
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
        spec = {"scaleTargetRef": target, "minReplicas": least, "maxReplicas": most}
        return make("HorizontalPodAutoscaler", name, self.name, spec=spec)

    def reader_of(self, key):
        """A workload that cannot start without a key of the ConfigMap `settings`."""
        item = self.workload("Deployment", "reader", 1, 0)
        source = {"configMapKeyRef": {"name": "settings", "key": key}}
        item["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "VALUE", "valueFrom": source}]
        return item

    def write(self, send):
        """A write of the agent, which is approved if it has to be."""
        try:
            return patiently(send)
        except Refusal as refusal:
            task = re.search(r"interlock wait (\S+)", str(refusal))
            require(task, str(refusal))
            self.admit(make("AgentTask", task[1], self.name))
            return patiently(send)

    def refused(self, send, words):
        """Returns the name of the task that waits, if there is one."""
        try:
            patiently(send)
        except Refusal as refusal:
            require(words in str(refusal), f"expected {words!r} in: {refusal}")
            return "".join(re.findall(r"interlock wait (\S+)", str(refusal)))
        raise Failure(f"a write passed that should have been refused with {words!r}")

    def refusal_of(self, send):
        """Returns the message, or nothing if the write passes."""
        try:
            patiently(send)
        except Refusal as refusal:
            return str(refusal)
        return ""

    def refusals_among(self, writes):
        """Sends them at the same time. All can be refused, because one that is judged again may meet the others."""
        with self.undisturbed(), ThreadPoolExecutor() as pool:
            return [text for text in pool.map(self.refusal_of, writes) if text]

    def submit(self, name, **spec):
        reasons = {"agent": "bot", "objective": "Run an experiment", "justification": "It is due today"}
        return patiently(lambda: self.agent.create(make("AgentTask", name, self.name, spec=reasons | spec)))

    def request(self, name, **spec):
        task = self.submit(name, **spec)
        self.admit(task)
        return task

    def admit(self, item, *terms):
        def is_admitted():
            live = self.admin.get(item)
            status = live.get("status", {})
            if status.get("observedGeneration") != live["metadata"]["generation"]:
                return False
            require(status.get("phase") not in ("Denied", "Failed"), status.get("message"))
            if status.get("needs") and "plan" in status:
                address = f"{item['kind'].lower()}/{item['metadata']['name']}"
                self.interlock(
                    "approve", address, "-m", "go", "--yes", "--digest", status["plan"]["digest"], *terms, check=False
                )
            return status.get("admission") or status.get("admitted")

        until(f"{item['metadata']['name']} is admitted", is_admitted, every=1)

    def expect_message(self, *words, seconds=60):
        def has_arrived():
            texts = [text for name, text in self.world.messages if name == self.name]
            return any(all(word in text for word in words) for text in texts)

        until(f"a notification with {words}", has_arrived, seconds)

    def events(self):
        found = self.admin.send("GET", self.admin.collection("Event", self.name))["items"]
        return sorted(
            (item["eventTime"] or item["lastTimestamp"], item["reason"], item.get("message", "")) for item in found
        )

    def takeovers(self):
        return [message for _, reason, message in self.events() if reason == "LeaseTakenOver"]

    def describe_pods(self):
        def describe(pod):
            metadata, status = pod["metadata"], pod["status"]
            state = "Terminating" if "deletionTimestamp" in metadata else status["phase"]
            problems = "".join(f" ({item['message']})" for item in status.get("conditions", []) if item.get("message"))
            return f"{metadata['name']} from {metadata['creationTimestamp']} is {state}{problems}"

        return "; ".join(map(describe, self.observer.pods.all(self.name)[:12])) or "none"

    def expect_others_unharmed(self):
        lives = self.observer.of(self.name, "other")
        require(not any(life.deleted for life in lives), "a pod of somebody else was stopped")
