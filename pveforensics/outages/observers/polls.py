"""What the polls of pvestatd show of a storage if the bundle has neither its status nor its graphs.

pvestatd logs each poll that fails. Its silence counts only if it is shown to have gone on, because it can hang on a share.
"""

from collections.abc import Iterator

from pveforensics.history.storage.silenced_polls import POLLER, is_disabled, is_missing_from_samples
from pveforensics.index.storage_status import POLL_S
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import Evidence, cite_sample
from pveforensics.model.outages import Capability, Observation, SeenIn
from pveforensics.setup.dated import setup_of
from pveforensics.setup.service_table import unit_named_by
from pveforensics.timebase import FOREVER_US, Instant, Meaning

_LONGEST_ROUNDS_S = 600
_LINES_OF_ROUNDS = ("storage.offline", "storage.unreachable", "pvestatd_slow", "service.status_error")


def last_report(view: TimelineIndex, storage: Capability) -> Iterator[Observation]:
    """Yield the usage of a storage in /etc/pve/.rrd, which pvestatd sends only while the storage is active."""
    for sample in view.timeline.metric_store.latest(MetricSubject("storage", storage.name, storage.node))[-1:]:
        at = sample.at.meant_as(Meaning.OUTPUT)
        yield Observation(storage, at, None, (cite_sample(sample, Quantity.DISK_USED),), SeenIn.OUTPUT)


def first_silent_poll(view: TimelineIndex, storage: Capability, since: Instant, until_us: int) -> Iterator[Observation]:
    """Yield by when a storage had passed a poll, if its errors stopped at `since` and did not return before `until_us`."""
    node = storage.node
    may_be_skipped = until_us == FOREVER_US and is_disabled(view, storage.name)
    if may_be_skipped or is_missing_from_samples(view, node, storage.name, since, since):
        return
    boot = view.starts_of_boots(node).after(since.us)
    until_us = min(until_us, boot.us if boot else FOREVER_US)
    signs = (sign for sign in _later_rounds(view, storage, since) if sign[0].us < until_us)
    shown_at, lines = next(signs, (None, ()))
    if shown_at is None:
        return
    polled = min(shown_at, _resumed_at(view, node, since, shown_at).plus(POLL_S))
    is_enabled = any(known.id == storage.name for known in setup_of(view).storages_on(node, polled))
    if is_enabled and view.covered(node, since, polled):
        yield Observation(storage, polled.meant_as(Meaning.DETECTED), None, lines, is_inferred=True)


def _later_rounds(
    view: TimelineIndex, storage: Capability, since: Instant
) -> Iterator[tuple[Instant, tuple[Evidence, ...]]]:
    """Yield the signs of a whole round after a time: a message that pvestatd repeats, and the usage of the storage."""
    seen = set()
    last_us = since.plus(_LONGEST_ROUNDS_S).us
    for at, event in view.events_between(storage.node, since.us + 1, last_us, *_LINES_OF_ROUNDS):
        name = event.fields.get("storage", "")
        if name == storage.name:
            return
        has_aborted_round = event.kind == "service.status_error" and not event.fields.get("metric_server")
        if event.program != POLLER or has_aborted_round:
            continue
        # A metric server that is down gets one error for each part of a round.
        message = (event.signature, name, event.fields.get("part"), event.fields.get("metric_server"))
        if message in seen:
            yield at, event.evidence[:1]
        seen.add(message)
    yield from ((report.at, report.evidence) for report in last_report(view, storage) if report.at > since)


def _resumed_at(view: TimelineIndex, node: str, since: Instant, until: Instant) -> Instant:
    """Return when pvestatd polled again, after any round that hung at a time or a restart that may have ended one."""
    resumed = since
    for at, event in view.events_between(node, since.us, until.us, "pvestatd_slow", "service.started"):
        if event.kind == "pvestatd_slow":
            seconds = float(event.fields["seconds"])
            if at.seconds_since(resumed) - seconds > POLL_S:
                break
            resumed = at if seconds > POLL_S else resumed
        elif unit_named_by(event) == POLLER:
            return at
    return resumed
