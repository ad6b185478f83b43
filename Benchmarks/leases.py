"""Measures what an agent's write costs the controller with and without leases, and runs many agents at once.

`make bench-leases` calls this: leases.py PROGRAM. docs/contributing/benchmarks.md describes the method.
"""

import base64
import contextlib
import http.client
import json
import os
import secrets
import socket
import ssl
import statistics
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
AGENTS, LEASES, WRITES = 20, 300, 60
DEPLOYMENTS = "/apis/apps/v1/namespaces/{}/deployments"
# Seconds after each measured write, for the work that follows it.
PAUSE = 0.5
# No webhook names the author of an agent here.
STAMPS = [
    "interlock.dev/changed-by=admin",
    "interlock.dev/changed-generation=1",
    "interlock.dev/changed-by-groups=system:masters\nsystem:authenticated",
]


def run(*command: str | Path, text: str = "") -> str:
    result = subprocess.run(command, input=text, capture_output=True, text=True, timeout=600)
    if result.returncode != 0:
        sys.exit(f"error: {' '.join(map(str, command))} failed:\n{result.stdout}{result.stderr}")
    return result.stdout


def apply(*objects: Any) -> None:
    run("kubectl", "apply", "-f", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))


class Relay:
    """Counts the bytes between the controller and the API server, including TLS."""

    def __init__(self, port: int) -> None:
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.bytes = {"sent": 0, "received": 0}
        threading.Thread(target=self.accept, args=(port,), daemon=True).start()

    def accept(self, port: int) -> None:
        while True:
            near = self.listener.accept()[0]
            far = socket.create_connection(("127.0.0.1", port))
            for direction in (near, far, "sent"), (far, near, "received"):
                threading.Thread(target=self.copy, args=direction, daemon=True).start()

    def copy(self, source: socket.socket, target: socket.socket, direction: str) -> None:
        with contextlib.suppress(OSError):
            target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(1 << 20):
                self.bytes[direction] += len(data)
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)


def deployment(name: str, namespace: str, lease: str = "none") -> Any:
    limits = {"cpu": "100m", "memory": "64Mi", "nvidia.com/gpu": "1"}
    pod = {
        "nodeSelector": {"node.kubernetes.io/instance-type": "g6.xlarge"},
        "containers": [{"name": "main", "image": "example.com/model:1", "resources": {"limits": limits}}],
    }
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": namespace, "annotations": {"interlock.dev/lease": lease}},
        "spec": {"replicas": 1, "selector": {"matchLabels": {"app": name}}, "template": template},
    }


class Agent:
    """A user with a namespace, a policy and a Deployment of its own."""

    def __init__(self, name: str, program: str, pki: Path, port: int, *options: str) -> None:
        self.name, self.replicas = name, 1
        context = ssl.create_default_context(cafile=pki / "ca.crt")
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        context.load_cert_chain(pki / "admin.crt", pki / "admin.key")
        self.connection = http.client.HTTPSConnection("127.0.0.1", port, context=context)
        apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}, deployment("web", name))
        manifests = run(program, "agent", "onboard", "ops", "-n", name, "--user", name, "--enforce", *options)
        stamped = run("kubectl", "annotate", "--local", "-f", "-", "-o", "json", *STAMPS, text=manifests)
        run("kubectl", "apply", "-f", "-", text=stamped)
        spec = {"allow": [{"actions": ["Any"]}], "budget": {"currency": "USD", "maxMonthly": "1000000"}}
        run("kubectl", "patch", f"guardpolicy/{name}-ops", "--type=merge", "-p", json.dumps({"spec": spec}))

    def send(self, method: str, path: str, body: Any, collection: str = DEPLOYMENTS) -> tuple[float, str]:
        """Returns the seconds, and the refusal if there is one."""
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Content-Type": kind, "Impersonate-User": self.name, "Impersonate-Group": "ai-agents"}
        start = time.monotonic()
        with contextlib.closing(self.connection):
            address = collection.format(self.name) + path
            self.connection.request(method, address, json.dumps(body), headers)
            response = self.connection.getresponse()
            text = response.read().decode()
        return time.monotonic() - start, text if response.status >= 300 else ""

    def scale(self) -> tuple[float, str]:
        self.replicas += 1
        return self.send("PATCH", "/web", {"spec": {"replicas": self.replicas}})

    def lease(self, name: str) -> tuple[float, str]:
        return self.send("POST", "", deployment(name, self.name, lease="8h"))


