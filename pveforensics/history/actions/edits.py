"""Edits of settings, files and packages as actions."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.marks import WITHHELD
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.actions.id_maps import find_removed_id_map
from pveforensics.history.actions.resources import CONFIGURATION, guest_resource, resource_on
from pveforensics.history.changes.edits import LABEL_KEYS
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.jobs.tasks import NodeTask, all_tasks
from pveforensics.history.operations.logged_tasks import CHANNELS
from pveforensics.history.operations.record import ROOT, Channel
from pveforensics.history.operations.site_units import requester_by_units
from pveforensics.history.operations.tools import origin_of_tool
from pveforensics.index.by_node import remembered
from pveforensics.index.cluster_log import ClusterLogUpdate, updates_in_journals
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.web_requests import refused_requests, web_requests
from pveforensics.model import Change, join_names
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.change_wording import word_edit
from pveforensics.model.changes import HOST_KEYS, REWRITTEN_FILES, SECTION_KEY
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.edit_phrases import EditPhrase, phrase_of
from pveforensics.model.wording import guest_label
from pveforensics.setup.versions.collected_versions import deciding_lines_of
from pveforensics.setup.versions.file_times import cite_time, manifests_with_times
from pveforensics.setup.versions.settings import FileId
from pveforensics.timebase import HOUR, SECOND, Instant

_CLEANUP_US = 3 * SECOND
_ANSWER_US = 30 * SECOND
"""pveproxy waits this long for the answer of pvedaemon."""
_CONFIG_PATH = LazyPattern(r"nodes/[^/]+/(?:qemu|lxc)/(?P<vmid>\d+)/config")
_OPTION = LazyPattern(r"(?:^| )-([a-z][\w-]*) ")
_BOOKKEEPING_KEYS = frozenset({"digest", "background_delay", "skiplock"})
_MOST_FILE_LINES = 8
_LONGEST_VALUE = 60
_FIELDS_OF_ORIGIN = ("at", "node", "trace", "evidence", "actor", "command", "operands", "end", "has_succeeded")
_KINDS_OF_SUBJECTS = {
    **{kind.value: kind for kind in ResourceKind if kind is not ResourceKind.SERVICE},
    "interface": ResourceKind.NIC,
    "ha_resource": ResourceKind.GUEST,
}


class _EditAnswer(NamedTuple):
    at: Instant
    has_failed: bool


def find_guest_updates(view: TimelineIndex) -> Iterator[Action]:
    """Yield the edits of guests that a journal has."""
    for update in updates_in_journals(view):
        guest, actor = guest_resource(update.guest), _requester_of_update(view, update)
        edit = Action(update.at, update.node, Verb.CHANGE, guest, ActionTrace.TASK, update.lines[:1], actor)
        edit = replace(edit, logged_options=update.options)
        yield with_options(with_answer(view, edit, update.program), update.options)


def _requester_of_update(view: TimelineIndex, update: ClusterLogUpdate) -> str:
    if update.user != ROOT:
        return update.user
    if origin := origin_of_tool(view, update.node, update.guest, update.at):
        return origin
    is_of_tool = CHANNELS.get(update.program) is Channel.TOOL
    return requester_by_units(view, update.node, update.at, update.at) if is_of_tool else ROOT


def with_answer(view: TimelineIndex, update: Action, program: str) -> Action:
    """Return an edit as failed if the API answered with an error. It is logged when it begins, whatever its result."""
    answers = _answers_to_edits(view).get((update.actor, update.guest.partition(":")[2]))
    first_us = update.at.us // SECOND * SECOND
    following = answers.between(first_us, first_us + _ANSWER_US) if answers else []
    has_failed = program == "pvedaemon" and bool(following) and following[0].has_failed
    return replace(update, has_succeeded=False) if has_failed else update


@remembered
def _answers_to_edits(view: TimelineIndex) -> dict[tuple[str, str], TimeSequence[_EditAnswer]]:
    """Return the answers of the API by user and VMID. Within one second, a success comes first."""
    answers = group_by_key(
        ((request.user, found["vmid"]), _EditAnswer(request.at, has_failed))
        for has_failed, requests in ((False, web_requests(view)), (True, refused_requests(view)))
        for request in requests
        if (found := _CONFIG_PATH.fullmatch(request.path))
    )
    return {key: TimeSequence(sorted(own), lambda answer: answer.at) for key, own in answers.items()}


def with_options(update: Action, options: str) -> Action:
    """Return an update with the words for its options, whose values are already limited to what may be shown."""
    parts = _OPTION.split(options)[1:]
    values = {key: value for key, value in zip(parts[::2], parts[1::2], strict=True) if key not in _BOOKKEEPING_KEYS}
    removed = values.pop("delete", "").replace(",", " ").split()
    reverted = values.pop("revert", "").replace(",", " ").split()
    keys = [key for key in (*values, *removed) if key not in LABEL_KEYS and key != "description"]
    if reverted:
        return _with_revert(update, keys, reverted)
    if not keys or WITHHELD in keys:
        return replace(update, part=CONFIGURATION, is_routine=not keys)
    update = replace(update, part=_name_options(keys), options=tuple(keys))
    if not values:
        return replace(update, verb=Verb.REMOVE)
    value = values.get(keys[0], WITHHELD)
    if len(keys) > 1 or WITHHELD in value or len(value) > _LONGEST_VALUE:
        return update
    return replace(update, verb=Verb.SET, detail=f"to {value}")


def _with_revert(update: Action, keys: Sequence[str], reverted: Sequence[str]) -> Action:
    """Return an update that discards the pending changes to some options, and that may also change the `keys`."""
    options = (*keys, *reverted)
    if WITHHELD in options:
        return replace(update, part=CONFIGURATION)
    if keys:
        part = f"{_name_options(keys)} and the pending value of {_name_options(reverted)}"
        return replace(update, part=part, options=options)
    return replace(update, verb=Verb.REMOVE, part=f"the pending change to {_name_options(reverted)}", options=options)


def _name_options(keys: Sequence[str]) -> str:
    return f"the {join_names(keys)} option{'s' if len(keys) > 1 else ''}"


def with_compared_options(edit: Action, traces: Sequence[Action]) -> Action:
    """Return an edit whose request does not show its content with the options that differ in its file."""
    saves = (trace for trace in traces if trace.trace is ActionTrace.FILE_TIME)
    by_key = {save.change.key: save for save in saves if save.change and save.change.key}
    if not by_key or SECTION_KEY in by_key or not _lacks_content(traces):
        return edit
    keys = tuple(key for key, save in by_key.items() if not save.is_routine)
    if not keys:
        return replace(edit, is_routine=True)
    content = by_key[keys[0]]
    if len(keys) > 1:
        if _needs_several_requests(content.change, keys):
            return edit
        content = Action(edit.at, edit.node, Verb.CHANGE, edit.resource, edit.trace, part=_name_options(keys))
    origin = {name: getattr(edit, name) for name in _FIELDS_OF_ORIGIN}
    return replace(content, change=by_key[keys[0]].change, options=keys, **origin)


def _needs_several_requests(change: Change | None, keys: Sequence[str]) -> bool:
    """Return whether several differing keys include a guest's firewall rules, which have a request of their own."""
    return change is not None and _is_of_guest_firewall(change) and "rules" in keys


