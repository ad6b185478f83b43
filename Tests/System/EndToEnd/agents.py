"""An agent that knows only kubectl and Helm, behind the webhook for direct writes."""

import contextlib
import json
import os
import re
import subprocess
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import release
import team
from cluster import SYSTEM, Cluster, Failure, User, eventually, expect, expect_text
from services import Console, forwarded

HERE = Path(__file__).parent
NAME, SHOP, RACE = "sre-bot", "shop", "race"
GROUP = "system:serviceaccounts:ai-agents"
USER = f"system:serviceaccount:ai-agents:{NAME}"
POLICY = f"{SHOP}-{NAME}"
HELD, DENIED = "Interlock requires approval for this write", "Interlock denied this write"
WORKERS = [f"worker-{number}" for number in range(20)]
UNJUDGED = "Interlock does not check these writes"
# A label by which the test chooses the replica that the API server calls.
ANSWERS = "example.com/answers"


def onboard(cluster: Cluster) -> None:
    image = release.controller_pods(cluster)[0]["status"]["containerStatuses"][0]["image"]
    for tag in "1.0", "1.1":
        cluster.on_node("ctr", "--namespace", "k8s.io", "images", "tag", image, f"example.com/web:{tag}")
    cluster.admin.run("kubectl", "apply", "-f", HERE / "agents.yaml")
    _onboard(cluster, SHOP, "--helm", "--cordon", "--max-gpus", "64", reason="WritesUnchecked")
    approvers = ["--clusterrole", "interlock-approver", "--group", "platform-approvers"]
    cluster.admin.run("kubectl", "create", "rolebinding", "approvers", *approvers, "-n", SHOP)
    cluster.admin.run("kubectl", "create", "rolebinding", "alice", "--clusterrole=edit", "--user=alice", "-n", SHOP)


def unguarded(cluster: Cluster) -> None:
    expect_text(cluster.admin.attempt("interlock", "doctor").stdout, UNJUDGED, f"agent-{NAME}-workloads")
    expect_text(cluster.admin.refused("interlock", "agent", "kubeconfig", NAME, "-n", SHOP), "guardWrites")


def guard(cluster: Cluster) -> None:
    values = release.VALUES | {"guardWrites": True, "agentGroups": [team.AGENT_GROUP, GROUP]}
    release.helm(cluster, "upgrade", cluster.work / "dist", values)
    expect("the number of controllers", len(release.controller_pods(cluster)), 2)
    Path(_agent(cluster).kubeconfig).write_text(cluster.admin.run("interlock", "agent", "kubeconfig", NAME, "-n", SHOP))
    _wait_until_judged(cluster)
    _wait_for_agent(cluster, SHOP, "Delivered")
    report = cluster.admin.run("interlock", "doctor")
    expect_text(report, "the controller checks the direct writes of agents")
    expect(f"a warning in\n{report}", UNJUDGED in report, False)


def audit(cluster: Cluster) -> None:
    expect("the warning for a routine write", _passes(cluster, "annotate", "deployment/web", "note=audited"), "")
    expect_text(_passes(cluster, *_scale("chat", 6)), "would need approval", "USD")
    expect_text(_passes(cluster, *_scale("chat", 9)), "would be denied", "maxGPUs")
    expect("the replicas", _replicas(cluster, "chat"), 9)
    expect("the tasks", _tasks(cluster), [])
    sentence = (
        "Your agents made 3 changes in the last 7 days; 1 would have required approval, 1 would have been denied."
    )
    eventually(lambda: expect_text(cluster.alice.run("interlock", "agent", "writes"), sentence, USER))
    with forwarded(cluster, "interlock-console") as port:
        expect_text(Console(port, cluster.alice).page("/writes"), "3 changes", "1 would have required approval")


def enforce(cluster: Cluster) -> None:
    cluster.alice.run("kubectl", *_scale("chat", 1), "-n", SHOP)
    cluster.admin.run("kubectl", "patch", "guardpolicy", POLICY, "--type=merge", "-p", _spec(enforcement="Enforce"))
    eventually(lambda: expect_text(_refused(cluster, *_scale("chat", 9), "--dry-run=server"), "would deny"))


