"""The requests to the API that start no task."""

import re
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.actions.cluster import IN_HA
from pveforensics.history.actions.resources import resource_on
from pveforensics.history.storage.silenced_polls import SLOW_ROUND_S
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.web_requests import web_requests
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import SECOND

_SAVE_US = 2 * SECOND
"""A request is logged when it has ended, and both it and the file are dated to the second."""
_HA_GUEST = r"cluster/ha/resources/((?:vm|ct):\d+)"
_REQUESTS = (
    (rf"DELETE {_HA_GUEST}", Verb.REMOVE, ResourceKind.GUEST, "from HA"),
    (rf"PUT {_HA_GUEST}", Verb.CHANGE, ResourceKind.GUEST, IN_HA),
    (rf"POST {_HA_GUEST}/(?:migrate|relocate)", Verb.MIGRATE, ResourceKind.GUEST, ""),
    (r"POST nodes/[^/]+/replication/(\d+-\d+)/schedule_now", Verb.START, ResourceKind.JOB, ""),
    (r"PUT cluster/replication/(\d+-\d+)", Verb.CHANGE, ResourceKind.JOB, ""),
    (r"DELETE cluster/replication/(\d+-\d+)", Verb.REMOVE, ResourceKind.JOB, ""),
    (r"PUT cluster/ha/rules/([\w.-]+)", Verb.CHANGE, ResourceKind.HA_RULE, ""),
    (r"PUT cluster/ha/groups/([\w.-]+)", Verb.CHANGE, ResourceKind.HA_GROUP, ""),
    (r"PUT cluster/backup/([\w.-]+)", Verb.CHANGE, ResourceKind.BACKUP_JOB, ""),
    (r"PUT storage/([\w.-]+)", Verb.CHANGE, ResourceKind.STORAGE, ""),
    (r"PUT access/users/([\w.@-]+)(?:/unlock-tfa)?", Verb.CHANGE, ResourceKind.ACCOUNT, ""),
)
"""The requests that start no task, and that name what they change more closely than its file does."""


@remembered
def find_web_requests(view: TimelineIndex) -> Sequence[Action]:
    """Return the requests that only the access log attributes to a user."""
    return [_with_known_content(view, request) for request in _interpret_requests(view)]


def _with_known_content(view: TimelineIndex, edit: Action) -> Action:
    """Return the last save of storage.cfg as what disabled a storage, if that is so now and was still being polled."""
    if edit.resource is None or edit.resource.kind is not ResourceKind.STORAGE:
        return edit
    setup, name = setup_of(view), edit.resource.name
    saved = setup.storages(edit.at.plus(-_SAVE_US / SECOND - 1)).rewritten
    storage = setup.storages(edit.at.plus(_SAVE_US / SECOND + 1)).or_else({}).get(name)
    if saved is None or storage is None or not storage.disabled or abs(saved.us - edit.at.us) > _SAVE_US:
        return edit
    errors = view.events_of_all_with("storage", name, "storage.offline")
    was_polled = any(0 <= edit.at.seconds_since(at) <= SLOW_ROUND_S for at, _ in errors)
    return replace(edit, verb=Verb.DISABLE) if was_polled else edit


def _interpret_requests(view: TimelineIndex) -> Iterator[Action]:
    for request in web_requests(view):
        for pattern, verb, kind, detail in _REQUESTS:
            if found := re.fullmatch(pattern, f"{request.method} {request.path}"):
                resource = resource_on("", kind, found[1])
                yield Action(
                    request.at, "", verb, resource, ActionTrace.REQUEST, request.evidence, request.user, detail=detail
                )
