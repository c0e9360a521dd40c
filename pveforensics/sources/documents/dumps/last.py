"""Readers of boot and login history: the variants of `last` and `last -x`, wtmp files, and the wtmpdb database."""

import datetime
import math
import re
import struct
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.cut_lists import limit_rows
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines, score_by_most_lines
from pveforensics.sources.documents.dumps.dates import WrittenDate, find_date
from pveforensics.sources.documents.foreign_database import (
    MOST_BYTES,
    damage_errors,
    has_table,
    is_database,
    open_foreign_database,
)
from pveforensics.sources.documents.long_histories import last_lines, last_records
from pveforensics.sources.documents.page import DocumentPage, DocumentReader, NewestPart
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot
from pveforensics.timebase import SECOND, rfc3339

KIND = "last"

_SHORT = r"[A-Z][a-z]{2} [A-Z][a-z]{2} [ \d]\d \d\d:\d\d(?::\d\d(?: \d{4})?)?"
_DATED = r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?: ?Z|[+-]\d\d:?\d\d)?"
_ROW = LazyPattern(
    rf"^\s*(?P<user>[\w.$+-]{{1,32}})\s+(?P<where>system (?:boot|down)|\(to lvl \d\)|\S+)\s+(?P<host>\S.*?)?\s*(?P<start>{_DATED}|{_SHORT})"
    rf"\s*(?P<rest>(?:-\s*(?P<end>{_DATED}|{_SHORT}|\d\d:\d\d|crash|down|gone)|(?:-\s*)?still|gone|\(|-|$).*)$"
)
_TRAILER = LazyPattern(r"^\s*(?P<file>\S*(?:wtmp|utmp|btmp)\S*) begins (?P<date>.*)$")
_DAYS = ("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")
_SYSTEM_USERS = {
    "reboot": "reboot",
    "soft-reboot": "reboot",
    "s-reboot": "reboot",
    "shutdown": "shutdown",
    "runlevel": "runlevel",
}
_END = LazyPattern(r"\b(crash|down|gone|still)\b")


