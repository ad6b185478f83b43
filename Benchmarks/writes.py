"""Times an allowed write by an agent, and the same write by a person with and without the webhook.

`make bench-writes` starts a node and calls this: writes.py FOLDER ON_NODE.
docs/contributing/benchmarks.md describes the method.
"""

import base64
import http.client
import json
import os
import random
import ssl
import statistics
import subprocess
import sys
import time
import urllib.parse
from collections import defaultdict
from collections.abc import Callable
from pathlib import Path
from typing import Any

SYSTEM, NAMESPACE, AGENT, PERSON = "interlock-system", "shop", "agent", "alice"
# In the order of the table. The last two are measured while the agent is idle, so that only the webhook differs.
SERIES = ["an agent", "a person", "a person alone", "without the webhook"]
CONFIGURATION = "validatingwebhookconfiguration/interlock-writes"
# A label that chooses the replica which the API server calls.
ANSWERS = "example.com/answers"
ROUNDS = int(os.environ.get("BENCH_ROUNDS") or 10)
# Of each write by each user in a round, after one that is not counted.
SAMPLES = {"connection": 10, "kubectl": 3}
# Seconds before each write, so that what follows one write does not slow the next.
PAUSE = 0.1


def run(*command: str | Path, text: str = "") -> str:
    result = subprocess.run(command, input=text, capture_output=True, text=True, timeout=600)
    if result.returncode != 0:
        sys.exit(f"error: {' '.join(map(str, command))} failed:\n{result.stdout}{result.stderr}")
    return result.stdout


def get(*what: str) -> Any:
    return json.loads(run("kubectl", "get", *what, "--namespace", SYSTEM, "--output", "json"))


def wait_until(what: str, condition: Callable[[], bool]) -> None:
    end = time.monotonic() + 180
    while not condition():
        if time.monotonic() > end:
            sys.exit(f"error: after 180 s, it is still not true that {what}")
        time.sleep(0.2)


class Writer:
    """A user with a token, a Deployment and a connection of their own."""

    def __init__(self, name: str, token: str, work: Path) -> None:
        config = json.loads(run("kubectl", "config", "view", "--raw", "--minify", "--output", "json"))
        config["users"][0]["user"] = {"token": token}
        config["contexts"][0]["context"]["namespace"] = NAMESPACE
        self.name, self.kubeconfig = name, work / f"{name}.kubeconfig"
        self.kubeconfig.write_text(json.dumps(config))
        cluster = config["clusters"][0]["cluster"]
        context = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
        # The authority of the test cluster has no key usage.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        self.connection = http.client.HTTPSConnection(urllib.parse.urlsplit(cluster["server"]).netloc, context=context)
        self.headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/merge-patch+json"}
        self.notes, self.replicas = 0, 2

    def patch(self, suffix: str, body: object) -> tuple[http.client.HTTPResponse, str]:
        path = f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments/{self.name}{suffix}"
        self.connection.request("PATCH", path, json.dumps(body).encode(), self.headers)
        response = self.connection.getresponse()
        return response, response.read().decode()

    def verdict(self) -> str | None:
        """The warning for a dry run; None if it is refused."""
        response, _ = self.patch("?dryRun=All", {"metadata": {"annotations": {"note": "probe"}}})
        return response.getheader("Warning", "") if response.status == 200 else None

    def write(self, operation: str, client: str) -> float:
        """Seconds for a write that changes the object."""
        body: object
        if operation == "annotate":
            self.notes += 1
            suffix, body = "", {"metadata": {"annotations": {"note": str(self.notes)}}}
            arguments = ["--overwrite", f"note={self.notes}"]
        else:
            self.replicas = 5 - self.replicas
            suffix, body = "/scale", {"spec": {"replicas": self.replicas}}
            arguments = [f"--replicas={self.replicas}"]
        time.sleep(PAUSE)
        start = time.perf_counter()
        if client == "kubectl":
            run("kubectl", "--kubeconfig", self.kubeconfig, operation, f"deployment/{self.name}", *arguments)
        else:
            response, text = self.patch(suffix, body)
            if response.status != 200:
                sys.exit(f"error: a write of {self.name} was refused: {text}")
        return time.perf_counter() - start


def deployment(name: str) -> str:
    """It is paused from the start, so it has a cost and no pods."""
    container = {"name": "server", "image": "example.com/server:1.0", "resources": {"limits": {"nvidia.com/gpu": 1}}}
    pod = {"nodeSelector": {"node.kubernetes.io/instance-type": "g6.xlarge"}, "containers": [container]}
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    spec = {"paused": True, "replicas": 2, "selector": {"matchLabels": {"app": name}}, "template": template}
    return json.dumps({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec})


