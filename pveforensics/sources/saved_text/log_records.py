"""Turns the records of a log server into log lines, after finding the fields for time, host, program and message."""

import re
from collections.abc import Mapping, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table
from pveforensics.sources.saved_text.moments import read_moment
from pveforensics.sources.saved_text.whole_lines import STAMP, WHOLE_LINE, are_of_one_moment

_NAMES = read_table(__file__, "log_fields.toml")
_AROUND_NAME = LazyPattern(
    r"^\ufeff?(?:(?:_source|result|fields|labels|stream|(?:resource\.)?attributes|journald|predecoder|jsonpayload|record)\.)*|\.keyword$|[\[(][^\])]*[\])]|[\s_-]"
)
"""This matches the prefixes, suffixes and separators that log servers add to the name of a field."""

_KNOWN_PROGRAM = LazyPattern(
    r"(?:kernel|systemd|corosync|pmxcfs|pve(?:statd|daemon|proxy|scheduler|sr|fw-|up|-(?:ha|fire|guest|clu))|watchdog-mux|rsyslogd|cron|sshd|smartd"
    r"|zed|ceph|qmeventd|chronyd|postfix)[\w./@-]*(?:\[\d+\])?:?",
    re.IGNORECASE,
)
_HOST_NAME = LazyPattern(r"(?=[^A-Za-z]*[A-Za-z])[\w.-]{1,63}")
_LEVEL_OR_FACILITY = LazyPattern(
    r"(?:emerg|panic|alert|crit|err|warn|notice|info|debug|kern|user|mail|daemon|auth|syslog|lpr|news|uucp|cron|ftp|local\d|none|main)\w*",
    re.IGNORECASE,
)
_MOST_HOSTS = 64
_NO_PROGRAM = " - - - - "
"""This takes the place of the program tag in a line whose program is unknown."""

_WHOLE = LazyPattern(rf"(?:<\d{{1,3}}>)?(?:1 )?{WHOLE_LINE}", re.DOTALL)
_OF_UNIT = LazyPattern(r"[\w.@\\:-]+\.(?:service|scope|socket|mount|timer|slice|target): ")
"""This matches the beginning of a systemd message about a unit."""
_TAGGED = LazyPattern(r"(?:<\d{1,3}>)?(?P<rest>[A-Za-z][\w./()@-]{0,63}(?:\[\d{1,10}\]:|:(?= )) ?.*)", re.DOTALL)
_DAY = LazyPattern(r"\s*\d{4}[-/]\d\d[-/]\d\d\s*")
_TIME_OF_DAY = LazyPattern(r"\s*(?:[^\W\d]+,? )?(\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?)\s*")
"""This matches a time of day, optionally after a word such as `Today`."""
_WRAPPED = LazyPattern(rf"\r?\n *(?!{STAMP} )")
_SUBSYSTEM = LazyPattern(r"(?:\w+ +)?\[(?:MAIN|TOTEM|QUORUM|KNET|CFG|CPG|VOTEQ|SERV|WD) *\]")


