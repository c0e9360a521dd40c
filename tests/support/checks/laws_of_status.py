"""What must hold for the order of the incidents and for the status. Each check yields its faults."""

import re

from pveforensics.model.wording import guest_label
from pveforensics.timebase import DAY, HOUR
from support.checks.case_facts import leading_incident, leading_rows

_VITAL = ("guest", "node", "quorum")
_DENIAL = re.compile(r"\b(?:no (?:failure|outage)|nothing new) was found", re.IGNORECASE)
_DOUBTED_GUESTS = re.compile(r"unknown whether ([^.]+) (?:is|are) running")


def _other_dated_outages(case):
    """Return the ended rows of guests, nodes and quorum in the other outages of the last day, unless an option chose."""
    if case.options.at or case.options.guest or case.reported or case.at_end.at is None:
        return []
    others = (each for each in case.summary.incidents if each.incident != case.summary.incident)
    outages = {each.incident for each in others if each.category == "outage" and not each.long_standing}
    rows = (row for row in case.outages if row.incident in outages and row.kind in _VITAL and not row.planned)
    return [row for row in rows if row.start and row.end and case.at_end.at.us - row.end_us <= DAY]


def a_guest_that_never_ran_displaces_no_outage(case):
    lead = leading_incident(case)
    subjects = {row.subject for row in leading_rows(case)}
    states = [state for state in case.history.intervals if state.is_about("guest") and state.guest in subjects]
    unstarted = {state.guest for state in states if state.state == "unstarted" and not state.fields.get("has_run")}
    have_run = any(state.state in ("running", "down", "already_running") for state in states)
    if not subjects or subjects != unstarted or have_run:
        return
    deeds = (action for action in case.history.actions if action.resource and not action.is_automatic)
    is_wanted = any(deed.verb == "start" and deed.resource.name in subjects for deed in deeds)
    if not is_wanted and _other_dated_outages(case):
        yield f"{lead.title} leads over a dated outage"


def an_ended_lesser_failure_displaces_no_outage_of_its_hour(case):
    lead = leading_incident(case)
    if lead is None or (lead.category, lead.status) != ("warning", "recovered") or lead.start is None:
        return
    if any(row.kind in (*_VITAL, "web") for row in leading_rows(case)):
        return
    for row in _other_dated_outages(case):
        if row.start_us - HOUR <= lead.start.us <= row.end_us + HOUR:
            yield f"{lead.title} leads over the outage of {row.subject}"


def a_guest_whose_restart_failed_is_down(case):
    """On a single node with a complete log, nothing can have started it unseen."""
    if len(case.nodes) != 1 or not any(log.whole for log in case.nodes[0].logs):
        return
    states = {guest.guest: guest.state for guest in case.at_end.guests}
    without_return = {row.subject for row in case.outages if row.end is None and not row.planned}
    for state in case.history.intervals:
        is_certain = state.state == "unstarted" and state.fields["down"] != "likely"
        if is_certain and state.guest in without_return and states.get(state.guest) != "down":
            yield f"{state.guest} did not start, but is {states.get(state.guest)}"


def no_node_is_both_known_and_unknown(case):
    page = f"{case.summary.headline} {case.at_end.brief}"
    out = {row.subject for row in case.outages if row.ongoing and row.effect == "down"}
    for node in case.at_end.nodes:
        doubt = f"unknown whether {node.name} "
        is_stated = f"{node.name} is online" in page.replace(doubt, "") or f"node:{node.name}" in out
        if doubt in page and is_stated:
            yield f"the state of {node.name} is both stated and unknown"


