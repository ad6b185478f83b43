"""The alert rules of the chart."""

import pathlib
import re
import shutil
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
RULES = (ROOT / "packaging/chart/alerts.yaml").read_text()
CASES = ROOT / "Tests/System/Alerts/alerts-test.yaml"


class Alerts(unittest.TestCase):
    @unittest.skipUnless(shutil.which("promtool"), "promtool is not installed")
    def test_each_fault_fires_its_alerts_and_no_others(self) -> None:
        done = subprocess.run(["promtool", "test", "rules", CASES], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_each_alert_has_a_case_and_is_in_the_manual(self) -> None:
        alerts = set(re.findall(r"alert: (\w+)", RULES))
        self.assertEqual(alerts, set(re.findall(r'alertname="(\w+)"', CASES.read_text())))
        guide = (ROOT / "docs/guides/operate/monitoring.md").read_text()
        self.assertEqual(alerts, set(re.findall(r"`(Interlock\w+)`", guide)))

    def test_each_reason_to_be_stuck_has_an_alert(self) -> None:
        source = (ROOT / "Sources/Domain/Summaries/Stuck/StuckItem.swift").read_text()
        self.assertEqual(set(re.findall(r'case \w+ = "(\w+)"', source)), set(re.findall(r'reason="(\w+)"', RULES)))

    def test_the_controller_exports_each_metric_of_the_rules(self) -> None:
        used = set(re.findall(r"\b(?:interlock|leader|rest|controller)_\w+", RULES))
        self.assertEqual(used - set(re.findall(r"`(\w+)`", (ROOT / "docs/reference/metrics.md").read_text())), set())
