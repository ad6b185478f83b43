"""Commands as the users of a cluster, and waiting for their effects."""

import json
import os
import shlex
import subprocess
import time
from pathlib import Path

SYSTEM = "interlock-system"
# Seconds. Generous, because builds may run beside the node.
LIMIT = 180


class Failure(Exception):
    """A check found something else than it expected."""


def expect(what, actual, expected):
    if actual != expected:
        raise Failure(f"{what} is {actual!r}, and should be {expected!r}")


def expect_text(text, *parts):
    for part in parts:
        if part not in text:
            raise Failure(f"{part!r} is missing in:\n{text}")


def eventually(check, limit=LIMIT):
    """Repeats `check` until it raises no Failure, and returns its result."""
    end = time.monotonic() + limit
    while True:
        try:
            return check()
        except Failure as failure:
            if time.monotonic() > end:
                raise Failure(f"after {limit} s: {failure}") from None
            time.sleep(0.5)


class User:
    def __init__(self, kubeconfig, token=None):
        self.kubeconfig, self.token = str(kubeconfig), token

    def attempt(self, *command, text=None, folder=None):
        environment = os.environ | {"KUBECONFIG": self.kubeconfig}
        return subprocess.run(
            command, input=text or "", env=environment, cwd=folder, capture_output=True, text=True, timeout=2 * LIMIT
        )

    def run(self, *command, **options):
        """The output of a command that must succeed."""
        result = self.attempt(*command, **options)
        if result.returncode != 0:
            raise Failure(f"{_shown(command)} ended with {result.returncode}:\n{result.stdout}{result.stderr}")
        return result.stdout

    def refused(self, *command, **options):
        """The error of a command that must fail."""
        result = self.attempt(*command, **options)
        if result.returncode == 0:
            raise Failure(f"{_shown(command)} succeeded, and should be refused:\n{result.stdout}")
        return result.stderr

    def get(self, namespace, *what):
        return json.loads(self.run("kubectl", "get", *what, "--namespace", namespace, "--output", "json"))

    def apply(self, *objects):
        self.run("kubectl", "apply", "-f", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def create(self, item):
        self.run("kubectl", "create", "-f", "-", text=json.dumps(item))

    def approve(self, namespace, name):
        digest = self.get(namespace, name)["status"]["plan"]["digest"]
        self.run("interlock", "approve", name, "-n", namespace, "-m", "agreed", "--digest", digest, "--yes")


class Cluster:
    def __init__(self, work, on_node):
        self.work = Path(work)
        self._folder = self.work / "cluster"
        self._on_node = on_node
        # Only the node in Linux namespaces has this script.
        self._snapshot = Path(on_node).with_name("snapshot")
        self.has_snapshots = self._snapshot.exists()
        self.admin = User(self._folder / "kubeconfig")
        self.alice, self.bob = (
            self.user(name, (self._folder / f"pki/{name}.token").read_text()) for name in ("alice", "bob")
        )
        # The first checks set these.
        self.agent = self.deployed_at = self.containers = None

    def user(self, name, token):
        """Writes kubeconfig-NAME beside the admin's, where the README expects it."""
        config = json.loads(self.admin.run("kubectl", "config", "view", "--raw", "--minify", "--output", "json"))
        config["users"][0]["user"] = {"token": token}
        path = self._folder / f"kubeconfig-{name}"
        path.write_text(json.dumps(config))
        return User(path, token)

    def on_node(self, *command, data=b""):
        result = subprocess.run([self._on_node, self._folder, *command], input=data, capture_output=True, timeout=LIMIT)
        if result.returncode != 0:
            raise Failure(f"{_shown(command)} failed on the node:\n{result.stderr.decode(errors='replace')}")
        return result.stdout

    def snapshot(self, action):
        self.admin.run(self._snapshot, self._folder, action)

    def wait_for_phase(self, namespace, task, phase):
        """Returns the task's status."""

        def check():
            status = self.admin.get(namespace, f"agenttask/{task}").get("status", {})
            if status.get("phase") != phase:
                raise Failure(f"task {task} is {status.get('phase')}, and should be {phase}: {status.get('message')}")
            return status

        return eventually(check)

    def wait_for_pool(self, namespace, pool, nodes):
        def check():
            status = self.admin.get(namespace, f"gpunodepool/{pool}").get("status", {})
            ready = [each for each in status.get("conditions", []) if each["type"] == "Ready"]
            expect(f"Ready of pool {pool}, {ready},", [each["status"] for each in ready], ["True"])
            expect(f"the size of pool {pool}", status.get("replicas"), nodes)

        eventually(check)

    def expect_absent(self, namespace, name):
        found = self.admin.run("kubectl", "get", name, "-n", namespace, "--ignore-not-found", "--output", "name")
        expect(name, found.strip() or "absent", "absent")

    def describe(self):
        """What helps to understand a failure."""
        commands = [
            ["get", "pods", "-n", SYSTEM],
            ["get", "events", "-n", SYSTEM, "--field-selector", "type=Warning"],
            ["logs", "-n", SYSTEM, "--selector", "app.kubernetes.io/part-of=interlock", "--tail", "15", "--prefix"],
        ]
        results = [self.admin.attempt("kubectl", *command) for command in commands]
        return "".join(result.stdout + result.stderr for result in results)


def _shown(command):
    return shlex.join(map(str, command))
