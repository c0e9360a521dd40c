"""Defines a format of log lines and the result of parsing a line."""

import re
from collections.abc import Callable

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table
from pveforensics.sources.readings import WrittenStamp


class ParsedLine(Struct, frozen=True, gc=False):
    """The parts of a log line. `message_offset` is the position of `message` in the original text."""

    stamp: WrittenStamp | None
    host: str
    program: str
    pid: str
    message: str
    message_offset: int
    uptime_us: int | None = None


_UNITS = read_table(__file__, "units.toml")
"""The program of each systemd unit whose name differs from it."""
_UNIT = LazyPattern(r"^(.+?)(?:@[^.]*)?\.(?:service|scope|socket)$")
_KERNEL_UPTIME = LazyPattern(r"\[ *(\d{1,9})\.(\d{6})\] ?")
_KERNEL_WORDS = re.compile(
    r"(?:[Ss]oft[Dd]og|megaraid\w*|mpt\dsas_cm\d+|aacraid|hpsa|scsi\d+|sd|ata\d+(?:\.\d+)?|nvme\d*|md\d*|nfs|libceph|printk|watchdog|BUG|EXT4-fs|XFS|BTRFS"
    r"|blk_update_request|print_req_error|device-mapper|mce|EDAC|pcieport|e1000e|igb|ixgbe|i40e|ice|tg3|r8169|bnx2x?|bnxt_en|mlx\d_\w+|INFO(?=: (?:task|rcu) ))(?=[: ])"
)
"""The first words of kernel messages that look like the tag of a program."""


def program_name(written: str) -> str:
    """Return the name of the program for a syslog tag, a path or a unit name."""
    if written.startswith("/"):
        written = written.rpartition("/")[2]
    if "." in written and (unit := _UNIT.match(written)):
        return _UNITS.get(written) or _UNITS.get(unit[1]) or unit[1]
    return "" if written == "unknown" else written  # journalctl prints `unknown` for an entry without a program.


def leading_uptime(message: str) -> tuple[int | None, int]:
    """Return the leading `[uptime]` of a kernel message in microseconds and its length, or None and 0."""
    if message.startswith("[") and (prefix := _KERNEL_UPTIME.match(message)):
        return int(prefix[1]) * 1_000_000 + int(prefix[2]), prefix.end()
    return None, 0


class LineFormat(Struct, frozen=True):
    """A format of log lines.

    `pattern` has the groups stamp, host, prog, pid and msg, and `decode` parses the timestamp. A `weak` format is a
    guess that is tried only after all strict formats. `program` is the default for formats that imply their author.
    `kind` describes the file in SourceInfo.
    """

    name: str
    kind: str
    pattern: LazyPattern
    decode: Callable[[str], WrittenStamp | None] | None
    weight: float = 1.0
    weak: bool = False
    program: str = ""

    def parse(self, text: str) -> ParsedLine | None:
        """Return the parts of a line, or None if it has another format or states an impossible time."""
        found = self.pattern.compiled.match(text)
        if found is None:
            return None
        written, host, program, pid, message = found.group("stamp", "host", "prog", "pid", "msg")
        stamp = None
        if self.decode is not None:
            stamp = self.decode(written)
            if stamp is None:
                return None
        offset = found.start("msg")
        # Netconsole omits the tag `kernel`, so the first word of its message looks like a program name.
        if program and not pid and host and _KERNEL_WORDS.match(text, found.start("prog")):
            program, offset = "kernel", found.start("prog")
            message = text[offset : found.end("msg")]
        program = program_name(program) if program else self.program
        uptime = None
        if program == "kernel":
            uptime, skipped = leading_uptime(message)
            offset += skipped
            message = message[skipped:]
        if uptime is None and stamp is not None:
            uptime = stamp.uptime_us
        return ParsedLine(stamp, host or "", program, pid or "", message, offset, uptime)