def _lacks_content(traces: Sequence[Action]) -> bool:
    """Return whether the first of several traces of an edit shows none of its options, or only one of them."""
    first = traces[0]
    is_blind = first.verb is Verb.CHANGE and first.part in ("", CONFIGURATION) and not first.detail
    is_comparison = first.trace is ActionTrace.FILE_TIME and first.change is not None
    return len(traces) > 1 and (is_blind or is_comparison) and not any(trace.options for trace in traces)


def with_phrases(traces: Iterable[Action], changes: Sequence[Change]) -> Iterator[Action]:
    """Yield the traces, with a phrase for each update that changed one option. Only its change has the old value."""
    logged = (change for change in changes if change.key and change.actor and change.key not in LABEL_KEYS)
    by_update = group_by_key(((change.guest, change.at), change) for change in logged)
    for trace in traces:
        own = by_update.get((trace.guest, trace.at), ()) if trace.options else ()
        yield replace(trace, phrase=phrase_of(own[0])) if len(own) == 1 else trace


def with_deleted_images(traces: Iterable[Action], changes: Sequence[Change]) -> Iterator[Action]:
    """Yield the traces, with the name of each ISO image that a task deleted. Only its request has that name."""
    images = (change for change in changes if change.kind == "task" and change.is_about("volume"))
    by_storage = group_by_key(((image.node, image.name.partition(":")[0]), image) for image in images)
    for trace in traces:
        is_removal = trace.verb is Verb.REMOVE and trace.trace is ActionTrace.TASK
        own = by_storage.get((trace.node, trace.resource.name), ()) if is_removal and trace.resource else ()
        match [image for image in own if image.at and 0 <= image.at.us - trace.at.us <= _ANSWER_US]:
            case [image]:
                phrase = EditPhrase("delete", f"the ISO image {image.name}", "")
                yield replace(trace, phrase=phrase, evidence=(*image.evidence, *trace.evidence))
            case _:
                yield trace


