"""Puts random Unicode into every text that an agent can write, and reads all pages and reports with Python's parsers.

The texts are found in the schemas, so a new field is tried, too. INTERLOCK names the program, and INTERLOCK_TEST_SEED
repeats a run. The last line says how many outputs passed and failed.
"""

import json
import os
import pathlib
import random
import sys
import tarfile
from concurrent.futures import ThreadPoolExecutor

import readers
import texts
from cluster import running, wait

SEED = int(os.environ.get("INTERLOCK_TEST_SEED", random.randrange(1 << 32)))
RANDOM = random.Random(SEED)
GROUP = "/apis/interlock.dev/v1alpha1"
SHOP = f"{GROUP}/namespaces/shop"
TRACE = "5b8efff798038103d269b633813fc60c"
AGENT = {"owner": {"team": "shop"}, "riskClass": "ChangeMaking", "model": "small"}
POOL = {"gpuClass": "nvidia-l4", "instanceType": "g6.xlarge", "gpusPerNode": 1, "floor": 0, "ceiling": 4}
POOL |= {"region": "eu-west-1", "provider": {"none": {}}}
POLICY = {
    "match": {"namespaces": ["shop"], "users": ["agent-bot"]},
    "bounds": {"regions": {"allow": ["eu-west-1"]}},
    "approvals": [{"name": "all", "when": "true", "from": {"groups": ["platform-approvers"]}}],
}
# What the rules of the schema require beside these members of a check.
CHECKS = {"prometheus": {"max": "1"}, "name": {"prometheus": {"query": "up"}, "max": "1"}}


def text(longest=150):
    return texts.text(RANDOM, longest)


def resource(kind, name, spec, **metadata):
    return {"apiVersion": "interlock.dev/v1alpha1", "kind": kind, "metadata": {"name": name, **metadata}, "spec": spec}


def request(kind="AgentConfig", spec=AGENT, agent="helper"):
    return {
        "agent": agent,
        "objective": text(),
        "justification": f"{text()} {texts.READABLE}",
        "changes": [{"name": "one", "target": {"kind": kind, "name": "new"}, "spec": spec}],
    }


def schema(cluster, plural):
    path = f"/apis/apiextensions.k8s.io/v1/customresourcedefinitions/{plural}.interlock.dev"
    definition = cluster.request("GET", path)
    return definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]


def requests(cluster):
    """One task for each text, so that the rest of it is valid and it gets as far as it can."""
    for kind, spec in [("AgentConfig", AGENT), ("GPUNodePool", POOL)]:
        form = schema(cluster, f"{kind.lower()}s")
        for path, longest in texts.places(form):
            # A pool has only one provider.
            rest = {name: value for name, value in spec.items() if name != path[0]}
            yield request(kind, texts.filled(rest, form, path, text(longest)))
    form = schema(cluster, "agenttasks")
    for path, longest in texts.places(form):
        spec = request()
        change = spec["changes"][0]
        if "verify" in path:
            check = {"name": "check"} | CHECKS.get(path[path.index("verify") + 2], {})
            (change if path[0] == "changes" else spec)["verify"] = [check]
        elif "data" in path or "kind" in path:
            change["target"] |= {"apiVersion": "v1", "kind": "ConfigMap" if "data" in path else "Other"}
            change["data" if "data" in path else "spec"] = {"a": change.pop("spec")["model"]}
        elif "pool" in path:
            change |= {"operation": "Run", "target": {"apiVersion": "batch/v1", "kind": "Job", "name": "new"}}
        yield texts.filled(spec, form, path, text(longest))
    for number in range(6):
        yield request(agent=text().replace("/", ""))
        yield request(agent=f"owned-{number}")


