"""An OIDC issuer for CI jobs: ci_issuer.py URL DIRECTORY, with cert.pem, key.pem and the RSA key issuer.key in DIRECTORY.

It serves discovery and keys over HTTPS. Port 8081 issues tokens as a runner of GitHub Actions does, with the query's parameters as claims.
"""

import base64
import json
import socket
import ssl
import subprocess
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

ISSUER, DIRECTORY = sys.argv[1:]
KEY = f"{DIRECTORY}/issuer.key"


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def public_key() -> dict[str, str]:
    modulus = subprocess.check_output(["openssl", "rsa", "-in", KEY, "-noout", "-modulus"], text=True).split("=")[1]
    return {"kty": "RSA", "kid": "one", "use": "sig", "e": "AQAB", "n": encode(bytes.fromhex(modulus))}


def token(query: dict[str, str]) -> str:
    claims = {"iss": ISSUER, "aud": query.pop("audience"), "exp": int(time.time()) + 300, **query}
    signed = ".".join(encode(json.dumps(part).encode()) for part in ({"alg": "RS256", "typ": "JWT", "kid": "one"}, claims))
    return signed + "." + encode(subprocess.check_output(["openssl", "dgst", "-sha256", "-sign", KEY], input=signed.encode()))


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        url = urlsplit(self.path)
        if url.path == "/.well-known/openid-configuration":
            self.reply({"issuer": ISSUER, "jwks_uri": f"{ISSUER}/keys"})
        elif url.path == "/keys":
            self.reply({"keys": [public_key()]})
        elif self.headers["Authorization"] == "Bearer runner":
            self.reply({"value": token(dict(parse_qsl(url.query)))})
        else:
            self.send_error(401)

    def reply(self, document: object) -> None:
        body = json.dumps(document).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


class Server(ThreadingHTTPServer):
    address_family = socket.AF_INET6


if __name__ == "__main__":
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(f"{DIRECTORY}/cert.pem", f"{DIRECTORY}/key.pem")
    https = Server(("::", urlsplit(ISSUER).port or 443), Handler)
    https.socket = tls.wrap_socket(https.socket, server_side=True)
    threading.Thread(target=Server(("::", 8081), Handler).serve_forever, daemon=True).start()
    https.serve_forever()