def with_file_lines(view: TimelineIndex, actions: Sequence[Action]) -> Iterator[Action]:
    """Yield actions that are in order of time. Only the last edit of a file is known to have left what was collected."""
    last_actions = {action.resource: action for action in actions}
    for action in actions:
        file = action.resource
        is_last_edit = action.verb is Verb.CHANGE and not action.options and last_actions[file] is action
        if is_last_edit and file is not None and file.kind is ResourceKind.FILE:
            lines = deciding_lines_of(view, FileId(file.name, file.node))
            yield replace(action, file_lines=tuple(lines[:_MOST_FILE_LINES]))
        else:
            yield action


def find_saved_guest_files(view: TimelineIndex) -> Iterator[Action]:
    """Yield the last write of each guest's configuration, unless a backup, a recovery or a stop can have made it."""
    backups = _backup_jobs(view)
    seen = set()
    for manifest in manifests_with_times(view):
        for row in manifest.rows:
            identity = (row["what"], row.get("modified_us"))
            if identity in seen or "modified_us" not in row:
                continue
            seen.add(identity)
            guest = resource_on("", ResourceKind.FILE, f"/{row['what']}")
            at = Instant(int(row["modified_us"]), SECOND)
            is_original = manifest.at is not None and at.us < manifest.at.us
            if guest.kind is not ResourceKind.GUEST or not is_original or backups.around(at, SECOND):
                continue
            lines = cite_time(manifest, f"/{row['what']}", at)
            save = Action(at, "", Verb.CHANGE, guest, ActionTrace.FILE_TIME, lines, part=CONFIGURATION)
            yield from _edit_behind(view, replace(save, is_inferred=True))


def _edit_behind(view: TimelineIndex, save: Action) -> Iterator[Action]:
    """Yield the edit that the content of a saved file proves, or else the save unless a program can have made it."""
    if removal := find_removed_id_map(view, save):
        yield removal
    elif not _was_moved_then(view, save.guest, save.at) and not _was_cleaned_up_then(view, save.guest, save.at):
        yield save


def _backup_jobs(view: TimelineIndex) -> SpanIndex[NodeTask]:
    """Return the backups of several guests, each of which they lock and unlock."""
    jobs = (task for task in all_tasks(view) if task.type == "vzdump" and not task.tid)
    return SpanIndex(jobs, lambda job: span_of_times(job.start, job.end or view.last_sign(job.node)))


def _was_cleaned_up_then(view: TimelineIndex, guest: str, at: Instant) -> bool:
    """Return whether a container had just ended or failed to start. Its hook then saves the configuration."""
    unit = f"pve-container@{guest.partition(':')[2]}.service"
    stops = (ended for ended, _ in view.events_of_all_with("unit", unit, "noise.unit_done", "service.failed"))
    starts = (task for task in requests_between(view, guest, at.us - HOUR, at.us) if task.type == "vzstart")
    failures = (start.end for start in starts if start.end and not start.has_succeeded)
    return any(abs(ended.us - at.us) <= _CLEANUP_US for ended in (*stops, *failures))


