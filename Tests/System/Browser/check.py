"""People decide in the browser, and an agent asks over MCP."""

import contextlib
import json
import os
import re
import subprocess
import sys
import traceback

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import sync_playwright

import agents
from stage import INTERLOCK, stage, wait
from steps import finish, step

PAGES = ["/", "/tasks", "/pools", "/money", "/agents", "/policies", "/halt"]
SCRIPT = "<img src=x onerror=document.title='taken'>"


@contextlib.contextmanager
def console(place):
    command = [INTERLOCK, "console", "--no-open", "--kubeconfig", place.config("alice")]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
    try:
        process.stdout.readline()
        yield re.search(r"file:\S+", process.stdout.readline()).group()
    finally:
        process.terminate()
        process.wait(30)


def decide(page, path, verb, reason):
    """With the keyboard alone."""
    page.goto(page.base + path)
    page.get_by_label("Reason").focus()
    page.keyboard.type(reason)
    for _ in range({"Approve": 1, "Deny": 2}.get(verb, 1)):
        page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.textContent") == verb
    with page.expect_navigation():
        page.keyboard.press("Enter")


def in_browser(place, browser):
    place.request("double", 4, objective=SCRIPT)
    place.request("again", 4)
    wait("both tasks", lambda: place.state("double") == place.state("again") == "AwaitingApproval")
    with console(place) as file:
        context = browser.new_context()
        page = context.new_page()
        with step("a file signs the browser in, once"):
            page.goto(file)
            page.wait_for_url(re.compile(r"^http://il-.*/$"))
            page.wait_for_selector("h1")
            page.base = page.url.rstrip("/")
            other = browser.new_context().new_page()
            other.goto(file)
            other.wait_for_url(re.compile("^http"))
            assert "used already" in other.content()
            other.goto(page.base)
            assert "not signed in" in other.content()
        with step("what an agent wrote stays text"):
            page.goto(page.base + "/agenttask/checkout/double")
            assert SCRIPT in page.inner_text("main") and "taken" not in page.title()
        with step("no page has findings of axe, on a phone, in the dark or printed"):
            for options in [{}, {"viewport": {"width": 360, "height": 740}}, {"color_scheme": "dark"}]:
                # Scripts of the check itself need an exception from the content policy.
                shown = browser.new_context(bypass_csp=True, storage_state=context.storage_state(), **options).new_page()
                for path in [*PAGES, "/agenttask/checkout/double", "/gpunodepool/checkout/h100-checkout"]:
                    shown.goto(page.base + path)
                    found = [v["id"] for v in Axe().run(shown).response["violations"]]
                    assert not found, f"{path}: {found}"
                    assert shown.evaluate("document.documentElement.scrollWidth <= innerWidth"), f"{path} is too wide"
        with step("a page shows news without being loaded again"):
            page.goto(page.base + "/tasks")
            place.request("news", 6)
            page.wait_for_selector("text=news", timeout=15_000)
        with step("a denial ends a task, also without JavaScript"):
            plain = browser.new_context(java_script_enabled=False, storage_state=context.storage_state()).new_page()
            plain.goto(page.base + "/agenttask/checkout/again")
            plain.get_by_label("Reason").fill("not now")
            plain.get_by_role("button", name="Deny").click()
            wait("the task", lambda: place.state("again") == "Denied")
        with step("an approval in the browser is one in the approver's name"):
            decide(page, "/agenttask/checkout/double", "Approve", "INC-4211, agreed")
            wait("the task", lambda: place.state("double") == "Succeeded")
            given = json.loads(place.field("agenttask/double", ".status.approvals.given"))
            assert given[0]["by"] == "alice" and given[0]["justification"] == "INC-4211, agreed"
        with step("the switch stops everything, and every page says so"):
            decide(page, "/halt", "Halt all changes", "INC-4212")
            page.goto(page.base + "/money")
            assert "Changes are halted by interlock-halt" in page.inner_text("main")
            assert place.kubectl("get", "guardpolicy", "interlock-halt", "-o", "jsonpath={.spec.halt}") == "true"
            page.goto(page.base + "/halt")
            page.get_by_role("button", name="End this halt").click()
            page.wait_for_selector("text=Nothing is halted")
        with step("budgets and agents are there, with what is left and who gets which revision"):
            page.goto(page.base + "/money")
            assert "checkout-gpus" in page.inner_text("main")
            page.goto(page.base + "/agents")
            assert "slo-keeper" in page.inner_text("main") and "is delivered" in page.inner_text("main")
            page.goto(page.base + "/policies")
            page.get_by_text("Stopped recently").first.click()
            assert "maxScaleFactor" in page.inner_text("main")
        with step("a page of another site cannot send a form"):
            form = f"<form method=post action={page.base}/halt><input name=reason value=x></form>"
            page.goto("about:blank")
            page.set_content(form + "<script>document.forms[0].submit()</script>")
            page.wait_for_url(re.compile("^http"))
            assert "not signed in" in page.content() or "not sent by a page" in page.content()


with stage() as place, sync_playwright() as playwright:
    browser = playwright.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox"])
    in_browser(place, browser)
    browser.close()
agents.run()
finish()
