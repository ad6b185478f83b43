"""An upgrade by the steps of docs/guides/operate/upgrading.md, while a direct write is pending and a grant runs.

A pool has a lease, too. The earlier release must be 0.4.0 or later, because it has to know grants.
"""

import json
import os
import re
import tarfile
import time
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from typing import Any

import agents
import release
import story
import team
from agents import NAME, SHOP
from cluster import SYSTEM, Cluster, Failure, User, eventually, expect, expect_text
from team import NAMESPACE

LEASE_SECONDS = int(os.environ.get("E2E_LEASE_SECONDS") or 180)
# The checklist requires a value for guardWrites.
VALUES = release.VALUES | {"guardWrites": True, "agentGroups": [team.AGENT_GROUP, agents.GROUP]}
ONBOARD = ["agent", "onboard", NAME, "-n", SHOP, "--enforce", "--max-gpus", "64"]
WRITE = ["kubectl", "scale", "deployment/chat", "--replicas=6"]
CONFIG = f"agentconfig/{NAME}"
POOL = "borrowed"
LAB = "lab"


class Upgrade:
    """Each check needs the ones before it."""

    def __init__(self, earlier: str) -> None:
        self.earlier = Path(earlier)

    def checks(self) -> list[tuple[str, Callable[[Cluster], None]]]:
        return [
            ("the earlier release installs, and its own CLI onboards an agent", self.install),
            ("a direct write waits for approval", self.request_write),
            ("a Job runs under a grant", self.start_grant),
            (f"a lease of {LEASE_SECONDS} s scales a pool up", self.start_lease),
            ("helm upgrade replaces all controllers, and interlock doctor passes", self.upgrade),
            ("the lease keeps its size and its end", self.lease_continues),
            ("the write keeps its task and digest, is approved, and passes once", self.write_passes_once),
            ("the grant keeps its Job, covers another one, and ends both", self.grant_continues),
            ("the new output of interlock agent onboard applies over the earlier one", self.onboard_again),
            ("the lease ends on time", self.lease_ends),
            ("the journal verifies, and has the approvals of both releases", self.verify_journal),
        ]

    def install(self, cluster: Cluster) -> None:
        admin, program = cluster.admin, _extract_program(self.earlier, cluster.work / "earlier-interlock")
        # Between releases, both images have the same name, so the earlier one needs its second tag.
        self.is_same_version = admin.run(program, "--version") == admin.run("interlock", "--version")
        image = {"image": {"tag": "earlier"}} if self.is_same_version else {}
        release.helm(cluster, "install", self.earlier, VALUES | image)
        story.apply(cluster, 2, "pricebooks")
        team.move_in(cluster)
        admin.run("kubectl", "apply", "-f", agents.HERE / "agents.yaml")
        admin.run("kubectl", "delete", "deployment/web", "-n", SHOP)
        _onboard(cluster, program)
        _wait_until_ready(cluster, CONFIG)
        # The checklist also requires that approvers can read the targets of direct writes.
        for role in "interlock-approver", "view":
            binding = [role, "--clusterrole", role, "--group", "platform-approvers"]
            admin.run("kubectl", "create", "rolebinding", *binding, "-n", SHOP)
        self.agent = User(cluster.work / f"{NAME}.kubeconfig")
        Path(self.agent.kubeconfig).write_text(admin.run(program, "agent", "kubeconfig", NAME, "-n", SHOP))

    def request_write(self, cluster: Cluster) -> None:
        eventually(lambda: expect_text(self.agent.attempt(*WRITE, "--dry-run=server").stderr, "approval"))
        self.task, self.digest = self._pending_write(cluster)

    def start_grant(self, cluster: Cluster) -> None:
        """In a namespace of its own, because a grant changes the verdicts on its agent's other GPUs."""
        admin, program = cluster.admin, cluster.work / "earlier-interlock"
        admin.run("kubectl", "create", "namespace", LAB)
        admin.run(
            "kubectl", "apply", "-f", "-", text=admin.run(program, "agent", "onboard", LAB, "-n", LAB, "--enforce")
        )
        binding = ["approvers", "--clusterrole", "interlock-approver", "--group", "platform-approvers"]
        admin.run("kubectl", "create", "rolebinding", *binding, "-n", LAB)
        admin.run("kubectl", "wait", f"agentconfig/{LAB}", "-n", LAB, "--for=condition=Ready", "--timeout=3m")
        self.trainer = User(cluster.work / "trainer.kubeconfig")
        Path(self.trainer.kubeconfig).write_text(admin.run(program, "agent", "kubeconfig", LAB, "-n", LAB))
        (node,) = admin.run("kubectl", "get", "nodes", "-o", "name").split()
        gpus = json.dumps({"status": {"capacity": {"nvidia.com/gpu": "8"}}})
        admin.run("kubectl", "patch", node, "--subresource=status", "-p", gpus)
        admin.run("kubectl", "label", node, "node.kubernetes.io/instance-type=g6.xlarge")
        grant = {"duration": "1h", "gpus": 2, "budget": "50"}
        spec = {"agent": LAB, "objective": "Train", "justification": "It is due", "grant": grant}
        self.trainer.create(team.task("sweep") | {"metadata": {"name": "sweep", "namespace": LAB}, "spec": spec})
        cluster.wait_for_phase(LAB, "sweep", "AwaitingApproval")
        cluster.bob.approve(LAB, "agenttask/sweep")
        self.grant = cluster.wait_for_phase(LAB, "sweep", "Applying")["grant"]
        self._train(cluster, "before", pods=1)

    def grant_continues(self, cluster: Cluster) -> None:
        grant = cluster.wait_for_phase(LAB, "sweep", "Applying")["grant"]
        expect("the grant and its end", (grant["id"], grant["until"]), (self.grant["id"], self.grant["until"]))
        self._train(cluster, "after", pods=2)
        cluster.bob.run("interlock", "grant", "revoke", "sweep", "-n", LAB, "-m", "done")
        ended = cluster.wait_for_phase(LAB, "sweep", "Succeeded")["grant"]
        expect("the pods that still run", _running_pods(cluster), 0)
        expect("whether the grant has spent anything", float(ended["spent"]) > 0, True)

    def _train(self, cluster: Cluster, name: str, pods: int) -> None:
        # The node has no registry, so the pod is Interlock's own program, waiting for input.
        image = release.controller_pods(cluster)[0]["spec"]["containers"][0]["image"]
        container = {"name": "main", "image": image, "args": ["submit", "-f", "-"], "stdin": True}
        pod = {
            "restartPolicy": "Never",
            "terminationGracePeriodSeconds": 1,
            "containers": [container | {"resources": {"limits": {"nvidia.com/gpu": 1}}}],
        }
        metadata = {"name": name, "namespace": LAB}
        self.trainer.create(
            {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": {"template": {"spec": pod}}}
        )
        eventually(lambda: expect("the running pods", _running_pods(cluster), pods))

    def start_lease(self, cluster: Cluster) -> None:
        lease = team.task("borrow")
        change = {"name": "more", "target": {"kind": "GPUNodePool", "name": POOL}, "spec": {"replicas": 3}}
        lease["spec"] |= {"lease": f"{LEASE_SECONDS}s", "changes": [change]}
        for task, nodes in (team.task(POOL), 1), (lease, 3):
            name = task["metadata"]["name"]
            cluster.agent.create(task)
            cluster.wait_for_phase(NAMESPACE, name, "AwaitingApproval")
            cluster.bob.approve(NAMESPACE, f"agenttask/{name}")
            cluster.wait_for_phase(NAMESPACE, name, "Succeeded")
            cluster.wait_for_pool(NAMESPACE, POOL, nodes)
        _, (self.end,) = _size_and_ends(cluster)

    def upgrade(self, cluster: Cluster) -> None:
        before = _images(cluster)
        # Without values, as in the guide, Helm keeps those of the installation.
        release.helm(cluster, "upgrade", cluster.work / "dist", VALUES if self.is_same_version else {})
        cluster.admin.run("kubectl", "rollout", "status", "deployment/interlock", "--namespace", SYSTEM)
        expect("the earlier images that still run", _images(cluster) & before, set())
        cluster.admin.run("interlock", "doctor")

    def lease_continues(self, cluster: Cluster) -> None:
        state = _size_and_ends(cluster)
        if time.time() >= self.end:
            raise Failure("the upgrade took longer than the lease; raise E2E_LEASE_SECONDS")
        expect("the pool's size and the lease's end", state, (3, [self.end]))

    def write_passes_once(self, cluster: Cluster) -> None:
        expect("the task and its digest", self._pending_write(cluster), (self.task, self.digest))
        approval = ["-m", "agreed", "--digest", self.digest, "--yes"]
        cluster.alice.run("interlock", "approve", f"agenttask/{self.task}", "-n", SHOP, *approval)
        self.agent.run("interlock", "wait", self.task, "--timeout", "3m")
        self.agent.run(*WRITE)
        expect("the replicas", _chat(cluster)["replicas"], 6)
        cluster.wait_for_phase(SHOP, self.task, "Succeeded")
        cluster.admin.run("kubectl", "scale", "deployment/chat", "--replicas=1", "-n", SHOP)
        again, _ = self._pending_write(cluster)
        expect("whether the second request is the first", again == self.task, False)

    def onboard_again(self, cluster: Cluster) -> None:
        _onboard(cluster, "interlock")
        reason = eventually(lambda: _current_reason(cluster))
        self.agent.run("kubectl", "annotate", "deployment/chat", "note=upgraded")
        # 0.3.0 wrote placeholders for the model and the prompt, and their removal is a change of the agent.
        if reason == "AwaitingApproval":
            cluster.alice.approve(SHOP, CONFIG)
        _wait_until_ready(cluster, CONFIG)
        self._pending_write(cluster)

    def lease_ends(self, cluster: Cluster) -> None:
        while True:
            state = _size_and_ends(cluster)
            if time.time() >= self.end:
                break
            expect("the pool's size and the lease's end", state, (3, [self.end]))
            time.sleep(2)
        eventually(lambda: expect("the pool's size and leases", _size_and_ends(cluster), (1, [])), limit=30)
        cluster.wait_for_pool(NAMESPACE, POOL, 1)

    def verify_journal(self, cluster: Cluster) -> None:
        # Otherwise the journal would grow while it is copied.
        cluster.admin.run("kubectl", "scale", "deployment/interlock", "-n", SYSTEM, "--replicas", "0")
        eventually(lambda: expect("the number of controllers", len(release.controller_pods(cluster)), 0))
        folder, key = release.copy_journal(cluster), cluster.work / "journal-key.pub"
        cluster.admin.run("interlock", "journal", "verify", folder, "--key", key, "--cluster")
        for namespace, task, approver in (NAMESPACE, "borrow", "bob"), (SHOP, self.task, "alice"):
            show = ["interlock", "journal", "show", folder, "--object", f"agenttask/{task}", "-n", namespace]
            expect_text(cluster.admin.run(*show), approver)

    def _pending_write(self, cluster: Cluster) -> tuple[str, str]:
        """Sends the write, which must require approval. Returns its task and the digest of the plan."""
        error = self.agent.refused(*WRITE)
        found = re.search(r"interlock wait (\S+)", error)
        if not found:
            raise Failure(f"the command to wait is missing in:\n{error}")
        expect("the replicas", _chat(cluster)["replicas"], 1)
        return found[1], cluster.wait_for_phase(SHOP, found[1], "AwaitingApproval")["plan"]["digest"]


def _extract_program(folder: Path, program: Path) -> Path:
    """Takes the CLI from a release's image, because only that CLI writes the manifests that its users have."""
    with tarfile.open(next(folder.glob("interlock-*-image.tar"))) as image:
        for blob in filter(None, map(image.extractfile, image)):
            if not tarfile.is_tarfile(blob):
                continue
            blob.seek(0)
            with tarfile.open(fileobj=blob) as layer:
                for member in layer:
                    if member.name == "./usr/bin/interlock" and (content := layer.extractfile(member)):
                        program.write_bytes(content.read())
                        program.chmod(0o755)
                        return program
    raise Failure(f"the image in {folder} has no /usr/bin/interlock")


def _onboard(cluster: Cluster, program: Path | str) -> None:
    cluster.admin.run("kubectl", "apply", "-f", "-", text=cluster.admin.run(program, *ONBOARD))
    _wait_until_ready(cluster, f"guardpolicy/{agents.POLICY}")


def _wait_until_ready(cluster: Cluster, name: str) -> None:
    cluster.admin.run("kubectl", "wait", name, "-n", SHOP, "--for=condition=Ready", "--timeout=3m")


def _current_reason(cluster: Cluster) -> str:
    config = cluster.admin.get(SHOP, CONFIG)
    (ready,) = (each for each in config["status"]["conditions"] if each["type"] == "Ready")
    expect("the observed generation", ready["observedGeneration"], config["metadata"]["generation"])
    return str(ready["reason"])


def _size_and_ends(cluster: Cluster) -> tuple[int, list[float]]:
    status = cluster.admin.get(NAMESPACE, f"gpunodepool/{POOL}")["status"]
    ends = [datetime.fromisoformat(lease["until"]).timestamp() for lease in status.get("overlays", [])]
    return status["admitted"]["replicas"], ends


def _images(cluster: Cluster) -> set[str]:
    return {each["imageID"] for pod in release.controller_pods(cluster) for each in pod["status"]["containerStatuses"]}


def _running_pods(cluster: Cluster) -> int:
    return sum(pod["status"]["phase"] == "Running" for pod in cluster.admin.get(LAB, "pods")["items"])


def _chat(cluster: Cluster) -> Any:
    return cluster.admin.get(SHOP, "deployment/chat")["spec"]
