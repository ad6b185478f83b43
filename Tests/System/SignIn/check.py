"""Runs examples/console: a browser, oauth2-proxy, the console and a real API server. Scripts/suites/sign-in runs it."""

import html
import json
import os
import re
import secrets
import socket
import ssl
import subprocess
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from urllib import request
from urllib.error import HTTPError
from urllib.parse import urlencode

from provider import Provider

INTERLOCK = os.environ["INTERLOCK"]
CLIENT, APPROVERS, NAMESPACE = "interlock", "platform-approvers", "checkout-prod"
ALICE, BOB, CAROL = (f"{name}@example.com" for name in ["alice", "bob", "carol"])
POOL = ["gpunodepool/h100-inference", "-n", NAMESPACE]
PAGE = f"/gpunodepool/{NAMESPACE}/h100-inference"


def run(*command: str | Path) -> str:
    result = subprocess.run(command, capture_output=True, text=True)
    assert result.returncode == 0, f"{command}: {result.stderr}"
    return result.stdout


def wait(subject: str, is_ready: Callable[[], object]) -> None:
    deadline = time.monotonic() + 180
    while not is_ready():
        assert time.monotonic() < deadline, f"timed out waiting for {subject}"
        time.sleep(0.5)


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def is_listening(port: int) -> bool:
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


class Stage:
    def __init__(self, stack: ExitStack) -> None:
        self.stack = stack
        self.folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.cluster = self.folder / "cluster"
        self.provider = Provider(self.folder, {ALICE: [APPROVERS], BOB: [APPROVERS]})

    def start(self, *command: str | Path, **environment: str) -> Path:
        log = self.folder / f"{secrets.token_hex(4)}.log"
        with log.open("w") as file:
            process = subprocess.Popen(command, stdout=file, stderr=file, env=os.environ | environment)
        self.stack.enter_context(process)
        self.stack.callback(process.terminate)
        return log

    def start_cluster(self) -> None:
        url, authority, webhook = self.provider.url, str(self.provider.certificate), self.folder / "webhook.json"
        server = {"name": "a", "cluster": {"server": url + "/review", "certificate-authority": authority}}
        context = {"name": "a", "context": {"cluster": "a"}}
        webhook.write_text(json.dumps({"clusters": [server], "contexts": [context], "current-context": "a"}))
        flags = [f"--oidc-issuer-url={url}", f"--oidc-ca-file={authority}", f"--oidc-client-id={CLIENT}"]
        flags += ["--oidc-username-claim=email", "--oidc-groups-claim=groups"]
        flags += [f"--authentication-token-webhook-config-file={webhook}", "--feature-gates=WatchList=false"]
        self.stack.callback(run, "Scripts/kubernetes/down", self.cluster)
        run("Scripts/kubernetes/up", self.cluster, *flags)
        os.environ["KUBECONFIG"] = str(self.cluster / "kubeconfig")

    def install(self) -> None:
        """Leaves a pool that waits for two approvers, who have only the documented roles."""
        run(INTERLOCK, "install", "--apply", "--without-mutation")
        run("kubectl", "apply", "-k", "examples/console", "--warnings-as-errors")
        account = ["--kubeconfig", str(self.cluster / "kubeconfig-interlock")]
        log = self.start(INTERLOCK, "controller", *account, "--listen", "127.0.0.1:0", "--admission-grace", "1")
        wait("the controller", lambda: "approvals count" in log.read_text())
        for name in ["01-namespaces", "02-prices", "03-policies"]:
            run("kubectl", "apply", "-f", f"examples/story/{name}.yaml")
        for kind, role in [("rolebinding", "interlock-approver"), ("clusterrolebinding", "interlock-reader")]:
            run("kubectl", "create", kind, "approvers", "--clusterrole", role, "--group", APPROVERS, "-n", NAMESPACE)
        pool = self.folder / "pool.yaml"
        annotate = ["kubectl", "annotate", "--local", "-o", "yaml", "interlock.dev/changed-by=admin"]
        annotate += ["interlock.dev/changed-by-groups=system:masters\nsystem:authenticated"]
        annotate += ["interlock.dev/changed-generation=1"]
        pool.write_text(run(*annotate, "-f", "examples/story/06-pool-h100-inference.yaml"))
        run("kubectl", "create", "-f", pool)
        run("kubectl", "wait", *POOL, "--for=jsonpath={.status.plan.digest}", "--timeout=180s")

    def serve(self, configuration: str, *flags: str, client: str = CLIENT) -> str:
        """Starts a console, and a proxy with the Deployment's arguments. Only addresses and certificates differ."""
        console, proxy, provider = free_port(), free_port(), self.provider
        origin = f"https://127.0.0.1:{proxy}"
        self.start(INTERLOCK, "console", "--listen", f"127.0.0.1:{console}", "--url", origin)
        deployed = run(
            "kubectl", "get", "deploy/interlock-sign-in", "-n", "interlock-system", "-o", "jsonpath={..args}"
        )
        arguments = json.loads(deployed.replace("interlock-console:8080", f"127.0.0.1:{console}"))
        arguments += [f"--config=examples/console/{configuration}", f"--redirect-url={origin}/oauth2/callback"]
        arguments += [f"--oidc-issuer-url={provider.url}", f"--provider-ca-file={provider.certificate}"]
        arguments += ["--http-address=127.0.0.1:0", f"--https-address=127.0.0.1:{proxy}"]
        arguments += [f"--tls-cert-file={provider.certificate}", f"--tls-key-file={provider.key}", *flags]
        secret = {"CLIENT_ID": client, "CLIENT_SECRET": "test", "COOKIE_SECRET": secrets.token_hex(16)}
        self.start("oauth2-proxy", *arguments, **{f"OAUTH2_PROXY_{name}": value for name, value in secret.items()})
        wait("the console and its proxy", lambda: is_listening(console) and is_listening(proxy))
        return origin


