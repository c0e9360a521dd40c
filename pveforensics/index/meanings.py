"""Classifies the messages of programs with the tables in `meanings.toml`."""

from collections.abc import Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table
from pveforensics.rulepack.errors import what_error_means

MEANINGS: Mapping[str, Mapping[str, LazyPattern]] = {
    about: {meaning: LazyPattern(text) for meaning, text in rows.items()}
    for about, rows in read_table(__file__, "meanings.toml").items()
}


def meaning_of(about: str, text: str, default: str = "") -> str:
    """Return the first meaning in the table `about` whose pattern matches the text, or `default`."""
    return next((meaning for meaning, pattern in MEANINGS[about].items() if pattern.search(text)), default)


_REPLICATION_CAUSES = {
    **{
        same: same
        for same in ("diverged", "no_quorum", "ssh_key", "unreachable", "clock", "location", "command_failed")
    },
    **dict.fromkeys(("missing", "unsupported", "disabled"), "configuration"),
    **dict.fromkeys(("locked", "timed_out"), "busy"),
    "exists": "diverged",
    "full": "target_full",
    "": "unknown",
}


def replication_cause(error: str) -> str:
    """Return the `cause` of a failed replication job. It is `stated` for a known error that fits no other value."""
    return _REPLICATION_CAUSES.get(what_error_means(error), "stated")