def guard_writes(folder: Path) -> list[str]:
    """Points the webhooks at this machine, and returns the controller's arguments for that."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"
    for suffix in "crt", "key":
        (folder / f"pki/tls.{suffix}").symlink_to(f"server.{suffix}")
    authority = base64.b64encode((folder / "pki/ca.crt").read_bytes()).decode()
    manifest = ROOT / "manifests/webhook/writes.yaml"
    configuration = json.loads(run("kubectl", "create", "--dry-run=client", "-o", "json", "-f", manifest))
    for webhook, path in zip(configuration["webhooks"], ["writes", f"proof/{secrets.token_hex(20)}"], strict=True):
        webhook["clientConfig"] = {"url": f"https://{address}/{path}", "caBundle": authority}
    apply(configuration)
    return ["--webhook-dir", str(folder / "pki"), "--webhook-listen", address]


def processor_seconds(process: int) -> float:
    fields = Path(f"/proc/{process}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def report(title: str, answers: list[tuple[float, str]], cost: str = "") -> None:
    seconds = [answer[0] for answer in answers]
    refusals = [answer[1] for answer in answers if answer[1]]
    times = f"median {statistics.median(seconds):.3f} s, longest {max(seconds):.1f} s"
    print(f"{title}: {len(refusals)} of {len(answers)} refused; {times}{cost}", *refusals[:1], flush=True)


def measure(title: str, agents: list[Agent], process: int, relay: Relay) -> None:
    seconds, before = processor_seconds(process), dict(relay.bytes)
    answers = []
    for number in range(WRITES):
        answers.append(agents[number % AGENTS].scale())
        time.sleep(PAUSE)
    amounts = [f"{(processor_seconds(process) - seconds) / WRITES * 1e3:.0f} ms of CPU"]
    amounts += [f"{(count - before[name]) / WRITES / 1e3:.1f} kB {name}" for name, count in relay.bytes.items()]
    report(title, answers, "; each " + ", ".join(amounts))


def at_once(title: str, agents: list[Agent], prefix: str, count: int) -> None:
    with ThreadPoolExecutor(AGENTS) as pool:
        series = pool.map(lambda agent: [agent.lease(f"{prefix}-{number}") for number in range(count)], agents)
        report(title, [answer for answers in series for answer in answers])


@contextlib.contextmanager
def installed(program: str, folder: Path) -> Iterator[int]:
    """Yields the process ID of the controller."""
    os.environ["KUBECONFIG"] = str(folder / "kubeconfig")
    run(program, "install", "--apply", "--without-mutation")
    prices = run(program, "prices", "import", "--built-in", "aws", "--region", "us-east-1", "--name", "aws")
    run("kubectl", "create", "-f", "-", text=prices)
    kubeconfig = folder / "kubeconfig-interlock"
    command = [program, "controller", "--kubeconfig", str(kubeconfig), "--listen", "127.0.0.1:0", *guard_writes(folder)]
    with (folder / "controller.log").open("w") as log, subprocess.Popen(command, stderr=log) as controller:
        try:
            yield controller.pid
        finally:
            controller.terminate()


def leases(program: str, folder: Path, port: int) -> None:
    relay = Relay(port)
    kubeconfig = folder / "kubeconfig-interlock"
    kubeconfig.write_text(kubeconfig.read_text().replace(f":{port}", f":{relay.listener.getsockname()[1]}"))
    with installed(program, folder) as process:
        agents = [Agent(f"agent-{number}", program, folder / "pki", port) for number in range(AGENTS)]
        run("kubectl", "wait", "guardpolicies", "--all", "--for=condition=Ready")
        report("the first writes", [agent.scale() for agent in agents])
        measure("a scale-up without leases", agents, process, relay)
        at_once(f"{AGENTS} agents create {LEASES} leases", agents, "leased", LEASES // AGENTS)
        time.sleep(10)
        measure(f"a scale-up with {LEASES} leases", agents, process, relay)
        at_once(f"{AGENTS} agents create more", agents, "more", 3)


def main(benchmark: Callable[[str, Path, int], None]) -> None:
    if len(sys.argv) != 2:
        sys.exit(f"usage: {Path(sys.argv[0]).name} PROGRAM")
    print("starting Kubernetes; the benchmark takes up to three minutes", file=sys.stderr)
    # The server stops when its standard input is closed.
    command = [str(ROOT / "Scripts/bench/server"), "--still-workloads"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        answer = json.loads((server.stdout and server.stdout.readline()) or "{}")
        if "folder" not in answer:
            sys.exit(f"error: {answer.get('skipped', 'Kubernetes did not start')}")
        folder = Path(answer["folder"])
        benchmark(str(Path(sys.argv[1]).resolve()), folder, int((folder / "ports").read_text().split()[2]))


if __name__ == "__main__":
    main(leases)
