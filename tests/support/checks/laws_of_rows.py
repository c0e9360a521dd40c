"""The rows of a report agree with each other and with the logs. Each law yields the rows that break it."""

import itertools
from itertools import pairwise

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.records import guest_records
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.impact.downtime import is_restart
from pveforensics.incidents.totals import sum_rows
from pveforensics.summary.incident_summary import NO_DOWNTIME
from pveforensics.timebase import MINUTE, SECOND
from support.checks.case_facts import sentences_about
from support.checks.laws_of_operations import a_downtime_and_its_step_have_the_same_requester


def each_subject_has_one_state_at_a_time(case):
    dated = (row for row in case.outages if row.start and (row.end or row.ongoing) and row.effect != "failing")
    with_state = (row for row in dated if row.kind in ("guest", "node", "quorum", "storage"))
    for rows in group_by_key((row.subject, row) for row in with_state).values():
        for earlier, later in pairwise(rows):
            if min(earlier.end_us, later.end_us) - later.start_us > SECOND:
                yield f"{later.subject} is {later.effect} at {later.start}, while it is {earlier.effect}"


def no_denial_stands_beside_a_downtime(case):
    for incident in (each for each in case.summary.incidents if NO_DOWNTIME in sentences_about(each)):
        during = (row for row in case.downtimes if row.start_us < incident.end.us and incident.start.us < row.end_us)
        yield from (f"{incident.kind} denies the downtime of {row.guest}" for row in during)


def no_guest_recovers_by_its_stop(case):
    """A hang that ends with a requested stop goes on as an unplanned downtime."""
    for rows in group_by_key((row.guest, row) for row in case.downtimes).values():
        for hang, stop in pairwise(rows):
            is_stop_of_hung_guest = hang.disk_access and hang.end is not None and hang.end == stop.start
            if is_stop_of_hung_guest and stop.planned and stop.stays_down == "stopped_on_request":
                yield f"the stop of {stop.guest} is planned, although it hung"


def a_guest_is_down_with_its_node(case):
    crashes = [
        row for row in case.outages if row.kind == "node" and row.effect == "down" and row.start and not row.planned
    ]
    by_guest = group_by_key((row.guest, row) for row in case.downtimes)
    records = guest_records(case.history) if crashes and case.guest_story is None else {}
    for crash, (guest, record) in itertools.product(crashes, records.items()):
        before = crash.start.plus(-1)
        was_there = record.was_running_at(before) and f"node:{record.node_at(before)}" == crash.subject
        if was_there and not any(row.effect == "down" and _overlap(row, crash) for row in by_guest[guest]):
            yield f"{guest} has no downtime while {crash.subject} is down"


def a_guest_is_affected_while_its_disk_is_out(case):
    index = CaseIndex(case)
    by_guest = group_by_key((row.guest, row) for row in case.downtimes)
    for failure in filter(is_failure, case.counted_findings) if case.guest_story is None else ():
        for guest in failure.guests:
            for loss in index.guest_reports.disk_losses(guest, [failure]):
                if not any(row.start_us <= loss.first.at.us <= row.end_us for row in by_guest[guest]):
                    yield f"{guest} has no row when it lost its disk at {loss.first.at}"


def a_logged_recovery_ends_the_row_of_its_storage(case):
    returns = (state for state in case.history.intervals if state.qualified_state == "storage.offline" and state.end)
    by_subject = group_by_key((state.subject, state) for state in returns if state.fields.get("closed_by") == "back")
    for row in (row for row in case.outages if row.effect in ("hung", "unreachable") and not row.condition):
        for state in by_subject[row.subject]:
            if row.start_us < state.end.us < row.end_us - MINUTE:
                yield f"{row.subject} is still {row.effect} after its return at {state.end}"


def an_incident_begins_with_its_first_row(case):
    first_signs = {incident.incident: incident.milestones.first_sign for incident in case.summary.incidents}
    for row in case.outages:
        first_sign = first_signs.get(row.incident)
        if first_sign and row.start and row.start < first_sign and not row.planned and row.kind != "replication":
            yield f"{row.subject} was out before the first sign of its incident"


def a_guest_is_shown_from_the_stop_of_its_restart(case):
    by_incident = group_by_key((row.incident, row) for row in case.outages)
    for down in case.guest_outages:
        if not (down.unplanned_from and is_restart(down.interval, down.unplanned_from)):
            continue
        own = [row for row in by_incident[down.incident] if row.subject == down.guest]
        for total in sum_rows(own).guests:
            if not any(row.start_us <= down.down_from.us < row.end_us for row in total.rows):
                yield f"{down.guest} is shown as up after its stop at {down.down_from}"


def _overlap(one, other):
    return one.start_us <= other.end_us and other.start_us <= one.end_us


LAWS_OF_ROWS = (
    each_subject_has_one_state_at_a_time,
    no_denial_stands_beside_a_downtime,
    a_guest_is_down_with_its_node,
    a_guest_is_affected_while_its_disk_is_out,
    no_guest_recovers_by_its_stop,
    a_logged_recovery_ends_the_row_of_its_storage,
    a_guest_is_shown_from_the_stop_of_its_restart,
    an_incident_begins_with_its_first_row,
    a_downtime_and_its_step_have_the_same_requester,
)
