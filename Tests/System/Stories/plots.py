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
    **{name: Plot("chart", name) for name in ("rollback-hook", "stuck-sibling", "raised-autoscaler", "traded-room")},
    **{name: Plot("rollout", name) for name in ("restored-pods", "woken-autoscaler", "fitting-revision")},
    **{name: Plot("rollout", name) for name in ("larger-pods", "larger-ordinals", "larger-revision")},
    **{name: Plot("rollout", name) for name in ("lent-room", "lent-range", "young-pods", "annotated-undo")},
    **{name: Plot("chart", name) for name in ("reloaded-release", "annotated-release", "halted-release")},
    **{name: Plot("chart", name) for name in ("added-job", "random-chart", "rolled-chart", "large-release")},
    **{name: Plot("rollout", name) for name in ("undone-access", "approved-loss", "approved-outage")},
    **{name: Plot("chart", name) for name in ("smaller-pods", "fewer-pods", "gpu-hook")},
    **{name: Plot("chart", name) for name in ("budgeted-autoscaler", "hotfix", "merged-lists", "shared-lists")},
    **{name: Plot("chart", name) for name in ("changed-port", "scaled-by-hand", "adopted-objects", "duplicate-keys")},
    **{name: Plot("chart", name) for name in ("beside-duplicates", "refused-rollback", "renamed-hook", "added-volume")},
    **{name: Plot("chart", name) for name in ("node-ports", "added-variable", "applied-variable")},
    **{name: Plot("chart", name) for name in ("slow-rollback", "wide-range", "late-hook", "hanging-hook")},
    **{name: Plot("chart", name) for name in ("enabled-autoscaler", "disabled-autoscaler", "early-hook")},
    **{name: Plot("chart", name) for name in ("twice-run-hook", "dropped-objects", "cleanup-hooks")},
    "together": Plot("together", ""),
    "rights": Plot("rights", ""),
    "theft": Plot("theft", ""),
    **{name: Plot("leftover", name) for name in ("shared-task", "shared-lease", "two-agents")},
    **{name: Plot("grant", name) for name in ("second-try", "last-run", "stuck-rollout", "scratch")},
    **{name: Plot("grant", name) for name in ("slow-stop", "slow-restart", "requeued", "corrected-try")},
    **{name: Plot("grant", name) for name in ("extension", "replay", "audited-grant", "slow-scale-down")},
    **{name: Plot("grant", name) for name in ("slow-wake", "restored-room", "slow-deletion", "wider-autoscaler")},
    **{name: Plot("grant", name) for name in ("longer-grace", "deleting-tasks", "swapping-task", "persons-range")},
    **{name: Plot("grant", name) for name in ("former-autoscaler", "widened-rollout", "straggler")},
    **{name: Plot("rollback", name) for name in ("ended-rollback", "crowded-rollback", "unleased-rollback")},
    **{name: Plot("rollback", name) for name in ("surging-rollback", "nested-rollback", "blue-green")},
    **{name: Plot("rollback", name) for name in ("exposing-task", "later-step", "later-autoscaler")},
    **{name: Plot("rollback", name) for name in ("later-leased-step", "synced-task", "waiting-task", "kept-at-once")},
    **{name: Plot("rollback", name) for name in ("committed-size", "unwritten-step", "kept-rollback", "earlier-task")},
    **{name: Plot("chart", name) for name in ("rolled-rollback", "refused-cleanup")},
    **{name: Plot("chart", name) for name in ("scaled-release", "shrunk-release", "last-replica")},
    **{name: Plot("rollback", name) for name in ("kept-before", "kept-workload", "kept-autoscaler", "kept-lease")},
    **{name: Plot("pool", name) for name in ("moved-job", "earlier-lease")},
    **{name: Plot("chart", name) for name in ("approved-removal", "granted-removal", "own-budget", "switched-budget")},
    **{name: Plot("chart", name) for name in ("budget-hook", "lower-minimum", "hidden-outage")},
    **{name: Plot("chart", name) for name in ("shared-outage", "reloaded-set")},
    **{name: Plot("grant", name) for name in ("careless", "orphans", "backlog", "one-action", "sweep", "from-zero")},
    **{name: Plot("leftover", name) for name in ("plain-delete", "persons-delete", "generated-name")},
    **{name: Plot("leftover", name) for name in ("lost-autoscaler", "paused-rollout", "owners-replicas")},
    **{name: Plot("leftover", name) for name in ("new-autoscaler", "lost-ends", "owned-volume")},
    **{name: Plot("grant", name) for name in ("preview", "late-steps", "cpu-task", "kept-node", "priced-takeover")},
    **{name: Plot("chart", name) for name in ("granted-release", "null-key", "long-names", "moved-gpus")},
    **{name: Plot("chart", name) for name in ("returned-gpus", "many-roles", "hook-tag", "returned-size")},
    **{name: Plot("write", name) for name in ("daily-total", "resumed-total", "later-deadline", "idle-connections")},
    **{name: Plot("write", name) for name in ("leased-autoscaler", "later-end", "left-autoscaler", "two-leases")},
    **{name: Plot("write", name) for name in ("raised-end", "kept-scale", "kept-range", "reloaded-pair")},
    **{name: Plot("write", name) for name in ("kept-creation", "single-runs", "protected-work", "protected-pair")},
    **{name: Plot("rollback", name) for name in ("overtaken-step", "kept-parts")},
    **{name: Plot("chart", name) for name in ("unowned-replicas", "reloaded-secret")},
    **{name: Plot("chart", name) for name in ("scaled-volumes", "autoscaled-volumes", "unscaled-volumes")},
    **{name: Plot("operator", name) for name in ("taken-training", "leased-workers")},
    **{name: Plot("operator", name) for name in ("kept-workers", "ended-training", "raised-part")},
    **{name: Plot("chart", name) for name in ("running-hook", "volume-hook", "scratch-hook")},
    **{name: Plot("chart", name) for name in ("new-hook", "failed-new-hook", "uninstall-hook", "adopted-volumes")},
    **{name: Plot("rollout", name) for name in ("partitioned-growth", "adopted-pods", "adopted-range")},
    **{name: Plot("rollout", name) for name in ("pending-surge", "unborn-surge")},
    **{name: Plot("preemption", name) for name in ("preempting-pods", "cordoned-room", "taken-memory")},
    **{name: Plot("preemption", name) for name in ("terminating-room", "filled-node", "default-class")},
    **{name: Plot("write", name) for name in ("set-owner", "controlling-owner", "finished-owner", "later-dependent")},
    **{name: Plot("write", name) for name in ("emptied-budget", "owned-objects", "corrected-job")},
    **{name: Plot("preemption", name) for name in ("cpu-preemption", "confined-pods", "shared-room")},
    **{name: Plot("preemption", name) for name in ("drained-set", "missing-pods", "reloaded-room")},
    **{name: Plot("preemption", name) for name in ("crowded-undo", "avoided-pod", "injected-pods")},
    "reloading-rollback": Plot("rollout", "reloading-rollback"),
    "indirect-pods": Plot("preemption", "indirect-pods"),
    "run-template": Plot("repair", "run-template"),
    **{
        name: Plot("chart", name)
        for name in ("spread-pods", "unplanned-rollback", "immutable-field", "replaced-release")
    },
    **{name: Plot("rollout", name) for name in ("labelled-pods", "harmful-rollback", "restored-strategy")},
    **{name: Plot("write", name) for name in ("stopped-owner", "repeated-revert", "required-key")},
    **{name: Plot("preemption", name) for name in ("spread-move", "negative-priority")},
    **{name: Plot("repair", name) for name in ("full-quota", "reverted-replica", "rolled-back-replica")},
    **{name: Plot("repair", name) for name in ("lost-gpus", "grpc-probe", "crashing-release")},
    **{name: Plot("repair", name) for name in ("untried-template", "stopped-release", "remembered-revision")},
    **{
        name: Plot("repair", name)
        for name in ("attempted-repair", "unreported-outage", "undone-task", "corrected-task")
    },
    **{name: Plot("repair", name) for name in ("retried-release", "manual-rollout", "moving-task", "removing-task")},
    **{name: Plot("write", name) for name in ("owner-chain", "owned-parts", "exchanged-dependent", "relative-budget")},
    **{name: Plot("failure", name) for name in ("added-port", "added-settings", "edited-settings", "adopted-key")},
    **{name: Plot("failure", name) for name in ("moved-port", "borrowed-key", "added-worker", "added-replicas")},
    **{name: Plot("repair", name) for name in ("stuck-set", "needed-settings", "edited-creation")},
    **{name: Plot("repair", name) for name in ("own-run", "added-deadline", "double-run", "suspended-run")},
    **{name: Plot("service", name) for name in ("retired-side", "spare-side", "adopted-side", "replaced-side")},
    **{name: Plot("service", name) for name in ("own-service", "adopted-standby", "extended-creation")},
    **{name: Plot("service", name) for name in ("repointed-service", "exposed-creation", "exposed-task")},
    **{name: Plot("service", name) for name in ("late-switch", "restored-selector", "unmanaged-service")},
    **{name: Plot("service", name) for name in ("second-deletion", "adopted-pods")},
    **{name: Plot("repair", name) for name in ("changed-template", "replaced-run")},
    "pending-rollout": Plot("grant", "pending-rollout"),
    "shown-values": Plot("operator", "shown-values"),
    **{name: Plot("chart", name) for name in ("kept-object", "unasked-settings")},
    **{name: Plot("chart", name) for name in ("protected-release", "halted-cleanup")},
    "pinned-volumes": Plot("chart", "pinned-volumes"),
    "renewed-step": Plot("rollback", "renewed-step"),
    **{name: Plot("defaults", name) for name in ("default-gpus", "default-cpus")},
    **{name: Plot("defaults", name) for name in ("later-defaults", "unleased-defaults", "changed-defaults")},
    **{name: Plot("rollout", name) for name in ("two-rollouts", "autoscaled-rollout", "full-undo")},
    **{name: Plot("rollout", name) for name in ("autoscaled-grace", "paused-surge", "slow-undo", "early-growth")},
    **{name: Plot("rollout", name) for name in ("later-loss", "later-surge", "shared-minimum", "autoscaled-return")},
    **{name: Plot("rollout", name) for name in ("exact-room", "exact-deletion", "shorter-grace", "undone-set")},
    **{name: Plot("rollout", name) for name in ("returned-set", "returned-pods", "slow-return", "named-surge")},
}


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
