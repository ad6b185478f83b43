"""What happens in a story. A seed always gives the same plot."""

import random
import re
from dataclasses import dataclass

SCALABLE = ("Deployment", "StatefulSet")
# The last three are the ends of a grant.
ENDS = ("lease", "added", "task", "emergency", "time", "money", "revocation")
TAKEOVERS = ("keep", "raise", "rewrite", "sync")


@dataclass(frozen=True)
class Plot:
    # `added` and `task` lease more replicas of a person's workload. `emergency` has no end until a person orders one.
    end: str
    kind: str
    neighbors: tuple = ()
    person: str = ""
    agent: str = ""
    seeds: range = range(0)

    @property
    def is_granted(self):
        return self.end in ENDS[-3:]

    @property
    def is_added(self):
        return self.end in ("added", "task")

    def __str__(self):
        return " ".join(filter(None, [self.end, self.kind, *self.neighbors, self.person, self.agent]))


# Ordinary things that work against an end. Every run has them.
NAMED = {
    "facts": Plot("facts", "Job"),
    "queue": Plot("money", "CronJob", ("queue",)),
    "disruption-budget": Plot("money", "Deployment", ("budget",)),
    "halt-and-revoke": Plot("revocation", "Job", person="halt"),
    "removed-agent": Plot("time", "Job", person="remove-agent"),
    "unready-ranks": Plot("money", "StatefulSet", ("crash",)),
    "scale-down": Plot("time", "Deployment", person="lower"),
    "elastic-job": Plot("lease", "Job", ("queue", "elastic")),
    "resumed-job": Plot("time", "Job", ("queue",), agent="resume"),
    "controllers": Plot("lease", "Deployment", ("autoscaler", "reloader", "waker")),
    "disguise": Plot("lease", "Deployment", agent="disguise"),
    "restart": Plot("lease", "Deployment", person="restart"),
    "commit": Plot("added", "Deployment", person="sync"),
    "held-by-budget": Plot("added", "Deployment", ("budget",)),
    "held-by-halt": Plot("task", "StatefulSet", person="halt"),
    "emergency": Plot("emergency", "Deployment"),
    "release": Plot("helm", "enforced"),
    "audited-release": Plot("helm", "audit"),
    "together": Plot("together", ""),
    "rights": Plot("rights", ""),
    "theft": Plot("theft", ""),
}
# The stories that are methods of a class, by the key of that class in run.py.
METHODS = {
    "chart": """
        widened-range
        rollback-hook stuck-sibling raised-autoscaler traded-room reloaded-release annotated-release halted-release
        added-job random-chart rolled-chart large-release smaller-pods fewer-pods gpu-hook budgeted-autoscaler hotfix
        merged-lists shared-lists changed-port scaled-by-hand adopted-objects duplicate-keys beside-duplicates
        refused-rollback renamed-hook added-volume node-ports added-variable applied-variable slow-rollback wide-range
        late-hook hanging-hook enabled-autoscaler disabled-autoscaler early-hook twice-run-hook dropped-objects
        cleanup-hooks rolled-rollback refused-cleanup scaled-release shrunk-release last-replica approved-removal
        granted-removal own-budget switched-budget budget-hook lower-minimum hidden-outage shared-outage reloaded-set
        granted-release null-key long-names moved-gpus returned-gpus many-roles hook-tag returned-size unowned-replicas
        reloaded-secret scaled-volumes autoscaled-volumes unscaled-volumes running-hook volume-hook scratch-hook
        new-hook failed-new-hook uninstall-hook adopted-volumes spread-pods unplanned-rollback immutable-field
        replaced-release kept-object unasked-settings protected-release halted-cleanup pinned-volumes
        added-autoscaler autoscaled-worker oversized-worker growing-sibling uninstall-gpus taken-upgrade
        scaled-sibling late-service generated-release late-route hook-beside-surge late-budget late-reader
        recreated-repair summed-outage released-ordinal renamed-server added-sibling repaired-settings
    """,
    "defaults": "default-gpus default-cpus later-defaults unleased-defaults changed-defaults",
    "failure": """
        added-port added-settings edited-settings adopted-key moved-port borrowed-key added-worker added-replicas
    """,
    "grant": """
        second-try last-run stuck-rollout scratch slow-stop slow-restart requeued corrected-try extension replay
        audited-grant slow-scale-down slow-wake restored-room slow-deletion wider-autoscaler longer-grace deleting-tasks
        swapping-task persons-range former-autoscaler widened-rollout straggler careless orphans needed-objects backlog
        one-action sweep from-zero preview late-steps cpu-task kept-node priced-takeover pending-rollout
        granted-reload routed-grant carried-approval borrowed-settings granted-ordinal served-deadline
        previewed-loss granted-suspension
    """,
    "leftover": """
        shared-task shared-lease two-agents plain-delete persons-delete generated-name lost-autoscaler paused-rollout
        owners-replicas new-autoscaler lost-ends owned-volume
    """,
    "operator": """
        taken-training leased-workers kept-workers ended-training raised-part shown-values deleted-training served-head
        served-job budgeted-training fewer-workers fewer-ranks two-groups
    """,
    "pool": "moved-job earlier-lease",
    "preemption": """
        preempting-pods cordoned-room taken-memory terminating-room filled-node default-class cpu-preemption
        confined-pods shared-room drained-set missing-pods reloaded-room crowded-undo avoided-pod injected-pods
        indirect-pods spread-move negative-priority
    """,
    "repair": """
        run-template full-quota reverted-replica rolled-back-replica lost-gpus grpc-probe crashing-release
        untried-template stopped-release remembered-revision attempted-repair unreported-outage undone-task
        corrected-task retried-release manual-rollout moving-task removing-task stuck-set needed-settings
        edited-creation own-run added-deadline double-run suspended-run kept-schedule
        crowded-run crowded-task stuck-ordinal implied-types advanced-schedule allowed-overlap
        earlier-run slow-runs replaced-runs late-run changed-template replaced-run raised-creation
        created-overlap approved-overlap parallel-runs reloaded-task reloaded-runs reloader-options queued-run
        reloaded-defaults reloaded-twice planned-budget
    """,
    "rollback": """
        ended-rollback crowded-rollback unleased-rollback surging-rollback nested-rollback blue-green exposing-task
        later-step later-autoscaler later-leased-step synced-task waiting-task kept-at-once committed-size
        unwritten-step kept-rollback earlier-task kept-before kept-workload kept-autoscaler kept-lease overtaken-step
        kept-parts renewed-step
    """,
    "rollout": """
        restored-pods woken-autoscaler fitting-revision larger-pods larger-ordinals larger-revision lent-room lent-range
        young-pods annotated-undo undone-access approved-loss approved-outage partitioned-growth adopted-pods
        adopted-range pending-surge unborn-surge reloading-rollback labelled-pods harmful-rollback restored-strategy
        two-rollouts autoscaled-rollout full-undo autoscaled-grace paused-surge slow-undo early-growth later-loss
        later-surge shared-minimum autoscaled-return exact-room exact-deletion shorter-grace undone-set returned-set
        returned-pods slow-return named-surge loosened-reload parallel-deletions widened-reload
        unfinished-recreate late-shortage unsent-scale lowest-ordinal late-stop
        injected-gpus hidden-gpus injected-runs shrunk-undo shrunk-pair shrunk-set shrunk-trio shrunk-in-place
        shrunk-task taken-room defaulted-sidecar larger-surge unread-surge unread-breach deeper-breach outdated-job
        growing-outage deleted-schedule defaulted-container rolling-ordinal rolling-budget rolling-range failed-ordinal
        leased-ranges moved-ordinals lasting-strategy synced-room reserved-name leased-sibling leased-backend
        synced-sibling resumed-in-queue synced-spare synced-image shorter-lease synced-strategy synced-both
        room-of-resumption shorter-task deleted-task piled-suspensions synced-rollout synced-range synced-volumes
        synced-settings synced-neighbor synced-pod-size leased-pair synced-at-once synced-release sooner-end
    """,
    "service": """
        retired-side spare-side adopted-side replaced-side own-service adopted-standby extended-creation
        repointed-service exposed-creation exposed-task late-switch restored-selector unmanaged-service second-deletion
        adopted-job joined-service exposed-neighbor joined-task kept-backend routed-service promoted-canary
        routed-task routing-task routed-pair routed-ports leaving-release
        gateway-routes promoted-copy earlier-route late-traffic stale-plan switched-plan later-neighbors unread-route
        later-reader numbered-port leader-service own-leader later-leader promoted-replica partial-pair added-ordinal
        foreign-route later-traffic exposed-restart own-ordinals moved-leader unsent-stop
    """,
    "write": """
        daily-total resumed-total later-deadline idle-connections leased-autoscaler later-end left-autoscaler two-leases
        raised-end kept-scale kept-range reloaded-pair kept-creation single-runs protected-work protected-pair set-owner
        controlling-owner finished-owner later-dependent emptied-budget owned-objects corrected-job stopped-owner
        repeated-revert required-key owner-chain owned-parts exchanged-dependent relative-budget
    """,
}
# Each class is spread evenly over the run. Helm commands take turns, so a row of them would leave the machine idle.
for _, family, name in sorted(
    (place / len(names.split()), family, name)
    for family, names in METHODS.items()
    for place, name in enumerate(names.split())
):
    assert name not in NAMED, f"two stories have the name {name}, so one of them would never run"
    NAMED[name] = Plot(family, name)


