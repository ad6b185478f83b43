"""People decide in the browser, at the company of `interlock demo --console`. Then agents.py runs.

Usage: check.py [PART…], such as `deletion` or `agents`; default: all.
"""

import contextlib
import itertools
import json
import subprocess
import sys

import agents
import plans
from accessibility import findings
from company import PAGES, SIZES, THEMES, chromium, company
from playwright.sync_api import expect, sync_playwright
from stage import INTERLOCK, wait
from steps import finish, step

SCRIPT = "<img src=x onerror=document.title='taken'>"
expect.set_options(timeout=20_000)


@contextlib.contextmanager
def visit(place, browser, path, **options):
    """A page in a new browser. Errors of its script, and what the content policy refuses, fail the step."""
    page = place.visit(browser, **options)
    problems = []
    page.on("pageerror", lambda error: problems.append(str(error)))
    page.on("console", lambda line: "Content Security Policy" in line.text and problems.append(line.text))
    with page.context:
        page.goto(path)
        yield page
    assert not problems, problems


def request(place, name, nodes, objective="Serve the peak"):
    """Has an agent ask for nodes of a pool that has three. Returns the task's page."""
    target = {"kind": "GPUNodePool", "name": "l40s-assistant"}
    change = {"name": "resize", "target": target, "spec": {"replicas": nodes}}
    task = {
        "apiVersion": "interlock.dev/v1alpha1",
        "kind": "AgentTask",
        "metadata": {"name": name, "namespace": "support-prod"},
        "spec": {"agent": "capacity-agent", "objective": objective, "justification": "A test", "changes": [change]},
    }
    place.kubectl("create", "-f", "-", user="capacity-agent", text=json.dumps(task))
    return reach(place, f"/agenttask/support-prod/{name}", "AwaitingApproval")


def reach(place, path, phase):
    wait(f"{path} to be {phase}", lambda: place.status(path).get("phase") == phase)
    return path


def answers(place, path):
    return [key for key in place.read(path)["metadata"].get("annotations", {}) if key.startswith("approvals.")]


def submit(page, button, reason=None):
    """Returns the status of the page that follows."""
    if reason:
        page.get_by_label("Reason").fill(reason)
    with page.expect_navigation() as navigation:
        page.get_by_role("button", name=button, exact=True).click()
    return navigation.value.status


def signing_in(place, browser):
    with step("a file signs one browser in"), visit(place, browser, "/") as page, browser.new_context() as other:
        expect(page.locator("header .who")).to_contain_text("alice")
        stranger = other.new_page()
        stranger.goto(place.sign_in_file)
        expect(stranger.locator("main")).to_contain_text("already been used")
        assert stranger.goto(place.origin).status == 401
    with step("a page of another site cannot send a form"), visit(place, browser, "about:blank") as page:
        page.set_content(f"<form method=post action={place.origin}/halt><button>Go</button></form>")
        assert submit(page, "Go") in (401, 403)


CUT_OFF = """() => [...document.querySelectorAll("body *")]
    .filter(part => getComputedStyle(part).textOverflow === "ellipsis" && part.scrollWidth > part.clientWidth)
    .map(part => part.textContent)"""


def every_page(place, browser):
    with step("no page breaks the content policy"), visit(place, browser, "about:blank") as page:
        for name, path in PAGES.items():
            with step(f"{name} fits, and axe finds nothing: wide and light, narrow and dark"):
                assert page.goto(path).status == 200
                assert page.get_by_text("interlock doctor").count() == 0, "it says that the controller does not work"
                # The theme decides the colours and the width the layout, so two of four combinations have all of both.
                for size, theme in zip(SIZES, THEMES, strict=True):
                    page.set_viewport_size(SIZES[size])
                    page.emulate_media(color_scheme=theme, reduced_motion="reduce")
                    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), f"wider than {size} px"
                    if size == "390":
                        assert not (cut := page.evaluate(CUT_OFF)), f"cut off at {size} px: {cut}"
                    found = findings(page)
                    assert not found, f"{size} px, {theme}: {found}"


