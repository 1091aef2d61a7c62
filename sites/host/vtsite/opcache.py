"""Frees the opcode cache, which all pools of a PHP version share, from deleted releases.

PHP never evicts a script. It empties a full cache only if enough entries are invalid, so without this, caching would stop after some deploys.
"""

import socket
import struct
from contextlib import suppress

from vtsite import php_versions
from vtsite.layout import INSTALLED_PACKAGE, Layout
from vtsite.model import Env

# opcache.restrict_api allows only this script, and only root and nginx can connect to a pool.
SCRIPT = INSTALLED_PACKAGE / "php/runtime/forget-release.php"
TIMEOUT_SECONDS = 10

_BEGIN_REQUEST, _PARAMS, _STDIN = 1, 4, 5
_RESPONDER = struct.pack("!HB5x", 1, 0)


def forget(env: Env, release_id: str) -> None:
    """Sends one FastCGI request. Does nothing if PHP-FPM does not answer: a stopped one has no cache."""
    layout = Layout(php_versions.in_use(env))
    params = {"REQUEST_METHOD": "GET", "SCRIPT_FILENAME": str(SCRIPT), "DOCUMENT_ROOT": "/", "VT_RELEASE": f"{layout.release(release_id)}/"}
    pairs = b"".join(struct.pack("!II", len(name) | 1 << 31, len(value) | 1 << 31) + (name + value).encode() for name, value in params.items())
    records = ((_BEGIN_REQUEST, _RESPONDER), (_PARAMS, pairs), (_PARAMS, b""), (_STDIN, b""))
    with suppress(OSError), socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(TIMEOUT_SECONDS)
        connection.connect(str(layout.fpm_socket))
        connection.sendall(b"".join(struct.pack("!BBHHH", 1, kind, 1, len(content), 0) + content for kind, content in records))
        connection.recv(1 << 16)
