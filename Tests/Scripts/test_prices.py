"""The built-in price tables: their notices, and Scripts/generate/list-prices."""

import runpy
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MATERIALS = runpy.run_path(str(ROOT / "packaging/materials.py"))
BOOK = """spec:
  currency: USD
  source:
    name: AWS Price List
    date: '2026-12-01'
  prices:
  - instanceType: g5.xlarge
    region: eu-west-1
    hourly: '1.5'
"""


class Tables(unittest.TestCase):
    def setUp(self):
        self.tables = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(MATERIALS["PRICE_TABLES"], self.tables, dirs_exist_ok=True)

    def renew(self, book):
        (self.tables / "book.yaml").write_text(book)
        command = [sys.executable, ROOT / "Scripts/generate/list-prices", "--tables", ".", "--imported", "book.yaml"]
        status = subprocess.run(command, cwd=self.tables, capture_output=True, check=False).returncode
        return status, (self.tables / "aws.txt").read_text().splitlines()

    def test_the_bill_of_materials_has_each_source_with_its_licence(self):
        sources = {source["name"]: source for source in MATERIALS["price_sources"](self.tables)}
        karpenter = sources["github.com/aws/karpenter-provider-aws"]
        self.assertEqual(karpenter["licenses"], [{"license": {"id": "Apache-2.0"}}])

    def test_a_source_without_a_notice_cannot_be_packaged(self):
        (self.tables / "new.txt").write_text("@ 2026-01-01 https://example.com/prices\n")
        with self.assertRaisesRegex(SystemExit, "example.com/prices"):
            MATERIALS["price_sources"](self.tables)

    def test_a_price_of_the_cloud_replaces_the_same_price_of_another_source(self):
        before = (self.tables / "aws.txt").read_text()
        status, lines = self.renew(BOOK)
        replaced = [line for line in lines if line.startswith("eu-west-1 ") and " g5.xlarge " in line]
        self.assertEqual((status, replaced), (0, ["eu-west-1 g5.xlarge 1.5"]))
        self.assertEqual("\n".join(lines).count("xlarge "), before.count("xlarge "))

    def test_another_currency_changes_nothing(self):
        before = (self.tables / "aws.txt").read_text().splitlines()
        self.assertEqual(self.renew(BOOK.replace("USD", "CNY")), (1, before))
