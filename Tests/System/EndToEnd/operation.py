"""What happens to an installation beside the story: upgrades, other clients, quiet times and an outage."""

import json
import os
import time

import release
import story
import team
from cluster import SYSTEM, eventually, expect, expect_text
from services import Console, call_tool, forwarded
from team import NAMESPACE

EARLIER = os.environ.get("UPGRADE_FROM")
QUIET_SECONDS = int(os.environ.get("E2E_QUIET_SECONDS") or 300)


def prepare(cluster):
    if EARLIER:
        # First, because both images may have the same name.
        release.load_image(cluster, EARLIER, "earlier")
    release.load_image(cluster, cluster.work / "dist")
    release.prepare_journal(cluster)
    cluster.agent = team.agent_account(cluster)


def install(cluster):
    _deploy(cluster, "install")
    story.apply(cluster, 2, "pricebooks")
    team.move_in(cluster)


def install_earlier(cluster):
    release.helm(cluster, "install", EARLIER, {"image": {"tag": "earlier"}})
    story.apply(cluster, 2, "pricebooks")
    # Releases without a webhook need these annotations before Kubernetes 1.36.
    admin = json.loads(cluster.admin.run("kubectl", "auth", "whoami", "--output", "json"))["status"]["userInfo"]
    author = {
        "interlock.dev/changed-by": admin["username"],
        "interlock.dev/changed-by-groups": "\n".join(admin["groups"]),
        "interlock.dev/changed-generation": "1",
    }
    team.move_in(cluster, author)
    _ask(cluster, "borrowed", team.REQUESTER)
    _approve(cluster, "borrowed")
    task = team.task("borrow", team.REQUESTER)
    change = {"name": "more", "target": {"kind": "GPUNodePool", "name": "borrowed"}, "spec": {"replicas": 3}}
    task["spec"] |= {"lease": "6h", "changes": [change]}
    cluster.agent.create(task)
    cluster.wait_for_phase(NAMESPACE, "borrow", "AwaitingApproval")
    cluster.alice.approve(NAMESPACE, "agenttask/borrow")
    cluster.wait_for_phase(NAMESPACE, "borrow", "Succeeded")
    _ask(cluster, "before-release", team.REQUESTER)


def _lease_and_plan(cluster):
    pool = cluster.admin.get(NAMESPACE, "gpunodepool/borrowed")["status"]
    task = cluster.admin.get(NAMESPACE, "agenttask/before-release")["status"]
    return pool["admitted"]["replicas"], [lease["until"] for lease in pool["overlays"]], task["plan"]["digest"]


def upgrade_earlier(cluster):
    before = _lease_and_plan(cluster)
    expect("the leased size", before[0], 3)
    _deploy(cluster, "upgrade")
    _approve(cluster, "before-release")
    expect("the size, the lease's end and the plan's digest", _lease_and_plan(cluster), before)


def over_mcp(cluster):
    with forwarded(cluster, "interlock-mcp") as port:
        for tool in "list_pools", "list_prices", "list_budgets", "list_rules":
            call_tool(port, cluster.agent, tool, {})
        call_tool(port, cluster.agent, "check_change", team.request("over-mcp"))
        name = call_tool(port, cluster.agent, "request_change", team.request("over-mcp"))["name"]
        cluster.wait_for_phase(NAMESPACE, name, "AwaitingApproval")
        _approve(cluster, name, "over-mcp")
        expect("the state", call_tool(port, cluster.agent, "get_change", {"name": name})["state"], "Succeeded")


def console_pages(cluster):
    with forwarded(cluster, "interlock-console") as port:
        console = Console(port, cluster.alice)
        for path in "/money", "/agents", "/halt":
            console.page(path)
        for path, text in ("/tasks", "triple-h100"), ("/pools", "l4-batch"), ("/policies", "gpu-guard"):
            expect_text(console.page(path), text)


def withdraw(cluster):
    _ask(cluster, "withdrawn")
    cluster.agent.run("kubectl", "delete", "agenttask/withdrawn", "-n", NAMESPACE, "--timeout=3m")
    cluster.expect_absent(NAMESPACE, "agenttask/withdrawn")
    cluster.expect_absent(NAMESPACE, "gpunodepool/withdrawn")


def doctor(cluster):
    cluster.admin.run("interlock", "doctor")


