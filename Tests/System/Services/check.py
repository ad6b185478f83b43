"""Runs the steps of Scripts/suites/services, each in a folder and with servers of its own."""

import sys
import tempfile
import time
import traceback

import amazon
import readers
from stage import Stage

STEPS = [
    amazon.minio_with_keys,
    amazon.minio_with_container_credentials,
    amazon.moto_with_web_identity,
    amazon.endpoint_with_path_and_no_checksums,
    amazon.prometheus_with_password,
    amazon.prometheus_with_signature_tenant_and_hint,
    readers.traces_in_protobuf_with_partial_success,
    readers.chats,
    readers.comment,
]

steps = [step for step in STEPS if not sys.argv[1:] or any(word in step.__name__ for word in sys.argv[1:])]
failed = 0
for step in steps:
    start = time.monotonic()
    try:
        with tempfile.TemporaryDirectory() as folder, Stage(folder) as stage:
            step(stage)
        print(f"ok      {step.__name__} ({time.monotonic() - start:.0f} s)", flush=True)
    except Exception:
        failed += 1
        print(f"FAILED  {step.__name__}\n{traceback.format_exc()}", flush=True)
print(f"{len(steps) - failed} passed, {failed} failed")
sys.exit(1 if failed or not steps else 0)
