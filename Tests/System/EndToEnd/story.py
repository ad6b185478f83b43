"""examples/story with the results that examples/README.md states, and its section "Delete a pool"."""

import re
from pathlib import Path

import team
from cluster import Failure, eventually, expect, expect_text
from services import Console, forwarded

ROOT = Path(__file__).resolve().parents[3]
DEV, PROD = "checkout-dev", "checkout-prod"


def file(number):
    return next((ROOT / "examples/story").glob(f"{number:02}-*.yaml"))


def apply(cluster, number, *ready):
    cluster.admin.run("kubectl", "apply", "-f", file(number))
    if ready:
        cluster.admin.run("kubectl", "wait", *ready, "--all", "--for=condition=Ready", "--timeout=3m")


def ask(cluster, number, namespace, task, phase):
    cluster.agent.run("kubectl", "create", "-f", file(number))
    return cluster.wait_for_phase(namespace, task, phase)


def foundations(cluster):
    apply(cluster, 1)
    for namespace in DEV, PROD:
        team.bind_roles(cluster, namespace)
    apply(cluster, 2, "pricebooks")
    apply(cluster, 3, "guardpolicies")
    apply(cluster, 4, "agentconfigs", "--all-namespaces")


def small_pool(cluster):
    apply(cluster, 5)
    cluster.wait_for_pool(DEV, "l4-batch", 2)


def large_pool(cluster):
    pool = "gpunodepool/h100-inference"
    apply(cluster, 6)
    eventually(lambda: expect_text(cluster.alice.run("interlock", "pending", "-n", PROD), "h100-inference"))
    cluster.alice.approve(PROD, pool)
    expect("what one approval admitted", cluster.admin.get(PROD, pool)["status"].get("admitted"), None)
    cluster.bob.approve(PROD, pool)
    cluster.wait_for_pool(PROD, "h100-inference", 2)


def small_change(cluster):
    ask(cluster, 7, DEV, "one-more-l4", "Succeeded")
    cluster.wait_for_pool(DEV, "l4-batch", 3)
    annotations = cluster.admin.get(DEV, "agenttask/one-more-l4")["metadata"]["annotations"]
    expect("the requester", annotations.get("interlock.dev/requested-by"), team.AGENT_USER)


def forbidden_gpu(cluster):
    expect_text(ask(cluster, 8, DEV, "a100-experiment", "Denied")["message"], "no-a100-in-nonprod")
    cluster.expect_absent(DEV, "gpunodepool/a100-experiment")


def triple_waits(cluster):
    plan = ask(cluster, 9, PROD, "triple-h100", "AwaitingApproval")["plan"]
    expect("the impact", plan["impact"], "High")
    expect_text(str(plan["cost"]), "393.28")


def approval_by_command(cluster):
    cluster.alice.approve(PROD, "agenttask/triple-h100")

    def check():
        status = cluster.admin.get(PROD, "agenttask/triple-h100")["status"]
        expect("the approvals that count", _approvers(status), ["alice"])
        expect("the phase", status["phase"], "AwaitingApproval")

    eventually(check)


def approval_in_console(cluster):
    with forwarded(cluster, "interlock-console") as port:
        Console(port, cluster.bob).approve("triple-h100")
    expect("the approvers", _approvers(cluster.wait_for_phase(PROD, "triple-h100", "Succeeded")), ["alice", "bob"])
    cluster.wait_for_pool(PROD, "h100-inference", 6)


def over_budget(cluster):
    expect_text(ask(cluster, 10, PROD, "train-overnight", "Denied")["message"], "budget")
    cluster.expect_absent(PROD, "gpunodepool/h100-training")


def deletion(cluster):
    section = re.search(r"^## Delete a pool\n(.*?)^## ", (ROOT / "examples/README.md").read_text(), re.M | re.S)
    script = "".join(re.findall(r"^```sh\n(.*?)^```", section[1] if section else "", re.M | re.S))
    if file(11).name not in script:
        raise Failure(f'"Delete a pool" in examples/README.md does not create {file(11).name}; adapt this check')
    cluster.admin.run("bash", "-euo", "pipefail", "-c", script, folder=ROOT)
    expect("the impact", cluster.wait_for_phase(PROD, "retire-h100", "Succeeded")["plan"]["impact"], "Destructive")
    cluster.expect_absent(PROD, "gpunodepool/h100-inference")


def two_more(cluster):
    ask(cluster, 12, DEV, "two-more-l4", "Succeeded")
    cluster.wait_for_pool(DEV, "l4-batch", 5)


def _approvers(status):
    return sorted(each["by"] for each in status.get("approvals", {}).get("given", []) if each["counts"])
