"""Reads the .env file of a site that keeps its settings there, as Bedrock does."""

import re
from functools import partial

MAX_VALUE_CHARACTERS = 1 << 13
MAX_REFERENCES = 16

_ENTRY = re.compile(r"""^[ \t]*(?:export[ \t]+)?(\w+)[ \t]*=[ \t]*(?:'([^']*)'|"((?:[^"\\]|\\.)*)"|([^#\n]*))""", re.M)
_ESCAPES = {"n": "\n", "r": "\r", "t": "\t"}


def parse(text: str) -> dict[str, str | None]:
    """The value is None if it is too long, or refers to a variable that the file does not set."""
    variables: dict[str, str | None] = {}
    for entry in _ENTRY.finditer(re.sub(r"\r\n?", "\n", text).replace("\N{NO-BREAK SPACE}", " ")):
        name, literal, quoted, bare = entry.groups()
        variables[name] = literal if literal is not None else _expand(variables, quoted if bare is None else bare.strip().replace("\\", "\\\\"))
    return variables


def _expand(variables: dict[str, str | None], text: str) -> str | None:
    references = re.findall(r"(?<!\\)\$\{(\w+)\}", text)
    if text.count("${") > MAX_REFERENCES or any(variables.get(name) is None for name in references):
        return None
    value = re.sub(r"\\(.)|\$\{(\w+)\}", partial(_substitute, variables), text)
    return value if len(value) <= MAX_VALUE_CHARACTERS else None


def _substitute(variables: dict[str, str | None], match: re.Match[str]) -> str:
    return _ESCAPES.get(match[1], match[1]) if match[1] else variables.get(match[2]) or ""
