"""The HTTP proxy of `vt edge run` beside nginx and Caddy. Started by scripts/bench-http.sh in an empty network namespace.

Each proxy runs on core 0 with the same ECDSA P-256 certificate, TLS 1.3, forwarding headers, pooled backend connections and no
access log. Clients and the backend (nginx, 1 KiB per response) share the other cores. Figures are medians of rounds taken in turn,
once the JVM has compiled its code: until then the compiler takes half of the core, and the rate depends on how far it has come.
"""

import argparse
import contextlib
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

HOST = "bench.localhost"
BACKEND_PORT = 9000
PORTS = {"vt": 8441, "nginx": 8442, "caddy": 8443}
CONNECTIONS_PER_SECOND = 800
WARMUP_STEP_SECONDS = 3
MAX_COMPILER_SHARE = 0.03


@dataclass(frozen=True)
class Load:
    name: str
    options: tuple[str, ...]
    reconnects: bool = False


# h2load resumes no TLS session, and reconnects when the proxy closes: every request of the last load costs a full handshake.
LOADS = (
    Load("HTTP/1.1 keep-alive", ("--h1", "-c", "64")),
    Load("HTTP/2", ("-c", "16", "-m", "8")),
    Load("new connections", ("--h1", "-c", "16", "-H", "Connection: close"), reconnects=True),
)


@dataclass(frozen=True)
class Sample:
    per_second: float
    cpu_micros: float
    megabytes: float
    failed: int


def process_tree(pid: int) -> list[int]:
    children = " ".join(path.read_text() for path in Path(f"/proc/{pid}/task").glob("*/children"))
    return [pid, *(each for child in children.split() for each in process_tree(int(child)))]


def seconds_in(stats: list[str]) -> float:
    fields = [stat.rpartition(")")[2].split() for stat in stats]
    return sum(int(each[11]) + int(each[12]) for each in fields) / os.sysconf("SC_CLK_TCK")


def cpu_seconds(pids: list[int]) -> float:
    return seconds_in([Path(f"/proc/{pid}/stat").read_text() for pid in pids])


def compiler_seconds(pids: list[int]) -> float:
    stats = []
    for path in (path for pid in pids for path in Path(f"/proc/{pid}/task").glob("*/stat")):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            stats.append(path.read_text())
    return seconds_in([stat for stat in stats if "CompilerThre" in stat])


def resident_megabytes(pids: list[int]) -> float:
    pages = sum(int(Path(f"/proc/{pid}/statm").read_text().split()[1]) for pid in pids)
    return pages * os.sysconf("SC_PAGE_SIZE") / 1e6


def nginx(work: Path, name: str, http: str) -> list[str]:
    config = work / f"{name}.conf"
    config.write_text(f"""
        daemon off; master_process off; pid {work}/{name}.pid; error_log stderr crit;
        events {{ worker_connections 4096; }}
        http {{ access_log off; keepalive_requests 100000000; {http} }}
    """)
    return ["nginx", "-c", str(config)]


def backend_command(work: Path) -> list[str]:
    return nginx(work, "backend", f'server {{ listen [::1]:{BACKEND_PORT}; return 200 "{"x" * 1024}"; }}')


def nginx_command(work: Path) -> list[str]:
    return nginx(
        work,
        "nginx",
        f"""
        upstream app {{ server [::1]:{BACKEND_PORT}; keepalive 256; keepalive_requests 100000000; }}
        server {{
          listen [::1]:{PORTS["nginx"]} ssl http2;
          ssl_certificate {work}/cert.pem; ssl_certificate_key {work}/key.pem; ssl_protocols TLSv1.3;
          location / {{
            proxy_pass http://app; proxy_http_version 1.1; proxy_set_header Connection ""; proxy_set_header Host $http_host;
            proxy_set_header X-Forwarded-For $remote_addr; proxy_set_header X-Forwarded-Proto $scheme;
            proxy_set_header X-Forwarded-Host $http_host;
          }}
        }}
    """,
    )


def caddy_command(work: Path) -> list[str]:
    config = work / "Caddyfile"
    config.write_text(f"""{{
        admin off
        auto_https off
        servers {{
          protocols h1 h2
        }}
    }}
    https://{HOST}:{PORTS["caddy"]} {{
        tls {work}/cert.pem {work}/key.pem
        reverse_proxy [::1]:{BACKEND_PORT} {{
          transport http {{
            keepalive_idle_conns_per_host 256
          }}
        }}
    }}
    """)
    return ["env", f"XDG_DATA_HOME={work}", f"XDG_CONFIG_HOME={work}", "caddy", "run", "--config", str(config)]


def vt_command(work: Path, java: str) -> list[str]:
    data = str(work / "edge")
    setup = [java, "-cp", "distribution/target/dist/lib/*", "bench/src/main/java/dev/vt/bench/edge/HttpBenchEdge.java"]
    route = [HOST, str(PORTS["vt"]), str(BACKEND_PORT), str(work / "cert.pem"), str(work / "key.pem")]
    subprocess.run([*setup, data, *route], check=True)
    flags = "--server [::1]:1 --no-client-limits --no-access-log --unready-seconds 0 --drain-seconds 0"
    return ["./vt", "edge", "run", "--data-dir", data, *flags.split()]


def other_cores() -> str:
    return f"1-{(os.cpu_count() or 2) - 1}"


@contextlib.contextmanager
def running(command: list[str], cores: str, log: Path) -> Iterator[int]:
    with log.open("w") as output, subprocess.Popen(["taskset", "-c", cores, *command], stdout=output, stderr=output) as process:
        try:
            yield process.pid
        finally:
            process.terminate()