def prepare(cluster):
    """Returns the tasks that were tried, and those that the API server took."""
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
    cluster.request("POST", "/api/v1/namespaces", namespace)
    prices = {"currency": "USD", "prices": [{"instanceType": "g6.xlarge", "hourly": "1"}]}
    cluster.request("POST", f"{GROUP}/pricebooks", resource("PriceBook", "prices", prices))
    cluster.request("POST", f"{GROUP}/guardpolicies", resource("GuardPolicy", "guard", POLICY))
    free = {"match": {"namespaces": ["shop"]}, "approvals": [{"name": "none", "when": "false"}]}
    cluster.request("POST", f"{GROUP}/guardpolicies", resource("GuardPolicy", "free", free))
    halt = resource("GuardPolicy", "stop", {"halt": True, "match": {"namespaces": ["other"]}})
    halt["metadata"]["annotations"] = {"interlock.dev/halt-reason": text(), "interlock.dev/halted-by": text()}
    cluster.request("POST", f"{GROUP}/guardpolicies", halt)

    def statuses(path):
        return [item.get("status", {}) for item in cluster.request("GET", path)["items"]]

    wait("the policies", lambda: all(status.get("conditions") for status in statuses(f"{GROUP}/guardpolicies")))
    cluster.request("POST", f"{SHOP}/gpunodepools", resource("GPUNodePool", "pool", POOL))
    for name in ["helper", *(f"owned-{number}" for number in range(6))]:
        spec = AGENT | {"owner": {"team": text()}, "model": text(), "users": ["agent-bot"]}
        cluster.request("POST", f"{SHOP}/agentconfigs", resource("AgentConfig", name, spec))
    wait("the agents", lambda: all(status.get("admitted") for status in statuses(f"{SHOP}/agentconfigs")))

    tried = [resource("AgentTask", f"task-{n}", spec, namespace="shop") for n, spec in enumerate(requests(cluster))]
    tried[0]["metadata"]["annotations"] = {"interlock.dev/traceparent": f"00-{TRACE}-{'1' * 16}-01"}
    taken = [task for task in tried if cluster.request("POST", f"{SHOP}/agenttasks", task, "agent-bot", (201, 422))]
    assert len(taken) > len(tried) * 0.7, f"the API server took only {len(taken)} of {len(tried)} tasks"
    calls = [{"operation.name": "execute_tool", "tool.name": text()}]
    calls += [{"operation.name": "chat", "request.model": text()}]
    for number, call in enumerate(calls):
        attributes = [{"key": f"gen_ai.{key}", "value": {"stringValue": value}} for key, value in call.items()]
        cluster.report([{"traceId": TRACE, "spanId": f"{number + 2:016}", "name": text(), "attributes": attributes}])

    # Only the controller writes ledgers, with names of real objects. `cost` must not rely on that.
    period = {"currency": "USD", "start": "2020-01-01T00:00:00Z", "end": "2020-02-01T00:00:00Z"}
    cluster.request("POST", f"{GROUP}/spendledgers", resource("SpendLedger", "old", period), "controller")
    accounts = [{"namespace": text(), "pool": text(), "agent": text(), "month": {"amount": "1"}} for _ in range(20)]
    cluster.request("PATCH", f"{GROUP}/spendledgers/old/status", {"status": {"accounts": accounts}}, "controller")

    # The controller takes tasks in their order. Whether it ends one with an impossible name is not the subject here.
    last = f"{SHOP}/agenttasks/{tried[-1]['metadata']['name']}"
    wait("the tasks", lambda: cluster.request("GET", last).get("status", {}).get("phase") == "AwaitingApproval")
    wait("the calls", lambda: cluster.run("journal", "show", cluster.journal, "--act", "ModelCalled"))
    return tried, taken