def everyday(cluster: Cluster) -> None:
    """The starter policy needs a person for none of them."""
    node = cluster.admin.get(SHOP, "nodes")["items"][0]["metadata"]["name"]
    # Deleting the last ready pod would need a person.
    cluster.alice.run("kubectl", *_scale("web", 2), "-n", SHOP)
    for command in [
        ["delete", _web_pod(cluster)],
        ["rollout", "restart", "deployment/web"],
        ["set", "resources", "deployment/web", "--limits", "memory=768Mi"],
        ["set", "env", "deployment/web", "LOG_LEVEL=debug"],
        ["set", "image", "deployment/web", "web=example.com/web:1.1"],
        _scale("web", 3),
        ["annotate", "deployment/web", "--overwrite", "note=slow since Monday"],
        ["patch", "cronjob/report", "-p", _spec(suspend=True)],
        ["patch", "configmap/scripts", "-p", json.dumps({"data": {"start.sh": "exec server --verbose"}})],
        ["rollout", "pause", "deployment/web"],
        ["rollout", "resume", "deployment/web"],
        ["cordon", node],
    ]:
        _passes(cluster, *command)
    expect("unschedulable", cluster.admin.get(SHOP, f"node/{node}")["spec"].get("unschedulable"), True)
    cluster.admin.run("kubectl", "uncordon", node)
    expect("the tasks", _tasks(cluster), [])


def undo_and_evict(cluster: Cluster) -> None:
    _web_pod(cluster)
    _passes(cluster, "rollout", "undo", "deployment/web")
    container = cluster.admin.get(SHOP, "deployment/web")["spec"]["template"]["spec"]["containers"][0]
    expect("the image", container["image"], "example.com/web:1.0")
    pod = _web_pod(cluster).removeprefix("pod/")
    eviction = json.dumps({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}})
    path = f"/api/v1/namespaces/{SHOP}/pods/{pod}/eviction"
    _agent(cluster).run("kubectl", "create", "--raw", path, "-f", "-", text=eviction)
    eventually(lambda: cluster.expect_absent(SHOP, f"pod/{pod}"))


def execute(cluster: Cluster) -> None:
    command = ["exec", _web_pod(cluster), "--", "interlock", "--version"]
    task = _held(cluster, *command)
    cluster.alice.approve(SHOP, f"agenttask/{task}")
    _wait(cluster, task)
    expect("the output", _agent(cluster).run("kubectl", *command), cluster.admin.run("interlock", "--version"))
    _withdraw(cluster, _held(cluster, *command))


def dry_run(cluster: Cluster) -> None:
    # Statistics are written in order and with a delay, so a real write before and after shows that they are complete.
    def counted_after(note: str) -> int:
        container = {"name": "main", "image": "example.com/app:1", "resources": {"limits": {"nvidia.com/gpu": 100}}}
        too_large = json.dumps({"spec": {"containers": [container]}})
        expect_text(_refused(cluster, "run", note, "--image", "example.com/app:1", "--overrides", too_large), DENIED)

        def check() -> int:
            writes = json.loads(cluster.alice.run("interlock", "agent", "writes", "--output", "json"))
            expect_text(str(writes["recent"]), note)
            return sum(each["count"] for each in writes["counts"])

        return eventually(check)

    tasks, before = _tasks(cluster), counted_after("before-dry-runs")
    expect_text(_passes(cluster, *_scale("web", 4), "--dry-run=server"), "would allow")
    expect_text(_passes(cluster, *_scale("chat", 6), "--dry-run=server"), "would require approval", "+491.60 USD")
    expect_text(_refused(cluster, *_scale("chat", 9), "--dry-run=server"), "would deny", "maxGPUs")
    expect("the counted writes", counted_after("after-dry-runs"), before + 1)
    expect("the tasks", _tasks(cluster), tasks)
    expect("the replicas", _replicas(cluster, "web"), 3)


