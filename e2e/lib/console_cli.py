"""Opens the console's CLI as a browser would, runs one command, and prints its output.

usage: console_cli.py URL CA_FILE EMAIL COMMAND, with the user's password on standard input.
"""

import base64
import http.client
import json
import os
import re
import socket
import ssl
import struct
import sys
import urllib.parse
from io import BufferedRWPair

TIMEOUT_SECONDS = 180
INPUT, OUTPUT, CONTROL, EXIT = b"\x01", b"\x02", b"\x10", b"\x11"
BINARY_FRAME, CLOSE_FRAME = 2, 8


def session_code(url: str, tls: ssl.SSLContext, email: str, password: str) -> str:
    """Signs in, and returns the single-use code of a CLI session."""
    api = http.client.HTTPSConnection(urllib.parse.urlsplit(url).netloc, context=tls, timeout=TIMEOUT_SECONDS)
    headers = {"Origin": url, "Content-Type": "application/json"}

    def post(path: str, body: dict[str, str], field: str) -> str:
        api.request("POST", path, json.dumps(body), headers)
        response = api.getresponse()
        answer = json.load(response)
        if field not in answer:
            sys.exit(f"POST {path} returned {response.status}: {answer.get('detail')}")
        headers.setdefault("Cookie", response.getheader("Set-Cookie", "").split(";")[0])
        return str(answer[field])

    headers["X-CSRF-Token"] = post("/v1/auth/login", {"email": email, "password": password}, "csrf_token")
    return post("/v1/cli-sessions", {}, "code")


def connect(url: str, tls: ssl.SSLContext) -> BufferedRWPair:
    address = urllib.parse.urlsplit(url)
    plain = socket.create_connection((address.hostname, address.port or 443), TIMEOUT_SECONDS)
    stream = tls.wrap_socket(plain, server_hostname=address.hostname).makefile("rwb")
    request = [
        "GET /v1/cli-sessions/connect HTTP/1.1",
        f"Host: {address.netloc}",
        f"Origin: {url}",
        "Connection: Upgrade",
        "Upgrade: websocket",
        "Sec-WebSocket-Version: 13",
        "Sec-WebSocket-Protocol: vt.exec.v1",
        f"Sec-WebSocket-Key: {base64.b64encode(os.urandom(16)).decode()}",
    ]
    stream.write("\r\n".join([*request, "", ""]).encode())
    stream.flush()
    status = stream.readline()
    if b" 101 " not in status:
        sys.exit(f"the server refused the WebSocket: {status!r}")
    while stream.readline().strip():
        pass
    return stream


def send(stream: BufferedRWPair, payload: bytes) -> None:
    """Sends a binary frame. Its mask is zero, which leaves the payload as it is."""
    size = len(payload)
    length = struct.pack("!B", 0x80 | size) if size < 126 else struct.pack("!BH", 0x80 | 126, size)
    stream.write(bytes([0x80 | BINARY_FRAME]) + length + bytes(4) + payload)
    stream.flush()


def receive(stream: BufferedRWPair) -> bytes:
    header = stream.read(2)
    if len(header) < 2 or header[0] & 0x0F == CLOSE_FRAME:
        sys.exit("the server closed the session without a reason")
    size = header[1] & 0x7F
    if size >= 126:
        size = int.from_bytes(stream.read(2 if size == 126 else 8), "big")
    return stream.read(size)


def main() -> None:
    url, ca_file, email, command = sys.argv[1:]
    tls = ssl.create_default_context(cafile=ca_file)
    code = session_code(url, tls, email, sys.stdin.read().strip())
    stream = connect(url, tls)
    send(stream, CONTROL + json.dumps({"type": "hello", "v": 1, "token": code, "cols": 200}).encode())
    lines = [command, "exit"]
    screen = b""
    while not (frame := receive(stream)).startswith(EXIT):
        if frame.startswith(OUTPUT):
            screen += frame[1:]
            # Each line is typed at a new prompt, so that a command does not read the next line as its input.
            if lines and re.search(rb"\$ (\x1b\[[0-9;]*[A-Za-z]|\r)*$", screen):
                send(stream, INPUT + lines.pop(0).encode() + b"\r")
        elif b'"ping"' in frame:
            send(stream, CONTROL + b'{"type": "pong"}')
    print(re.sub(r"\x1b\[[0-9;]*[A-Za-z]", "", screen.decode()))
    end = json.loads(frame[1:])
    if end["exit_code"] != 0:
        sys.exit(f"the session ended: {end}")


if __name__ == "__main__":
    main()
