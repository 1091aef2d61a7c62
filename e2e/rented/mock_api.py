"""An API on port 80 of both address families. It answers with the name that was called, and with both addresses of the connection."""

import socket
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        local, remote = (address[0].removeprefix("::ffff:") for address in (self.connection.getsockname(), self.client_address))
        body = f"{self.headers['Host']} at {local} called from {remote}\n".encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


class Server(ThreadingHTTPServer):
    address_family = socket.AF_INET6


Server(("::", 80), Handler).serve_forever()
