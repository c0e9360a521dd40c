"""Recognizes command output that is not analyzed, so that an attached file is identified instead of rejected."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.collect_manifest import OTHER_COMMAND
from pveforensics.sources.documents.dumps.command_output import CommandOutput, plain_lines, prompt_command
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

_FIRST_LINES = 5
_BEGINNINGS = LazyPattern(
    r"(?a)^\s*(?:"
    r"all pools are healthy|no pools available|NAME\s+MAJ:MIN\b|total\s+used\s+free\b|TARGET\s+SOURCE\s+FSTYPE\b|\S+ on /\S* type \w+ \("
    r"|\w[\w.-]*(?:@\w+)?\s+(?:UP|DOWN|UNKNOWN|LOWERLAYERDOWN)\s+(?:[0-9a-f.:]+/\d+|[0-9a-f:]{17}|$)|driver: \w+$"
    r"|Reference ID\s+:|MS Name/IP address\b|remote\s+refid\s+st\b|\d\d:\d\d:\d\d up .*load average:|(?:reboot )?system boot\s+\d{4}-\d\d-\d\d"
    r"|Linux [\w.-]+ \d+\.\d+\.\d+\S* #\d|PV\s+VG\s+Fmt\b|VG\s+#PV\b|Architecture:\s+\w+|USER\s+PID\s+%CPU\b|PID\s+(?:USER|PPID|TTY)\b|Netid\s+State\b"
    r"|Kernel IP routing table|default via [\d.]+ dev|UNIT FILE\s+STATE\b|Module\s+Size\s+Used by\b|Node\s+SN\s+Model\b|Listing\.\.\."
    r"|Error: Corosync config '[^']*' does not exist|SEL has no entries|No entries found"
    r")"
)
"""The first lines of commands that users are commonly asked to run, with or without a prompt above them."""
_CONSOLE = LazyPattern(
    r"^\(initramfs\)|Dropping to a shell!|^BusyBox v\d|You are in emergency mode\.|^grub rescue>|^Entering rescue mode"
)
"""The console of a node that failed to boot."""


def score(page: DocumentPage) -> float:
    """Return the lowest accepted score for a typed command, a known first line, or a rescue shell."""
    lines = plain_lines(page)
    first = lines[:_FIRST_LINES]
    # The heading of `pveforensics collect` has its own reader.
    prompts = filter(None, (prompt_command(line) for line in first if not line.startswith("### [")))
    typed = any(command for _, command in prompts)
    return 0.5 if typed or any(map(_BEGINNINGS.match, first)) or any(map(_CONSOLE.search, lines)) else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with the first `command` in the page, if it shows one."""
    output = CommandOutput(page)
    commands = [(output.number, output.command) for _ in output if output.command]
    number, command = commands[0] if commands else (1, "")
    text = page.lines[number - 1].strip()[:200]
    return DocumentReading(
        snapshots=(UndatedSnapshot(OTHER_COMMAND, number, text, node=output.node, fields={"command": command}),)
    )


READERS = (DocumentReader(OTHER_COMMAND, score, read),)