def nothing_hidden(place, browser):
    with step("a prompt and a command can be read where they differ"), visit(place, browser, "/") as page:
        page.goto(PAGES["task-prompt"])
        expect(page.locator("main ins", has_text="5000")).to_be_visible()
        page.goto(PAGES["task-job"])
        expect(page.get_by_text("rm -r /index/snapshots").first).to_be_visible()
    with step("a list shows news by itself, and an agent's words stay text"), visit(place, browser, "/tasks") as page:
        path = request(place, "news", 4, objective=SCRIPT)
        page.locator(f"a[href^='{path}']").first.click()
        expect(page.locator(".heading blockquote")).to_have_text(SCRIPT)
        expect(page.locator(".heading figcaption")).to_contain_text("capacity-agent")
        expect(page.locator("h1")).to_contain_text("l40s-assistant")
        assert page.locator("main img").count() == 0


def queue(place, browser):
    with step("the queue is sorted by the impacts that it shows"), visit(place, browser, "/") as page:
        levels = ["Destructive", "High impact", "Medium impact", "Low impact", "No impact"]
        shown = page.locator(".queue .impact-label").all_text_contents()
        assert shown and shown == sorted(shown, key=levels.index), shown


def phone(place, browser):
    with step("a phone shows content before filters"), visit(place, browser, "/tasks", viewport=SIZES["390"]) as page:
        assert page.locator("tbody tr").first.bounding_box()["y"] < SIZES["390"]["height"] / 3
        page.get_by_text("Filters").click()
        page.get_by_label("Text").fill("triple-h100")
        assert submit(page, "Filter") == 200
        expect(page.locator("tbody tr")).to_have_count(1)
        page.get_by_text("More", exact=True).click()
        page.get_by_role("link", name="Activity").click()
        expect(page.locator("h1")).to_have_text("Activity")


def plan_order(place, browser):
    with plans.waiting(place) as paths, visit(place, browser, "about:blank", viewport=SIZES["390"]) as page:
        for name, path in paths.items():
            with step(f"a phone shows the effects of {name}, its diff, and then the decision"):
                page.goto(path)
                plans.check_order(page)
                assert name in PAGES or not (found := findings(page)), found


def policies(place, browser):
    title = "the policies fit on two screens of a phone, and lead to their tables"
    with step(title), visit(place, browser, PAGES["policies"], viewport=SIZES["390"]) as page:
        assert page.evaluate("document.documentElement.scrollHeight <= 2 * innerHeight")
        page.get_by_role("link", name="customer-agents").click()
        expect(page.locator("#approvals tbody tr")).to_contain_text(["Every change"])
        expect(page.locator("main")).not_to_contain_text("Baseline")
        assert page.goto("/policies/missing").status == 404


def activity(place, browser):
    path = "/activity?q=weekend-sale-capacity"
    with step("a change is one row, which opens to its steps in causal order"), visit(place, browser, path) as page:
        expect(page.locator(".change")).to_have_count(1)
        page.locator(".change summary").click()
        steps = page.locator(".change .timeline strong").all_inner_texts()
        causes = ["Requested", "Planned", "Decided", "Approved", "Admitted", "Change applied", "Succeeded"]
        assert [name for name in dict.fromkeys(steps) if name in causes] == causes, steps
        assert not (found := findings(page)), found
    with step("a rollout is one row"), visit(place, browser, "/activity?q=support-assistant") as page:
        expect(page.locator(".change > summary", has_text="Rollout")).to_have_count(1)


