"""Runs one page in its namespaces: starts the cluster, then runs step after step."""

import functools
import http.client
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import objects
import output
import pages
from cluster import Cluster, Server
from servers import serve_chat, serve_others
from shell import Shell, Stuck

PROJECT = "/tmp/interlock"
HERE = f"{PROJECT}/Tests/System/Documents"
PROGRAM = "/tmp/bin/interlock"
# Seconds that a command may take.
LIMIT = 60
GUARDED = "<!-- docs-check: guarded cluster -->"
BUILDS = re.compile(r"\bmake (build|demo)\b")
STARTS_CLUSTER = re.compile(r"\binterlock dev-cluster\b|\b(make|interlock) demo\b(?!.*--once)")
READS = re.compile(r"(kubectl (get|describe)|interlock (why|pending|plan|cost|prices|check|halt --status))\b")


def environment(has_program=True, has_cluster=True):
    here = {"HOME": "/tmp/home", "TERM": "xterm", "PAGER": "cat", "PATH": f"{HERE}/stand-ins:{os.environ['PATH']}"}
    if has_program:
        here["PATH"] = f"{os.path.dirname(PROGRAM)}:{here['PATH']}"
    if has_cluster:
        here["KUBECONFIG"] = "/tmp/cluster/kubeconfig"
    return here


def tell_story():
    """Creates the cluster that every page starts with."""
    cluster = Cluster(PROGRAM, "/tmp/cluster")
    cluster.start()
    subprocess.run(["bash", f"{HERE}/story"], env=environment(), check=True, stderr=sys.stdout)
    metrics = subprocess.run(["curl", "-sSf", "127.0.0.1:8080/metrics"], check=True, stdout=subprocess.PIPE)
    Path("/tmp/cluster/metrics.txt").write_bytes(metrics.stdout)
    cluster.stop()


def start_guarded_cluster():
    """Replaces the story with what step 1 of the tutorial creates, and a receiver of notifications named on-call."""
    shutil.rmtree("/tmp/cluster")
    os.mkdir("/tmp/receivers")
    Path("/tmp/receivers/on-call").write_text(serve_chat(), encoding="utf-8")
    notifications = ["--escalation-dir", "/tmp/receivers", "--console-url", "http://localhost:8099"]
    options = ["--webhook-dir", "/tmp/cluster/webhook", *notifications]
    Cluster(PROGRAM, "/tmp/cluster", ["--guard-writes"], options).start()
    prices = "interlock prices import --built-in aws --region us-east-1 --name aws | kubectl apply -f -"
    subprocess.run(["bash", "-c", prices], env=environment(), check=True, capture_output=True)


def has_steps(text):
    """Whether a page needs a cluster. One that cannot be read gets its error from its run."""
    try:
        return any(block.form not in pages.ONLY_SHOWN for block in pages.blocks(text))
    except ValueError:
        return True


def run_page(path):
    """The number of steps, and a text for each failed step."""
    try:
        text = Path("/tmp/page.md").read_text(encoding="utf-8")
        blocks = pages.blocks(text)
        steps = [step for block in blocks for step in pages.steps(block)]
    except ValueError as error:
        return 1, [f"{path}:{error}"]
    page = Page(path, steps)
    if steps:
        page.run(is_guarded=GUARDED in text)
    return len(steps), page.failures


class Page:
    def __init__(self, path, steps):
        self.path, self.steps, self.failures = path, steps, []
        # A page that shows how to build the program or how to start a cluster starts without it.
        commands = [step.text for step in steps if isinstance(step, pages.Command)]
        self.has_program = not any(map(BUILDS.search, commands))
        self.has_cluster = not any(map(STARTS_CLUSTER.search, commands))

    def run(self, is_guarded):
        if is_guarded:
            start_guarded_cluster()
        elif self.has_cluster:
            Cluster(PROGRAM, "/tmp/cluster").start()
        serve_others(f"{HERE}/servers")
        self.open_terminal()
        for step in self.steps:
            self.settle()
            try:
                failure = self.run_command(step) if isinstance(step, pages.Command) else self.use(step)
            except Stuck as error:
                self.fail(step, "it ends, and the next command can run", str(error), output.plain(error.printed))
                return
            if failure:
                self.fail(step, *failure)

    def open_terminal(self):
        self.shell = Shell(PROJECT, environment(self.has_program, self.has_cluster), LIMIT)

    def run_command(self, command):
        failure = self.attempt(command)
        # On a slow machine, the command may have read objects before the controller updated them.
        if failure and READS.match(command.text) and self.settle():
            failure = self.attempt(command)
        return failure

    def attempt(self, command):
        """None, or the expected result, the actual result, and the whole output."""
        result = self.shell.run(command.text)
        if result.stays:
            # Readers open a second terminal, and paste the lines that the first one printed.
            self.open_terminal()
            for line in re.findall(r"^ *(export \w+=\S+)", result.printed, re.M):
                self.shell.run(line)
        lines = output.plain(result.printed)
        if result.statuses != {command.status} - {0}:
            ended = " and ".join(map(str, sorted(result.statuses))) or "0"
            return f"it exits with {command.status}", f"it exits with {ended}", lines
        different = output.difference(command.output, lines) if command.output is not None else None
        return different and (*("(the end)" if line is None else line for line in different), lines)

    def use(self, block):
        """None, or the expected and the actual result of a block without commands."""
        if block.form != "yaml":
            return f"one of {', '.join(pages.FORMS)} after the backquotes", block.form or "nothing"
        try:
            if block.is_file:
                path = Path(PROJECT, block.argument)
                if block.argument.startswith("examples/") and path.read_text(encoding="utf-8") != block.text:
                    return f"the text of {block.argument}", "another text"
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(block.text, encoding="utf-8")
            elif block.argument:
                objects.apply_part(block.argument, block.text, self.shell.kubeconfig, self.server)
            else:
                objects.apply(block.text, self.shell.kubeconfig, self.server)
        except (objects.Refused, OSError, http.client.HTTPException, ValueError) as error:
            return "it is accepted", str(error)
        return None

    def server(self):
        return _server(self.shell.kubeconfig)

    def settle(self):
        """Waits for the controller, which is faster than a reader. Returns whether it had to wait."""
        try:
            return self.server().settle()
        except (OSError, http.client.HTTPException, ValueError):
            return False  # No server runs now. A command that needs one fails with its own message.

    def fail(self, step, expected, came, lines=()):
        text = [f"{self.path}:{step.line}: {step.title}", f"    expected: {expected}", f"    actual:   {came}"]
        if lines:
            text += ["    whole output:"] + ["    | " + printed for printed in lines[:60]]
        self.failures.append("\n".join(text))


@functools.lru_cache(maxsize=None)
def _server(kubeconfig):
    return Server(kubeconfig)
