"""Clients of the console and of the MCP server in their pods."""

import contextlib
import http.client
import json
import re
import select
import subprocess
import urllib.parse
from html.parser import HTMLParser

from cluster import LIMIT, SYSTEM, Failure, expect

CONSOLE_HOST = "interlock.example.com"
CONSOLE_URL = f"https://{CONSOLE_HOST}"


@contextlib.contextmanager
def forwarded(cluster, service):
    """A local port that leads to a pod of the Service."""
    port = cluster.admin.get(SYSTEM, f"service/{service}")["spec"]["ports"][0]["port"]
    command = ["kubectl", "port-forward", "--kubeconfig", cluster.admin.kubeconfig, "--address", "127.0.0.1"]
    command += ["-n", SYSTEM, f"service/{service}", f":{port}"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        try:
            line = process.stdout.readline() if select.select([process.stdout], [], [], LIMIT)[0] else ""
            found = re.match(r"Forwarding from 127\.0\.0\.1:(\d+)", line)
            if not found:
                raise Failure(f"kubectl port-forward does not reach Service {service}: {line}")
            yield int(found[1])
        finally:
            process.kill()


def _request(port, path, headers, body, status):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=LIMIT)) as connection:
        connection.request("GET" if body is None else "POST", path, body, headers)
        response = connection.getresponse()
        text = response.read().decode()
    if response.status != status:
        raise Failure(f"{path} answers {response.status}, and should answer {status}:\n{text}")
    return text


class Console:
    """A browser behind the proxy that signs a person in."""

    def __init__(self, port, user):
        self._port = port
        self._headers = {"Host": CONSOLE_HOST, "X-Forwarded-Access-Token": user.token}

    def page(self, path):
        return _request(self._port, path, self._headers, None, 200)

    def approve(self, task):
        """Follows the link on the first page, and sends the form that it leads to."""
        links = [link for link in _Page(self.page("/")).links if link.partition("?")[0].endswith(f"/{task}")]
        if not links:
            raise Failure(f"the console's first page has no link to the waiting task {task}")
        fields = _Page(self.page(links[0])).forms.get("/answer")
        if not fields:
            raise Failure(f"the console's page {links[0]} has no form to approve")
        self.send("/answer", fields | {"reason": "agreed in the console", "verb": "approve"})

    def form(self, path, action):
        return _Page(self.page(path)).forms[action]

    def send(self, action, fields, status=303):
        headers = self._headers | {"Origin": CONSOLE_URL, "Content-Type": "application/x-www-form-urlencoded"}
        _request(self._port, action, headers, urllib.parse.urlencode(fields), status)


class _Page(HTMLParser):
    def __init__(self, text):
        super().__init__()
        self.links, self.forms, self._fields = [], {}, {}
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        attributes = dict(attrs)
        if tag == "a":
            self.links.append(attributes.get("href", ""))
        elif tag == "form":
            self._fields = self.forms[attributes.get("action")] = {}
        elif tag == "input" and attributes.get("type") == "hidden":
            self._fields[attributes["name"]] = attributes["value"]


def call_tool(port, user, name, arguments):
    """The answer of an MCP tool that must succeed."""
    headers = {"Authorization": f"Bearer {user.token}", "Content-Type": "application/json"}
    message = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": name, "arguments": arguments}}
    answer = json.loads(_request(port, "/mcp", headers, json.dumps(message), 200))
    expect(f"the error of {name}, {answer},", answer["result"].get("isError", False), False)
    return json.loads(answer["result"]["content"][0]["text"])
