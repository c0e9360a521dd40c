"""Joins the changes from all sources, so that each has one record and, if possible, an author.

The text of a change is a past-tense clause that can stand as a sentence. Its `topic` says how much it matters.
"""

import re
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.logins import sole_login
from pveforensics.history.changes.boots import find_boot_changes
from pveforensics.history.changes.edits import find_edits
from pveforensics.history.changes.logged import find_logged_changes, without_side_effects
from pveforensics.history.changes.packages import find_package_changes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.web_requests import web_requests
from pveforensics.model import Change, Interval
from pveforensics.model.change_wording import name_subject
from pveforensics.setup.versions.baselines import baseline_versions
from pveforensics.setup.versions.collected_versions import current_versions
from pveforensics.setup.versions.file_times import find_modified_files
from pveforensics.setup.versions.running_state import has_other_nics_than_configured
from pveforensics.setup.versions.settings import (
    CLUSTER_FIREWALL,
    HOSTS,
    INTERFACES,
    STORAGE_CFG,
    FileId,
)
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
_DELETED_IMAGE = LazyPattern(rf"{_NODE}/storage/[^/]+/content/(?P<volume>[\w.-]+:iso/.+)")
_WRITE_SECONDS = (-2, -1, 0, 1)
"""A request is logged when it has ended, so the file is saved at these offsets from its time."""


def find_changes(view: TimelineIndex, intervals: Sequence[Interval]) -> tuple[Change, ...]:
    """Return all changes sorted by time, with undated ones last."""
    logged = [*find_package_changes(view), *find_boot_changes(view, intervals), *find_logged_changes(view)]
    logged += _deleted_images(view)
    outcomes = {(change.node, change.subject, change.new) for change in logged if change.key}
    edits = [edit for edit in find_edits(view) if (edit.node, edit.subject, edit.new) not in outcomes]
    every = list(_without_compared_files(view, add_authors(view, [*logged, *edits, *find_modified_files(view)])))
    every.sort(key=lambda change: (change.at is None, change.at.us if change.at else 0, change.node, change.what))
    return tuple(without_side_effects(every))


def _deleted_images(view: TimelineIndex) -> Iterator[Change]:
    """Yield the ISO images that were deleted through the API, which does not check whether a guest refers to them."""
    for at, user, method, path, lines in web_requests(view):
        if method == "DELETE" and (found := _DELETED_IMAGE.fullmatch(path)):
            what = f"the ISO image {found['volume']} was deleted"
            node = view.resolve(found["node"])
            yield Change(at, node, what, "task", lines, actor=user, subject=f"volume:{found['volume']}")


def _without_compared_files(view: TimelineIndex, every: Sequence[Change]) -> Iterator[Change]:
    """Yield the changes without the modification times that a comparison of the content accounts for."""
    edited = {(FileId(change.file, change.node), change.at) for change in every if change.file}
    compared_since = {file: version.until for file, version in reversed(baseline_versions(view))}
    for change in every:
        file = FileId(change.name, change.node)
        since = compared_since.get(file) if file in current_versions(view) else None
        if change.key or change.actor:
            yield change
        elif (file, change.at) not in edited:
            has_same_settings = since and change.at and since.us < change.at.us
            is_innocent = has_same_settings or _predates_new_nics(view, file, change)
            yield replace(change, topic="routine") if is_innocent else change


def _predates_new_nics(view: TimelineIndex, file: FileId, change: Change) -> bool:
    """Return whether the network file was saved before a boot that changed the NICs, and thus fitted the old ones."""
    current = current_versions(view).get(file) if file.path == INTERFACES else None
    if current is None or change.at is None or not view.starts_of_boots(file.node).after(change.at.us):
        return False
    return has_other_nics_than_configured(view, file.node, current.settings)


def add_authors(view: TimelineIndex, changes: Sequence[Change]) -> list[Change]:
    """Return the changes with the requests of the web access log. A file saved during a request gets its user."""
    every = list(changes)
    saves = {
        (change.subject, change.node, change.at.us // SECOND): position
        for position, change in enumerate(changes)
        if change.at and change.is_about("file") and not change.key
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
                yield at.us // SECOND, replace(change, guest=change.name if change.is_about("guest") else "")


def _with_open_logins(view: TimelineIndex, change: Change) -> Change:
    if change.actor or change.at is None or not change.node or not (change.file or change.is_about("file")):
        return change
    login = sole_login(view, change.node, change.at.us, change.at.us + SECOND)
    return replace(change, open_logins=(login.user,)) if login else change
