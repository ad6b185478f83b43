"""The reasons of events, the conditions and their reasons, from the comments of their constants."""

import re

from lib.reference import sources
from lib.reference.pages import FOLDER, Pages, SourceError, code, filled, sentence, table

OF_POOLS = "Ready, of a pool"
OTHERS = "Other conditions"
LITERAL = re.compile(r'reason: "(\w+)",\s+action:|ResourceEvent\(\s*"(\w+)"')


def pages() -> Pages:
    for path, text in sources.swift().items():
        if ("action:" in text or "ResourceEvent(" in text) and (literal := LITERAL.search(text)):
            raise SourceError(f"{path}: make {literal[1] or literal[2]} a constant of EventReason, with a comment")
    groups = {"Ready, of a task": sources.constants("TaskPhase")}
    for reason in sources.constants("ConditionReason"):
        groups.setdefault(reason.mark, []).append(reason)
    groups[OF_POOLS] += sources.constants("ProvisioningError")
    others = groups.pop(OTHERS) + sources.constants("DriftReason")
    ready = [
        f"### {sentence(mark.removeprefix('Ready, of '))}\n\n"
        + table(["reason", "meaning"], ([code(reason.value), reason.comment] for reason in reasons))
        for mark, reasons in groups.items()
    ]
    events = [event for event in sources.constants("EventReason") if not event.comment.startswith("No event has")]
    events.sort(key=lambda event: event.value)
    event_rows = [row(event, "(Normal|Warning) on (.+?)", "Warning on a pool") for event in events]
    conditions = [row(condition, "On (.+?)", "On a pool") for condition in sources.constants("ConditionType")]
    other_rows = sorted([of, reason, text] for reason, of, text in (row(one, "(`.+?)", "`Idle`") for one in others))
    parts = {
        "events": table(["reason", "type", "on", "meaning"], event_rows),
        "conditions": table(["condition", "on", "meaning"], conditions),
        "ready": "\n".join(ready),
        "other-reasons": table(["condition", "reason", "meaning"], other_rows),
    }
    return filled(FOLDER / "events.md", parts)


def row(constant: sources.Constant, start: str, example: str) -> list[str]:
    """The value, the groups of the pattern that its comment starts with, and the rest of the comment."""
    match = re.fullmatch(start + ": (.+)", constant.comment)
    if not match:
        raise SourceError(f'{constant.file}: the comment of {constant.value} must begin like "{example}: "')
    *cells, meaning = match.groups()
    return [code(constant.value), *cells, sentence(meaning)]
