"""Pending plans of each kind, and the order in which a phone must show their parts."""

import contextlib
import itertools
import json
import subprocess

from company import PAGES
from stage import INTERLOCK, wait

TASKS = ["task-triple", "task-deletion", "task-prompt", "task-job", "task-configmap", "task-lease"]
# In the order of the document.
PARTS = """() => [...document.querySelectorAll("#plan > * > *")]
    .map(part => ({name: part.id || part.className, ...part.getBoundingClientRect().toJSON()}))"""
CHANGED_LINE = "#plan .run:not(.is-same) > p:visible"


def request(place, *arguments, text=None):
    """Runs a command as an agent, and returns the name of its task."""
    options = ["-n", "search-prod", "-o", "json", "--kubeconfig", place.config("capacity-agent")]
    result = subprocess.run([INTERLOCK, *arguments, *options], input=text, text=True, capture_output=True)
    assert result.returncode == 2, result.stdout + result.stderr
    return json.loads(result.stdout)["name"]


@contextlib.contextmanager
def waiting(place):
    """The pages by name. The company has no pending direct write, grant or pool edit, so this adds them for a while."""
    live = json.loads(place.kubectl("get", "deployment/search-api", "-n", "search-prod", "-o", "json"))
    live["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "payments"}}]
    manifest = {key: live[key] for key in ("apiVersion", "kind", "spec")} | {"metadata": {"name": "search-api"}}
    # Without GPUs, whose price is unknown just after the demo has started.
    terms = ["--for", "12h", "--secret", "wandb"]
    tasks = {
        "a direct write": request(place, "submit", "-f", "-", "-m", "Rank by purchases", text=json.dumps(manifest)),
        "a grant": request(place, "grant", "request", *terms, "-m", "Tune the ranker"),
    }
    pool = "/gpunodepool/support-prod/l40s-assistant"
    size = place.read(pool)["spec"].get("replicas")

    def resize(nodes):
        patch = json.dumps({"spec": {"replicas": nodes}})
        place.kubectl("patch", "gpunodepool/l40s-assistant", "-n", "support-prod", "--type=merge", "-p", patch)

    def is_pending():
        return any(condition["reason"] == "AwaitingApproval" for condition in place.status(pool)["conditions"])

    resize(5)
    wait("the plan of the edit", is_pending)
    added = {name: f"/agenttask/search-prod/{task}" for name, task in tasks.items()}
    yield {name: PAGES[name] for name in TASKS} | added | {"a pool edit": pool}
    place.kubectl("delete", "agenttask", *tasks.values(), "-n", "search-prod")
    resize(size)
    wait("the end of the edit", lambda: not is_pending())


def check_order(page):
    parts = page.evaluate(PARTS)
    names = [part["name"] for part in parts]
    assert all(upper["bottom"] <= lower["top"] for upper, lower in itertools.pairwise(parts)), parts
    assert names.index("tiles") < names.index("change-0"), names
    assert names[names.index("decision") - 1] == [name for name in names if name.startswith("change-")][-1], names
    assert page.locator("main a[href^='#']").count() == 0, "a link skips a part of the page"
    line, menu = page.locator(CHANGED_LINE).first.bounding_box(), page.locator(".sections").bounding_box()
    assert line["y"] < menu["y"], f"the first changed line is at {line['y']} px, below the first screen"
