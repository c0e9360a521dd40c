"""Explains why HA refused to move a guest. Its messages name neither the affinity rule nor the maintenance mode."""

from collections.abc import Iterator, Sequence

from pveforensics.history.guests.guest_explanations import end_of_logs_us
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.wording import sort_names
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import DAY


def track(view: TimelineIndex, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>` kept_apart for each pair of guests in a refusal that a configured rule separates."""
    refusals = {
        (event.fields["sid"], event.fields["other"]): at
        for at, event in view.events_of_all("ha_move_refused_by_affinity")
    }
    for (sid, other), at in sorted(refusals.items()):
        constraints = setup_of(view).ha_constraints(sid, at).value
        if constraints and (rule := constraints.separations.get(other)):
            fields = {"guest": sid, "other": other, "rule": rule.id}
            yield Interval(f"guest:{sid}", "kept_apart", None, None, fields, distinct_lines(rule.evidence))


def track_maintenance(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `ha:<n>` refusing_moves for the requests of the last day that a node's current maintenance made HA drop."""
    for mode in (interval for interval in intervals if interval.state == "left_in_maintenance"):
        changes_us = [at.us for at, _ in view.events_of_all_with("node", mode.node, "crm_node_state_changed")]
        since_us = max([end_of_logs_us(view) - DAY, *changes_us])
        dropped = view.events_of_all_with("target", mode.node, "crm_command_error")
        refusals = [(at, event) for at, event in dropped if at.us >= since_us]
        if refusals:
            start, first = min(refusals, key=lambda refusal: refusal[0])
            fields = {"sids": " ".join(sort_names({event.fields["sid"] for _, event in refusals}))}
            lines = distinct_lines(*first.evidence[:1], *mode.evidence)
            yield Interval(mode.subject, "refusing_moves", start, None, fields, lines)
