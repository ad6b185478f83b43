"""record.py LIBRARY: calls a model under this instrumentation, and prints each span as a line of OTLP's JSON.

With OTEL_EXPORTER_OTLP_ENDPOINT, the library's own exporter also sends them there.
"""

import base64
import json
import os
import sys
from importlib import import_module

from google.protobuf.json_format import MessageToDict
from model import serving
from opentelemetry import trace
from opentelemetry.exporter.otlp.proto.common.trace_encoder import encode_spans
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

# Anthropic's SDK makes spans by itself, so OpenTelemetry has nothing to add to it.
INSTRUMENTORS = {
    "opentelemetry": {"opentelemetry.instrumentation.openai_v2": "OpenAIInstrumentor"},
    "openllmetry": {
        "opentelemetry.instrumentation.openai": "OpenAIInstrumentor",
        "opentelemetry.instrumentation.anthropic": "AnthropicInstrumentor",
    },
    "openinference": {
        "openinference.instrumentation.openai": "OpenAIInstrumentor",
        "openinference.instrumentation.anthropic": "AnthropicInstrumentor",
    },
}
QUESTION = [{"role": "user", "content": "Checkout is slow."}]


def call_models(address):
    openai = import_module("openai").OpenAI(base_url=f"{address}/v1", api_key="none")
    anthropic = import_module("anthropic").Anthropic(base_url=address, api_key="none")
    openai.chat.completions.create(model="small", messages=QUESTION)
    anthropic.messages.create(model="large", max_tokens=100, messages=QUESTION)
    list(anthropic.messages.create(model="large", max_tokens=100, messages=QUESTION, stream=True))
    with anthropic.messages.stream(model="large", max_tokens=100, messages=QUESTION) as stream:
        stream.get_final_message()


def request(span):
    document = MessageToDict(encode_spans([span]), use_integers_for_enums=True)
    encoded = document["resourceSpans"][0]["scopeSpans"][0]["spans"][0]
    # OTLP differs from the JSON of protobuf in these.
    for name in encoded.keys() & {"traceId", "spanId", "parentSpanId"}:
        encoded[name] = base64.b64decode(encoded[name]).hex()
    return json.dumps(document, separators=(",", ":"))


provider = TracerProvider(resource=Resource({"service.name": "agent"}))
memory = InMemorySpanExporter()
provider.add_span_processor(SimpleSpanProcessor(memory))
if os.environ.get("OTEL_EXPORTER_OTLP_ENDPOINT"):
    provider.add_span_processor(SimpleSpanProcessor(OTLPSpanExporter()))
trace.set_tracer_provider(provider)
for module, instrumentor in INSTRUMENTORS[sys.argv[1]].items():
    getattr(import_module(module), instrumentor)().instrument(tracer_provider=provider)
with serving() as model, provider.get_tracer("agent").start_as_current_span("think"):
    call_models(model)
for finished in memory.get_finished_spans():
    print(request(finished))
