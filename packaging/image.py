"""Writes an OCI image layout: image.py FOLDER VERSION ARCHITECTURE LAYER.tar…

manifest.json makes the same archive readable for `docker load`.
"""

import gzip
import hashlib
import json
import os
import pathlib
import sys
import time

from dockerfile import DOCKERFILE, settings

LEVEL = int(os.environ.get("IMAGE_GZIP_LEVEL") or 9)
MEDIA = "application/vnd.oci.image"


def blob(folder, content):
    digest = hashlib.sha256(content).hexdigest()
    (folder / "blobs/sha256" / digest).write_bytes(content)
    return {"digest": f"sha256:{digest}", "size": len(content)}


def encoded(value):
    return json.dumps(value, indent=1).encode()


def write(folder, version, architecture, layers):
    (folder / "blobs/sha256").mkdir(parents=True)
    created = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(int(os.environ["SOURCE_DATE_EPOCH"])))
    contents = [pathlib.Path(layer).read_bytes() for layer in layers]
    stored = [
        {"mediaType": f"{MEDIA}.layer.v1.tar+gzip", **blob(folder, gzip.compress(content, LEVEL, mtime=0))}
        for content in contents]
    config = blob(folder, encoded({
        "created": created, "architecture": architecture, "os": "linux",
        "config": settings(DOCKERFILE.read_text(), version),
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(c).hexdigest()}" for c in contents]},
        "history": [{"created": created, "created_by": pathlib.Path(layer).stem} for layer in layers]}))
    manifest = blob(folder, encoded({
        "schemaVersion": 2, "mediaType": f"{MEDIA}.manifest.v1+json",
        "config": {"mediaType": f"{MEDIA}.config.v1+json", **config}, "layers": stored}))
    (folder / "index.json").write_bytes(encoded({
        "schemaVersion": 2, "mediaType": f"{MEDIA}.index.v1+json",
        "manifests": [{
            "mediaType": f"{MEDIA}.manifest.v1+json", **manifest,
            "platform": {"architecture": architecture, "os": "linux"},
            "annotations": {
                "org.opencontainers.image.ref.name": version,
                "io.containerd.image.name": f"docker.io/library/interlock:{version}"}}]}))
    (folder / "oci-layout").write_text('{"imageLayoutVersion": "1.0.0"}')

    def path(descriptor):
        return "blobs/" + descriptor["digest"].replace(":", "/")

    (folder / "manifest.json").write_bytes(encoded([{
        "Config": path(config), "RepoTags": [f"interlock:{version}"], "Layers": [path(layer) for layer in stored]}]))


if __name__ == "__main__":
    if len(sys.argv) < 5:
        sys.exit(__doc__)
    write(pathlib.Path(sys.argv[1]), sys.argv[2], sys.argv[3], sys.argv[4:])