class RecordReader:
    """Turns the records of one export into log lines."""

    def __init__(self, sample: Sequence[Mapping[str, str]]) -> None:
        """Identify the fields by name and content. `is_log` is true if the sample has the fields that a log needs."""
        names = list(dict.fromkeys(name for row in sample for name in row))
        whole_line = _find_filled(names, _WHOLE, sample)
        self.message = whole_line or _find_field(names, _NAMES["message"], sample)
        rest = [name for name in names if name != self.message]
        self.time, self.clock = _find_time_fields(rest, sample)
        self.is_utc = "utc" in self.time.lower()
        self.hosts = [name for name in _fields_by_name(rest, _NAMES["host"]) if name != self.time]
        self.programs = [name for name in _fields_by_name(rest, _NAMES["program"]) if name not in self.hosts]
        self.pids = _fields_by_name(rest, _NAMES["pid"])
        if not whole_line:
            self._identify_by_content(rest, sample)
        has_fields = bool(whole_line) or self._has_message_and_time()
        self.is_log = has_fields and self._names_programs(sample)

    def _has_message_and_time(self) -> bool:
        """Return whether there is a message and a time. A time without a date counts only with a program field."""
        return bool(self.message and (self.time or (self.clock and self.programs)))

    def _names_programs(self, sample: Sequence[Mapping[str, str]]) -> bool:
        """Return whether the program is known for at least half of the lines.

        A table without programs comes from a monitoring system or another machine, and it would show errors
        whenever a node is merely stopped.
        """
        lines = [line for line in map(self.line, sample) if line]
        return sum(_NO_PROGRAM in line for line in lines) * 2 <= len(lines)

    def _identify_by_content(self, names: list[str], sample: Sequence[Mapping[str, str]]) -> None:
        """Find the program, message and host fields whose names are not known.

        This requires a time, and either a field with programs that run on Proxmox VE or messages with a program tag.
        """
        is_complete = all((self.message, self.hosts, self.programs))
        if is_complete or not (self.time or self.clock):
            return
        names = [name for name in names if name not in (self.time, self.clock)]
        program = next(iter(self.programs), "") or _find_filled(names, _KNOWN_PROGRAM, sample, 0.5)
        if program:
            self.programs = self.programs or [program]
        elif not self.message or not _find_filled([self.message], _TAGGED, sample, 0.5):
            return
        self._guess_message_and_hosts([name for name in names if name != program], sample)

    def _guess_message_and_hosts(self, names: list[str], sample: Sequence[Mapping[str, str]]) -> None:
        """Take the longest field as the message and fields with a few host names as hosts, unless they are known."""
        if not self.message:
            self.message = max(names, key=lambda name: sum(len(record.get(name, "")) for record in sample), default="")
        if not self.hosts:
            self.hosts = [name for name in names if name != self.message and _holds_host_names(name, sample)]

    def line(self, record: Mapping[str, str]) -> str:
        """Return the line that the node wrote, or "" if the record has no message.

        The server's timestamp is preferred to the node's, because it includes the year and the time zone.
        """
        message = self._message_of(record)
        if not message:
            return ""
        moment = self._timestamp_of(record)
        if whole := _WHOLE.match(message):
            stamp = moment if moment and are_of_one_moment(moment, whole["stamp"]) else whole["stamp"]
            return f"{stamp} {whole['host']} {whole['rest']}"
        if not moment:
            return message
        hosts = (_host_name(record.get(name, "")) for name in self.hosts)
        host = next(filter(None, hosts), "-")
        header = f"{moment} {host}"
        program = self._program_of(record)
        # Graylog removes only the timestamp from a traditional syslog line, so the host precedes the tag.
        first_word, _, after_host = message.partition(" ")
        repeats_host = first_word.partition(".")[0] == host.partition(".")[0]
        if repeats_host and (tagged := _with_own_tag(after_host, program)):
            return f"{header} {tagged}"
        if tagged := _with_own_tag(message, program):
            return f"{header} {tagged}"
        program = program or _guess_program(message)
        if not program:
            return f"{header}{_NO_PROGRAM}{message}"
        return f"{header} {self._tag_of(record, program)}: {message}"

    def _message_of(self, record: Mapping[str, str]) -> str:
        """Return the message of a record, with wrapped lines joined."""
        message = record.get(self.message, "").strip("\r\n ").replace("\t", " ")
        day = record.get(self.time, "")[:10]
        if "\n" in message and day and not message.startswith(day):
            # A cell that lacks its closing quotation mark swallows the rows below it.
            message = message.partition(f"\n{day}")[0]
        return _WRAPPED.sub(" ", message)

    def _timestamp_of(self, record: Mapping[str, str]) -> str:
        """Return the time of a record in a format that the log readers accept, or "" if it has none."""
        moment = read_moment(f"{record.get(self.time, '')} {record.get(self.clock, '')}")
        if not self.time and (clock := _TIME_OF_DAY.fullmatch(record.get(self.clock, ""))):
            moment = clock[1]
        # The name of the field says UTC, so an ISO timestamp without an offset gets one.
        if self.is_utc and moment[:4].isdigit() and moment[-6] not in "+-":
            moment += "+00:00"
        return moment

    def _program_of(self, record: Mapping[str, str]) -> str:
        """Return the value of the first program field that is filled."""
        values = (record.get(name, "").strip() for name in self.programs)
        return next(filter(None, values), "").rstrip(":")

    def _tag_of(self, record: Mapping[str, str], program: str) -> str:
        """Return the syslog tag, such as `corosync[1234]`."""
        tag = program.replace(" ", "_")
        pid = next((record[name] for name in self.pids if record.get(name, "").isdecimal()), "")
        return f"{tag}[{pid}]" if pid and "[" not in program else tag


