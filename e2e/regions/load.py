#!/usr/bin/env python3
"""Sends requests to one edge at a fixed rate until SIGTERM, and prints one line of JSON for each.

Usage: load.py REGION EDGE_ADDRESS CA_FILE

Each process of vt.toml is requested through its HTTP route and its TCP route. No request is retried, and none waits for another.
"""

import http.client
import json
import signal
import socket
import ssl
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

TCP_PORTS = {"web": 7000, "api": 7001}
INTERVAL_SECONDS = 0.5
TIMEOUT_SECONDS = 10
MAX_ROUNDS = 20_000


def instance_behind(edge: str, process: str, tls: ssl.SSLContext | None) -> str:
    host = f"{process}.home.arpa"
    with socket.create_connection((edge, 443 if tls else TCP_PORTS[process]), TIMEOUT_SECONDS) as plain:
        connection = http.client.HTTPConnection(host)
        connection.sock = tls.wrap_socket(plain, server_hostname=host) if tls else plain
        try:
            connection.request("GET", "/")
            response = connection.getresponse()
            if response.status != 200:
                raise http.client.HTTPException(f"status {response.status}")
            return response.read().decode().splitlines()[1].removeprefix("instance ")
        finally:
            connection.close()


def request(region: str, edge: str, process: str, tls: ssl.SSLContext | None) -> None:
    start = time.time()
    try:
        outcome = {"instance": instance_behind(edge, process, tls)}
    except (OSError, IndexError, http.client.HTTPException) as error:
        outcome = {"error": repr(error)}
    record = {"from": region, "process": process, "route": "http" if tls else "tcp", "start": start, "end": time.time(), **outcome}
    sys.stdout.write(json.dumps(record) + "\n")
    sys.stdout.flush()


def main(region: str, edge: str, ca_file: str) -> None:
    tls = ssl.create_default_context(cafile=ca_file)
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    with ThreadPoolExecutor(200) as pool:
        for _ in range(MAX_ROUNDS):
            if stop.wait(INTERVAL_SECONDS):
                break
            for process in TCP_PORTS:
                pool.submit(request, region, edge, process, tls)
                pool.submit(request, region, edge, process, None)


if __name__ == "__main__":
    main(*sys.argv[1:])
