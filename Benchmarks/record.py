#!/usr/bin/env python3
"""Fills the journal of a working controller with calls that agents report, and prints the time and memory that it takes.

    INTERLOCK=interlock Benchmarks/record.py --calls 1000000

A thousand tasks wait for changes, and each has a trace with a thousand calls. They arrive as the OpenTelemetry Collector sends
them: with gzip, many in one request. Meanwhile other tasks scale a pool, so that one sees whether the controller still works.
"""

import argparse
import gzip
import json
import os
import subprocess
import sys
import tempfile
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../Tests/System/Browser"))
from stage import INTERLOCK, stage, wait  # noqa: E402

CALLS_PER_TASK = 1000
PORT = 14318


def trace(task):
    return f"{task + 1:032x}"


def goal(task):
    """A task without changes: it only has a trace."""
    return {
        "apiVersion": "interlock.dev/v1alpha1", "kind": "AgentTask",
        "metadata": {
            "name": f"goal-{task}", "namespace": "checkout",
            "annotations": {"interlock.dev/traceparent": f"00-{trace(task)}-{task + 1:016x}-01"},
        },
        "spec": {"agent": "slo-keeper", "objective": "faster", "justification": "a benchmark"},
    }  # fmt: skip


def spans(task):
    def attribute(key, value):
        return {"key": key, "value": value}

    now = time.time_ns()
    attributes = [
        attribute("gen_ai.operation.name", {"stringValue": "chat"}),
        attribute("gen_ai.request.model", {"stringValue": "qwen3"}),
        attribute("gen_ai.usage.input_tokens", {"intValue": "900"}),
        attribute("gen_ai.usage.output_tokens", {"intValue": "80"}),
    ]
    made = [
        {
            "traceId": trace(task), "spanId": f"{task * CALLS_PER_TASK + call + 1:016x}", "name": "chat",
            "startTimeUnixNano": str(now), "endTimeUnixNano": str(now + 10**9), "attributes": attributes,
        }
        for call in range(CALLS_PER_TASK)
    ]  # fmt: skip
    return gzip.compress(json.dumps({"resourceSpans": [{"scopeSpans": [{"spans": made}]}]}).encode(), 1)


def send(body):
    headers = {"Content-Type": "application/json", "Content-Encoding": "gzip"}
    request = urllib.request.Request(f"http://127.0.0.1:{PORT}/v1/traces", body, headers)
    with urllib.request.urlopen(request, timeout=60) as answer:
        assert answer.status == 200


def usage(process):
    """Processor seconds, and the peak memory in MB."""
    with open(f"/proc/{process}/stat") as file:
        fields = file.read().rsplit(")", 1)[1].split()
    with open(f"/proc/{process}/status") as file:
        peak = next(int(line.split()[1]) for line in file if line.startswith("VmHWM"))
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK"), peak / 1024


def scale(made, count):
    """Seconds for one task after the other, each with another number of nodes."""
    seconds = []
    for number in range(count):
        name = f"scale-{time.monotonic_ns()}"
        start = time.monotonic()
        made.request(name, 2 + number % 2)
        wait(name, lambda: made.state(name) in ("Succeeded", "AwaitingApproval", "Denied"))
        seconds.append(time.monotonic() - start)
    return sorted(seconds)[len(seconds) // 2]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--calls", type=int, default=100_000)
    tasks = max(1, parser.parse_args().calls // CALLS_PER_TASK)
    with tempfile.TemporaryDirectory() as folder:
        journal, key = os.path.join(folder, "journal"), os.path.join(folder, "key")
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
        with stage("--journal", journal, "--journal-key", key, "--otlp-listen", f"127.0.0.1:{PORT}") as made:
            goals = {"apiVersion": "v1", "kind": "List", "items": [goal(task) for task in range(tasks)]}
            made.kubectl("create", "-f", "-", user="agent-bot", text=json.dumps(goals))
            alone = scale(made, 5)
            before, start = usage(made.controller), time.monotonic()
            with ThreadPoolExecutor(3) as pool:
                sending = [pool.submit(lambda task=task: send(spans(task))) for task in range(tasks)]
                beside = scale(made, 5)
                for sent in sending:
                    sent.result()
            spent, after = time.monotonic() - start, usage(made.controller)
        lines = sum(1 for name in os.listdir(journal) if name.endswith(".jsonl") for _ in open(f"{journal}/{name}", "rb"))
        print(f"{tasks * CALLS_PER_TASK} calls received and recorded: {spent:.1f} s, {after[0] - before[0]:.1f} s of processor")
        print(f"peak memory of the controller: {before[1]:.0f} MB before, {after[1]:.0f} MB after")
        print(f"a task meanwhile, until its decision: {beside * 1000:.0f} ms, {alone * 1000:.0f} ms before")
        print(f"lines in the journal: {lines}")
        start = time.monotonic()
        subprocess.run([INTERLOCK, "journal", "verify", journal, "--key", f"{key}.pub"], check=True)
        print(f"verified in {time.monotonic() - start:.1f} s")


if __name__ == "__main__":
    main()
