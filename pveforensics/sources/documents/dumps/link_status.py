"""Reader of `corosync-cfgtool -s`, `-b` and `-n` of corosync 2 and 3 (corosync:tools/corosync-cfgtool.c)."""

import re

from pveforensics.sources.documents.dumps.command_output import CommandOutput, decimal_node_id, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "link_status"

_LOCAL = re.compile(r"^\s*Local node ID (?P<id>0x[0-9a-fA-F]{1,8}|\d{1,10})(?:, transport (?P<transport>\w+))?")
_LINK = re.compile(r"^\s*(?:LINK|RING) ID (?P<link>\d{1,2})(?:\s+(?P<proto>\w+))?\s*$")
_ADDRESS = re.compile(r"^\s*(?:addr|id)\s*=\s*(?P<address>\S+)")
_STATUS = re.compile(r"^\s*status\s*=\s*(?P<status>\S.*)$")
_ROW = re.compile(
    r"^\s*(?P<word>nodeid|node)\s*:?\s*(?P<id>\d{1,10}):\s*(?:link enabled:(?P<enabled>\d)\s+link connected:(?P<connected>\d)"
    r"|(?P<state>connected|disconnected|localhost)(?P<off>\s*\(not enabled\))?)"
)
_PEER = re.compile(r"^\s*nodeid:\s*(?P<id>\d{1,10})\s+(?P<what>reachable.*)$")
_PEER_LINK = re.compile(
    r"^\s*LINK:\s*(?P<link>\d{1,2})\s+(?P<proto>\w+)\s+\((?P<own>[^()\s]*?)->(?P<peer>[^()\s]*)\)\s*(?P<words>[^:]*?)(?:\s*mtu:\s*(?P<mtu>\d+))?\s*$"
)
_YES = {True: "yes", False: "no"}
_KNOWN = (_LINK, _ROW, _PEER, _PEER_LINK)


def read(page: DocumentPage) -> DocumentReading:
    """One snapshot for each run of the tool in the page."""
    output = CommandOutput(page)
    link = address = peer = ""
    form = "n" if re.search(r"cfgtool[ _]?-?n\b", page.name) else ""
    for text in output.printed():
        if found := _LOCAL.match(text):
            output.begin(node_id=decimal_node_id(found["id"]), transport=found["transport"] or "", form=form)
            link = address = peer = ""
            continue
        if not output.dumps:
            if not any(pattern.match(text) for pattern in _KNOWN):
                continue
            output.begin(form=form)
        own = {"link": link, "local_address": address}
        if found := _LINK.match(text):
            link, address, output.dumps[-1].fields["form"] = found["link"], "", "s"
        elif found := _ADDRESS.match(text):
            address = found["address"]
        elif found := _STATUS.match(text):
            for row in _rows_of_status(found["status"].strip()):
                output.add(own | row)
        elif found := _ROW.match(text):
            row = {"nodeid" if found["word"] == "nodeid" else "index": found["id"]}
            is_local = found["state"] == "localhost" or row.get("nodeid", "") == output.dumps[-1].fields.get("node_id")
            row["connected"] = (
                "localhost" if is_local else _YES[found["state"] == "connected" or found["connected"] == "1"]
            )
            row["enabled"] = _YES[not found["off"] and found["enabled"] in (None, "1")]
            output.add(own | row | ({"address": address, "local": "yes"} if is_local else {}))
        elif found := _PEER.match(text):
            peer, output.dumps[-1].fields["form"] = found["id"], "n"
        elif (found := _PEER_LINK.match(text)) and peer:
            parts = found["words"].split()
            row = {
                "nodeid": peer,
                "link": found["link"],
                "connected": _YES["connected" in parts],
                "enabled": _YES["enabled" in parts],
            }
            output.add({**row, "address": found["peer"], "local_address": found["own"], "mtu": found["mtu"] or ""})
    return output.reading(KIND, runs=True)


def _rows_of_status(status: str) -> list[dict[str, str]]:
    """`status = n33` has one character per node: `n` itself, else enabled + 2 * connected; words are corosync 2's ring state."""
    if not re.fullmatch(r"[n0-3?]{1,64}", status):
        return [{"connected": _YES["no faults" in status], "status": status}]
    states = {"n": "localhost", "3": "yes", "2": "yes", "1": "no", "0": "no"}
    return [{"index": str(index), "connected": states.get(mark, "")} for index, mark in enumerate(status)]


READERS = (DocumentReader(KIND, score_by_lines(_LOCAL, *_KNOWN, least=1), read, pasted=True),)
