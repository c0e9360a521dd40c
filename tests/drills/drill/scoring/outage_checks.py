"""The checks of what failed and when. Each returns its complaints, or None if it does not apply."""

import re
from collections.abc import Iterator

from drill.truth import TrueOutage

from .comparison import TOLERANCE_S, Comparison, Json, happened_at
from .timing import agrees, seconds

Complaints = list[str] | None

ANOTHER_LEAD = "another incident leads"
EXACT_S = 10

_STILL_USEFUL = re.compile("leftover|backup|newer-data")
_LISTED_KINDS = ("node", "quorum", "storage", "replication", "lock")
_SLOW_MOUNT_S = 60


def check_lead(comparison: Comparison) -> Complaints:
    """The leading incident began with the fault. A healthy episode has no new failure."""
    is_right = _has_nothing_new(comparison) if comparison.is_healthy else comparison.incident is not None
    return [] if is_right else [comparison.report["summary"]["headline"]]


def _has_nothing_new(comparison: Comparison) -> bool:
    if not comparison.chronic:
        return comparison.status == "no_failure"
    leader = comparison.leader
    return leader is None or leader["long_standing"] or leader["category"] in ("planned", "risk")


def check_over(comparison: Comparison) -> Complaints:
    """The incident is recovered, and no repair is printed, except for leftovers, backups, data and chronic faults.

    After an unfinished repair, neither the incident nor what is still broken may have ended.
    """
    if comparison.truth.broken_at_end:
        return list(_false_all_clears(comparison))
    if not comparison.truth.healthy_at_end:
        return None
    if comparison.incident is None:
        return [ANOTHER_LEAD]
    status, repairs = comparison.status, comparison.report["repairs"]
    if comparison.chronic or comparison.truth.other_incidents:
        # The status and the repairs of the whole report include the unrelated problems.
        status = comparison.incident["status"]
        repairs = [repair for repair in repairs if repair["incident"] == comparison.incident["incident"]]
    complaints = [repair["goal"] for repair in repairs if not _STILL_USEFUL.search(repair["procedure"])]
    true_statuses = ("recovered", "unknown") if comparison.truth.plain else ("recovered",)
    if status not in true_statuses:
        complaints.append(f"the status is {status}")
    return complaints


def _false_all_clears(comparison: Comparison) -> Iterator[str]:
    if comparison.incident is None:
        yield ANOTHER_LEAD
        return
    if comparison.incident["status"] == "recovered":
        yield "the status is recovered"
    for outage in comparison.since_fault:
        rows = _overlapping_rows(comparison, outage)
        is_said_to_be_over = rows and all(row["end"] and row.get("end_bound") != "earliest" for row in rows)
        if outage.end is None and is_said_to_be_over:
            yield f"{outage.subject} is still {outage.effect}"


def check_guests(comparison: Comparison) -> Complaints:
    """Each affected guest is listed, a stopped one with true times or bounds, and no other is said to have suffered."""
    incident = comparison.incident
    rows = [row for row in comparison.report["impact"] if incident and row["incident"] == incident["incident"]]
    complaints: list[str] = []
    for guest in sorted({outage.subject for outage in comparison.outages if outage.kind in ("vm", "ct")}):
        complaints += _check_guest(comparison, guest, [row for row in rows if row["guest"] == guest])
    affected = {outage.subject for outage in comparison.since_fault}
    for row in rows:
        if row["effect"] in ("down", "hung", "unreachable") and row["guest"] not in affected:
            complaints.append(f"{row['guest']} was not {row['effect']}")
        if row["data_age_s"] and row["guest"] not in comparison.truth.data_lost:
            complaints.append(f"{row['guest']} lost no data")
    return complaints


def _check_guest(comparison: Comparison, guest: str, rows: list[Json]) -> Iterator[str]:
    if not rows:
        yield f"{guest} is missing"
        return
    if not any(outage.subject == guest and outage.effect in ("down", "paused") for outage in comparison.outages):
        return
    measured = [outage for outage in comparison.since_fault if outage.subject == guest]
    edges = {"start": [outage.start for outage in measured], "end": [outage.end_or_never for outage in measured]}
    for side, times in edges.items():
        reported = [(seconds(row[side]), row.get(f"{side}_bound")) for row in rows]
        if not any(agrees(at, bound, true_at, TOLERANCE_S) for at, bound in reported for true_at in times):
            yield f"the {side} of {guest} is {rows[0][side]}"


