"""Prints the bill of materials as CycloneDX: materials.py VERSION PROGRAM BUILD_FOLDER RUNTIME_FOLDER

It lists what is linked into the program, the sources of its prices, and the Debian packages in the image.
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

PRICE_NOTICE = Path(__file__).resolve().parent / "PRICES-NOTICE"
PRICE_TABLES = Path(__file__).resolve().parent.parent / "Sources/Base/CDataFiles/data/prices"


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


def price_sources(tables: Path) -> list[Component]:
    """From the tables themselves, so that no source is shipped without a notice."""
    licences = dict(re.findall(r"^Source: (\S+)\nLicence: (\S+)$", PRICE_NOTICE.read_text("utf-8"), re.MULTILINE))
    text = "".join(table.read_text() for table in tables.glob("*.txt"))
    components = []
    for day, address in set(re.findall(r"^@ (\S+) (\S+)$", text, re.MULTILINE)):
        if address not in licences:
            raise SystemExit(f"materials: prices of {address} have no notice; add one to packaging/PRICES-NOTICE")
        name = address.removeprefix("https://")
        component = library(name, day, f"pkg:generic/{name}@{day}", "program")
        component |= {"type": "data", "externalReferences": [{"type": "website", "url": address}]}
        if licences[address] != "NOASSERTION":
            component["licenses"] = [{"license": {"id": licences[address]}}]
        components.append(component)
    return components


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
        components = [swift_runtime(), *swift_packages(build), *price_sources(PRICE_TABLES), *debian_packages(runtime)]
        document = bill(version, program.read_bytes(), components, int(os.environ["SOURCE_DATE_EPOCH"]))
    except OSError as error:
        raise SystemExit(f"materials: {error}; build the program first, or set CHECKOUTS") from error
    print(json.dumps(document, indent=1))


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    main(sys.argv[1], Path(sys.argv[2]), Path(sys.argv[3]), Path(sys.argv[4]))
