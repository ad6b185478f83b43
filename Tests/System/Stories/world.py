"""The cluster that all stories share: Interlock with its shipped roles, its neighbors, and a chat for notifications."""

import base64
import http.client
import json
import os
import secrets
import ssl
import subprocess
import threading
import time
from collections import deque
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from api import Client, Refusal, documents, free_port, make, require, run, until
from machines import TYPE, Kubelets, node, start_karpenter
from observer import Observer
from queues import start_kueue

ROOT = Path(__file__).resolve().parents[3]


class Uptime:
    """The controller does not restart while a story holds this."""

    # The controller plans as many Helm commands at a time.
    PLACES = 3

    def __init__(self):
        self.turn, self.places = threading.Lock(), threading.Semaphore(self.PLACES)

    def __enter__(self):
        with self.turn:
            self.places.acquire()

    def __exit__(self, *_):
        self.places.release()

    @contextmanager
    def alone(self):
        """Waits for the present holders, and keeps all others waiting."""
        with self.turn:
            for _ in range(self.PLACES):
                self.places.acquire()
            try:
                yield
            finally:
                self.places.release(self.PLACES)


class World:
    abridged = ROOT / "Sources/Base/CDataFiles/data/crds"

    def __init__(self, program, folder):
        os.environ["KUBECONFIG"] = str(folder / "kubeconfig")
        self.program, self.folder, self.admin = program, folder, Client(folder, "setup")
        self.processes, self.messages, self.outages = {}, [], []
        self.uptime = Uptime()
        # The namespaces of the stories that have passed.
        self.finished = []
        self.discarded, self.is_restart_near = deque(), False
        self.webhook_port, self.metrics_port = free_port(), free_port()

    def set_up(self, nodes):
        for suffix in "crt", "key":
            (self.folder / f"pki/tls.{suffix}").symlink_to(f"server.{suffix}")
        self.interlock("install", "--apply", "--without-mutation")
        # The controller runs as a process.
        run("kubectl", "delete", "deployment/interlock", "-n", "interlock-system", "--cascade=foreground")
        for user, role in [("alice", "approver"), ("alice", "reader"), ("alice", "viewer"), ("bob", "halter")]:
            run("kubectl", "create", "clusterrolebinding", role, f"--clusterrole=interlock-{role}", f"--user={user}")
        run("kubectl", "create", "clusterrolebinding", "view", "--clusterrole=view", "--user=alice")
        machine = {"name": TYPE, "gpuClass": "nvidia-h100-80gb", "gpus": 8}
        prices = {"currency": "USD", "instanceTypes": [machine], "prices": [{"instanceType": TYPE, "hourly": "55.04"}]}
        self.admin.create(make("PriceBook", "prices", spec=prices))
        self.observer = Observer(self.admin)
        self.kubelets = Kubelets(self.admin, self.observer)
        for number in range(nodes):
            daemons = {f"first-{count}": str(number < count) for count in (1, 3)}
            self.admin.create(node(f"fixed-{number}", {"fleet": "fixed", **daemons}))
        start_karpenter(self)
        self.kueue = start_kueue(self)
        self.chat = self.start_chat()
        writes = documents(ROOT / "manifests/webhook/writes.yaml")[0]
        self.register(writes, self.webhook_port, ["/writes", f"/proof/{secrets.token_hex(20)}"])
        stamps = documents(ROOT / "manifests/webhook/webhook.yaml")[-1]
        self.register(
            stamps, self.webhook_port, [hook["clientConfig"]["service"]["path"] for hook in stamps["webhooks"]]
        )
        self.start_controller()
        onboard = ["agent", "onboard", "bot", "-n", "placeholder", "--user", "placeholder", "--enforce"]
        self.onboarding = json.dumps(documents(text=self.interlock(*onboard)))
        self.direct_onboarding = json.dumps(documents(text=self.interlock(*onboard, "--direct-only")))

    def interlock(self, *arguments, user="admin", check=True):
        return run("env", f"KUBECONFIG={self.folder}/kubeconfig-{user}", self.program, *arguments, check=check)

    def define(self, *paths):
        for path in paths:
            for item in documents(path):
                if item["kind"] == "CustomResourceDefinition":
                    self.admin.create(item)
        run("kubectl", "wait", "crds", "--all", "--for=condition=Established")

    def register(self, configuration, port, paths):
        authority = base64.b64encode((self.folder / "pki/ca.crt").read_bytes()).decode()
        for webhook, path in zip(configuration["webhooks"], paths, strict=True):
            webhook["clientConfig"] = {"url": f"https://127.0.0.1:{port}{path}", "caBundle": authority}
        self.admin.apply(configuration)

    def start(self, name, *command):
        with (self.folder / f"{name}.log").open("a") as log:
            self.processes[name] = subprocess.Popen(command, stdout=log, stderr=log)

    def start_controller(self):
        self.start(
            "controller",
            self.program,
            "controller",
            "--kubeconfig",
            self.folder / "kubeconfig-interlock",
            "--listen",
            f"127.0.0.1:{self.metrics_port}",
            "--webhook-dir",
            self.folder / "pki",
            "--webhook-listen",
            f"127.0.0.1:{self.webhook_port}",
            # It shares two cores with the control plane. After a restart, both can be too busy to renew in ten seconds.
            "--leader-elect-lease-duration=60",
            "--leader-elect-renew-deadline=45",
        )
        until("the controller is ready; see controller.log", lambda: self.read("/readyz"))

    def restart_controller(self):
        outage = [time.time(), float("inf")]
        self.outages.append(outage)
        self.processes["controller"].terminate()
        self.processes["controller"].wait()
        # A controller that had a request under way keeps its lease, which would stall all stories for a minute.
        lease = make("Lease", "interlock-controller", "interlock-system")
        self.admin.patch(lease, {"spec": {"leaseDurationSeconds": 5}})
        self.prune_ledger()
        self.start_controller()
        outage[1] = time.time()
        self.is_restart_near = False

    def prune_ledger(self):
        """Drops the records of finished stories. They would stay for an hour, and slow down every later admission."""
        ledgers, finished = self.admin.send("GET", self.admin.collection("SpendLedger"))["items"], set(self.finished)
        ledger = next((item for item in ledgers if item["metadata"]["name"] == "interlock-workloads"), {})
        if "status" not in ledger:
            return
        status = {
            field: [entry for entry in entries if entry["namespace"] not in finished]
            for field, entries in ledger["status"].items()
            if field in ("grants", "increases", "leases", "operations", "workloads")
        }
        controller = self.admin.named("interlock")
        controller.user = {"Impersonate-User": "system:serviceaccount:interlock-system:interlock"}
        controller.patch(ledger, {"status": status}, "/status")

    def discard(self, items):
        """Deletes them, but not just before a restart: an unknown deleted policy holds the changes of all stories."""
        self.discarded.extend(items)
        while not self.is_restart_near:
            try:
                self.admin.delete(self.discarded.popleft())
            except IndexError:
                return
            except Refusal as refusal:
                require(refusal.code == 404, str(refusal))

    def downtime(self, since):
        return sum(max(0, min(end, time.time()) - max(start, since)) for start, end in self.outages)

    def read(self, path):
        connection = http.client.HTTPConnection("127.0.0.1", self.metrics_port, timeout=30)
        try:
            connection.request("GET", path)
            response = connection.getresponse()
            return response.read().decode() if response.status == 200 else ""
        except OSError:
            return ""
        finally:
            connection.close()

    def start_chat(self):
        messages = self.messages

        class Receiver(BaseHTTPRequestHandler):
            def do_POST(self):
                messages.append((self.path[1:], self.rfile.read(int(self.headers["Content-Length"])).decode()))
                self.send_response_only(204)
                self.end_headers()

        server = ThreadingHTTPServer(("127.0.0.1", 0), Receiver)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        return f"http://127.0.0.1:{server.server_port}"

    def inject(self, namespace, labels, patch):
        """Registers a mutating webhook that applies a JSON patch to new pods, and returns its configuration."""

        class Injector(BaseHTTPRequestHandler):
            def do_POST(self):
                review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                answer = {"uid": review.pop("request")["uid"], "allowed": True, "patchType": "JSONPatch"}
                answer["patch"] = base64.b64encode(json.dumps(patch).encode()).decode()
                self.send_response_only(200)
                self.end_headers()
                self.wfile.write(json.dumps(review | {"response": answer}).encode())

        server, context = ThreadingHTTPServer(("127.0.0.1", 0), Injector), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.folder / "pki/tls.crt", self.folder / "pki/tls.key")
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        webhook = {
            "name": "injector.example.com",
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}],
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
            "objectSelector": {"matchLabels": labels},
        }
        configuration = make("MutatingWebhookConfiguration", namespace, webhooks=[webhook])
        self.register(configuration, server.server_port, ["/"])
        return configuration

    def stop(self):
        for process in self.processes.values():
            process.kill()
            process.wait()
