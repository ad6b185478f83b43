"""Compares the metrics of a running controller with docs/reference/metrics.md, whose types and labels are comments."""

import re

PAGE = "docs/reference/metrics.md"


def faults(root, exposition):
    rows = re.findall(r"^\| `(\w+)` \| (\w+) \|([^|]*)\|", (root / PAGE).read_text(encoding="utf-8"), re.M)
    documented = {name: (kind, sorted(re.findall(r"\w+", labels))) for name, kind, labels in rows}
    served = re.findall(r"^# TYPE (\w+) (\w+)$", exposition, re.M)
    found = [] if served else [f"{PAGE}: the controller serves no metric"]
    for name, kind in served:
        for series in re.findall(rf"^{name}{'_count' * (kind == 'histogram')}(\{{.*\}}|) ", exposition, re.M):
            labels = sorted(re.findall(r'(\w+)="(?:[^"\\]|\\.)*"', series))
            if documented.get(name) != (kind, labels):
                comment = f"// {kind}: {', '.join(labels)}".removesuffix(": ")
                found.append(f"{PAGE}: {name} needs a help text with the comment `{comment}`; then run make generate")
                break
    return found
