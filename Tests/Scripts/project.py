"""A copy of the project's scripts in a temporary folder, where shell scripts stand in for other programs."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
# All that the scripts get of this machine, so that no test reaches its compiler, container engine or package manager.
PROGRAMS = """awk basename bash cat chmod cksum cp cut date dirname du env find flock grep gzip head install ln ls mkdir
    mktemp mv nice pgrep ps readlink realpath rm sed seq sh sha256sum sleep sort stat tail tar tee timeout touch tr
    uname wc xargs comm""".split()


class ProjectTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp()).resolve()
        self.addCleanup(shutil.rmtree, self.folder)
        self.project = self.folder / "project"
        for name in "Scripts", ".ci", "packaging":
            shutil.copytree(ROOT / name, self.project / name)
        for folder in self.project / ".build", self.folder / "bin", self.folder / "tmp":
            folder.mkdir()
        for name in PROGRAMS:
            if found := shutil.which(name):
                (self.folder / "bin" / name).symlink_to(found)
        self.environment = {"PATH": f"{self.folder}/bin", "HOME": str(self.folder), "TMPDIR": f"{self.folder}/tmp"}

    def write(self, path, text):
        path = self.project / path
        path.parent.mkdir(parents=True, exist_ok=True)
        path.unlink(missing_ok=True)
        path.write_text(text)
        return path

    def stand_in(self, path, script):
        """A program in the PATH, or with a slash, a file of the project."""
        self.write(path if "/" in path else f"../bin/{path}", f"#!/usr/bin/env bash\n{script}\n").chmod(0o755)

    def shell(self, script, **variables):
        """The status and the lines of the output."""
        result = subprocess.run(
            [shutil.which("bash"), "-euo", "pipefail", "-c", script],
            cwd=self.project,
            env=self.environment | {name: os.fspath(value) for name, value in variables.items()},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=120,
        )
        return result.returncode, result.stdout.splitlines()
