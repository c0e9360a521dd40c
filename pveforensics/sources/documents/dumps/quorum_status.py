"""Reads `pvecm status` and `pvecm nodes`.

It also reads `corosync-quorumtool -s`, `-siH`, `-l` and `-p` (corosync:tools/corosync-quorumtool.c).
"""

import re
from collections.abc import Iterator

from msgspec import field
from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import (
    CommandOutput,
    DumpDraft,
    cite_line,
    decimal_node_id,
    score_by_lines,
)
from pveforensics.sources.documents.dumps.dates import WrittenDate, find_date, time_in_file_name
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, TimeHint, UndatedSnapshot

KIND = "quorum_status"

_SECTIONS = {
    "cluster information": "cluster",
    "quorum information": "quorum",
    "votequorum information": "votes",
    "membership information": "members",
}
_NO_SECTION = "picked"
_QUORUM_TOOL_KEYS = LazyPattern(
    "quorum provider|expected votes|highest expected|total votes|ring id|quorate|config version|secure auth|node id"
)
"""Keys that no other tool prints."""
_NAMES = {
    "quorum provider": "provider",
    "expected votes": "expected_votes",
    "highest expected": "highest",
    "total votes": "total",
}
_PAIR = LazyPattern(r"^\W{0,4}(?P<key>[A-Za-z][A-Za-z ]{2,24}?)\s*:(?:\s+(?P<value>.*)|\s*)$")
_OWN_KEY = r"(?:Config Version|Secure auth|Quorum provider|Node ID|Ring ID|Quorate|Expected votes|Highest expected|Total votes):"
_JOINED = LazyPattern(rf"{_OWN_KEY}.{{1,200}}?(?:{_OWN_KEY}|Quorum:|Flags:)")
"""Matches a line into which several lines of the output were joined, as chats and `paste` do."""
_LINE_START = LazyPattern(
    rf"(?={_OWN_KEY}|(?:Name|Transport|Date|Nodes|Quorum|Flags):|(?:Cluster|Quorum|Votequorum|Membership) information"
    r"|Nodeid\s+Votes|(?<=\s)0x[0-9a-f]{8}\s+\d+\s)|-{5,}"
)
_CUT_PAIR = LazyPattern(rf"(?:{_OWN_KEY}|\b(?:Expected|Highest|Total|Node|Ring|Quorum:?))\s*$")
"""Matches the beginning of a pair at the end of joined lines that were wrapped again."""
_BETWEEN_LINES = " \t,;|/"
_HEAD_ROW = LazyPattern(r"^\s*Nodeid\s+Votes\b(?P<rest>.*)$", re.IGNORECASE)
_ROW = LazyPattern(r"^\s*(?P<id>0x[0-9a-fA-F]{1,8}|\d{1,10})\s+(?P<votes>\d{1,6})\s+(?P<rest>\S.*)$")
_DEVICE = LazyPattern(r"(?P<state>NR|N?A,N?V,N?MW)(?:\s+(?P<rest>.*)|$)")
_SEPARATOR_LINE = LazyPattern(r"^(?=.*[-~=_]{3})[\W_]*+$")
_ADDRESS = LazyPattern(r"[\d.]+|[0-9a-fA-F:]*:[0-9a-fA-F:.]*")