def scale_up_waits(cluster: Cluster) -> None:
    agent, before = _agent(cluster), _tasks(cluster)
    expect_text(_refused(cluster, *_scale("chat", 6)), HELD, "+491.60 USD", "You cannot approve it")
    task = _held(cluster, *_scale("chat", 6))
    expect("the tasks after two attempts", _tasks(cluster), sorted([*before, task]))
    annotations = cluster.admin.get(SHOP, f"agenttask/{task}")["metadata"]["annotations"]
    expect("the requester", annotations.get("interlock.dev/requested-by"), USER)
    expect_text(cluster.alice.run("interlock", "pending", "-n", SHOP), task, "491.60")
    digest = cluster.admin.get(SHOP, f"agenttask/{task}")["status"]["plan"]["digest"]
    approve = ["interlock", "approve", f"agenttask/{task}", "-m", "mine", "--digest", digest, "--yes"]
    agent.refused(*approve)
    # Not even with the approvers' role.
    role = ["--clusterrole=interlock-approver", f"--user={USER}"]
    cluster.admin.run("kubectl", "create", "rolebinding", "mistake", *role, "-n", SHOP)
    eventually(lambda: agent.run("kubectl", "auth", "can-i", "approve", "agenttasks.interlock.dev"))
    agent.refused(*approve)
    cluster.admin.run("kubectl", "delete", "rolebinding", "mistake", "-n", SHOP)
    expect("the status of wait", agent.attempt("interlock", "wait", task, "--timeout", "1s").returncode, 2)
    expect("the replicas", _replicas(cluster, "chat"), 1)


def scale_up_passes_once(cluster: Cluster) -> None:
    task = _held(cluster, *_scale("chat", 6))
    with forwarded(cluster, "interlock-console") as port:
        Console(port, cluster.bob).approve(task)
    expect_text(_wait(cluster, task), "approved by bob")
    # The approval is for exactly this write.
    _withdraw(cluster, _held(cluster, *_scale("chat", 7)))
    expect_text(_passes(cluster, *_scale("chat", 6)), f"as admitted in AgentTask {task}")
    expect("the replicas", _replicas(cluster, "chat"), 6)
    cluster.wait_for_phase(SHOP, task, "Succeeded")
    cluster.alice.run("kubectl", *_scale("chat", 1), "-n", SHOP)
    again = _held(cluster, *_scale("chat", 6))
    expect("whether the second request is the first", again == task, False)
    _withdraw(cluster, again)


def denial(cluster: Cluster) -> None:
    before = _tasks(cluster)
    expect_text(_refused(cluster, *_scale("chat", 45)), DENIED, POLICY, "maxGPUs", "up to 8 replicas with approval")
    expect("the tasks", _tasks(cluster), before)
    expect("the replicas", _replicas(cluster, "chat"), 1)


def helm_upgrade(cluster: Cluster) -> None:
    agent, chart = _agent(cluster), HERE / "chart"
    cluster.alice.run("helm", "install", "search", chart, "-n", SHOP)
    values = ["--set", "replicas=3,model=large,service=true"]
    manifests = agent.run("helm", "template", "search", chart, *values)
    before = _tasks(cluster)
    submitted = agent.attempt("interlock", "submit", "-f", "-", "-m", "A larger model", text=manifests)
    output = submitted.stdout + submitted.stderr
    expect(f"the status of submit, after\n{output}", submitted.returncode, 2)
    expect_text(output, "ConfigMap search", "Deployment search", "Service search", "+2.02 USD")
    task = _task_in(output)
    cluster.alice.approve(SHOP, f"agenttask/{task}")
    _wait(cluster, task)
    agent.run("helm", "upgrade", "search", chart, *values)
    expect("the replicas", _replicas(cluster, "search"), 3)
    expect("the model", cluster.admin.get(SHOP, "configmap/search")["data"], {"model": "large"})
    cluster.admin.get(SHOP, "service/search")
    expect("the tasks", _tasks(cluster), sorted([*before, task]))
    cluster.wait_for_phase(SHOP, task, "Succeeded")