def _was_moved_then(view: TimelineIndex, guest: str, at: Instant) -> bool:
    """Return whether HA moved the file of a guest, or noticed a move, within one of its rounds."""
    moves = view.events_of_all_with("sid", guest, "ha_service_recovered", "ha_service_location_updated")
    return any(-SECOND <= moved.us - at.us <= 12 * SECOND for moved, _ in moves)


def actions_of_changes(view: TimelineIndex, changes: Iterable[Change]) -> Iterator[Action]:
    """Yield the dated changes of settings, files and packages. Tasks and commands have their own sources."""
    for change in changes:
        kind = _KINDS_OF_SUBJECTS.get(change.subject_kind)
        name = change.name
        if (kind is None or _is_of_guest_firewall(change)) and change.file:
            kind, name = ResourceKind.FILE, change.file
        if change.at is None or kind is None or not _is_only_trace(change):
            continue
        trace = ActionTrace.REQUEST if change.actor else ActionTrace.FILE_TIME
        action = Action(
            change.at, change.node, Verb.CHANGE, resource_on(change.node, kind, name), trace, change.evidence
        )
        action = replace(action, actor=change.actor or "", change=change, is_routine=change.topic == "routine")
        action = replace(action, operands=(name,) if kind is ResourceKind.DATASET else ())
        if change.is_unfinished:
            yield replace(action, phrase=EditPhrase("start", f"a change of package {name}", ""))
        else:
            yield _with_owner_of_firewall(view, _with_values(action, change), change)


def _is_of_guest_firewall(change: Change) -> bool:
    """Return whether a change is one of the firewall of a guest. Requests and commands name only its file."""
    return change.is_about("firewall") and change.name.isdecimal()


def _with_owner_of_firewall(view: TimelineIndex, edit: Action, change: Change) -> Action:
    """Return the edit of a guest's firewall in words that name the guest instead of the file."""
    if edit.phrase is None or not _is_of_guest_firewall(change):
        return edit
    owner = f"the firewall of {guest_label(name_guest(view, change.name))}"
    return replace(edit, phrase=EditPhrase(edit.phrase.verb, *edit.phrase.words_for(owner)))


def _is_only_trace(change: Change) -> bool:
    """Return whether a change dates an action that no task or `update VM` line shows."""
    if change.kind == "task" or change.subject.endswith(":reload"):
        return False
    if change.subject in REWRITTEN_FILES:
        return False  # A request names the guest or the job itself, and the time of the file proves no edit.
    if change.is_about("job") and change.key in ("source", "target"):
        return False  # A job is reversed when its guest moves.
    if change.is_about("dataset", "pool") and not change.key:
        return False  # The command says more.
    # Proxmox VE rewrites the file of a guest itself, so an edit may be much older than that file.
    return not change.guest or (change.is_closely_dated and not (change.key and change.actor))


def _phrase_of_installation(change: Change) -> EditPhrase | None:
    if not change.is_about("package") or not change.new or change.old not in ("", change.new):
        return None
    return EditPhrase("reinstall" if change.old else "install", f"package {change.name}", "")


def _with_values(action: Action, change: Change) -> Action:
    if change.subject == HOST_KEYS:  # The subject stands for several files, and is the name of none.
        return replace(action, phrase=EditPhrase("create", "a new SSH host key", ""))
    if not change.key:
        return replace(action, part=CONFIGURATION if action.guest else "")
    if change.key == SECTION_KEY and not (change.old and change.new):
        return replace(action, verb=Verb.ADD if change.new else Verb.REMOVE)
    if phrase := _phrase_of_installation(change):
        return replace(action, phrase=phrase)
    if change.is_about("nic") and change.key == "name":
        return replace(action, phrase=EditPhrase("rename", f"NIC {change.old}", f"to {change.new}"))
    _, values = word_edit(change.old, change.new)
    part = f"the {change.key} option" if change.kind == "config" else ""
    verb = Verb.CHANGE if change.new else Verb.REMOVE
    return replace(action, verb=verb, part=part, detail=values.strip(), phrase=phrase_of(change))
