"""What each node knows of the last runs of its replication jobs, and the jobs that do not keep up with their schedule or fail."""

import itertools
import re
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.history.copies_of_etc_pve import CopiesOfEtcPve
from pveforensics.history.estate import Estate, ReplicationJob, ReplicationState
from pveforensics.history.evidence import distinct_lines, evidence_of_row, whole_number
from pveforensics.history.meanings import replication_cause
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.boot_records import row_time
from pveforensics.history.trackers.replication import TARGET_MAY_BE_DOWN
from pveforensics.model import Interval, Snapshot
from pveforensics.reasons import shorten_command
from pveforensics.timebase import SECOND, Instant, duration_words

DAY_S = 86_400.0
DAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")

NAMED_DAYS = {
    "daily": 1,
    "weekly": 7,
    "monthly": 31,
    "quarterly": 92,
    "semiannually": 184,
    "semi-annually": 184,
    "yearly": 366,
    "annually": 366,
}
"""Words for a whole schedule, as the longest span that each can mean."""

_PART = re.compile(r"(?P<first>\*|\d{1,2})(?:\.\.(?P<last>\d{1,2}))?(?:/(?P<step>\d{1,2}))?$", re.ASCII)
_DAY = re.compile(rf"({'|'.join(DAYS)})[a-z]*")


def longest_interval(schedule: str) -> float | None:
    """The longest time in seconds between two runs; None for a schedule that is not understood, such as one by date."""
    parts = schedule.strip().lower().split()
    if len(parts) == 1 and parts[0] in ("minutely", "hourly", *NAMED_DAYS):
        return {"minutely": 60.0, "hourly": 3600.0}.get(parts[0]) or NAMED_DAYS[parts[0]] * DAY_S
    days = set(range(7))
    if parts and parts[0][:3] in DAYS:
        days = _values(_DAY.sub(lambda day: str(DAYS.index(day[1])), parts.pop(0).strip(",")), 7)
    *hour, minute = (parts or ["0:00"])[0].split(":")[:2]
    hours, minutes = _values(hour[0] if hour else "*", 24), _values(minute, 60)  # a lone number is one of minutes
    if not days or not hours or not minutes or len(parts) > 1:
        return None
    runs = sorted(1440 * day + 60 * hour + minute for day in days for hour in hours for minute in minutes)
    return 60.0 * max(later - earlier for earlier, later in itertools.pairwise([*runs, runs[0] + 7 * 1440]))


def _values(text: str, limit: int) -> set[int]:
    """`8..17,22`, `*/15`, `30/10` as numbers below a limit; `5..1` runs over the end of a week. Empty if one is not understood."""
    found: set[int] = set()
    for part in map(_PART.match, text.split(",")):
        if part is None:
            return set()
        first = 0 if part["first"] == "*" else int(part["first"])
        last = int(part["last"]) if part["last"] else limit - 1 if part["step"] or part["first"] == "*" else first
        last += 7 if last < first and limit == 7 else 0
        step = int(part["step"] or 1)
        if not first <= last or first >= limit or (last >= limit != 7) or step < 1:
            return set()
        found |= {value % limit for value in range(first, last + 1, step)}
    return found


NAMELESS = ("", "unknown")  # the node of a dump that nothing names


def replication_states(view: TimelineIndex, copies: CopiesOfEtcPve) -> tuple[ReplicationState, ...]:
    """One for each guest, source and target; a dump that names no node counts where no node's own tells of the job."""
    found: dict[tuple[str, str, str], ReplicationState] = {}
    for dump in (*copies.all("replication_state"), *copies.all("pvesr_status")):
        # the latest moment that the dump itself shows: it was taken then or later
        shown = (_epoch(row, key) for row in dump.rows for key in ("last_iteration", "last_try", "last_sync"))
        seen = dump.at or max(filter(None, shown), default=None)
        for row in dump.rows:
            sync = _state(view, dump, row, seen)
            _record_state(found, sync)
    pairs = {(vmid, target) for vmid, source, target in found if source not in NAMELESS}
    return tuple(
        sync for (vmid, source, target), sync in found.items() if source not in NAMELESS or (vmid, target) not in pairs
    )


