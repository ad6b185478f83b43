"""Runs axe on a page."""

from axe_playwright_python.sync_playwright import Axe

# Only the findings leave the browser: the whole result takes longer to copy than to make.
FINDINGS = """async () => (await axe.run({resultTypes: ["violations"]})).violations
    .map(rule => `${rule.id}: ${rule.nodes[0].html.slice(0, 200)}`)"""


def findings(page):
    if not page.evaluate("'axe' in window"):
        page.evaluate(Axe().axe_script)
    return page.evaluate(FINDINGS)