def helm_alone(cluster: Cluster) -> None:
    agent, chart = _agent(cluster), HERE / "chart"
    install = ["install", "news", str(chart), "--set", "service=true"]
    # The agent could take back its own new release without a person, so it uninstalls that of a person.
    for command, exists in ((install, False), (["uninstall", "search"], True)):
        name, before = command[1], _tasks(cluster)
        refused = agent.attempt("helm", *command)
        expect_text(refused.stdout + refused.stderr, HELD)
        releases = json.loads(cluster.admin.run("helm", "list", "-n", SHOP, "--deployed", "-o", "json"))
        expect("the release after a refusal", name in [each["name"] for each in releases], exists)
        names = cluster.admin.run("kubectl", "get", "deployments,services,configmaps", "-n", SHOP, "-o", "name")
        expect("its objects after a refusal", names.count(f"/{name}"), 3 if exists else 0)
        (task,) = set(_tasks(cluster)) - set(before)
        cluster.alice.approve(SHOP, f"agenttask/{task}")
        _wait(cluster, task)
        agent.run("helm", *command)
        cluster.wait_for_phase(SHOP, task, "Succeeded")


def race(cluster: Cluster) -> None:
    """40 pods cost 40.24 USD an hour, and each write adds 1.006 USD, so 7 of 20 fit into 48 USD."""
    cluster.admin.run("kubectl", "create", "namespace", RACE)
    cluster.admin.apply(*map(_worker, WORKERS))
    _onboard(cluster, RACE, "--enforce")
    budget = _spec(budget={"currency": "USD", "maxHourly": "48"})
    cluster.admin.run("kubectl", "patch", "guardpolicy", f"{RACE}-{NAME}", "--type=merge", "-p", budget)
    too_many = [*_scale(WORKERS[0], 10), "-n", RACE, "--dry-run=server"]
    eventually(lambda: expect_text(_refused(cluster, *too_many), "would deny", "budget"))
    results = dict(zip(WORKERS, _scale_together(cluster, 3), strict=True))
    passed = sorted(name for name, result in results.items() if result.returncode == 0)
    errors = [result.stderr for result in results.values() if result.returncode != 0]
    for error in errors:
        expect_text(error, DENIED, "budget")
    expect("the number of writes that passed", len(passed), 7)
    scaled = [
        each["metadata"]["name"] for each in cluster.admin.get(RACE, "deploy")["items"] if each["spec"]["replicas"] == 3
    ]
    expect("the scaled Deployments", sorted(scaled), passed)


def halt(cluster: Cluster) -> None:
    cluster.admin.run("interlock", "halt", POLICY, "-m", "an exercise", "--yes")
    eventually(lambda: expect_text(_refused(cluster, *_scale("web", 2), "--dry-run=server"), "has halted agents"))
    for command in _scale("web", 2), ["delete", _web_pod(cluster)], ["create", "configmap", "halted"]:
        expect_text(_refused(cluster, *command), DENIED, "has halted agents")
    cluster.alice.run("kubectl", *_scale("web", 2), "-n", SHOP)
    cluster.admin.run("interlock", "resume", POLICY, "--yes")
    _wait_until_judged(cluster)


def outage(cluster: Cluster) -> None:
    _scale_controllers(cluster, 0)
    expect_text(_refused(cluster, *_scale("web", 1)), 'failed calling webhook "writes.interlock.dev"')
    secret = cluster.admin.get(SYSTEM, "validatingwebhookconfiguration/interlock-writes")["webhooks"][1]
    error = _refused(cluster, "annotate", "deployment/web", "--overwrite", "note=outage")
    expect("whether the error shows the proof's path", secret["clientConfig"]["service"]["path"] in error, False)
    expect("the replicas", _replicas(cluster, "web"), 2)
    cluster.alice.run("kubectl", *_scale("web", 1), "-n", SHOP)
    # The Deployment controller works, too.
    _web_pod(cluster)