def _record_state(found: dict[tuple[str, str, str], ReplicationState], sync: ReplicationState) -> None:
    """Keep the first state of a job, and add its next run, which only `pvesr status` shows."""
    key = sync.vmid, sync.source, sync.target
    first = found.get(key, sync)
    found[key] = replace(first, next_run=first.next_run or sync.next_run)


def _epoch(row: Mapping[str, str], key: str) -> Instant | None:
    epoch = whole_number(row.get(key, "").partition(".")[0])
    return Instant(epoch * SECOND, SECOND) if epoch else None


def _state(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str], seen: Instant | None) -> ReplicationState:
    """What a row says: of the state file, which has epoch seconds and the process of a run, or of `pvesr status`, which has words."""
    word, tried = row.get("last_sync", ""), _epoch(row, "last_try")
    last = _epoch(row, "last_sync") if dump.kind == "replication_state" else row_time(view, dump.node, word)
    # no process survives a boot, whatever the state file says
    cut_at = view.starts_of_boots(dump.node).after(tried.us) if tried and "pid" in row else None
    state = row.get("state", "")
    duration = re.match(r"\d{1,9}(?:\.\d{1,6})?", row.get("duration", ""), re.ASCII)
    return ReplicationState(
        vmid=row.get("vmid") or row["job"].partition("-")[0],
        source=dump.node,
        target=row["target"],
        last=last,
        last_known=last is not None or word in ("0", "-"),
        failures=whole_number(row.get("fail_count")),
        error=_shorten_error(row.get("error") or ("" if state in ("OK", "SYNCING") else state)),
        duration_s=float(duration[0]) if duration else None,
        seen=seen,
        running=("pid" in row and cut_at is None) or state == "SYNCING",
        cut_at=cut_at,
        jobid=row.get("job", ""),
        evidence=evidence_of_row(dump, row),
        next_run=_next_run(view, dump, row),
        last_written=word if last is not None and dump.kind == "pvesr_status" and "mail" not in row else "",
    )


def _shorten_error(error: str) -> str:
    """Shorten a long error within its command, because the end states how it failed."""
    return error if len(error) <= _LONGEST_ERROR else shorten_command(error)[:_LONGEST_ERROR]


def _next_run(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str]) -> Instant | None:
    """Return the next run that `pvesr status` shows, unless the logs of the node already extend past it."""
    due = row_time(view, dump.node, row.get("next_sync", "").replace("_", " "))
    last_sign = view.last_sign(dump.node)
    is_past = due is not None and last_sign is not None and due.us < last_sign.us
    return None if is_past else due


_LONGEST_ERROR = 300
_BARE_STATES = ("failed", "error")  # These states say that a job failed, but not why.
INTERVALS = 2  # a job may be late by one run, not by more
GRACE_S = 600.0
AWAY = ("unreachable", "fence_claimed", "inquorate", "ended")  # states of a node to which no job can copy


def track(view: TimelineIndex, estate: Estate, _: Sequence[Interval]) -> Iterator[Interval]:
    """`job:<id>@<source>` stale (`level`: late, old, never) and failing."""
    jobs = {(job.vmid, job.target): job for job in estate.jobs or ()}
    for sync in estate.syncs:
        guest, job = estate.guest_of(sync.vmid), jobs.get((sync.vmid, sync.target))
        # a state outlives its job, and stays on a node that the guest has left; the guest's own configuration is not in every bundle
        is_over = job is None and estate.jobs is not None and bool(estate.guests)
        if is_over or (
            job is not None and (job.disabled or job.removing or (guest is not None and guest.node != sync.source))
        ):
            continue
        sid = guest.sid if guest is not None else ""
        ha = "unknown" if not sid or job is None else "yes" if estate.is_under_ha(sid) else "no"
        if sync.failures or sync.error:
            own_job = job or ReplicationJob(sync.jobid or f"{sync.vmid}-?", sync.vmid, sync.target)
            yield _interval("failing", sync.last, own_job, sync, sid, ha)
        if sid and job is not None:
            yield from _stale(view, job, sync, sid, ha)


