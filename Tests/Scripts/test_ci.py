"""The stages of .ci/run, and its last lines."""

from project import ProjectTest

STAGES = "api-check bootstrap build browser-check library-check package-check contract e2e kubernetes/build".split()


class Stages(ProjectTest):
    def setUp(self):
        super().setUp()
        self.stand_in("make", 'echo "make $*" >>calls')
        for name in STAGES:
            self.stand_in(f"Scripts/{name}", f'echo "{name} ${{KUBERNETES_VERSION:-}}${{KUBE_TEST_API:-}}" >>calls')
        for name in "build", "up":
            self.stand_in(f"newest/{name}", "")
        self.environment |= {"INTERLOCK_BUILD_CACHE": "", "KUBE_TEST_API": "newest"}

    def calls(self):
        return (self.project / "calls").read_text().splitlines()

    def test_each_stage_runs_on_its_version(self):
        status, lines = self.shell(".ci/run", KUBERNETES_VERSION="1.31.0")
        self.assertEqual(status, 0)
        self.assertRegex(lines[-2], "^total time")
        expected = {"make verify", "api-check ", "make test", "contract 1.34.3", "contract newest", "e2e 1.30.3"}
        self.assertLessEqual(expected, set(self.calls()))

    def test_what_cannot_run_is_named_in_the_last_lines(self):
        self.stand_in("Scripts/e2e", "echo 'skipped: no node'; exit 77")
        self.stand_in("make", "[ $1 != test ] || printf 'skipped: CEL\n5 passed, 0 failed\n'")
        status, lines = self.shell(".ci/run", KUBE_TEST_API="missing")
        self.assertEqual(lines[-4], "skipped: make test: CEL")
        self.assertRegex(lines[-3], "^skipped: the contract suite .* 1.36")
        self.assertEqual(lines[-2], "skipped: the story in pods on Kubernetes 1.30: no node")
        self.assertEqual((status, lines[-1]), (0, "5 passed, 0 failed"))

    def test_a_slow_machine_runs_less_on_the_newest_version_and_says_so(self):
        status, lines = self.shell(".ci/run", CI_MINUTES="0")
        self.assertEqual(status, 0)
        self.assertRegex(lines[-2], "^skipped: the rest of the contract suite on Kubernetes 1.36")
        self.assertIn("contract newest", self.calls())

    def test_a_stage_fails_by_its_status_or_its_count(self):
        for script in "exit 1", "exit 77", "echo '0 passed, 1 failed'", "kill -KILL $$":
            with self.subTest(script):
                self.stand_in("Scripts/e2e", script)
                status, lines = self.shell(".ci/run")
                self.assertEqual(
                    (status, lines[-2:]), (1, ["failed: the story in pods on Kubernetes 1.30", "0 passed, 1 failed"])
                )

    def test_no_test_runs_after_a_failed_build(self):
        self.stand_in("Scripts/build", "exit 1")
        status, lines = self.shell(".ci/run")
        self.assertEqual((status, lines[-2]), (1, "skipped: all tests: an earlier stage failed"))
        self.assertNotIn("make test", self.calls())
