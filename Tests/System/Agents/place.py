"""A namespace with a Deployment, an agent with the documented roles, and a policy that matches only there."""

import contextlib
import json
import os
import subprocess

INTERLOCK = os.path.abspath(os.environ["INTERLOCK"])


class Place:
    def __init__(self, folder, namespace):
        self.folder, self.namespace = folder, namespace

    def config(self, user=None):
        return os.path.join(self.folder, f"kubeconfig-{user}" if user else "kubeconfig")

    def kubectl(self, *arguments, user=None, text=None):
        command = ["kubectl", "--kubeconfig", self.config(user), "-n", self.namespace, *arguments]
        return subprocess.run(command, input=text, text=True, check=True, stdout=subprocess.PIPE).stdout

    def token(self):
        return self.kubectl("config", "view", "--raw", "-o", "jsonpath={..user.token}", user="agent-bot-token")

    def approve(self, name, digest):
        options = ["-n", self.namespace, "-m", "checked", "--digest", digest, "--kubeconfig", self.config("alice")]
        subprocess.run([INTERLOCK, "approve", name, "--yes", *options], check=True, stdout=subprocess.DEVNULL)

    def start_pods(self):
        """The server has no node, so this says for a kubelet that the pods run."""
        status = json.dumps({"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
        for pod in self.kubectl("get", "pods", "--field-selector=status.phase=Pending", "-o", "name").split():
            # A rollback may have removed the pod since.
            with contextlib.suppress(subprocess.CalledProcessError):
                self.kubectl("patch", pod, "--subresource=status", "--type=merge", "-p", status)

    @contextlib.contextmanager
    def furnished(self):
        with open(os.path.join(os.path.dirname(__file__), "place.yaml")) as file:
            manifests = file.read().replace("NAMESPACE", self.namespace)
        try:
            self.kubectl("apply", "-f", "-", text=manifests)
            self.kubectl("wait", f"guardpolicy/{self.namespace}", "agentconfig/keeper", "--for=condition=Ready")
            self.start_pods()
            yield self
        finally:
            self.kubectl("delete", "--wait=false", "--ignore-not-found", "-f", "-", text=manifests)

    @contextlib.contextmanager
    def listening(self):
        """The address of a server over HTTP."""
        command = [INTERLOCK, "mcp", "--listen", "127.0.0.1:0", "--agent", "keeper", "--kubeconfig", self.config("bob")]
        with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as server:
            try:
                yield f"{server.stderr.readline().split()[-1]}?namespace={self.namespace}"
            finally:
                server.terminate()
