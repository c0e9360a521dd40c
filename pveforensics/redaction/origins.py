"""Looks up where the value of a text field comes from, as `origins.toml` declares it."""

import enum
import functools
from collections.abc import Mapping

from pveforensics.resources import read_table


class TextOrigin(enum.StrEnum):
    """Where a text comes from."""

    PROGRAM = "program"
    """A fixed word, a time or an ID. An ordinary word in it is never a name."""
    SENTENCE = "sentence"
    """Wording of the program or a rule, whose names must also be in another field or in a cited line."""
    TYPED = "typed"
    """What the user has passed as an option."""
    SETTING = "setting"
    """A value from a configuration file or from command output."""
    QUOTE = "quote"
    """A line of the bundle."""
    FIELDS = "fields"
    """The parts of a line by name, as `forms.toml` classifies them."""
    PATH = "path"
    HASH = "hash"
    """A checksum or machine ID. It gets a keyed hash, because numbered pseudonyms would be equal in all clusters."""
    NODE = "node"
    STORAGE = "storage"
    POOL = "pool"
    TAG = "tag"
    CLUSTER = "cluster"
    GUEST_NAME = "guest_name"
    ACCOUNT = "account"
    """A user or API token, unless it is HA or a job."""
    NAME = "name"
    """Names that another field or the sources classify."""
    RESOURCE = "resource"
    """A resource such as `bridge:dmz@pve1`."""
    SUBJECT = "subject"
    """The subject of a state such as `node:pve1`, whose names the sources have."""
    THING = "thing"
    """Written like a subject, but it can name a disk or a share that is nowhere else."""
    FAILURES = "failures"
    """Failures in the notation of --fail."""


def _by_field(declared: Mapping[str, str]) -> dict[str, TextOrigin]:
    return {field: TextOrigin(origin) for origin, fields in declared.items() for field in fields.split()}


_TABLE = read_table(__file__, "origins.toml")
REPORT_ORIGINS = {name: _by_field(declared) for name, declared in _TABLE["report"].items()}
_BY_CLASS = REPORT_ORIGINS | {name: _by_field(declared) for name, declared in _TABLE["other"].items()}
_BY_NAME = _by_field(_TABLE["by_name"])


@functools.cache
def declared_origin(struct: type, field: str) -> TextOrigin | None:
    """Return the origin that is declared for a field of a class or of its bases, or None."""
    declared = (_BY_CLASS.get(base.__name__, {}).get(field) for base in struct.__mro__)
    return next(filter(None, declared), None)


def origin_of(owner: object, field: str) -> TextOrigin:
    """Return the origin of a field of any value."""
    struct: type = type(owner)
    return declared_origin(struct, field) or _BY_NAME.get(field, TextOrigin.SENTENCE)
