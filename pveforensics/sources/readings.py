"""Defines the result of reading one file: a log's matched lines and coverage, or a document's settings and snapshots.

The year, the time zone and the node are not yet certain here, because they depend on the whole bundle. See
`clocks/dating/` and `sources/identity.py`.
"""

from collections.abc import Mapping
from typing import NamedTuple, Self

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.metrics.store import StoredSeries
from pveforensics.model import NO_FIELDS, Cluster
from pveforensics.rulepack.signatures import SignatureIndex


class WrittenStamp(Struct, frozen=True, gc=False):
    """A timestamp as it is written in the file, with its text and the parts that it states.

    It has exactly one of three forms. `epoch_us` is set for an absolute time, given as epoch seconds or with a UTC
    offset. `month` and `day`, and possibly `year`, are set for a local time. `uptime_us` is set for the kernel's time
    since boot. `resolution_us` is the value of the last digit written.
    """

    text: str
    epoch_us: int | None = None
    year: int | None = None
    month: int | None = None
    day: int | None = None
    second_of_day: int = 0
    micro: int = 0
    resolution_us: int = 1_000_000
    zone: str = ""
    uptime_us: int | None = None


class MatchedLine(Struct, frozen=True, gc=False):
    """A log line that a signature matched. `line` counts from 1."""

    kind: str
    signature: str
    line: int
    stamp: WrittenStamp | None
    host: str
    program: str
    pid: str
    text: str
    fields: Mapping[str, str] = NO_FIELDS
    match: tuple[int, int] | None = None
    before: tuple[str, ...] = ()
    after: tuple[str, ...] = ()
    count: int = 1
    last: WrittenStamp | None = None
    boot: int = 0
    boot_id: str = ""
    uptime_us: int | None = None


class CoveredStretch(Struct, frozen=True):
    """A run of lines whose timestamps ascend without a gap, which is the unit of coverage.

    `boot` counts the boot separators before it. `newest_line` and `newest_text` identify the line with the timestamp
    `last`.
    """

    first: WrittenStamp
    last: WrittenStamp
    first_line: int
    last_line: int
    boot: int = 0
    newest_line: int = 0
    newest_text: str = ""


class BootPart(Struct, frozen=True):
    """The entries of one boot in one binary journal: the wall clock and the monotonic clock of the first and the last."""

    boot_id: str
    first_us: int
    first_uptime_us: int
    last_us: int
    last_uptime_us: int


class TimeHint(Struct, frozen=True, gc=False):
    """A line that states one time in two ways, or that states the year which the lines around it lack.

    `epoch_us` is an absolute time (UPID, MCE TIME, `(@ms)`), and `stamp` is the timestamp of the same line, if any.
    `local` is a local time as `YYYY-MM-DD HH:MM:SS`, as in an `Active:` or `Date:` line, and `zone` is the abbreviation
    or offset after it. `exact` is true if both denote the same instant. Otherwise the absolute time is only an
    approximation or a lower bound.
    """

    line: int
    what: str
    stamp: WrittenStamp | None = None
    epoch_us: int | None = None
    local: str = ""
    zone: str = ""
    exact: bool = False


class NulRun(Struct, frozen=True):
    """A run of NUL bytes before `line`, which a file system leaves where an unclean shutdown lost lines."""

    line: int
    length: int
    before: WrittenStamp | None
    after: WrittenStamp | None
    text: str = ""


class RoutineLines(Struct, frozen=True):
    """The routine lines of one long log, which `logs/routine/gathered.py` packs until it is known which matter."""

    count: int
    columns: bytes
    text: bytes
    length: int


class OmittedLines(Struct, frozen=True, gc=False):
    """The tasks, updates, sudo commands and logins of one hour of a long log that did not become records."""

    first_us: int
    last_us: int
    count: int


class LineBlock(Struct, frozen=True, gc=False):
    """Consecutive lines of a log from the number `first` on.

    `packed` is their text, compressed with zlib, or None if it was not kept.
    """

    first: int
    lines: int
    packed: bytes | None = None


class ScannedLog(Struct, frozen=True):
    """The result of one pass over a log file. Its size depends on the matches and gaps, not on the number of lines.

    `routine` holds routine lines until it is known which matter, and `alarming` has one example of each unrecognized
    error. `runs_of_hosts` is the coverage per host in a log of several hosts. `moved_lines` describes the original
    layout: `newest first`, or `spaced` with empty lines. If `is_cut` is true, many lines are truncated,
    so the absence of a message proves nothing. `lacks_records` marks an export with only part of a search result.
    """

    path: str
    format: str
    kind: str
    size: int
    sha256: str
    mtime: float | None
    lines: int
    recognized: int
    records: tuple[MatchedLine, ...]
    runs: tuple[CoveredStretch, ...]
    hosts: Mapping[str, int] = field(default_factory=dict)
    programs: frozenset[str] = frozenset()
    whole: bool = True
    hints: tuple[TimeHint, ...] = ()
    nul_runs: tuple[NulRun, ...] = ()
    problems: tuple[str, ...] = ()
    node_hint: str = ""
    routine: RoutineLines | None = None
    moved_lines: frozenset[str] = frozenset()
    is_cut: bool = False
    alarming: tuple[MatchedLine, ...] = ()
    runs_of_hosts: Mapping[str, tuple[CoveredStretch, ...]] = field(default_factory=dict)
    is_converted: bool = False
    is_kernel_only: bool = False
    lacks_records: bool = False
    """True if this file holds only kernel lines. After dating, `programs` are those of all files of its log."""
    lacks_events: bool = False
    """True if a limit made the scan skip events, so that the file is never `whole`."""
    has_thinned_backups: bool = False
    """True if only one successful backup per guest and day was kept."""
    has_thinned_tasks: bool = False
    """True if the tasks that start, stop or move the busiest guests were left out."""
    omitted: tuple[OmittedLines, ...] = ()
    has_most_hints: bool = False
    """True if the limit of time hints was reached."""
    prompt_lines: tuple[int, ...] = ()
    """The lines with a shell prompt in a saved terminal session. Each begins an excerpt with its own order of time."""
    has_only_errors: bool = False
    """True if the typed command selected errors, so that the log cannot show a recovery."""
    boot_parts: tuple[BootPart, ...] = ()
    network_restart_line: int = 0
    """The last line in which a restart of the network was typed, if any."""
    has_skipped_alike: bool = False
    """True if only a sample of the unrecognized errors that begin with the same words was kept."""
    blocks: tuple[LineBlock, ...] = ()
    block_heads: bytes = b""
    """The beginning of each block, which shows its time, as a MessagePack list that is compressed with zlib."""
    """All lines of a system log in blocks, if log excerpts were requested."""

    def line_in_file(self, line: int) -> int:
        """Return the number that a line has in the file as it was saved.

        This undoes the restoration in `moved_lines`: the lines were reversed, or every second line was dropped because
        it was empty.
        """
        if "newest first" in self.moved_lines:
            line = max(self.lines + 1 - line, 1)
        return 2 * line - 1 if "spaced" in self.moved_lines else line


