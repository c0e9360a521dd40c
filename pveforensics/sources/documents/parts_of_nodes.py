"""Splits a text with the output of several nodes, as produced by Ansible, pssh or a loop over `ssh`."""

import json
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from pveforensics.bundle.layouts import guess_node_from_path
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import node_asked, prompt_command
from pveforensics.sources.documents.terminal_session import guests_with_prompts

_HOST = r"[A-Za-z0-9](?:[\w.-]{0,252}\w)?"
_HEADING = LazyPattern(
    rf"(?P<before>(?P<drawn>[=*#+>~-]{{2,40}}|#)? *(?P<word>(?:[Nn]ode|NODE|[Hh]ost|HOST|[Ss]erver|[\w /-]{{2,40}} on)\b:? +)?)(?P<host>{_HOST})"
    rf"(?P<after>(?(drawn)(?: \([\d.:a-f]+\))?(?::? [a-z][\w /-]{{1,40}})?)(?: *[=*#+<~-]{{2,40}}|:)?)$",
    re.ASCII,
)
"""The heading that a shell loop prints above the output of each node."""
_UNDECORATED_FORM = LazyPattern(r"#? *\0:?")
"""The form of an undecorated heading, which any word could match.

Such a name counts only if it differs from the first one by nothing but its number.
"""
_NUMBER = LazyPattern(r"\d+(?:\.\D.*)?$")
_TITLE = LazyPattern(r"[A-Z][a-z]+")
"""A capitalized word, which is more likely a section title than a node name."""
_PREFIX = re.compile(rf"(?!\d+-)({_HOST}): ?".encode())
_QUOTED = re.compile(rb'\s*("(?:[^"\\]|\\["\\/bfnrt]|\\u[0-9a-f]{4})*"),?\s*$')
_MAIL = LazyPattern(r"^(?:> )+")
_COMMENT = re.compile(rb"(?:#|//) +\S+ +\S+ +\S")
_TIME_OF_DAY = re.compile(rb"\d\d:\d\d")
_VARYING = re.compile(rb"-?\d+|^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Ju[nl]|Aug|Sep|Oct|Nov|Dec)$")
"""The parts of a first word in which the outputs of one command differ."""
_LIST_BEGINS = (b'_lines": [', b'"msg": [')
_LONGEST_HEADING = 200
_MOST_LINES = 10_000_000
"""The limit on the lines of all parts together, including the blank ones."""
_MAX_LINES_ABOVE_HEADING = 3
"""The number of non-blank lines that may precede a first heading of any form, such as the loop itself."""
_MAX_LINES_OF_PREFACE = 40
"""The number of non-blank lines, such as notes on the work, that may precede a first heading that is drawn with marks."""


def parts_of_nodes(text: bytes) -> Mapping[str, bytes]:
    """Return the text of each node, or an empty mapping if the text has no such parts.

    The lines of other nodes are blanked, which preserves line numbers. Lines of no node, such as a log above the first
    heading, are returned under an empty name if they are more than just the command.
    """
    lines = text.split(b"\n")
    parts: dict[str, dict[int, bytes]] = {}
    for index, (node, line) in enumerate(_split_prefixes(lines) or _split_at_headings(lines)):
        if line.strip():
            parts.setdefault(node, {})[index] = line
    if len(parts.get("", ())) <= _MAX_LINES_ABOVE_HEADING:
        parts.pop("", None)
    if len(parts) * len(lines) > _MOST_LINES:
        return {}
    return {node: _text_of_part(part) for node, part in parts.items()}


def _text_of_part(lines: Mapping[int, bytes]) -> bytes:
    """Return a text that has each line at its original index, with blank lines in between."""
    return b"\n".join(lines.get(index, b"") for index in range(max(lines) + 1)) + b"\n"


def _split_prefixes(lines: Sequence[bytes]) -> list[tuple[str, bytes]]:
    """Return the node and the rest of each line if all lines begin with a node name, as pdsh prints them.

    The last line may be truncated. Any other text gives an empty list.
    """
    hosts: dict[int, str] = {}
    for index, line in enumerate(lines[:-1]):
        if found := _PREFIX.match(line):
            hosts[index] = found[1].decode()
        elif line.strip():
            return []
    nodes = _name_nodes(hosts, "\0:")
    return (
        [(nodes.get(index, ""), line.partition(b":")[2][1:]) for index, line in enumerate(lines)]
        if nodes and len(nodes) == len(hosts)
        else []
    )


def _split_at_headings(lines: Sequence[bytes]) -> Iterator[tuple[str, bytes]]:
    """Yield the node and the text of each line. Lines that Ansible shows as a JSON list are unquoted."""
    begins = _find_part_starts(lines) if lines else {}
    if not begins:
        return
    node = ""
    is_in_list = False
    for index, line in enumerate(lines):
        node = begins.get(index, node)
        is_heading = index in begins and not _node_of_prompt(line.decode("utf-8", "replace"))
        quoted = _QUOTED.match(line) if is_in_list else None
        is_in_list = bool(quoted) or line.endswith(_LIST_BEGINS)
        if quoted:
            yield node, json.loads(quoted[1]).encode("utf-8", "replace")
        else:
            yield node, b"" if is_heading else line


