"""Restores with new UIDs and from an etcd snapshot. The test creates the NodeClaims, because no Karpenter runs."""

import json
from datetime import datetime
from pathlib import Path
from typing import Any

import release
import team
from cluster import SYSTEM, Cluster, Failure, eventually, expect, expect_text
from team import NAMESPACE

Object = dict[str, Any]
DEFINITIONS = Path(__file__).parents[3] / "Sources/Base/CDataFiles/data/crds"
POOL, LEASE, WAITING = "gpunodepool/leased", "agenttask/burst", "agenttask/undecided"


def prepare(cluster: Cluster) -> None:
    admin = cluster.admin
    for definition in DEFINITIONS.glob("karpenter.sh_*.yaml"):
        admin.run("kubectl", "apply", "-f", definition)
    types = json.dumps({"spec": {"instanceTypes": [{"name": "g6.xlarge", "gpuClass": "nvidia-l4", "gpus": 1}]}})
    admin.run("kubectl", "patch", "pricebook/on-demand-eu", "--type", "merge", "--patch", types)
    admin.run("kubectl", "delete", "guardpolicy/interlock-halt", "--ignore-not-found")
    admin.run("kubectl", "delete", "agenttask", "during-outage", "honest", "-n", NAMESPACE, "--ignore-not-found")
    admin.run("kubectl", "scale", "deployment/interlock", "-n", SYSTEM, "--replicas", "2")
    admin.run("kubectl", "rollout", "status", "deployment/interlock", "-n", SYSTEM)

    task = team.task("leased", team.REQUESTER)
    node_class = {"group": "karpenter.k8s.aws", "kind": "EC2NodeClass", "name": "gpu"}
    task["spec"]["changes"][0]["spec"] |= {"replicas": 2, "provider": {"karpenter": {"nodeClassRef": node_class}}}
    eventually(lambda: cluster.agent.create(task))
    _approve(cluster, "leased")
    eventually(lambda: expect("the number of NodePools", len(admin.get(NAMESPACE, "nodepools")["items"]), 1))
    node_pool = admin.get(NAMESPACE, "nodepools")["items"][0]["metadata"]["name"]
    ready = {"type": "Ready", "status": "True", "reason": "Ready", "lastTransitionTime": "2026-01-01T00:00:00Z"}
    _set_status(cluster, f"nodepool/{node_pool}", {"conditions": [ready]})
    cluster.wait_for_phase(NAMESPACE, "leased", "Succeeded")

    task = team.task("burst", team.REQUESTER)
    change = {"name": "more", "target": {"kind": "GPUNodePool", "name": "leased"}, "spec": {"replicas": 4}}
    task["spec"] |= {"lease": "6h", "changes": [change]}
    cluster.agent.create(task)
    _approve(cluster, "burst")
    cluster.wait_for_phase(NAMESPACE, "burst", "Succeeded")
    labels = {
        "karpenter.sh/nodepool": node_pool,
        "interlock.dev/pool": "leased",
        "interlock.dev/pool-namespace": NAMESPACE,
    }
    for number in range(4):
        metadata = {"name": f"machine-{number}", "labels": labels}
        admin.create({"apiVersion": "karpenter.sh/v1", "kind": "NodeClaim", "metadata": metadata, "spec": {}})
        _set_status(cluster, f"nodeclaim/machine-{number}", {"providerID": f"test://{number}"})
    cluster.agent.create(team.task("undecided", team.REQUESTER))
    cluster.wait_for_phase(NAMESPACE, "undecided", "AwaitingApproval")
    eventually(lambda: _expect_machines(cluster))
    eventually(lambda: expect("whether anything is spent", float(_ledger(_state(cluster))["spent"]) > 0, True))


def new_uids(cluster: Cluster) -> None:
    admin = cluster.admin
    admin.run("interlock", "backup", cluster.work / "backup.json")
    saved = _backup(cluster)
    machines = admin.get(NAMESPACE, "nodepools,nodeclaims")["items"]
    admin.run("interlock", "uninstall", "--yes")
    admin.run("helm", "uninstall", "interlock", "-n", SYSTEM)
    admin.run("kubectl", "delete", "nodepools,nodeclaims", "--all")
    release.helm(cluster, "install", cluster.work / "dist", release.VALUES)

    for item in machines:
        admin.create(_as_restored(item))
        _set_status(cluster, f"{item['kind']}/{item['metadata']['name']}", item["status"])
    for item in saved:
        if item["kind"] in ("PriceBook", "GuardPolicy"):
            admin.create(_as_restored(item))
    admin.run("kubectl", "wait", "guardpolicy/team", "pricebook/on-demand-eu", "--for=condition=Ready", "--timeout=3m")
    eventually(lambda: admin.create(_as_restored(_named(saved, POOL))))
    task = json.dumps(_as_restored(_named(saved, LEASE)))
    # Two policies refuse it, for its requester and for its approval, and the API server reports either.
    expect_text(admin.refused("kubectl", "create", "-f", "-", text=task), "ValidatingAdmissionPolicy 'interlock-")
    eventually(lambda: _expect_reason(cluster, "AwaitingApproval"))
    cluster.alice.approve(NAMESPACE, POOL)
    eventually(lambda: _expect_reason(cluster, "NodesKept"))
    _expect_machines(cluster)


def restore(cluster: Cluster) -> None:
    command = ["interlock", "restore", cluster.work / "backup.json", "--yes"]
    saved = _backup(cluster)
    cluster.agent.refused(*command)
    cluster.admin.run(*command)
    # Immediately, because a ledger that began at zero would catch up.
    _expect_spend(cluster, saved)
    eventually(lambda: _expect_state(cluster, saved))
    before, after = (_named(state, WAITING)["status"]["plan"]["digest"] for state in (saved, _state(cluster)))
    expect("whether an earlier approval would name the plan", after == before, False)
    expect_text(cluster.admin.run(*command), "Nothing to restore")