def both_replicas(cluster: Cluster) -> None:
    """The API server keeps its connections, so each replica is chosen while no connection to another one is open."""
    with _only_labelled_replicas(cluster):
        _scale_controllers(cluster, 2)
        leader, follower = eventually(lambda: leader_and_follower(cluster))
        for pod, replicas in (follower, 2), (leader, 3):
            cluster.admin.run("kubectl", "label", "pod", pod, f"{ANSWERS}=true", "-n", SYSTEM)
            _wait_until_judged(cluster)
            _passes(cluster, *_scale("web", replicas))
            _withdraw(cluster, _held(cluster, *_scale("web", 30 + replicas)))
            expect_text(_refused(cluster, *_scale("chat", 45)), DENIED, "maxGPUs")
            # The budget is used up. Reviews that wait for their proofs must not block them.
            for result in _scale_together(cluster, 4):
                expect_text(result.stderr, DENIED, "budget")
            expect("the leader", eventually(lambda: leader_and_follower(cluster))[0], leader)
            if pod == follower:
                cluster.admin.run("kubectl", "delete", "pod", follower, "-n", SYSTEM)


def _agent(cluster: Cluster) -> User:
    return User(cluster.work / f"{NAME}.kubeconfig")


def _onboard(cluster: Cluster, namespace: str, *options: str, reason: str = "Delivered") -> None:
    manifests = cluster.admin.run("interlock", "agent", "onboard", NAME, "-n", namespace, *options)
    cluster.admin.run("kubectl", "apply", "-f", "-", text=manifests)
    cluster.admin.run("kubectl", "wait", f"guardpolicy/{namespace}-{NAME}", "--for=condition=Ready", "--timeout=3m")
    _wait_for_agent(cluster, namespace, reason)


def _wait_for_agent(cluster: Cluster, namespace: str, reason: str) -> None:
    condition = f'--for=jsonpath={{.status.conditions[?(@.type=="Ready")].reason}}={reason}'
    cluster.admin.run("kubectl", "wait", f"agentconfig/{NAME}", "-n", namespace, condition, "--timeout=3m")


def _passes(cluster: Cluster, *command: str) -> str:
    """The warnings for a kubectl command of the agent that must succeed."""
    result = _agent(cluster).attempt("kubectl", *command)
    # kubectl cordon also ends with 0 when it is refused.
    if result.returncode != 0 or "denied the request" in result.stderr:
        raise Failure(f"kubectl {' '.join(command)} is refused:\n{result.stderr}")
    return result.stderr


def _refused(cluster: Cluster, *command: str) -> str:
    return _agent(cluster).refused("kubectl", *command)


def _held(cluster: Cluster, *command: str) -> str:
    """The task for a command that must need approval."""
    error = _refused(cluster, *command)
    expect_text(error, HELD)
    task = _task_in(error)
    cluster.wait_for_phase(SHOP, task, "AwaitingApproval")
    return task


def _task_in(text: str) -> str:
    found = re.search(rf"interlock wait (\S+) -n {SHOP}", text)
    if not found:
        raise Failure(f"the command to wait is missing in:\n{text}")
    return found[1]


def _wait(cluster: Cluster, task: str) -> str:
    return _agent(cluster).run("interlock", "wait", task, "-n", SHOP, "--timeout", "3m")


def _withdraw(cluster: Cluster, task: str) -> None:
    _passes(cluster, "delete", f"agenttask/{task}", "--timeout=3m")


def _wait_until_judged(cluster: Cluster) -> None:
    command = ["annotate", "deployment/web", "--overwrite", "note=probe", "--dry-run=server"]
    eventually(lambda: expect_text(_passes(cluster, *command), "Interlock would allow"))


def _scale(deployment: str, replicas: int) -> list[str]:
    return ["scale", f"deployment/{deployment}", f"--replicas={replicas}"]


def _spec(**fields: Any) -> str:
    return json.dumps({"spec": fields})


