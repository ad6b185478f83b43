"""Reads the settings of the image from the last stage of the Dockerfile, in the form of an OCI configuration."""

import json
import shlex
from pathlib import Path

DOCKERFILE = Path(__file__).resolve().parent.parent / "Dockerfile"


def settings(text: str, version: str) -> dict[str, object]:
    labels = {"org.opencontainers.image.version": version}
    environment: list[str] = []
    ports: dict[str, dict[str, str]] = {}
    found: dict[str, object] = {"Labels": labels, "Env": environment, "ExposedPorts": ports}
    for line in text.rpartition("\nFROM ")[2].splitlines()[1:]:
        instruction, _, rest = line.partition(" ")
        match instruction:
            case "" | "#" | "COPY":
                pass
            case "LABEL":
                labels.update(pair.partition("=")[::2] for pair in shlex.split(rest))
            case "ENV":
                environment += shlex.split(rest)
            case "EXPOSE":
                ports.update({port: {} for port in rest.split()})
            case "USER":
                found["User"] = rest
            case "WORKDIR":
                found["WorkingDir"] = rest
            case "ENTRYPOINT" | "CMD":
                found[instruction.capitalize()] = json.loads(rest)
            case _:
                raise SystemExit(
                    f"Dockerfile: make package does not know {instruction} in the last stage; "
                    "add it to packaging/dockerfile.py, so that both images stay the same"
                )
    return found