def outputs(cluster, tried, taken):
    """The title of each output, and a function that checks it."""
    page, admin = cluster.console(), [*cluster.signed_in("admin"), "-n", "shop"]
    given = cluster.folder / "tasks.json"
    given.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": tried}))
    rules = cluster.folder / "policy.json"
    rules.write_text(json.dumps(resource("GuardPolicy", "guard", POLICY)))

    def complete(shown, task):
        for name in ["objective", "justification"]:
            assert readers.shows(shown, task["spec"][name]), f"it does not show {ascii(task['spec'][name])}"
        assert texts.READABLE in shown or texts.READABLE not in task["spec"]["justification"], "ordinary text has marks"

    def task_page(task):
        shown = readers.Page(page(f"/agenttask/shop/{task['metadata']['name']}"))
        complete(shown.text, task)

    def why(task):
        complete(readers.visible(cluster.run("why", task["metadata"]["name"], *admin, codes=(0, 2, 3))), task)

    def export(task):
        name = task["metadata"]["name"]
        path = str(cluster.folder / f"{name}.tar")
        events = int(cluster.run("journal", "export", cluster.journal, name, "--output", path).split()[1])
        with tarfile.open(path) as archive:
            lines = readers.visible(archive.extractfile("acts.txt").read().decode()).splitlines()
        assert len(lines) == events, f"it has {len(lines)} lines for {events} events"

    def report_page(source):
        assert "default-src 'none'" in readers.Page(source).policy, "it has no content policy"

    def rows(source):
        assert len(readers.table(source)) > 6, "it has too few rows"

    def acts(source):
        assert [readers.document(line) for line in source.split("\n")[:-1]]

    def findings(source):
        assert any("<U+" in result["message"]["text"] for result in readers.sarif(source)), "no message quotes a text"

    def command(read, *arguments, codes=(0,)):
        title = " ".join(word for word in arguments if "/" not in word and word != "--kubeconfig")
        return title, lambda: read(cluster.run(*arguments, codes=codes))

    lists = ["/", "/?from=50", "/tasks", "/pools", "/money", "/agents", "/policies", "/halt", "/gpunodepool/shop/pool"]
    for path in [*lists, "/agentconfig/shop/helper", "/?view=decided", "/activity", "/schedules", "/search?q=task"]:
        yield f"page {path}", lambda path=path: readers.Page(page(path))
    for task in taken:
        yield f"page of {task['metadata']['name']}", lambda task=task: task_page(task)
    # Each command is a process, so the seed chooses some tasks.
    for task in RANDOM.sample(taken, 6):
        yield f"why {task['metadata']['name']}", lambda task=task: why(task)
    yield "journal export", lambda: export(taken[0])
    for by in ["agent", "owner"]:
        for form, read in [("html", report_page), ("csv", rows), ("text", readers.visible)]:
            yield command(read, "report", cluster.journal, "--offline", "--by", by, "-o", form)
    for by in ["agent", "namespace"]:
        for form, read in [("csv", rows), ("json", readers.document), ("table", readers.visible)]:
            yield command(read, "cost", *cluster.signed_in("admin"), "--month", "2020-01", "--by", by, "-o", form)
    forms = [("sarif", findings), ("junit", readers.junit), ("json", readers.document), ("text", readers.visible)]
    for form, read in forms:
        yield command(read, "check", "-f", str(given), "--policy", str(rules), "-o", form, codes=(1, 2, 3))
    for form, read in [("wide", readers.visible), ("json", readers.document)]:
        yield command(read, "pending", *admin, "-o", form)
    for form, read in [("yaml", lambda source: readers.visible(source, "\n\t")), ("json", readers.document)]:
        yield command(read, "why", "task-0", *admin, "-o", form, codes=(2,))
    for form, read in [("text", readers.visible), ("json", acts)]:
        yield command(read, "journal", "show", cluster.journal, "-o", form)
    yield "the controller's log", lambda: readers.visible(cluster.log.read_bytes().decode(errors="replace"))


def has_passed(output):
    title, check = output
    try:
        check()
        return True
    except Exception as error:
        print(f"✘ {title}: {str(error)[:400]}")
        return False


def main():
    print(f"INTERLOCK_TEST_SEED={SEED}", flush=True)
    with running() as cluster, ThreadPoolExecutor(2) as pool:
        tried, taken = prepare(cluster)
        print(f"{len(tried)} tasks, of which the API server took {len(taken)}")
        results = list(pool.map(has_passed, list(outputs(cluster, tried, taken))))
    passed, failed = results.count(True), results.count(False)
    if folder := os.environ.get("RESULTS_FOLDER"):
        pathlib.Path(folder, "unicode.count").write_text(f"{passed} {failed} 0\n")
    print(f"{passed} passed, {failed} failed")
    return failed > 0


sys.exit(main())
