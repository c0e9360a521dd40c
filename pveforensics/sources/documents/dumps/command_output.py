"""Shared code for readers of command output. It handles the prompts and marks that surround pasted output."""

import functools
import itertools
import re
from collections.abc import Callable, Iterator, Mapping

from msgspec import Struct, field

from pveforensics.common.grouping import only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.dates import time_in_file_name
from pveforensics.sources.documents.page import LOG_LINE, DocumentPage
from pveforensics.sources.readings import DOUBTFUL, DocumentReading, UndatedSnapshot

_HOST = r"[A-Za-z0-9][\w.-]*"
_WHOLE_HOST = r"[A-Za-z0-9](?:[\w.-]{0,252}\w)?"
_PROMPT = LazyPattern(
    rf"\s*(?:\[?[\w.-]+@(?P<host>{_HOST})[ :][^#$]{{0,200}}(?P<sign>[#$])|(?P<short>{_HOST}):[~/][\w./~-]{{0,200}}[#$])(?:\s+(?P<command>\S.*)?)?$",
    re.ASCII,
)
_REMOTE_COMMAND = LazyPattern(
    rf"\s*(?:(?P<ansible>{_WHOLE_HOST}) \| (?:CHANGED|SUCCESS|FAILED|UNREACHABLE)!? (?:\| rc=\d+ >>|=> \{{)"
    rf"|(?:\S{{0,80}}[$#+] )?ssh (?:-\S+ )*(?:\w+@)?(?P<ssh>{_WHOLE_HOST}) +['\"]?[a-z/].*"
    rf"|(?:ok|changed|failed|fatal): \[(?P<play>{_WHOLE_HOST})\](?:: FAILED!| => \(.*\))? => \{{|\[\d+\] \d\d:\d\d:\d\d \[(?:SUCCESS|FAILURE)\] (?P<pssh>{_WHOLE_HOST}).*)\s*$",
    re.ASCII,
)
"""Lines of Ansible, `ssh` and pssh that name the node on which a command ran."""
_HEADING = LazyPattern(
    rf"\s*[=*#+-]{{2,}}>? *+(?:[Nn]ode|[Hh]ost)?:? *+(?P<heading>{_HOST}) *<?[=*#+-]{{2,}}\s*$", re.ASCII
)
_BANNER = LazyPattern(
    r"\s*[#=*-]{2,}+ *+(?:\[(?P<host>[A-Za-z0-9][\w.-]*)\])? *+(?P<command>[^#=*]{3,120}?) *+[#=*-]{2,}+\s*$"
)
_COMMAND = LazyPattern(
    r"\b(?P<tool>pvecm (?:status|nodes)|corosync-quorumtool|corosync-cfgtool|ha-manager status|journalctl|last\b|timedatectl|date\b|pvesr (?:list|status)|pvesm (?:list|status)"
    r"|zfs list|zpool (?:list|status)|(?:qm|pct) (?:list|config|status)|pveversion|lvs\b|df\b|cat /|ha-manager (?:group)?config|smartctl\b|dmesg\b|ceph\b|pvesh get|systemctl\b)"
)
_ADMINISTRATION = LazyPattern(r"(?:sudo|doas|su|qm|pct|ip|zfs|zpool|vzdump|hostname)\b|pve|.*/var/log/")
_CLIENT_TOOL = LazyPattern(r"(?:ping|nc|dig|traceroute|curl|wget|nmap|docker|kubectl|terraform|tofu|ansible[\w-]*) ")
_BARE_PROMPT = LazyPattern(rf"\s*[#$]\s+(?P<command>{_COMMAND.pattern}.*?)\s*$")
_CAPTION = LazyPattern(r"(?:#{2,6} |\*\*)\S.*|(?:[-*] |\d\. )?[A-Za-z`/].*(?::\**|`.*)\s*$")
"""A heading, or a sentence that ends in a colon or contains code. In notes, such a line takes the place of a prompt."""
_CAPTION_COMMAND = LazyPattern(
    rf"`[#$]? ?(?P<quoted>{_COMMAND.pattern}[^`]*)`|(?P<bare>(?:qm|pct) (?:config|status) \d+|(?:pve[cs][mr]|ha-manager|zpool|zfs|qm|pct) (?:status|list|(?:group|rules )?config)\b)"
)
_CAPTION_FILE = LazyPattern(
    r"(?P<path>/etc/[\w./-]*\w)|\b(?P<name>(?:storage|resources|groups|rules|replication|jobs|datacenter)\.cfg|corosync\.conf)\b"
)
_CAPTION_NODE = LazyPattern(rf"\b[Oo]n (?:node |host )?[`*]*(?P<host>{_WHOLE_HOST})")
_LONGEST_CAPTION = 200
_MARK = LazyPattern(r"(?<!\s)\s+(?:←|<-|⇐|✅|❌|⚠|\N{RIGHTWARDS ARROW}|# <).*$")
_QUOTE = LazyPattern(r"^(?:\s*[>|]\s?)+|^\s*#+ +(?=[A-Z][\w ]{2,30}: )")
_INDENTED_JSON = LazyPattern(r' +(?:"[\w:.-]+" : [\w"+/.,{-]+|\},?)')
"""`ha-manager status -v` prints a dozen such lines for each guest. None of them is a prompt or has a mark."""
_LOOKED_AT = 5000
_LONGEST_SESSION_HEAD = 4000


