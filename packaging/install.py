"""Prints manifests/ without the webhooks as one file for `kubectl apply --server-side -f`: install.py IMAGE"""

import pathlib
import re
import sys

MANIFESTS = pathlib.Path(__file__).resolve().parent.parent / "manifests"
# Objects come after what they need, and the controller after the admission policies.
FIRST = ["crds/interlock.dev.yaml", "deployment/namespace.yaml"]
LAST = ["deployment/controller.yaml"]
# The file is for Kubernetes 1.36, which needs no webhook.
LEFT_OUT = "webhook/"


def install(image):
    found = [str(path.relative_to(MANIFESTS)) for path in sorted(MANIFESTS.rglob("*.yaml"))]
    found = [name for name in found if not name.startswith(LEFT_OUT)]
    others = [name for name in found if name not in FIRST + LAST and not name.endswith("kustomization.yaml")]
    texts = [(MANIFESTS / name).read_text().strip("\n") for name in FIRST + others + LAST]
    text, count = re.subn(r"^( +image:) interlock:\S+$", lambda line: f"{line[1]} {image}", "\n---\n".join(texts), flags=re.M)
    if count != 1:
        sys.exit(f"install: the manifests name the image interlock {count} times, not once")
    return f"# Installs Interlock: kubectl apply --server-side -f install.yaml\n{text}"


if __name__ == "__main__":
    if len(sys.argv) != 2 or not re.fullmatch(r"[\w.:/@-]+", sys.argv[1]):
        sys.exit(__doc__)
    print(install(sys.argv[1]))
