"""Sends HTTPS requests at the moments when instances fall asleep, and fails unless each one succeeds at the first attempt.

usage: sleep_race.py EDGE CA_FILE STATE_DIRECTORY KEY_DIRECTORY REQUESTS HOSTNAME=INSTANCE_ID...
"""

import email.utils
import http.client
import random
import socket
import ssl
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

BURST = 10
# The agent deletes the previous state just after it has delivered the held connections.
SETTLE_SECONDS = 0.4
SLEEP_TIMEOUT_SECONDS = 120


def request(edge: str, tls: ssl.SSLContext, hostname: str, delay: float) -> None:
    time.sleep(delay)
    sent = time.time()
    with tls.wrap_socket(socket.create_connection((edge, 443), timeout=90), server_hostname=hostname) as stream:
        stream.sendall(f"GET /passwd HTTP/1.1\r\nHost: {hostname}\r\nConnection: close\r\n\r\n".encode())
        response = http.client.HTTPResponse(stream)
        response.begin()
        body = response.read()
    if response.status != 200 or b"hello" not in body:
        sys.exit(f"{hostname} answered {response.status}: {body!r}")
    # The header has whole seconds.
    if not sent - 1.5 <= email.utils.parsedate_to_datetime(str(response.headers["Date"])).timestamp() <= time.time() + 0.5:
        sys.exit(f"the clock of {hostname} is wrong: {response.headers['Date']}")


def await_file(file: Path) -> float:
    """Returns the seconds waited. A suspend starts by creating the state file, and ends by writing its key."""
    began = time.monotonic()
    while not file.exists():
        if time.monotonic() - began > SLEEP_TIMEOUT_SECONDS:
            sys.exit(f"{file.name} did not fall asleep")
        time.sleep(0.005)
    return time.monotonic() - began


def race(edge: str, tls: ssl.SSLContext, hostname: str, state: Path, key: Path, rounds: int) -> int:
    """Starts bursts in turn during a suspend, at its end, and at the expected start of the next one."""
    idle = 0.0
    succeeded = 0
    with ThreadPoolExecutor(BURST) as pool:
        for number in range(rounds):
            if number % 3 == 2:
                start = max(0.0, idle - random.uniform(0, 0.15))
            else:
                idle = await_file(state)
                if number % 3 == 1:
                    await_file(key)
                start = random.uniform(0, 0.1)
            delays = [start + random.uniform(0, 0.03) * position for position in range(BURST)]
            succeeded += len(list(pool.map(lambda delay: request(edge, tls, hostname, delay), delays)))
            time.sleep(SETTLE_SECONDS)
    return succeeded


def main() -> None:
    edge, ca_file, states, keys, requests, *pairs = sys.argv[1:]
    tls = ssl.create_default_context(cafile=ca_file)
    rounds = int(requests) // BURST // len(pairs)
    with ThreadPoolExecutor(len(pairs)) as pool:
        targets = (pair.split("=") for pair in pairs)
        races = [pool.submit(race, edge, tls, hostname, Path(states, instance), Path(keys, instance), rounds) for hostname, instance in targets]
        print(sum(each.result() for each in races))


if __name__ == "__main__":
    main()
