"""Tests of Scripts/lib, in temporary folders, and those in test_*.py. Nothing is compiled: a script stands in for swift."""

import contextlib
import os
import pathlib
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

LIBRARY = pathlib.Path(__file__).resolve().parents[2] / "Scripts/lib"


class ScriptTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp()).resolve()
        self.addCleanup(shutil.rmtree, self.folder)
        self.environment = {"PATH": f"{self.folder}:{os.environ['PATH']}", "TMPDIR": str(self.folder)}

    def swift(self, script):
        (self.folder / "swift").write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / "swift").chmod(0o755)

    def clone(self, name, package=""):
        clone = self.folder / name
        shutil.copytree(LIBRARY, clone / "Scripts/lib")
        for module in "Sources/Domain/Gate", "Tests/Domain/GateTests":
            (clone / module).mkdir(parents=True)
        (clone / "Package.swift").write_text(package)
        return clone


class BuildCache(ScriptTest):
    def setUp(self):
        super().setUp()
        self.swift("echo 6.2")
        self.cache = self.folder / "cache"
        self.environment["INTERLOCK_BUILD_CACHE"] = str(self.cache)

    def build(self, clone):
        subprocess.run(["bash", "-euc", ". Scripts/lib/build.bash"], cwd=clone, env=self.environment, check=True)
        return (clone / ".build").resolve(strict=True)

    def test_a_new_clone_keeps_packages_and_compiles_its_own_modules(self):
        first = self.build(self.clone("first"))
        for module in "NIOCore", "Gate":
            (first / f"debug/{module}.build").mkdir(parents=True)
        self.assertEqual(os.listdir(self.build(self.clone("second")) / "debug"), ["NIOCore.build"])

    def test_only_other_dependencies_need_another_build(self):
        first = self.build(self.clone("first", ".package(nio)\n.target(Gate)"))
        self.assertEqual(self.build(self.clone("edited", ".package(nio)\n.target(Planning)")), first)
        self.assertNotEqual(self.build(self.clone("upgraded", ".package(nio2)\n.target(Gate)")), first)

    def test_other_old_folders_stay(self):
        for name in "notes", "2024":
            (self.cache / name).mkdir(parents=True)
            os.utime(self.cache / name, (0, 0))
        self.build(self.clone("first"))
        self.assertLessEqual({"notes", "2024"}, set(os.listdir(self.cache)))

    def test_an_old_build_is_deleted_unless_its_clone_uses_it(self):
        clone = self.clone("used", ".package(1)")
        used, unused = self.build(clone), self.build(self.clone("unused", ".package(2)"))
        for build in used, unused:
            os.utime(build, (0, 0))
        self.build(clone)
        self.build(self.clone("new", ".package(3)"))
        self.assertEqual((used.exists(), unused.exists()), (True, False))

    def test_a_clone_builds_after_the_cache_was_deleted(self):
        clone = self.clone("first")
        self.build(clone)
        shutil.rmtree(self.cache)
        self.assertTrue(self.build(clone).is_dir())


class Interruption(ScriptTest):
    def kill(self, group):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(group, signal.SIGKILL)

    def test_a_signal_ends_the_tests_and_their_servers(self):
        clone = self.clone("first")
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
            with self.subTest(number.name):
                # Every process inherits the pipe, so it closes when the last one has ended.
                self.swift("sleep 60 & echo $$ >&3; wait")
                script = """exec 3>&1 &>/dev/null; . Scripts/lib/build.bash; . Scripts/lib/results.bash
                    begin_results; run_tests first; run_tests second"""
                run = subprocess.Popen(
                    ["bash", "-euo", "pipefail", "-c", script], cwd=clone, env=self.environment, stdout=subprocess.PIPE,
                    start_new_session=True, preexec_fn=lambda: signal.signal(number, signal.SIG_DFL))
                self.addCleanup(run.communicate)
                self.addCleanup(self.kill, run.pid)
                self.addCleanup(self.kill, int(run.stdout.readline()))
                os.killpg(run.pid, number)
                self.assertTrue(select.select([run.stdout], [], [], 10)[0], "processes still run")
                self.assertEqual(run.stdout.readline(), b"", "the next tests began")
                self.assertNotEqual(run.wait(), 0)


result = unittest.TestResult()
unittest.defaultTestLoader.loadTestsFromName("__main__").run(result)
unittest.defaultTestLoader.discover(os.path.dirname(os.path.abspath(__file__))).run(result)
problems = result.failures + result.errors
for test, trace in problems:
    print(test, trace, sep="\n")
failed = len({getattr(test, "test_case", test) for test, _ in problems})
print(f"{result.testsRun - failed} passed, {failed} failed")
if "RESULTS_FOLDER" in os.environ and not failed:
    pathlib.Path(os.environ["RESULTS_FOLDER"], "scripts.count").write_text(f"{result.testsRun} 0 0\n")
sys.exit(bool(failed))
