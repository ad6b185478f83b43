"""Scripts/release/package and the folder that it is given."""

from project import ProjectTest

CONTENTS = """
usr_of() { mkdir -p "$3/share/doc/interlock"; }
tar_of() { echo new; }
image_of() { echo new; }
chart_of() { echo new; }
copyright_of() { :; }
control_of() { :; }
krew_manifest() { :; }
"""


class Folder(ProjectTest):
    def setUp(self):
        super().setUp()
        self.write("packaging/contents.bash", CONTENTS)
        self.write("CHANGELOG.md", "")
        self.stand_in("./interlock", "echo 0.1.0")
        self.stand_in("strip", 'cp "$3" "$2"')
        self.stand_in("dpkg", "echo amd64")
        self.stand_in("dpkg-deb", 'touch "$5"')
        self.stand_in("python3", "")
        self.others = [
            self.write(f"releases/{name}", "keep") for name in ("notes.txt", "krew/a", "interlock-0.0.9.tgz")
        ]
        self.chart = self.write("releases/interlock-0.1.0.tgz", "old")

    def package(self, program):
        status, lines = self.shell("Scripts/release/package releases", INTERLOCK=program)
        self.assertEqual([file.read_text() for file in self.others], ["keep"] * 3)
        return status, lines

    def test_a_failure_changes_nothing(self):
        self.assertNotEqual(self.package("missing-program")[0], 0)
        self.assertEqual(self.chart.read_text(), "old")

    def test_only_its_own_files_are_replaced_and_summed(self):
        status, lines = self.package("interlock")
        self.assertEqual((status, self.chart.read_text()), (0, "new\n"), lines)
        self.assertEqual(self.shell("cd releases; sha256sum --check --quiet SHA256SUMS; wc -l <SHA256SUMS"), (0, ["8"]))
