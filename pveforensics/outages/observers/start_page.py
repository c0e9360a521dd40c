"""What the responses to the start page show of the web interface.

Other requests show nothing, because a working pveproxy responds with 5xx to a refused task, to a request for a node
that is down, and to an unknown file.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from pveforensics.index.evidence import lines_of_rows, whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Snapshot
from pveforensics.model.dependencies import Defect, DefectKind
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.timebase import Instant

_FEWEST_ERRORS = 2
"""pveproxy also logs status 500 for a request that its client has aborted."""


class _Responses(NamedTuple):
    """Consecutive responses with the same status."""

    first: Instant
    last: Instant
    status: str
    requests: int
    evidence: tuple[Evidence, ...]

    @property
    def is_error(self) -> bool:
        return self.status.startswith("5")


def observe_start_page(view: TimelineIndex, _: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each series of errors, and the successes next to it.

    Other successes are left out, because the page is also served while a firewall or a certificate keeps users out.
    """
    for node in view.nodes:
        web = Capability(Aspect.WEB, node=node)
        decisive = (each for each in _responses_of(view, node) if each.is_error or each.status == "200")
        series = [list(alike) for _, alike in groupby(decisive, key=lambda responses: responses.is_error)]
        for position, errors in enumerate(series):
            if not errors[0].is_error or sum(error.requests for error in errors) < _FEWEST_ERRORS:
                continue
            is_open = position == len(series) - 1
            if position:
                before = series[position - 1][-1]
                yield Observation(web, before.last, None, before.evidence)
            yield _failure(web, errors, is_open=is_open)
            if not is_open:
                after = series[position + 1][0]
                # The log has whole seconds, so the success may share its time with the last error.
                yield Observation(web, max(after.first, errors[-1].last.plus(1)), None, after.evidence)


def _failure(web: Capability, errors: Sequence[_Responses], *, is_open: bool) -> Observation:
    first = errors[0]
    defect = Defect(DefectKind.FAILED, "HTTP status 200", f"HTTP status {first.status}", problem="response")
    return Observation(
        web, first.first, Effect.FAILING, first.evidence, until_us=errors[-1].last.us, is_open=is_open, defect=defect
    )


def _responses_of(view: TimelineIndex, node: str) -> Iterator[_Responses]:
    """Yield the responses from the summary of `collect`, or else from the access log. Both have the same requests."""
    if summaries := view.snapshots_of(node, "web_statuses"):
        yield from _summarized_responses(view, summaries[-1])
        return
    for at, event in view.dated_events(node, "web.page_failed", "web.page_served"):
        yield _Responses(at, event.last or at, event.fields.get("code", "200"), event.count, event.evidence[:1])


def _summarized_responses(view: TimelineIndex, summary: Snapshot) -> Iterator[_Responses]:
    for row in summary.rows:
        if row["page"] != "/":
            continue
        first = row_time(view, summary.node, row["time"])
        last = row_time(view, summary.node, row["last"])
        if first and last:
            yield _Responses(first, last, row["status"], whole_number(row["requests"]), lines_of_rows(summary, row))
