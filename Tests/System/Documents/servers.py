"""Other people's servers at localhost: the file servers/PORT/PATH is the answer to a request for PATH."""

import functools
import os
import threading
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer


class Answers(SimpleHTTPRequestHandler):
    def log_message(self, *arguments):
        """No log: the output of this process is the result of the page."""


def serve_others(folder):
    for port in os.listdir(folder):
        answers = functools.partial(Answers, directory=f"{folder}/{port}")
        server = ThreadingHTTPServer(("127.0.0.1", int(port)), answers)
        threading.Thread(target=server.serve_forever, daemon=True).start()


class Chat(Answers):
    """An incoming webhook. The stand-in `phone` reads its messages."""

    def do_POST(self):
        with open("/tmp/chat.jsonl", "ab") as messages:
            messages.write(self.rfile.read(int(self.headers["Content-Length"])).strip() + b"\n")
        self.send_response(200)
        self.end_headers()


def serve_chat():
    """Returns the URL of the webhook."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), Chat)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}/"
