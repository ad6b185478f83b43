"""The fields that users write or read, from each kind's CustomResourceDefinition."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from lib.reference import sources
from lib.reference.pages import FOLDER, NOTICE, Pages, SourceError, code, filled, link, prose, table

Schema = dict[str, Any]

# The forms of strings that fields.md explains, by their pattern or rule.
FORMS = {
    r"^-?[0-9]{1,12}(\.[0-9]{1,6})?$": "decimal",
    r"^[0-9]{1,12}(\.[0-9]{1,6})?$": "decimal, not negative",
    r"^[0-9]{1,4}(\.[0-9]{1,2})?%$": "percentage",
    r"^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$": "name",
    r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$": "name without dots",
    r"^([a-z0-9][-a-z0-9.]*/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$": "label key",
    r"^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$": "label value",
    r"^sha256:[0-9a-f]{64}$": "digest",
    "self.matches('^[0-9]{1,9}(d|h|ms|m|s)([0-9]{1,9}(h|ms|m|s))*$')": "duration",
}
# How a description says what these keys of the schema say.
SAID = {"minimum": r"(Minimum:|From|At least) -?\d", "maximum": r"Maximum:|From \S+ to ", "default": "Default"}

# The controller's own bookkeeping, which the manual leaves to kubectl explain: whole kinds, and fields of a status.
INTERNAL_KINDS = ("SpendLedger", "VerdictRecord")
INTERNAL_FIELDS = {
    "status.observedGeneration",
    "status.admission",
    "status.approverTerms",
    "status.breakers",
    "status.canceledDrains",
    "status.checkedUsers",
    "status.counted",
    "status.deletionApproved",
    "status.earlier",
    "status.endingJobs",
    "status.endpointsMeasuredAt",
    "status.interrupted",
    "status.problem",
    "status.proof",
    "status.session",
    "status.sessions",
    "status.unapproved",
}
# The objects inside a status that scripts commonly read. Only these get a section.
DETAILED = {"status.plan", "status.plan.cost", "status.verdict", "status.verdict.rules[]"}
# Interlock writes the first itself. The second is deprecated, and repeats fields of spec.allow.
UNDETAILED = {"spec.writes[]", "spec.routine[]"}
LENGTH = re.compile(r" Maximum: \d+ characters\.")


def pages() -> Pages:
    definitions = sources.documents(Path("manifests/crds/interlock.dev.yaml").read_text(encoding="utf-8"))
    described: dict[str, tuple[str, str]] = {}
    kinds = [Kind(definition["spec"], described) for definition in definitions]
    for kind in kinds:
        for part in "spec", "status":
            check_descriptions(kind.schema["properties"][part], f"{kind.name}: {part}")
    listed = [kind for kind in kinds if kind.name not in INTERNAL_KINDS]
    # All specs first, so that a status refers to the spec that it repeats.
    specs = [kind.part("spec") for kind in listed]
    result: Pages = dict.fromkeys((FOLDER / "fields").glob("*.md"))
    for kind, spec in zip(listed, specs, strict=True):
        result[FOLDER / "fields" / kind.page] = "\n".join([*kind.head(), *spec, *kind.part("status")])
    rows = [
        [f"[{kind.name}](fields/{kind.page})" if kind in listed else kind.name, kind.scope, kind.short_names]
        for kind in kinds
    ]
    return result | filled(FOLDER / "fields.md", {"kinds": table(["kind", "scope", "short name"], rows)})


class Kind:
    def __init__(self, definition: Schema, described: dict[str, tuple[str, str]]) -> None:
        """`described` has the kind and path of each object that has a section, by its fields. All kinds share it."""
        self.described = described
        self.name: str = definition["names"]["kind"]
        self.page = page_of(self.name)
        self.scope = "a namespace" if definition["scope"] == "Namespaced" else "the cluster"
        self.short_names = code(*definition["names"].get("shortNames", []))
        self.version = next(version for version in definition["versions"] if version["storage"])
        self.api_version = f"{definition['group']}/{self.version['name']}"
        self.schema: Schema = self.version["schema"]["openAPIV3Schema"]

    def head(self) -> Iterator[str]:
        yield f"<!-- generated from manifests/crds; {NOTICE} -->\n\n# {self.name} fields\n"
        yield prose(self.schema["description"]) + "\n"
        yield f"The API version is `{self.api_version}`. [Fields](../fields.md) explains how to read this page.\n"

    def part(self, name: str) -> list[str]:
        return list(self.sections(name, self.schema["properties"][name], is_top=True))

    def sections(self, path: str, schema: Schema, *, is_top: bool = False) -> Iterator[str]:
        """The table of an object, and then those of the objects inside it that have no section yet."""
        self.described.setdefault(identity(schema), (self.name, path))
        rows, inner = [], []
        for name, field in schema.get("properties", {}).items():
            if f"{path}.{name}" in INTERNAL_FIELDS:
                continue
            prefix, suffix, element = unwrapped(field)
            form = scalar(element)
            own = self.name, f"{path}.{name}{suffix}"
            if "properties" in element and (has_section(own[1]) or identity(element) in self.described):
                kind, place = self.described.setdefault(identity(element), own)
                if (kind, place) == own:
                    inner.append((place, element))
                form = link("object", place, "" if kind == self.name else page_of(kind))
            is_required = name in schema.get("required", []) and not path.startswith("status")
            rows.append([code(name) + (" **required**" if is_required else ""), prefix + form, description(field)])
        yield f"{'##' if is_top else '###'} `{path}`\n"
        yield table(["field", "type", "description"], rows) if rows else "It has no fields.\n"
        for place, element in inner:
            yield from self.sections(place, element)


def page_of(kind: str) -> str:
    return f"{kind.lower()}.md"


def check_descriptions(schema: Schema, path: str) -> None:
    """Also those of omitted fields, because kubectl explain shows them."""
    for name, field in schema.get("properties", {}).items():
        if "description" not in field:
            raise SourceError(f"{path}.{name} needs a description in Sources/Domain/InterlockAPI")
        check_descriptions(unwrapped(field)[2], f"{path}.{name}")


def has_section(path: str) -> bool:
    return path in DETAILED if path.startswith("status") else path not in UNDETAILED


def identity(schema: Schema) -> str:
    """Equal for objects whose sections would be equal."""
    members = schema.get("properties", {})
    rows = [
        [name, description(field), unwrapped(field)[0], scalar(unwrapped(field)[2]), identity(unwrapped(field)[2])]
        for name, field in members.items()
    ]
    return json.dumps([rows, schema.get("required")]) if members else ""


def unwrapped(field: Schema) -> tuple[str, str, Schema]:
    """The lists and maps around a value, in words and as the end of a path, and the schema of the value."""
    for key, words, sign in ("items", "list of ", "[]"), ("additionalProperties", "map of ", ".*"):
        if isinstance(field.get(key), dict):
            prefix, suffix, element = unwrapped(field[key])
            return words + prefix, sign + suffix, element
    return "", "", field


def scalar(schema: Schema) -> str:
    if "enum" in schema:
        return code(*schema["enum"])
    if schema.get("format") == "date-time":
        return "time"
    if schema.get("x-kubernetes-preserve-unknown-fields"):
        return "any object" if schema.get("type") == "object" else "any value"
    tests = [schema.get("pattern"), *(rule["rule"] for rule in schema.get("x-kubernetes-validations", []))]
    return next((FORMS[test] for test in tests if test in FORMS), str(schema.get("type", "decimal")))


def description(field: Schema) -> str:
    """With what the schema demands, unless the description says it already."""
    text, element = prose(LENGTH.sub("", field["description"])), unwrapped(field)[2]
    for key, said in SAID.items():
        # The range of a decimal only repeats its pattern, for numbers without quotes.
        if key != "default" and field.get("x-kubernetes-int-or-string"):
            continue
        if field.get(key, {}) not in ({}, []) and not re.search(said, text):
            text += f" {key.capitalize()}: {prose(json.dumps(field[key]).strip(chr(34)))}."
    if field.get("minItems"):
        text += " Cannot be empty." if field["minItems"] == 1 else f" If set, at least {field['minItems']} entries."
    if keys := field.get("x-kubernetes-list-map-keys"):
        text += f" Unique: {code(*keys)}."
    if "pattern" in element and element["pattern"] not in FORMS:
        text += f" Pattern: {code(element['pattern'])}."
    return text
