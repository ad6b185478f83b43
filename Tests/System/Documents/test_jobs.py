"""The five everyday jobs are acceptance tests: each page must keep running these steps, and asserting their results."""

import re
import unittest
from pathlib import Path

import pages

DOCS = Path(__file__).resolve().parents[3] / "docs"
WAITS = 1, "Interlock requires approval"
DENIED = 1, "Interlock denied"
RUNS = 0, ""

# For each page, in order: a pattern of the command, its exit code (None for any), and a pattern of the shown output.
JOBS = {
    "guides/agents/direct-writes.md": [
        ("agent onboard .* -l ", *RUNS),
        ("get agentconfigs,guardpolicies", 0, r"^agentconfig\S+\nguardpolicy\S+$"),
        (r"\{1\.\.12\}.*agent scale", 0, "scaled"),
        ("agent rollout restart", 0, "restarted"),
        ("agent .* -n default", *DENIED),
        ("agent scale .* 30", *WAITS),
        ("interlock approve", *RUNS),
        ("agent scale .* 30", 0, "scaled"),
    ],
    "guides/agents/allowing.md": [
        ("apply .*dev-and-prod", *RUNS),
        ("agent .* -n dev .*gpu", 0, "updated"),
        ("agent scale .* -n dev", 1, "Interlock denied.*maxMonthly"),
        ("agent scale .* -n prod", *WAITS),
        ("interlock approve .*alice", 1, "not an approver"),
        ("interlock approve .*carol", *RUNS),
        ("agent scale .* -n prod", 0, "scaled"),
    ],
    "guides/policies/from-audit.md": [
        ("policy suggest -n", 0, "Reconfigure.*gains access"),
        ("policy suggest .*--enforce", *RUNS),
        ("interlock plan -f", 0, "would have stopped 2 of 5"),
        ("kubectl apply", *RUNS),
        ("agent set env", 0, "updated"),
        ("^agent ", *WAITS),
    ],
    "guides/approve/notifications.md": [
        ("agent rollout restart", *WAITS),
        ("phone .* approve", 0, "Restart Deployment web"),
        ("agent rollout restart", 0, "restarted"),
        ("agent rollout restart", *WAITS),
        ("phone .* grant actions=2h", *RUNS),
        ("agent rollout restart", 0, "under grant.*restarted"),
        ("agent rollout restart", 0, "under grant.*restarted"),
        ("agent scale", *WAITS),
        ("grant revoke", *RUNS),
        ("agent rollout restart", *WAITS),
    ],
    "reference/troubleshooting.md": [
        ("agent scale", 1, "Interlock denied.*shop-sre-bot/maxGPUs.*What would be allowed"),
        ("agent scale", 1, "requires approval.*upTo.hourly of policy shop-sre-bot"),
        ("interlock why", 2, "upTo.hourly"),
        ("interlock why deployment/", 2, "Required approval.*Denied"),
    ],
}


def first_missing(job, text):
    """The first step of the job that the page does not run in this order, or None."""
    commands = (step for block in pages.blocks(text) for step in pages.steps(block) if isinstance(step, pages.Command))
    for pattern, status, shown in job:
        if not any(
            re.search(pattern, command.text)
            and status in (None, command.status)
            and re.search(shown, "\n".join(command.output or []), re.S)
            for command in commands
        ):
            return pattern, status, shown
    return None


class Jobs(unittest.TestCase):
    def test_each_page_runs_its_job(self):
        for path, job in JOBS.items():
            with self.subTest(path):
                self.assertIsNone(first_missing(job, (DOCS / path).read_text(encoding="utf-8")))

    def test_the_index_lists_exactly_these_jobs(self):
        listed = re.findall(r"^\d\. \[.*\]\(([^#)]+)", (DOCS / "README.md").read_text(encoding="utf-8"), re.M)
        self.assertCountEqual(listed, JOBS)

    def test_a_step_that_no_longer_runs_or_asserts_its_result_is_missing(self):
        job = [("one", *DENIED), ("two", *RUNS)]
        text = "```console\n$ one   # exits with 1\nInterlock denied\n$ two\n```"
        self.assertIsNone(first_missing(job, text))
        self.assertIsNotNone(first_missing(job[::-1], text))
        for old, new in ("console", "text"), ("# exits with 1", ""), ("Interlock denied", "…"), ("$ two", ""):
            self.assertIsNotNone(first_missing(job, text.replace(old, new)), old)
