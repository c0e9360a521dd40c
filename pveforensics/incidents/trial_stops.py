"""Finds the healthy guests that somebody stopped while repairing a failure, as to rule them out or to free memory.

Overlap in time is not enough, because other work goes on during an outage. The account that stopped the guest must
have worked on the failure in the same sitting, and the guest must have stayed off until that failure was over.
"""

from collections.abc import Iterable

from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.bearing import SAME_SITTING_US, Bearing, BearingTest
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Finding, GuestOutage
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Depth
from pveforensics.outages.fold import RELAPSE_WINDOW_US
from pveforensics.timebase import SECOND, Instant

_ONSET_US = 2 * SECOND
"""An action at the start of a failure caused or revealed it. Tasks are dated only to the second."""


class TrialStops:
    """The new failures that people would work on, by the time for which each was open."""

    def __init__(self, index: CaseIndex, failures: Iterable[Finding]) -> None:
        self._index = index
        self._failures = SpanIndex(filter(self._is_new_outage, failures), self._open_span)

    def failure_behind(self, stop: GuestOutage) -> Finding | None:
        """Return the newest failure for whose repair a guest was stopped and later started again, if any."""
        stopped, started = stop.down_from, stop.down_to
        if stopped is None or started is None or stop.interval.fields.get("request") != "stop":
            return None
        request = self._request_of_person(stop.guest, stopped)
        if request is None:
            return None
        candidates = self._failures.touching(request.at.us, request.at.us)
        on_node = (failure for failure in candidates if stop.node_before in failure.nodes)
        awaited = (failure for failure in on_node if self._was_awaited(failure, started))
        return max(
            (failure for failure in awaited if self._has_worked_on(failure, request)), key=start_us, default=None
        )

    def _is_new_outage(self, failure: Finding) -> bool:
        incident = self._index.incident_of(failure.id)
        is_new = failure.start is not None and incident is not None and not incident.long_standing
        return is_new and self._index.reported.depth_of(failure) not in (None, Depth.JOB)

    def _open_span(self, failure: Finding) -> Span:
        outages = self._index.reported.main_outages_of([failure])
        return start_us(failure), max((outage.end_us for outage in outages), default=end_us(failure))

    def _was_awaited(self, failure: Finding, started: Instant) -> bool:
        """Return whether a start came after the end of a failure, while a relapse would still be on the same ticket."""
        _, over_us = self._open_span(failure)
        return 0 <= started.us - over_us <= RELAPSE_WINDOW_US

    def _request_of_person(self, guest: str, stopped: Instant) -> Action | None:
        """Return the last request to stop a guest, unless a schedule or an API token made it."""
        resource = Resource(ResourceKind.GUEST, guest)
        recent = self._index.actions.on_resource(resource, stopped.us - SAME_SITTING_US, stopped.us)
        request = next((action for action in reversed(recent) if action.verb in (Verb.STOP, Verb.SHUT_DOWN)), None)
        if request is None or request.is_automatic:
            return None
        is_token = "!" in request.author
        return request if request.author and not is_token else None

    def _has_worked_on(self, failure: Finding, request: Action) -> bool:
        """Return whether the author of a request did something else that bears on a failure at about that time."""
        first_us, over_us = self._open_span(failure)
        since_us = max(first_us + _ONSET_US, request.at.us - SAME_SITTING_US)
        until_us = min(over_us, request.at.us + SAME_SITTING_US)
        test = BearingTest([failure], self._index.case.history)
        nearby = self._index.actions.around_resources(list(test.failed), since_us, until_us)
        own = (action for action in nearby if _is_by(action, request.author) and action.guest != request.guest)
        return any(action.resource in test.failed or test.bearing_of(action) >= Bearing.NEEDED for action in own)


def _is_by(action: Action, account: str) -> bool:
    """Return whether an account did something. The edits and restarts of a root shell are logged without a name."""
    if action.is_automatic or action.verb is Verb.BOOT:
        return False
    return (action.actor or "root").removesuffix("@pam") == account.removesuffix("@pam")