class GuestScan(NamedTuple):
    """A log that a guest wrote. Its routine lines refer to `signatures`, and `node` is empty if it is unknown."""

    guest: str
    node: str
    log: ScannedLog
    signatures: SignatureIndex | None = None


class Setting(Struct, frozen=True):
    """One key of a configuration file with its value as written. Dots separate sections, as in `totem.token`."""

    key: str
    value: str
    line: int
    text: str
    is_cut: bool = False
    """True if a part of its file was not read."""


DOUBTFUL = "?"
"""This prefix marks a node name that may turn out to be some other word."""


class UndatedSnapshot(Struct, frozen=True):
    """Command output whose node and time zone are not yet resolved.

    `local` (`YYYY-MM-DD HH:MM:SS`) and `zone` (an abbreviation or offset) are the time as the output states it, and
    `epoch_us` is set if it states an absolute time. `node` is the node that the output itself names, if any. A name
    with the DOUBTFUL prefix counts only if such a node exists.
    """

    kind: str
    line: int
    text: str
    node: str = ""
    local: str = ""
    zone: str = ""
    epoch_us: int | None = None
    fields: Mapping[str, str] = NO_FIELDS
    rows: tuple[Mapping[str, str], ...] = ()
    derived_texts: frozenset[str] = frozenset()
    """The texts of the dump and its rows that are not in the file verbatim."""

    def taken(self, node: str, epoch_us: int | None = None) -> Self:
        """Return the snapshot with the node and time of its context, unless it states its own."""
        knows_time = bool(self.local) or self.epoch_us is not None
        return replace(self, node=self.node or node, epoch_us=self.epoch_us if knows_time else epoch_us)


class DocumentReading(Struct, frozen=True, kw_only=True):
    """The content of a configuration file or command output. A pasted terminal session can hold several outputs.

    `timezone` is the IANA name that the file states for its node, and `zone_file` holds the bytes of a TZif file.
    `hostname` is the node's own name if the file states it (`etc/hostname`, or `nodename` in `.members`). `aliases`
    maps addresses and other names to node names (`etc/hosts`, `.members`).
    """

    hostname: str = ""
    timezone: str = ""
    zone_file: bytes = b""
    clusters: tuple[Cluster, ...] = ()
    settings: tuple[Setting, ...] = ()
    snapshots: tuple[UndatedSnapshot, ...] = ()
    aliases: Mapping[str, str] = NO_FIELDS
    hints: tuple[TimeHint, ...] = ()
    problems: tuple[str, ...] = ()
    private_names: tuple[tuple[str, str], ...] = ()
    """Names that only the redaction needs, each preceded by its kind."""


class Document(DocumentReading, frozen=True):
    """A configuration file or command output that was read completely, with its content."""

    path: str
    kind: str
    size: int
    sha256: str
    mtime: float | None = None
    lines: int = 0
    node_hint: str = ""
    is_converted: bool = False
    series: tuple[StoredSeries, ...] = ()


class NodeNames(Struct, frozen=True):
    """The identities of all nodes, resolved once after all files are read.

    `nodes` has the short names of all cluster members and of all other nodes with logs. `in_bundle` has those with at
    least one log. `node_of_path` gives the node of each file. `aliases` maps host columns, addresses and long names to
    node names, and `ids` maps corosync node ids to names (`node<id>` until a file names the node).
    """

    nodes: tuple[str, ...]
    in_bundle: frozenset[str]
    node_of_path: Mapping[str, str]
    aliases: Mapping[str, str] = field(default_factory=dict)
    ids: Mapping[int, str] = field(default_factory=dict)
    notes: tuple[str, ...] = ()
    name_bases: Mapping[str, str] = field(default_factory=dict)
    """`assumed` or `placeholder` for each node whose name comes only from a path; see NodeInfo."""

    def is_stray_host(self, host: str) -> bool:
        """Return whether a host column names no known node, as in a line pasted from a guest."""
        return bool(host) and self.aliases.keys().isdisjoint((host, host.lower(), host.partition(".")[0].lower()))

    def node_of_line(self, host: str, path: str) -> str:
        """Return the node that the host column names (exact, lower-case or short), or else the node of the file."""
        for name in (host, host.lower(), host.partition(".")[0].lower()) if host else ():
            if name in self.aliases:
                return self.aliases[name]
        return self.node_of_path.get(path, "unknown")
