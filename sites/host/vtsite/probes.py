"""The HTTP requests of a health check, and what counts as a healthy response to each."""

import http.client
import json
import re
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from urllib.parse import quote, urljoin, urlsplit

from vtsite.network import Subsite

END_MARKER = b"<!-- vt:end-of-request -->"
SHUTDOWN_MARKER = b"<!-- vt:shutdown -->"
MAX_BODY_BYTES = 32 << 20
MAX_REDIRECTS = 5
MAX_SUBSITES = 10


class Expect(Enum):
    # A page that visitors must get.
    PAGE = auto()
    # A page that a security plugin may hide or restrict.
    OPTIONAL_PAGE = auto()
    AJAX = auto()
    JSON = auto()


@dataclass(frozen=True)
class Probe:
    name: str
    path: str
    expect: Expect
    as_administrator: bool = False
    # The scheme and host of a network's subsite.
    origin: str | None = None


# The admin probes come first, because many plugins migrate their tables on the first admin request.
STANDARD = (
    Probe("admin-ajax.php", "/wp-admin/admin-ajax.php?action=vt_health", Expect.AJAX),
    Probe("admin page", "/wp-admin/tools.php", Expect.OPTIONAL_PAGE, as_administrator=True),
    Probe("home page", "/", Expect.PAGE),
    Probe("login page", "/wp-login.php", Expect.OPTIONAL_PAGE),
    Probe("REST index", "/?rest_route=/", Expect.JSON),
)


def of_network(subsites: Sequence[Subsite]) -> list[Probe]:
    """Of many subsites, those come first whose theme and plugins no earlier one has."""
    first = {subsite.extensions: subsite for subsite in reversed(subsites)}
    found = [Probe("network admin page", "/wp-admin/network/sites.php", Expect.OPTIONAL_PAGE, as_administrator=True)]
    for subsite in sorted(subsites, key=lambda subsite: first[subsite.extensions] is not subsite)[:MAX_SUBSITES]:
        url = urlsplit(subsite.url)
        origin = f"{url.scheme}://{url.netloc}"
        found.append(Probe(f"admin-ajax.php of {subsite.url}", f"{url.path}wp-admin/admin-ajax.php?action=vt_health", Expect.AJAX, origin=origin))
        # A subsite may be private.
        found.append(Probe(f"home page of {subsite.url}", url.path, Expect.OPTIONAL_PAGE, origin=origin))
    return found


@dataclass(frozen=True)
class Response:
    status: int
    body: bytes
    location: str = ""
    # nginx served a file, so there is no marker.
    static: bool = False

    @property
    def ended_during_shutdown(self) -> bool:
        """A shutdown function either failed or closed the response early, which is harmless. Only the PHP log shows which."""
        return SHUTDOWN_MARKER in self.body and END_MARKER not in self.body


class NoResponse(Exception):
    def __init__(self, message: str, timed_out: bool = False) -> None:
        super().__init__(message)
        self.timed_out = timed_out


def fetch(site_url: str, path: str, headers: Mapping[str, str], timeout: float) -> Response:
    """Requests a path from the local nginx, and follows redirects within the site."""
    deadline, url = time.monotonic() + timeout, urljoin(site_url, path)
    for _ in range(MAX_REDIRECTS + 1):
        try:
            response = _get(url, headers, deadline)
        except TimeoutError:
            raise NoResponse(f"no complete response within {timeout:.0f} seconds", timed_out=True) from None
        except (OSError, http.client.HTTPException) as error:
            raise NoResponse(f"no response from nginx: {error}") from None
        url = urljoin(url, response.location)
        if not _is_redirect(response) or urlsplit(url).hostname != urlsplit(site_url).hostname or _leads_to_installer(response):
            return response
    raise NoResponse(f"more than {MAX_REDIRECTS} redirects")


def problem(expect: Expect, response: Response) -> str | None:
    """Returns what is wrong with a response, or None."""
    if _is_redirect(response):
        return "WordPress redirects to its installer" if _leads_to_installer(response) else None
    if response.status >= 500 or (expect is Expect.PAGE and response.status >= 400):
        return f"HTTP status {response.status}"
    if response.static or (expect is not Expect.AJAX and response.status >= 400):
        return None
    body = response.body.replace(SHUTDOWN_MARKER, b"").replace(END_MARKER, b"")
    if body == response.body:
        return "PHP did not reach the end of the request"
    if not body.strip():
        return "the response is blank"
    if expect is Expect.JSON:
        return None if _is_json(body) else "the response is not JSON"
    if re.search(rb"(?i)<html", body) and not re.search(rb"(?i)</(body|html)\s*>", body):
        return "the page is cut off"
    return None


def _get(url: str, headers: Mapping[str, str], deadline: float) -> Response:
    parts = urlsplit(url)
    target = quote((parts.path or "/") + (f"?{parts.query}" if parts.query else ""), safe="%/:=&?~+!$,;'@()*[]")
    connection = http.client.HTTPConnection("127.0.0.1", 80, timeout=_remaining(deadline))
    try:
        connection.request("GET", target, headers={"Host": parts.netloc, "User-Agent": "vt-health-check", **headers})
        stream, response, body = connection.sock, connection.getresponse(), bytearray()
        while not response.isclosed() and len(body) < MAX_BODY_BYTES:
            stream.settimeout(_remaining(deadline))
            if not (chunk := response.read1(1 << 16)):
                break
            body += chunk
        return Response(response.status, bytes(body), response.getheader("Location", ""), response.getheader("Accept-Ranges") == "bytes")
    finally:
        connection.close()


def _remaining(deadline: float) -> float:
    if (seconds := deadline - time.monotonic()) <= 0:
        raise TimeoutError
    return seconds


def _is_redirect(response: Response) -> bool:
    return 300 <= response.status < 400 and bool(response.location)


def _leads_to_installer(response: Response) -> bool:
    return re.search(r"/wp-admin/(install|setup-config)\.php", response.location) is not None


def _is_json(body: bytes) -> bool:
    try:
        json.loads(body)
    except ValueError:
        return False
    return True
