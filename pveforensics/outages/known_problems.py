"""Decides which failures are not new. That is settled for each subject and error, before anything is linked.

A known problem has had the same error for more than a day, or it is a habit. Whether an old failure leads the report
nevertheless is decided when the incidents are ranked.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import Span, SpanIndex, span_of_times
from pveforensics.model import Course, Criticality, Ending, FailureHarm, Finding, History
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.outages import Aspect, Capability, Depth
from pveforensics.outages.ages import FailureAges, is_undated_state, start_us
from pveforensics.outages.fold import RELAPSE_WINDOW_US
from pveforensics.outages.habits import SeenPeriod, find_habitual
from pveforensics.timebase import DAY, HOUR, LONGEST_DAILY_PAUSE, MINUTE, WEEK

FAR_LONGER = 10
"""A failure that lasts this many times as long as the earlier ones is a different matter."""

_ANOTHER_DAY_US = 20 * HOUR
"""Starts that are this far apart are on different days, although a daily schedule can shift."""
_SETTLING_US = 3 * MINUTE
"""The daemons of a cluster log errors for this long before and after a node is offline."""

_GRAVE_HARMS = (FailureHarm.RUNS_TWICE, FailureHarm.SPLIT_BRAIN, FailureHarm.OVERWRITES_DATA, FailureHarm.DAMAGES_DATA)
_WORSE_EACH_TIME = ("hardware_error", "kernel_crash", "resource_exhaustion")
_OPERATIONS = ("task_failure", "replication_failure", "replication_divergence")
DATED_BY_SUCCESS = ("job-failing-by-state", "replica-is-stale")
_NUMBER = LazyPattern(r"[0-9a-fA-F]*\d[0-9a-fA-F]*")


class KnownFailures(NamedTuple):
    """The failures of one subject that are not new, in order of time and from all nodes."""

    failures: Sequence[Finding]
    is_unbroken: bool
    """Whether it never recovered. Otherwise, it comes and goes, and each of its periods can have effects of its own."""
    other_errors: Sequence[Finding] = ()
    """The other failures of the same subject. They are news, unless something else that failed explains them."""


class OldFailures(NamedTuple):
    """The known problems, and the wider choice of familiar ones, which may also recur at any hour."""

    known: Sequence[KnownFailures] = ()
    familiar: Sequence[KnownFailures] = ()


class _FailedSubject(NamedTuple):
    """What failed on whichever node, such as `storage:nas`, and which of its functions."""

    thing: str
    function: str


def find_known_problems(
    failures: Sequence[Finding],
    depth_of: Callable[[Finding], Depth | None],
    history: History,
    ages: FailureAges,
    logs: Span | None,
) -> OldFailures:
    """Return the known problems among failures that are in order of time. `logs` is the period of the logs."""
    # A short excerpt cannot show that nothing else has happened since.
    if logs is None or logs[1] - logs[0] < _ANOTHER_DAY_US:
        return OldFailures()
    dated = [failure for failure in failures if not is_undated_state(failure)]
    judge = _AgeJudge(dated, depth_of, history, ages, end_us=logs[1])
    candidates = [failure for failure in dated if not is_never_known(failure)]
    return OldFailures(
        _judge_by_subject(judge.find_known, candidates), _judge_by_subject(judge.find_familiar, candidates)
    )


def _judge_by_subject(
    judge: Callable[[_FailedSubject, Sequence[Finding]], list[KnownFailures]], candidates: Sequence[Finding]
) -> list[KnownFailures]:
    by_subject = group_by_key((subject, failure) for failure in candidates for subject in _subjects_of(failure))
    problems = []
    news: set[str] = set()
    for subject, own in by_subject.items():
        found = judge(subject, own)
        covered = {failure.id for problem in found for failure in problem.failures}
        news.update(failure.id for failure in own if failure.id not in covered)
        problems += found
    # A failure that also names something new shows that the problem has spread.
    return [
        problem._replace(failures=[failure for failure in problem.failures if failure.id not in news])
        for problem in problems
    ]


def find_inherited_problems(failures: Sequence[Finding], ages: FailureAges) -> list[KnownFailures]:
    """Return the storages without guests that are offline from the first poll in the logs to the last.

    A short log cannot show that they are old, but nothing in it has caused them.
    """
    spare = ((failure.storages, failure) for failure in failures if is_spare_storage(failure))
    problems = []
    for of_storage in group_by_key(spare).values():
        by_node = group_by_key((failure.nodes, failure) for failure in of_storage)
        unbroken = (_since_last_recovery(own) for own in by_node.values() if _is_open(own[-1]))
        inherited = [failure for series in unbroken if ages.has_always_failed(series) for failure in series]
        if inherited:
            problems.append(KnownFailures(sorted(inherited, key=start_us), is_unbroken=True))
    return problems


def is_spare_storage(failure: Finding) -> bool:
    """Return whether only pvestatd missed a storage that holds no guests."""
    contents = {match.first.fields.get("holds") for match in failure.facts[:1]}
    return failure.rule == "storage-offline" and not contents.isdisjoint(("backups", "images", "nothing"))


def is_never_known(failure: Finding) -> bool:
    """Return whether a failure endangers data, or is a change for the worse each time that it is logged."""
    endangers_data = failure.traits.harm in _GRAVE_HARMS or failure.impact.effect == "data_lost"
    return endangers_data or failure.class_ in _WORSE_EACH_TIME


def error_of(failure: Finding) -> str:
    """Return the last logged error of a task or job without its numbers, which differ from run to run."""
    if failure.class_ not in _OPERATIONS or not failure.facts:
        return ""
    fields = failure.facts[-1].first.fields
    return _NUMBER.sub("", fields.get("cause") or fields.get("reason") or fields.get("error", ""))


def _subjects_of(failure: Finding) -> list[_FailedSubject]:
    if failure.jobs:
        return [_FailedSubject(f"job:{job}", Aspect.JOB) for job in failure.jobs]
    aspects = sorted({Capability.parse(need).aspect for need in failure.needs_working})
    function = " ".join(aspects) or failure.rule
    if failure.class_ == "storage_failure" and failure.storages:
        return [_FailedSubject(f"storage:{storage}", function) for storage in failure.storages]
    if failure.class_ in _OPERATIONS and failure.guests:
        return [_FailedSubject(f"guest:{guest}", function) for guest in failure.guests]
    is_minor_message = failure.is_about("node") and failure.criticality is Criticality.LOW
    return [_FailedSubject("" if is_minor_message else failure.subject.rsplit("@", 1)[0], failure.rule)]


class _AgeJudge:
    """Judges the failures of one subject at a time."""

    def __init__(
        self,
        failures: Sequence[Finding],
        depth_of: Callable[[Finding], Depth | None],
        history: History,
        ages: FailureAges,
        end_us: int,
    ) -> None:
        self._failures = failures
        self._depth_of = depth_of
        self._history = history
        self._ages = ages
        self._end_us = end_us

    def find_known(self, subject: _FailedSubject, failures: Sequence[Finding]) -> list[KnownFailures]:
        """Return the habit of a subject, and those of its other failures that have long been unbroken."""
        habit = self._find_habit(failures)
        habitual = {failure.id for failure in habit.failures} if habit else set()
        unbroken = self._find_unbroken(subject, [failure for failure in failures if failure.id not in habitual])
        return [problem for problem in (habit, unbroken) if problem and not self._is_attended(subject, failures)]

    def find_familiar(self, subject: _FailedSubject, failures: Sequence[Finding]) -> list[KnownFailures]:
        """Return the failures of a subject that recur at any hours, or else those that have long been unbroken."""
        problem = self._find_recurring(failures) or self._find_unbroken(subject, failures)
        return [problem] if problem and not self._is_attended(subject, failures) else []

    def _find_habit(self, failures: Sequence[Finding]) -> KnownFailures | None:
        recurring = self._find_recurring(failures)
        if recurring is None:
            return None
        periods = map(self._period_of, recurring.failures)
        # A long loss of the storage of guests is an outage at any hour.
        harmless = [period for period in periods if not (period.is_long and _is_of_guest_storage(period.failure))]
        habitual = find_habitual(harmless)
        if not habitual:
            return None
        ids = {failure.id for failure in habitual}
        untimely = [period.failure for period in harmless if period.failure.id not in ids]
        return KnownFailures(habitual, is_unbroken=False, other_errors=untimely)

    def _period_of(self, failure: Finding) -> SeenPeriod:
        is_start_hidden = not self._ages.was_seen_working(failure)
        return SeenPeriod(failure, start_us(failure), self._length_us(failure), is_start_hidden, not _has_gone(failure))

    def _find_unbroken(self, subject: _FailedSubject, failures: Sequence[Finding]) -> KnownFailures | None:
        """Return the failures that have had the same error for long, on the nodes on which that is so."""
        moves_with_guest = subject.thing.startswith(("job:", "guest:"))
        by_place = group_by_key((() if moves_with_guest else failure.nodes, failure) for failure in failures)
        known: list[Finding] = []
        others: list[Finding] = []
        persists = False
        for own in by_place.values():
            series = _since_last_recovery(own)
            count = self._count_old_failures(series)
            if count:
                known += series[:count]
                others += series[count:]
                persists |= self._persists(series[-1])
            elif not self._ages.was_seen_working(series[0]):
                # Nothing shows that the problem has only now spread to this node.
                known += series
        return KnownFailures(sorted(known, key=start_us), True, others) if persists else None

    def _count_old_failures(self, series: Sequence[Finding]) -> int:
        """Return how many failures of a series there are up to the last one with an error that is old."""
        first = series[0]
        is_missed = self._stops_guests(first) and self._ages.was_seen_working(first)
        old_before_us = self._end_us - (WEEK if is_missed else DAY)
        old_errors = {error_of(failure) for failure in series if _first_error_us(failure) < old_before_us}
        count = max((number for number, failure in enumerate(series, 1) if error_of(failure) in old_errors), default=0)
        if count == 0 or first.course is not Course.EVENT or _lasts_until_repaired(first):
            return count
        is_repeated = _last_sign_us(series[count - 1]) - start_us(first) >= _ANOTHER_DAY_US
        return count if is_repeated and first.class_ in _OPERATIONS else 0

    def _persists(self, last: Finding) -> bool:
        if _recovery_us(last) is not None:
            return False
        return _lasts_until_repaired(last) or self._is_recent(last)

    def _is_recent(self, failure: Finding) -> bool:
        return _is_open(failure) or self._end_us - _last_sign_us(failure) <= LONGEST_DAILY_PAUSE

    def _find_recurring(self, failures: Sequence[Finding]) -> KnownFailures | None:
        """Return the harmless failures that also came and went on an earlier day, unless they have become far worse."""
        harmless = list(filter(self._is_harmless, failures))
        if not any(map(self._is_recent, harmless)):
            return None
        earlier_day_us = start_us(harmless[-1]) - _ANOTHER_DAY_US
        earlier = (failure for failure in harmless if start_us(failure) <= earlier_day_us)
        precedents = [failure for failure in earlier if _has_gone(failure) and not self._is_side_effect(failure)]
        if not precedents:
            return None
        nodes = {node for failure in harmless if start_us(failure) <= earlier_day_us for node in failure.nodes}
        longest_us = FAR_LONGER * max(MINUTE, *map(self._length_us, precedents))

        def is_usual(failure: Finding) -> bool:
            has_spread = not nodes.issuperset(failure.nodes) or self._length_us(failure) > longest_us
            return not has_spread or start_us(failure) < self._end_us - DAY

        return KnownFailures(list(filter(is_usual, harmless)), is_unbroken=False)

    def _length_us(self, failure: Finding) -> int:
        return (self._end_us if _is_open(failure) else _last_sign_us(failure)) - start_us(failure)

    def _is_harmless(self, failure: Finding) -> bool:
        """Return whether a failure stopped nothing but a storage without guests."""
        if failure.guests or failure.class_ in _OPERATIONS or self._stops_guests(failure):
            return False
        if failure.criticality is Criticality.CATASTROPHIC:
            return False
        return failure.class_ == "storage_failure" or self._depth_of(failure) is None

    def _stops_guests(self, failure: Finding) -> bool:
        """Return whether a failure takes down a guest, a node or quorum. A locked guest keeps running."""
        depth = self._depth_of(failure)
        is_deep = depth is not None and depth <= Depth.GUEST and depth is not Depth.LOCK
        return is_deep or failure.is_node_end or failure.breaks(Aspect.RUNNING)

    def _is_side_effect(self, failure: Finding) -> bool:
        """Return whether a failure began with a boot or a real outage, so that it is no habit of its own."""
        return bool(failure.start and self._disturbances.around(failure.start, _SETTLING_US))

    @cached_property
    def _disturbances(self) -> SpanIndex[Span | None]:
        boots = (span_of_times(boot.end, boot.next_start) for boot in self._history.boots if boot.next_start)
        outages = (span_of_times(failure.start, failure.end) for failure in filter(self._stops_guests, self._failures))
        return SpanIndex((*boots, *outages), lambda span: span)

    def _is_attended(self, subject: _FailedSubject, failures: Sequence[Finding]) -> bool:
        """Return whether somebody has worked on a subject on the last day. A node is rebooted for many reasons."""
        if subject.thing.startswith("node:"):
            return False
        actions = self._recent_actions.get(subject.thing, [])
        if subject.thing.startswith("guest:") and subject.function != Aspect.RUNNING:
            return any(action.verb in (Verb.BACK_UP, Verb.UNLOCK) for action in actions)
        return bool(actions) and not _was_put_away(failures, actions[-1])

    @cached_property
    def _recent_actions(self) -> dict[str, list[Action]]:
        """What people did on the last day, by the thing that they did it to."""
        recent = (action for action in self._history.actions if 0 <= self._end_us - action.at.us <= DAY)
        deliberate = _without_bulk_starts(filter(_is_deliberate, recent))
        return group_by_key((str(action.resource).rsplit("@", 1)[0], action) for action in deliberate)


def _was_put_away(failures: Sequence[Finding], last_action: Action) -> bool:
    """Return whether a storage without guests was unmounted once it had worked, as after the use of a spare NAS."""
    if last_action.verb is not Verb.UNMOUNT or not all(map(is_spare_storage, failures)):
        return False
    recoveries_us = filter(None, map(_recovery_us, failures))
    return any(0 <= last_action.at.us - recovery_us <= DAY for recovery_us in recoveries_us)


def _is_deliberate(action: Action) -> bool:
    """Return whether a person did something to a known resource. Proxmox VE rewrites many files by itself."""
    is_by_person = bool(action.actor) and not action.is_automatic and action.trace is not ActionTrace.FILE_TIME
    return is_by_person and not action.is_routine and action.resource is not None


def _without_bulk_starts(actions: Iterable[Action]) -> Iterator[Action]:
    """Yield the actions, except where somebody started several guests or jobs in one go and so meant none of them."""
    by_kind = group_by_key((action.verb is Verb.START, action) for action in actions)
    yield from by_kind[False]
    starts = SpanIndex(by_kind[True], lambda start: (start.at.us, start.last_us))
    for start in by_kind[True]:
        if all(other.resource == start.resource for other in starts.search_around(start.at, MINUTE)):
            yield start


def _since_last_recovery(failures: Sequence[Finding]) -> Sequence[Finding]:
    """Return the newest failures that no recovery separates. A boot is none, however long the node was off."""
    first = 0
    for position, (earlier, later) in enumerate(pairwise(failures), 1):
        recovery_us = _recovery_us(earlier)
        has_recovered = recovery_us is not None and recovery_us < start_us(later)
        is_polled = earlier.course is Course.OUTAGE
        longest_pause_us = HOUR if is_polled else WEEK + DAY  # A job may be a weekly one.
        was_watched = earlier.ending is Ending.SILENCE if is_polled else not _lasts_until_repaired(earlier)
        pause_us = start_us(later) - _last_sign_us(earlier)
        # An incomplete log shows no recovery, but neither that the error went on.
        has_lapsed = is_polled and earlier.ending is Ending.LAPSED and pause_us > RELAPSE_WINDOW_US
        if has_recovered or has_lapsed or (was_watched and pause_us > longest_pause_us):
            first = position
    return failures[first:]


def _recovery_us(failure: Finding) -> int | None:
    """Return when a failure is known to have been over. The end of a failed task is the failure itself."""
    is_logged = failure.ending is Ending.RECOVERY and failure.class_ != "task_failure"
    if not is_logged and failure.traits.harm is FailureHarm.NONE:
        return None  # Its daemon works all along, so that proves nothing about this error.
    recovery = failure.end if is_logged else failure.recovered_by
    return recovery.us if recovery else None


def _is_of_guest_storage(failure: Finding) -> bool:
    return failure.class_ == "storage_failure" and failure.criticality.rank >= Criticality.HIGH.rank


def _has_gone(failure: Finding) -> bool:
    return failure.course is Course.EVENT or (failure.end is not None and failure.ending is not Ending.INTERRUPTED)


def _is_open(failure: Finding) -> bool:
    return failure.end is None and failure.recovered_by is None and failure.course is not Course.EVENT


def _lasts_until_repaired(failure: Finding) -> bool:
    """Return whether a failure needs no further line to persist, like a guest or a node that stays down."""
    stays_down = failure.breaks(Aspect.RUNNING) or failure.impact.effect == "down" or failure.is_node_end
    return stays_down or _is_open(failure) or (failure.course is Course.FAULT and failure.ending is Ending.INTERRUPTED)


def _last_sign_us(failure: Finding) -> int:
    return failure.end.us if failure.end else start_us(failure)


def _first_error_us(failure: Finding) -> int:
    """Return by when an error had occurred. A job whose status has only its last success may run just once a day."""
    return start_us(failure) + (DAY if failure.rule in DATED_BY_SUCCESS else 0)