def scan(place, _):
    with step("a scan finds the company's nodes, limits and pods, without warnings"):
        command = [INTERLOCK, "scan", "-o", "json", "--kubeconfig", place.config("alice")]
        result = subprocess.run(command, text=True, capture_output=True, check=True)
        assert not result.stderr, result.stderr
        pools = json.loads(place.kubectl("get", "gpunodepools", "-A", "-o", "json"))["items"]
        sizes = {pool["metadata"]["name"]: pool["status"]["readyReplicas"] for pool in pools}
        # The node of the grant belongs to no pool.
        sizes["g6.12xlarge"] = 1
        assert {group["name"]: group["nodes"] for group in json.loads(result.stdout)["groups"]} == sizes


def governed(place, _):
    with step("the company's nodes are not reported as ungoverned"):
        ledgers = json.loads(place.kubectl("get", "spendledgers", "-A", "-o", "json"))["items"]
        # On the last day of a month, the next one has a ledger without a status.
        assert ledgers and not any("ungoverned" in ledger.get("status", {}) for ledger in ledgers)
        events = json.loads(place.kubectl("get", "events", "-A", "-o", "json"))["items"]
        assert not (found := [event for event in events if event["involvedObject"]["kind"] == "NodePool"]), found


def changed_plan(place, browser):
    for size, has_script in itertools.product(SIZES, [True, False]):
        title = f"the plan changes while it is read, and the old page approves nothing: {size} px, script {has_script}"
        with step(title):
            name = f"changes-{size}-{has_script}".lower()
            path = request(place, name, 4)
            with visit(place, browser, path, viewport=SIZES[size], java_script_enabled=has_script) as page:
                read_while_changed(place, page, path, has_script)
            assert place.status(path)["phase"] == "AwaitingApproval" and not answers(place, path)


def read_while_changed(place, page, path, has_script):
    change, button = page.locator("[data-fact=Change]"), page.get_by_role("button", name="Approve", exact=True)
    read, digest = change.inner_text(), place.status(path)["plan"]["digest"]
    page.get_by_label("Reason").fill("four are fine")
    edit = json.dumps([{"op": "replace", "path": "/spec/changes/0/spec/replicas", "value": 5}])
    name = path.split("/")[-1]
    place.kubectl("patch", "agenttask", name, "-n", "support-prod", "--type=json", "-p", edit, user="capacity-agent")
    wait("the new plan", lambda: place.status(path).get("plan", {}).get("digest", digest) != digest)
    if has_script:
        expect(button).to_be_disabled()
        expect(page.locator(".changed ins", has_text="5 nodes").first).to_be_in_viewport()
        assert change.inner_text() == read and page.get_by_label("Reason").input_value() == "four are fine"
        # As if the click had come just before the script noticed.
        button.evaluate("button => button.disabled = false")
    assert submit(page, "Approve") == 409
    page.get_by_role("link", name="Back to the current page").click()
    expect(change).to_contain_text("5 nodes")


def deletion(place, browser):
    path = PAGES["task-deletion"]
    with step("a deletion needs its name, and two people"), visit(place, browser, path) as page:
        for typed in ["", "l40s-assistant"]:
            page.get_by_label("To approve, type").fill(typed)
            assert submit(page, "Approve deletion", "CHG-902") == 400 and not answers(place, path)
            page.goto(path)
        page.get_by_label("To approve, type").fill("l40s-ranker")
        assert submit(page, "Approve deletion", "CHG-902") == 200
        expect(page.locator("main")).to_contain_text("You approved this plan. Approvals: 1 of 2.")
        reach(place, path, "Succeeded")
        assert page.goto("/gpunodepool/search-prod/l40s-ranker").status == 404


def tab_to(page, selector):
    for _ in range(120):
        page.keyboard.press("Tab")
        if page.evaluate("selector => document.activeElement.matches(selector)", selector):
            return
    raise AssertionError(f"the keyboard does not reach {selector}")


def press_enter(page):
    with page.expect_navigation():
        page.keyboard.press("Enter")


