"""Writes Markdown, and puts it into the generated parts of a page."""

import re
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

from lib import markdown

FOLDER = Path("docs/reference")
PART = re.compile(r"^<!-- generated: ([\w-]+)[^\n]*-->\n.*?^<!-- end -->$", re.M | re.S)
LITERAL = re.compile(r"(`[^`]+`|(?<![\w-])--[a-z][a-z0-9-]*[a-z0-9]|\$[A-Z_]+|(?:\b\w+://|~/)[^\s`]*[^\s`.,;)])")
NOTICE = "do not edit, see Scripts/generate/reference --help"

# The text of each page, or None for one that must not exist.
Pages = dict[Path, str | None]


class SourceError(Exception):
    """A source lacks what the reference needs. The message says where, and what to add."""


def filled(path: Path, parts: Mapping[str, str]) -> Pages:
    page = path.read_text(encoding="utf-8")
    if sorted(PART.findall(page)) != sorted(parts):
        raise SourceError(f"{path} needs <!-- generated: NAME --> and <!-- end --> once for each of {', '.join(parts)}")

    def part(found: re.Match[str]) -> str:
        return f"<!-- generated: {found[1]}; {NOTICE} -->\n\n{parts[found[1]].strip()}\n\n<!-- end -->"

    return {path: PART.sub(part, page)}


def table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    # A bar ends a cell even inside code.
    lines = ["| " + " | ".join(" ".join(cell.split()).replace("|", "\\|") for cell in row) + " |" for row in rows]
    return "\n".join(["| " + " | ".join(head) + " |", "|---" * len(head) + "|", *lines]) + "\n"


def code(*words: object) -> str:
    return ", ".join(f"`{word}`" for word in words)


def prose(text: str) -> str:
    """Plain text as Markdown. What is in backquotes stays code, and flags, variables and addresses become code."""
    parts = LITERAL.split(text)
    for index, part in enumerate(parts):
        if index % 2 == 0:
            parts[index] = re.sub(r"[\\*<\[~$]|\b_|_\b", r"\\\g<0>", part)
        elif not part.startswith("`"):
            parts[index] = code(part)
    return "".join(parts)


def sentence(text: str) -> str:
    return text[:1].upper() + text[1:]


def link(text: str, heading: str, page: str = "") -> str:
    return f"[{text}]({page}#{markdown.slug(heading)})"
