"""LogRecords of log servers: which of their fields hold time, node, program and message, by name or by content, and the line of each record."""

import re
from collections.abc import Mapping, Sequence

from pveforensics.resources import read_table
from pveforensics.sources.saved_text.moments import read_moment
from pveforensics.sources.saved_text.whole_lines import STAMP, WHOLE_LINE, are_of_one_moment

_NAMES = read_table(__file__, "log_fields.toml")
_AROUND_NAME = re.compile(
    r"^\ufeff?(?:(?:_source|result|fields|labels|stream|(?:resource\.)?attributes|journald|predecoder|jsonpayload|record)\.)*|\.keyword$|[\[(][^\])]*[\])]|[\s_-]"
)
"""What log servers put around and into the name of a field."""

_KNOWN_PROGRAM = re.compile(
    r"(?:kernel|systemd|corosync|pmxcfs|pve(?:statd|daemon|proxy|scheduler|sr|fw-|up|-(?:ha|fire|guest|clu))|watchdog-mux|rsyslogd|cron|sshd|smartd"
    r"|zed|ceph|qmeventd|chronyd|postfix)[\w./@-]*(?:\[\d+\])?:?",
    re.IGNORECASE,
)
_HOST_NAME = re.compile(r"(?=[^A-Za-z]*[A-Za-z])[\w.-]{1,63}")
_LEVEL_OR_FACILITY = re.compile(
    r"(?:emerg|panic|alert|crit|err|warn|notice|info|debug|kern|user|mail|daemon|auth|syslog|lpr|news|uucp|cron|ftp|local\d|none|main)\w*",
    re.IGNORECASE,
)
_MOST_HOSTS = 64
_NOBODY = " - - - - "
"""Stands in a line for the program that nobody knows."""

_WHOLE = re.compile(rf"(?:<\d{{1,3}}>)?(?:1 )?{WHOLE_LINE}", re.DOTALL)
_OF_UNIT = re.compile(r"[\w.@\\:-]+\.(?:service|scope|socket|mount|timer|slice|target): ")
"""So systemd begins what it says of a unit."""
_TAGGED = re.compile(r"(?:<\d{1,3}>)?(?P<rest>[A-Za-z][\w./()@-]{0,63}(?:\[\d{1,10}\]:|:(?= )) ?.*)", re.DOTALL)
_DAY = re.compile(r"\s*\d{4}[-/]\d\d[-/]\d\d\s*")
_TIME_OF_DAY = re.compile(r"\s*(?:[^\W\d]+,? )?(\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?)\s*")
"""Some write `Today` before it."""
_WRAPPED = re.compile(rf"\r?\n *(?!{STAMP} )")
_SUBSYSTEM = re.compile(r"(?:\w+ +)?\[(?:MAIN|TOTEM|QUORUM|KNET|CFG|CPG|VOTEQ|SERV|WD) *\]")


