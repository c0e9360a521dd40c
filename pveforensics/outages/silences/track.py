"""Adds the states of the guests that were running but out. Each search begins at its witness, and not at the metrics."""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import open_span
from pveforensics.history.guests.records import GuestRecord, guest_records
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import is_after_window
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import History, Interval
from pveforensics.model.actions import Action
from pveforensics.outages.silences import hangs
from pveforensics.outages.silences.addresses import find_shared_addresses
from pveforensics.outages.silences.defects import HeldDefect, find_effect
from pveforensics.outages.silences.edits import NetworkEdits, date_disconnection, find_network_edits, find_silences
from pveforensics.outages.silences.firewalls import find_closed_firewalls
from pveforensics.outages.silences.mtus import find_small_mtus
from pveforensics.outages.silences.segments import find_unreported_silences
from pveforensics.outages.silences.traffic import GuestMetrics
from pveforensics.outages.symptoms.guest_firewalls import OUTBOUND_ONLY, POSSIBLE_BLOCK
from pveforensics.setup.dependencies.unique_addresses import find_taken_addresses
from pveforensics.timebase import MINUTE

_STORAGE_KINDS = ("storage", "ceph")
_NOTICED_US = 3 * MINUTE
"""The kernel reports a stalled storage after two minutes."""


def add_silences(view: TimelineIndex, history: History) -> History:
    """Return the history with `guest:<sid>@<n>` silenced, stalled and exposed, and with starts for collected defects."""
    records = guest_records(history)
    has_metrics = bool(view.timeline.metric_store)
    edits = find_network_edits(view, history.actions) if has_metrics else {}
    defects = (
        *find_shared_addresses(view, records),
        *find_closed_firewalls(view, records),
        *find_small_mtus(view, records, history),
    )
    of_defects = [_judge(view, defect) for defect in defects if not defect.is_brief]
    conflicts = [state for state in of_defects if state.fields["how"] == "address"]
    dated = map(_weaken_outgoing_block, _with_starts(view, history.intervals, edits, conflicts))
    states = list(_settle_stopped_copies(view, dated, conflicts))
    taken = {state.guest for state in states if state.state == "address_taken"}
    states += _in_window(view, (_with_next_boot(state, taken) for state in of_defects if not _is_collected(state)))
    if has_metrics:
        states += _unexplained(states, _in_window(view, _find_bare_silences(view, records, edits, history.actions)))
        silence = next(_in_window(view, find_unreported_silences(view, records)), None)
        history = replace(history, silent_network=silence)
    return replace(history, intervals=tuple(states))


def _in_window(view: TimelineIndex, states: Iterable[Interval]) -> Iterator[Interval]:
    """Return the states that began by `--until`. Metrics, tasks and collected edits are read in full."""
    return (state for state in states if not is_after_window(view, state.start))


def _judge(view: TimelineIndex, defect: HeldDefect) -> Interval:
    """Return a defect as an outage if that is certain or the traffic shows it. Otherwise, the guest was only exposed."""
    # Replies and existing connections pass before any rule of a guest (pve-firewall:src/PVE/Firewall.pm).
    if defect.fields["how"] == "firewall_in" and defect.start and defect.end:
        if not GuestMetrics(view, defect.guest).has_kept_sending(defect.start, defect.end):
            return defect._replace(fields={**defect.fields, "option": "the firewall"}).as_state("reconnected")
        defect = defect._replace(fields={**defect.fields, "how": POSSIBLE_BLOCK})
    exposed = defect._replace(fields={**defect.fields, "basis": "shown" if defect.is_shown else "assumed"})
    return find_effect(view, defect) or exposed.as_state("exposed")


def _is_collected(state: Interval) -> bool:
    """Return whether an address conflict lasts. The collected state then has the finding and the repair."""
    return state.fields["how"] == "address" and state.end is None


def _with_next_boot(state: Interval, taken: Container[str]) -> Interval:
    """Mark a conflict whose other guest would start with that address again."""
    return replace(state, fields={**state.fields, "at_boot": "yes"}) if state.fields.get("other") in taken else state


def _weaken_outgoing_block(state: Interval) -> Interval:
    """Return a firewall that drops outgoing connections as a risk, unless the traffic fell. A server still replies."""
    if state.state != "disconnected" or state.fields["how"] != "firewall_out" or state.start:
        return state
    fields = {"how": "firewall_out", "basis": "shown"}
    return HeldDefect(state.guest, state.node, None, None, fields, state.evidence).as_state("exposed")


def _settle_stopped_copies(
    view: TimelineIndex, states: Iterable[Interval], conflicts: Sequence[Interval]
) -> Iterator[Interval]:
    """Yield the states that hold. A guest whose stop ended a conflict is not missing, unless that is only suspected."""
    proven = {state.fields["other"] for state in conflicts if state.state == "silenced"}
    suspected = {taken.wanted.guest for taken in find_taken_addresses(view) if not taken.is_certain} - proven
    withdrawn = {state.fields["other"] for state in conflicts if state.fields["ended_by"] == "stop"} - suspected
    refuted = {"left_stopped": withdrawn, "address_taken": suspected}
    return (state for state in states if state.state not in refuted or state.guest not in refuted[state.state])


def _with_starts(
    view: TimelineIndex, intervals: Sequence[Interval], edits: NetworkEdits, conflicts: Sequence[Interval]
) -> Iterator[Interval]:
    """Yield the states, with a start for each collected defect that the traffic dates."""
    lasting = {state.fields["address"]: state for state in conflicts if state.state == "silenced" and not state.end}
    for state in intervals:
        if state.state in ("disconnected", OUTBOUND_ONLY) and view.timeline.metric_store:
            yield date_disconnection(view, state, edits.get(state.guest, ()))
        elif state.state == "address_conflict" and (silence := lasting.get(state.fields["address"])):
            yield replace(state, start=silence.start, evidence=distinct_lines(*state.evidence, *silence.evidence))
        else:
            yield state


def _find_bare_silences(
    view: TimelineIndex, records: Mapping[str, GuestRecord], edits: NetworkEdits, actions: Sequence[Action]
) -> Iterator[Interval]:
    """Yield the outages whose witness shows that something was wrong, but not what."""
    yield from hangs.find_failed_thaws(view)
    yield from hangs.find_spinning_vms(view, actions)
    for guest, own in edits.items():
        if guest in records:
            yield from find_silences(view, records[guest], own)


def _unexplained(states: Sequence[Interval], silences: Iterable[Interval]) -> list[Interval]:
    """Return the silences that began outside every known fault of their guest's network or storage."""
    faults = group_by_key((guest, state) for state in states for guest in _guests_stopped_by(state))
    found = []
    for silence in silences:
        first_us, last_us = open_span(silence.start, silence.end)
        spans = (open_span(fault.start, fault.end) for fault in faults.get(silence.guest, ()))
        if not any(
            start_us <= min(first_us + _NOTICED_US, last_us) and first_us < end_us for start_us, end_us in spans
        ):
            found.append(silence)
            faults[silence.guest] = [*faults.get(silence.guest, ()), silence]
    return found


def _guests_stopped_by(state: Interval) -> Sequence[str]:
    if state.state in ("reconnected", "silenced"):
        return (state.guest,)
    is_storage_fault = state.subject_kind in _STORAGE_KINDS and state.state in ("offline", "stalled") and state.start
    return state.fields.get("guests", "").split() if is_storage_fault else ()
