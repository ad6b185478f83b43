"""Starts dev-cluster and the controller, and waits until the controller has nothing left to do."""

import base64
import http.client
import json
import re
import ssl
import subprocess
import time
import urllib.parse
import urllib.request

LIMIT = 60
GROUP = "/apis/interlock.dev/v1alpha1"
KINDS = ("agenttasks", "gpunodepools", "agentconfigs", "guardpolicies", "pricebooks")


class Cluster:
    def __init__(self, program, folder, server_options=(), controller_options=()):
        self._program, self.folder = program, folder
        self._server_options, self._controller_options = server_options, controller_options
        self._processes = []

    def start(self):
        """Returns when the controller accepts approvals."""
        self._run("dev-cluster", "--data-dir", self.folder, *self._server_options)
        kubeconfig = f"{self.folder}/kubeconfig"
        _wait_until(lambda: Server(kubeconfig).get("/readyz"), "the API server is")
        self._run(
            "controller", "--kubeconfig", f"{kubeconfig}-controller", "--admission-grace", "1",
            *self._controller_options)
        address = "http://127.0.0.1:8080/readyz"
        _wait_until(lambda: urllib.request.urlopen(address, timeout=5), "the controller is")

    def stop(self):
        """Stops the controller first, so that it can release its leader-election lease."""
        for process in reversed(self._processes):
            process.terminate()
            process.wait()

    def _run(self, name, *arguments):
        with open(f"{self.folder}-{name}.log", "ab") as log:
            self._processes.append(
                subprocess.Popen([self._program, name, *arguments], stdin=subprocess.DEVNULL, stdout=log, stderr=log))


def _wait_until(is_so, what):
    end = time.monotonic() + LIMIT
    while True:
        try:
            return is_so()
        except (OSError, http.client.HTTPException, ValueError) as error:
            if time.monotonic() > end:
                raise TimeoutError(f"{what} not ready after {LIMIT} s: {error}") from error
            time.sleep(0.02)


class Server:
    """The API server of a kubeconfig that dev-cluster wrote."""

    # Seconds without a change after which the controller has finished.
    QUIET = 0.4
    # Seconds after which the test continues in any case.
    PATIENCE = 15

    def __init__(self, kubeconfig):
        with open(kubeconfig, encoding="utf-8") as file:
            found = dict(re.findall(r"^ *(server|token|certificate-authority-data): (\S+)$", file.read(), re.M))
        if len(found) < 3:
            raise ValueError(f"{kubeconfig} is not a kubeconfig of dev-cluster")
        self._headers = {"Authorization": f"Bearer {found['token']}"}
        address = urllib.parse.urlsplit(found["server"]).netloc
        authority = base64.b64decode(found["certificate-authority-data"]).decode()
        trust = ssl.create_default_context(cadata=authority)
        # Python 3.13 requires an extension that the certificate of dev-cluster does not have.
        trust.verify_flags &= ~ssl.VERIFY_X509_STRICT
        self._connection = http.client.HTTPSConnection(address, context=trust, timeout=LIMIT)
        self._settled = None

    def get(self, path):
        try:
            self._connection.request("GET", path, headers=self._headers)
            response = self._connection.getresponse()
            body = response.read()
        except (OSError, http.client.HTTPException):
            self._connection.close()
            raise
        if response.status != 200:
            raise ValueError(f"{path}: {response.status}")
        return body

    def objects(self):
        """All objects that the controller reconciles."""
        return [item for kind in KINDS for item in json.loads(self.get(f"{GROUP}/{kind}"))["items"]]

    def settle(self):
        """Waits until the controller has seen every object and writes no more. Returns whether it had to wait.

        It does not wait twice for the same, because a page may have stopped the controller.
        """
        end, since, before, waited = time.monotonic() + self.PATIENCE, time.monotonic(), None, False
        while True:
            objects, now = self.objects(), time.monotonic()
            state = {item["metadata"]["uid"]: item["metadata"]["resourceVersion"] for item in objects}
            if state == self._settled:
                return waited
            if state != before:
                before, since = state, now
            if now > end or (now - since >= self.QUIET and all(map(is_observed, objects))):
                self._settled = state
            waited = True
            time.sleep(0.05)


def is_observed(item):
    return item.get("status", {}).get("observedGeneration") == item["metadata"]["generation"]