def check_outages(comparison: Comparison) -> Complaints:
    """The key `outages` has a row for each node, quorum, storage, replication job and lock that failed."""
    wanted = [outage for outage in comparison.outages if _belongs_in_table(comparison, outage)]
    if not wanted:
        return None
    return sorted({outage.subject for outage in wanted if not _overlapping_rows(comparison, outage)})


def _belongs_in_table(comparison: Comparison, outage: TrueOutage) -> bool:
    if outage.kind == "node":
        return outage.subject != f"node:{comparison.truth.qdevice}"  # The host of the QDevice is not collected.
    is_slow_mount = outage.kind == "storage" and outage.effect == "down" and outage.duration_s < _SLOW_MOUNT_S
    return outage.kind in _LISTED_KINDS and not is_slow_mount


def _overlapping_rows(comparison: Comparison, outage: TrueOutage) -> list[Json]:
    # A report can tell the failure of the web interface as that of the service behind it.
    node = outage.subject.removeprefix("web:")
    subjects = (outage.subject, f"service:pveproxy@{node}", f"service:pvestatd@{node}")
    return [
        row
        for row in comparison.report.get("outages", ())
        if row["subject"] in subjects
        and seconds(row["start"], default=0) <= outage.end_or_never
        and seconds(row["end"]) >= outage.start
    ]


def check_times(comparison: Comparison) -> Complaints:
    """What the fault was meant to break has its first start and last end to within 10 s. A loose bound is not enough."""
    if not comparison.truth.expected:
        return None
    complaints: list[str] = []
    for subject in comparison.truth.expected:
        measured = [outage for outage in comparison.since_fault if outage.subject == subject and not outage.planned]
        if measured:
            complaints += _check_period(comparison, measured)
    return complaints


def _check_period(comparison: Comparison, measured: list[TrueOutage]) -> Iterator[str]:
    subject = measured[0].subject
    if measured[0].kind == "link":
        rows = _closest_finding(comparison, measured[0])
    else:
        rows = [row for outage in measured for row in _overlapping_rows(comparison, outage)]
    if not rows:
        yield f"{subject} is missing"
        return
    edges = {
        "start": (min(seconds(row["start"]) for row in rows), min(outage.start for outage in measured)),
        "end": (max(seconds(row["end"]) for row in rows), max(outage.end_or_never for outage in measured)),
    }
    for side, (reported, true_at) in edges.items():
        if not agrees(reported, None, true_at, EXACT_S):
            yield f"the {side} of {subject} is off by {reported - true_at:+.0f} s"


def _closest_finding(comparison: Comparison, link: TrueOutage) -> list[Json]:
    """Return the finding that best dates a bad link, if any. Such a link is a fault, so `outages` has no row for it."""

    def error_s(finding: Json) -> float:
        return abs(seconds(finding["start"]) - link.start) + abs(seconds(finding["end"]) - link.end_or_never)

    node = link.subject.removeprefix("link:")
    findings = (finding for finding in comparison.report["findings"] if node in finding["nodes"] and finding["start"])
    return sorted(findings, key=error_s)[:1]


def check_during(comparison: Comparison) -> Complaints:
    """The report of during.tgz leads with the fault, and does not say that all is well."""
    began_at = comparison.truth.during_at
    if began_at is None:
        return None
    collections = [action for action in comparison.actions("routine") if happened_at(action, began_at)]
    ended_at = max((action.until for action in collections), default=began_at + TOLERANCE_S)
    was_broken = any(outage.start <= began_at and outage.end_or_never >= ended_at for outage in comparison.main_outages)
    complaints = check_lead(comparison) or []
    if was_broken and comparison.status == "recovered":
        complaints.append("the status is recovered")
    return complaints