def _find_part_starts(lines: Sequence[bytes]) -> dict[int, str]:
    """Map the index of each line at which another node's output begins to that node. The result may be empty.

    Shell prompts and the lines of Ansible or `ssh` are used if they name several nodes. Otherwise, headings such as `==
    pve1 ==` are grouped by their decoration (`form`), and the first group that names only nodes is used. A prompt of a
    host that no heading names then starts a part of no node, which has an empty name.
    """
    forms, prompts = _collect_headings(lines)
    guests = guests_with_prompts([line.decode("utf-8", "replace") for line in lines]) if prompts else ()
    prompts = {index: host for index, host in prompts.items() if host not in guests}
    addressed = forms.pop("asked", {})
    if addressed_nodes := _name_nodes(addressed | prompts):
        return addressed_nodes
    for form, begins in forms.items():
        nodes = _name_nodes(begins, form, lines)
        if nodes and not _are_sections_of_notes(begins, form, lines):
            known = set(nodes.values())
            return nodes | {index: host if host in known else "" for index, host in prompts.items()}
    return {}


def _collect_headings(lines: Sequence[bytes]) -> tuple[dict[str, dict[int, str]], dict[int, str]]:
    """Find the lines that may introduce the output of a node. Return the headings by form, and the shell prompts.

    Both map a line index to the name in that line. The form of a heading such as `== pve1 ==` is its text with a NUL
    character in place of the name, so headings that one loop printed share a form. A form counts only if it first
    appears near the top, or after a preface. Lines of Ansible, pssh and `ssh` are grouped under the form `asked`.
    """
    forms: dict[str, dict[int, str]] = defaultdict(dict)
    prompts: dict[int, str] = {}
    nonblank_count = comment_count = 0
    for index, raw in enumerate(lines):
        if not raw or raw.isspace():
            continue
        line = _MAIL.sub("", raw.decode("utf-8", "replace").rstrip()) if len(raw) <= _LONGEST_HEADING else ""
        if asked := node_asked(line):
            forms["asked"][index] = asked
        elif prompt := _node_of_prompt(line):
            prompts[index] = prompt
        elif found := _HEADING.match(line):
            form = f"{found['before']}\0{found['after']}"
            if form in forms or nonblank_count - comment_count <= _most_lines_above(found):
                forms[form][index] = found["host"]
        nonblank_count += 1
        comment_count += bool(_COMMENT.match(raw))
        if nonblank_count > _MAX_LINES_OF_PREFACE and not forms and not prompts:
            break
    return forms, prompts


def _most_lines_above(heading: re.Match[str]) -> int:
    """Return how far down the first heading of a form can be. Output has bare words and comments, but no such marks."""
    is_marked = len(heading["drawn"] or "") > 1 or bool(heading["word"])
    return _MAX_LINES_OF_PREFACE if is_marked else _MAX_LINES_ABOVE_HEADING


def _are_sections_of_notes(begins: Mapping[int, str], form: str, lines: Sequence[bytes]) -> bool:
    """Return whether plain words below a preface, such as `symptom`, head texts that begin differently.

    The same command was run on each node, so each name has an output that begins like one of every other name.
    """
    lines_above = sum(bool(line.strip()) for line in lines[: min(begins)])
    is_named_as_host = any(map(str.isalpha, form)) or any(map(_NUMBER.search, begins.values()))
    if is_named_as_host or lines_above <= _MAX_LINES_ABOVE_HEADING:
        return False
    openings: dict[str, set[bytes]] = defaultdict(set)
    for index, following in pairwise((*begins, len(lines))):
        openings[begins[index]] |= _first_words(lines[index + 1 : min(index + 4, following)])
    return not set.intersection(*openings.values())


def _first_words(below: Sequence[bytes]) -> set[bytes]:
    """Return how the first line and the dated rows below a heading begin, whatever their dates and numbers are."""
    filled = [line for line in below if line.strip()]
    lines = (*filled[:1], *filter(_TIME_OF_DAY.search, filled))
    return {_VARYING.sub(b"0", line.split()[0]) for line in lines}


def _name_nodes(begins: Mapping[int, str], form: str = "", lines: Sequence[bytes] = ()) -> dict[int, str]:
    """Map the line indexes in `begins` to short node names. `form` is their heading with NUL in place of the name.

    The result is empty if there is only one node, or if any of the names may be something other than a node, such as a
    section title or a pool that the `lines` below it describe.
    """
    # Any word looks like an undecorated heading, so only names of one series count, such as `pve1` and `pve2`.
    if _UNDECORATED_FORM.fullmatch(form):
        stem = _NUMBER.sub("", next(iter(begins.values()), ""))
        begins = {index: name for index, name in begins.items() if _NUMBER.sub("", name) == stem}
    node_of_name = {name: guess_node_from_path(f"{name}/output", "") for name in set(begins.values())}
    nodes = {index: node_of_name[name] for index, name in begins.items()}
    if len(set(nodes.values())) < 2 or not all(nodes.values()):
        return {}
    if form and any(
        _TITLE.fullmatch(name) or _names_a_resource(name, lines[index + 1 : index + 4])
        for index, name in begins.items()
    ):
        return {}
    return nodes


def _names_a_resource(name: str, below: Sequence[bytes]) -> bool:
    """Return whether a line below a name begins with it, as for a pool, a storage or a unit."""
    return any(
        re.match(rf"\W*(?:pool: {re.escape(name)}\b|{re.escape(name)}(?:\.service|:\S|[ \t]+\S))".encode(), line)
        for line in below
    )


def _node_of_prompt(line: str) -> str:
    """Return the node in a prompt line, or an empty string. The following output belongs to that node."""
    prompt = prompt_command(line) if "@" in line and ("#" in line or "$" in line) and not node_asked(line) else None
    return prompt[0] if prompt else ""
