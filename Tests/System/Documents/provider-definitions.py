"""Prints the stand-in CRDs of Karpenter, Cluster API and Kueue that the tests in Swift install, too."""

from pathlib import Path

folder = Path(__file__).resolve().parents[3] / "Sources/Base/CDataFiles/data/crds"
for file in sorted(folder.glob("*.yaml")):
    print("---\n" + file.read_text(encoding="utf-8"), end="")
