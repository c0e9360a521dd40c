"""Reader of `corosync-cfgtool -s`, `-b` and `-n` of corosync 2 and 3 (corosync:tools/corosync-cfgtool.c)."""

import re

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, decimal_node_id, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "link_status"

_LOCAL = LazyPattern(r"^\s*Local node ID (?P<id>0x[0-9a-fA-F]{1,8}|\d{1,10})(?:, transport (?P<transport>\w+))?")
_LINK = LazyPattern(r"^\s*(?:LINK|RING) ID (?P<link>\d{1,2})(?:\s+(?P<proto>\w+))?\s*$")
_ADDRESS = LazyPattern(r"^\s*(?:addr|id)\s*=\s*(?P<address>\S+)")
_STATUS = LazyPattern(r"^\s*status\s*=\s*(?P<status>\S.*)$")
_ROW = LazyPattern(
    r"^\s*(?P<word>nodeid|node)\s*:?\s*(?P<id>\d{1,10}):\s*(?:link enabled:(?P<enabled>\d)\s+link connected:(?P<connected>\d)"
    r"|(?P<state>connected|disconnected|localhost)(?P<off>\s*\(not enabled\))?)"
)
_PEER = LazyPattern(r"^\s*nodeid:\s*(?P<id>\d{1,10})\s+(?P<what>reachable.*)$")
_PEER_LINK = LazyPattern(
    r"^\s*LINK:\s*(?P<link>\d{1,2})\s+(?P<proto>\w+)\s+\((?P<own>[^()\s]*?)->(?P<peer>[^()\s]*)\)\s*(?P<words>[^:]*?)(?:\s*mtu:\s*(?P<mtu>\d+))?\s*$"
)
_YES = {True: "yes", False: "no"}
_KNOWN = (_LINK, _ROW, _PEER, _PEER_LINK)


class _LinkHeadings(Struct):
    """The headings above the current line: the link, its local address, and the ID of the peer."""

    link: str = ""
    address: str = ""
    peer: str = ""


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each run of the tool, with a row for each pair of link and node.

    The field `form` is the option that produced the output: `s` (by link), `n` (by peer), or empty if it is unknown.
    """
    output = CommandOutput(page)
    context = _LinkHeadings()
    form = "n" if re.search(r"cfgtool[ _]?-?n\b", page.name) else ""
    for text in output.printed():
        if found := _LOCAL.match(text):
            output.begin(node_id=decimal_node_id(found["id"]), transport=found["transport"] or "", form=form)
            context = _LinkHeadings()
            continue
        # An excerpt may lack the `Local node ID` line, so any other known line also starts the first dump.
        if not output.dumps:
            if not any(pattern.match(text) for pattern in _KNOWN):
                continue
            output.begin(form=form)
        _take_line(output, text, context)
    return output.reading(KIND, runs=True)


def _take_line(output: CommandOutput, text: str, context: _LinkHeadings) -> None:
    """Add the rows of one line to the current dump, or update the context if the line is a heading."""
    fields = output.dumps[-1].fields
    link_columns = {"link": context.link, "local_address": context.address}
    if found := _LINK.match(text):
        context.link = found["link"]
        context.address = ""
        fields["form"] = "s"
    elif found := _ADDRESS.match(text):
        context.address = found["address"]
    elif found := _STATUS.match(text):
        for row in _rows_of_status(found["status"].strip()):
            output.add(link_columns | row)
    elif found := _ROW.match(text):
        output.add(link_columns | _row_of_node(found, fields.get("node_id"), context.address))
    elif found := _PEER.match(text):
        context.peer = found["id"]
        fields["form"] = "n"
    elif (found := _PEER_LINK.match(text)) and context.peer:
        output.add(_row_of_peer_link(found, context.peer))


def _row_of_node(found: re.Match[str], local_id: str | None, local_address: str) -> dict[str, str]:
    """Return the row for a line of `-s`, such as `nodeid: 2: connected`.

    Some versions print an index instead of an ID.
    """
    row = {"nodeid" if found["word"] == "nodeid" else "index": found["id"]}
    is_local = found["state"] == "localhost" or row.get("nodeid", "") == local_id
    is_connected = found["state"] == "connected" or found["connected"] == "1"
    is_enabled = not found["off"] and found["enabled"] in (None, "1")
    row["connected"] = "localhost" if is_local else _YES[is_connected]
    row["enabled"] = _YES[is_enabled]
    if is_local:
        row |= {"address": local_address, "local": "yes"}
    return row


def _row_of_peer_link(found: re.Match[str], peer: str) -> dict[str, str]:
    """Return the row for a line of `-n`, such as `LINK: 0 udp (10.0.0.1->10.0.0.2) enabled connected mtu: 1397`."""
    flags = found["words"].split()
    return {
        "nodeid": peer,
        "link": found["link"],
        "connected": _YES["connected" in flags],
        "enabled": _YES["enabled" in flags],
        "address": found["peer"],
        "local_address": found["own"],
        "mtu": found["mtu"] or "",
    }


def _rows_of_status(status: str) -> list[dict[str, str]]:
    """Return the rows for a `status =` line.

    A value such as `n33` has one character per node: `n` for the local node, otherwise enabled + 2 * connected. Words
    are the ring state of corosync 2.
    """
    if not re.fullmatch(r"[n0-3?]{1,64}", status):
        return [{"connected": _YES["no faults" in status], "status": status}]
    states = {"n": "localhost", "3": "yes", "2": "yes", "1": "no", "0": "no"}
    return [{"index": str(index), "connected": states.get(mark, "")} for index, mark in enumerate(status)]


READERS = (DocumentReader(KIND, score_by_lines(_LOCAL, *_KNOWN, least=1), read, pasted=True),)
