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
        traceback.print_exc(limit=2, file=sys.stdout)


def finish():
    print(f"{results['passed']} passed, {results['failed']} failed")
    sys.exit(results["failed"] > 0)
