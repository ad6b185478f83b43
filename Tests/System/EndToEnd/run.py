"""The checks of an installation on a node, in their order.

Scripts/suites/e2e calls this: run.py FOLDER ON_NODE [--upgrade | --regressions]
"""

import subprocess
import sys
import textwrap
import time
import traceback

import agents
import certificate
import operation
import recovery
import regressions
import story
from cluster import Cluster, Failure
from upgrade import Upgrade

# All later checks need these.
if operation.EARLIER:
    INSTALLING = [
        ("the earlier release installs, a lease runs, and a task waits", operation.install_earlier),
        ("helm upgrade from the earlier release keeps the lease and the task", operation.upgrade_earlier),
    ]
else:
    INSTALLING = [("helm install, with journal, console and MCP", operation.install)]
PREPARING = ("the node has the image, a volume and a key", operation.prepare)
FOUNDATIONS = [PREPARING, *INSTALLING]

# In each group, a check needs the ones before it.
GROUPS = [
    [
        ("story 01 to 04: namespaces, prices, policies and agents are ready", story.foundations),
        ("story 05: a small pool needs no approval", story.small_pool),
        ("story 06: a large pool needs two approvals", story.large_pool),
        ("story 07: a service account's small task succeeds", story.small_change),
        ("story 08: a bound denies A100", story.forbidden_gpu),
        ("story 09: tripling a pool waits, with its cost", story.triple_waits),
        ("story 09: an approval by interlock approve counts", story.approval_by_command),
        ("story 09: an approval in the console's form counts, and the task succeeds", story.approval_in_console),
        ("story 10: the budget denies a task", story.over_budget),
        ("story 11: the commands of examples/README.md delete the pool", story.deletion),
        ("story 12: a later task scales the same pool", story.two_more),
        ("an approver reads every page of the console", operation.console_pages),
    ],
    [("the agent reads, checks and asks over MCP", operation.over_mcp)],
    [("the agent withdraws its own task", operation.withdraw)],
    [("a lost certificate is replaced without a restart", certificate.lost_secret)],
    [("interlock doctor finds no fault", operation.doctor)],
    [
        (
            f"without bookmarks, an approval counts {operation.QUIET_SECONDS} s after the start",
            operation.after_quiet_time,
        )
    ],
    [("helm upgrade with another agent group ends by itself, and a waiting task goes on", operation.upgrade_groups)],
    [
        ("direct writes: the output of interlock agent onboard applies", agents.onboard),
        ("direct writes: doctor warns while nothing judges them, and there is no kubeconfig", agents.unguarded),
        ("direct writes: helm upgrade with guardWrites, and doctor finds no fault", agents.guard),
        ("direct writes: in Audit mode all pass, and the command and the console count them", agents.audit),
        ("direct writes: the starter policy is enforced", agents.enforce),
        ("direct writes: 11 everyday operations need no person", agents.everyday),
        ("direct writes: an undo and an eviction need no person", agents.undo_and_evict),
        ("direct writes: exec needs an approval, and passes once", agents.execute),
        ("direct writes: a dry run returns the verdict, and records nothing", agents.dry_run),
        ("direct writes: a scale-up waits with its cost, and the agent cannot approve it", agents.scale_up_waits),
        ("direct writes: after an approval in the console, it passes once", agents.scale_up_passes_once),
        ("direct writes: a denial names the rule and what would pass", agents.denial),
        ("direct writes: a Helm upgrade needs one approval, by interlock submit", agents.helm_upgrade),
        ("direct writes: plain helm install and uninstall need one approval each", agents.helm_alone),
        ("direct writes: of 20 concurrent writes, the 7 that fit the budget pass", agents.race),
        ("direct writes: a halt stops the agent, and no person", agents.halt),
        ("direct writes: without controllers the agent is refused, and a person works", agents.outage),
        ("direct writes: the follower and the leader give the same verdicts", agents.both_replicas),
    ],
]

# They leave the controllers stopped.
LAST_GROUPS = [
    [
        ("all controllers stop", operation.stop_controllers),
        ("without controllers, nobody can write another requester's name", operation.no_other_requester),
        ("without controllers, nobody can write another approver's name", operation.no_other_approver),
        ("without controllers, interlock halt takes effect", operation.halt),
    ],
    [("the journal verifies, and has the approvals from before and after the upgrade", operation.verify_journal)],
]

# Last, because they replace the installation and rewind the cluster.
RECOVERY = [
    ("recovery: a pool has a lease and four machines, and a task waits", recovery.prepare),
    ("recovery: in a new installation, a pool without its status keeps its machines", recovery.new_uids),
    ("recovery: interlock restore recovers the lease, the spend and the tasks", recovery.restore),
]
# Their pods run the shell in the pause image, which only the node in Linux namespaces has.
REGRESSIONS = [
    ("regressions: seven services run, and an agent may change them", regressions.prepare),
    ("regressions: five bad writes pass, history lists them, and the leader is deleted", regressions.break_services),
    ("regressions: each is reported once within two minutes, and a slow start is not", regressions.reported),
    ("regressions: the agent is warned, and its circuit breaker lets only a revert pass", regressions.breaker),
    ("regressions: during a halt, one rollback brings all five back", regressions.roll_back),
    ("regressions: a rollback frees a StatefulSet, and keeps a ConfigMap that a person uses", regressions.neighbors),
    ("regressions: a rollback restores no reference to a deleted ConfigMap", regressions.renamed),
    ("regressions: the console rolls a write back, and refuses an outdated form", regressions.in_console),
]
SNAPSHOT = ("recovery: after an etcd restore, the machines and the spend are the same", recovery.etcd_snapshot)


def passes(cluster, title, check):
    start = time.monotonic()
    try:
        check(cluster)
    except (Failure, subprocess.TimeoutExpired) as failure:
        problem = str(failure)
    except Exception:
        problem = traceback.format_exc()
    else:
        print(f"passed: {title} ({time.monotonic() - start:.0f} s)", flush=True)
        return True
    print(f"failed: {title}\n{textwrap.indent(problem.rstrip(), '    ')}", flush=True)
    return False


def run_group(cluster, checks):
    """The number of checks that passed before the first failure."""
    for index, (title, check) in enumerate(checks):
        if not passes(cluster, title, check):
            print(textwrap.indent(cluster.describe(), "    | "), end="")
            for later, _ in checks[index + 1 :]:
                print(f"not run: {later}")
            return index
    return len(checks)


def main(work, on_node, *options):
    cluster = Cluster(work, on_node)
    if "--upgrade" in options:
        checks = [PREPARING, *Upgrade(operation.EARLIER).checks()]
        return report(run_group(cluster, checks), len(checks))
    if cluster.has_snapshots:
        groups = [*GROUPS, REGRESSIONS, *LAST_GROUPS, [*RECOVERY, SNAPSHOT]]
    else:
        print("skipped: the regressions and the etcd restore need E2E_NODE=node")
        groups = [*GROUPS, *LAST_GROUPS, RECOVERY]
    if "--regressions" in options:
        groups = [REGRESSIONS]
    passed = run_group(cluster, FOUNDATIONS)
    if passed == len(FOUNDATIONS):
        passed += sum(run_group(cluster, checks) for checks in groups)
    return report(passed, len(FOUNDATIONS) + sum(map(len, groups)))


def report(passed: int, total: int) -> int:
    # A check that could not run has not passed.
    failed = total - passed
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
