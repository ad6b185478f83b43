"""Reads the links and anchors of Markdown as GitHub does."""

import html
import re
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass

FENCE = re.compile(r"[ >]*(?:[-*] +|\d+\. +)?(`{3,}(?=[^`]*$)|~{3,})(.*)")
# Code and the text of a link may go over several lines, but not over the end of a paragraph.
CODE = re.compile(r"(?<![`\\])(`+)(?!`)((?:[^\n]|\n(?! *\n))+?)(?<!`)\1(?!`)")
COMMENT = re.compile(r"<!--.*?-->", re.S)
TARGET = r"""\(\s*(?:<([^<>\n]*)>|((?:[^\s()]|\([^\s()]*\))*))(?:\s+(?:"[^"]*"|'[^']*'))?\s*\)"""
INLINE = re.compile(r"(?<!\\)\]" + TARGET)
DEFINITION = re.compile(r"^ {0,3}\[([^\]^][^\]]*)\]: *<?([^\s>]+)", re.M)
REFERENCE = re.compile(r"(?<![\\\w\]])\[([^\[\]]+)\]\[([^\[\]]*)\]")
ATTRIBUTE = re.compile(r"""\b(href|src|srcset|id|name)=["']([^"']*)["']""")
TAG = re.compile(r"(?<!\\)</?[a-zA-Z][^<>]*>")
HEADING = re.compile(r"^[ >]*#{1,6} +(.*?)(?: +#+)? *$|^(\w.*)\n(?:=+|-{2,}) *$", re.M)


@dataclass(frozen=True)
class Link:
    """`target` is None for `[text][label]` without a definition of the label."""

    line: int
    source: str
    target: str | None


def links(page: str) -> list[Link]:
    text = CODE.sub(lambda code: re.sub(r"[^\n]", "x", code[0]), _prose(page))
    found = [(link.start(), link[1] or link[2] or "") for link in INLINE.finditer(text)]
    found += [(link.start(), link[2]) for link in DEFINITION.finditer(text)]
    found += [(start, value.partition(" ")[0]) for start, value in _attributes(text, "href", "src", "srcset")]
    result = [Link(text.count("\n", 0, start) + 1, target, html.unescape(target)) for start, target in found]
    labels = {definition[1].casefold() for definition in DEFINITION.finditer(text)}
    for use in REFERENCE.finditer(text):
        if (use[2] or use[1]).casefold() not in labels:
            result.append(Link(text.count("\n", 0, use.start()) + 1, use[0], None))
    return sorted(result, key=lambda link: link.line)


def anchors(page: str) -> set[str]:
    text = _prose(page)
    found: set[str] = set()
    for heading in HEADING.finditer(text):
        name = first = slug(heading[1] or heading[2] or "")
        count = 0
        while name in found:
            count += 1
            name = f"{first}-{count}"
        found.add(name)
    return found | {value for _, value in _attributes(CODE.sub("", text), "id", "name")}


def slug(heading: str) -> str:
    """The anchor of a heading: its visible text in lower case, with hyphens for spaces and without other signs."""
    parts = CODE.split(re.sub(r"\[([^\]]*)\]" + TARGET, r"\1", heading))
    del parts[1::3]
    for index in range(0, len(parts), 2):
        parts[index] = html.unescape(re.sub(r"\b_+([^_]+)_+\b", r"\1", TAG.sub("", parts[index])))
    text = "".join(parts).strip().lower()
    return "".join(sign for sign in text if sign in " -_" or unicodedata.category(sign)[0] in "LMN").replace(" ", "-")


def _attributes(text: str, *names: str) -> Iterator[tuple[int, str]]:
    for tag in TAG.finditer(text):
        yield from ((tag.start(), value) for name, value in ATTRIBUTE.findall(tag[0]) if name in names)


def _prose(page: str) -> str:
    """The page with empty lines in place of comments and blocks of code."""
    lines, fence = [], ""
    for line in page.split("\n"):
        mark = FENCE.fullmatch(line)
        lines.append("" if fence or mark else line)
        if mark and not fence:
            fence = mark[1]
        elif mark and mark[1].startswith(fence) and not mark[2].strip():
            fence = ""
    return COMMENT.sub(lambda comment: "\n" * comment[0].count("\n"), "\n".join(lines))
