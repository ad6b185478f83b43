"""The fixed limits. It reads the sources as text, because many limits are private, or arguments, or in manifests."""

import re
from pathlib import Path

from lib.reference import sources
from lib.reference.pages import FOLDER, Pages, SourceError, filled, table

LIST = Path("Scripts/lib/reference/limits.yaml")
# The whole expression: of `5 + other`, the 5 would be a wrong answer.
NUMBER = re.compile(r"(\d[\d_]*)(?: << (\d+)| \* (\d[\d_]*))?(?![\d_]|\.\d| [-+*/] | << )")


def pages() -> Pages:
    sections = []
    for title, limits in sources.documents(LIST.read_text(encoding="utf-8"))[0].items():
        rows = [[one["what"], amount(number(*one["source"]), one.get("unit")), str(one["past"])] for one in limits]
        sections.append(f"## {title}\n\n{table(['what', 'limit', 'past it'], rows)}")
    return filled(FOLDER / "limits.md", {"limits": "\n".join(sections)})


def number(file: str, *marks: str) -> int:
    """The number after the last of the marks, which follow each other in the file."""
    named = [path for path in sources.swift() if str(path).endswith(f"/{file}")]
    paths = [Path(file)] if Path(file).is_file() else named
    if len(paths) != 1:
        raise SourceError(f"{LIST}: {len(paths)} files are named {file}, not one; correct the name, or add its folder")
    rest = paths[0].read_text(encoding="utf-8")
    for mark in marks:
        rest = rest.partition(mark)[2]
    found = NUMBER.match(rest)
    if not found:
        raise SourceError(f"{LIST}: {paths[0]} has no plain number after {' … '.join(marks)}; correct the list")
    return int(found[1]) * int(found[3] or 1) << int(found[2] or 0)


def amount(value: int, unit: str | None) -> str:
    if unit == "bytes":
        for name, size in ("MiB", 1 << 20), ("KiB", 1 << 10):
            if value % size == 0:
                return f"{value // size:,} {name}"
    return f"{value:,} {unit or ''}"
