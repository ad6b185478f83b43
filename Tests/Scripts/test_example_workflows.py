"""The step of the example workflows that finds the manifests, or builds them with kustomize."""

import re

from project import ROOT, ProjectTest


class Overlays(ProjectTest):
    def test_an_overlay_can_be_added_deleted_or_repaired_but_not_misspelled(self):
        self.stand_in("kubectl", 'cat "$2/built"')
        for overlay in ".base/a/repaired", "a/broken":
            self.write(f"{overlay}/invalid", "")
        for overlay in "a/kept", "a/new", ".base/a/kept", ".base/a/old", "a/repaired", ".base/a/broken":
            self.write(f"{overlay}/built", f"{overlay}\n")
        for workflow in "github/interlock-check.yml", "gitlab/interlock.gitlab-ci.yml":
            with self.subTest(workflow):
                text = (ROOT / "examples/ci" / workflow).read_text()
                step = re.search(r'^( +)if \[ -n "\$KUSTOMIZATIONS".*?^\1fi$', text, re.M | re.S)[0]
                script = f'set -e\n{step}\ncat "$MANIFESTS"/* ".base/$MANIFESTS"/*'
                self.assertEqual(
                    self.shell(script, KUSTOMIZATIONS="a/kept a/new a/old"),
                    (0, ["a/kept", "a/new", ".base/a/kept", ".base/a/old"]),
                )
                self.assertNotEqual(self.shell(script, KUSTOMIZATIONS="a/kept a/nwe")[0], 0)
                self.assertEqual(self.shell(script, KUSTOMIZATIONS="a/kept a/repaired")[0], 0)
                self.assertNotEqual(self.shell(script, KUSTOMIZATIONS="a/kept a/broken")[0], 0)

    def test_a_misspelled_directory_does_not_pass_for_an_empty_one(self):
        self.write("new/web.yaml", "")
        self.write(".base/old/web.yaml", "")
        for workflow in "github/interlock-check.yml", "gitlab/interlock.gitlab-ci.yml":
            text = (ROOT / "examples/ci" / workflow).read_text()
            step = re.search(r'if \[ -n "\$KUSTOMIZATIONS".*?mkdir -p [^\n]*', text, re.S)[0]
            statuses = [self.shell(step, KUSTOMIZATIONS="", MANIFESTS=name)[0] for name in ("new", "old", "nwe")]
            self.assertEqual(statuses, [0, 0, 1], workflow)
