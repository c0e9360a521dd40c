"""What polling clients show of the web interface. A request that cannot connect is not logged, but it is missed."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.span_index import index_intervals
from pveforensics.index.evidence import lines_of_rows, whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation, SeenIn
from pveforensics.timebase import FOREVER_US, MINUTE, Instant, Meaning

_GUEST_DELAY_US = 3 * MINUTE
"""A guest gets this long for its shutdown, and its services are up about as soon after its start."""


class ClientPause(NamedTuple):
    """A period in which no request arrived, although independent clients polled before and after it."""

    first_missed: Instant
    last_missed: Instant
    resumed: Instant
    network: str
    evidence: tuple[Evidence, ...]

    @property
    def middle(self) -> Instant:
        """The time halfway through it."""
        return self.first_missed.plus(self.resumed.seconds_since(self.first_missed) / 2)


def find_client_pauses(view: TimelineIndex, node: str, intervals: Sequence[Interval]) -> list[ClientPause]:
    """Return the pauses that no downtime of a guest explains. The clients are often guests, which stop together."""
    pauses = list(_read_pauses(view, node))
    if not pauses:
        return []
    downtimes = index_intervals(state for state in intervals if state.qualified_state == "guest.down")
    return [pause for pause in pauses if not any(_matches(down, pause) for down in downtimes.around(pause.middle))]


def _matches(down: Interval, pause: ClientPause) -> bool:
    """Return whether the requests stopped with a guest, and resumed after its start."""
    if down.start is None or down.end is None:
        return False
    # A restart in the middle of a short pause is rather an attempt to repair it.
    margin_us = min(_GUEST_DELAY_US, down.end.us - down.start.us)
    return abs(down.start.us - pause.first_missed.us) <= margin_us and 0 <= pause.resumed.us - down.end.us <= margin_us


def _read_pauses(view: TimelineIndex, node: str) -> Iterator[ClientPause]:
    """Yield the pauses during which a node was running."""
    for summary in view.snapshots_of(node, "web_pauses")[-1:]:
        for row in summary.rows:
            last_request = row_time(view, node, row["time"])
            resumed = row_time(view, node, row["last"])
            if last_request is None or resumed is None or not _was_running(view, node, last_request, resumed):
                continue
            period_s = min(whole_number(row["period_s"]), resumed.seconds_since(last_request) / 2)
            text = f"{last_request.utc_words()} no request until {resumed.utc_words()} ({row['clients']} clients poll)"
            yield ClientPause(
                last_request.plus(period_s).meant_as(Meaning.DETECTED),
                resumed.plus(-period_s),
                resumed.meant_as(Meaning.DETECTED),
                row["network"],
                tuple(replace(line, text=text, at=last_request, derived=True) for line in lines_of_rows(summary, row)),
            )


def _was_running(view: TimelineIndex, node: str, start: Instant, end: Instant) -> bool:
    return (
        start < end and view.covered(node, start, end) and not view.starts_of_boots(node).any_between(start.us, end.us)
    )


def observe_clients(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each pause as an outage of the web interface, unless pveproxy itself is known to have been down."""
    for node in view.nodes:
        web = Capability(Aspect.WEB, node=node)
        for pause in find_client_pauses(view, node, intervals):
            if any(_is_proxy_down(state, node, pause) for state in intervals):
                continue
            until_us = pause.last_missed.us
            yield Observation(
                web, pause.first_missed, Effect.UNREACHABLE, pause.evidence, until_us=until_us, is_inferred=True
            )
            yield Observation(web, pause.resumed, None, pause.evidence, SeenIn.STATE)


def _is_proxy_down(state: Interval, node: str, pause: ClientPause) -> bool:
    """Return whether a state has pveproxy down during all the requests that were missed."""
    if state.subject != f"service:pveproxy@{node}" or state.state not in ("down", "inactive"):
        return False
    end_us = state.end.us if state.end else FOREVER_US
    return state.start is not None and state.start <= pause.first_missed and end_us >= pause.last_missed.us
