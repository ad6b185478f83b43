"""Checks that the JSON of each command still has the keys of 0.4.0, with values of the same types.

store.log.gz has the last version of each object from a data folder of 0.4.0, without its definitions, roles, admission
policies and events. keys.json has what 0.4.0 printed for that data. INTERLOCK names the program.
"""

import gzip
import json
import os
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
# Grants, approvals and records expire, so the program runs at the time of the data.
PROGRAM = ["faketime", "-m", "--exclude-monotonic", "2026-12-31 03:49:40 UTC", os.path.abspath(os.environ["INTERLOCK"])]


def keys(value, path=""):
    if isinstance(value, dict):
        return set().union({f"{path}{{}}"}, *(keys(member, f"{path}.{name}") for name, member in value.items()))
    if isinstance(value, list):
        return set().union({f"{path}[]"}, *(keys(element, f"{path}[]") for element in value))
    return {f"{path}: {type(value).__name__}"}


def has_keys(command, released, folder):
    environment = os.environ | {"KUBECONFIG": f"{folder}/kubeconfig"}
    arguments = [*PROGRAM, *command.split(), "-o", "json"]
    result = subprocess.run(arguments, cwd=HERE, env=environment, capture_output=True, text=True, timeout=300)
    if missing := set(released) - keys(json.loads(result.stdout or "null")):
        print(f"failed: interlock {command} lacks {sorted(missing)[:20]} {result.stderr}")
    return not missing


def main():
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "store.log").write_bytes(gzip.decompress((HERE / "store.log.gz").read_bytes()))
        command = [*PROGRAM, "dev-cluster", "--data-dir", folder]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, start_new_session=True) as server:
            try:
                next(line for line in server.stdout if "KUBECONFIG" in line)
                results = [has_keys(*entry, folder) for entry in json.loads((HERE / "keys.json").read_text()).items()]
            finally:
                # faketime does not pass signals on.
                os.killpg(server.pid, signal.SIGKILL)
    passed, failed = results.count(True), results.count(False)
    if results_folder := os.environ.get("RESULTS_FOLDER"):
        Path(results_folder, "keys.count").write_text(f"{passed} {failed} 0\n")
    print(f"{passed} passed, {failed} failed")
    return failed > 0


if __name__ == "__main__":
    sys.exit(main())
