"""Prints the bill of materials as CycloneDX: materials.py VERSION PROGRAM BUILD_FOLDER RUNTIME_FOLDER

It lists what is linked into the program, and the Debian packages of which the image has files.
"""

import email
import hashlib
import json
import os
import platform
import re
import subprocess
import sys
import time
import uuid
from pathlib import Path
from urllib.parse import quote, urlsplit

Component = dict[str, object]


def library(name: str, version: str, purl: str, place: str) -> Component:
    return {
        "type": "library",
        "bom-ref": purl,
        "name": name,
        "version": version,
        "purl": purl,
        "properties": [{"name": "interlock:place", "value": place}],
    }


def swift_library(address: str, version: str) -> Component:
    parts = urlsplit(address)
    path = f"{parts.hostname}{parts.path.removesuffix('.git')}"
    return library(path.rpartition("/")[2], version, f"pkg:swift/{path}@{quote(version)}", "program")


def swift_packages(build: Path) -> list[Component]:
    """From SwiftPM's record of what it checked out for this build."""
    dependencies = json.loads((build / "workspace-state.json").read_text())["object"]["dependencies"]
    return [
        swift_library(entry["packageRef"]["location"], entry["state"]["checkoutState"]["version"])
        for entry in dependencies
    ]


def swift_runtime() -> Component:
    output = subprocess.run(["swift", "--version"], capture_output=True, text=True, check=True).stdout
    version = re.search(r"Swift version (\S+)", output)
    if not version:
        raise SystemExit("materials: swift --version names no version; use a toolchain of swift.org")
    return swift_library("https://github.com/swiftlang/swift", version[1])


def debian_packages(runtime: Path) -> list[Component]:
    system = platform.freedesktop_os_release()
    distribution = f"{system['ID']}-{system.get('VERSION_ID', 'unstable')}"
    components = []
    for file in (runtime / "var/lib/dpkg/status.d").iterdir():
        status = email.message_from_string(file.read_text())
        name, version = status["Package"], status["Version"]
        qualifiers = f"arch={status['Architecture']}&distro={distribution}"
        purl = f"pkg:deb/{system['ID']}/{quote(name)}@{quote(version, safe=':')}?{qualifiers}"
        components.append(library(name, version, purl, "image"))
    return components


def bill(version: str, program: bytes, components: list[Component], seconds: int) -> Component:
    digest = hashlib.sha256(program).hexdigest()
    components = sorted(components, key=lambda component: str(component["purl"]))
    references = [component["bom-ref"] for component in components]
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        # From the content, so that the same program gives the same file.
        "serialNumber": uuid.uuid5(uuid.NAMESPACE_OID, f"{digest} {references}").urn,
        "version": 1,
        "metadata": {
            "timestamp": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds)),
            "component": {
                "type": "application",
                "bom-ref": "interlock",
                "name": "interlock",
                "version": version,
                "licenses": [{"license": {"id": "Apache-2.0"}}],
                "hashes": [{"alg": "SHA-256", "content": digest}],
            },
        },
        "components": components,
        "dependencies": [{"ref": "interlock", "dependsOn": references}],
    }


def main(version: str, program: Path, build: Path, runtime: Path) -> None:
    try:
        components = [swift_runtime(), *swift_packages(build), *debian_packages(runtime)]
        document = bill(version, program.read_bytes(), components, int(os.environ["SOURCE_DATE_EPOCH"]))
    except OSError as error:
        raise SystemExit(f"materials: {error}; build the program first, or set CHECKOUTS") from error
    print(json.dumps(document, indent=1))


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    main(sys.argv[1], Path(sys.argv[2]), Path(sys.argv[3]), Path(sys.argv[4]))
