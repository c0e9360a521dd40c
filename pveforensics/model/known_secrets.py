"""Removes a secret that was found once from the places where nothing marks it, in every encoding that logs use."""

import base64
import json
import re
import string
from collections.abc import Iterable, Iterator
from typing import Any
from urllib.parse import quote, quote_plus, unquote

from pveforensics.common.masking import MASK, STANDARD_SERVICES, secrets_in_line
from pveforensics.common.raw_lines import services_in
from pveforensics.common.structure_masking import change_texts
from pveforensics.model import Event
from pveforensics.model.repeated_events import without_repeats

_SHORTEST = 6
_CUT = 8  # `ps` and `last` cut a column to this many characters.
_FEW = 32  # Up to this many beginnings, searching for each is faster than walking through the text.
_LOWER = str.maketrans(string.ascii_uppercase, string.ascii_lowercase)  # `str.lower` may change the length.
_ORDINARY = re.compile(
    r"\W*(?:[A-Z]?[a-z]{1,15}|[A-Z]{1,15})\W*|[\W\d]{1,9}|[\d.:TZ+-]*[.:-][\d.:TZ+-]*|/[a-z]+/\S*|\W+"
)
"""Words, short numbers, times, addresses and paths. Removing them everywhere would tear holes into ordinary lines."""
_SECRET_HINTS = (
    "pass",
    "pw",
    "secret",
    "token",
    "key",
    "auth",
    "//",
    " -p",
    " -u",
    " -w",
    "user=",
    "cak",
    "identified",
)
_OWN_FIELDS = frozenset({"schema", "id", "kind", "rule", "class_", "cause", "docs", "severity", "basis"})
"""Fields whose values are this program's vocabulary, which a password may happen to equal."""


def secrets_near(events: Iterable[Event]) -> set[str]:
    """Return the secrets in the first evidence line of each event and in the lines around it.

    For speed, those lines are examined only if one of them contains a hint such as `pass` or `token`.
    """
    lines: set[str] = set()
    for event in without_repeats(events):
        for proof in event.evidence[:1]:
            near = (*proof.before, proof.text, *proof.after)
            if any(map("\n".join(near).lower().__contains__, _SECRET_HINTS)):
                lines.update(near)
    return set().union(*map(secrets_in_line, lines))


def services_of(events: Iterable[Event]) -> Iterator[str]:
    """Yield the programs and units in the first evidence line of each event."""
    yield from services_in(event.evidence[0].text for event in without_repeats(events) if event.evidence)


def _parts_of_services(spellings: set[str], services: Iterable[str]) -> set[str]:
    """Return the spellings that would tear a hole into the name of a service, from its start or from a hyphen on."""
    if not spellings:
        return set()
    names = "\n".join(f"-{name.translate(_LOWER)}" for name in {*STANDARD_SERVICES, *services})
    return {spelling for spelling in spellings if f"-{spelling}" in names}


def _is_distinctive(secret: str) -> bool:
    """Return whether a secret is long and unusual enough to be removed everywhere without damaging ordinary text."""
    return len(secret) >= _SHORTEST and not _ORDINARY.fullmatch(secret)


def _decoded(secret: str) -> set[str]:
    """Return the secret as it was found, together with the forms in which it may originally have been typed.

    These have quotes, URL encoding or backslash escapes removed. If the secret is base64 of printable text, as in HTTP
    Basic authentication, the decoded part after `user:` is included too.
    """
    values = {secret, secret.strip("\\\"' "), unquote(secret), re.sub(r"\\+([\"'/])", r"\1", secret)}
    values.add(re.sub(r"\\x([0-7][0-9a-f])", lambda code: chr(int(code[1], 16)), secret))
    try:
        credentials = base64.b64decode(secret, validate=True).decode()
    except ValueError:
        return values
    return values | {credentials.split(":", 1)[-1]} if credentials.isprintable() else values