def install(work: Path, on_node: str) -> tuple[Writer, Writer]:
    with next(work.glob("dist/*-image.tar")).open("rb") as image:
        load = [on_node, str(work / "cluster"), "ctr", "--namespace", "k8s.io", "images", "import", "-"]
        subprocess.run(load, stdin=image, stdout=subprocess.DEVNULL, check=True)
    values = json.dumps({"guardWrites": True, "agentGroups": ["system:serviceaccounts:ai-agents"]})
    chart = next(work.glob("dist/*.tgz"))
    run("helm", "install", "interlock", chart, "-n", SYSTEM, "--create-namespace", "--values", "-", text=values)
    run("kubectl", "rollout", "status", "deployment/interlock", "-n", SYSTEM, "--timeout=5m")
    run("kubectl", "apply", "-f", Path(__file__).parent.parent / "examples/story/02-prices.yaml")
    run("kubectl", "create", "namespace", NAMESPACE)
    run("kubectl", "create", "rolebinding", PERSON, "--clusterrole=edit", f"--user={PERSON}", "-n", NAMESPACE)
    for name in AGENT, PERSON:
        run("kubectl", "create", "-n", NAMESPACE, "-f", "-", text=deployment(name))
    run("kubectl", "apply", "-f", "-", text=run("interlock", "agent", "onboard", AGENT, "-n", NAMESPACE, "--enforce"))
    policy, budget = f"guardpolicy/{NAMESPACE}-{AGENT}", {"spec": {"budget": {"currency": "USD", "maxHourly": "100"}}}
    run("kubectl", "patch", policy, "--type=merge", "-p", json.dumps(budget))
    run("kubectl", "wait", policy, f"agentconfig/{AGENT}", "-n", NAMESPACE, "--for=condition=Ready", "--timeout=3m")
    token = run("kubectl", "create", "token", AGENT, "-n", "ai-agents", "--duration=2h").strip()
    return Writer(AGENT, token, work), Writer(PERSON, (work / f"cluster/pki/{PERSON}.token").read_text(), work)


def replicas() -> dict[str, str]:
    """The pods of the controller by their role."""
    holders = " ".join(lease["spec"].get("holderIdentity", "") for lease in get("leases")["items"])
    pods = [pod["metadata"]["name"] for pod in get("pods", "--selector", "app.kubernetes.io/name=interlock")["items"]]
    return {"leader" if pod in holders else "follower": pod for pod in pods}


def measure(agent: Writer, person: Writer) -> dict[tuple[str, str, str], list[float]]:
    """Seconds by operation, client and series."""
    configuration = get(CONFIGURATION)
    configuration["metadata"] = {"name": configuration["metadata"]["name"]}
    seconds: dict[tuple[str, str, str], list[float]] = defaultdict(list)
    order = random.Random(0)

    def sample(*users: tuple[str, Writer]) -> None:
        for operation in "annotate", "scale":
            for client, count in SAMPLES.items():
                for _, writer in users:
                    writer.write(operation, client)
                for _ in range(count):
                    for user, writer in order.sample(users, len(users)):
                        seconds[operation, client, user].append(writer.write(operation, client))

    for _ in range(ROUNDS):
        wait_until("Interlock allows the agent's write", lambda: "would allow" in (agent.verdict() or ""))
        sample((SERIES[0], agent), (SERIES[1], person))
        sample((SERIES[2], person))
        run("kubectl", "delete", CONFIGURATION)
        wait_until("the webhook is removed", lambda: agent.verdict() == "")
        sample((SERIES[3], person))
        run("kubectl", "create", "-f", "-", text=json.dumps(configuration))
    return seconds


def report(role: str, seconds: dict[tuple[str, str, str], list[float]]) -> None:
    for operation, client in dict.fromkeys(key[:2] for key in seconds):
        medians = [statistics.median(seconds[operation, client, series]) * 1000 for series in SERIES]
        pairs = [
            f"{first:.1f} ms | {second:.1f} ms | {first / second:.2f}" for first, second in (medians[:2], medians[2:])
        ]
        print(f"| {operation} | {client} | {role} | {' | '.join(pairs)} |", flush=True)


def main(work: Path, on_node: str) -> None:
    agent, person = install(work, on_node)
    wait_until("one replica leads", lambda: len(replicas()) == 2)
    pods = replicas()
    selector = json.dumps({"spec": {"selector": {ANSWERS: "true"}}})
    run("kubectl", "patch", "service/interlock-webhook", "-n", SYSTEM, "--type=merge", "-p", selector)
    columns = ["write", "client", "replica", *SERIES[:2], "ratio", *SERIES[2:], "ratio"]
    print(f"| {' | '.join(columns)} |\n{'|---' * len(columns)}|")
    for role in "follower", "leader":
        run("kubectl", "label", "pod", pods[role], f"{ANSWERS}=true", "-n", SYSTEM)
        if role == "leader":
            # The API server would keep its connections to the follower.
            run("kubectl", "delete", "pod", pods["follower"], "-n", SYSTEM)
            run("kubectl", "rollout", "status", "deployment/interlock", "-n", SYSTEM, "--timeout=5m")
        seconds = measure(agent, person)
        if replicas().get("leader") != pods["leader"]:
            sys.exit("error: the leader changed during the measurement; run it again on an idle machine")
        report(role, seconds)


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2])