class Browser:
    def __init__(self, provider: Provider, origin: str, user: str) -> None:
        self.provider, self.origin, self.user = provider, origin, user
        tls = request.HTTPSHandler(context=ssl.create_default_context(cafile=provider.certificate))
        self.opener = request.build_opener(request.ProxyHandler({}), tls, request.HTTPCookieProcessor())

    def expect(self, status: int, path: str = PAGE, form: dict[str, str] | None = None) -> str:
        self.provider.user = self.user
        body = urlencode(form).encode() if form else None
        try:
            response = self.opener.open(request.Request(self.origin + path, body, {"Origin": self.origin}), timeout=120)
        except HTTPError as error:
            response = error
        text = response.read().decode()
        assert response.status == status, f"{path} as {self.user}: {response.status} {re.sub('<.*?>', ' ', text)}"
        return text

    def approval(self) -> dict[str, str]:
        fields = re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', self.expect(200))
        return {name: html.unescape(value) for name, value in fields} | {"verb": "approve", "reason": "Agreed"}


def check(stage: Stage) -> None:
    provider = stage.provider
    oidc = stage.serve("oidc.cfg")
    Browser(provider, oidc, CAROL).expect(403)
    Browser(provider, oidc, "someone@example.org").expect(403, "/livez")
    print("✔ Kubernetes refuses a user without a role, and the proxy a user of another domain")

    form = Browser(provider, oidc, ALICE).approval()
    bob = Browser(provider, oidc, BOB)
    bob.expect(200)
    bob.expect(403, "/answer", form)
    print("✔ a form is valid only for the user who loaded it")

    wrong = stage.serve("oidc.cfg", "--pass-access-token", "--pass-authorization-header=false")
    assert "refused the token in X-Forwarded-Access-Token" in Browser(provider, wrong, ALICE).expect(401)
    print("✔ the page names the token that the API server refused")

    Browser(provider, stage.serve("oidc.cfg", "--pass-access-token"), ALICE).expect(200)
    Browser(provider, stage.serve("gke.cfg", "--pass-authorization-header", client="other"), ALICE).expect(200)
    print("✔ of two forwarded tokens, the console uses the one that the API server accepts")

    alice = Browser(provider, stage.serve("oidc.cfg", "--cookie-refresh=2s"), ALICE)
    form = alice.approval()
    wait("a refresh", lambda: alice.expect(200, "/livez") and provider.refreshes)
    assert form["reason"] in alice.expect(403, "/answer", form)
    alice.expect(200)
    print("✔ the session survives a refresh of the token, and a form from before it keeps its reason")

    alice = Browser(provider, oidc, ALICE)
    alice.expect(200, "/answer", alice.approval())
    print("✔ oidc.cfg: a user approves with an ID token")

    bob = Browser(provider, stage.serve("gke.cfg", client="other"), BOB)
    bob.expect(200, "/answer", bob.approval())
    print("✔ gke.cfg: a user approves with an opaque access token")

    run("kubectl", "wait", *POOL, "--for=jsonpath={.status.admitted}", "--timeout=180s")
    status = run("kubectl", "get", *POOL, "-o", "jsonpath={.status}")
    assert ALICE in status and BOB in status, status
    print("✔ the pool is admitted, with both users as its approvers")


def main() -> None:
    with ExitStack() as stack:
        stage = Stage(stack)
        stage.start_cluster()
        stage.install()
        check(stage)


main()
