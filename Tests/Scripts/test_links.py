"""Scripts/check/links, on a made-up manual."""

import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parents[2] / "Scripts"


class LinkCheck(unittest.TestCase):
    def setUp(self):
        self.project = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.project)
        # In a hidden folder, which it does not search: the pages that the real scripts name are not here.
        for name in "check/links", "lib/markdown.py":
            (self.project / ".scripts" / name).parent.mkdir(parents=True)
            shutil.copy(SCRIPTS / name, self.project / ".scripts" / name)
        self.write("docs/README.md", "[Prices](guides/prices.md)")
        self.write("docs/guides/prices.md", "# Prices\n\n## List prices\n")

    def write(self, path, text):
        (self.project / path).parent.mkdir(parents=True, exist_ok=True)
        (self.project / path).write_text(text, encoding="utf-8")

    def faults(self, *arguments):
        command = [sys.executable, ".scripts/check/links", *arguments]
        done = subprocess.run(command, cwd=self.project, capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (1 if done.stdout else 0, ""))
        return done.stdout.splitlines()

    def test_good_links_pass(self):
        self.write("a b.yaml", "a: 1\nb: 2\n")
        self.write(
            "README.md",
            "# Top\n[a](docs/guides/prices.md#list-prices) [b](#top) [c](docs) [d](https://example.com/none.md#x)\n"
            '[e](a%20b.yaml#L2) [f](<a b.yaml> "title") [g](/docs/README.md) [h][label]\n\n[Label]: docs/guides\n',
        )
        self.assertEqual(self.faults(), [])

    def test_a_moved_page_and_a_renamed_heading_get_a_suggestion(self):
        self.write("README.md", "[a](docs/prices.md)\n\n[b](docs/guides/prices.md#list-price)")
        self.assertEqual(
            self.faults(),
            [
                "README.md:1: docs/prices.md: there is no docs/prices.md; did you mean docs/guides/prices.md?",
                "README.md:3: docs/guides/prices.md#list-price: docs/guides/prices.md has no heading #list-price;"
                " did you mean #list-prices?",
            ],
        )

    def test_every_form_of_link_is_checked(self):
        forms = [
            "![picture](none.png)",
            "[![badge](docs/README.md)](none.md)",
            "[`code`](none.md)",
            "[text on\ntwo lines](none.md)",
            "| [cell](#none) |",
            "[label]: none.md",
            "[text][undefined]",
            '<img width="9" src="none.png">',
            '<a href="docs#none">x</a>',
            "[empty]()",
            "[out](../x.md)",
            "[line](docs/README.md#L1)",
            "[case](docs/guides/prices.md#Prices)",
            "a lone ` sign\n\n[after it](none.md) and `code`",
        ]
        for number, form in enumerate(forms):
            self.write(f"{number:02}.md", form)
        self.assertEqual([fault[:2] for fault in self.faults()], [f"{number:02}" for number in range(len(forms))])

    def test_code_and_comments_have_neither_links_nor_headings(self):
        self.write(
            "README.md",
            "`[a](none.md)` ``a ` [b](none.md)`` list[0][1] <!-- [c](none.md) -->\n\n"
            "````sh\n# comment\n```\n[d](none.md)\n````\n\n[e](#comment)\n",
        )
        self.assertEqual(self.faults(), ["README.md:9: #comment: README.md has no heading #comment"])

    def test_anchors_are_those_of_github(self):
        headings = {
            "`spec.changes[].target`": "specchangestarget",
            "`interlock help <command>`": "interlock-help-command",
            "Who's [asked](docs), and *why*?": "whos-asked-and-why",
            "Größe & `max_nodes`": "größe--max_nodes",
            "Twice": "twice",
            "Twice ##": "twice-1",
            '<a id="own"></a>Other': "own",
        }
        self.write("README.md", "".join(f"## {text}\n\n[a](#{anchor})\n\n" for text, anchor in headings.items()))
        self.assertEqual(self.faults(), [])

    def test_pages_that_other_files_name_exist(self):
        self.write("Sources/A.swift", '"see docs/guides/prices.md."\n"see docs/gone.md"\n// https://x.org/docs/y.md')
        self.write("manifests/a.yaml", "# docs/guides/prices.md#none")
        self.write(".ci/run", 'die "see \\"Prices\\" in docs/guides/prices.md"\n# "Gone" in docs/guides/prices.md')
        self.assertEqual(
            [fault.split(": ")[0] for fault in self.faults()], [".ci/run:2", "Sources/A.swift:2", "manifests/a.yaml:1"]
        )

    def test_each_page_is_in_the_index_or_in_that_of_its_folder(self):
        self.write("docs/README.md", "[a](guides/prices.md) [c](fields.md)")
        self.write("CONTRIBUTING.md", "[a](docs/contributing/decisions) [b](docs/guides/lost.md)")
        self.write("docs/contributing/decisions/README.md", "[a](1.md)")
        self.write("docs/fields.md", "[a](fields/task.md) [b](guides/lost.md)")
        for page in "contributing/decisions/1", "contributing/decisions/2", "fields/task", "guides/lost":
            self.write(f"docs/{page}.md", "")
        self.assertEqual(
            [fault.split(":")[0] for fault in self.faults()],
            ["docs/contributing/decisions/2.md", "docs/guides/lost.md"],
        )

    def test_arguments_choose_the_files(self):
        self.write("README.md", "[a](none.md)")
        self.write("examples/README.md", "[a](none.md)")
        self.assertEqual(len(self.faults("examples")), 1)
        self.assertEqual(self.faults("docs"), [])
