"""Reads and writes the little PHP that configuration files need. Nothing is executed. Bytes that are not UTF-8 are surrogate escapes."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

_TOKEN = re.compile(
    r"""(?P<skip>\s+|/\*.*?(?:\*/|\Z)|(?://|\#)(?:(?!\?>)[^\r\n])*)|(?P<close>\?>.*?(?:<\?(?:php)?|\Z))"""
    r"""|'(?:[^'\\]|\\.?)*(?:'|\Z)|"(?:[^"\\]|\\.?)*(?:"|\Z)|<<<[ '"]*(?P<label>\w+)\b.*?(?:\n[ \t]*(?P=label)\b|\Z)"""
    r"""|\d+\.\d+|\$?\w+|::|=>|\?\?|\?:|.""",
    re.S | re.I,
)
_ESCAPE = re.compile(rb'\\(?:([nrtvef\\$"])|([0-7]{1,3})|x([0-9A-Fa-f]{1,2})|u\{([0-9A-Fa-f]{1,5})\})')
_CONTROLS = {b"n": b"\n", b"r": b"\r", b"t": b"\t", b"v": b"\v", b"e": b"\x1b", b"f": b"\f"}
_BLOCKS = ("if", "switch", "for", "foreach", "while")
_GUARD = re.compile(r"""(?:if \( ! defined \( \S+ \) \)|defined \( \S+ \) (?:or|\| \|)|! defined \( \S+ \) (?:and|& &))(?= |$)""", re.I)


@dataclass(frozen=True, repr=False)
class Statement:
    line: int
    tokens: tuple[str, ...]
    # Inside a block, other than one that only tests that a constant is not defined yet.
    conditional: bool


def statements(text: str) -> Iterator[Statement]:
    tokens: list[str] = []
    blocks: list[bool] = []
    line = first_line = 1
    for match in _TOKEN.finditer(f"?>{text}\n;"):
        token = ";" if match["close"] else match[0]
        if token == "{" or (token == ":" and tokens[-1:] == [")"] and tokens[0].lower() in _BLOCKS):
            blocks.append(True in blocks[-1:] or bool(_without_guard(tokens)))
            tokens = []
        elif token == "}" or (token.lower().startswith("end") and token.lower()[3:] in _BLOCKS):
            del blocks[-1:]
        elif token == ";":
            if rest := _without_guard(tokens):
                yield Statement(first_line, rest, True in blocks[-1:])
            tokens = []
        elif not match["skip"] and token not in ("@", "\\"):
            first_line = first_line if tokens else line
            tokens.append(token)
        line += match[0].count("\n")


def string(token: str) -> str | None:
    """The value of a string literal. None for any other token, and for a string that has a variable in it."""
    if len(token) < 2 or token[0] != token[-1] or token[0] not in "'\"":
        return None
    if token[0] == "'":
        return re.sub(r"\\([\\'])", r"\1", token[1:-1])
    if re.search(r"\$[^\W\d]|\$\{|\{\$", re.sub(r"(?s)\\.", " ", token)):
        return None
    return _ESCAPE.sub(_unescape, token[1:-1].encode(errors="surrogateescape")).decode(errors="surrogateescape")


def literal(value: str) -> str:
    """A string literal of printable ASCII characters."""
    if value.isascii() and value.isprintable():
        return "'" + re.sub(r"([\\'])", r"\\\1", value) + "'"
    return '"' + re.sub(rb'[^ -~]|["$\\]', lambda byte: b"\\x%02x" % byte[0][0], value.encode(errors="surrogateescape")).decode() + '"'


def _without_guard(tokens: Sequence[str]) -> tuple[str, ...]:
    guard = _GUARD.match(" ".join(tokens[:8]))
    return tuple(tokens[len(guard[0].split()) if guard else 0 :])


def _unescape(escape: re.Match[bytes]) -> bytes:
    if escape[1]:
        return _CONTROLS.get(escape[1], escape[1])
    if escape[4]:
        return chr(int(escape[4], 16)).encode(errors="surrogatepass")
    return bytes([int(escape[2], 8) & 255 if escape[2] else int(escape[3], 16)])
