"""Finds the falls of traffic that began with an edit of their guest.

One edit proves nothing, because users also leave just after a chore. It takes a second edit with which the traffic
returned, or a defect that the collected state still shows.
"""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.resources import CONFIGURATION
from pveforensics.history.guests.records import GuestRecord
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.actions import Action, Verb
from pveforensics.outages.silences.traffic import GuestMetrics, cite_fall, describe_fall, not_before, period_of_effect
from pveforensics.outages.symptoms.guest_firewalls import CERTAIN_BLOCKS, OUTBOUND_ONLY, times_of_enabling
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import MINUTE, SECOND

_NETWORK_OPTION = LazyPattern(r"net\d+")
_GUEST_FIREWALL = LazyPattern(r"/etc/pve/firewall/(\d+)\.fw")
_SAME_EDIT_US = 10 * SECOND
"""The recorder has logged the content of an edit within this time."""
_SHORTEST_US = MINUTE
"""Two edits that are closer than this cannot be the edges of a fall."""
_MOST_ATTEMPTS = 20
"""The edit that began a lasting defect is among the last ones, after the attempts to repair it."""
_FIREWALL = "firewall"
_RATE_LIMIT = LazyPattern(r",rate=[\d.]+")
_CONNECTED_BYTES_PER_S = 50_000
"""Without replies, a guest sends only retries, which add up to far less. The rate limit of a container is not logged."""

NetworkEdits = Mapping[str, Sequence[Action]]


def find_network_edits(view: TimelineIndex, actions: Sequence[Action]) -> NetworkEdits:
    """Return the edits of each guest that can have changed its network, in order of time."""
    edits = (action for action in actions if action.verb in (Verb.CHANGE, Verb.SET, Verb.REMOVE))
    by_guest = group_by_key((_guest_of(view, edit), edit) for edit in edits if edit.has_succeeded is not False)
    return {guest: list(_relevance_to_network(own)) for guest, own in by_guest.items() if guest}


def _guest_of(view: TimelineIndex, edit: Action) -> str:
    firewall = _GUEST_FIREWALL.fullmatch(edit.resource.name) if edit.resource else None
    return setup_of(view).id_of(firewall[1]) if firewall else edit.guest


def _options_of(edit: Action) -> Sequence[str]:
    """Return what an edit has changed, or nothing if that is unknown."""
    if not edit.guest:
        return (_FIREWALL,)
    return edit.options or ((edit.change.key,) if edit.change and edit.change.key else ())


def _relevance_to_network(edits: Sequence[Action]) -> Iterator[Action]:
    """Yield the edits of a network device or the firewall, and those whose content no neighboring trace shows."""
    for position, edit in enumerate(edits):
        if edit.is_routine:
            continue
        if _network_option(edit):
            yield edit
        elif not _options_of(edit) and edit.part == CONFIGURATION:
            neighbors = (other for other in edits[max(position - 2, 0) : position + 3] if other.guest)
            same = (other for other in neighbors if abs(other.at.us - edit.at.us) <= _SAME_EDIT_US)
            if not any(other.is_routine or _options_of(other) for other in same):
                yield edit


def _network_option(edit: Action) -> str:
    options = _options_of(edit)
    return next((option for option in options if option == _FIREWALL or _NETWORK_OPTION.fullmatch(option)), "")


def find_silences(view: TimelineIndex, record: GuestRecord, edits: Sequence[Action]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` silenced for each fall between two edits."""
    metrics = GuestMetrics(view, record.guest)
    reached_us = 0
    for position, edit in enumerate(edits):
        if edit.at.us < reached_us or edits[-1].at.us - edit.at.us < _SHORTEST_US:
            continue
        fall = metrics.fall_after(edit.at)
        if fall is None:
            continue
        reached_us = fall.last.end.us
        repairs = [later for later in edits[position + 1 :] if fall.ended_between(*period_of_effect(later.at))]
        is_connected = metrics.mean_sent(fall.first.end, fall.last.start) >= _CONNECTED_BYTES_PER_S
        if repairs and _may_undo(repairs[-1], edit) and not is_connected and not metrics.is_habit(fall):
            fields = {"how": "edits", "changed": _what_changed(edit, repairs[-1])}
            lines = distinct_lines(*edit.evidence[:1], *repairs[-1].evidence[:1])
            silence = metrics.as_state("silenced", record.node_at(edit.at), fall, fields, lines)
            yield replace(silence, start=not_before(silence, edit.at))


def _may_undo(repair: Action, edit: Action) -> bool:
    """Return False for a tool that keeps setting the same value, or changes only a rate limit."""
    return not edit.detail or (repair.options, _without_rate_limit(repair)) != (edit.options, _without_rate_limit(edit))


def _without_rate_limit(edit: Action) -> str:
    return _RATE_LIMIT.sub("", edit.change.new if edit.change and edit.change.new else edit.detail)


def _what_changed(edit: Action, repair: Action) -> str:
    """Return `firewall`, the key of a network device, or an empty string if the content of the edits is unknown."""
    return _network_option(edit) or _network_option(repair)


def date_disconnection(view: TimelineIndex, state: Interval, edits: Sequence[Action]) -> Interval:
    """Return a collected defect of a guest with its start, if the traffic has been low since an edit that can have caused it.

    A firewall without any rule suits some guests, but not one whose traffic ended with it.
    """
    metrics = GuestMetrics(view, state.guest)
    changes = [edit.at for edit in edits[-_MOST_ATTEMPTS:]]
    if state.fields["how"] in (OUTBOUND_ONLY, *CERTAIN_BLOCKS):
        changes += times_of_enabling(view, state.node)[-_MOST_ATTEMPTS:]
    for change in changes:
        fall = metrics.fall_after(change)
        if fall and metrics.is_still_low(fall, state.node):
            fields = {**state.fields, "how": "firewall_in"} if state.state == OUTBOUND_ONLY else state.fields
            lines = distinct_lines(*state.evidence, *cite_fall(fall))
            return replace(
                state, state="disconnected", start=fall.start, fields={**fields, **describe_fall(fall)}, evidence=lines
            )
    return state