def _stale(view: TimelineIndex, job: ReplicationJob, sync: ReplicationState, guest: str, ha: str) -> Iterator[Interval]:
    # read at the latest that is known: its own last run, or the end of the logs that came with it
    now, allowed = (
        max(filter(None, (sync.seen, view.last_sign(sync.source))), default=None),
        longest_interval(job.schedule),
    )
    if not sync.last_known or sync.running or now is None:
        return
    if sync.last is None:
        if sync.seen is not None and sync.failures:
            yield _interval("stale", None, job, sync, guest, ha, level="never")
        return
    age = now.seconds_since(sync.last)
    if allowed is not None and age > INTERVALS * allowed + (sync.duration_s or 0) + GRACE_S:
        level = "old" if age > DAY_S and age > INTERVALS * allowed else "late"
        facts = {
            "level": level,
            "age_s": f"{age:.0f}",
            "age": duration_words(round(age)),
            "allowed": duration_words(allowed),
        }
        yield _interval("stale", sync.last, job, sync, guest, ha, **facts)


def _interval(
    state: str, start: Instant | None, job: ReplicationJob, sync: ReplicationState, guest: str, ha: str, **age: str
) -> Interval:
    error = " ".join(sync.error.split()).rstrip(".")
    fields = {
        "jobid": "" if job.id.endswith("?") else job.id,
        "guest": guest,
        "target": job.target,
        "failures": str(sync.failures),
        "error": "" if error.lower() in _BARE_STATES else error,
        "cause": replication_cause(sync.error),
        "ha": ha,
        "last_written": sync.last_written,
        **dict.fromkeys(("level", "age_s", "age", "allowed"), ""),
        **age,
    }
    return Interval(
        f"job:{job.id}@{sync.source}", state, start, None, fields, distinct_lines(sync.evidence, job.evidence)
    )


def find_recovered_jobs(
    view: TimelineIndex, estate: Estate, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Of jobs that failed `recovered`: yes if the job has succeeded since its last failure; each with the place of its interval."""
    failed = [
        (index, each)
        for index, each in enumerate(intervals)
        if each.state == "failed" and each.subject.startswith("job:")
    ]
    last = {
        each.subject: each
        for _, each in sorted(failed, key=lambda item: item[1].end.us if item[1].end is not None else 1 << 62)
    }
    good = {subject for subject, each in last.items() if _has_recovered(view, estate, intervals, each)}
    yield from ((index, {"recovered": "yes"}) for index, each in failed if each.subject in good)


def end_at_last_failure(interval: Interval) -> Interval:
    """Close the failures of a job that has succeeded since; return any other interval unchanged."""
    if not interval.subject.startswith("job:") or interval.fields.get("recovered") != "yes":
        return interval
    return replace(interval, end=_last_failure(interval), fields={**interval.fields, "closed_by": "succeeded"})


def _last_failure(failed: Interval) -> Instant | None:
    if failed.fields.get("closed_by") == "quiet":
        return failed.end
    times = (failed.start, *(line.at for line in failed.evidence))
    return max(filter(None, times), key=lambda at: at.us, default=failed.end)


def _has_recovered(view: TimelineIndex, estate: Estate, intervals: Sequence[Interval], failed: Interval) -> bool:
    """By what the source has recorded since, by the job's own log, or by silence: a failed run is tried again, unless its target is away."""
    jobid, _, node = failed.subject.removeprefix("job:").partition("@")
    since = _last_failure(failed)
    job = next((each for each in estate.jobs or () if each.id == jobid), None)
    if since is None:
        return False
    if job is not None and (sync := estate.sync(job.vmid, node, job.target)).last_known:
        return not sync.failures and sync.last is not None and sync.last.us > since.us
    if any(
        at.us > since.us and event.fields.get("jobid") == jobid
        for at, event in view.dated_events(node, "replication.run_ok")
    ):
        return True
    if failed.fields.get("closed_by") != "quiet" or job is None or job.disabled:
        return False
    away = (each for each in intervals if each.subject == f"node:{job.target}" and each.state in AWAY)
    begun = (each for each in away if each.start is None or each.start.us <= since.us)
    return failed.fields.get("cause") not in TARGET_MAY_BE_DOWN or not any(
        each.end is None or each.end.us > since.us for each in begun
    )
