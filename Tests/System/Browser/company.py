"""The company of `interlock demo --console`, and a browser that is signed in to its console."""

import base64
import contextlib
import json
import os
import re
import ssl
import subprocess
import tempfile
from pathlib import Path
from urllib.request import HTTPSHandler, ProxyHandler, Request, build_opener

from stage import INTERLOCK, Stage, wait

# By name. The objects are those of examples/company.
PAGES = {
    "approvals": "/",
    "task-triple": "/agenttask/checkout-prod/triple-h100",
    "task-deletion": "/agenttask/search-prod/retire-l40s-ranker",
    "task-prompt": "/agenttask/support-prod/faster-refunds",
    "task-job": "/agenttask/search-prod/rebuild-index",
    "task-configmap": "/agenttask/checkout-prod/fraud-rules-v13",
    "task-image": "/agenttask/checkout-prod/checkout-api-4-19-1",
    "task-steps": "/agenttask/search-prod/settle-after-incident",
    "task-lease": "/agenttask/research/train-ranker-v8",
    "task-emergency": "/agenttask/search-prod/search-is-down",
    "task-stalled": "/agenttask/checkout-dev/larger-feature-cache",
    "task-succeeded": "/agenttask/checkout-prod/weekend-sale-capacity",
    "task-denied": "/agenttask/checkout-prod/train-fraud-in-prod",
    "task-rolled-back": "/agenttask/checkout-prod/checkout-api-4-19-0",
    "task-grant": "/agenttask/search-staging/embedding-sweep",
    "tasks": "/tasks",
    "pools": "/pools",
    "pool": "/gpunodepool/research/a100-training",
    "money": "/money",
    "agents": "/agents",
    "writes": "/writes",
    "agent": "/agentconfig/support-prod/support-assistant",
    "policies": "/policies",
    "policy": "/policies/production",
    "policy-allow": "/policies/research",
    "schedules": "/schedules",
    "activity": "/activity",
    "halt": "/halt",
    "search": "/search?q=h100",
}
SIZES = {"1440": {"width": 1440, "height": 900}, "390": {"width": 390, "height": 844}}
THEMES = ["light", "dark"]


def chromium(playwright):
    return playwright.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox"])


class Company(Stage):
    """A demo that runs, known by the file with its output."""

    def __init__(self, output):
        text = Path(output).read_text()
        super().__init__(os.path.dirname(re.search(r"export KUBECONFIG=(\S+)", text).group(1)))
        self.origin = re.search(r"http://\S+\.localhost:\d+", text).group()
        self.sign_in_file = re.search(r"file:\S+", text).group()
        # The file signs in once, so later browsers get the cookie of the first.
        self.cookies = Path(self.folder, "browser.json")

    def visit(self, browser, **options):
        """A page in a browser of its own, which is signed in."""
        if not self.cookies.exists():
            with browser.new_context() as first:
                page = first.new_page()
                page.goto(self.sign_in_file)
                page.wait_for_url(self.origin + "/")
                first.storage_state(path=self.cookies)
        return browser.new_context(base_url=self.origin, storage_state=self.cookies, **options).new_page()

    def read(self, path):
        """The object that has this page."""
        kind, namespace, name = path.strip("/").split("/")
        # Without kubectl, which needs longer to start than most waits last.
        config = dict(re.findall(r"(\S+): (\S+)", Path(self.config("admin")).read_text()))
        address = f"{config['server']}/apis/interlock.dev/v1alpha1/namespaces/{namespace}/{kind}s/{name}"
        trust = ssl.create_default_context(cadata=base64.b64decode(config["certificate-authority-data"]).decode())
        opener = build_opener(ProxyHandler({}), HTTPSHandler(context=trust))
        with opener.open(Request(address, headers={"Authorization": f"Bearer {config['token']}"})) as answer:
            return json.load(answer)

    def status(self, path):
        return self.read(path).get("status", {})


@contextlib.contextmanager
def company(*options):
    """Starts the demo, and stops it afterwards."""
    with tempfile.NamedTemporaryFile("w") as output:
        command = [INTERLOCK, "demo", "--console", "--no-open", *options]
        process = subprocess.Popen(command, stdout=output, stderr=output)

        def is_up():
            text = Path(output.name).read_text()
            assert process.poll() is None, text
            return "Ctrl-C" in text

        try:
            wait("the demo", is_up, limit=300)
            yield Company(output.name)
        finally:
            process.terminate()
            process.wait(30)
