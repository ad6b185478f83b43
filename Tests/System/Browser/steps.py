"""Counts the steps of a check."""

import contextlib
import sys
import traceback

results = {"passed": 0, "failed": 0}


@contextlib.contextmanager
def step(title):
    """A failed step is reported, and the next one runs."""
    try:
        yield
        results["passed"] += 1
    except Exception:
        results["failed"] += 1
        print(f"✘ {title}")
        # Playwright adds the whole page to its errors.
        print(*traceback.format_exc(limit=3).splitlines()[:20], sep="\n", flush=True)


def finish():
    print(f"{results['passed']} passed, {results['failed']} failed")
    sys.exit(results["failed"] > 0)