def _replicas(cluster: Cluster, deployment: str) -> int:
    return cluster.admin.get(SHOP, f"deployment/{deployment}")["spec"]["replicas"]


def _tasks(cluster: Cluster) -> list[str]:
    return sorted(each["metadata"]["name"] for each in cluster.admin.get(SHOP, "agenttasks")["items"])


def _web_pod(cluster: Cluster) -> str:
    """Waits for the end of the rollout, and returns a running pod."""
    cluster.admin.run("kubectl", "rollout", "status", "deployment/web", "-n", SHOP, "--timeout=3m")

    def check() -> str:
        pods = cluster.admin.get(SHOP, "pods", "--selector", "app=web")["items"]
        states = ["Terminating" if "deletionTimestamp" in pod["metadata"] else pod["status"]["phase"] for pod in pods]
        expect("the state of the pods", states, ["Running"] * _replicas(cluster, "web"))
        return f"pod/{pods[0]['metadata']['name']}"

    return eventually(check)


def _worker(name: str) -> dict[str, Any]:
    container = {"name": "worker", "image": "example.com/worker:1.0", "resources": {"limits": {"nvidia.com/gpu": 1}}}
    pod = {"nodeSelector": {"node.kubernetes.io/instance-type": "g6.xlarge"}, "containers": [container]}
    labels = {"app": name}
    spec = {
        "replicas": 2,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
    }
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": RACE}, "spec": spec}


def _scale_together(cluster: Cluster, replicas: int) -> list[subprocess.CompletedProcess[str]]:
    """Each kubectl reads its request from a pipe, so that all have started before the first one sends."""
    requests = Path(tempfile.mkdtemp(dir=cluster.work))

    def send(name: str) -> subprocess.CompletedProcess[str]:
        path = f"/apis/apps/v1/namespaces/{RACE}/deployments/{name}/scale"
        return _agent(cluster).attempt("kubectl", "replace", "--raw", path, "-f", requests / name)

    def opened(name: str) -> int:
        try:
            return os.open(requests / name, os.O_WRONLY | os.O_NONBLOCK)
        except OSError as error:
            raise Failure(f"kubectl does not read the request for {name}: {error}") from None

    for name in WORKERS:
        os.mkfifo(requests / name)
    with ThreadPoolExecutor(len(WORKERS)) as pool:
        results = pool.map(send, WORKERS)
        pipes = [eventually(lambda name=name: opened(name)) for name in WORKERS]
        for name, pipe in zip(WORKERS, pipes, strict=True):
            scale = {
                "apiVersion": "autoscaling/v1",
                "kind": "Scale",
                "metadata": {"name": name},
                "spec": {"replicas": replicas},
            }
            os.write(pipe, json.dumps(scale).encode())
            os.close(pipe)
        return list(results)


def _scale_controllers(cluster: Cluster, replicas: int) -> None:
    cluster.admin.run("kubectl", *_scale("interlock", replicas), "-n", SYSTEM)
    eventually(lambda: expect("the number of controllers", len(release.controller_pods(cluster)), replicas))


def leader_and_follower(cluster: Cluster) -> tuple[str, str]:
    holders = " ".join(
        lease["spec"].get("holderIdentity", "") for lease in cluster.admin.get(SYSTEM, "leases")["items"]
    )
    pods = [pod["metadata"]["name"] for pod in release.controller_pods(cluster)]
    leaders, followers = [pod for pod in pods if pod in holders], [pod for pod in pods if pod not in holders]
    expect("the numbers of leaders and followers", (len(leaders), len(followers)), (1, 1))
    return leaders[0], followers[0]


@contextlib.contextmanager
def _only_labelled_replicas(cluster: Cluster) -> Iterator[None]:
    patch = ["kubectl", "patch", "service/interlock-webhook", "-n", SYSTEM, "--type=merge", "-p"]
    cluster.admin.run(*patch, _spec(selector={ANSWERS: "true"}))
    try:
        yield
    finally:
        cluster.admin.run(*patch, _spec(selector={ANSWERS: None}))
