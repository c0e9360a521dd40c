"""An entry of a journal as the line that `journalctl` prints for people, whatever form the journal came in."""

import functools
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from pveforensics.timebase import DAY, SECOND

_START = datetime(1970, 1, 1, tzinfo=UTC)


class EntryAuthor(NamedTuple):
    """Who wrote an entry, and how that stands in its line."""

    host: str
    program: str
    shown: str


def author_of_entry(host: str, program: str, pid: str) -> EntryAuthor:
    """Any of them may be empty."""
    return EntryAuthor(
        host, program, f"{host or '-'} {program.replace(' ', '_') or 'unknown'}{f'[{pid}]' if pid else ''}: "
    )


class JournalLineWriter:
    """Writes the entries of one journal one after the other: as `journalctl -o short-iso-precise --utc` does, but in one line each."""

    def __init__(self) -> None:
        self._boots: dict[str, str] = {}

    def line(
        self,
        received: int,
        message: str,
        author: EntryAuthor,
        boot: str,
        *,
        since_boot: int | None,
        printed: int | None,
        sent: int | None,
    ) -> str:
        """An entry that journald `received` then (microseconds since 1970), behind a separator if it is the first one of its host or of another boot.

        Programs tell when they `sent` it, the kernel when after the start it `printed` it, on the clock on which journald took it `since_boot`.
        """
        at = sent if sent is not None and abs(sent - received) <= DAY else received
        if printed is not None and author.program == "kernel":
            message = f"[{printed // SECOND:5}.{printed % SECOND:06}] {message}"
            at = received - max(0, (since_boot or 0) - printed)
        separator = ""
        if boot and self._boots.get(author.host) != boot:
            separator = f"-- Boot {boot} -- "
            self._boots[author.host] = boot
        seconds, micros = divmod(max(at, 0), SECOND)
        return f"{separator}{_minute_of(seconds // 60)}:{seconds % 60:02}.{micros:06}+0000 {author.shown}{message}"


@functools.lru_cache(maxsize=64)  # entries come in order
def _minute_of(minutes: int) -> str:
    try:
        return (_START + timedelta(minutes=minutes)).strftime("%Y-%m-%dT%H:%M")
    except OverflowError:  # a damaged time
        return _minute_of(0)