def strip_mail_marks(line: str) -> str:
    """Return the line without leading mail quotes and trailing annotations such as `<- here`.

    Tabs become two spaces.
    """
    if quote := _QUOTE.match(line):
        line = line[quote.end() :]
    may_have_mark = "<" in line or not line.isascii()
    if may_have_mark:
        line = _MARK.sub("", line)
    return line.rstrip().replace("\t", "  ")


def prompt_command(line: str) -> tuple[str, str] | None:
    """Return the node (possibly empty) and the command of a prompt or banner line, or None for any other line."""
    found = _PROMPT.match(line)
    if found:
        command = (found["command"] or "").strip()
        is_workstation = _CLIENT_TOOL.match(command) or (found["sign"] == "$" and not _needs_node(command))
        return "" if is_workstation else found["host"] or found["short"], command
    if found := _BARE_PROMPT.match(line):
        return "", found["command"]
    found = _BANNER.match(line)
    if found and _COMMAND.search(found["command"]):
        return found["host"] or "", found["command"].strip()
    return None


def _needs_node(command: str) -> bool:
    """Return whether a command of an ordinary user suggests a node. `ping` or `ssh` is typed on a workstation too."""
    return bool(_COMMAND.match(command) or _ADMINISTRATION.match(command))


def caption_command(line: str) -> tuple[str, str] | None:
    """Return the node (possibly empty) and the command that a sentence or heading introduces, or None.

    A file name stands for the command that prints the file. Any word may follow "on", so the node is doubtful.
    """
    if len(line) > _LONGEST_CAPTION or not _CAPTION.match(line) or LOG_LINE.match(line):
        return None
    if found := _CAPTION_COMMAND.search(line):
        command = found["quoted"] or found["bare"]
    elif found := _CAPTION_FILE.search(line):
        command = f"cat {found['path'] or '/' + found['name']}"
    else:
        return None
    location = _CAPTION_NODE.search(line)
    return f"{DOUBTFUL}{location['host']}" if location else "", command.strip()


def node_asked(line: str) -> str:
    """Return the node that a line of Ansible, pssh or `ssh` addresses, or an empty string."""
    found = _REMOTE_COMMAND.match(line)
    return found[found.lastgroup or 0] if found else ""


def _node_of_heading(line: str) -> str:
    """Return the node whose output begins below a line of Ansible, `ssh` or a shell loop.

    A heading such as `== pve1 ==` may hold any word, so its name is marked as doubtful.
    """
    heading = _HEADING.match(line)
    return node_asked(line) or (f"{DOUBTFUL}{heading['heading']}" if heading else "")


def node_of_prompts(head: bytes) -> str:
    """Return the node in the prompts at the beginning of a file, or an empty string unless there is exactly one."""
    lines = head[:_LONGEST_SESSION_HEAD].decode("utf-8", "replace").splitlines()
    prompts = (prompt_command(line) for line in lines if "@" in line)
    nodes = {node for node, _ in filter(None, prompts) if node}
    return only_name(nodes)


def is_terminal_session(text: bytes) -> bool:
    """Return whether a text shows commands together with their output, which may include error messages."""
    lines = text[:_LONGEST_SESSION_HEAD].decode("utf-8", "replace").splitlines()
    return any(prompt_command(line) or node_asked(line) for line in lines)


def plain_lines(page: DocumentPage) -> tuple[str, ...]:
    """Return the first non-blank lines of a page without mail marks. Readers recognize a page by these lines."""
    return _plain(page.lines)


