"""Rewrites a site's URL in one database value.

The value is scanned once, from left to right, and only the bytes of URLs and of the lengths that enclose them change. Nothing is
deserialized, so objects of unknown classes, references and number formats survive.
"""

import re
from bisect import bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple
from urllib.parse import quote_from_bytes, urlsplit

# Serialized strings inside serialized strings. Arrays and objects do not count: they have no length in bytes.
MAX_NESTING = 200

_SLASH = rb"(?:\\{0,15}/|(?:%5C){0,7}%2F|%252F|\\{1,8}u002F|&#x2F;|&#0?47;)"
_COLON = rb"(?::|%3A|%253A|\\{1,8}u003A|&#x3A;|&#0?58;)"
_BEFORE_HOST = re.compile(rb"(?:(?P<scheme>https?)(?P<colon>" + _COLON + rb"))?(?P<slash>" + _SLASH + rb")(?P=slash)\Z", re.I)
_MAX_BEFORE_HOST = 64
_PLAIN_SCHEMES = (b"https://", b"http://")
_INSIDE_OTHER_URL = re.compile(rb"(?:(?<!\\)(?<!%[0-9a-f])[a-z0-9]|[/:]|%3A|%2F)\Z", re.I)
_HOST_CONTINUES = re.compile(rb"[a-z0-9_@]|[.-]+[a-z0-9]|%40", re.I)
_PORT = re.compile(_COLON + rb"(\d{1,5})(?!\d)", re.I)
_PATH_CONTINUES = re.compile(rb"[a-z0-9_~-]|\.+[a-z0-9]|%25(?!2F|3F|23|22)|%[c-f][0-9a-f]|\\+u00[c-f]", re.I)
_SERIALIZED = re.compile(rb'[sC](?::(?P<length>\d{1,10}):(?P<quote>\\*")|%3[Aa]\d{1,10}%3[Aa]%22)')
_CUSTOM_PAYLOAD = re.compile(rb'":(\d{1,10}):\{')


class _Edit(NamedTuple):
    start: int
    end: int
    text: bytes


@dataclass(frozen=True)
class _Url:
    scheme: bytes
    host: bytes
    port: int | None
    segments: tuple[bytes, ...]

    @staticmethod
    def parse(url: str) -> "_Url":
        parts = urlsplit(url.strip())
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise ValueError(f"{url!r} is not an http or https URL")
        host = f"[{parts.hostname}]" if ":" in parts.hostname else parts.hostname
        port = None if parts.port == (443 if parts.scheme == "https" else 80) else parts.port
        return _Url(parts.scheme.encode(), host.encode(), port, tuple(s.encode() for s in parts.path.split("/") if s))


@dataclass(frozen=True)
class _Escaping:
    """An encoding that can hide a serialized value, whose lengths then count decoded bytes."""

    end: Callable[[bytes, int], int]
    escape: re.Pattern[bytes]
    decode: Callable[[bytes], bytes]
    encode: Callable[[bytes, bytes], bytes]


_JSON_CONTROLS = {b"b": b"\b", b"f": b"\f", b"n": b"\n", b"r": b"\r", b"t": b"\t"}
_JSON_STOP = re.compile(rb'\\.|"', re.S)
_PERCENT_RUN = re.compile(rb"[\w%+.~*!()-]*")


def _json_end(value: bytes, start: int) -> int:
    return next((stop.start() for stop in _JSON_STOP.finditer(value, start) if stop[0] == b'"'), len(value))


def _json_decode(escape: bytes) -> bytes:
    if len(escape) == 2:
        return _JSON_CONTROLS.get(escape[1:], escape[1:])
    units = bytes.fromhex(escape.replace(b"\\u", b"").decode())
    return units.decode("utf-16-be", "surrogatepass").encode("utf-8", "surrogatepass")


