"""An embedded API server with a controller, and the incident of the tripled pool on it."""

import contextlib
import os
import subprocess
import tempfile
import time

INTERLOCK = os.path.abspath(os.environ["INTERLOCK"])
EXAMPLE = os.path.join(os.path.dirname(__file__), "../../../examples/incidents/tripled-pool")


def wait(what, until, limit=60):
    """Waits until a function returns something, and returns that."""
    end = time.monotonic() + limit
    while time.monotonic() < end:
        if found := until():
            return found
        time.sleep(0.1)
    raise TimeoutError(f"waited {limit} s for {what}")


class Stage:
    def __init__(self, folder):
        self.folder = folder
        self.controller = None

    def config(self, user):
        return os.path.join(self.folder, f"kubeconfig-{user}")

    def kubectl(self, *arguments, user="admin", text=None):
        command = ["kubectl", "--kubeconfig", self.config(user), *arguments]
        return subprocess.run(command, input=text, text=True, check=True, capture_output=True).stdout

    def field(self, name, path):
        return self.kubectl("get", name, "-n", "checkout", "-o", f"jsonpath={{{path}}}")

    def approve(self, name, reason):
        wait(f"the plan of {name}", lambda: self.field(name, ".status.approvals.needed"))
        digest = self.field(name, ".status.plan.digest")
        options = ["-n", "checkout", "-m", reason, "--digest", digest, "--kubeconfig", self.config("alice")]
        result = subprocess.run([INTERLOCK, "approve", name, *options], text=True, capture_output=True)
        assert result.returncode == 0, result.stderr

    def request(self, name, nodes, objective="Bring checkout p95 back under 800 ms"):
        with open(os.path.join(EXAMPLE, "04-task-triple.yaml")) as file:
            text = file.read().replace("name: triple", f"name: {name}").replace("replicas: 6", f"replicas: {nodes}")
        text = text.replace("Bring checkout p95 back under 800 ms", objective)
        self.kubectl("create", "-f", "-", user="agent-bot", text=text)

    def state(self, task):
        return self.field(f"agenttask/{task}", ".status.phase")


@contextlib.contextmanager
def stage(*options):
    """:param options: of the controller"""
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:

        def run(*arguments):
            log = open(os.path.join(folder, f"{arguments[0]}.log"), "w")
            process = subprocess.Popen([INTERLOCK, *arguments], stdout=log, stderr=log)
            stack.callback(lambda: (process.terminate(), process.wait(30)))
            return process.pid

        run("dev-cluster", "--data-dir", folder, "--port", "0")
        made = Stage(folder)
        wait("the API server", lambda: os.path.exists(made.config("controller")))
        settings = ["--admission-grace", "1", "--listen", "127.0.0.1:0", *options]
        made.controller = run("controller", "--kubeconfig", made.config("controller"), *settings)
        # Who asked for something is proven only while the admission policies are in force.
        record = ["get", "configmaps", "-A", "-l", "interlock.dev/admission-record", "-o", "name"]
        wait("admission policies", lambda: made.kubectl(*record))
        for name in ["01-place", "02-policy", "03-pool"]:
            made.kubectl("apply", "-f", os.path.join(EXAMPLE, f"{name}.yaml"))
            # Otherwise the pool's first plan may be without the policy, and get another digest a moment later.
            if name == "02-policy":
                made.kubectl("wait", "guardpolicies", "--all", "--for=condition=Ready", "--timeout=60s")
        made.approve("gpunodepool/h100-checkout", "capacity plan Q4")
        wait("the pool", lambda: made.field("gpunodepool/h100-checkout", ".status.admitted.floor"))
        yield made
