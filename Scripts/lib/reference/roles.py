"""The roles of an installation, from manifests/rbac."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from lib.reference import sources
from lib.reference.pages import FOLDER, Pages, SourceError, code, filled, link, sentence, table

FILES = Path("manifests/rbac")
AGGREGATES = "rbac.authorization.k8s.io/aggregate-to-"
NOTES = ("For", "Bind", "Allows")


def pages() -> Pages:
    rows: list[list[str]] = []
    sections: list[str] = []
    # The roles that users bind come first.
    for path in sorted(FILES.glob("*.yaml"), key=lambda path: (path.stem == "controller", path)):
        for text in re.split(r"^---\n", path.read_text(encoding="utf-8"), flags=re.M):
            for role in sources.documents(text):
                if role.get("kind") in ("Role", "ClusterRole"):
                    name = role["metadata"]["name"]
                    notes = dict(re.findall(rf"^# ({'|'.join(NOTES)}): (.*)", text, re.M))
                    if len(notes) != len(NOTES):
                        raise SourceError(f"{path}: {name} needs the comments # For:, # Bind: and # Allows: above it")
                    rows.append([link(code(name), name), *(notes[note] for note in NOTES)])
                    sections += section(role, notes["For"])
    overview = table(["role", "for", "bind it", "allows"], rows)
    return filled(FOLDER / "roles.md", {"roles": overview, "rules": "\n".join(sections)})


def section(role: dict[str, Any], users: str) -> Iterator[str]:
    labels = role["metadata"].get("labels", {})
    text = sentence(f"a {role['kind']} for {users}.")
    if parents := [label.removeprefix(AGGREGATES) for label in labels if label.startswith(AGGREGATES)]:
        text += f" Kubernetes' own roles {code(*parents)} include it."
    for selector in role.get("aggregationRule", {}).get("clusterRoleSelectors", []):
        wanted = code(*(f'{key}: "{value}"' for key, value in selector["matchLabels"].items()))
        text += f" It has no rules of its own, and gets those of every ClusterRole with the label {wanted}."
    yield f"### `{role['metadata']['name']}`\n\n{text}\n"
    if "rules" in role:
        yield table(["API group", "resources", "verbs"], map(cells, role["rules"]))


def cells(rule: dict[str, list[str]]) -> list[str]:
    names = f", only {code(*rule['resourceNames'])}" if "resourceNames" in rule else ""
    groups = ", ".join(code(group) if group else "core" for group in rule["apiGroups"])
    return [groups, code(*rule["resources"]) + names, ", ".join(rule["verbs"])]
