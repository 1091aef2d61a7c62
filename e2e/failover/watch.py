#!/usr/bin/env python3
"""Observes a cluster until SIGTERM and prints a timeline, one JSON object per line.

Usage: watch.py SETTINGS_FILE

It sends requests through the edges, polls what the API reports, and reads from the control groups which VMs have a process on which node.
Each entry has time, kind, name, state and node. The kinds are request (failures only), node, vm, instance, process and violation.
"""

import http.client
import json
import signal
import ssl
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

MAX_SECONDS = 3600
# How long the API may report a VM as running without a process: the time to suspect a node, with a margin.
MAX_UNTRUE_SECONDS = 15
CGROUP_ROOTS = ("/sys/fs/cgroup", "/sys/fs/cgroup/pids")


@dataclass(frozen=True)
class Settings:
    servers: list[str]
    edges: list[str]
    ca_file: str
    token_file: str
    instances_path: str
    cgroups: dict[str, str]
    """The name of each node's control group."""


@dataclass(frozen=True)
class Vm:
    id: str
    name: str
    status: str
    node: str
    migrating: bool
    role: str | None


class Watcher:
    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.tls = ssl.create_default_context(cafile=settings.ca_file)
        self.token = Path(settings.token_file).read_text().strip()
        self.lock = threading.Lock()
        self.last: dict[tuple[str, str], tuple[str, str]] = {}
        self.vms: list[Vm] = []
        self.migrated_at: dict[str, float] = {}
        self.unexplained: dict[Vm, list[str]] = {}
        """VMs that were seen on several nodes while no migration was known. The next answer of the API decides."""
        self.untrue_since: dict[str, float] = {}
        self.requests = 0

    def print(self, kind: str, name: str, state: str, node: str = "") -> None:
        with self.lock:
            print(json.dumps({"time": time.time(), "kind": kind, "name": name, "state": state, "node": node}), flush=True)

    def print_change(self, kind: str, name: str, state: str, node: str = "") -> None:
        if self.last.get((kind, name)) != (state, node):
            self.last[kind, name] = (state, node)
            self.print(kind, name, state, node)

    def send_request(self) -> None:
        """Like a browser with several addresses for a name, moves on to the next edge only if it cannot connect."""
        self.requests += 1
        edges = self.settings.edges
        for attempt in range(len(edges)):
            edge = edges[(self.requests + attempt) % len(edges)]
            connection = http.client.HTTPConnection(edge, timeout=0.5)
            try:
                connection.connect()
            except OSError:
                continue
            try:
                connection.sock.settimeout(10)
                connection.request("GET", "/")
                if not connection.getresponse().read().startswith(b"hello from vt"):
                    self.print("request", edge, "unexpected response")
            except (OSError, http.client.HTTPException) as error:
                self.print("request", edge, repr(error))
            connection.close()
            return
        self.print("request", "", "no edge accepted the connection")

    def items(self, path: str) -> list[dict[str, Any]] | None:
        for server in self.settings.servers:
            connection = http.client.HTTPSConnection(server, timeout=2, context=self.tls)
            try:
                connection.request("GET", path, headers={"Authorization": f"Bearer {self.token}"})
                response = connection.getresponse()
                if response.status == 200:
                    return list(json.load(response)["items"])
            except (OSError, http.client.HTTPException):
                self.settings.servers.sort(key=server.__eq__)
                return None
            finally:
                connection.close()
        return None

    def poll_api(self) -> None:
        seen_before = self.unexplained.copy()
        nodes, vms, instances = (self.items(path) for path in ("/v1/nodes", "/v1/vms", self.settings.instances_path))
        if nodes is None or vms is None or instances is None:
            self.untrue_since.clear()
            return
        names = {node["id"]: node["name"] for node in nodes}
        for node in nodes:
            self.print_change("node", node["name"], node["health"])
        for instance in instances:
            self.print_change("instance", instance["id"], instance["status"], names.get(instance["node_id"], ""))
        self.vms = [
            Vm(vm["id"], vm["name"], vm["status"], names.get(vm["node_id"], ""), (vm["operation"] or {}).get("kind") == "migrate",
               vm["labels"].get("role"))
            for vm in vms
        ]
        for vm in self.vms:
            self.print_change("vm", vm.name, vm.status, vm.node)
            if vm.migrating:
                self.migrated_at[vm.id] = time.monotonic()
            self.check_status(vm)
        self.judge(seen_before, {vm.id for vm in self.vms if vm.migrating})

    def judge(self, seen: dict[Vm, list[str]], migrating: set[str]) -> None:
        for vm, hosts in seen.items():
            del self.unexplained[vm]
            if vm.id not in migrating:
                self.print_change("violation", vm.name, "runs twice", ",".join(hosts))

    def finish(self) -> None:
        self.judge(self.unexplained.copy(), set())
        self.print("summary", "requests", str(self.requests))

    def check_status(self, vm: Vm) -> None:
        hosts = self.hosts_of(vm)
        if vm.status == "running" and vm.node not in hosts or vm.status == "stopped" and hosts:
            if time.monotonic() - self.untrue_since.setdefault(vm.id, time.monotonic()) > MAX_UNTRUE_SECONDS:
                self.print_change("violation", vm.name, f"is reported as {vm.status}, with processes on {hosts}", vm.node)
        else:
            self.untrue_since.pop(vm.id, None)

    def hosts_of(self, vm: Vm) -> list[str]:
        """Returns the nodes on which the VM has a process."""
        unique = vm.id.partition("_")[2]
        return [
            node
            for node, cgroup in self.settings.cgroups.items()
            if any(has_process(group) for root in CGROUP_ROOTS for group in Path(root, cgroup).glob(f"*{unique}*"))
        ]

    def check_processes(self) -> None:
        databases: dict[str, str] = {}
        for vm in self.vms:
            hosts = self.hosts_of(vm)
            self.print_change("process", vm.name, "present" if hosts else "absent", ",".join(hosts))
            # A live migration has a paused process on one of its two nodes.
            if len(hosts) > 1 and time.monotonic() - self.migrated_at.get(vm.id, -MAX_SECONDS) > 10:
                self.unexplained[vm] = hosts
            for host in hosts if vm.role == "db" else []:
                if databases.setdefault(host, vm.name) != vm.name:
                    self.print_change("violation", vm.name, f"shares a node with {databases[host]}", host)


def has_process(group: Path) -> bool:
    try:
        return bool((group / "cgroup.procs").read_text())
    except OSError:
        return False


def repeat(action: Callable[[], None], pause: float, stop: threading.Event) -> None:
    try:
        while not stop.wait(pause):
            action()
    finally:
        stop.set()


def main(settings_file: str) -> None:
    watcher = Watcher(Settings(**json.loads(Path(settings_file).read_text())))
    stop = threading.Event()
    for number in (signal.SIGTERM, signal.SIGALRM):
        signal.signal(number, lambda *_: stop.set())
    signal.alarm(MAX_SECONDS)
    with ThreadPoolExecutor() as pool:
        schedule = ((watcher.send_request, 0.1), (watcher.poll_api, 0.5), (watcher.check_processes, 0.2))
        for loop in [pool.submit(repeat, action, pause, stop) for action, pause in schedule]:
            loop.result()
    watcher.finish()


if __name__ == "__main__":
    main(*sys.argv[1:])
