"""Ends a failure if a later success or later command output shows that what failed is working.

Either shows only that the failure was over by then. The finding therefore keeps its `end` and gains `recovered_by`.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.index import FactIndex, FactMatch
from pveforensics.model import LAPSED_AT, ClosedBy, Ending, Finding, Interval
from pveforensics.resources import read_table
from pveforensics.timebase import Instant

_FAILURES: Sequence[Mapping[str, Any]] = read_table(__file__, "later_output.toml")["failure"]
_FAILURES_BY_KIND = dict(group_by_key((kind, entry) for entry in _FAILURES for kind in entry["found"]))
_REPORT_FAILED_TASKS = ("task_failure", "ha_replication_mismatch")
_FIELD = re.compile(r"\{(\w+)\}")


def _first_proof(thing: str, after_us: int, index: FactIndex) -> Interval | None:
    """Return the first logged success of a thing after a time, or else the later output that shows it working."""
    successes = index.successes.get(thing, [])
    position = bisect_right(successes, after_us, key=_earliest_us)
    if position < len(successes):
        return successes[position]
    shown = index.working.get(thing)
    return shown if shown is not None and _earliest_us(shown) > after_us else None


def _earliest_us(proof: Interval) -> int:
    return proof.start.us - proof.start.error_us if proof.start else 0


def end_by_later_output(finding: Finding, failure: FactMatch, index: FactIndex) -> Finding:
    """Return the finding with `needs_working`, and with `recovered_by` if all of that is shown working again."""
    finding = replace(finding, needs_working=_things_that_failed(failure, finding.rule))
    if failure.what in ("inquorate", "without_port") and failure.fields.get("closed_by") == ClosedBy.DUMP:
        # The trackers of these states have already applied the output. The end is only a bound.
        return replace(finding, recovered_by=failure.end, recovery_proof=failure.evidence[-1:])
    last_us = _last_sign_us(failure, finding.start, finding.end)
    if has_logged_recovery(finding) or last_us is None:
        return finding
    proof = [shown for thing in finding.needs_working if (shown := _first_proof(thing, last_us, index))]
    if not proof or len(proof) < len(finding.needs_working):
        return finding
    recovered_by = max(shown.end for shown in proof if shown.end is not None)
    lines = tuple(line for shown in proof for line in shown.evidence)
    return replace(finding, recovered_by=recovered_by, recovery_proof=lines)


def has_logged_recovery(finding: Finding) -> bool:
    """Return whether a failure ends with its recovery. The end of a failed task is the failure itself."""
    return finding.ending is Ending.RECOVERY and finding.class_ not in _REPORT_FAILED_TASKS


def join_recoveries(merged: Finding, members: Sequence[Finding]) -> Finding:
    """Return a merged finding that has recovered only if each of its members has."""
    is_checkable = all(member.needs_working for member in members)
    things = dict.fromkeys(thing for member in members for thing in member.needs_working)
    merged = replace(merged, needs_working=tuple(things) if is_checkable else ())
    if not all(member.recovered_by or has_logged_recovery(member) for member in members):
        return replace(merged, recovered_by=None, recovery_proof=())
    recovered_by = max(filter(None, (member.recovered_by for member in members)), default=None)
    lines = dict.fromkeys(line for member in members for line in member.recovery_proof)
    return replace(merged, recovered_by=recovered_by, recovery_proof=tuple(lines))


def _things_that_failed(failure: FactMatch, rule: str = "") -> tuple[str, ...]:
    """Return the things that must work for a failure to be over, or nothing if no output can show that."""
    found = f"{failure.subject.partition(':')[0]}.{failure.what}" if failure.subject else failure.what
    fields = {**failure.fields, "node": failure.node}
    for entry in _FAILURES_BY_KIND.get(found, ()):
        if rule not in entry.get("rules", (rule,)) or not _has_fields(entry, fields):
            continue
        filled = [_fill(template, fields) for template in entry["things"]]
        if all(filled):
            return tuple(thing for things in filled for thing in things)
    return ()


def _has_fields(entry: Mapping[str, Any], fields: Mapping[str, str]) -> bool:
    """Return whether the fields of a failure pass the `where` and `contains` tests of an entry."""
    if any(fields.get(name, "") not in values for name, values in entry.get("where", {}).items()):
        return False
    return all(any(text in fields.get(name, "") for text in texts) for name, texts in entry.get("contains", {}).items())


def _fill(template: str, fields: Mapping[str, str]) -> list[str]:
    """Return a thing for each word in the fields that a template names."""
    things = [template]
    for name in _FIELD.findall(template):
        things = [thing.replace(f"{{{name}}}", word) for thing in things for word in fields.get(name, "").split()]
    return things


def _last_sign_us(failure: FactMatch, *edges: Instant | None) -> int | None:
    """Return the latest time at which the failure is known to have lasted, or None if nothing dates it."""
    written = [line.at.us for line in failure.evidence if line.at is not None]
    if failure.start is None and len(written) < len(failure.evidence):
        return None  # An undated line may be newer than any output.
    # A line has the time of its node, and the start is on the common clock.
    behind_us = max(0, failure.start.us - min(written)) if failure.start and written else 0
    times = [us + behind_us for us in written]
    times += _latest_times((failure.start, failure.end, *edges))
    if LAPSED_AT in failure.fields:
        times.append(int(failure.fields[LAPSED_AT]))
    return max(times, default=None)


def _latest_times(moments: Iterable[Instant | None]) -> list[int]:
    return [moment.us + moment.error_us for moment in moments if moment is not None]