def etcd_snapshot(cluster: Cluster) -> None:
    saved = _state(cluster)
    cluster.snapshot("save")
    cluster.agent.create(team.task("lost", team.REQUESTER))
    cluster.wait_for_phase(NAMESPACE, "lost", "AwaitingApproval")
    cluster.snapshot("restore")
    cluster.expect_absent(NAMESPACE, "agenttask/lost")
    # Only a controller that has recovered plans this task.
    eventually(lambda: cluster.agent.create(team.task("after-snapshot", team.REQUESTER)))
    cluster.wait_for_phase(NAMESPACE, "after-snapshot", "AwaitingApproval")
    eventually(lambda: _expect_state(cluster, saved))
    _approve(cluster, "undecided")
    cluster.wait_for_phase(NAMESPACE, "undecided", "Succeeded")
    # After both restores, the lease still belongs to its task.
    cluster.agent.run("kubectl", "delete", LEASE, "-n", NAMESPACE)
    eventually(lambda: expect("the machines", len(cluster.admin.get(NAMESPACE, "nodeclaims")["items"]), 2))


def _expect_state(cluster: Cluster, saved: list[Object]) -> None:
    def results(state: list[Object]) -> Object:
        return {
            f"{item['kind']} {item['metadata']['namespace']}/{item['metadata']['name']}": (
                item["metadata"].get("annotations", {}).get("interlock.dev/requested-by"),
                item["status"].get("phase"),
                item["status"].get("admission", {}).get("at"),
                item["status"].get("admitted"),
                [lease["until"] for lease in item["status"].get("overlays", [])],
                item["status"]["observedGeneration"] == item["metadata"]["generation"],
            )
            for item in state
            if item["kind"] in ("GPUNodePool", "AgentConfig")
            or (item["kind"] == "AgentTask" and item["status"].get("phase") in ("Succeeded", "Denied"))
        }

    state = _state(cluster)
    now = results(state)
    for name, result in results(saved).items():
        expect(name, now.get(name), result)
    expect("the waiting task", _named(state, WAITING)["status"]["phase"], "AwaitingApproval")
    _expect_reason(cluster, "Ready")
    _expect_machines(cluster)
    _expect_spend(cluster, saved)


def _expect_machines(cluster: Cluster) -> None:
    node_pool, *claims = cluster.admin.get(NAMESPACE, "nodepools,nodeclaims")["items"]
    expect("the machines", [claim["metadata"]["name"] for claim in claims], [f"machine-{n}" for n in range(4)])
    expect("the NodePool's limit", node_pool["spec"]["limits"]["nodes"], "4")
    status = cluster.admin.get(NAMESPACE, POOL)["status"]
    found = [status.get(field) for field in ("nodes", "leaving", "hourlyCost")]
    expect("the pool's nodes, leaving nodes and hourly cost", found, [4, None, "3.2192"])


def _expect_spend(cluster: Cluster, saved: list[Object]) -> None:
    """The spend is the saved one, plus at most what has run since."""
    before, after = _ledger(saved), _ledger(_state(cluster))
    rates = [item["status"].get("admittedHourlyCost", 0) for item in saved if item["kind"] == "GPUNodePool"]
    rates += [each["hourly"] for item in saved for each in item.get("status", {}).get("workloads", [])]
    start, end = (datetime.fromisoformat(each["through"].replace("Z", "+00:00")) for each in (before, after))
    most = sum(map(float, rates)) * ((end - start).total_seconds() + 5) / 3600
    if not 0 <= float(after["spent"]) - float(before["spent"]) <= most:
        raise Failure(f"the spend went from {before['spent']} to {after['spent']}, and may grow by {most} at most")


def _expect_reason(cluster: Cluster, reason: str) -> None:
    status = cluster.admin.get(NAMESPACE, POOL).get("status", {})
    found = [each["reason"] for each in status.get("conditions", []) if each["type"] == "Ready"]
    expect(f"the pool's state ({status.get('message')})", found, [reason])


def _state(cluster: Cluster) -> list[Object]:
    return cluster.admin.get(NAMESPACE, "gpunodepools,agentconfigs,agenttasks,spendledgers", "-A")["items"]


def _backup(cluster: Cluster) -> list[Object]:
    return json.loads((cluster.work / "backup.json").read_text())["items"]


def _named(state: list[Object], name: str) -> Object:
    return next(item for item in state if f"{item['kind'].lower()}/{item['metadata']['name']}" == name)


def _ledger(state: list[Object]) -> Object:
    return next(item["status"] for item in state if item["metadata"]["name"].startswith("interlock-all-"))


def _as_restored(item: Object) -> Object:
    """The object as Velero creates it: without its UID and status, and with a label."""
    kept = ("name", "namespace", "labels", "annotations", "finalizers", "managedFields")
    metadata = {key: value for key, value in item["metadata"].items() if key in kept}
    metadata["labels"] = metadata.get("labels", {}) | {"velero.io/restore-name": "test"}
    return {"apiVersion": item["apiVersion"], "kind": item["kind"], "metadata": metadata, "spec": item["spec"]}


def _set_status(cluster: Cluster, name: str, status: Object) -> None:
    patch = json.dumps({"status": status})
    cluster.admin.run("kubectl", "patch", name, "--subresource", "status", "--type", "merge", "--patch", patch)


def _approve(cluster: Cluster, task: str) -> None:
    cluster.wait_for_phase(NAMESPACE, task, "AwaitingApproval")
    cluster.alice.approve(NAMESPACE, f"agenttask/{task}")