def no_all_clear_heads_an_interruption(case):
    """An outage from before the last day counts if it ended on that day, and no requested work has followed it."""
    if case.at_end.at is None or not _DENIAL.search(case.summary.headline):
        return
    since_us = case.at_end.at.us - DAY
    work = [row.start for row in case.outages if row.planned]
    work += (finding.start for finding in case.findings if finding.class_ == "planned_shutdown")
    has_resumed = any(start and start.us >= since_us for start in work)
    has_accepted = any(finding.accepted for finding in case.findings)
    for row in case.outages:
        was_out = row.kind == "web" or (row.kind in ("guest", "node") and row.effect != "failing")
        moment = row.start if has_resumed else row.end or row.start
        is_recent = moment is not None and moment.us >= since_us
        if was_out and is_recent and (row.duration_s or 0) >= 60 and (row.planned or not has_accepted):
            yield f"the headline denies a failure, although {row.subject} was {row.effect} at {row.start}"


def _measured_rows(case, incident):
    """Return the unplanned rows of guests, nodes and quorum, other than those that only a ticket states."""
    rows = (row for row in case.outages if row.incident == incident.incident and row.kind in _VITAL)
    return [row for row in rows if not row.planned and not row.is_reported]


def _shows_return(row):
    return row.end is not None and row.end_bound != "earliest"


def no_outcome_contradicts_a_row(case):
    for incident in case.summary.incidents:
        rows, outcome = _measured_rows(case, incident), incident.outcome.status
        if outcome in ("recovered", "guest_removed", "running_again", "partly_confirmed"):
            yield from (f"{incident.title} is {outcome}, but {row.subject} is out" for row in rows if row.ongoing)
        own = [row for row in case.outages if row.incident == incident.incident and row.kind != "replication"]
        were_guests_down = any(row.kind == "guest" and row.effect == "down" for row in rows)
        if outcome == "unconfirmed" and were_guests_down and all(map(_shows_return, own)):
            yield f"{incident.title} has no confirmed recovery, but all of its rows have ended"


def no_all_clear_stands_beside_an_open_row(case):
    """Nothing has failed if a guest was merely left off. Its status then reads "Still stopped", like its row."""
    lead = leading_incident(case)
    others = (incident for incident in case.summary.incidents if incident.outcome.status != "still_stopped")
    rows = [row for incident in others for row in _measured_rows(case, incident) if row.ongoing]
    if case.summary.status in ("recovered", "no_failure"):
        yield from (f"the bundle is {case.summary.status}, but {row.subject} is out" for row in rows)
    if lead and not lead.long_standing and case.summary.news_status in ("recovered", "no_failure"):
        own = (row for row in rows if row.incident == lead.incident)
        yield from (f"the headline is {case.summary.news_status}, but {row.subject} is out" for row in own)


def no_status_doubts_a_guest_that_is_back(case):
    doubted = " ".join(_DOUBTED_GUESTS.findall(f"{case.at_end.brief} {case.at_end.detail}"))
    open_subjects = {row.subject for row in case.outages if not _shows_return(row)}
    open_subjects |= {row.guest for row in case.impact if row.end is None and row.effect == "unknown"}
    for guest in {row.subject for row in case.outages if row.kind == "guest" and not row.planned} - open_subjects:
        if re.search(rf"\b{guest_label(guest)}\b", doubted):
            yield f"{guest} is back, but the status does not know whether it is running"


def a_leading_failure_has_its_own_status(case):
    lead = leading_incident(case)
    if lead is None or lead.category not in ("outage", "warning") or lead.long_standing or case.guest_story:
        return
    expected = "recovered" if lead.outcome.status == "recovered" else lead.status
    if (case.summary.news_status or case.summary.status) != expected:
        yield f"the headline is {case.summary.news_status or case.summary.status}, but its incident is {expected}"


LAWS_OF_STATUS = (
    no_outcome_contradicts_a_row,
    no_all_clear_stands_beside_an_open_row,
    no_status_doubts_a_guest_that_is_back,
    a_leading_failure_has_its_own_status,
    no_all_clear_heads_an_interruption,
    a_guest_that_never_ran_displaces_no_outage,
    an_ended_lesser_failure_displaces_no_outage_of_its_hour,
    a_guest_whose_restart_failed_is_down,
    no_node_is_both_known_and_unknown,
)
