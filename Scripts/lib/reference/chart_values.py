"""The values of the Helm chart, for the chart's README."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from lib.reference.pages import Pages, SourceError, code, filled, link, table

CHART = Path("packaging/chart")
GENERAL = "Controller and installation"
HEAD = ["value", "type", "default", "meaning"]
TYPES = {"array": "list", "object": "map"}


def pages() -> Pages:
    schema = json.loads((CHART / "values.schema.json").read_text(encoding="utf-8"))
    groups: dict[str, list[list[str]]] = {GENERAL: []}
    for path, default, meaning in values():
        row = [code(".".join(path)), type_of(path, schema), code(default), meaning]
        groups.setdefault(code(path[0]) if len(path) > 1 else GENERAL, []).append(row)
    for title in [title for title, rows in groups.items() if len(rows) == 1]:
        groups[GENERAL] += groups.pop(title)
    contents = "Groups: " + ", ".join(link(title, title) for title in groups) + ".\n"
    sections = [f"### {title}\n\n{table(HEAD, rows)}" for title, rows in groups.items()]
    return filled(CHART / "README.md", {"values": "\n".join([contents, *sections])})


def values() -> Iterator[tuple[list[str], str, str]]:
    """The path, default and description of each value."""
    path: list[str] = []
    comment = ""
    for line in (CHART / "values.yaml").read_text(encoding="utf-8").splitlines():
        if line.strip().startswith("# -- "):
            comment = line.strip()[5:]
        elif line.strip() and not line.strip().startswith("#"):
            key, _, value = line.strip().partition(":")
            path = [*path[: (len(line) - len(line.lstrip())) // 2], key]
            if value and not comment:
                raise SourceError(f"{CHART}/values.yaml: {'.'.join(path)} needs a comment `# -- what it does`")
            if value:
                yield path, value.strip(), comment
            comment = ""


def type_of(path: list[str], schema: dict[str, Any]) -> str:
    node = schema
    for key in path:
        if key not in node.get("properties", {}):
            raise SourceError(f"{CHART}/values.schema.json lacks {'.'.join(path)}; add it")
        node = node["properties"][key]
        if "$ref" in node:
            node = schema["definitions"][node["$ref"].rpartition("/")[2]]
    return " or ".join(dict.fromkeys(TYPES.get(name, name) for name in types(node) if name != "null"))


def types(node: dict[str, Any]) -> list[str]:
    if "anyOf" in node:
        return [name for choice in node["anyOf"] for name in types(choice)]
    if "type" in node:
        return [node["type"]] if isinstance(node["type"], str) else node["type"]
    choices = node["enum"] if "enum" in node else [node["const"]]
    return ["string" if isinstance(choice, str) else json.dumps(choice) for choice in choices]
