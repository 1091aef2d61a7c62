import pytest
from fake_host import PRODUCTION, FakeHost


@pytest.fixture
def host(tmp_path, monkeypatch):
    """A host whose production environment serves release rel_1."""
    host = FakeHost(tmp_path, monkeypatch)
    host.add_site(PRODUCTION, "rel_1", "old")
    host.cached_page = host.page()
    with host.running(None):
        yield host
