"""Reads Swift and YAML files of the project."""

import functools
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from lib.reference.pages import SourceError

MEMBER = re.compile(
    r"^ *// MARK: (?P<mark>.*)"
    r"|(?P<comment>(?:^ *///.*\n)*)^ *(?:\w+ )?(?:static let|case) \w+(?:: String)? =\s+\"?(?P<value>\w+)\"?$",
    re.M,
)


@dataclass(frozen=True)
class Constant:
    """A case or static constant with its value, its comment, and the last `// MARK:` before it."""

    value: str
    comment: str
    mark: str
    file: Path


@functools.cache
def swift() -> dict[Path, str]:
    """The sources of the product, without what only tests use."""
    paths = sorted(path for path in Path("Sources").rglob("*.swift") if path.parts[1] != "Testing")
    return {path: path.read_text(encoding="utf-8") for path in paths}


def constants(name: str) -> list[Constant]:
    """Those of a type and its extensions, in all modules."""
    declaration = re.compile(rf"^(?:\w+ )?(?:enum|struct|extension) {name}\b.*\n((?:.*\n)*?)}}$", re.M)
    found: list[Constant] = []
    for path, text in swift().items():
        for body in declaration.findall(text) if name in text else []:
            mark = ""
            for member in MEMBER.finditer(body):
                mark = member["mark"] or mark
                if member["value"]:
                    comment = " ".join(member["comment"].replace("///", " ").split())
                    if not comment:
                        raise SourceError(f"{path}: {member['value']} needs a /// comment that says what it means")
                    found.append(Constant(member["value"], comment, mark, path))
    if not found:
        raise SourceError(f"Sources has no constants of {name}; correct Scripts/lib/reference")
    return found


def documents(text: str) -> list[Any]:
    # Only here, because the page of commands must work without it.
    import yaml  # type: ignore[import-untyped, unused-ignore]

    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    return [document for document in yaml.load_all(text, loader) if document is not None]