class _QuorumDump(DumpDraft):
    """A dump with its sections so far, whether its member table has a QDevice column, and the line of its date."""

    sections: list[str] = field(default_factory=list)
    device: bool = False
    date: int = 0


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each status output in the page.

    If there is only one, a UTC timestamp in the file name dates it. Its `Date:` line then reveals the node's offset.
    """
    dumps = [dump for dump in _parse_dumps(page) if dump.sections and (dump.fields or dump.rows)]
    at = time_in_file_name(page.path) if len(dumps) == 1 else None
    snapshots = tuple(_snapshot(dump, at) for dump in dumps)
    hints = tuple(
        TimeHint(dump.date, "Date: beside the stamp in the file name", None, at, one.local, one.zone, exact=True)
        for dump, one in zip(dumps, snapshots, strict=True)
        if at is not None and one.local
    )
    return DocumentReading(snapshots=snapshots, hints=hints)


def _parse_dumps(page: DocumentPage) -> list[_QuorumDump]:
    """Split the page into dumps and fill them section by section. Every prompt starts a dump, so some stay empty."""
    dumps: list[_QuorumDump] = []
    section = ""
    trusts_unknown_keys = True
    output = CommandOutput(page)
    for text, is_prompt in _original_lines(output):
        new_dump = _QuorumDump(output.number, text, output.node)
        if is_prompt:
            section = ""
            dumps.append(new_dump)
            continue
        # A chat or a forum may put Markdown around a heading.
        heading = _SECTIONS.get(text.strip().strip("#*_ ").lower())
        if heading or _HEAD_ROW.match(text):
            section = heading or "members"
            trusts_unknown_keys = True
            _open_section(dumps, section, new_dump, is_title=bool(heading))
        if heading or _SEPARATOR_LINE.match(text):
            continue
        if section == "members":
            _take_member(dumps[-1], output.number, text)
        elif section:
            # After a line that is not a pair (damage, or the end of the dump), only this tool's own keys are trusted.
            trusts_unknown_keys = _take_pair(
                dumps[-1], section, output.number, text, trusts_unknown_keys=trusts_unknown_keys
            )
        else:
            _take_grepped_pair(dumps, new_dump, output.number, text)
    return dumps


def _take_grepped_pair(dumps: list[_QuorumDump], new_dump: _QuorumDump, number: int, text: str) -> None:
    """Store a `Key: value` line that has no section title above it, as `pvecm status | grep Quorate` prints it.

    Only keys that are unique to the quorum tools count. The line joins the last dump, unless that dump has real
    sections or already has this key. It then belongs to another run of the command, for which `new_dump` is appended.
    """
    key, _ = _read_pair(text)
    if not _QUORUM_TOOL_KEYS.fullmatch(key):
        return
    if not dumps or dumps[-1].sections not in ([], [_NO_SECTION]) or _field_of(key) in dumps[-1].fields:
        dumps.append(new_dump)
    dumps[-1].sections = [_NO_SECTION]
    _take_pair(dumps[-1], _NO_SECTION, number, text, trusts_unknown_keys=False)


def _original_lines(output: CommandOutput) -> Iterator[tuple[str, bool]]:
    """Yield the lines as the tool printed them, each with whether it is a prompt.

    A line such as `Quorate: Yes, Total votes: 3` is split into its parts. The first of them may be the prompt.
    """
    carried = ""
    for line in output:
        text = f"{carried} {line}" if carried and output.command is None else line
        is_joined = _JOINED.search(text) is not None
        cut = _CUT_PAIR.search(text) if is_joined else None
        carried = cut[0] if cut else ""
        first, *rest = _LINE_START.split(text.removesuffix(carried)) if is_joined else (text,)
        if first.strip():
            yield first, output.command is not None
        parts = (part.strip(_BETWEEN_LINES).removesuffix("\\n") for part in rest)
        yield from ((part, False) for part in parts if part)


def _read_pair(text: str) -> tuple[str, str]:
    """Return the lowercase key and the value of a line, or two empty strings if it is not a pair."""
    found = _PAIR.match(text)
    return (" ".join(found["key"].lower().split()), (found["value"] or "").strip()) if found else ("", "")


def _field_of(key: str) -> str:
    return _NAMES.get(key, key.replace(" ", "_"))


def _open_section(dumps: list[_QuorumDump], section: str, new_dump: _QuorumDump, *, is_title: bool) -> None:
    """Record that a section of `pvecm status` begins. Each of the `dumps` holds one run of the command.

    The tool prints its sections in a fixed order, so a repeated or earlier section belongs to the next run, for which
    `new_dump` is appended. So does a section below grepped lines that had no section. `is_title` is true for a title
    such as `Membership information`, and false for the column heading of the member table.
    """
    if not dumps:
        dumps.append(new_dump)
    elif not dumps[-1].sections:  # A prompt started this dump, which now quotes its first heading instead.
        dumps[-1].line, dumps[-1].text = new_dump.line, new_dump.text
    else:
        order = tuple(_SECTIONS.values())
        previous = dumps[-1].sections[-1]
        if previous == section and not is_title:
            return  # The title above this column heading has already opened the section.
        if previous == _NO_SECTION or order.index(previous) >= order.index(section):
            dumps.append(new_dump)
    dumps[-1].sections.append(section)


def _take_pair(dump: _QuorumDump, section: str, number: int, text: str, *, trusts_unknown_keys: bool) -> bool:
    """Store a `Key: value` line of `pvecm status` in the dump, and return the next value of `trusts_unknown_keys`.

    While that flag is true, every key is stored. It turns false at the first line that is not a pair, because the text
    below may come from another tool. From then on, only keys that are unique to the quorum tools are stored.
    """
    key, value = _read_pair(text)
    if not key or (not trusts_unknown_keys and not _QUORUM_TOOL_KEYS.fullmatch(key)):
        return False
    name = _field_of(key)
    if name == "quorum" and section != "cluster":
        value, _, rest = value.partition(" ")
        dump.fields["blocked"] = "yes" if "blocked" in rest.lower() else "no"
    elif name == "quorate":
        value = value.partition(" ")[0].lower()
        dump.line, dump.text = number, text  # Findings quote this line.
    elif name == "node_id":
        value = decimal_node_id(value)
    elif name == "date":
        dump.date = number
    elif name in ("flags", "expected_votes", "total"):  # Findings about votes quote these lines.
        dump.fields |= {f"{name}_line": str(number), f"{name}_text": text.strip()[:300]}
    dump.fields[name] = value
    return trusts_unknown_keys


def _take_member(dump: _QuorumDump, number: int, text: str) -> None:
    """Add a line of the member table as a row. From the heading, note whether the table has a QDevice column."""
    if head := _HEAD_ROW.match(text):
        dump.device = "qdevice" in head["rest"].lower()
    elif found := _ROW.match(text):
        rest = found["rest"].strip()
        state = _DEVICE.match(rest)
        # Without a QDevice column, a lone word such as `NR` is the name of the node and not a QDevice state.
        if state and not dump.device and not state["rest"]:
            state = None
        parts = (state["rest"] or "" if state else rest).replace("(local)", "").split()
        row = {"nodeid": decimal_node_id(found["id"]), "votes": found["votes"], "name": parts[0] if parts else ""}
        local = "yes" if "(local)" in rest else "no"
        dump.rows.append({**row, "qdevice": state["state"] if state else "", "local": local, **cite_line(number, text)})


def _snapshot(dump: _QuorumDump, epoch_us: int | None) -> UndatedSnapshot:
    """Return the finished snapshot, dated by its `Date:` line. The `(local)` row supplies its node and node ID."""
    fields = dump.fields
    own = next((row for row in dump.rows if row["local"] == "yes"), None)
    if own is not None:
        fields.setdefault("node_id", own["nodeid"])
        dump.node = own["name"] if own["name"] and not _ADDRESS.fullmatch(own["name"]) else dump.node
    if not fields.get("quorate"):  # An excerpt without the `Quorate:` line may still imply its value.
        if fields.get("blocked") == "yes":
            fields["quorate"] = "no"
        elif "Quorate" in fields.get("flags", "").split():
            fields["quorate"] = "yes"
    stated = find_date(fields.get("date", "")) or WrittenDate("")
    return replace(dump.finish(KIND, epoch_us), local=stated.local, zone=stated.zone)


_TYPICAL_LINE_STARTS = (*_SECTIONS, r"nodeid\s+votes", *_QUORUM_TOOL_KEYS.pattern.split("|"))
_ASKED = LazyPattern(r"\b(?:pvecm status|corosync-quorumtool)\b")
_SCORE = score_by_lines(
    _ASKED, *(LazyPattern(rf"^\W*{name}\b", re.IGNORECASE) for name in _TYPICAL_LINE_STARTS), least=2
)
_SCORE_OF_JOINED = score_by_lines(LazyPattern(_JOINED.pattern))


def _score(page: DocumentPage) -> float:
    """Recognize the output by two of its lines, which may have been joined into one."""
    return _SCORE(page) or _SCORE_OF_JOINED(page)


READERS = (DocumentReader(KIND, _score, read, pasted=True),)
