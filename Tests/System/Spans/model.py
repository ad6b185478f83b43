"""A model server with the APIs of OpenAI and Anthropic. Every answer uses the same tokens, and names a dated model."""

import itertools
import json
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

FRESH, READ, WRITTEN, OUTPUT = 100_000, 200_000, 100_000, 10_000
numbers = itertools.count(1)


def completion(model):
    """OpenAI counts the cache as part of the prompt, and does not charge for writing to it."""
    usage = {"prompt_tokens": FRESH + READ, "completion_tokens": OUTPUT, "total_tokens": FRESH + READ + OUTPUT}
    return {
        "id": f"chatcmpl-{next(numbers)}",
        "object": "chat.completion",
        "created": 1,
        "model": f"{model}-2026-08-01",
        "choices": [{"index": 0, "finish_reason": "stop", "message": {"role": "assistant", "content": "Add a node."}}],
        "usage": usage | {"prompt_tokens_details": {"cached_tokens": READ}},
    }


def message(model):
    """Anthropic counts the cache beside the input."""
    cache = {"cache_read_input_tokens": READ, "cache_creation_input_tokens": WRITTEN}
    return {
        "id": f"msg_{next(numbers)}",
        "type": "message",
        "role": "assistant",
        "model": f"{model}-20260801",
        "content": [{"type": "text", "text": "Add a node."}],
        "stop_reason": "end_turn",
        "usage": {"input_tokens": FRESH, "output_tokens": OUTPUT} | cache,
    }


def events(whole):
    start = whole | {"content": [], "stop_reason": None, "usage": whole["usage"] | {"output_tokens": 1}}
    parts = [
        {"type": "message_start", "message": start},
        {"type": "content_block_start", "index": 0, "content_block": {"type": "text", "text": ""}},
        {"type": "content_block_delta", "index": 0, "delta": {"type": "text_delta", "text": "Add a node."}},
        {"type": "content_block_stop", "index": 0},
        {"type": "message_delta", "delta": {"stop_reason": "end_turn"}, "usage": {"output_tokens": OUTPUT}},
        {"type": "message_stop"},
    ]
    return "".join(f"event: {part['type']}\ndata: {json.dumps(part)}\n\n" for part in parts)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        answer = (message if self.path.endswith("/messages") else completion)(request["model"])
        body = (events if request.get("stream") else json.dumps)(answer).encode()
        self.send_response(200)
        self.send_header("Content-Type", "text/event-stream" if request.get("stream") else "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


@contextmanager
def serving():
    server = HTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield f"http://127.0.0.1:{server.server_port}"
    finally:
        server.shutdown()
