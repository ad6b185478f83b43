"""The version, the settings of the image, and the files of a release."""

import hashlib
import json
import shlex
import sys

from project import ROOT, ProjectTest

PYTHON = shlex.quote(sys.executable)


class Version(ProjectTest):
    def setUp(self):
        super().setUp()
        self.write("Sources/Tools/InterlockClient/InterlockVersion.swift", 'static let text = "1.2.3"\n')
        self.write("CHANGELOG.md", "# Changelog\n\n## 1.2.3 (2026-01-01)\n\n### New\n- One\n\n## 1.2.2\n\n- Old\n")
        self.manifest = self.write("manifests/a/b.yaml", "image: interlock:1.2.3\ncidr: 1.2.3.0/24\n")
        self.upgrading = self.write("docs/guides/operate/upgrading.md", "from interlock:1.2.2\n")

    def version(self, arguments=""):
        return self.shell(f"{PYTHON} Scripts/release/version {arguments}")

    def test_it_prints_the_version_and_its_notes(self):
        self.assertEqual(self.version(), (0, ["1.2.3"]))
        self.assertEqual(self.version("--notes"), (0, ["### New", "- One"]))

    def test_a_stale_copy_and_a_wrong_tag_fail(self):
        self.assertEqual(self.version("--check v1.2.3"), (0, []))
        self.assertEqual(self.version("--check v1.2.4")[0], 1)
        self.write("docs/a.md", "\ndist/interlock_1.2.2_amd64.deb\n")
        self.assertEqual(
            self.version("--check"), (1, ["docs/a.md:2: names version 1.2.2; run Scripts/release/version --set 1.2.3"])
        )

    def test_a_new_version_reaches_each_copy_and_needs_its_notes(self):
        self.assertEqual(self.version("--set 1.3")[0], 2)
        self.assertEqual(self.version("--set 1.3.0")[0], 0)
        self.assertEqual(self.manifest.read_text(), "image: interlock:1.3.0\ncidr: 1.2.3.0/24\n")
        self.assertEqual(self.upgrading.read_text(), "from interlock:1.2.2\n")
        self.assertEqual(
            self.version("--check"), (1, ["CHANGELOG.md: has no section 1.3.0; say there what changed for users"])
        )


class Image(ProjectTest):
    def configuration(self, more=""):
        self.write("Dockerfile", (ROOT / "Dockerfile").read_text() + more)
        return self.shell(f"{PYTHON} -B packaging/image.py layout 1.2.3 arm64 Dockerfile", SOURCE_DATE_EPOCH="0")

    def test_the_archive_has_the_settings_of_the_dockerfile(self):
        self.assertEqual(self.configuration("USER 7:7\n"), (0, []))
        path = json.loads((self.project / "layout/manifest.json").read_text())[0]["Config"]
        settings = json.loads((self.project / "layout" / path).read_text())["config"]
        self.assertEqual((settings["User"], settings["Entrypoint"]), ("7:7", ["/usr/bin/interlock"]))
        self.assertEqual(settings["Labels"]["org.opencontainers.image.version"], "1.2.3")

    def test_an_instruction_that_only_an_engine_would_follow_is_refused(self):
        status, lines = self.configuration("VOLUME /data\n")
        self.assertEqual(status, 1)
        self.assertIn("does not know VOLUME", lines[0])


class Release(ProjectTest):
    def dist(self, architecture, chart="chart"):
        name = f"interlock-1.2.3-linux-{architecture}.tar.gz"
        files = {
            name: architecture,
            f"krew/{name}": f"krew {architecture}",
            "krew/interlock.yaml": f"spec:\n  platforms:\n  - uri: https://example.com/{name}\n",
            "interlock-1.2.3-image.tar": f"image {architecture}",
            "interlock-1.2.3.tgz": chart,
        }
        for path, text in files.items():
            self.write(f"{architecture}/{path}", text)
        sums = (f"{hashlib.sha256(text.encode()).hexdigest()}  {path}\n" for path, text in files.items())
        self.write(f"{architecture}/SHA256SUMS", "".join(sums))

    def join(self):
        return self.shell(f"{PYTHON} packaging/release.py release amd64 arm64")

    def test_no_architecture_replaces_a_file_of_the_other(self):
        self.dist("amd64")
        self.dist("arm64")
        self.assertEqual(self.join()[0], 0)
        self.assertEqual(self.shell("cd release; sha256sum --check --quiet SHA256SUMS; wc -l <SHA256SUMS"), (0, ["8"]))
        self.assertEqual((self.project / "release/interlock-1.2.3-linux-arm64-image.tar").read_text(), "image arm64")
        self.assertEqual(
            (self.project / "release/interlock-krew.yaml").read_text().splitlines()[2:],
            [f"  - uri: https://example.com/interlock-1.2.3-linux-{name}-krew.tar.gz" for name in ("amd64", "arm64")],
        )

    def test_damaged_or_unequal_files_make_no_release(self):
        self.dist("amd64")
        self.dist("arm64", chart="another")
        self.assertIn("different files interlock-1.2.3.tgz", self.join()[1][0])
        self.write("arm64/interlock-1.2.3.tgz", "chart")
        self.assertIn("does not have its checksum", self.join()[1][0])
        self.assertFalse((self.project / "release").exists())
