"""The failover journey's watcher reports a VM that runs twice, and accepts the two processes of a live migration."""

import importlib.util
import json
from pathlib import Path
from types import SimpleNamespace

import pytest

SPEC = importlib.util.spec_from_file_location("watch", Path(__file__).parents[2] / "e2e/failover/watch.py")
watch = importlib.util.module_from_spec(SPEC)
SPEC.loader.exec_module(watch)

RUNS_TWICE = [("db", "runs twice", "node-1,node-2")]


class Cluster(watch.Watcher):
    """A watcher with a fake API, clock and cgroup tree. The VM "db" belongs on node-1."""

    def __init__(self, directory, capsys):
        token = directory / "token"
        token.write_text("token")
        super().__init__(watch.Settings([], [], "", str(token), "/instances", {"node-1": "vms-1", "node-2": "vms-2"}))
        self.directory = directory
        self.capsys = capsys
        self.now = 0
        self.reachable = True
        self.operation = None

    def items(self, path):
        node = {"id": "node_1", "name": "node-1", "health": "online"}
        vm = {"id": "vm_abc", "name": "db", "status": "running", "node_id": "node_1", "operation": self.operation, "labels": {}}
        return {"/v1/nodes": [node], "/v1/vms": [vm], "/instances": []}[path] if self.reachable else None

    def set_processes(self, node, pids):
        group = self.directory / f"vms-{node}/vm_abc"
        group.mkdir(parents=True, exist_ok=True)
        (group / "cgroup.procs").write_text(pids)
        self.check_processes()

    def violations(self):
        self.check_processes()
        self.poll_api()
        entries = map(json.loads, self.capsys.readouterr().out.splitlines())
        return [(entry["name"], entry["state"], entry["node"]) for entry in entries if entry["kind"] == "violation"]


@pytest.fixture
def cluster(tmp_path, monkeypatch, capsys):
    cluster = Cluster(tmp_path, capsys)
    monkeypatch.setattr(watch, "CGROUP_ROOTS", (tmp_path,))
    monkeypatch.setattr(watch, "time", SimpleNamespace(time=lambda: cluster.now, monotonic=lambda: cluster.now))
    cluster.set_processes(1, "100\n")
    assert cluster.violations() == []
    return cluster


def test_a_second_copy_is_reported(cluster):
    cluster.set_processes(2, "200\n")
    assert cluster.violations() == RUNS_TWICE


def test_an_empty_cgroup_is_not_a_copy(cluster):
    cluster.set_processes(2, "")
    assert cluster.violations() == []


def test_a_copy_that_exits_during_an_api_outage_is_reported_afterwards(cluster):
    cluster.reachable = False
    cluster.set_processes(2, "200\n")
    assert cluster.violations() == []
    cluster.set_processes(2, "")
    cluster.reachable = True
    assert cluster.violations() == RUNS_TWICE


def test_a_copy_is_reported_at_the_end_if_the_api_never_returns(cluster):
    cluster.reachable = False
    cluster.set_processes(2, "200\n")
    cluster.finish()
    assert cluster.violations() == RUNS_TWICE


@pytest.mark.parametrize(("kind", "expected"), [("migrate", []), ("restore", RUNS_TWICE)])
def test_only_a_migration_explains_a_second_process(cluster, kind, expected):
    cluster.set_processes(2, "200\n")
    cluster.operation = {"kind": kind}
    assert cluster.violations() == expected


def test_a_process_that_outlives_its_migration_is_reported(cluster):
    cluster.operation = {"kind": "migrate"}
    cluster.set_processes(2, "200\n")
    assert cluster.violations() == []
    cluster.operation = None
    cluster.now = 10
    assert cluster.violations() == []
    cluster.now = 11
    assert cluster.violations() == RUNS_TWICE
