"""States the leading outage of a recording in a late or vague ticket, which must not remove any of it.

Only the options change, so these rewrites apply to plain recordings too.
"""

import json
from itertools import product

from pveforensics.timebase import HOUR, MINUTE, Instant
from support.checks.case_facts import leading_incident, leading_rows
from support.recordings.index import names_with_file, recording_file
from support.recordings.rewrite_trials import analyze_bundle, trial_label

_LATEST_US = 6 * HOUR


def _rough_times(row):
    """Return the times of a ticket that is a few minutes late."""
    start = Instant(row.start_us + min(3 * MINUTE, (row.end_us - row.start_us) // 2))
    return {"at": start.iso(), "ended": row.end and row.end.iso()}


def _has_other_outage(case, is_subject, since_us, until_us):
    """Return whether a ticket would fit another incident as well."""
    others = (row for row in case.outages if row.incident != case.summary.incident and is_subject(row))
    return any(row.start_us <= until_us and since_us <= row.end_us for row in others)


def _late(case, row):
    """It has no end, and its time is hours after the outage, or else that of the collection."""
    at = Instant(min(row.end_us + _LATEST_US, case.at_end.at.us))
    is_ambiguous = _has_other_outage(case, lambda other: other.subject == row.subject, row.end_us + 1, at.us)
    return None if is_ambiguous else {"outages": (row.subject,), "at": at.iso()}


def _node(case, row):
    """It names the node of the guest."""
    node = row.facts.node_before
    is_ambiguous = _has_other_outage(case, lambda other: other.subject.endswith(f":{node}"), row.start_us, row.end_us)
    return {"outages": (f"node:{node}",), **_rough_times(row)} if node and not is_ambiguous else None


def _web(case, _):
    """It names the web interface of a node on which quorum or a service of that interface failed."""
    units = ("pveproxy", "pvedaemon", "pvestatd", "pve-cluster", "corosync", "networking", "pve-firewall")
    needed = ("quorum:", *(f"service:{unit}@" for unit in units))
    row = next((row for row in _dated_failures(case) if row.subject.startswith(needed)), None)
    return row and {"outages": (f"web:{row.subject.replace('@', ':').rpartition(':')[2]}",), **_rough_times(row)}


def _second(case, row):
    """It first names a guest that worked."""
    affected = {other.subject for other in case.outages if other.end_us >= row.start_us or not other.planned}
    working = sorted(case.history.guest_nodes.keys() - affected)
    return {"outages": (working[0], row.subject), **_rough_times(row)} if working else None


VAGUE_TICKETS = {"late-ticket": _late, "node-ticket": _node, "web-ticket": _web, "second-ticket": _second}


def find_ticket_recordings():
    """Return the names of the recordings whose truth has a fault."""
    truths = {
        name: json.loads(recording_file(name, ".truth.json").read_text()) for name in names_with_file(".truth.json")
    }
    return [name for name, truth in truths.items() if truth["kind"] != "healthy"]


def ticket_trials_of(recordings):
    """Return the recording and the name of the ticket of every trial, by its label."""
    return {
        trial_label(recording, (name,)): (recording, name) for recording, name in product(recordings, VAGUE_TICKETS)
    }


def _dated_failures(case):
    return [row for row in leading_rows(case) if row.start and not row.planned and (row.end or row.ongoing)]


def run_ticket_trial(archive, plain, name):
    """Return the facts of the leading outage of the `plain` case that a ticket changes, or None if it does not apply."""
    rows, before = _dated_failures(plain), leading_incident(plain)
    if not rows or before.long_standing or before.is_of_unknown_age:
        return None
    noticeable = [row for row in rows if row.kind != "guest_service"]
    main = max(noticeable, key=lambda row: (row.kind == "guest", row.end_us - row.start_us), default=None)
    options = main and VAGUE_TICKETS[name](plain, main)
    if not options:
        return None
    case = analyze_bundle(archive, **options)
    if case.summary.incident != plain.summary.incident:
        return {"lead": (options, case.summary.headline)}
    expected, found = _facts_of(plain), _facts_of(case)
    return {fact: (expected[fact], found[fact]) for fact in expected if expected[fact] != found[fact]}


def _facts_of(case):
    leader = leading_incident(case)
    return {
        "cause": leader.cause.finding,
        "status": str(leader.status),
        "subjects": sorted({row.subject for row in leading_rows(case) if not row.is_reported}),
        "steps": [(step.actor, str(step.result)) for step in leader.response],
    }
