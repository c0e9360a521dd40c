"""Reader of `iscsiadm -m session -P 1`. Without `-P`, a failed session is listed exactly like a working one."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import join_names
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "iscsi_sessions"

_TARGET = LazyPattern(r"^\s*Target: (?P<target>(?:iqn|eui|naa)\.\S+)")
_PORTAL = LazyPattern(r"^\s*Current Portal: (?P<portal>[^\s,]+)")
_STATE = LazyPattern(r"^\s*iSCSI Session State: (?P<state>\w+)")
_DOWN = frozenset({"FAILED", "FREE"})
"""The kernel's states other than LOGGED_IN. iscsiadm prints `Unknown` if it cannot read the state."""


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each listing, with a row for each session.

    `down` is `none`, `some` or `all`, and `sessions` names those that are not logged in.
    """
    output = CommandOutput(page)
    target = portal = ""
    is_new = True  # The next target begins a new listing.
    for text in output:
        if output.command is not None or (output.dumps and output.dumps[-1].node != output.node):
            is_new = True
        if found := _TARGET.match(text):
            target, portal = found["target"], ""
            if is_new:
                output.begin()
            is_new = False
        elif found := _PORTAL.match(text):
            portal = found["portal"]
        elif not is_new and (found := _STATE.match(text)):
            output.add({"target": target, "portal": portal, "state": found["state"]})
    for dump in output.dumps:
        dump.fields = _summarize(dump.rows)
    return output.reading(KIND, runs=True)


def _summarize(rows: list[dict[str, str]]) -> dict[str, str]:
    """Return the field `down` (none, some or all) and, if any session is down, their names as `sessions`."""
    down = [row for row in rows if row["state"] in _DOWN]
    if not down:
        return {"down": "none"}
    names = {f"{row['target']} at {row['portal']}" if row["portal"] else row["target"] for row in down}
    return {"down": "all" if len(down) == len(rows) else "some", "sessions": join_names(sorted(names))}


READERS = (DocumentReader(KIND, score_by_lines(_TARGET, _STATE), read, pasted=True),)
