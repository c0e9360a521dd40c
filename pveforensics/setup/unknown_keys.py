"""Reports configuration keys that this version does not recognize, because the analysis ignores them."""

import functools
import re
from collections.abc import Iterable, Iterator, Mapping

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot
from pveforensics.resources import read_table

KNOWN: Mapping[str, Mapping[str, str]] = read_table(__file__, "known_keys.toml")
"""The file name and known keys for each kind of configuration. Guests have the kind `vm` or `ct`."""


def unknown_key_notes(view: TimelineIndex) -> tuple[str, ...]:
    """Return one note for each kind of file with unrecognized keys, citing the first occurrence of each key."""
    found: dict[str, dict[str, Evidence | None]] = {}
    for dump in _without_copies(view.timeline.snapshots):
        for file, key, line in _unknown(dump):
            found.setdefault(file, {}).setdefault(key, line)
    notes = []
    for file, keys in sorted(found.items()):
        named = [
            f"`{key}`{f' ({line.path}:{line.line})' if line is not None else ''}"
            for key, line in list(keys.items())[:8]
        ]
        more = f" and {len(keys) - 8} more" if len(keys) > 8 else ""
        what = "An unrecognized key in {} was" if len(keys) == 1 else "Unrecognized keys in {} were"
        notes.append(f"{what.format(file)} ignored: {', '.join(named)}{more}")
    return tuple(notes)


def _without_copies(dumps: Iterable[Snapshot]) -> Iterable[Snapshot]:
    """Return the first of the dumps that share their rows, as the copies of /etc/pve on all nodes do."""
    first: dict[int, Snapshot] = {}
    for dump in dumps:
        first.setdefault(id(dump.rows), dump)
    return first.values()


def _unknown(dump: Snapshot) -> Iterator[tuple[str, str, Evidence | None]]:
    """Yield the file name, key and line of each unrecognized key. A key in a section cites the section header."""
    is_guest = dump.kind == "guest_config"
    kind = dump.fields.get("type", "vm") if is_guest else dump.kind
    if kind not in KNOWN:
        return
    for row in dump.rows:
        for key in [row["key"]] if is_guest else row:
            if not _is_known(kind, key):
                yield KNOWN[kind]["file"], key, dump.line_of_row(row)


@functools.lru_cache(maxsize=1024)  # Every guest in every copy of /etc/pve repeats the same keys.
def _is_known(kind: str, key: str) -> bool:
    """Return whether a key is known for this kind of configuration. Keys that begin with `_` come from our parser."""
    # The table lists `net0` as `net#` and `lxc.idmap` as `lxc.*`.
    forms = {key, re.sub(r"\d+$", "#", key), re.sub(r"\..+$", ".*", key)}
    return key.startswith("_") or not forms.isdisjoint(KNOWN[kind]["keys"].split())
