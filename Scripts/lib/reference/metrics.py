"""The controller's metrics, from the dictionaries of their help texts."""

import re
from dataclasses import dataclass

from lib.reference import sources
from lib.reference.pages import FOLDER, Pages, SourceError, code, filled, prose, table

HELP = re.compile(r"static let (?:\w*[hH]elp|texts)(?:: \[String: String\])? = \[\n(.*?)\n    \]", re.S)
ENTRY = re.compile(r'(?:// (\w+)(?:: ([\w, ]+))?\n *)?("?)(\w+)\3:\s+(?:"""(.*?)"""|"(.*?)")', re.S)
# The first group with a matching prefix gets the metric.
GROUPS = {
    "spend": ("interlock_spend_", "interlock_budget_"),
    "caches": ("interlock_informer_",),
    "process": ("process_", "interlock_build_", "interlock_log_", "interlock_metric_"),
    "changes": ("interlock_",),
    "queues": ("workqueue_", "controller_runtime_"),
    "requests": ("",),
}


@dataclass(frozen=True, order=True)
class Metric:
    name: str
    type: str
    labels: list[str]
    help: str


def declared() -> list[Metric]:
    found = []
    for path, text in sources.swift().items():
        for entries in HELP.findall(text) if re.search("Metric|Telemetry", path.name) else []:
            for kind, labels, quote, key, long, short in ENTRY.findall(entries):
                constant = re.search(rf'let {key}(?:: String)? = "(\w+)"', text)
                name = constant[1] if constant and not quote else key
                if kind not in ("counter", "gauge", "histogram"):
                    raise SourceError(f"{path}: the help of {name} needs a comment such as `// counter: label, label`")
                found.append(Metric(name, kind, re.findall(r"\w+", labels), (long or short).replace("\\\n", "")))
    return sorted(found)


def pages() -> Pages:
    rows: dict[str, list[list[str]]] = {group: [] for group in GROUPS}
    for metric in declared():
        group = next(group for group, prefixes in GROUPS.items() if metric.name.startswith(prefixes))
        rows[group].append([code(metric.name), metric.type, code(*metric.labels), prose(metric.help)])
    head = ["metric", "type", "labels", "meaning"]
    return filled(FOLDER / "metrics.md", {group: table(head, rows[group]) for group in GROUPS})
