"""Who edited a file through the API, and who was logged in when it was saved."""

import re
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.actions.logins import logins_at
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.web_requests import web_requests
from pveforensics.model.change_wording import name_subject
from pveforensics.model.changes import Change
from pveforensics.setup.versions.settings import CLUSTER_FIREWALL, HOSTS, INTERFACES, STORAGE_CFG
from pveforensics.timebase import SECOND

_NODE = r"nodes/(?P<node>[\w.-]+)"
_SUBJECTS_OF_REQUESTS = (
    (rf"{_NODE}/lxc/(?P<id>\d+)/config", r"guest:ct:\g<id>"),
    (rf"{_NODE}/\w+/(?P<id>\d+)/firewall", r"file:/etc/pve/firewall/\g<id>.fw"),
    (rf"{_NODE}/firewall", r"file:/etc/pve/nodes/\g<node>/host.fw"),
    (rf"{_NODE}/network/", f"file:{INTERFACES}"),
    (rf"{_NODE}/hosts", f"file:{HOSTS}"),
    (r"cluster/firewall", f"file:{CLUSTER_FIREWALL}"),
    (r"cluster/(?P<id>ha/(?:resources|groups|rules)|sdn/(?:zones|vnets))(?:/[^/]+)?$", r"file:/etc/pve/\g<id>.cfg"),
    (r"cluster/backup", "file:/etc/pve/jobs.cfg"),
    (r"cluster/replication", "file:/etc/pve/replication.cfg"),
    (r"storage", f"file:{STORAGE_CFG}"),
)
_WRITE_SECONDS = (-2, -1, 0, 1)
"""A request is logged when it has ended, so the file is saved at these offsets from its time."""


def add_authors(view: TimelineIndex, changes: Sequence[Change]) -> list[Change]:
    """Return the changes with the requests of the web access log. A file saved during a request gets its user."""
    every = list(changes)
    saves = {
        (change.subject, change.node, change.at.us // SECOND): position
        for position, change in enumerate(changes)
        if change.at and change.subject.startswith("file:") and not change.key
    }
    for second, request in _web_requests(view):
        keys = ((request.subject, request.node, second + offset) for offset in _WRITE_SECONDS)
        position = next((saves[key] for key in keys if key in saves), None)
        if position is None:
            every.append(request)
        else:
            saved = changes[position]
            every[position] = replace(saved, actor=request.actor, evidence=(*request.evidence, *saved.evidence))
    return [_with_open_logins(view, change) for change in every]


def _web_requests(view: TimelineIndex) -> Iterator[tuple[int, Change]]:
    """Yield the second of each request, and its record. The web interface gets status 200 even for a refusal."""
    for at, user, _, path, lines in web_requests(view):
        for pattern, template in _SUBJECTS_OF_REQUESTS:
            if found := re.match(pattern, path):
                subject = found.expand(template)
                node = "" if "/etc/pve/" in subject else view.resolve(found["node"])
                what = f"a change of {name_subject(subject)} was requested"
                change = Change(at, node, what, "config", lines, actor=user, subject=subject)
                yield at.us // SECOND, replace(change, guest=change.name if subject.startswith("guest:") else "")


def _with_open_logins(view: TimelineIndex, change: Change) -> Change:
    if change.actor or change.at is None or not change.node or not (change.file or change.subject.startswith("file:")):
        return change
    logins = logins_at(view, change.node, change.at.us, change.at.us)
    return replace(change, open_logins=tuple(sorted({login.user for login in logins})))