def _encoded(secret: str) -> Iterator[str]:
    """Yield the secret as URLs, JSON, systemd, rsyslog, the audit log and base64 write it."""
    data = secret.encode(errors="replace")
    yield from (secret, quote(data), quote(data, safe=""), quote_plus(data), data.hex(), secret.replace(".", "-"))
    yield from (json.dumps(secret)[1:-1], secret.replace('"', '\\"'), secret.replace("-", r"\x2d"))
    yield re.sub(r"[^\w:.]", lambda found: rf"\x{ord(found[0]):02x}", secret)
    yield re.sub(r"[\0-\x1f]", lambda found: f"#{ord(found[0]):03o}", secret)
    for skipped in range(3):  # Inside a longer text, a secret can begin at any of the three bytes of a base64 group.
        whole_groups = (len(data) - skipped) // 3 * 3
        yield base64.b64encode(data[skipped : skipped + whole_groups]).decode()


class KnownSecrets:
    """The secrets of one run. It is false if there is none to look for."""

    def __init__(self, secrets: Iterable[str], services: Iterable[str] = ()) -> None:
        """Index every spelling of the distinctive secrets by its first characters, with the longest spelling first.

        The beginning of a secret counts as a spelling too, because `ps` and `last` truncate their columns.
        `services` are the units and programs of the logs. A command can have such a name in the place of a secret, as in
        `--key pve-cluster`, and removing it everywhere would destroy the evidence and the repair.
        """
        values = {value for secret in secrets for value in _decoded(secret) if _is_distinctive(value)}
        spellings = {each.translate(_LOWER) for value in values for each in _encoded(value) if len(each) >= _SHORTEST}
        self._cut = {value[:_CUT].translate(_LOWER) for value in values if _is_cut_distinctive(value)} - spellings
        self._spellings = spellings | self._cut
        self._spellings -= _parts_of_services(self._spellings, services)
        lengths: dict[str, set[int]] = {}
        for spelling in self._spellings:
            lengths.setdefault(spelling[:_SHORTEST], set()).add(len(spelling))
        self._lengths = {beginning: sorted(each, reverse=True) for beginning, each in lengths.items()}

    def __bool__(self) -> bool:
        """Return whether there is a secret to look for."""
        return bool(self._spellings)

    @property
    def beginnings(self) -> list[str]:
        """The first characters of each spelling, in lowercase. A text without any of them holds no secret."""
        return list(self._lengths)

    def spans(self, text: str) -> Iterator[tuple[int, int]]:
        """Yield the start and end of each secret in a text, from left to right. Spans may overlap."""
        lower = text.lower() if text.isascii() else text.translate(_LOWER)
        if len(self._lengths) <= _FEW and not any(map(lower.__contains__, self._lengths)):
            return
        for begin in range(len(lower) - _SHORTEST + 1):
            for length in self._lengths.get(lower[begin : begin + _SHORTEST], ()):
                candidate = lower[begin : begin + length]
                # A truncated secret must end its column. If more text follows directly, it is the start of another
                # word.
                continues = candidate in self._cut and lower[begin + length : begin + length + 1].strip(" +\t")
                if candidate in self._spellings and not continues:
                    yield begin, begin + len(candidate)
                    break

    def remove(self, text: str) -> str:
        """Return the text with a mask in place of each secret, or the same text if it has none."""
        parts, done = [], 0
        for begin, end in self.spans(text):
            if begin >= done:
                parts += [text[done:begin], MASK]
            done = max(done, end)
        return "".join(parts) + text[done:] if parts else text

    def remove_everywhere(self, value: Any) -> Any:
        """Return a structure with the secrets removed from all of its texts."""
        if not self:
            return value
        needles = self.beginnings if len(self._lengths) <= _FEW else ()
        return change_texts(value, self.remove, _OWN_FIELDS, needles)


def _is_cut_distinctive(secret: str) -> bool:
    """Return whether the beginning of a secret is unlike a word, a process ID or the beginning of a UUID."""
    beginning = secret[:_CUT]
    return _is_distinctive(beginning) and not all(each in string.hexdigits for each in beginning)
