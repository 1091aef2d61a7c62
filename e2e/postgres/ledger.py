"""An app that commits numbered rows, and appends the number and time of each acknowledged one to /tmp/ledger."""

import contextlib
import importlib
import itertools
import os
import threading
import time

# Only the image has this module.
psycopg2 = importlib.import_module("psycopg2")
URL = os.environ["DATABASE_URL"]
TIMEOUTS = "&connect_timeout=2&keepalives_idle=2&keepalives_interval=1&tcp_user_timeout=5000"


def read() -> None:
    """Appends to /tmp/reads which member the read URL leads to."""
    with open("/tmp/reads", "a", buffering=1) as reads:
        while True:
            url = os.environ["DATABASE_READ_URL"] + TIMEOUTS
            with contextlib.suppress(psycopg2.Error), contextlib.closing(psycopg2.connect(url)) as connection:
                connection.autocommit = True
                cursor = connection.cursor()
                while True:
                    cursor.execute("SELECT pg_is_in_recovery(), max(n) FROM ledger")
                    reads.write(f"{'standby' if cursor.fetchone()[0] else 'primary'} {time.time():.3f}\n")
                    time.sleep(1)
            time.sleep(2)


def main() -> None:
    threading.Thread(target=read, daemon=True).start()
    numbers = itertools.count(time.time_ns() // 1000)
    pooled = None
    with open("/tmp/ledger", "a", buffering=1) as ledger:
        while True:
            with contextlib.suppress(psycopg2.Error), contextlib.closing(psycopg2.connect(URL + TIMEOUTS)) as connection:
                connection.autocommit = True
                if pooled is not None:
                    # Like an idle connection of a pool, it has no timeout: this blocks unless vt resets it after a failover.
                    with contextlib.suppress(psycopg2.Error), contextlib.closing(pooled):
                        pooled.cursor().execute("SELECT 1")
                pooled = psycopg2.connect(URL + "&connect_timeout=2")
                for number in numbers:
                    connection.cursor().execute("INSERT INTO ledger VALUES (%s)", (number,))
                    ledger.write(f"{number} {time.time():.3f}\n")
                    time.sleep(float(os.environ.get("PAUSE_SECONDS", "0.05")))
            time.sleep(0.3)


main()