def _json_encode(text: bytes, replaced: bytes) -> bytes:
    text = text.replace(b"\\", b"\\\\")
    return text if re.search(rb"(?<!\\)(?:\\\\)*/", replaced) else text.replace(b"/", b"\\/")


def _percent_end(value: bytes, start: int) -> int:
    run = _PERCENT_RUN.match(value, start)
    return run.end() if run else start


_JSON = _Escaping(
    _json_end, re.compile(rb"\\u[dD][89abAB][0-9a-fA-F]{2}\\u[0-9a-fA-F]{4}|\\u[0-9a-fA-F]{4}|\\.", re.S), _json_decode, _json_encode
)
_PERCENT = _Escaping(
    _percent_end,
    re.compile(rb"%[0-9a-fA-F]{2}"),
    lambda escape: bytes.fromhex(escape[1:].decode()),
    lambda text, _: quote_from_bytes(text, safe="").encode(),
)


class UrlRewriter:
    """Replaces each of the old URLs, under either scheme, with the new one. Raises ValueError for a URL that is not http or https.

    `others` has further old URLs, each with a new one of its own. All are replaced in one pass, so no result is rewritten again.
    """

    def __init__(self, old_urls: Sequence[str], new_url: str, others: Mapping[str, str] | None = None) -> None:
        new = _Url.parse(new_url)
        self._new = {_Url.parse(url): new for url in old_urls} | {_Url.parse(old): _Url.parse(url) for old, url in (others or {}).items()}
        self._new_hosts = sorted({new.host, *(url.host for url in self._new.values())}, key=len, reverse=True)
        # The longest path comes first, so that example.com/wp wins over example.com.
        self._old = sorted(self._new, key=lambda url: (-len(url.segments), url.host, url.port or 0))
        self.old_hosts = sorted({url.host for url in self._old}, key=lambda host: (-len(host), host))
        self._host = re.compile(b"|".join(map(re.escape, self.old_hosts)) or rb"(?!)")
        gone = b"|".join(re.escape(host) for host in self.old_hosts if host not in self._new_hosts) or rb"(?!)"
        self._mention = re.compile(rb"(?:" + gone + rb")(?![a-z0-9_]|[.-]+[a-z0-9])")

    def rewrite(self, value: bytes) -> bytes:
        parts, position = [], 0
        for edit in self._edits(value, 0):
            parts += [value[position : edit.start], edit.text]
            position = edit.end
        return b"".join([*parts, value[position:]])

    def mentions_old_host(self, value: bytes) -> bool:
        """Whether a rewritten value still names an old host, for example in an e-mail address."""
        value = value.lower()
        for host in self._new_hosts if self._mention.search(value) else ():
            value = value.replace(b"/" + host, b"/").replace(b"%2f" + host, b"/")
        return self._mention.search(value) is not None

    def _edits(self, value: bytes, nesting: int) -> list[_Edit]:
        lower = value.lower()
        if nesting > MAX_NESTING or not self._host.search(lower):
            return []
        edits: list[_Edit] = []
        position = search_from = 0
        while token := _SERIALIZED.search(value, search_from):
            enclosed = self._enclosed(value, token, nesting + 1)
            if enclosed is None:
                search_from = token.end()
                continue
            edits += self._url_edits(value, lower, position, token.start())
            position = search_from = enclosed[0]
            edits += enclosed[1]
        edits += self._url_edits(value, lower, position, len(value))
        return edits

    def _enclosed(self, value: bytes, token: re.Match[bytes], nesting: int) -> tuple[int, list[_Edit]] | None:
        """Returns the end of the serialized value that starts at the token and the edits in it, or None if its length is wrong."""
        if token["quote"] != b'"':
            return self._escaped(value, token.start(), _JSON if token["quote"] else _PERCENT, nesting)
        length, start, closing = token.span("length"), token.end(), b'";'
        if token[0].startswith(b"C"):
            payload = _CUSTOM_PAYLOAD.match(value, start + int(token["length"]))
            if not payload:
                return None
            length, start, closing = payload.span(1), payload.end(), b"}"
        end = start + int(value[length[0] : length[1]])
        if not value.startswith(closing, end):
            return None
        edits = [_Edit(start + edit.start, start + edit.end, edit.text) for edit in self._edits(value[start:end], nesting)]
        growth = sum(len(edit.text) - (edit.end - edit.start) for edit in edits)
        if growth:
            edits.insert(0, _Edit(*length, b"%d" % (end - start + growth)))
        return end + len(closing), edits

    def _escaped(self, value: bytes, start: int, escaping: _Escaping, nesting: int) -> tuple[int, list[_Edit]]:
        end = escaping.end(value, start)
        decoded = bytearray()
        # After each escape, the offsets at which decoded and encoded bytes correspond again.
        decoded_marks, encoded_marks = [0], [start]
        for escape in escaping.escape.finditer(value, start, end):
            decoded += value[encoded_marks[-1] : escape.start()] + escaping.decode(escape[0])
            decoded_marks.append(len(decoded))
            encoded_marks.append(escape.end())
        decoded += value[encoded_marks[-1] : end]

        def encoded_offset(offset: int) -> int:
            mark = bisect_right(decoded_marks, offset) - 1
            return encoded_marks[mark] + offset - decoded_marks[mark]

        edits = []
        for edit in self._edits(bytes(decoded), nesting):
            first, last = encoded_offset(edit.start), encoded_offset(edit.end)
            edits.append(_Edit(first, last, escaping.encode(edit.text, value[first:last])))
        return end, edits

    def _url_edits(self, value: bytes, lower: bytes, start: int, end: int) -> Iterator[_Edit]:
        for host in self._host.finditer(lower, start, end):
            if host.start() < start or _HOST_CONTINUES.match(value, host.end(), end):
                continue
            earliest = max(start, host.start() - _MAX_BEFORE_HOST)
            for plain in _PLAIN_SCHEMES:
                # The common form needs no search.
                if lower.endswith(plain, earliest, host.start()):
                    earliest = host.start() - len(plain)
            prefix = _BEFORE_HOST.search(value, earliest, host.start())
            if not prefix or (not prefix["scheme"] and _INSIDE_OTHER_URL.search(value, max(start, prefix.start() - 3), prefix.start())):
                continue
            for old in self._old:
                if old.host == host[0] and (url_end := _match_rest(old, value, host.end(), end, prefix)) is not None:
                    yield _Edit(prefix.start(), url_end, _spell(self._new[old], prefix))
                    start = url_end
                    break


