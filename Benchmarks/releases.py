"""Measures the verdict on a Helm upgrade by the size of its release, and the cost of records that are too large.

`make bench-releases` calls this: releases.py PROGRAM. docs/contributing/benchmarks.md describes the method.
"""

import base64
import gzip
import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from leases import Agent, deployment, installed, main, processor_seconds, report, run

SECRETS = "/api/v1/namespaces/{}/secrets"
SIZES, ROUNDS, BURST = (20, 500), 30, 300


def record(release: Any) -> Any:
    """The Secret with which Helm begins the upgrade to the second revision."""
    release = release | {"version": 2, "info": release["info"] | {"status": "pending-upgrade"}}
    labels = {"owner": "helm", "name": "shop", "status": "pending-upgrade", "version": "2"}
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "helm.sh/release.v1",
        "metadata": {"name": "sh.helm.release.v1.shop.v2", "labels": labels},
        "stringData": {"release": base64.b64encode(gzip.compress(json.dumps(release).encode())).decode()},
    }


def install(namespace: str, size: int, chart: Path) -> Any:
    """Returns the release as Helm has stored it."""
    items = [deployment(f"part-{number}", namespace) for number in range(size)]
    text = "".join(map(json.dumps, items))
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text("{apiVersion: v2, name: shop, version: 1.0.0}")
    (chart / "templates/all.yaml").write_text(run("kubectl", "create", "--dry-run=client", "-f-", "-oyaml", text=text))
    run("helm", "install", "shop", chart, "-n", namespace)
    stored = run("kubectl", "get", "secret/sh.helm.release.v1.shop.v1", "-n", namespace, "-ojsonpath={.data.release}")
    return json.loads(gzip.decompress(base64.b64decode(base64.b64decode(stored))))


def peak_memory(process: int) -> str:
    kibibytes = Path(f"/proc/{process}/status").read_text().split("VmHWM:")[1].split()[0]
    return f"peak memory: {int(kibibytes) * 1024 / 1e6:.0f} MB"


def releases(program: str, folder: Path, port: int) -> None:
    with installed(program, folder) as process:
        agents = [Agent(f"objects-{size}", program, folder / "pki", port, "--helm") for size in SIZES]
        stored = [install(agent.name, size, folder / agent.name) for agent, size in zip(agents, SIZES, strict=True)]
        answers: dict[str, list[tuple[float, str]]] = {agent.name: [] for agent in agents}
        for number in range(ROUNDS):
            for agent, release in zip(agents, stored, strict=True):
                # Only a refusal by the budget proves that the change was planned.
                manifest = release["manifest"].replace("replicas: 1", f"replicas: {900_000 + number}", 1)
                seconds, refusal = agent.send("POST", "?dryRun=All", record(release | {"manifest": manifest}), SECRETS)
                if "part-0" not in refusal:
                    sys.exit(f"error: the upgrade of {agent.name} was not planned: {refusal}")
                answers[agent.name].append((seconds, "as intended"))
        for name, series in answers.items():
            report(f"one change in {name}", series)
        report("another namespace, alone", [agents[1].scale() for _ in range(ROUNDS)])
        # The first is within the limit of a record's size, so the controller begins to parse it.
        for megabytes in 2, 15:
            head = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: large}\nitems: ["
            large = json.dumps(record(stored[0] | {"manifest": head + "0," * (megabytes * 500_000) + "0]"}))
            command = ["kubectl", "create", "--dry-run=server", "-f-", "-n", agents[0].name]
            # Interlock does not see a person's records, so they show what kubectl and the API server alone take away.
            for sender, identity in ("a person", []), ("an agent", ["--as", agents[0].name, "--as-group", "ai-agents"]):
                used, start = processor_seconds(process), time.monotonic()
                with ThreadPoolExecutor(4) as pool:
                    sent = [pool.submit(run, *command, *identity, text=large) for _ in range(40)]
                    beside = [agents[1].scale()]
                    while not all(answer.done() for answer in sent):
                        beside.append(agents[1].scale())
                count = len([answer.result() for answer in sent])
                cores = (processor_seconds(process) - used) / (time.monotonic() - start)
                cost = f"; the controller used {cores:.2f} cores"
                report(f"beside {count} records of {megabytes} MB from {sender}", beside, cost)
        print(peak_memory(process))
        maps = [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": f"map-{n}"}} for n in range(BURST)]
        chart, name = folder / agents[0].name, agents[0].name
        (chart / "templates/all.yaml").write_text("\n---\n".join(map(json.dumps, maps)))
        start = time.monotonic()
        run("helm", "install", "maps", chart, "-n", name, "--kube-as-user", name, "--kube-as-group", "ai-agents")
        print(f"an installation of {BURST} objects: {time.monotonic() - start:.1f} s; {peak_memory(process)}")


if __name__ == "__main__":
    main(releases)
