"""Finds clocks that were set back, by RRD updates that were rejected for being older than the previous value."""

import re
from collections.abc import Iterator

from pveforensics.index.by_node import first_lines, for_every_node
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.timebase import lower_bound_words


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `clock:<n>` set_back, with the largest step in the fields `seconds` and `duration`.

    An RRD update is rejected if its time (`t1`) is before that of the last one (`t2`), so their difference is the step.
    """
    found = []
    for event in view.events_of(node, "clock_jump_symptom"):
        # Only node and storage statistics count. A guest may bring its own from a node whose clock is ahead.
        rrd_file = re.search(r"/pve(?:2-|-)(?:node|storage)[^/]*/(?P<node>[^/:]+)", event.fields.get("file", ""))
        step_s = int(event.fields.get("t2", 0)) - int(event.fields.get("t1", 0))
        # A step of up to a minute comes from two writers, not from a clock. pmxcfs also writes the values of the other
        # nodes, each with the time of its origin, so the file must be the node's own.
        if step_s <= 60 or not rrd_file:
            continue
        if view.resolve(rrd_file["node"]) == node or f" {rrd_file['node']} pmxcfs" in event.text:
            found.append((step_s, event))
    if found:
        step_s = max(seconds for seconds, _ in found)
        fields = {"seconds": str(step_s), "duration": lower_bound_words(step_s)}
        yield Interval(
            f"clock:{node}", "set_back", found[0][1].at, None, fields, first_lines((event for _, event in found), 4)
        )