def decisions(place, browser):
    path = PAGES["task-triple"]
    with step("the keyboard is enough, from the queue to the approval"), visit(place, browser, "/") as page:
        tab_to(page, f"a[href^='{path}']")
        press_enter(page)
        tab_to(page, "textarea")
        page.keyboard.type("INC-4211, agreed")
        tab_to(page, "button[value=approve]")
        press_enter(page)
        given = place.status(reach(place, path, "Succeeded"))["approvals"]["given"]
        assert ("alice", "INC-4211, agreed") in [(answer["by"], answer["justification"]) for answer in given]
    with step("a task is rolled back"), visit(place, browser, path) as page:
        assert submit(page, "Roll back") == 200
        wait("the pool", lambda: place.read("/gpunodepool/checkout-prod/h100-inference")["spec"].get("replicas") != 6)
    path = PAGES["task-prompt"]
    with step("a denial ends a task, without a script"), visit(place, browser, path, java_script_enabled=False) as page:
        assert submit(page, "Deny", "5000 is too much") == 200
        reach(place, path, "Denied")
    for name in ["task-job", "task-configmap", "task-lease"]:
        with step(f"{name} is approved, and succeeds"), visit(place, browser, PAGES[name]) as page:
            assert submit(page, "Approve", "read it") == 200
            reach(place, PAGES[name], "Succeeded")
    path = PAGES["task-emergency"]
    with step("an emergency is reviewed"), visit(place, browser, path) as page:
        expect(page.locator(".progress")).to_contain_text("Break-glass")
        page.get_by_label("Review notes").fill("it was necessary")
        assert submit(page, "Mark as reviewed") == 200
        wait("the review", lambda: "reviewed" in place.status(path)["breakGlass"][0])


def rollout(place, browser):
    path = PAGES["agent"]

    def state():
        return place.status(path)["rollout"]

    with step("a paused rollout is promoted, and rolled back"), visit(place, browser, path) as page:
        assert submit(page, "Promote") == 200
        wait("the next weight", lambda: any(share.get("weight") == 60 for share in state()["shares"]))
        page.goto(path)
        assert submit(page, "Roll back") == 200
        wait("the rollback", lambda: state()["phase"] == "RolledBack")


def direct_write(place, browser):
    records = json.loads(place.kubectl("get", "verdictrecords", "-A", "-o", "json"))["items"]
    namespace, write = next(
        (record["metadata"]["namespace"], write)
        for record in records
        for write in record.get("status", {}).get("writes", [])
        if write.get("observation", {}).get("result") == "Regressed"
    )
    with step("a direct write is rolled back"), visit(place, browser, f"/writes/{namespace}/{write['id']}") as page:
        expect(page.locator("main")).not_to_contain_text("Undone")
        assert submit(page, "Roll back") == 200
        expect(page.locator("main")).to_contain_text("Undone")


def halt(place, browser):
    with step("the switch stops everything, and every page says so"), visit(place, browser, "/halt") as page:
        assert submit(page, "Halt now", "INC-4212") == 200
        assert place.kubectl("get", "guardpolicy", "interlock-halt", "-o", "jsonpath={.spec.halt}") == "true"
        page.goto("/money")
        expect(page.locator("main")).to_contain_text("Changes are halted by interlock-halt")
        page.goto("/halt")
        assert submit(page, "End this halt") == 200
        expect(page.locator("main")).to_contain_text("Nothing is halted")


def is_chosen(name):
    return name in sys.argv[1:] or len(sys.argv) == 1


PARTS = [
    signing_in,
    scan,
    every_page,
    queue,
    phone,
    plan_order,
    policies,
    activity,
    governed,
    nothing_hidden,
    changed_plan,
    deletion,
    decisions,
    rollout,
    direct_write,
    halt,
]
if chosen := [part for part in PARTS if is_chosen(part.__name__)]:
    with company() as demo, sync_playwright() as playwright, chromium(playwright) as running:
        for part in chosen:
            part(demo, running)
if is_chosen("agents"):
    agents.run()
finish()
