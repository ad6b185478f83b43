"""Joins the packages of several architectures into the files of one release: release.py FOLDER DIST…

A release has no subfolders, so files that have the same name in each DIST get their architecture or purpose into it.
"""

import hashlib
import re
import sys
from pathlib import Path

PLATFORMS = "  platforms:\n"


def verified_files(dist: Path) -> dict[str, bytes]:
    """The files that SHA256SUMS lists."""
    files = {}
    for line in (dist / "SHA256SUMS").read_text().splitlines():
        digest, name = line.split(maxsplit=1)
        files[name] = (dist / name).read_bytes()
        if hashlib.sha256(files[name]).hexdigest() != digest:
            raise SystemExit(f"release: {dist / name} does not have its checksum; build the packages again")
    return files


def renamed(files: dict[str, bytes]) -> tuple[dict[str, bytes], str]:
    """The files of one architecture under their names in the release, and its manifest for krew."""
    archive = next(name for name in files if re.fullmatch(r"krew/.*\.tar\.gz", name))
    stem = archive.removeprefix("krew/").removesuffix(".tar.gz")
    names = {archive: f"{stem}-krew.tar.gz"}
    names |= {name: f"{stem}-image.tar" for name in files if name.endswith("-image.tar")}
    kept = {names.get(name, name): content for name, content in files.items()}
    manifest = kept.pop("krew/interlock.yaml").decode().replace(f"/{stem}.tar.gz\n", f"/{names[archive]}\n")
    return kept, manifest


def release(dists: list[dict[str, bytes]]) -> dict[str, bytes]:
    joined: dict[str, bytes] = {}
    krew = ""
    for dist in dists:
        files, manifest = renamed(dist)
        for name, content in files.items():
            if joined.setdefault(name, content) != content:
                raise SystemExit(f"release: the folders have different files {name}; build all from one commit")
        krew += manifest.partition(PLATFORMS)[2] if krew else manifest
    joined["interlock-krew.yaml"] = krew.encode()
    sums = (f"{hashlib.sha256(content).hexdigest()}  {name}\n" for name, content in sorted(joined.items()))
    return joined | {"SHA256SUMS": "".join(sums).encode()}


def main(folder: Path, dists: list[Path]) -> None:
    try:
        files = release([verified_files(dist) for dist in dists])
    except OSError as error:
        raise SystemExit(f"release: {error}; name folders that make package wrote") from error
    folder.mkdir(parents=True, exist_ok=True)
    for name, content in sorted(files.items()):
        (folder / name).write_bytes(content)
        print(name)


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), [Path(dist) for dist in sys.argv[2:]])
