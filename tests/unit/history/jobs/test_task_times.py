"""The times of a failed task, if the time zone of its log is only assumed or the analysis has a window."""

import pytest
from msgspec.structs import replace
from nodelog import NODE, event

from pveforensics.history.jobs import failed_tasks
from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import Timeline
from pveforensics.sources.readings import NodeNames
from pveforensics.timebase import SECOND, TimeBasis


def _in_assumed_zone(when, line):
    logged = event(when, line, seq=when)
    return replace(logged, at=replace(logged.at, basis=TimeBasis.ZONE_INFERRED))


@pytest.mark.parametrize("zone_hours", [1, -5])
@pytest.mark.parametrize("start_is_logged", [True, False])
def test_the_clock_of_a_upid_is_not_mixed_with_an_assumed_zone(zone_hours, start_is_logged):
    begun = event(100, "pvedaemon: <root@pam> successful auth for user 'root@pam'").at
    upid = f"UPID:{NODE}:00000ACD:00006AE8:{begun.us // SECOND - zone_hours * 3600:08X}:qmclone:112:root@pam:"
    start = _in_assumed_zone(100, f"pvedaemon: <root@pam> starting task {upid}")
    end = _in_assumed_zone(113, f"pvedaemon: <root@pam> end task {upid} clone failed: got timeout")
    events = (start, end) if start_is_logged else (end,)
    view = index_timeline(Timeline(events), NodeNames((NODE,), frozenset({NODE}), {}, {}, {}), None, ())
    (failed,) = failed_tasks.track(view)
    assert (failed.start, failed.end) == (events[0].at, end.at)


@pytest.mark.parametrize(("until_s", "count"), [(5, 1), (-5, 1), (-60, 0)])
def test_a_failed_task_counts_only_if_it_began_by_the_end_of_the_window(until_s, count):
    ended = event(113, "pvedaemon: <root@pam> successful auth for user 'root@pam'").at
    upid = f"UPID:{NODE}:00000ACD:00006AE8:{ended.us // SECOND - 13:08X}:qmclone:112:root@pam:"
    end = event(113, f"pvedaemon: <root@pam> end task {upid} clone failed: got timeout")
    window = (None, ended.plus(until_s))
    view = index_timeline(Timeline((end,), window=window), NodeNames((NODE,), frozenset({NODE}), {}, {}, {}), None, ())
    assert len(failed_tasks.track(view)) == count