def _spell(new: _Url, prefix: re.Match[bytes]) -> bytes:
    """Returns the new URL, encoded as the old one was."""
    slash = prefix["slash"]
    colon = prefix["colon"] or (b"%253A" if slash.startswith(b"%25") else b"%3A" if slash.startswith(b"%") else b":")
    scheme = new.scheme + colon if prefix["scheme"] else b""
    port = colon + b"%d" % new.port if new.port else b""
    return scheme + slash + slash + new.host + port + b"".join(slash + segment for segment in new.segments)


def _match_rest(old: _Url, value: bytes, position: int, end: int, prefix: re.Match[bytes]) -> int | None:
    """Matches the port and path of the old URL after its host, and returns where they end."""
    port = None
    if stated := _PORT.match(value, position, end):
        port, position = int(stated[1]), stated.end()
    default_port = {b"http": 80, b"https": 443}.get((prefix["scheme"] or old.scheme).lower())
    if port != old.port and not (old.port is None and port == default_port):
        return None
    if not old.segments:
        return position
    path = b"".join(prefix["slash"] + segment for segment in old.segments)
    if not value.startswith(path, position, end):
        return None
    position += len(path)
    following = value[position : min(end, position + 4)].decode("utf-8", "replace")[:1]
    if following.isalnum() or _PATH_CONTINUES.match(value, position, end) or (following == "%" and b"%" not in prefix["slash"]):
        return None
    return position
