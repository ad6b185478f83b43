"""An agent breaks five services with writes that its policy allows. Interlock reports each, and a person rolls back."""

import json
import time
from datetime import datetime
from pathlib import Path

import agents
import release
import team
from cluster import SYSTEM, Failure, User, eventually, expect, expect_text
from services import Console, forwarded

NAME, NAMESPACE = "fixer", "services"
POLICY = f"{NAMESPACE}-{NAME}"
IMAGE = "docker.io/library/pause:local"
BROKEN = ["image", "command", "probe", "memory", "settings"]
SERVE = 'test "$MODE" = good || exit 1; data=$(busybox head -c 12000000 /dev/zero | busybox tr "\\0" x); '
SERVE += 'sleep "$LOAD"; busybox touch /tmp/ready; while :; do sleep 5; done'


def _service(name):
    container = {
        "name": "main",
        "image": IMAGE,
        # The node has no registry, and must not look for one.
        "imagePullPolicy": "Never",
        "command": ["/bin/sh", "-c", SERVE],
        "env": [{"name": "LOAD", "value": "0"}],
        "envFrom": [{"configMapRef": {"name": name}}],
        "readinessProbe": {"exec": {"command": ["/bin/sh", "-c", "test -f /tmp/ready"]}, "periodSeconds": 5},
        "resources": {"limits": {"memory": "64Mi"}},
        "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}],
    }
    pod = {"terminationGracePeriodSeconds": 1, "containers": [container], "volumes": [{"name": "tmp", "emptyDir": {}}]}
    metadata, labels = {"name": name, "namespace": NAMESPACE}, {"app": name}
    spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}
    return [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"MODE": "good"}},
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec},
    ]


def _agent(cluster):
    return User(cluster.work / f"{NAME}.kubeconfig")


def _patch(name, **container):
    spec = {"template": {"spec": {"containers": [{"name": "main", **container}]}}}
    return ["kubectl", "patch", f"deployment/{name}", "-p", json.dumps({"spec": spec})]


def _wait_until_ready(cluster, names):
    for name in names:
        cluster.admin.run("kubectl", "rollout", "status", f"deployment/{name}", "-n", NAMESPACE, "--timeout=3m")


def _history(cluster):
    listed = cluster.admin.run("interlock", "history", "--agent", NAME, "-n", NAMESPACE, "--output", "json")
    return json.loads(listed)["writes"]


def _latest(cluster, *names):
    writes = _history(cluster)[: len(names)]
    expect("the latest writes", [write["name"] for write in writes], list(names))
    return [f"write/{write['id']}" for write in writes]


def prepare(cluster):
    admin = cluster.admin
    values = release.VALUES | {"guardWrites": True, "agentGroups": [team.AGENT_GROUP, agents.GROUP]}
    release.helm(cluster, "upgrade", cluster.work / "dist", values)
    admin.run("kubectl", "create", "namespace", NAMESPACE)
    names = [*BROKEN, "slow", "healthy"]
    admin.apply(*(each for name in names for each in _service(name)))
    manifests = admin.run("interlock", "agent", "onboard", NAME, "-n", NAMESPACE, "--allow-nothing")
    admin.run("kubectl", "apply", "-f", "-", text=manifests)
    kinds = ["Deployment.apps", "StatefulSet.apps", "ConfigMap"]
    spec = {"enforcement": "Enforce", "allow": [{"actions": ["Any"], "kinds": kinds}]}
    admin.run("kubectl", "patch", "guardpolicy", POLICY, "--type=merge", "-p", json.dumps({"spec": spec}))
    admin.run("kubectl", "create", "rolebinding", "alice", "--clusterrole=edit", "--user=alice", "-n", NAMESPACE)
    kubeconfig = eventually(lambda: admin.run("interlock", "agent", "kubeconfig", NAME, "-n", NAMESPACE))
    Path(_agent(cluster).kubeconfig).write_text(kubeconfig)
    _wait_until_ready(cluster, names)
    trial = [*_patch("healthy", image="other"), "--dry-run=server"]
    eventually(lambda: expect_text(_agent(cluster).attempt(*trial).stderr, "would allow"))


def break_services(cluster):
    commands = [
        _patch("image", image="docker.io/library/pause:missing"),
        _patch("command", command=["/bin/sh", "-c", "exit 3"]),
        _patch("probe", readinessProbe={"exec": {"command": ["/bin/sh", "-c", "exit 1"]}}),
        _patch("memory", resources={"limits": {"memory": "10Mi"}}),
        ["kubectl", "patch", "configmap/settings", "-p", json.dumps({"data": {"MODE": "secret-typo"}})],
        ["kubectl", "rollout", "restart", "deployment/settings"],
        _patch("slow", env=[{"name": "LOAD", "value": "600"}]),
        _patch("healthy", env=[{"name": "LOAD", "value": "1"}]),
    ]
    for command in commands:
        _agent(cluster).run(*command)
    eventually(lambda: expect("the number of listed writes", len(_history(cluster)), len(commands)))
    record = cluster.admin.run("kubectl", "get", "verdictrecords", "-n", NAMESPACE, "--output", "json")
    expect("whether the record shows a hidden value", "secret-typo" in record, False)
    leader, _ = eventually(lambda: agents.leader_and_follower(cluster))
    cluster.admin.run("kubectl", "delete", "pod", leader, "-n", SYSTEM)


