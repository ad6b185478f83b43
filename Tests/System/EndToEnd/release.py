"""Installs and upgrades a release, which is a folder with a chart and an image."""

import io
import json
import tarfile
from pathlib import Path

from cluster import SYSTEM, Failure, eventually, expect
from services import CONSOLE_URL
from team import AGENT_GROUP, NAMESPACE

JOURNAL = "/var/lib/interlock-journal"
# With ReadWriteOnce, only one controller would run.
VOLUME = {"existingClaim": "journal", "accessMode": "ReadWriteMany"}
VALUES = {
    "agentGroups": [AGENT_GROUP],
    "journal": {"enabled": True, "keySecret": "journal-key", "volume": VOLUME},
    "console": {"enabled": True, "url": CONSOLE_URL},
    "mcp": {"enabled": True, "namespace": NAMESPACE},
}


def load_image(cluster, folder, tag=None):
    """Gives the node the image, because there is no registry. With `tag`, it also gets this tag."""
    archive = next(Path(folder).glob("interlock-*-image.tar"))
    images = ["ctr", "--namespace", "k8s.io", "images"]
    cluster.on_node(*images, "import", "-", data=archive.read_bytes())
    if tag:
        with tarfile.open(archive) as files:
            name = json.load(files.extractfile("index.json"))["manifests"][0]["annotations"]["io.containerd.image.name"]
        cluster.on_node(*images, "tag", name, f"docker.io/library/interlock:{tag}")


def prepare_journal(cluster):
    """What the admin provides: a namespace that allows only restricted pods, a volume and a key."""
    admin = cluster.admin
    admin.run("kubectl", "create", "namespace", SYSTEM)
    admin.run("kubectl", "label", "namespace", SYSTEM, "pod-security.kubernetes.io/enforce=restricted")
    admin.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "journal", "-f", cluster.work / "journal-key")
    key = f"--from-file=key={cluster.work}/journal-key"
    admin.run("kubectl", "create", "secret", "generic", "journal-key", "-n", SYSTEM, key)
    # The kubelet does not give a hostPath to the pod's group.
    cluster.on_node("install", "-d", "-o", "65532", "-g", "65532", JOURNAL)
    size, access = {"storage": "1Gi"}, {"accessModes": [VOLUME["accessMode"]], "storageClassName": ""}
    admin.apply(
        {
            "apiVersion": "v1",
            "kind": "PersistentVolume",
            "metadata": {"name": "journal"},
            "spec": access | {"capacity": size, "hostPath": {"path": JOURNAL}},
        },
        {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": {"name": "journal", "namespace": SYSTEM},
            "spec": access | {"resources": {"requests": size}},
        },
    )


def copy_journal(cluster):
    """The journal's files in a folder of the test."""
    folder = cluster.work / "journal"
    folder.mkdir()
    with tarfile.open(fileobj=io.BytesIO(cluster.on_node("tar", "--create", "--directory", JOURNAL, "."))) as files:
        for member in files:
            if member.isfile():
                (folder / member.name).parent.mkdir(parents=True, exist_ok=True)
                (folder / member.name).write_bytes(files.extractfile(member).read())
    return folder


def helm(cluster, command, folder, values):
    """Installs or upgrades, and waits until only ready pods of the new revision are there."""
    chart = next(Path(folder).glob("interlock-*.tgz"))
    cluster.admin.run("helm", command, "interlock", chart, "-n", SYSTEM, "--values", "-", text=json.dumps(values))
    eventually(lambda: _expect_rolled_out(cluster), limit=300)


def _expect_rolled_out(cluster):
    for deployment in cluster.admin.get(SYSTEM, "deployments")["items"]:
        name, status = deployment["metadata"]["name"], deployment["status"]
        expect(f"the generation of {name}", status.get("observedGeneration"), deployment["metadata"]["generation"])
        for count in "replicas", "updatedReplicas", "readyReplicas":
            expect(f"{count} of Deployment {name}", status.get(count), deployment["spec"]["replicas"])
    for pod in cluster.admin.get(SYSTEM, "pods")["items"]:
        if "deletionTimestamp" in pod["metadata"]:
            raise Failure(f"the old pod {pod['metadata']['name']} still runs")


def controller_pods(cluster):
    labels = cluster.admin.get(SYSTEM, "deployment/interlock")["spec"]["selector"]["matchLabels"]
    selector = ",".join(f"{key}={value}" for key, value in labels.items())
    return cluster.admin.get(SYSTEM, "pods", "--selector", selector)["items"]


def controller_containers(cluster):
    """They differ after every restart."""
    return {each["containerID"] for pod in controller_pods(cluster) for each in pod["status"]["containerStatuses"]}
