"""Writes the generated parts of docs/reference from the code, or checks that they are current.

A page is ordinary text, except between the lines `<!-- generated: NAME …-->` and `<!-- end -->`. To change such a
part, change its source, and run `make generate`:

  fields           the descriptions in Sources/Domain/InterlockAPI, by way of manifests/crds; fields.py lists what
                   is omitted
  commands         the program's help; needs --program
  chart-values     the comments in packaging/chart/values.yaml, and values.schema.json; written to the chart's README
  metrics          the help texts, and the comment above each: // counter: label, label
  events           the comments of EventReason, TaskPhase, ConditionType and ConditionReason
  roles            manifests/rbac, with the comments For:, Bind: and Allows: above each role
  limits           the constants that Scripts/lib/reference/limits.yaml names
  troubleshooting  nothing is generated; each message that the page quotes must be in the sources
"""

import argparse
import difflib
import sys
from collections.abc import Callable
from pathlib import Path

from lib.reference import chart_values, commands, events, fields, limits, messages, metrics, roles
from lib.reference.pages import Pages, SourceError

GENERATORS: dict[str, Callable[[], Pages]] = {
    "fields": fields.pages,
    "chart-values": chart_values.pages,
    "metrics": metrics.pages,
    "events": events.pages,
    "roles": roles.pages,
    "limits": limits.pages,
    "troubleshooting": messages.pages,
}


def update(path: Path, text: str | None, *, only_check: bool, remedy: str) -> bool:
    """Whether the file is as wanted afterwards."""
    present = path.read_text(encoding="utf-8") if path.exists() else None
    if present == text:
        return True
    if only_check:
        print(f"{path} is not current; run {remedy}")
        lines = difflib.unified_diff((present or "").splitlines(), (text or "").splitlines(), n=0, lineterm="")
        print(*["    " + line[:200] for line in lines if not line.startswith(("---", "+++", "@@"))][:6], sep="\n")
    elif text is None:
        path.unlink()
    else:
        path.parent.mkdir(exist_ok=True)
        path.write_text(text, encoding="utf-8")
    return not only_check


def main() -> int:
    parser = argparse.ArgumentParser(
        "Scripts/generate/reference", None, __doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a page is not current")
    parser.add_argument("--program", metavar="FILE", help="the program interlock, for the page of commands")
    parser.add_argument("pages", nargs="*", metavar="PAGE", help="default: all; without --program, all but commands")
    options = parser.parse_args()
    generators = GENERATORS | ({"commands": lambda: commands.pages(options.program)} if options.program else {})
    for name in set(options.pages) - set(generators):
        parser.error("the page commands needs --program" if name == "commands" else f"there is no page {name}")
    is_good = True
    for name in options.pages or generators:
        remedy = "make generate" + ("" if name == "commands" else ", or Scripts/generate/reference without a build")
        try:
            for path, text in generators[name]().items():
                is_good &= update(path, text, only_check=options.check, remedy=remedy)
        except SourceError as error:
            print(error)
            is_good = False
    return 0 if is_good else 1


if __name__ == "__main__":
    sys.exit(main())
