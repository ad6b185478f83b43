"""An embedded API server, controllers and servers, all on this machine and with only the variables of a step."""

import base64
import contextlib
import http.server
import json
import os
import pathlib
import re
import socket
import ssl
import subprocess
import threading
import time
import urllib.error
import urllib.request

INTERLOCK = os.environ["INTERLOCK"]
ENVIRONMENT = {name: os.environ[name] for name in ("PATH", "LD_LIBRARY_PATH") if name in os.environ}
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))
API = "interlock.dev/v1alpha1"
PRICES = {"currency": "USD", "prices": [{"gpuClass": "nvidia-l4", "hourly": "0.80"}]}
POOL = {"gpuClass": "nvidia-l4", "gpusPerNode": 1, "region": "eu-west-1", "provider": {"none": {}}}
AGENT = {
    "owner": {"team": "ml"},
    "users": ["agent-bot"],
    "riskClass": "ChangeMaking",
    "model": "large",
    "prompt": {"text": "Help."},
}


def wait(what, test, seconds=90):
    end = time.monotonic() + seconds
    while not (value := test()):
        assert time.monotonic() < end, f"waited in vain for {what}"
        time.sleep(0.2)
    return value


def free_address():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


def fetch(url, body=None, headers=None):
    """Status and body; status 0 if nothing listens."""
    try:
        with DIRECT.open(urllib.request.Request(url, body, headers or {})) as answer:
            return answer.status, answer.read()
    except urllib.error.HTTPError as error:
        return error.code, error.read()
    except OSError:
        return 0, b""


class Stage(contextlib.ExitStack):
    def __init__(self, folder):
        super().__init__()
        self.folder = pathlib.Path(folder)

    def file(self, name, text):
        """Replaces the file at once, as the kubelet does."""
        (self.folder / "new").write_text(text)
        return str((self.folder / "new").rename(self.folder / name))

    def start(self, name, *command, **variables):
        log = self.enter_context((self.folder / f"{name}.log").open("w"))
        process = subprocess.Popen(
            command, stdout=log, stderr=log, env={**ENVIRONMENT, "HOME": str(self.folder), **variables}
        )
        self.callback(lambda: (process.kill(), process.wait()))
        return process

    def log(self, name="controller"):
        return (self.folder / f"{name}.log").read_text()

    def serve(self, answer):
        """The URL of a server whose answer(request, body) gives status and body."""

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                status, body = answer(self, self.rfile.read(int(self.headers.get("Content-Length") or 0)))
                self.send_response(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            do_GET = do_PUT = do_POST

            def log_message(self, *_):
                pass

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.callback(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

    def call(self, method, path, body=None, user="admin"):
        config = (self.folder / f"cluster/kubeconfig-{user}").read_text()
        server, token, authority = (
            re.search(rf"{key}: (\S+)", config)[1] for key in ("server", "token", "certificate-authority-data")
        )
        context = ssl.create_default_context(cadata=base64.b64decode(authority).decode())
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
        )
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/apply-patch+yaml"}
        try:
            return json.load(
                opener.open(urllib.request.Request(server + path, body and body.encode(), headers, method=method))
            )
        except urllib.error.HTTPError as error:
            raise AssertionError(f"{method} {path}: {error.read().decode()}") from None

    @staticmethod
    def path(kind, name):
        place = "" if kind in ("PriceBook", "GuardPolicy") else "/namespaces/ml"
        return f"/apis/{API}{place}/{re.sub('y$', 'ie', kind.lower())}s/{name}"

    def apply(self, kind, name, spec, user="admin"):
        document = {"apiVersion": API, "kind": kind, "metadata": {"name": name}, "spec": spec}
        self.call("PATCH", self.path(kind, name) + "?fieldManager=check", json.dumps(document), user)

    def status(self, kind, name):
        return self.call("GET", self.path(kind, name)).get("status", {})

    def controller(self, *options, **variables):
        """Starts the API server, and a controller that has admitted the agent ops and the pool serve."""
        self.start("cluster", INTERLOCK, "dev-cluster", "--data-dir", str(self.folder / "cluster"))
        wait("the API server", lambda: "KUBECONFIG" in self.log("cluster"))
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "ml"}}
        self.call("PATCH", "/api/v1/namespaces/ml?fieldManager=check", json.dumps(namespace))
        self.apply("PriceBook", "prices", PRICES)
        self.apply("GuardPolicy", "free", {"approvals": [{"name": "none", "when": "false"}]})
        self.apply("AgentConfig", "ops", AGENT)
        self.apply("GPUNodePool", "serve", POOL)
        process = self.start(
            "controller",
            INTERLOCK,
            "controller",
            "--kubeconfig",
            str(self.folder / "cluster/kubeconfig-controller"),
            "--listen",
            "127.0.0.1:0",
            "--admission-grace",
            "1",
            "--log-level",
            "debug",
            *options,
            **variables,
        )
        for kind, name in (("AgentConfig", "ops"), ("GPUNodePool", "serve")):
            wait(name, lambda k=kind, n=name: process.poll() is not None or self.status(k, n).get("admitted"))
        assert process.poll() is None, self.log()
        # Who creates a task is proven only once the admission policies are older than their grace.
        time.sleep(3)
        return process

    def task(self, name, replicas=1, **more):
        change = {"name": "grow", "target": {"kind": "GPUNodePool", "name": "serve"}, "spec": {"replicas": replicas}}
        spec = {
            "agent": "ops",
            "objective": "Serve more",
            "justification": "The queue grows",
            "changes": [change],
            **more,
        }
        self.apply("AgentTask", name, spec, user="agent-bot")

    def keeps_secret(self, *secrets):
        """Neither the log, nor an event, nor a task has one of them."""
        objects = [self.call("GET", path) for path in ("/api/v1/events", f"/apis/{API}/agenttasks")]
        shown = self.log() + json.dumps(objects)
        assert not [secret for secret in secrets if secret in shown], "a secret is shown"
