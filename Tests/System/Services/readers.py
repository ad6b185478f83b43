"""Traces, chat messages and comments, as the libraries of their receivers read them."""

import html.parser
import json
import os
import pathlib
import re
import subprocess

import cmarkgfm
import jsonschema
from cmarkgfm.cmark import Options
from opentelemetry.proto.collector.trace.v1 import trace_service_pb2 as otlp
from slack_sdk.models.blocks import Block
from stage import AGENT, API, INTERLOCK, POOL, PRICES, wait

LOUD = "<!channel> @all #1 [a](https://evil.example) www.evil.example <img src=x> `` | :x:"
LOUD += " {{DATE(2026-01-01)}}\n```\n/merge"


def traces_in_protobuf_with_partial_success(stage):
    received = []

    def collector(request, body):
        received.append((request.path, request.headers["X-Key"], otlp.ExportTraceServiceRequest.FromString(body)))
        partial = otlp.ExportTracePartialSuccess(rejected_spans=2, error_message="too old for the-key")
        return 200, otlp.ExportTraceServiceResponse(partial_success=partial).SerializeToString()

    stage.controller(
        OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=stage.serve(collector) + "/in",
        OTEL_EXPORTER_OTLP_PROTOCOL="http/protobuf",
        OTEL_EXPORTER_OTLP_TRACES_HEADERS="X-Key=the-key",
        OTEL_SERVICE_NAME="gate",
    )
    stage.task("traced")
    wait("the warning", lambda: re.search(r"rejected spans.*too old", stage.log()))
    ((path, key, request),) = received
    resource = request.resource_spans[0]
    assert (path, key, resource.resource.attributes[0].value.string_value) == ("/in", "the-key", "gate")
    spans = resource.scope_spans[0].spans
    assert (
        spans[0].name == "task traced" and len(spans[0].trace_id) == 16 and spans[1].parent_span_id == spans[0].span_id
    )
    stage.keeps_secret("the-key")


def validate(name, message):
    if name == "Slack":
        for block in Block.parse_all(message["blocks"]):
            block.validate_json()
    elif schema := os.environ.get("ADAPTIVE_CARD_SCHEMA"):
        jsonschema.validate(message["attachments"][0]["content"], json.loads(pathlib.Path(schema).read_text()))
    else:
        print("skipped: the card's schema, which ADAPTIVE_CARD_SCHEMA names")


def chats(stage):
    received = {"Slack": [], "Teams": []}
    url = stage.serve(lambda request, body: (received[request.path[1:]].append(body.decode()), (202, b""))[1])
    stage.controller("--console-url", "https://console.example")

    def expect(*parts):
        for name, bodies in received.items():
            body = wait(
                f"{parts[0]} in {name}",
                lambda b=bodies: next((body for body in b if parts[0] in body), None),
                seconds=20,
            )
            assert not [part for part in parts if part not in body], body
            validate(name, json.loads(body))
            if os.environ.get("SHOW_MESSAGES"):
                print(body)

    for name in received:
        stage.apply("GuardPolicy", name.lower(), {"escalateTo": {"webhook": {"url": f"{url}/{name}", "format": name}}})
    rollout = {"steps": [{"setWeight": 25}, {"pause": {}}]}
    stage.apply("AgentConfig", "helper", {**AGENT, "rollout": rollout})
    wait("the first revision", lambda: stage.status("AgentConfig", "helper").get("rollout"))
    stage.apply("AgentConfig", "helper", {**AGENT, "rollout": rollout, "model": "larger"})
    expect("A rollout is waiting for promotion", "25% of new sessions", "https://console.example/agentconfig/ml/helper")

    rule = {"name": "large", "when": "cost.hourlyDelta > 2.0", "quorum": 2, "from": {"groups": ["platform-approvers"]}}
    stage.apply("GuardPolicy", "guard", {"approvals": [rule], "budget": {"currency": "USD", "maxHourly": "100"}})
    wait("the policy", lambda: stage.status("GuardPolicy", "guard"))
    stage.task("more", replicas=6, justification=LOUD)
    digest = wait("the plan", lambda: stage.status("AgentTask", "more").get("plan"))["digest"]
    expect(
        "Pending approval", "6 nodes", "+4.80 USD per hour", f"https://console.example/agenttask/ml/more?plan={digest}"
    )


class Rendered(html.parser.HTMLParser):
    """The tags of a page, and its text outside of code, where GitHub looks for mentions, references and emoji."""

    def __init__(self, markdown):
        super().__init__()
        self.tags, self.prose, self.depth = set(), "", 0
        self.feed(cmarkgfm.github_flavored_markdown_to_html(markdown, options=Options.CMARK_OPT_UNSAFE))

    def handle_starttag(self, tag, _):
        self.tags.add(tag)
        self.depth += tag == "code"

    def handle_endtag(self, tag):
        self.depth -= tag == "code"

    def handle_data(self, data):
        self.prose += "" if self.depth else data


def comment(stage):
    def files(name, *objects):
        documents = [
            {"apiVersion": API, "kind": kind, "metadata": {"name": own}, "spec": spec} for kind, own, spec in objects
        ]
        return stage.file(name, "\n---\n".join(map(json.dumps, documents)))

    rule = {"name": "loud", "when": "true", "message": LOUD.replace("\n", " "), "from": {"groups": ["@all"]}}
    rules = files("rules.yaml", ("PriceBook", "prices", PRICES), ("GuardPolicy", "guard", {"approvals": [rule]}))
    base = files("base.yaml", ("AgentConfig", "ops", AGENT), ("GPUNodePool", "gone", POOL))
    for count, limit in ((3, "0"), (400, "65000"), (400, "2000")):
        pools = [
            ("GPUNodePool", f"pool-{index}", {**POOL, "replicas": 1, "region": "eu-west-1"}) for index in range(count)
        ]
        head = files(
            "@all `|#1.yaml",
            ("AgentConfig", "ops", {**AGENT, "model": "@all|[a](b)", "prompt": {"text": LOUD}}),
            *pools,
        )
        result = subprocess.run(
            [INTERLOCK, "check", head, "--base", base, "--policy", rules, "-o", "markdown", "--comment-size", limit],
            capture_output=True,
            check=False,
        )
        assert result.returncode == 2, result
        page = Rendered(result.stdout.decode())
        own = {"h3", "h4", "p", "strong", "ul", "li", "code", "pre", "blockquote", "details", "summary"}
        assert page.tags <= own | {"table", "thead", "tbody", "tr", "th", "td"}, page.tags
        assert not re.search(r"[@#`|]|evil|:x:|/merge", page.prose), page.prose
        assert ("comment is truncated" in page.prose) == (count == 400) and len(result.stdout) <= (int(limit) or 10**9)
