"""Looks at a recorded outage from other moments, and compares the report with the times that its truth measured."""

import json
import tempfile
from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from pathlib import Path
from typing import NamedTuple

from pveforensics.summary.missing_logs import MISSING_LOGS
from support.checks.case_facts import found_status, leading_incident, leading_rows, main_failure
from support.checks.less_evidence import is_in_plain_bundle, write_reduced
from support.recordings.text_episodes import TextEpisode

_TOLERANCE = timedelta(seconds=45)
"""The probe of a recording and the logs can date one edge this far apart."""
_JOBS = ("replication:", "backup:")


class MeasuredOutage(NamedTuple):
    subject: str
    start: datetime
    end: datetime


class RecordingToCut(NamedTuple):
    """A recording in both forms. `analyze` takes a bundle and options, and returns the case."""

    archive: Path
    episode: TextEpisode
    outages: Sequence[MeasuredOutage]
    analyze: Callable

    def analyze_logs_until(self, end):
        """Return the case of the syslogs alone, as somebody would have saved them at a time."""
        return self.analyze_lines(line for line in self.episode.lines if line.at <= end)

    def analyze_lines(self, lines):
        """Return the case of the syslogs that have only these lines."""
        logs = self.episode.with_lines(lines, files={})
        with tempfile.TemporaryDirectory() as folder:
            return self.analyze(logs.write(Path(folder)))

    @property
    def middle(self):
        """The middle of the longest outage, or None if that is too short to be cut."""
        longest = max(self.outages, key=lambda outage: outage.end - outage.start)
        length = longest.end - longest.start
        return longest.start + length / 2 if length > 2 * _TOLERANCE else None


def read_measured_outages(truth_file, episode):
    """Return the finished outages of the fault. A job fails until its next run, so it counts only if nothing else did."""
    rows = (row for row in json.loads(truth_file.read_text())["outages"] if row["end"] and not row["planned"])
    measured = [
        MeasuredOutage(row["subject"], *map(datetime.fromisoformat, (row["start"], row["end"]))) for row in rows
    ]
    own = [outage for outage in measured if outage.subject in episode.subjects and outage.end > episode.fault]
    return [outage for outage in own if not outage.subject.startswith(_JOBS)] or own


def begin_before_fault(recording):
    """With `--since` ten minutes before the fault, the same incident leads with the same outcome."""
    whole = leading_incident(recording.analyze(recording.archive))
    if whole is None or whole.start is None or whole.long_standing:
        return None
    first = min(recording.episode.first_cause, whole.start.as_datetime())
    case = recording.analyze(recording.archive, since=_as_option(first - timedelta(minutes=10)))
    leader = leading_incident(case)
    if leader is None or leader.incident != whole.incident:
        return {"lead": case.summary.headline}
    return {} if leader.outcome == whole.outcome else {"outcome": (whole.outcome, leader.outcome)}


def end_within_outage(recording):
    """With `--until` in the middle of the outage, nothing that was out then has ended before."""
    cut = recording.middle
    return cut and _find_early_ends(recording, recording.analyze(recording.archive, until=_as_option(cut)), cut)


def save_logs_during_outage(recording):
    """The same holds for the syslogs alone, saved at that moment."""
    cut = recording.middle
    return cut and _find_early_ends(recording, recording.analyze_logs_until(cut), cut)


def save_logs_after_recovery(recording):
    """Those syslogs, saved 30 seconds after the recovery, do not date it before it happened."""
    saved = max(outage.end for outage in recording.outages) + timedelta(seconds=30)
    return _find_early_recovery(recording, recording.analyze_logs_until(saved))


def gather_plain_bundle(recording):
    """Nor does the bundle that somebody gathers without the collector."""
    with tempfile.TemporaryDirectory() as folder:
        bundle = write_reduced(recording.archive, Path(folder, "plain.tar"), is_in_plain_bundle)
        return _find_early_recovery(recording, recording.analyze(bundle))


def keep_last_boots(recording):
    """After a crash, the output of `journalctl -b` shows that the node went down or booted, and the page asks for more."""
    last_boots = {boot[0].node: boot for boot in recording.episode.boots()}
    down = (each for each in recording.outages if each.subject.startswith("node:"))
    rebooted = {
        node
        for outage in down
        if (node := outage.subject.partition(":")[2]) in last_boots
        if outage.start < last_boots[node][0].at <= outage.end + _TOLERANCE
    }
    if not rebooted:
        return None
    case = recording.analyze_lines(line for boot in last_boots.values() for line in boot)
    asked = {line.node for fact in case.summary.facts if fact.topic == MISSING_LOGS for line in fact.evidence}
    changes = {} if rebooted & asked else {"missing logs": case.summary.headline}
    has_failed = found_status(case) != "no_failure"
    names_boot = " booted " in case.summary.headline
    if has_failed and not main_failure(case).is_node_end and not names_boot:
        changes["lead"] = case.summary.headline
    return changes


def keep_one_node(recording):
    """The log of a node that the outage spared gives no all-clear for its cluster."""
    episode = recording.episode
    spared = [node for node in episode.nodes if not any(f":{node}" in subject for subject in episode.subjects)]
    if len(episode.nodes) == 1 or not spared:
        return None
    case = recording.analyze_lines(line for line in episode.lines if line.node == spared[-1])
    is_all_clear = case.summary.status == "no_failure"
    return {"all-clear": case.summary.headline} if is_all_clear else {}


def _as_option(moment):
    return moment.isoformat(timespec="seconds")


def _outages_of_leader(recording, case):
    subjects = {row.subject for row in leading_rows(case) if not row.planned}
    return [outage for outage in recording.outages if outage.subject in subjects]


def _stated_recovery(case):
    leader = leading_incident(case)
    end = leader.outcome.end if leader else None
    return end.as_datetime() if end else None


def _find_early_ends(recording, case, cut):
    lasting = (
        each for each in _outages_of_leader(recording, case) if each.start + _TOLERANCE < cut < each.end - _TOLERANCE
    )
    still_out = {outage.subject for outage in lasting}
    recovery = _stated_recovery(case)
    changes = {"outcome": f"recovered at {recovery}"} if still_out and recovery and recovery < cut else {}
    for subject in sorted(still_out):
        last = max((row for row in leading_rows(case) if row.subject == subject), key=lambda row: row.end_us)
        if last.end and last.end.as_datetime() < cut and last.end_bound != "earliest":
            changes["rows"] = f"{subject} ends at {last.end.iso()}"
    return changes


def _find_early_recovery(recording, case):
    first_back = min((outage.end for outage in _outages_of_leader(recording, case)), default=None)
    recovery = _stated_recovery(case)
    is_early = first_back and recovery and recovery < first_back - _TOLERANCE
    return {"outcome": f"recovered at {recovery}, but nothing was back before {first_back}"} if is_early else {}


CUTS = {
    "since": begin_before_fault,
    "until": end_within_outage,
    "during": save_logs_during_outage,
    "soon": save_logs_after_recovery,
    "plain": gather_plain_bundle,
    "this_boot": keep_last_boots,
    "one_node": keep_one_node,
}
"""Each returns the facts that are wrong, or None if it does not apply."""
