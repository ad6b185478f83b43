"""The stages of .ci/run, and its last lines."""

import json
import re

from project import ROOT, ProjectTest

STAGES = """bootstrap build test check/api suites/browser suites/library suites/packages suites/contract suites/e2e
    suites/release-build suites/stories""".split()


class Stages(ProjectTest):
    def setUp(self):
        super().setUp()
        self.stand_in("make", 'echo "make $*" >>calls')
        for path in STAGES:
            name = path.split("/")[-1]
            record = f'echo "{name} ${{KUBERNETES_VERSION:-}}${{KUBE_TEST_API:-}}"'
            self.stand_in(f"Scripts/{path}", f'[ "$1" = --install ] && {record} >>early || {record} >>calls')
        self.stand_in("Scripts/kubernetes/build", 'echo "servers $KUBERNETES_VERSION" >>early')
        for name in "build", "up":
            self.stand_in(f"newest/{name}", "")
        self.environment |= {"INTERLOCK_BUILD_CACHE": "", "KUBE_TEST_API": "newest"}

    def calls(self):
        return (self.project / "calls").read_text().splitlines()

    def test_each_stage_runs_on_its_version(self):
        status, lines = self.shell(".ci/run all", KUBERNETES_VERSION="1.31.0")
        self.assertEqual(status, 0)
        self.assertRegex(lines[-2], "^total time")
        expected = {"make verify", "api ", "make test", "contract 1.34.3", "contract newest", "e2e 1.30.3"}
        self.assertLessEqual(expected | {"test ", "make demo ARGS=--once"}, set(self.calls()))

    def stages(self, *runs):
        self.write("calls", "")
        for arguments in runs:
            self.assertEqual(self.shell(f".ci/run {arguments}")[0], 0)
        return sorted(call.strip() for call in self.calls() if call != "bootstrap ")

    def test_the_parts_on_github_run_each_stage_of_their_level_once(self):
        workflow = (ROOT / ".github/workflows/ci.yml").read_text()
        first = re.findall(r"run: \.ci/run (\w+)", workflow)
        for level, parts in zip(["all", ""], re.findall(r"'(\[.*\])'", workflow), strict=True):
            self.assertEqual(self.stages(*first, *json.loads(parts)), self.stages(level))

    def test_only_the_run_for_each_change_limits_the_time_of_the_stories(self):
        self.stand_in("Scripts/suites/stories", 'echo "stories $*" >>calls')
        self.assertRegex("\n".join(self.stages("")), r"(?m)^stories --minutes 7\d$")
        for arguments in "all", "contract":
            self.assertIn("stories", self.stages(arguments))

    def test_releases_and_the_nightly_run_have_all_parts(self):
        for name in "release", "nightly":
            self.assertRegex((ROOT / f".github/workflows/{name}.yml").read_text(), r"ci\.yml\s+with:\s+all: true")

    def test_tools_are_installed_before_the_tests_and_a_failure_there_is_left_to_their_stage(self) -> None:
        self.stand_in("make", "[ $1 != test ] || cp early before-tests")
        self.stand_in("Scripts/suites/browser", '[ "$1" != --install ]')
        self.assertEqual(self.shell(".ci/run all")[0], 0)
        self.assertEqual((self.project / "before-tests").read_text(), "servers 1.34.3\ne2e 1.30.3\n")

    def test_no_test_runs_after_a_failed_linter(self) -> None:
        self.stand_in("make", 'echo "make $*" >>calls; [ $1 != verify ]')
        status, lines = self.shell(".ci/run all")
        self.assertEqual((status, lines[-3]), (1, "failed: make verify"))
        self.assertNotIn("make test", self.calls())

    def test_each_level_has_its_stages_however_late_it_is(self):
        self.stand_in("Scripts/test", 'echo "test $*" >>calls')
        self.environment["SECONDS"] = "100000"
        change = ["make verify", "make test", "build", "api", "test --manual", "make demo ARGS=--once", "browser"]
        change += ["stories 1.34.3", "contract 1.34.3"]
        rest = ["test --slow", "contract newest", "packages newest", "packages 1.34.3", "e2e 1.30.3", "library"]
        rest += ["make test-release"]
        self.assertEqual(self.stages(""), sorted(change))
        self.assertEqual(self.stages("all"), sorted(change + rest))

    def test_an_unknown_part_is_an_error(self):
        status, lines = self.shell(".ci/run tests")
        self.assertEqual(status, 2)
        self.assertRegex(lines[-1], "no part tests; there are: verify")

    def test_a_failed_test_does_not_keep_later_stages_from_running(self):
        self.stand_in("make", 'echo "make $*" >>calls; [ $1 != test ]')
        status, lines = self.shell(".ci/run all")
        self.assertEqual((status, lines[-2]), (1, "failed: make test"))
        self.assertIn("e2e 1.30.3", self.calls())

    def test_what_cannot_run_is_named_in_the_last_lines(self):
        self.stand_in("Scripts/suites/e2e", "echo 'skipped: no node'; exit 77")
        self.stand_in("make", "[ $1 != test ] || printf 'skipped: CEL\n5 passed, 0 failed\n'")
        status, lines = self.shell(".ci/run all", KUBE_TEST_API="missing")
        self.assertEqual(lines[-4], "skipped: make test: CEL")
        self.assertRegex(lines[-3], "^skipped: the contract suite .* 1.36")
        self.assertEqual(lines[-2], "skipped: the story in pods on Kubernetes 1.30: no node")
        self.assertEqual((status, lines[-1]), (0, "5 passed, 0 failed"))

    def test_a_stage_fails_by_its_status_or_its_count(self):
        for script in "exit 1", "exit 77", "echo '0 passed, 1 failed'", "kill -KILL $$":
            with self.subTest(script):
                self.stand_in("Scripts/suites/e2e", script)
                status, lines = self.shell(".ci/run all")
                self.assertEqual(
                    (status, lines[-2:]), (1, ["failed: the story in pods on Kubernetes 1.30", "0 passed, 1 failed"])
                )

    def test_no_test_runs_after_a_failed_build(self):
        self.stand_in("Scripts/build", "exit 1")
        status, lines = self.shell(".ci/run all")
        self.assertEqual((status, lines[-2]), (1, "skipped: all later stages: they need a stage that failed"))
        self.assertNotIn("contract 1.34.3", self.calls())