@functools.lru_cache(maxsize=1)  # All readers examine the same page in turn.
def _plain(lines: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(strip_mail_marks(line) for line in itertools.islice(filter(str.strip, lines), _LOOKED_AT))


@functools.lru_cache(maxsize=1024)  # Several readers go through the same page.
def _examine_line(line: str) -> tuple[str, str, str | None]:
    """Return a line without mail marks, the node that it names, and its command if it is a prompt."""
    if _INDENTED_JSON.fullmatch(line):
        return line, "", None
    node, command = prompt_command(line) or caption_command(line) or (_node_of_heading(line), None)
    return strip_mail_marks(line), node, command


class DumpDraft(Struct):
    """A dump that is still being read. If it has no text of its own, its first row is quoted."""

    line: int = 1
    text: str = ""
    node: str = ""
    fields: dict[str, str] = field(default_factory=dict)
    rows: list[dict[str, str]] = field(default_factory=list)

    def finish(self, kind: str, epoch_us: int | None = None) -> UndatedSnapshot:
        """Return the finished snapshot."""
        line, text = self.line, self.text.strip()[:300]
        if self.rows and not text:
            line, text = int(self.rows[0]["line"]), self.rows[0]["text"]
        return UndatedSnapshot(
            kind, line, text, node=self.node, epoch_us=epoch_us, fields=self.fields, rows=tuple(self.rows)
        )


class CommandOutput:
    """A cursor over the lines of a page that collects the dumps that a reader builds.

    `number` is the number of the current line, and `text` is its quoted form. `command` is the typed command if the
    line is a prompt, and None otherwise. `node` is the last node that a prompt or heading named.
    """

    def __init__(self, page: DocumentPage) -> None:
        """Start before the first line of the page."""
        self.node, self.number, self.text = "", 1, ""
        self.command: str | None = None
        self.dumps: list[DumpDraft] = []
        self._page = page
        self._rows: list[dict[str, str]] = []

    def __iter__(self) -> Iterator[str]:
        """Yield the non-blank lines without mail marks, and track the command and the node."""
        for line in self.as_written():
            self.text, node, self.command = _examine_line(line)
            self.node = node or self.node
            yield self.text

    def printed(self) -> Iterator[str]:
        """Yield the lines that are not prompts."""
        return (text for text in self if self.command is None)

    def as_written(self) -> Iterator[str]:
        """Yield the non-blank lines unchanged. This suits files that were not copied from a terminal."""
        for number, line in self._page.filled():
            self.number, self.text = number, line
            yield line

    def find(self, word: str, text: str) -> None:
        """Move to the first line that contains `word` as a JSON string, and use `text` as its quotation."""
        self.number, self.text = self._page.line_with(word), text

    @property
    def rows(self) -> list[dict[str, str]]:
        """The rows of the latest dump, or of the entire page if no dump has been started."""
        return self.dumps[-1].rows if self.dumps else self._rows

    def begin(self, **fields: str) -> DumpDraft:
        """Start a new dump that quotes the current line."""
        self.dumps.append(DumpDraft(self.number, self.text, self.node, fields))
        return self.dumps[-1]

    def dump_of_node(self) -> DumpDraft:
        """Return the latest dump if it belongs to the current node, and otherwise start one."""
        return self.dumps[-1] if self.dumps and self.dumps[-1].node == self.node else self.begin()

    def add(self, columns: Mapping[str, str]) -> None:
        """Add a row with the current line as its evidence."""
        self.rows.append({**columns, **self.line_and_text()})

    def line_and_text(self) -> dict[str, str]:
        """Return the columns `line` and `text`, which cite the current line."""
        return cite_line(self.number, self.text)

    def reading(self, kind: str, *, runs: bool = False) -> DocumentReading:
        """Return the dumps as a reading, dated by the timestamp in the file name.

        If the dumps are separate `runs` of a command and there are several, the file name dates none of them.
        """
        at = None if runs and len(self.dumps) > 1 else time_in_file_name(self._page.path)
        return DocumentReading(snapshots=tuple(dump.finish(kind, at) for dump in self.dumps))

    def table(
        self, kind: str, rows: list[dict[str, str]] | None = None, fields: dict[str, str] | None = None
    ) -> DocumentReading:
        """Return the given rows, or all collected rows, as one dump of the node that was named last."""
        self.dumps = [DumpDraft(node=self.node, fields=fields or {}, rows=self._rows if rows is None else rows)]
        return self.reading(kind)


def decimal_node_id(word: str) -> str:
    """Return a corosync node ID in decimal, even if it is written in hexadecimal. Other text is returned unchanged."""
    try:
        return str(int(word, 16 if word.lower().startswith("0x") else 10))
    except ValueError:
        return word


def cite_line(number: int, text: str) -> dict[str, str]:
    """Return the columns `line` and `text` of a row."""
    return {"line": str(number), "text": text.strip()[:300]}


def score_by_lines(
    *patterns: LazyPattern, sure: float = 0.9, least: int | None = None
) -> Callable[[DocumentPage], float]:
    """Return a scoring function that gives `sure` if every pattern, or `least` of them, matches a line."""

    def score(page: DocumentPage) -> float:
        lines = plain_lines(page)
        matches = (any(map(pattern.search, lines)) for pattern in patterns)
        is_recognized = all(matches) if least is None else sum(matches) >= least
        return sure if is_recognized else 0.0

    return score


def score_by_most_lines(
    pattern: LazyPattern, share: float = 0.8, own_path: LazyPattern | None = None
) -> Callable[[DocumentPage], float]:
    """Return a scoring function for pages in which at least the given share of lines matches the pattern.

    One line is enough at the `own_path` of such a file, which can have been saved with the text of a mail around it.
    """

    def score(page: DocumentPage) -> float:
        lines = plain_lines(page)
        count = sum(1 for line in lines if pattern.match(line))
        if lines and count >= share * len(lines):
            return 0.95
        return 0.6 if count and own_path and own_path.search(page.path) else 0.0

    return score
