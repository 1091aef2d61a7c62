"""webhook.py ADDRESS PORT: prints the body of each POST as a line of JSON. Like a real receiver, it ignores a repeated message."""

import json
import socket
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

seen: set[str] = set()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.headers["webhook-id"] not in seen:
            seen.add(self.headers["webhook-id"])
            print(json.dumps(body | {"received": time.time()}), flush=True)
        self.send_response(204)
        self.end_headers()


class Server(HTTPServer):
    address_family = socket.AF_INET6


Server((sys.argv[1], int(sys.argv[2])), Handler).serve_forever()
