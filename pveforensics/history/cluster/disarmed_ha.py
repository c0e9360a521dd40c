"""Finds the periods in which HA was disarmed, from the messages of both HA daemons and from `ha-manager status`."""

import re
from collections.abc import Iterator

from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Snapshot
from pveforensics.timebase import Instant, Meaning


@remembered
def times_disarmed(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `ha:cluster` disarmed, from the first sign of it until the master or a watchdog is armed again."""
    armed = SortedTimes.build(_times_armed(view))
    logged = [(at, event.evidence[:1]) for at, event in view.events_of_all("ha_disarmed", "ha_disarmed_node")]
    listed = [sign for dump in view.dumps("ha_status") for sign in _signs_in_status(view, dump)]
    states = (dump for dump in view.dumps("manager_status") if dump.fields.get("disarm"))
    listed += ((dump.at.meant_as(Meaning.OUTPUT), dump.evidence[:1]) for dump in states if dump.at)
    found: dict[Instant | None, Interval] = {}
    for at, lines in sorted((*logged, *listed), key=lambda sign: sign[0].us):
        end = armed.after(at.us)
        found.setdefault(end, Interval("ha:cluster", "disarmed", at, end, {}, lines))
    return tuple(found.values())


def still_disarmed(view: TimelineIndex) -> Interval | None:
    """Return the period of disarmed HA that lasts to the end of the logs, if there is one."""
    return next((period for period in times_disarmed(view) if period.end is None), None)


def resource_mode(view: TimelineIndex) -> str:
    """Return `freeze` or `ignore` if the status of the manager shows how disarmed HA treats its resources."""
    rows = (row for dump in view.dumps("ha_status") for row in dump.rows if row["type"] in ("master", "fencing"))
    texts = [row["text"] for row in rows] + [dump.fields.get("disarm", "") for dump in view.dumps("manager_status")]
    modes = (re.search(r"mode\W+(freeze|ignore)", text) for text in texts)
    return next((mode[1] for mode in modes if mode), "")


def _times_armed(view: TimelineIndex) -> Iterator[Instant]:
    """Yield the times at which a log or the master's status shows HA armed. The master's log may be missing."""
    yield from (at for at, _ in view.events_of_all("ha_rearmed", "ha_watchdog_armed"))
    for dump in view.dumps("ha_status"):
        if dump.fields.get("fencing", "").startswith(("armed", "standby")):
            masters = (row for row in dump.rows if row["type"] == "master")
            yield from filter(None, (row_time(view, dump.node, row.get("at", "")) for row in masters))


def _signs_in_status(view: TimelineIndex, dump: Snapshot) -> Iterator[tuple[Instant, tuple[Evidence, ...]]]:
    """Yield the timestamp of each daemon that a status lists as disarmed. That of a lost node precedes its loss."""
    is_disarmed = dump.fields.get("fencing", "").startswith(("disarmed", "disarming"))
    for row in dump.rows:
        is_disarmed_lrm = row["type"] == "lrm" and row["status"] == "disarm mode"
        is_disarmed_master = row["type"] == "master" and (is_disarmed or row.get("detail", "").startswith("- disarmed"))
        if (is_disarmed_lrm or is_disarmed_master) and (at := row_time(view, dump.node, row.get("at", ""))):
            yield at.meant_as(Meaning.OUTPUT), lines_of_rows(dump, row)
