"""Checks that the sources have each message that the page on troubleshooting quotes.

A message is a quoted line of code: > `the text, with … where it has a name or a number`. The parts between the `…`
must be in one file, in their order.
"""

import re
from pathlib import Path

from lib.reference import sources
from lib.reference.pages import FOLDER, Pages, SourceError

PAGE = FOLDER / "troubleshooting.md"
QUOTE = re.compile(r"> `(.+)`\\?")
# What splits a string of Swift over lines.
JOINT = re.compile(r'\\\n *|"\s+\+\s+"')


def pages() -> Pages:
    texts = [strings(text) for text in sources.swift().values()]
    others = [*Path("manifests").rglob("*.yaml"), *Path("packaging/chart/templates").glob("*")]
    texts += [" ".join(path.read_text(encoding="utf-8").split()) for path in others]
    faults = []
    for number, line in enumerate(PAGE.read_text(encoding="utf-8").splitlines(), 1):
        quote = QUOTE.fullmatch(line)
        if line.startswith("> ") and not quote:
            faults.append(f"{PAGE}:{number}: write a message as > `text`")
        elif quote and not any(contains(text, quote[1]) for text in texts):
            faults.append(f"{PAGE}:{number}: no source has the message {quote[1]}; quote it as it is now")
    if faults:
        raise SourceError("\n".join(faults))
    return {}


def strings(swift: str) -> str:
    """The code without comments, and with whole strings."""
    return JOINT.sub("", re.sub(r"^ *//.*\n", "", swift, flags=re.M)).replace('\\"', '"')


def contains(text: str, message: str) -> bool:
    place = 0
    for part in message.split("…"):
        place = text.find(part.strip(), place)
        if place < 0:
            return False
        place += len(part.strip())
    return True
