"""What a run of tests prints, and which failures get a second try."""

from project import ProjectTest

# The first run has the results of the file `first`; in later runs, those tests pass.
SWIFT = r"""
while [ "$1" != --xunit-output ]; do shift; done
report=${2%.xml}-swift-testing.xml
echo run >>runs
if [ "$(wc -l <runs)" -gt 1 ] && [ ! -e always ]; then sed 's/<failure.>//' first >"$report"; exit; fi
cat output
if [ -e hang ]; then exec sleep 600; fi
if [ -e first ]; then cp first "$report"; fi
exit 1
"""
RUN = ". Scripts/lib/build.bash; . Scripts/lib/results.bash; begin_results; run_tests all; finish_results"


class Results(ProjectTest):
    def setUp(self):
        super().setUp()
        self.stand_in("swift", SWIFT)
        self.write("output", "")
        self.write("Tests/Domain/GateTests/Plain.swift", "struct PlainTests {}")
        self.write("Tests/Domain/GateTests/Spend.swift", "struct SpendPropertyTests {}")
        self.write("Tests/Domain/GateTests/Order.swift", "struct OrderTests { let seed = 7 }")

    def failing(self, suite, count=1):
        case = '<testcase classname="GateTests.{}" name="test{}()"><failure/></testcase>\n'
        self.write("first", f"<testsuites>\n{''.join(case.format(suite, n) for n in range(count))}</testsuites>\n")

    def expect_failure(self, runs, **variables):
        status, lines = self.shell(RUN, **{"TEST_ATTEMPTS": "2"} | variables)
        self.assertEqual((status, (self.project / "runs").read_text().count("run")), (1, runs), lines)
        return lines

    def test_an_ordinary_failure_gets_a_second_try_and_is_named(self):
        self.failing("PlainTests")
        status, lines = self.shell(RUN, TEST_ATTEMPTS="2")
        self.assertEqual(lines[-2:], ["passed at the second try: GateTests.PlainTests/test0", "1 passed, 0 failed"])
        self.assertEqual(status, 0)

    def test_a_second_failure_counts(self):
        self.failing("PlainTests")
        self.write("always", "")
        self.assertEqual(self.expect_failure(runs=2)[-1], "0 passed, 1 failed")

    def test_by_default_there_is_no_second_try(self):
        self.failing("PlainTests")
        self.expect_failure(runs=1, TEST_ATTEMPTS="")

    def test_many_failures_get_none(self):
        self.failing("PlainTests", 4)
        self.expect_failure(runs=1)

    def test_random_input_gets_none(self):
        for suite in "SpendPropertyTests", "OrderTests", "UnknownTests":
            with self.subTest(suite):
                self.write("runs", "")
                self.failing(suite)
                self.expect_failure(runs=1)

    def test_a_time_limit_gets_none(self):
        self.failing("PlainTests")
        self.write("output", "✘ Test a() recorded an issue: Time limit was exceeded: 60.000 seconds\n")
        self.expect_failure(runs=1)

    def test_a_crash_gets_none(self):
        self.assertIn("error: all: no report", self.expect_failure(runs=1))

    def test_a_hang_gets_none(self):
        self.write("hang", "")
        self.assertIn("still running", self.expect_failure(runs=1, TEST_LIMIT="3")[-2])

    def test_failures_and_seeds_are_shown_and_logs_are_kept(self):
        self.failing("PlainTests")
        shown = ["✘ Test b() recorded an issue at B.swift:1:1: Expectation failed", "↳ 1 == 2", "INTERLOCK_TEST_SEED=7"]
        output = ["info: a log", shown[2], "✔ Test a() passed after 1 seconds.", *shown[:2], "◇ Test c() started."]
        self.write("output", "\n".join([*output, "info: another log\n"]))
        lines = self.expect_failure(runs=1, TEST_ATTEMPTS="1")
        self.assertEqual(lines[1:5], [".", *shown])
        self.assertEqual([line for line in lines if line.startswith("info")], [])
        self.assertIn("info: a log", (self.project / ".build/failed-all.log").read_text())