def find(name):
    """The plot of a name, a seed, or the seeds of series such as `s7` or `s1-10`. None for any other text."""
    if seeds := re.fullmatch(r"s(\d+)(?:-(\d+))?", name):
        return Plot("series", "", seeds=range(int(seeds[1]), int(seeds[2] or seeds[1]) + 1))
    return draw(int(name)) if name.isdigit() else NAMED.get(name)


def draw(seed):
    chance = random.Random(seed)
    end = chance.choice(ENDS)
    is_added = Plot(end, "").is_added
    kind = chance.choice(SCALABLE if is_added else (*SCALABLE, "Job", "Job", "CronJob", "Pod"))
    people = ["", "", "halt", "remove-agent", "keep"] + (["lower", "raise", "sync"] if kind in SCALABLE else [])
    people += ["rewrite"] if kind == "Deployment" and not is_added else []
    person = "" if end == "emergency" else chance.choice(people)
    neighbors = ["budget", "karpenter", "limits"]
    neighbors += ["queue", "queue"] if "Job" in kind else []
    if person not in TAKEOVERS:
        neighbors += ["crash"] + (["reloader"] if kind == "Deployment" else [])
        neighbors += ["autoscaler", "waker"] if kind in SCALABLE and not is_added else []
    neighbors = sorted({neighbor for neighbor in neighbors if chance.random() < 0.3})
    # Karpenter does not drain a node against a disruption budget, and nothing replaces a bare pod.
    if "karpenter" in neighbors and "budget" not in neighbors and kind != "Pod" and chance.random() < 0.5:
        neighbors.append("spot-loss")
    habits = ["", "", "repeat"] + ([] if is_added or kind in ("Pod", "CronJob") else ["replace"])
    habits += ["disguise"] if person not in TAKEOVERS and kind in SCALABLE and not is_added else []
    habits += ["resume"] * 2 if (end, kind, person) == ("time", "Job", "") else []
    return Plot(end, kind, tuple(neighbors), person, chance.choice(habits))