def read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with a row for each boot, shutdown or login.

    `start` and `end` are local times. They are known only if the year is: from `-F`, `--time-format iso` or the
    trailer.
    """
    found: list[re.Match[str]] = []
    begins, trailer = None, ""
    output = CommandOutput(page)
    for text in output.printed():
        if end := _TRAILER.match(text):
            begins, trailer = find_date(end["date"]), text.strip()
        elif row := _ROW.match(text):
            found.append(row)
            output.add({})
    for index, year in enumerate(_find_years([row["start"] for row in found], begins)):
        output.rows[index] |= _row(found[index], year)
    return output.table(KIND, fields={"begins": begins.local if begins else "", "trailer": trailer})


def _find_years(starts: list[str], begins: WrittenDate | None) -> list[int | None]:
    """Infer the year of each row from its weekday.

    Starting with the oldest row and the year of the trailer, each row gets the same or an adjacent year in which its
    weekday is correct. If none fits, this row and all newer ones get None.
    """
    years: list[int | None] = []
    year = int(begins.local[:4]) if begins else None
    for start in reversed(starts):
        # wtmpdb prints a shutdown below the boot that it ended, so the year may also go back.
        if year is not None and not find_date(start):
            year = next((each for each in (year, year + 1, year - 1) if date_in_year(start, each)), None)
        years.append(year)
    return years[::-1]


def date_in_year(text: str, year: int) -> WrittenDate | None:
    """Return a date such as `Sat Mar 14 02:14` in the given year, or None if its weekday is wrong in that year."""
    stated = find_date(f"{text}{':00' if text.count(':') == 1 else ''} {year}")
    return stated if stated and _DAYS[datetime.date.fromisoformat(stated.local[:10]).weekday()] == text[:3] else None


def _row(found: re.Match[str], year: int | None) -> dict[str, str]:
    """Return the row for a line of `last`. The host column of a boot or shutdown contains the kernel version."""
    user = found["user"].replace("s-reboot", "soft-reboot")
    ended = _END.search(found["rest"])
    end_word = ended[1] if ended else ""
    end = end_word if end_word in ("crash", "down") else found["end"] or ""
    end_has_date = len(end) > len("HH:MM")
    row = {
        "what": _SYSTEM_USERS.get(user, "user"),
        "user": user,
        "start": _local_time(found["start"], year),
        "written": found["start"],
        "end": _local_time(end, year) if end_has_date else end,
        "end_word": end_word,
    }
    host = (found["host"] or "").strip()
    if row["what"] == "user":
        return {**row, "tty": found["where"], "host": host}
    return {**row, "kernel": host}


def _local_time(text: str, year: int | None) -> str:
    """Return a date as local time, or an empty string if its year is unknown. A session may end in the next year."""
    stated = find_date(text)
    if not stated and year is not None:
        stated = date_in_year(text, year) or date_in_year(text, year + 1)
    return stated.with_zone if stated else ""


_OF_SYSTEM = LazyPattern(rf"^\s*(?:{'|'.join(_SYSTEM_USERS)})\s.*(?:{_DATED}|{_SHORT})")


def _text_of_json(page: DocumentPage) -> list[tuple[int, str]]:
    """Convert the JSON output of `last` (wtmpdb:src/wtmpdb.c) to the lines of its text output.

    Each line comes with the number of the line where its entry begins. Any other page gives an empty list.
    """
    value = page.parse_json() if b'"entries"' in page.data and b'"login"' in page.data else None
    if not isinstance(value, dict) or not isinstance(value.get("entries"), list):
        return []
    sessions = [entry for entry in value["entries"] if isinstance(entry, dict) and "login" in entry]
    first_lines = (number for number, line in enumerate(page.lines, 1) if '"user"' in line)
    lines = [(next(first_lines, 1), _line_of_session(session)) for session in sessions]
    if lines and value.get("start"):
        lines.append((len(page.lines), f"wtmp.db begins {value['start']}"))
    return lines


def _line_of_session(session: dict[str, object]) -> str:
    """Return the line that `last` prints for one entry of its JSON output."""
    cells = " ".join(str(session.get(key, "")) for key in ("user", "tty", "hostname", "login"))
    logout = str(session.get("logout", "")).strip()
    length = f" ({session['length']})" if session.get("length") else ""
    return f"{cells} - {logout}{length}"


def read_json(page: DocumentPage) -> DocumentReading:
    """Return the same snapshot for the JSON output as `read` does for the text."""
    numbers, lines = zip(*_text_of_json(page), strict=True)
    reading = read(replace(page, lines=lines))
    dumps = []
    for dump in reading.snapshots:
        # The rows must cite the lines of the JSON file, not those of the converted text.
        rows = tuple({**row, "line": str(numbers[int(row["line"]) - 1])} for row in dump.rows)
        dumps.append(replace(dump, rows=rows))
    return replace(reading, snapshots=tuple(dumps))


_BOOTED = LazyPattern(
    r"^\s*system boot\s+(?P<at>\d{4}-\d\d-\d\d \d\d:\d\d)\s*$|^(?P<since>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)$"
)


def score_booted(page: DocumentPage) -> float:
    """Recognize `who -b` by its text.

    `uptime -s` prints only a date, so the file name or the command must identify it.
    """
    found = [match for _, line in page.filled()[:4] if (match := _BOOTED.match(line))]
    named = "uptime" in page.name or any("uptime -s" in line for line in page.lines[:4])
    return 0.92 if len(found) == 1 and (found[0]["at"] or named) else 0.0


def read_booted(page: DocumentPage) -> DocumentReading:
    """Return the current boot as the row that `last` would show."""
    output = CommandOutput(page)
    running = {"what": "reboot", "user": "reboot", "end": "", "end_word": "still", "kernel": ""}
    for text in output.printed():
        if found := _BOOTED.match(text):
            output.add({**running, "start": found["since"] or f"{found['at']}:00"})
    return output.table(KIND)


MOST_ROWS = 100_000
"""The newest rows of a wtmpdb database that are read. A wtmp file within the size limit has fewer."""

_EARLIEST, _LATEST = 631_152_000, 4_102_444_800
_RECORD_TYPES = {
    1: "runlevel",
    2: "reboot",
    3: "new_time",
    4: "old_time",
    5: "init",
    6: "login",
    7: "user",
    8: "logout",
}


_LAYOUTS = (struct.Struct("<H6x32s4x32s256s8xI40x"), struct.Struct("<H6x32s4x32s256s12xq48x"))
"""The type, line, user, host and seconds of a record on x86-64 and on arm64 (glibc:bits/utmp.h)."""


def read_binary(page: DocumentPage) -> DocumentReading:
    """Return one snapshot of a wtmp file.

    Its rows have `type`, `what`, `user`, `epoch`, and that time in UTC as `start`.
    """
    layout = _layout(page.data)
    if layout is None:
        return DocumentReading()
    rows = list(_rows(page.data, layout))
    # These are the types in `_RECORD_TYPES`, except the processes that init started (5).
    relevant = [row for row in rows if row["type"] in ("1", "2", "3", "4", "6", "7", "8")]
    tail = len(page.data) % layout.size
    problems = (f"the last wtmp record is truncated ({tail} of {layout.size} bytes)",) if tail else ()
    return _reading(relevant, f"wtmp with {len(rows)} records", problems)


def _last_wtmp_records(pieces: Iterable[bytes]) -> NewestPart:
    """Return the end of a wtmp file, from an offset at which a record begins in every layout."""
    return last_records(math.lcm(*(layout.size for layout in _LAYOUTS)), pieces)


def _reading(rows: list[dict[str, str]], text: str, problems: tuple[str, ...] = ()) -> DocumentReading:
    return DocumentReading(
        snapshots=(UndatedSnapshot("wtmp", 1, text, rows=tuple(rows)),) if rows else (), problems=problems
    )


def _layout(data: bytes) -> struct.Struct | None:
    """Return the binary record layout (x86-64 or arm64) of a wtmp file, or None if the data is not a wtmp file.

    A layout fits if at least seven in eight records are plausible when decoded with it. Records of only zeros, which a
    power failure leaves, are not counted. If both layouts fit, the one that explains more bytes wins.
    """
    # The first 64 records decide. A record has 400 bytes in the larger layout.
    head = data[: 400 * 64]
    fitting = []
    for layout in _LAYOUTS:
        starts = range(0, len(head) - layout.size + 1, layout.size)
        nonempty = sum(any(head[start : start + layout.size]) for start in starts)
        plausible = sum(1 for _ in _rows(head, layout))
        if plausible and plausible >= nonempty - nonempty // 8:
            fitting.append((plausible * layout.size, layout))
    return max(fitting, key=lambda pair: pair[0])[1] if fitting else None


def _rows(data: bytes, layout: struct.Struct) -> Iterator[dict[str, str]]:
    """Yield the plausible records and skip the damaged ones."""
    whole_records = data[: len(data) // layout.size * layout.size]
    for number, (kind, *fields, epoch) in enumerate(layout.iter_unpack(whole_records), 1):
        texts = [field.partition(b"\0")[0] for field in fields]
        # A plausible record has a type from utmp.h, a sane time, a terminal or user, and no control characters.
        if not 1 <= kind <= 9 or not _EARLIEST <= epoch < _LATEST or not any(texts[:2]) or min(b"".join(texts)) < 32:
            continue
        tty, name, host = (text.decode("utf-8", "replace") for text in texts)
        word = _RECORD_TYPES.get(kind, str(kind))
        # Only run level changes (1) and logins (7) keep their user name. A shutdown is type 1 with that user.
        user = name if kind in (1, 7) else word
        row = {"type": str(kind), "what": user if user in ("reboot", "shutdown", "runlevel") else word, "user": user}
        row |= {key: text for key, text in (("tty", tty), ("host", host)) if text and kind != 3}
        yield {**row, **_moment(epoch), "record": str(number)}


def _moment(epoch: int) -> dict[str, str]:
    return {"epoch": str(epoch), "start": _utc(epoch)}


def _utc(epoch: int) -> str:
    return rfc3339(epoch * SECOND).replace(".000", "")


def _entire_database(pieces: Iterable[bytes]) -> NewestPart:
    """Return all of a database or nothing, because its newest rows cannot be found in a part of it."""
    data = bytearray()
    for piece in pieces:
        data += piece
        if len(data) > MOST_BYTES:
            return NewestPart(b"", f"limit: the database is larger than {MOST_BYTES >> 20} MiB, so it was not read")
    return NewestPart(bytes(data))


def read_database(page: DocumentPage) -> DocumentReading:
    """Return a wtmpdb database as the rows of a wtmp file, oldest first. Its times are in microseconds.

    A boot without a logout time ended in a crash, unless it is the newest boot, which is still running.
    """
    if not page.data:
        return DocumentReading()
    try:
        with open_foreign_database(page.data) as connection:
            query = "SELECT Type, User, Login, Logout, TTY, RemoteHost FROM wtmp ORDER BY Login DESC"
            records = connection.execute(query).fetchmany(MOST_ROWS + 1) if has_table(connection, "wtmp") else []
    except damage_errors() as error:
        return DocumentReading(problems=(f"the wtmpdb database is damaged ({type(error).__name__})",))
    rows: list[dict[str, str]] = []
    end_of_open_boot = "still"
    for kind, user, login, logout, tty, host in records:
        if not _is_plausible_time(login):
            continue
        row = {"tty": str(tty or ""), "host": str(host or ""), **_moment(login // SECOND)}
        # Type 1 is a boot in wtmpdb. The rows use the types of wtmp: 2 for a boot and 7 for a login.
        if kind == 1:
            row |= {"type": "2", "what": "reboot", "user": "reboot"}
        else:
            row |= {"type": "7", "what": "user", "user": str(user or "")}
        if _is_plausible_time(logout):
            row |= {"end": _utc(logout // SECOND), "end_word": "down" if kind == 1 else ""}
        elif kind == 1:
            row["end_word"] = end_of_open_boot
        # The records come newest first, so no boot after this one in the loop can still be running.
        end_of_open_boot = "crash" if kind == 1 else end_of_open_boot
        rows.append(row)
    return limit_rows(_reading(rows[::-1], f"wtmpdb with {len(rows)} rows"), MOST_ROWS, keeps_last=True)


def _is_plausible_time(microseconds: object) -> bool:
    return isinstance(microseconds, int) and _EARLIEST <= microseconds // SECOND < _LATEST


def read_text(page: DocumentPage) -> DocumentReading:
    """Read the output of `utmpdump`, which shows the wtmp records as text."""
    output = CommandOutput(page)
    for line in output.as_written():
        stated = find_date(found["at"]) if (found := _DUMPED.match(line)) else None
        if found and stated and stated.epoch_us is not None:
            word = _RECORD_TYPES.get(int(found["type"]), found["type"])
            what = found["user"] if found["user"] in ("reboot", "shutdown", "runlevel") else word
            terminal = {"tty": found["tty"].strip(), "host": found["host"].strip()}
            row = {"type": found["type"], "what": what, "user": found["user"], **terminal}
            output.add(row | _moment(stated.epoch_us // SECOND))
    return limit_rows(_reading(output.rows, f"wtmp with {len(output.rows)} records"), MOST_ROWS, keeps_last=True)


_DUMPED = LazyPattern(
    r"\s*\[(?P<type>\d)\] \[\d+\] \[[^\]]*\] \[(?P<user>\S*)\s*\] \[(?P<tty>[^\]]*)\] \[(?P<host>[^\]]*)\] \[[^\]]*\] \[(?P<at>[^\]]+)\]\s*$"
)


READERS = (
    DocumentReader(KIND, score_booted, read_booted),
    DocumentReader(KIND, score_by_lines(_OF_SYSTEM, _TRAILER, least=1), read, beside_logs=True, pasted=True),
    DocumentReader("last_json", lambda page: 0.95 if _text_of_json(page) else 0.0, read_json),
    DocumentReader("utmpdump", score_by_most_lines(_DUMPED, 0.6), read_text, keep_newest=last_lines),
    DocumentReader(
        "wtmp", lambda page: 0.95 if _layout(page.data) else 0.0, read_binary, keep_newest=_last_wtmp_records
    ),
    DocumentReader(
        "wtmpdb",
        lambda page: 0.95 if is_database(page.data, "wtmp") else 0.0,
        read_database,
        keep_newest=_entire_database,
    ),
)
