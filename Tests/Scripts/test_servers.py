"""Where the programs of servers and nodes come from."""

from project import ProjectTest

MICROMAMBA = """echo "$*" >>"$HOME/installs"; while [ "$1" != --prefix ]; do shift; done; mkdir -p "$2/bin" """


class Programs(ProjectTest):
    def test_without_a_source_the_contract_suite_is_skipped_with_a_reason(self):
        status, lines = self.shell("Scripts/suites/contract")
        self.assertEqual((status, len(lines)), (77, 1))
        self.assertRegex(lines[0], "^skipped: .*micromamba.*KUBEBUILDER_ASSETS")

    def test_assets_come_before_conda_forge(self):
        self.stand_in("micromamba", "exit 1")
        self.stand_in("assets/kube-apiserver", "")
        status, lines = self.shell("Scripts/kubernetes/build", KUBEBUILDER_ASSETS="assets")
        self.assertEqual(status, 1)
        self.assertIn("there is no etcd in assets", lines[0])
        self.stand_in("assets/etcd", "")
        result = self.shell("Scripts/kubernetes/build", KUBEBUILDER_ASSETS="assets")
        self.assertEqual(result, (0, [f"{self.project}/assets"]))

    def test_pinned_versions_are_installed_once(self):
        self.stand_in("micromamba", MICROMAMBA)
        self.shell("Scripts/kubernetes/build; Scripts/kubernetes/build", KUBERNETES_VERSION="1.30.3")
        server, etcd = (self.folder / "installs").read_text().splitlines()
        self.assertRegex(server, "--override-channels --channel conda-forge kubernetes-server=1.30.3$")
        self.assertRegex(etcd, r"etcd=\d+\.\d+\.\d+$")

    def test_a_failed_installation_is_no_skip(self):
        self.stand_in("micromamba", "exit 1")
        self.assertEqual(self.shell("Scripts/suites/contract")[0], 1)

    def test_down_deletes_no_other_folder(self):
        notes = self.write("notes/a.txt", "keep")
        for tool in "", "node/", "kind/":
            self.assertEqual(self.shell(f"Scripts/kubernetes/{tool}down notes --delete"), (0, []))
        self.assertTrue(notes.exists())


class Node(ProjectTest):
    def setUp(self):
        super().setUp()
        self.stand_in("dpkg", "")
        self.stand_in("id", "echo 1000")

    def test_kind_is_taken_where_an_engine_answers(self):
        self.stand_in("docker", "")
        self.assertEqual(
            self.shell("Scripts/suites/e2e"), (77, ["skipped: kind is missing; install it, or micromamba"])
        )

    def test_without_any_node_the_story_is_skipped_with_a_reason(self):
        self.stand_in("docker", "exit 1")
        status, lines = self.shell("Scripts/suites/e2e")
        self.assertEqual((status, len(lines)), (77, 1))
        self.assertRegex(lines[0], "^skipped: a node needs")
