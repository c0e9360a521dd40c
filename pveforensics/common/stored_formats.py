"""Decides whether this version can read a stored file. docs/reference/stored-formats.md lists the formats."""

import re

from pveforensics.errors import NewerFormatError, UsageError

_VERSIONED = re.compile(r"(?P<kind>pveforensics\.[a-z-]+)/(?P<number>[0-9]{1,9})(?:\.[0-9.]{1,9})?")
_SCHEMA_LINE = re.compile(r"""^(?:#|-)? *schema: *["']?(pveforensics\.[a-z-]+/[\w.]+)""", re.MULTILINE)


def require_known_format(stated: object, current: str, name: str) -> None:
    """Check the schema that the file `name` states against the `current` one. A file that states none has version 1.

    Raises NewerFormatError for a later version of the format, and UsageError for any other schema.
    """
    if stated in (None, "", current):
        return
    found = _VERSIONED.fullmatch(str(stated))
    kind, _, number = current.partition("/")
    if found is None or found["kind"] != kind or int(found["number"]) < int(number):
        raise UsageError(f"{name} has the schema {str(stated)[:60]!r}, but this version requires {current}.")
    raise NewerFormatError(
        f"{name} has the schema {stated}, which is newer than the {current} that this version reads. "
        "Upgrade pveforensics."
    )


def stated_schema(text: str) -> str | None:
    """Return the schema in a line such as `# schema: pveforensics.accept/1`, which earlier releases skip as a comment."""
    found = _SCHEMA_LINE.search(text) if "schema:" in text else None
    return found[1] if found else None
