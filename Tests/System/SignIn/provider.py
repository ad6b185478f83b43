"""An OIDC provider for tests, with opaque access tokens.

It is also a token webhook that accepts access tokens with Google Cloud's scope, as a stand-in for GKE.
"""

import base64
import hashlib
import json
import secrets
import ssl
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit

Grant = dict[str, str]


def encoded(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def openssl(*arguments: str | Path, text: str = "") -> bytes:
    return subprocess.run(["openssl", *arguments], input=text.encode(), capture_output=True, check=True).stdout


class Provider(ThreadingHTTPServer):
    """Signs in whoever `user` names, without a password."""

    def __init__(self, folder: Path, groups: dict[str, list[str]]) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"https://127.0.0.1:{self.server_port}"
        self.key, self.certificate = folder / "tls.key", folder / "tls.crt"
        self.groups, self.user, self.refreshes = groups, "", 0
        self.grants: dict[str, Grant] = {}
        subject = ["-subj", "/CN=provider", "-addext", "subjectAltName=IP:127.0.0.1"]
        openssl(
            "req", "-x509", "-newkey", "rsa:2048", "-nodes", *subject, "-keyout", self.key, "-out", self.certificate
        )
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.certificate, self.key)
        self.socket = context.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def issue(self, grant: Grant) -> str:
        token = secrets.token_hex(16)
        self.grants[token] = grant
        return token

    def discovery(self) -> dict[str, Any]:
        paths = {"issuer": "", "authorization_endpoint": "/authorize", "token_endpoint": "/token", "jwks_uri": "/keys"}
        return {name: self.url + path for name, path in paths.items()}

    def keys(self) -> dict[str, Any]:
        modulus = openssl("rsa", "-in", self.key, "-noout", "-modulus").decode().partition("=")[2]
        return {"keys": [{"kty": "RSA", "alg": "RS256", "e": "AQAB", "n": encoded(bytes.fromhex(modulus))}]}

    def id_token(self, grant: Grant) -> str:
        user = grant["user"]
        claims = {"iss": self.url, "aud": grant["client_id"], "sub": user, "email": user, "email_verified": True}
        claims |= {"exp": int(time.time()) + 3600, "jti": secrets.token_hex(8)}
        if "groups" in grant["scope"].split():
            claims["groups"] = self.groups.get(user, [])
        text = ".".join(encoded(json.dumps(part).encode()) for part in [{"alg": "RS256"}, claims])
        return text + "." + encoded(openssl("dgst", "-sha256", "-sign", self.key, text=text))

    def tokens(self, form: dict[str, str]) -> dict[str, Any]:
        if form["grant_type"] == "refresh_token":
            grant = self.grants.pop(form["refresh_token"])
            self.refreshes += 1
        else:
            grant = self.grants.pop(form["code"])
            assert encoded(hashlib.sha256(form["code_verifier"].encode()).digest()) == grant["code_challenge"]
        tokens = {"access_token": self.issue(grant), "id_token": self.id_token(grant)}
        if "offline_access" in grant["scope"].split():
            tokens["refresh_token"] = self.issue(grant)
        return {"token_type": "Bearer", "expires_in": 3600, **tokens}

    def review(self, review: dict[str, Any]) -> dict[str, Any]:
        grant = self.grants.get(review["spec"]["token"])
        if not grant or "/auth/cloud-platform" not in grant["scope"]:
            return review | {"status": {"authenticated": False}}
        user = {"username": grant["user"], "groups": self.groups.get(grant["user"], [])}
        return review | {"status": {"authenticated": True, "user": user}}


class Handler(BaseHTTPRequestHandler):
    server: Provider

    def do_GET(self) -> None:
        address = urlsplit(self.path)
        if address.path != "/authorize":
            return self.answer(self.server.keys() if address.path == "/keys" else self.server.discovery())
        query = dict(parse_qsl(address.query))
        code = self.server.issue(query | {"user": self.server.user})
        self.send_response(302)
        self.send_header("Location", query["redirect_uri"] + "?" + urlencode({"code": code, "state": query["state"]}))
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if self.path == "/token":
            self.answer(self.server.tokens(dict(parse_qsl(body))))
        else:
            self.answer(self.server.review(json.loads(body)))

    def answer(self, document: dict[str, Any]) -> None:
        body = json.dumps(document).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *arguments: Any) -> None:
        pass
