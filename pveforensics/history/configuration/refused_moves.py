"""Names the affinity rule because of which HA refused to move a guest. Its message names only the other guest."""

from collections.abc import Iterator, Sequence

from pveforensics.history.cluster_config import Configuration
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Interval


def track(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>` kept_apart for each pair of guests in a refusal that a configured rule separates."""
    refusals = (event.fields for _, event in view.events_of_all("ha_move_refused_by_affinity"))
    for sid, other in sorted({(refusal["sid"], refusal["other"]) for refusal in refusals}):
        # A guest inherits the negative rules of the guests with which it is kept together.
        sides = [{guest, *configuration.together.get(guest, ())} for guest in (sid, other)]
        for rule in configuration.separations:
            if all(side & rule.resources for side in sides):
                fields = {"guest": sid, "other": other, "rule": rule.id}
                yield Interval(f"guest:{sid}", "kept_apart", None, None, fields, distinct_lines(rule.evidence))
