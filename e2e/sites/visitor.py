"""visitor.py ADDRESS HOSTNAME STOP_FILE: visits a site that has the plugin fixtures/ledger.php, until STOP_FILE exists.

Prints JSON: the number of visits by outcome, the seconds from the start of the first broken visit to the end of the last, and the
entries that the site acknowledged.
"""

import http.client
import json
import sys
import time
from collections import Counter
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

INTERVAL_SECONDS = 0.5
VISITORS = 2
MAX_VISITS = 1200


@dataclass(frozen=True)
class Visit:
    entry: int
    outcome: str
    acknowledged: bool
    started: float
    ended: float


def visit(address: str, hostname: str, entry: int) -> Visit:
    started, outcome, acknowledged = time.monotonic(), "broken", False
    connection = http.client.HTTPConnection(address, timeout=90)
    try:
        connection.request("GET", f"/?entry={entry}", headers={"Host": hostname})
        response = connection.getresponse()
        acknowledged, body = response.getheader("X-Ledger") == "stored", response.read()
        if response.status == 503 and response.getheader("Retry-After"):
            outcome = "paused"
        elif response.status == 200 and acknowledged and b"</html>" in body and b"critical error" not in body:
            outcome = "ok"
    except (OSError, http.client.HTTPException):
        pass
    finally:
        connection.close()
    return Visit(entry, outcome, acknowledged, started, time.monotonic())


def main(address: str, hostname: str, stop_file: str) -> None:
    futures: list[Future[Visit]] = []
    with ThreadPoolExecutor(VISITORS) as pool:
        # A journey that fails removes the directory.
        while len(futures) < MAX_VISITS and Path(stop_file).parent.exists() and not Path(stop_file).exists():
            # A visitor who waits sends no more requests, so a slow machine is not overloaded.
            if sum(not future.done() for future in futures) < VISITORS:
                futures.append(pool.submit(visit, address, hostname, time.time_ns()))
            time.sleep(INTERVAL_SECONDS)
    visits = [future.result() for future in futures]
    counts = Counter(each.outcome for each in visits)
    broken = [each for each in visits if each.outcome == "broken"]
    seconds = max(each.ended for each in broken) - min(each.started for each in broken) if broken else 0
    entries = [str(each.entry) for each in visits if each.acknowledged]
    print(json.dumps({name: counts[name] for name in ("ok", "paused", "broken")} | {"broken_seconds": round(seconds, 1), "entries": entries}))


if __name__ == "__main__":
    main(*sys.argv[1:])
