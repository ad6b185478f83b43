"""An agent asks over MCP, and a model proposes changes. check.py runs this, too."""

import http.client
import json
import os
import subprocess
import sys
import urllib.parse

from model import scripted
from stage import EXAMPLE, INTERLOCK, stage, wait
from steps import finish, step


def as_agent(place):
    options = ["--kubeconfig", place.config("agent-bot"), "--agent", "slo-keeper", "-n", "checkout"]
    environment = os.environ | {"PATH": os.path.dirname(INTERLOCK) + ":" + os.environ["PATH"]}
    example = os.path.join(EXAMPLE, "../../mcp/agent.py")
    with step("an agent is denied, asks for what fits, waits for a person and goes on"):
        command = [sys.executable, "-B", example, "h100-checkout", "12", *options]
        agent = subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment)

        def name():
            waiting = place.kubectl("get", "agenttasks", "-n", "checkout", "-o", "name").split()
            own = (n for n in waiting if "slo-keeper-" in n)
            return next((n for n in own if place.state(n.split("/")[1]) == "AwaitingApproval"), None)

        place.approve("agenttask/" + wait("the agent's task", name).split("/")[1], "INC-4213")
        output = agent.communicate(timeout=60)[0]
        assert output.strip().endswith("nodes: Succeeded"), output
    with step("clients of earlier revisions work, and calls are answered after the end of the input"):
        pools = {"jsonrpc": "2.0", "id": 2, "method": "tools/call", "params": {"name": "list_pools"}}
        messages = [
            {"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": {"protocolVersion": "2025-03-26"}},
            {"jsonrpc": "2.0", "method": "notifications/initialized"},
            [pools, {"jsonrpc": "2.0", "id": 3, "method": "tools/call", "params": {"name": "list_budgets"}}],
        ]
        lines = "".join(json.dumps(message) + "\n" for message in messages)
        ended = subprocess.run([INTERLOCK, "mcp", *options], input=lines, capture_output=True, text=True, check=True)
        first, batch = sorted(map(json.loads, ended.stdout.splitlines()), key=lambda answer: isinstance(answer, list))
        assert first["result"]["protocolVersion"] == "2025-03-26"
        assert batch[0]["result"]["structuredContent"]["pools"][0]["name"] == "h100-checkout"
        assert batch[1]["result"]["structuredContent"]["budgets"][0]["maxHourly"].startswith("700")
    with step("over HTTP, a token that the API server does not know gets 401"):
        command = [INTERLOCK, "mcp", "--listen", "127.0.0.1:0", *options]
        with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as server:
            try:
                address = urllib.parse.urlsplit(server.stderr.readline().split()[-1])
                connection = http.client.HTTPConnection(address.netloc)
                connection.request("POST", address.path, json.dumps(messages[0]), {"Authorization": "Bearer expired"})
                answer = connection.getresponse()
                assert (answer.status, answer.getheader("WWW-Authenticate")) == (401, 'Bearer error="invalid_token"')
            finally:
                server.terminate()


def scale(nodes):
    change = {"target": {"kind": "GPUNodePool", "name": "h100-checkout"}, "spec": {"replicas": nodes}}
    return {"changes": [change], "reason": "more"}


def with_model(place):
    goal = """{apiVersion: interlock.dev/v1alpha1, kind: AgentTask, metadata: {name: faster, namespace: checkout},
        spec: {agent: slo-keeper, objective: p95 under 800 ms, justification: Customers wait}}"""
    with step("a person names an objective, a model finds changes that can pass, and a repeated Job does nothing"):
        place.kubectl("create", "-f", "-", text=goal)
        with scripted(scale(400), scale(3)) as model:
            command = [INTERLOCK, "propose", "--task", "faster", "-n", "checkout"]
            command += ["--kubeconfig", place.config("agent-bot")]
            for _ in range(2):
                subprocess.run([*command, "--model-url", model, "--model", "m"], check=True, capture_output=True)
        wait("the task with the objective", lambda: place.state("faster") == "Succeeded")
        assert place.field("gpunodepool/h100-checkout", ".status.admitted.replicas") == "3"


def run():
    # Each on a new cluster, because the pool may only double within an hour.
    with stage() as place:
        as_agent(place)
    with stage() as place:
        with_model(place)


if __name__ == "__main__":
    run()
    finish()
