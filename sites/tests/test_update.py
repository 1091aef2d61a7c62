import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from fake_host import PRODUCTION
from test_archive import zip_of
from vtsite import update, updates
from vtsite.errors import StepError
from vtsite.model import Job, Request, Settings
from vtsite.step import Context
from vtsite.updates import Component, Inventory, Kind, Selection


class Vendor(BaseHTTPRequestHandler):
    """Answers with the status that ends the path."""

    def do_GET(self):
        self.send_response(int(self.path[-3:]))
        self.end_headers()
        self.wfile.write(zip_of({"plugin/plugin.php": b""}))


@pytest.fixture
def build(host, monkeypatch):
    def run(path, selection):
        url, log = f"http://127.0.0.1:{server.server_port}", []
        plugins = (Component(Kind.PLUGIN, "paid", "1", "2", url + path), Component(Kind.PLUGIN, "free", "1", "2", f"{url}/official/200"))
        monkeypatch.setattr(updates, "inventory", lambda *_: Inventory("6.1", plugins))
        candidate = update._Candidate(Context(Request(Job("job_1"), PRODUCTION, settings=Settings(f"{url}/official")), log.append), "rel_2")
        candidate.build(selection)
        return candidate.result, log

    monkeypatch.setenv("no_proxy", "*")
    monkeypatch.setattr(updates, "select_core", lambda *_: None)
    monkeypatch.setattr(update._Candidate, "_apply", lambda *_: None)
    with HTTPServer(("127.0.0.1", 0), Vendor) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield run
        server.shutdown()


@pytest.mark.parametrize("path", ["/LICENSE/401", "/?key=LICENSE&403", "/LICENSE/404", "/LICENSE/503", "/LICENSE 1/200", "/LICENSEä/200"])
def test_one_vendor_holds_back_no_other_update_and_its_url_stays_secret(build, path):
    result, log = build(path, Selection(all=True))
    assert ([item.name for item in result.updated], [item.update.name for item in result.skipped]) == (["free"], ["paid"])
    assert "127.0.0.1" in result.skipped[0].reason and "LICENSE" not in f"{result} {log}"


@pytest.mark.parametrize("path, selection, transient", [("/401", Selection(plugins=("paid",)), False), ("/official/503", Selection(all=True), True)])
def test_a_named_update_or_an_outage_of_wordpress_org_fails_the_job(build, path, selection, transient):
    with pytest.raises(StepError) as failed:
        build(path, selection)
    assert failed.value.transient == transient
