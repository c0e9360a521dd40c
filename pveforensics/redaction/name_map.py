"""The map from original names to pseudonyms, and its file."""

import hmac
import itertools
import secrets
from collections.abc import Iterable
from pathlib import Path

import msgspec

from pveforensics.common.stored_formats import require_known_format
from pveforensics.common.user_text import parse_json
from pveforensics.errors import UsageError

SCHEMA = "pveforensics.redact-map/1"


class NameMap(msgspec.Struct, dict=True):
    """The pseudonyms by kind and lowercase original, the networks behind the addresses, and the key for new ids."""

    schema: str
    key: str
    names: dict[str, dict[str, str]]
    networks: dict[str, str] = {}
    labels: dict[str, dict[str, str]] = {}
    """The paths, customers and tickets of a fleet. They are replaced as whole values and not searched for in texts."""

    def digest(self, text: str) -> str:
        """Return a hash that nobody can recompute without the map."""
        return hmac.new(self.key.encode(), text.encode("utf-8", "backslashreplace"), "sha256").hexdigest()

    def to_json(self) -> bytes:
        """Return the content of the map's file."""
        return msgspec.json.format(msgspec.json.encode(self), indent=1) + b"\n"


def read_map(path: str | None) -> NameMap:
    """Return the map in a file, or a new one if there is no such file yet. Raises UsageError if it cannot be read."""
    try:
        data = Path(path).read_bytes() if path else b""
    except FileNotFoundError:
        data = b""
    except OSError as error:
        raise UsageError(f"Cannot read the redaction map {path}: {error.strerror or error}") from error
    if not data:
        return NameMap(SCHEMA, secrets.token_hex(32), {})
    problem = f"{path} is not a redaction map with the schema {SCHEMA}. Specify another file with --redact-map."
    content = parse_json(data, f"The redaction map {path}")
    stated = content.get("schema") if isinstance(content, dict) else None
    if not str(stated).startswith("pveforensics.redact-map/"):
        raise UsageError(problem)
    require_known_format(stated, SCHEMA, f"The redaction map {path}")
    try:
        found = msgspec.convert(content, NameMap)
    except msgspec.ValidationError as error:
        raise UsageError(problem) from error
    if not found.key:
        raise UsageError(problem)
    return found


class Pseudonyms:
    """Hands out pseudonyms that are neither in use nor an original."""

    def __init__(self, name_map: NameMap) -> None:
        self.names = name_map.names
        self.taken = {name.lower() for names in self.names.values() for pair in names.items() for name in pair}
        self._counters: dict[str, itertools.count[int]] = {}

    def assign(self, kind: str, original: str, candidates: Iterable[str]) -> str:
        """Return the pseudonym of an original, which is the first free candidate if it has none yet."""
        names = self.names.setdefault(kind, {})
        if original not in names:
            names[original] = next(each for each in candidates if each.lower() not in self.taken)
            self.taken.add(names[original].lower())
        return names[original]

    def numbers(self, series: str) -> "itertools.count[int]":
        """Return the numbers of a series that were not tried yet."""
        return self._counters.setdefault(series, itertools.count(1))
