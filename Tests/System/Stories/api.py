"""A small client for the API server of the stories."""

import contextlib
import http.client
import json
import socket
import ssl
import subprocess
import threading
import time
import traceback
from datetime import UTC, datetime

VERSIONS = {
    "apps/v1": "Deployment StatefulSet DaemonSet",
    "batch/v1": "Job CronJob",
    "networking.k8s.io/v1": "Ingress NetworkPolicy",
    "policy/v1": "PodDisruptionBudget",
    "autoscaling/v2": "HorizontalPodAutoscaler",
    "rbac.authorization.k8s.io/v1": "Role RoleBinding ClusterRole ClusterRoleBinding",
    "admissionregistration.k8s.io/v1": "ValidatingWebhookConfiguration MutatingWebhookConfiguration",
    "coordination.k8s.io/v1": "Lease",
    "apiextensions.k8s.io/v1": "CustomResourceDefinition",
    "interlock.dev/v1alpha1": "AgentTask AgentConfig GuardPolicy GPUNodePool PriceBook SpendLedger VerdictRecord",
    "kueue.x-k8s.io/v1beta2": "Workload LocalQueue ClusterQueue ResourceFlavor",
    "gateway.networking.k8s.io/v1": "HTTPRoute GRPCRoute",
    "gateway.networking.k8s.io/v1beta1": "ReferenceGrant",
    "kubeflow.org/v1": "PyTorchJob",
    "ray.io/v1": "RayCluster RayJob",
    "karpenter.sh/v1": "NodePool NodeClaim",
    "karpenter.kwok.sh/v1alpha1": "KWOKNodeClass",
}
PLURALS = {
    "Endpoints": "endpoints",
    "GuardPolicy": "guardpolicies",
    "Ingress": "ingresses",
    "KWOKNodeClass": "kwoknodeclasses",
    "NetworkPolicy": "networkpolicies",
}
# What went wrong in the background. It fails the run.
crashes = []


class Failure(Exception):
    """An expectation of a story is not met."""


class Refusal(Failure):
    def __init__(self, code, message):
        super().__init__(f"{code}: {message}")
        self.code = code


def require(condition, message):
    if not condition:
        raise Failure(message)


def until(what, condition, seconds=120, every=0.5):
    end = time.time() + seconds
    while not (result := condition()):
        require(time.time() < end, f"expected within {seconds:.0f} s: {what}")
        time.sleep(every)
    return result


def version_of(kind):
    return next((version for version, kinds in VERSIONS.items() if kind in kinds.split()), "v1")


def make(kind, name, namespace="", metadata=None, **content):
    place = {"namespace": namespace} if namespace else {}
    metadata = {"name": name, **place, **(metadata or {})}
    return {"apiVersion": version_of(kind), "kind": kind, "metadata": metadata, **content}


def seconds(text):
    return datetime.fromisoformat(text).timestamp()


def timestamp():
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def condition(name, is_true=True):
    return {"type": name, "status": str(is_true), "reason": name, "message": "", "lastTransitionTime": timestamp()}


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def run(*command, text="", check=True):
    result = subprocess.run(list(map(str, command)), input=text, capture_output=True, text=True, timeout=300)
    require(not check or result.returncode == 0, f"{command[1:4]} failed: {result.stdout}{result.stderr}")
    return result.stdout if check else result.stdout + result.stderr


def documents(path="-", *annotations, text=""):
    """The objects of YAML files."""
    rest = run("kubectl", "annotate", "--local", "-f", path, "-o", "json", "unused-", *annotations, text=text)
    found = []
    while rest := rest.lstrip():
        document, length = json.JSONDecoder().raw_decode(rest)
        found += document.get("items", [document])
        rest = rest[length:]
    return found


def repeat(step, every=0.5):
    """Runs a simulated controller."""

    def loop():
        while True:
            try:
                step()
            except (Refusal, OSError, http.client.HTTPException) as error:
                if getattr(error, "code", 0) in (400, 422):
                    crashes.append(f"{step.__qualname__}: {error}")
            except Exception:
                crashes.append(traceback.format_exc())
                return
            time.sleep(every)

    threading.Thread(target=loop, daemon=True).start()


class Client:
    """An administrator with a field manager, or an agent."""

    connections = threading.local()

    def __init__(self, folder, manager, agent=None):
        self.folder, self.manager, self.agent = folder, manager, agent
        self.user = {"Impersonate-User": agent, "Impersonate-Group": "ai-agents"} if agent else {}
        self.port = int((folder / "ports").read_text().split()[2])

    def named(self, manager):
        return Client(self.folder, manager, self.agent)

    def connect(self):
        context = ssl.create_default_context(cafile=self.folder / "pki/ca.crt")
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        context.load_cert_chain(self.folder / "pki/admin.crt", self.folder / "pki/admin.key")
        return http.client.HTTPSConnection("127.0.0.1", self.port, context=context)

    @staticmethod
    def collection(kind, namespace=""):
        root = "/api/v1" if version_of(kind) == "v1" else f"/apis/{version_of(kind)}"
        return f"{root}{f'/namespaces/{namespace}' if namespace else ''}/{PLURALS.get(kind, kind.lower() + 's')}"

    def path(self, item):
        return f"{self.collection(item['kind'], item['metadata'].get('namespace'))}/{item['metadata']['name']}"

    def send(self, method, path, body=None, media="json"):
        # The server closes idle connections.
        if time.time() - getattr(self.connections, "used", 0) > 30:
            self.connections.open = self.connect()
        headers = {"Content-Type": f"application/{media}", "User-Agent": self.manager, **self.user}
        self.connections.open.request(method, path, body and json.dumps(body), headers)
        response = self.connections.open.getresponse()
        text = response.read().decode()
        self.connections.used = time.time()
        if response.status >= 300:
            raise Refusal(response.status, json.loads(text)["message"] if text.startswith("{") else text)
        return json.loads(text)

    def get(self, item):
        return self.send("GET", self.path(item))

    def create(self, item):
        return self.send("POST", self.collection(item["kind"], item["metadata"].get("namespace")), item)

    def apply(self, item):
        return self.send("PATCH", f"{self.path(item)}?force=true&fieldManager={self.manager}", item, "apply-patch+yaml")

    def patch(self, item, patch, part="", media="merge-patch+json"):
        return self.send("PATCH", self.path(item) + part, patch, media)

    def delete(self, item, **options):
        return self.send("DELETE", self.path(item), {"propagationPolicy": "Background", **options})


class Watch:
    """The present objects of one kind."""

    def __init__(self, client, kind, listener=lambda item, is_gone: None):
        self.client, self.kind, self.listener = client, kind, listener
        self.objects, self.version = {}, "0"
        repeat(self.follow)

    def all(self, namespace=None):
        found = list(self.objects.values())
        return [item for item in found if namespace in (None, item["metadata"].get("namespace"))]

    def follow(self):
        with contextlib.closing(self.client.connect()) as connection:
            query = f"watch=true&timeoutSeconds=86400&resourceVersion={self.version}"
            connection.request("GET", f"{self.client.collection(self.kind)}?{query}")
            response = connection.getresponse()
            # The cache of a new kind answers 429 at first.
            if response.status != 200:
                raise Refusal(response.status, response.read().decode())
            for event in map(json.loads, response):
                item = event["object"]
                self.version = item["metadata"]["resourceVersion"]
                self.objects[item["metadata"]["uid"]] = item
                if event["type"] == "DELETED":
                    del self.objects[item["metadata"]["uid"]]
                self.listener(item, event["type"] == "DELETED")