def reported(cluster):
    def events():
        found = cluster.admin.get(NAMESPACE, "events", "--field-selector", "reason=Regressed")["items"]
        expect("the reported workloads", sorted(each["involvedObject"]["name"] for each in found), sorted(BROKEN))
        return found

    found = eventually(events)
    written = {write["name"]: datetime.fromisoformat(write["at"]) for write in _history(cluster)}
    for event in found:
        name = event["involvedObject"]["name"]
        delay = (datetime.fromisoformat(event["eventTime"]) - written[name]).total_seconds()
        print(f"    {delay:.0f} s after its write: {event['message']}")
        expect_text(event["message"], "interlock rollback write/")
        if delay > 120:
            raise Failure(f"{name} was reported {delay:.0f} s after its write")
    expected = sorted([*BROKEN, "settings"])

    def outcomes():
        regressed = [write["name"] for write in _history(cluster) if write["outcome"] == "Regressed"]
        expect("the writes that regressed", sorted(regressed), expected)

    eventually(outcomes)
    expect_text(cluster.admin.attempt("interlock", "status", "-n", NAMESPACE).stdout, "regressed", "after write/")


def breaker(cluster):
    error = _agent(cluster).refused(*_patch("healthy", env=[{"name": "LOAD", "value": "2"}]))
    expect_text(error, "Warning: Interlock: regression", "circuit breaker of policy")
    expect_text(cluster.admin.attempt("interlock", "status", "-n", NAMESPACE).stdout, "breakers")
    _agent(cluster).run(*_patch("healthy", env=[{"name": "LOAD", "value": "0"}]))


def neighbors(cluster):
    """A StatefulSet waits for its broken pod for ever, and a person's workload needs a ConfigMap of the agent."""
    agent, place = _agent(cluster), ["-n", NAMESPACE]
    settings, workload = _service("store")
    workload["kind"] = "StatefulSet"
    workload["spec"]["serviceName"] = "store"
    cluster.admin.apply(settings, workload)
    status = ["kubectl", "rollout", "status", "statefulset/store", *place, "--timeout=2m"]
    cluster.admin.run(*status)
    without_breaker = json.dumps({"spec": {"autonomy": None}})
    cluster.admin.run("kubectl", "patch", "guardpolicy", POLICY, "--type=merge", "-p", without_breaker)
    eventually(lambda: agent.run("kubectl", "create", "configmap", "shared", "--from-literal=KEY=value"))
    agent.run("kubectl", "set", "image", "statefulset/store", "main=docker.io/library/pause:missing")
    cluster.alice.run("kubectl", "set", "env", "deployment/healthy", "--from=configmap/shared", *place)
    eventually(lambda: expect_text(cluster.admin.run("kubectl", "get", "pod/store-0", *place), "ErrImageNeverPull"))
    writes = eventually(lambda: _latest(cluster, "store", "shared"))
    result = cluster.alice.attempt("interlock", "rollback", *writes, "--yes", *place)
    expect_text(result.stdout, "Deployment healthy needs it", "so they are replaced: store-0")
    cluster.admin.run(*status)
    cluster.admin.get(NAMESPACE, "configmap/shared")


def in_console(cluster):
    _agent(cluster).run("kubectl", "label", "deployment/memory", "tier=front")
    [write] = eventually(lambda: _latest(cluster, "memory"))
    path = f"/writes/{NAMESPACE}/{write.removeprefix('write/')}"
    with forwarded(cluster, "interlock-console") as port:
        console = Console(port, cluster.alice)
        expect_text(console.page(f"/writes?agent={NAME}&object=deploy/memory"), path)
        form = console.form(path, "/rollback")
        console.send("/rollback", form)
        console.send("/rollback", form, status=409)
    expect("the labels", cluster.admin.get(NAMESPACE, "deployment/memory")["metadata"].get("labels"), None)


def renamed(cluster):
    """The old ConfigMap is gone, so both the new one and the reference to it must stay."""
    agent = _agent(cluster)
    agent.run("kubectl", "create", "configmap", "probe-2", "--from-literal=MODE=good")
    agent.run(*_patch("probe", envFrom=[{"configMapRef": {"name": "probe-2"}}]))
    _wait_until_ready(cluster, ["probe"])
    cluster.admin.run("kubectl", "delete", "configmap", "probe", "-n", NAMESPACE)
    writes = eventually(lambda: _latest(cluster, "probe", "probe-2"))
    result = cluster.alice.attempt("interlock", "rollback", *writes, "--yes", "-n", NAMESPACE)
    expect_text(result.stdout, "would need the ConfigMap probe again", "Deployment probe needs it")
    expect("the exit code", result.returncode, 1)


def roll_back(cluster):
    place = ["-n", NAMESPACE]
    command = ["interlock", "rollback", "--agent", NAME, "--since", "1h", "--yes", *place]
    cluster.alice.run(*_patch("image", env=[{"name": "OWNER", "value": "alice"}]), "-n", NAMESPACE)
    cluster.admin.run("interlock", "halt", POLICY, "-m", "five services are failing", "--yes")
    cluster.admin.run("kubectl", "create", "rolebinding", "bob", "--clusterrole=interlock-viewer", "--user=bob", *place)
    attempt = cluster.bob.attempt(*command)
    expect_text(attempt.stdout, "you do not have permission to get")
    expect("whether a viewer sees a hidden value", "secret-typo" in attempt.stdout, False)
    start = time.monotonic()
    cluster.alice.run(*command)
    _wait_until_ready(cluster, [*BROKEN, "slow"])
    print(f"    all are ready {time.monotonic() - start:.0f} s after the command")
    container = cluster.admin.get(NAMESPACE, "deployment/image")["spec"]["template"]["spec"]["containers"][0]
    expect("the image", container["image"], IMAGE)
    expect("the variables", sorted(each["name"] for each in container["env"]), ["LOAD", "OWNER"])
    cluster.admin.run("interlock", "resume", POLICY, "--yes")