def _find_time_fields(names: list[str], sample: Sequence[Mapping[str, str]]) -> tuple[str, str]:
    """Return the field with the timestamp and "", or else the separate fields for the date and the time of day."""
    candidates = (*_fields_by_name(names, _NAMES["time"]), *names)
    timestamp = next((name for name in candidates if _reads_as_time([row.get(name, "") for row in sample])), "")
    if not timestamp and (clock := _find_filled(names, _TIME_OF_DAY, sample)):
        return _find_filled(names, _DAY, sample), clock
    return timestamp, ""


def _holds_host_names(name: str, sample: Sequence[Mapping[str, str]]) -> bool:
    """Return whether a field repeats a few values that look like host names and are not log levels or facilities."""
    if not _find_filled([name], _HOST_NAME, sample):
        return False
    values = {record.get(name, "") for record in sample}
    are_few = len(values) <= min(_MOST_HOSTS, len(sample) // 2 + 1)
    return are_few and not all(map(_LEVEL_OR_FACILITY.fullmatch, values))


def _with_own_tag(message: str, program: str) -> str:
    """Return the message without its priority if it begins with a tag that should replace `program`, or else "".

    The tag in the message wins if the record names no program or the same one, or if the tag has a PID and the record
    names only a unit. `pve-cluster.service: ...` is a systemd message about a unit, not a tag.
    """
    tagged = None if _OF_UNIT.match(message) else _TAGGED.match(message)
    if tagged is None:
        return ""
    has_pid = "[" in tagged["rest"].partition(":")[0]
    is_better_than_unit = has_pid and program.endswith((".service", ".scope"))
    return tagged["rest"] if not program or message.startswith(program) or is_better_than_unit else ""


def _guess_program(message: str) -> str:
    """Return the program whose messages begin like this one, or "" if that is not evident."""
    if _SUBSYSTEM.match(message):
        return "corosync"
    if message.startswith("[ "):
        return "kernel"
    return "systemd" if _OF_UNIT.match(message) else ""


def _fields_by_name(names: Sequence[str], wanted: Sequence[str]) -> list[str]:
    """Return the fields that have one of the `wanted` names, in the order of `wanted`."""
    plain = {name: _plain_name(name) for name in names}
    return list(dict.fromkeys(name for want in map(_plain_name, wanted) for name in names if plain[name] == want))


def _plain_name(name: str) -> str:
    """Return a field name in a comparable form, so that `_source.Host_Name.keyword` gives `hostname`."""
    return _AROUND_NAME.sub("", name.strip().lower())


def _find_field(names: Sequence[str], wanted: Sequence[str], sample: Sequence[Mapping[str, str]]) -> str:
    """Return the preferred field that is more than half as long as the longest one with a `wanted` name.

    Some servers keep the complete line in addition to a shortened one.
    """
    found = _fields_by_name(names, wanted)
    lengths = {name: sum(len(record.get(name, "")) for record in sample) for name in found}
    longest = max(lengths.values(), default=0)
    return next((name for name in found if lengths[name] * 2 > longest), "")


def _find_filled(
    names: Sequence[str], pattern: LazyPattern, sample: Sequence[Mapping[str, str]], share: float = 0.9
) -> str:
    """Return the first field that matches the pattern in at least `share` of the records, or "" if there is none."""
    for name in names:
        filled = sum(pattern.fullmatch(record.get(name, "").strip()) is not None for record in sample)
        if filled and filled >= len(sample) * share:
            return name
    return ""


def _reads_as_time(values: Sequence[str]) -> bool:
    """Return whether most values are filled and at least 90% of those are timestamps."""
    filled = [value for value in values if value.strip()]
    return len(filled) * 2 > len(values) and sum(bool(read_moment(value)) for value in filled) * 10 >= len(filled) * 9


def _host_name(value: str) -> str:
    """Return the value as a host name, or "" if it is a path, a sentence or a structure."""
    value = value.strip()
    return "" if not value or "/" in value or " " in value or value.startswith(("{", "[")) else value
