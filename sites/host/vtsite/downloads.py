"""Downloads from wordpress.org, or from a mirror with the same layout."""

import http.client
import io
import json
import re
import shutil
import urllib.error
import urllib.request
from pathlib import Path
from typing import IO, Any

from vtsite.errors import StepError

TIMEOUT_SECONDS = 60


def fetch(url: str, target: Path, secret: bool = False) -> Path:
    """Raises StepError: download_not_found, download_refused, or download_failed, which is transient. Of a `secret` URL, errors name the host."""
    with open(target, "wb") as file:
        _copy(url, file, _without_secrets(url) if secret else url)
    return target


def fetch_json(url: str) -> Any:
    body = io.BytesIO()
    _copy(url, body, url)
    try:
        return json.loads(body.getvalue())
    except ValueError:
        raise _failed(url, "the response is not JSON") from None


def _without_secrets(url: str) -> str:
    host = re.match(r"https?://(?:[^/?#]*@)?([\w.-]+|\[[0-9a-fA-F:]+\])(?::\d+)?(?:[/?#]|$)", url)
    return f"the package at {host[1]}" if host else "the package"


def _copy(url: str, out: IO[bytes], name: str) -> None:
    if not url.startswith(("https://", "http://")):
        raise StepError("download_failed", f"cannot download {name}: the URL is not HTTP or HTTPS")
    try:
        with urllib.request.urlopen(urllib.request.Request(url, headers={"User-Agent": "vt-site"}), timeout=TIMEOUT_SECONDS) as response:
            shutil.copyfileobj(response, out)
            if response.length:
                raise _failed(name, "the connection closed before the end of the file")
    except urllib.error.HTTPError as error:
        if error.code == 404:
            raise StepError("download_not_found", f"{name} does not exist", "check the name and the version") from None
        if error.code < 500 and error.code not in (408, 429):
            raise StepError("download_refused", f"cannot download {name}: HTTP status {error.code}", "check the license or the address") from None
        raise _failed(name, f"HTTP status {error.code}") from None
    except urllib.error.URLError as error:
        raise _failed(name, str(error.reason)) from None
    except (ConnectionError, TimeoutError) as error:
        raise _failed(name, str(error)) from None
    # The messages of the following errors can quote the URL.
    except (http.client.InvalidURL, ValueError):
        raise StepError("download_failed", f"cannot download {name}: the URL is not valid") from None
    except http.client.HTTPException:
        raise _failed(name, "the response is incomplete or not HTTP") from None


def _failed(name: str, reason: str) -> StepError:
    return StepError("download_failed", f"cannot download {name}: {reason}", "check that the site host can reach this address", transient=True)
