"""Checks an environment's redirects, denied paths, headers and cache exclusions, and translates them for nginx. Pure.

No text of a rule reaches the configuration as it is. In a regular expression, every byte other than a letter, digit or slash is a
hexadecimal escape. A URL is percent-encoded. A header has no dollar sign, which nginx cannot escape.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from urllib.parse import quote, unquote_to_bytes, urlsplit

from vtsite.errors import StepError
from vtsite.model import Env, Redirect, Rules

# These limits keep each word of the configuration within nginx's buffer of 4096 bytes.
MAX_PATH_BYTES = 200
MAX_TARGET_BYTES = 500
_TARGET = r"(https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?(?=[/?#]|$)|/(?!/))[^\x00-\x20\x7f]*"
_HEADER_VALUE = r"[ -#%-~]{1,2000}"
# nginx's table of hidden headers has no room for a longer name.
_HEADER_NAME = r"[A-Za-z][A-Za-z0-9-]{0,43}"
_NAME = r"[A-Za-z0-9_.-]{1,100}\*?"
_RESERVED_HEADERS = re.compile(
    r"content-(length|type|encoding|range|disposition)|transfer-encoding|connection|keep-alive|upgrade|trailer|te|location|refresh|status"
    r"|date|server|etag|last-modified|accept-ranges|set-cookie|www-authenticate|retry-after"
    r"|(.*-)?cache-control|surrogate-control|expires|age|vary|x-cache|x-accel-.*|x-vt-.*",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class NginxRedirect:
    # Matches $request_uri. A part of the decoded $uri could carry a line break into the response.
    pattern: str
    status: int
    location: str


@dataclass(frozen=True)
class NginxRules:
    """Every string is safe between double quotes. Those for paths, cookies and parameters are regular expressions."""

    redirects: list[NginxRedirect]
    denied_paths: list[str]
    headers: list[tuple[str, str]]
    uncached_paths: list[str]
    uncached_cookies: list[str]
    uncached_parameters: list[str]


def validate(rules: Rules) -> None:
    for redirect in rules.redirects:
        _require(_is_path(redirect.path) and "*" not in redirect.path.removesuffix("/*"), redirect.path, "path of a redirect")
        fixed = redirect.to.removesuffix("/*") if redirect.path.endswith("/*") else redirect.to
        fits = len(redirect.to.encode()) <= MAX_TARGET_BYTES
        _require(fits and re.fullmatch(_TARGET, redirect.to) and "*" not in fixed, redirect.to, "target of a redirect")
        _require(redirect.status in (301, 302, 307, 308), redirect.status, "status of a redirect")
    for path in (*rules.denied_paths, *rules.uncached_paths):
        _require(_is_path(path), path, "path")
    for path in rules.denied_paths:
        _require(not any(re.match(path_pattern(path), entry, re.IGNORECASE) for entry in ("/", "/index.php")), path, "path to deny")
    for header in rules.headers:
        _require(re.fullmatch(_HEADER_NAME, header.name) and not _RESERVED_HEADERS.fullmatch(header.name), header.name, "header for a rule")
        _require(re.fullmatch(_HEADER_VALUE, header.value), header.value, "value of a header")
    for name in (*rules.uncached_cookies, *rules.uncached_parameters):
        _require(re.fullmatch(_NAME, name), name, "name of a cookie or parameter")


def for_nginx(env: Env) -> NginxRules:
    rules = env.rules
    validate(rules)
    exact_then_longest = sorted(rules.redirects, key=lambda redirect: (redirect.path.endswith("*"), -len(unquote_to_bytes(redirect.path))))
    return NginxRules(
        [_redirect(env, redirect) for redirect in exact_then_longest],
        [path_pattern(path) for path in rules.denied_paths],
        [(header.name, header.value.replace("\\", "\\\\").replace('"', '\\"')) for header in rules.headers],
        [path_pattern(path) for path in rules.uncached_paths],
        [f"(^|[;,]) *{_name_pattern(name)}" for name in rules.uncached_cookies],
        [f"(^|&){_name_pattern(name)}" for name in rules.uncached_parameters],
    )


def path_pattern(path: str) -> str:
    """Matches a decoded path and those below it, also behind /index.php, where WordPress serves them too. The path / is the home page."""
    literals = (_escape(unquote_to_bytes(part)) for part in path.rstrip("/").split("*"))
    return rf"(?s)^(?:/index\.php)?{'.*'.join(literals)}{'/?$' if path == '/' else '(?:/|$)'}"


def _redirect(env: Env, redirect: Redirect) -> NginxRedirect:
    prefix = unquote_to_bytes(redirect.path.removesuffix("*").rstrip("/"))
    pattern = "".join(chr(byte) if _is_plain(byte) else f"(?:{_escape([byte])}|(?i:%{byte:02x}))" for byte in prefix)
    rest = "(?:/(?<vt_rest>[^?]*))?" if redirect.path.endswith("*") else "/?"
    url = urlsplit(env.url)
    # With the origin in front, a rest that starts with a slash cannot name another host.
    origin = f"{url.scheme}://$host{f':{url.port}' if url.port else ''}" if redirect.to.startswith("/") else ""
    target, hash_sign, fragment = quote(redirect.to, safe="%/:?#[]@!&()*+,=").partition("#")
    query = "" if "?" in target else "$is_args$args"
    location = f"{origin}{target}{query}{hash_sign}{fragment}".replace("*", "${vt_rest}")
    return NginxRedirect(f"^{pattern}{rest}(?:[?]|$)", redirect.status, location)


def _name_pattern(name: str) -> str:
    return _escape(name.removesuffix("*").encode()) + ("" if name.endswith("*") else "([=;&]|$)")


def _escape(text: Iterable[int]) -> str:
    return "".join(chr(byte) if _is_plain(byte) else f"\\x{byte:02x}" for byte in text)


def _is_plain(byte: int) -> bool:
    return bytes([byte]).isalnum() or byte == ord("/")


def _is_path(path: str) -> bool:
    decoded = unquote_to_bytes(path)
    normalized = not re.search(rb"[\x00-\x1f\x7f?#]|//|/\.\.?(/|$)", decoded)
    return path.startswith("/") and path.count("*") <= 1 and len(decoded) <= MAX_PATH_BYTES and normalized


def _require(holds: object, value: object, name: str) -> None:
    if not holds:
        raise StepError("invalid_request", f"{value!r} is not a valid {name}")