class RecordReader:
    """Makes lines of the records of one export."""

    def __init__(self, sample: Sequence[Mapping[str, str]]) -> None:
        """Settle by name and content which fields are which; `is_log` tells whether there is what a log needs."""
        names = list(dict.fromkeys(name for row in sample for name in row))
        whole = _find_filled(names, _WHOLE, sample)
        self.message = whole or _find_field(names, _NAMES["message"], sample)
        rest = [name for name in names if name != self.message]
        times = (
            name
            for name in (*_fields_by_name(rest, _NAMES["time"]), *rest)
            if _reads_as_time([row.get(name, "") for row in sample])
        )
        self.time, self.clock = next(times, ""), ""
        day, clock = (_find_filled(rest, pattern, sample) for pattern in (_DAY, _TIME_OF_DAY))
        if not self.time and clock:
            self.time, self.clock = day, clock
        self.is_utc = "utc" in self.time.lower()
        self.hosts = [name for name in _fields_by_name(rest, _NAMES["host"]) if name != self.time]
        self.programs = [name for name in _fields_by_name(rest, _NAMES["program"]) if name not in self.hosts]
        self.pids = _fields_by_name(rest, _NAMES["pid"])
        if not whole and (self.time or self.clock) and not (self.message and self.hosts and self.programs):
            self._tell_by_content([name for name in rest if name not in (self.time, self.clock)], sample)
        is_log = bool(whole or (self.message and (self.time or (self.clock and self.programs))))
        # a table of which no program is known is a monitor's or another machine's: it sounds like trouble wherever a node is stopped
        lines = [line for line in map(self.line, sample) if line] if is_log else []
        self.is_log = is_log and sum(_NOBODY in line for line in lines) * 2 <= len(lines)

    def _tell_by_content(self, names: list[str], sample: Sequence[Mapping[str, str]]) -> None:
        """Who wrote what stands in the fields without a name that is known: a field of programs that Proxmox nodes run is needed, or messages that name theirs."""
        program = next(iter(self.programs), "") or _find_filled(names, _KNOWN_PROGRAM, sample, 0.5)
        if not program and not (self.message and _find_filled([self.message], _TAGGED, sample, 0.5)):
            return
        self.programs = self.programs or [program] * bool(program)
        rest = [name for name in names if name != program]
        if not self.message:
            self.message = max(rest, key=lambda name: sum(len(record.get(name, "")) for record in sample), default="")
        if not self.hosts:
            filled = (name for name in rest if name != self.message and _find_filled([name], _HOST_NAME, sample))
            values = {name: {record.get(name, "") for record in sample} for name in filled}
            self.hosts = [
                name
                for name, found in values.items()
                if len(found) <= min(_MOST_HOSTS, len(sample) // 2 + 1)
                and not all(map(_LEVEL_OR_FACILITY.fullmatch, found))
            ]

    def line(self, record: Mapping[str, str]) -> str:
        """The line that the node wrote, under the server's time, which states year and zone; without a message an empty one."""
        message = record.get(self.message, "").strip("\r\n ").replace("\t", " ")
        if "\n" in message and (day := record.get(self.time, "")[:10]) and not message.startswith(day):
            message = message.partition(f"\n{day}")[
                0
            ]  # a cell that lacks its closing quotation mark holds the rows below it
        message = _WRAPPED.sub(" ", message)
        if not message:
            return ""
        moment = read_moment(f"{record.get(self.time, '')} {record.get(self.clock, '')}")
        if not self.time and (clock := _TIME_OF_DAY.fullmatch(record.get(self.clock, ""))):
            moment = clock[1]
        if self.is_utc and moment[:4].isdigit() and moment[-6] not in "+-":
            moment += "+00:00"
        host = next((_host_name(record[name]) for name in self.hosts if _host_name(record.get(name, ""))), "")
        if whole := _WHOLE.match(message):
            stamp = moment if moment and are_of_one_moment(moment, whole["stamp"]) else whole["stamp"]
            return f"{stamp} {whole['host']} {whole['rest']}"
        if not moment:
            return message
        program = next((record[name].strip().rstrip(":") for name in self.programs if record.get(name, "").strip()), "")
        of_unit = _OF_UNIT.match(message)
        tagged = None if of_unit else _TAGGED.match(message)
        has_pid = tagged is not None and "[" in tagged["rest"].partition(":")[0]
        if tagged and (
            not program or message.startswith(program) or (has_pid and program.endswith((".service", ".scope")))
        ):
            return f"{moment} {host or '-'} {tagged['rest']}"
        if not program:
            program = (
                "corosync"
                if _SUBSYSTEM.match(message)
                else "kernel"
                if message.startswith("[ ")
                else "systemd"
                if of_unit
                else ""
            )
        if not program:
            return f"{moment} {host or '-'}{_NOBODY}{message}"
        pid = next((record[name] for name in self.pids if record.get(name, "").isdecimal()), "")
        return f"{moment} {host or '-'} {program.replace(' ', '_')}{f'[{pid}]' if pid and '[' not in program else ''}: {message}"


def _fields_by_name(names: Sequence[str], wanted: Sequence[str]) -> list[str]:
    plain = {name: _plain_name(name) for name in names}
    return list(dict.fromkeys(name for want in map(_plain_name, wanted) for name in names if plain[name] == want))


def _plain_name(name: str) -> str:
    return _AROUND_NAME.sub("", name.strip().lower())


def _find_field(names: Sequence[str], wanted: Sequence[str], sample: Sequence[Mapping[str, str]]) -> str:
    """The field of that name with the longest content: some servers keep the whole line beside a shortened one."""
    found = _fields_by_name(names, wanted)
    lengths = {name: sum(len(record.get(name, "")) for record in sample) for name in found}
    return next((name for name in found if lengths[name] * 2 > max(lengths.values())), "") if found else ""


def _find_filled(
    names: Sequence[str], pattern: re.Pattern[str], sample: Sequence[Mapping[str, str]], share: float = 0.9
) -> str:
    """The first field whose content is as the pattern says in so many of the records."""
    for name in names:
        filled = sum(pattern.fullmatch(record.get(name, "").strip()) is not None for record in sample)
        if filled and filled >= len(sample) * share:
            return name
    return ""


def _reads_as_time(values: Sequence[str]) -> bool:
    filled = [value for value in values if value.strip()]
    return len(filled) * 2 > len(values) and sum(bool(read_moment(value)) for value in filled) * 10 >= len(filled) * 9


def _host_name(value: str) -> str:
    """A host's name in a field; paths and sentences are none."""
    value = value.strip()
    return "" if not value or "/" in value or " " in value or value.startswith(("{", "[")) else value