def after_quiet_time(cluster):
    _ask(cluster, "after-quiet")
    # The age itself is the condition: a cache without news must not count as broken after some minutes.
    while time.monotonic() < cluster.deployed_at + QUIET_SECONDS:
        expect("the controller's containers", release.controller_containers(cluster), cluster.containers)
        time.sleep(2)
    for pod in release.controller_pods(cluster):
        expect(f"ready of {pod['metadata']['name']}", pod["status"]["containerStatuses"][0]["ready"], True)
    _approve(cluster, "after-quiet")
    expect("the controller's containers", release.controller_containers(cluster), cluster.containers)


def upgrade_groups(cluster):
    _ask(cluster, "before-upgrade")
    release.helm(
        cluster, "upgrade", cluster.work / "dist", release.VALUES | {"agentGroups": [team.AGENT_GROUP, "bots"]}
    )
    expect_text(str(cluster.admin.get(SYSTEM, "validatingadmissionpolicy/interlock-agents")["spec"]), "bots")
    expect("the containers that stayed", release.controller_containers(cluster) & cluster.containers, set())
    _approve(cluster, "before-upgrade")


def stop_controllers(cluster):
    _ask(cluster, "during-outage")
    cluster.admin.run("kubectl", "scale", "deployment/interlock", "-n", SYSTEM, "--replicas", "0")
    eventually(lambda: expect("the number of controllers", len(release.controller_pods(cluster)), 0))


def verify_journal(cluster):
    folder = release.copy_journal(cluster)
    key = cluster.work / "journal-key.pub"
    cluster.admin.run("interlock", "journal", "verify", folder, "--key", key, "--cluster")
    # An empty journal would verify, too. These tasks ended before and after the upgrade.
    for task in "after-quiet", "before-upgrade":
        show = ["interlock", "journal", "show", folder, "--object", f"agenttask/{task}", "-n", NAMESPACE]
        expect_text(cluster.admin.run(*show), "alice")


def no_other_requester(cluster):
    forged = team.task("forged", team.REQUESTER | {"interlock.dev/requested-by": "alice"})
    _expect_refusal(cluster.agent.refused("kubectl", "create", "-f", "-", text=json.dumps(forged)), "requester")
    cluster.expect_absent(NAMESPACE, "agenttask/forged")
    # So the name was the reason, and not the outage.
    cluster.agent.create(team.task("honest", team.REQUESTER))


def no_other_approver(cluster):
    task = "agenttask/during-outage"
    digest = cluster.admin.get(NAMESPACE, task)["status"]["plan"]["digest"]
    forged = [
        f"approvals.interlock.dev/bob=approve {digest} agreed",
        "approver-groups.interlock.dev/bob=platform-approvers\nsystem:authenticated",
    ]
    for user in cluster.alice, cluster.admin:
        _expect_refusal(user.refused("kubectl", "annotate", task, "-n", NAMESPACE, *forged), "approvals")
    cluster.alice.approve(NAMESPACE, task)
    keys = [
        key for key in cluster.admin.get(NAMESPACE, task)["metadata"]["annotations"] if key.startswith("approvals.")
    ]
    expect("the approvals", keys, ["approvals.interlock.dev/alice"])


def halt(cluster):
    # A dry run, because the API server needs a moment to see the halt.
    create = ["kubectl", "create", "--dry-run=server", "-f", "-"]
    task = json.dumps(team.task("halted", team.REQUESTER))
    cluster.agent.run(*create, text=task)
    cluster.admin.run("interlock", "halt", "-m", "an exercise", "--yes")
    eventually(lambda: expect_text(cluster.agent.refused(*create, text=task), "has halted agents"))
    expect_text(cluster.agent.refused("kubectl", "create", "-f", "-", text=task), "has halted agents")


def _deploy(cluster, command):
    release.helm(cluster, command, cluster.work / "dist", release.VALUES)
    cluster.deployed_at, cluster.containers = time.monotonic(), release.controller_containers(cluster)


def _ask(cluster, name, annotations=None):
    cluster.agent.create(team.task(name, annotations))
    cluster.wait_for_phase(NAMESPACE, name, "AwaitingApproval")


def _approve(cluster, task, pool=None):
    cluster.wait_for_phase(NAMESPACE, task, "AwaitingApproval")
    cluster.alice.approve(NAMESPACE, f"agenttask/{task}")
    cluster.wait_for_phase(NAMESPACE, task, "Succeeded")
    cluster.wait_for_pool(NAMESPACE, pool or task, 1)


def _expect_refusal(error, policy):
    expect_text(error, f"ValidatingAdmissionPolicy 'interlock-{policy}'")