def await_response(name: str, work: Path) -> None:
    retry = "--retry 60 --retry-delay 1 --retry-all-errors -m 60 -fs -o /dev/null --noproxy *"
    probe = ["curl", *retry.split(), "--cacert", str(work / "cert.pem"), f"https://{HOST}:{PORTS[name]}/"]
    if subprocess.run(probe, check=False).returncode:
        sys.exit(f"error: {name} did not start:\n{(work / f'{name}.log').read_text()}")


def measure(name: str, pid: int, load: Load, seconds: int) -> Sample:
    pids = process_tree(pid)
    target = [f"--connect-to=[::1]:{PORTS[name]}", f"https://{HOST}:{PORTS[name]}/"]
    # With a duration, h2load can hang while it reconnects.
    amount = ["-n", str(seconds * CONNECTIONS_PER_SECOND)] if load.reconnects else ["-D", str(seconds)]
    command = ["taskset", "-c", other_cores(), "h2load", "--tls13-ciphers=TLS_AES_128_GCM_SHA256", *amount, *load.options, *target]
    before = cpu_seconds(pids)
    output = subprocess.run(command, capture_output=True, text=True, check=True, timeout=20 * seconds + 60).stdout
    cpu = cpu_seconds(pids) - before
    counts = re.search(r"([\d.]+) req/s.*?(\d+) succeeded, (\d+) failed", output, re.DOTALL)
    if not counts or counts[2] == "0":
        sys.exit(f"error: no request to {name} succeeded:\n{output}")
    return Sample(float(counts[1]), cpu * 1e6 / int(counts[2]), resident_megabytes(pids), int(counts[3]))


def warm_up(name: str, pid: int, max_seconds: int) -> None:
    """Runs all loads in turn, because a new load discards compiled code, until the compiler is nearly idle."""
    pids = process_tree(pid)
    began = time.monotonic()
    while True:
        started, compiled = time.monotonic(), compiler_seconds(pids)
        rates = ", ".join(f"{load.name} {measure(name, pid, load, WARMUP_STEP_SECONDS).per_second:.0f}/s" for load in LOADS)
        now = time.monotonic()
        share = (compiler_seconds(pids) - compiled) / (now - started)
        print(f"warming up {name}, {now - began:.0f} s: {rates}; compiler {share:.0%}", file=sys.stderr)
        if share <= MAX_COMPILER_SHARE or now - began >= max_seconds:
            return


def summary(samples: list[Sample]) -> Sample:
    return Sample(
        statistics.median(each.per_second for each in samples),
        statistics.median(each.cpu_micros for each in samples),
        max(each.megabytes for each in samples),
        sum(each.failed for each in samples),
    )


def report(results: dict[Load, dict[str, Sample]]) -> None:
    print(f"{'load':<21}{'proxy':<7}{'requests/s':>11}{'CPU us/request':>16}{'resident MB':>13}{'failed':>8}")
    for load, proxies in results.items():
        for name, each in proxies.items():
            print(f"{load.name:<21}{name:<7}{each.per_second:>11.0f}{each.cpu_micros:>16.1f}{each.megabytes:>13.0f}{each.failed:>8}")
    for load, proxies in results.items():
        if proxies.keys() == PORTS.keys():
            rate = proxies["vt"].per_second / proxies["caddy"].per_second
            cpu = proxies["vt"].cpu_micros / proxies["nginx"].cpu_micros
            print(f"{load.name:<21}{rate:.2f} x Caddy's rate, {cpu:.2f} x nginx's CPU per request")
    print(f"load average {os.getloadavg()[0]:.1f}, {os.cpu_count()} cores, Linux {os.uname().release}")


def run(arguments: argparse.Namespace, work: Path, stack: contextlib.ExitStack) -> dict[Load, dict[str, Sample]]:
    key = f"-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN={HOST} -addext subjectAltName=DNS:{HOST}"
    subprocess.run(
        ["openssl", "req", "-x509", *key.split(), "-keyout", "key.pem", "-out", "cert.pem"], cwd=work, check=True, capture_output=True
    )
    stack.enter_context(running(backend_command(work), other_cores(), work / "backend.log"))
    commands = {"vt": vt_command(work, arguments.java), "nginx": nginx_command(work), "caddy": caddy_command(work)}
    pids = {
        name: stack.enter_context(running(commands[name], "0", work / f"{name}.log"))
        for name in PORTS
        if name in arguments.only.split(",")
    }
    for name, pid in pids.items():
        await_response(name, work)
        warm_up(name, pid, arguments.warmup)
    samples: dict[Load, dict[str, list[Sample]]] = {load: {name: [] for name in pids} for load in LOADS}
    for number in range(arguments.rounds):
        print(f"round {number + 1} of {arguments.rounds}", file=sys.stderr)
        for load in LOADS:
            for name, pid in pids.items():
                samples[load][name].append(measure(name, pid, load, arguments.seconds))
    return {load: {name: summary(each) for name, each in proxies.items()} for load, proxies in samples.items()}


def main() -> None:
    parser = argparse.ArgumentParser(prog="./dev bench http", description="The HTTP proxy beside nginx and Caddy.")
    parser.add_argument("--java", required=True, help=argparse.SUPPRESS)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=3, help="per round, proxy and load")
    parser.add_argument("--warmup", type=int, default=180, help="at most this many seconds for each proxy")
    parser.add_argument("--only", default=",".join(PORTS), help="proxies, separated by commas")
    arguments = parser.parse_args()
    if min(arguments.rounds, arguments.seconds, arguments.warmup) < 1 or not set(arguments.only.split(",")) <= PORTS.keys():
        parser.error(f"numbers must be positive, and --only takes some of {','.join(PORTS)}")
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    with tempfile.TemporaryDirectory(prefix="vt-http-bench-") as directory, contextlib.ExitStack() as stack:
        report(run(arguments, Path(directory), stack))


if __name__ == "__main__":
    main()
