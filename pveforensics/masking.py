"""Secrets in texts become ********: passwords, tokens, private keys, cookies, the credentials of mounts. Names and addresses stay.

What a text means stays too: who logged in, which token of corosync timed out, whose certificate has which fingerprint.
"""

import functools
import operator
import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.resources import read_table

MASK = "********"

_PLAIN = re.compile(r"(?:[a-z]{1,3}-)?[0-9a-f:.TZ+-]{0,35}|[0-9a-f]{64}")
"""Times, numbers, ids and hashes of files: a third of all texts of a case."""

_TABLE = read_table(__file__, "masking.toml")
_WORDS, _NO_SECRETS = _TABLE["words"].split(), frozenset(_TABLE["no_secrets"].split())
_HINTS = (("", _TABLE["with_words"]), *_TABLE["without_words"])
MAY_HOLD_SECRET = f"(?i){'|'.join(hint for _, hint in _HINTS)}"
"""An expression that Python, RE2 and others read alike; a text in which it finds nothing is clean."""


@functools.cache
def _searches() -> tuple[tuple[str, Callable[[str], object]], ...]:
    return tuple((needed, re.compile(hint).search) for needed, hint in _HINTS)


@functools.lru_cache(maxsize=2**12)  # a line is the proof of several events and intervals
def _may_hold_secret(text: str) -> bool:
    if _PLAIN.fullmatch(text) is not None:
        return False
    text = text.lower()
    has_word = any(map(text.__contains__, _WORDS))
    return any(search(text) for needed, search in _searches()[0 if has_word else 1 :] if needed in text)


# --- names, and what follows them ------------------------------------------------------------------

_NUMBER = re.compile(r"\d{1,8}(?:[./]\d{1,8})*(?:ms|s|%)?")
_PLACEHOLDER = re.compile(r"<[^<>]+>|\{[\w.]+\}?|\$\{?[A-Z_]+\}?|\(masked\)|\*+|\.\.\.")
_PROSE = re.compile(r"[a-z]{2,}")
_NEXT_WORD = re.compile(r" [a-z]{2,}\b(?![:=])")


def _is_plain(name: str, value: str) -> bool:
    """Whether a value tells about the secret and is none: a state, a number of milliseconds, a folder, a placeholder."""
    bare = value.strip("\\\"'`")
    if (
        not bare
        or bare.startswith(MASK)
        or bare.endswith(MASK)
        or bare.lower().rstrip(".:!)") in _NO_SECRETS
        or _PLACEHOLDER.fullmatch(bare)
    ):
        return True
    name = name.lower()
    if name.endswith(("token", "ticket", "id")):  # `token: 3000` is corosync's patience
        return bool(_NUMBER.fullmatch(bare))
    return bare.startswith("/") and name.endswith(("pwd", "key", "credentials", "credential", "secret"))


def _mask_value(found: re.Match[str]) -> str:
    """The match with its value masked; what else it matched, and the quotes, stay."""
    value, name = found["value"], found.groupdict().get("name") or ""
    if _is_plain(name, value):
        return found[0]
    begin = found.start("value") - found.start()
    return f"{found[0][:begin]}{found.groupdict().get('quote') or ''}{MASK}{found[0][begin + len(value) :]}"


def _mask_named(found: re.Match[str]) -> str:
    """As `_mask_value`, but `password: changed by its owner` is a sentence."""
    rest = found.string[found.end() : found.end() + 40]
    if (
        found["sign"].endswith(" ")
        and ":" in found["sign"]
        and _PROSE.fullmatch(found["value"])
        and _NEXT_WORD.match(rest)
    ):
        return found[0]
    return _mask_value(found)


def _mask_spoken(found: re.Match[str]) -> str:
    """`the password is X9x`, where X9x is no word."""
    return found[0] if _PROSE.fullmatch(found["value"].rstrip(".,:")) else _mask_value(found)


_CHANGES: Mapping[str, str | Callable[[re.Match[str]], str]] = {
    "all": MASK,
    "rest": rf"\1{MASK}",
    "value": _mask_value,
    "named": _mask_named,
    "spoken": _mask_spoken,
}
_SECRETS = tuple(
    (
        functools.reduce(
            lambda text, part: text.replace(f"{{{part[0]}}}", part[1]), _TABLE["parts"].items(), expression
        ),
        _CHANGES[masked],
    )
    for expression, masked in _TABLE["forms"]["secrets"]
)

KEY_EDGE = re.compile(r"-----(?:BEGIN|END) [\w ]*(?:PRIVATE|Static) ")
"""The first and last line of a private key."""
_KEY_LINE = re.compile(r"(^|: |\s)[A-Za-z0-9+/]{4,}={0,2}(?=\s*$)")


def mask_secrets(text: str) -> str:
    """The text with its secrets masked: the same text if it has none, and also if they were masked before."""
    if len(text) < 6 or not _may_hold_secret(text):
        return text
    for pattern, change in _SECRETS:
        text = re.sub(pattern, change, text)
    return text


def mask_lines(lines: Sequence[str]) -> tuple[str, ...]:
    """Lines that stand one below the other, such as those of a key, whose last one alone tells nothing."""
    masked = tuple(map(mask_secrets, lines))
    if not any(map(KEY_EDGE.search, lines)):
        return masked
    return tuple(line if KEY_EDGE.search(line) else _KEY_LINE.sub(rf"\1{MASK}", line) for line in masked)


def mask_fields(fields: Mapping[str, str]) -> Mapping[str, str]:
    """Fields of an event or interval with the secrets of their values masked."""
    if not any(_may_hold_secret(value) for value in fields.values()):
        return fields
    return {name: mask_secrets(value) for name, value in fields.items()}


def mask_texts(value: Any) -> Any:
    """A value with all texts in it masked; the same value where nothing changes."""
    if isinstance(value, str):
        return mask_secrets(value)
    if isinstance(value, list | tuple):
        items = [mask_texts(item) for item in value]
        if all(map(operator.is_, items, value)):
            return value
        return value._make(items) if hasattr(value, "_make") else type(value)(items)
    if isinstance(value, dict):
        values = {key: mask_texts(item) for key, item in value.items()}
        return value if all(map(operator.is_, values.values(), value.values())) else values
    if isinstance(value, Struct):
        changes = {
            name: new for name in value.__struct_fields__ if (new := mask_texts(old := getattr(value, name))) is not old
        }
        return replace(value, **changes) if changes else value
    return value
