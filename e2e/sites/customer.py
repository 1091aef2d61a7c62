"""customer.py ADDRESS URL RATE STOP_FILE: writes to a site that has the plugin fixtures/test-shop.php, until STOP_FILE exists.

Sends RATE requests a second, however slowly the site answers. Prints a line for each: `order|entry|count TOKEN stored|paused|failed`.
"""

import http.client
import itertools
import ssl
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from urllib.parse import urlsplit

MAX_SECONDS = 1200
MAX_CONNECTIONS = 100


def write(address: str, hostname: str, tls: ssl.SSLContext | None, kind: str) -> None:
    token, outcome = uuid.uuid4().hex, "failed"
    headers = {"Host": hostname, "Content-Type": "application/x-www-form-urlencoded"}
    try:
        with closing(http.client.HTTPConnection(address, 443 if tls else 80, timeout=120)) as connection:
            connection.connect()
            if tls:
                connection.sock = tls.wrap_socket(connection.sock, server_hostname=hostname)
            connection.request("POST", f"/?shop={kind}", f"token={token}", headers)
            response = connection.getresponse()
            if response.getheader("X-Shop") == "stored":
                outcome = "stored"
            elif response.status == 503 and response.getheader("Retry-After"):
                outcome = "paused"
            else:
                outcome = f"failed with status {response.status}"
    except (OSError, http.client.HTTPException) as error:
        outcome = f"failed with {type(error).__name__}"
    sys.stdout.write(f"{kind} {token} {outcome}\n")
    sys.stdout.flush()


def main(address: str, url: str, rate: str, stop_file: str) -> None:
    hostname, tls = urlsplit(url).netloc, ssl.create_default_context() if url.startswith("https:") else None
    started = time.monotonic()
    with ThreadPoolExecutor(MAX_CONNECTIONS) as pool:
        for sent, kind in enumerate(itertools.cycle(("order", "entry", "count"))):
            time.sleep(max(0, started + sent / float(rate) - time.monotonic()))
            if Path(stop_file).exists() or not Path(stop_file).parent.exists() or time.monotonic() - started > MAX_SECONDS:
                return
            pool.submit(write, address, hostname, tls, kind)


if __name__ == "__main__":
    main(*sys.argv[1:])