class Checks(ProjectTest):
    def setUp(self):
        super().setUp()
        self.stand_in(
            "swift",
            """if [ "$1" != test ]; then
                echo "${INTERLOCK_TEST_TARGETS:-all}" >>builds
                echo "$INTERLOCK_DEVELOPMENT_BUILD $*" >>flags
                exit
            fi
            while [ "$1" != --xunit-output ]; do shift; done
            echo '➜ Test "all cases" skipped: "the conformance data is not there"'
            echo '<testsuites><testcase name="a()"/></testsuites>' >"${2%.xml}-swift-testing.xml" """,
        )
        for program in "python3", "Scripts/suites/gitops":
            self.stand_in(program, "")
        self.write("examples/runtime/check.py", "")

    def test_only_the_targets_that_run_are_built(self):
        for module in "Domain/GateTests", "Base/JSONTests", "System/Contract":
            self.write(f"Tests/{module}/Empty.swift", "")
        for arguments in "", "--targets GateTests", "--all":
            self.assertEqual(self.shell(f"Scripts/test {arguments}")[0], 0)
        builds = ["FuzzTests,JSONTests,GateTests", "GateTests", "all"]
        self.assertEqual((self.project / "builds").read_text().splitlines(), builds)

    def test_a_watchdog_that_misses_sigterm_does_not_fail_the_run(self):
        self.write("Tests/Domain/GateTests/Empty.swift", "")
        self.assertEqual(self.shell("trap '' TERM; Scripts/test --targets GateTests", TEST_LIMIT="30")[0], 0)

    def test_the_tests_and_the_program_share_one_build(self):
        self.write("Tests/Domain/GateTests/Empty.swift", "")
        self.shell("Scripts/test; Scripts/test --targets GateTests; Scripts/build --product interlock")
        flags = [line.partition("--product")[0] for line in (self.project / "flags").read_text().splitlines()]
        self.assertEqual(flags, [flags[0]] * 3)

    def test_make_test_tries_no_test_again(self):
        self.write("Tests/Domain/GateTests/Plans.swift", "struct Plans {}")
        self.stand_in(
            "swift",
            """[ "$1" = test ] || exit 0
            while [ "$1" != --xunit-output ]; do shift; done
            [ -e tried ] || failure='<failure/>'
            touch tried
            test='<testcase classname="GateTests.Plans" name="a()">'
            echo "<testsuites>$test$failure</testsuites>" >"${2%.xml}-swift-testing.xml" """,
        )
        self.assertEqual(self.shell("Scripts/test", TEST_ATTEMPTS="2")[0], 1)
        self.assertEqual(self.shell("rm tried; Scripts/test --slow", TEST_ATTEMPTS="2")[0], 0)

    def test_an_unknown_target_is_an_error_that_names_the_others(self):
        self.write("Tests/Domain/GateTests/Empty.swift", "")
        status, lines = self.shell("Scripts/test --targets Gate")
        self.assertEqual(status, 1)
        self.assertRegex(lines[0], "no test target Gate; there are: .*GateTests")

    def test_all_that_is_left_out_is_named_at_the_end(self):
        status, lines = self.shell("Scripts/test --all")
        for line, part in zip(lines[-6:-1], ["Go", "TypeScript", "with kubectl", "manual", "CEL"], strict=True):
            self.assertRegex(line, f"^skipped: .*{part}")
        self.assertEqual(status, 0)

    def test_a_check_that_breaks_without_a_count_fails(self):
        self.stand_in("Scripts/suites/docs", "echo 'the cluster for the pages did not start'; exit 1")
        status, lines = self.shell("Scripts/test --all")
        self.assertEqual((status, lines[-1]), (1, "7 passed, 1 failed"))


class Manual(ProjectTest):
    def check(self, failure):
        """A page fails once in this way. Returns the status and the count."""
        self.stand_in(
            "python3",
            f"""if [ -e tried ]; then exit; fi
            touch tried
            printf 'a.md: 2 passed, 1 failed in 3 s\\n{failure}\\n'
            echo 2 1 0 >"$RESULTS_FOLDER/documents.count"
            exit 1""",
        )
        for program in "kubectl", "curl", "./interlock":
            self.stand_in(program, "")
        self.write("a.md", "")
        status, _ = self.shell("Scripts/suites/docs a.md", INTERLOCK="interlock", RESULTS_FOLDER=".", TEST_ATTEMPTS="2")
        return status, (self.project / "documents.count").read_text()

    def test_another_output_gets_a_second_try_and_is_named(self):
        self.assertEqual(self.check("it printed something else"), (0, "3 0 0\n"))
        self.assertEqual((self.project / "unstable").read_text(), "a.md\n")

    def test_a_hang_gets_none(self):
        self.assertEqual(self.check("it still ran after 60 s"), (1, "2 1 0\n"))
