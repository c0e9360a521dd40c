"""Extracts context from a saved terminal session: the files that it prints, and the node and date above a log."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise, takewhile

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import caption_command, node_of_prompts, prompt_command
from pveforensics.sources.documents.dumps.dates import find_date
from pveforensics.sources.documents.page import LOG_LINE, DocumentPage
from pveforensics.sources.readings import ScannedLog, TimeHint

_SHOWN = (
    (LazyPattern(r"(?a)(?:cat|less|more) (/[\w./@:+-]+)$"), "{}"),
    (LazyPattern(r"(?a)qm config (\d{3,9})\b"), "/etc/pve/qemu-server/{}.conf"),
    (LazyPattern(r"(?a)pct config (\d{3,9})\b"), "/etc/pve/lxc/{}.conf"),
    (LazyPattern(r"ha-manager (?:config)$"), "/etc/pve/ha/resources.cfg"),
    (LazyPattern(r"ha-manager groupconfig$"), "/etc/pve/ha/groups.cfg"),
    (LazyPattern(r"ha-manager rules config$"), "/etc/pve/ha/rules.cfg"),
    (LazyPattern(r"hostname(?: -s)?$"), "/etc/hostname"),
)
"""Commands that print a file unchanged, each with the path of that file."""

_PROSE = LazyPattern(r"#{2,6} |\*\*|[A-Z][\w']*,?(?: \S+){2}")
"""A heading or a sentence, which ends a file in a page of notes. No setting begins with a capitalized word."""
_LINES_BETWEEN_BLOCKS = 3
_CONTINUATION = " " * 16
"""journalctl indents the further lines of a message by the width of its header, which is at least that of a timestamp."""
_SETTING = LazyPattern(r"[a-z][\w.-]*(?::| \{)|[\s#\[}]")
_GUEST_NAME = LazyPattern(
    r"(?:host)?name: (\S+)|\s*\d{3,9} +(?:(\S+) +(?:running|stopped) |(?:running|stopped) +(?:\S+ +)?(\S+)\s*$)"
)
"""A name in the configuration of a guest, or in a row of `qm list` or `pct list`."""
_ENTERS_GUEST = LazyPattern(r"(?:pct (?:enter|console)|qm terminal) ")
_PROXMOX_COMMAND = LazyPattern(r"\b(?:pve|proxmox|corosync|ha-manager|qm |pct |vzdump)")


def guests_with_prompts(lines: Sequence[str]) -> set[str]:
    """Return the hosts in the root prompts of a session that the session itself shows to be guests."""
    candidates = (line for line in lines if line.startswith(("root@", "[root@")))
    prompts = [prompt for prompt in map(prompt_command, candidates) if prompt and prompt[0]]
    hosts = {host for host, _ in prompts}
    if len(hosts) < 2:
        return set()
    named = {found[found.lastindex or 0].partition(".")[0] for found in map(_GUEST_NAME.match, lines) if found}
    entered = {host for (_, command), (host, _) in pairwise(prompts) if _ENTERS_GUEST.match(command)}
    # A guest can itself be a node, a QDevice or a backup server.
    nodes = {host for host, command in prompts if _PROXMOX_COMMAND.search(command)}
    return hosts.intersection(named | entered) - nodes


def path_shown_by(command: str) -> str:
    """Return the path of the file that a command prints, or an empty string if it prints no known file."""
    bare = re.sub(r"^sudo |\s+2>\S+$|;\s*$", "", command)
    for pattern, path in _SHOWN:
        if found := pattern.match(bare):
            return path.format(*found.groups())
    return ""


def shown_files(page: DocumentPage) -> Iterator[tuple[DocumentPage, str]]:
    """Yield a page for each file that a session prints, with the node of its prompt. Line numbers are preserved."""
    prompts = [(index, *typed) for index, line in enumerate(page.lines) if (typed := _introduced_command(line))]
    ends = [*(index for index, _, _ in prompts[1:]), len(page.lines)]
    # Without any prompt, `ends` has one element too many.
    for (index, node, command), end in zip(prompts, ends, strict=False):
        if path := path_shown_by(command):
            lines = page.lines[index + 1 : end]
            if "@" not in page.lines[index]:
                lines = _first_block(lines)
            if not prompt_command(page.lines[index]):
                lines = _settings_below_caption(lines)
                if not lines:
                    continue
            data = "\n".join((*lines, "")).encode("utf-8", "surrogatepass")
            yield replace(page, path=page.path + path, data=data, lines=("",) * (index + 1) + lines), node


def page_without_log(page: DocumentPage) -> DocumentPage | None:
    """Return the page without its log messages, or None if nothing else is in it."""
    lines = tuple(_blank_messages(page.lines))
    if not any(map(str.strip, lines)):
        return None
    return replace(page, data="\n".join((*lines, "")).encode("utf-8", "surrogatepass"), lines=lines)


def _blank_messages(lines: Sequence[str]) -> Iterator[str]:
    """Yield the lines with each log message blanked. A message of several lines can quote the output of a command."""
    is_message = False
    for line in lines:
        is_message = bool(LOG_LINE.match(line)) or (is_message and line.startswith(_CONTINUATION))
        yield "" if is_message else line


def _first_block(lines: tuple[str, ...]) -> tuple[str, ...]:
    """Return the lines up to the gap that two fences and a sentence leave between the code blocks of notes."""
    filled = [index for index, line in enumerate(lines) if line.strip()]
    ends = (above + 1 for above, below in pairwise(filled) if below - above > _LINES_BETWEEN_BLOCKS)
    return lines[: next(ends, len(lines))]


def _settings_below_caption(lines: tuple[str, ...]) -> tuple[str, ...]:
    """Return the lines up to the next sentence if they are settings. A mere mention of a file shows nothing of it."""
    block = tuple(takewhile(lambda line: not _PROSE.match(line), lines))
    filled = [line for line in block if line.strip()]
    return block if len(filled) > 1 and all(map(_SETTING.match, filled)) else ()


def _introduced_command(line: str) -> tuple[str, str] | None:
    """Return the node and the command of a prompt, or of a sentence that takes its place."""
    may_be_prompt = "#" in line or "$" in line
    return (prompt_command(line) if may_be_prompt else None) or caption_command(line)


_SHOWS_LOG = LazyPattern(r"\b(?:journalctl|dmesg|systemctl status)\b|/var/log/")
_ONLY_ERRORS = LazyPattern(
    r"\bjournalctl\b[^|]*\s(?:-[a-z]{0,4}p ?|--priority[ =])(?:\w+\.\.)?(?:emerg|alert|crit|err|warning|[0-4])(?![\w.])"
    r"|(?:\bz?e?grep(?: -[iEaehnP]+)*|\bjournalctl\b[^|]*\s(?:-g|--grep))[ =](?!.*(?i:start))"
    r"['\"(]*(?:[\w .-]+\\?\|)*(?i:err|fail|crit|warn|fatal)"
)
_RESTARTS_NETWORK = LazyPattern(
    r"(?:sudo )?(?:systemctl (?:restart|reload) networking|(?:service |/etc/init\.d/)networking re"
    r"|ifreload (?!.*(?:-[a-z]*[sn]\b|--syntax|--no-act))|ifdown |ip link set .* down\b)"
)
_MOST_LINES = 100
_ODD_DAY = LazyPattern(r"(?<!\d)(20\d\d)[./](\d\d)[./](\d\d)(?=[ T]\d\d:)")
_CLOCK_TIME = LazyPattern(r"\d:\d\d")
"""Every date that counts has a time of day. This quick search spares most lines the slower ones."""
_NO_SECONDS = LazyPattern(r"(?<![\d:])(\d\d:\d\d)(?![\d:])")
_END_OF_RANGE = LazyPattern(r"(?<=[ (\[]\d\d:\d\d)-\d\d:\d\d(?![\d:])|(?<=\d:\d\d) ?-\d\d:\d\d:\d\d")
"""The second time in `10:05-10:30`. A program prints a UTC offset only after seconds or a `T`, and without seconds."""
_UNRELATED_DATE = LazyPattern(
    r"Linux version|#\d+ SMP|not ?(?:before|after)|valid|expires|\b(?:since|until|before|ago|installed|bought|built|created|updated|upgraded|released)\b",
    re.IGNORECASE,
)
"""Words that mark a date as unrelated to the session, such as a build date or the expiry of a certificate."""


def heed_words_above(scan: ScannedLog, head: bytes) -> ScannedLog:
    """Return the log with the context from the lines above it.

    The prompt names the node if the log itself names none. The newest date becomes a hint for the year.
    """
    node = "" if scan.hosts else node_of_prompts(head)
    hosts = {node: scan.lines} if node else scan.hosts
    commands = _typed_commands(head)
    queries = [command for command in commands.values() if _SHOWS_LOG.search(command)]
    has_only_errors = bool(queries) and all(map(_ONLY_ERRORS.search, queries))
    restarts = (number for number, command in commands.items() if _RESTARTS_NETWORK.match(command))
    return replace(
        scan,
        hosts=hosts,
        hints=(*scan.hints, *_newest_date_above(scan, head)),
        prompt_lines=() if scan.moved_lines else tuple(commands),
        whole=scan.whole and not has_only_errors,
        has_only_errors=has_only_errors,
        network_restart_line=0 if scan.moved_lines else max(restarts, default=0),
    )


def _typed_commands(head: bytes) -> dict[int, str]:
    """Return the commands that were typed, by the number of their line."""
    lines = head.decode("utf-8", "replace").split("\n")
    candidates = ((number, line) for number, line in enumerate(lines, 1) if "#" in line or "$" in line)
    return {number: prompt[1] for number, line in candidates if (prompt := prompt_command(line.rstrip()))}


def _newest_date_above(scan: ScannedLog, head: bytes) -> list[TimeHint]:
    """Return a hint for the newest date above the first log line, or an empty list if there is no date.

    Anybody can have typed that date, so its offset counts only if the log lines have none.
    """
    has_own_offset = any(run.first.zone and run.first.epoch_us is not None for run in scan.runs)
    lines = head[:16384].decode("utf-8", "replace").splitlines()[:_MOST_LINES]
    above = takewhile(lambda line: not LOG_LINE.match(line), lines)
    dates = [
        (stated, number, line)
        for number, line in enumerate(above, 1)
        if _CLOCK_TIME.search(line) and (stated := find_date(_as_commands_print(line)))
    ]
    for stated, number, line in sorted(dates, key=lambda date: date[0].local, reverse=True):
        if not _UNRELATED_DATE.search(line):
            zone = "" if has_own_offset and not stated.zone.isalpha() else stated.zone
            return [TimeHint(number, "date above the log", local=stated.local, zone=zone)]
    return []


def _as_commands_print(line: str) -> str:
    """Return the line with its date normalized, for example from `2026/03/14 02:14` to `2026-03-14 02:14:00`."""
    with_one_time = _END_OF_RANGE.sub("", line)
    return _NO_SECONDS.sub(r"\1:00", _ODD_DAY.sub(r"\1-\2-\3", with_one_time))
