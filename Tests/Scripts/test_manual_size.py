"""Scripts/check/manual-size, on a made-up manual."""

import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parents[2] / "Scripts/check/manual-size"


class ManualSize(unittest.TestCase):
    def setUp(self):
        self.project = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.script = self.write("Scripts/check/manual-size", 0)
        shutil.copy(SCRIPT, self.script)
        self.write("CHANGELOG.md", 0)

    def write(self, path, words, start=""):
        file = self.project / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(start + "word " * words, encoding="utf-8")
        return file

    def faults(self):
        done = subprocess.run([sys.executable, self.script], capture_output=True, text=True, check=False)
        faults = [line.partition(";")[0] for line in done.stdout.splitlines()[1:]]
        self.assertEqual((done.returncode, done.stderr), (1 if faults else 0, ""))
        return faults

    def test_only_the_pages_for_users_count(self):
        for number in range(80):
            self.write(f"docs/guides/{number}.md", 0 if number else 125_000)
        self.write("docs/contributing/a.md", 1)
        self.assertEqual(self.faults(), [])
        self.write("docs/a.md", 1)
        self.assertEqual(self.faults(), ["docs: more than 80 pages", "docs: more than 125,000 words"])

    def test_a_release_has_at_most_600_words(self):
        self.write("CHANGELOG.md", 600, "## 1.2.3 (2026-01-01)\n")
        self.assertEqual(self.faults(), [])
        self.write("CHANGELOG.md", 599, "## 1.2.3 (2026-01-01)\n### New\n")
        self.assertEqual(self.faults(), ["CHANGELOG.md: 1.2.3 has 601 words"])
