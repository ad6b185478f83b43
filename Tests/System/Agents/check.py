"""Runs agent.py with each SDK and transport: check.py FOLDER PYTHON-OF-SDK-1 PYTHON-OF-THE-OTHERS."""

import os
import subprocess
import sys
import time

from place import Place

folder, first, newest = sys.argv[1:]
agent = os.path.join(os.path.dirname(__file__), "agent.py")
results = []
with Place(folder, f"mcp-check-{os.getpid()}").furnished() as place, place.listening() as url:
    for client, python in ("sdk-1", first), ("sdk-2", newest), ("agents", newest), ("agents-strict", newest):
        for transport, address in ("standard input", []), ("HTTP", [url]):
            start = time.monotonic()
            ended = subprocess.run([python, "-B", agent, folder, place.namespace, client, *address], check=False)
            results.append(ended.returncode == 0)
            mark = "✔" if results[-1] else "✘"
            print(f"{mark} {client} over {transport}, {time.monotonic() - start:.0f} s", flush=True)
print(f"{results.count(True)} passed, {results.count(False)} failed")
sys.exit(not all(results))
