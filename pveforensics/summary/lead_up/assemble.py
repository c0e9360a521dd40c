"""Chooses the period and the series that matter for each incident."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.metrics.samples import RATES, MetricSample, MetricSubject, Quantity
from pveforensics.model import (
    BackupPeriod,
    Boot,
    Case,
    Event,
    Finding,
    IncidentCategory,
    IncidentSummary,
    LeadUp,
    MetricChart,
    MetricPoint,
    MetricSeries,
    join_names,
)
from pveforensics.model.wording import guest_label
from pveforensics.summary.lead_up.gauges import (
    MEMORY,
    NODE_CHARTS,
    ROOT,
    STORAGE,
    Behavior,
    Gauge,
    GaugeCourse,
    read_gauge,
    usual_value,
)
from pveforensics.summary.lead_up.guest_graphs import make_guest_graph
from pveforensics.summary.lead_up.relevance import MetricRelevance
from pveforensics.summary.lead_up.sentence import describe_courses
from pveforensics.summary.pages import MOST_PAGES
from pveforensics.timebase import Instant, Meaning

_MOST_INCIDENTS = 1 + MOST_PAGES
_MOST_CHARTS = 4
_MOST_STORAGES = 2
_FINE_PERIOD_S = 3600
_COARSE_PERIOD_S = 12 * 3600
_USUAL_PERIOD_S = 3 * 86400
_MINUTE_S = 60
_NAMES_OF_MOMENTS = {"self-fence": "reset", "slow-storage": "first report"}
"""The kernel reports a stall only after two minutes, so what the metrics show before that can be the failure itself."""
_HALF_HOUR_S = 1800
_STORAGE_DELAY_S = 15
"""A write fails at once, but only the next sample shows that the storage is full."""

_START = "backup.guest_start"
BACKUP_KINDS = frozenset({_START, "backup.guest_end", "backup.guest_failed", "backup.job_end"})


class _ChartDraft(NamedTuple):
    title: str
    courses: Sequence[GaugeCourse]

    @property
    def behavior(self) -> Behavior:
        return min(course.behavior for course in self.courses)

    def finish(self) -> MetricChart:
        unit = "bytes_per_second" if self.courses[0].gauge.quantity in RATES else "percent"
        return MetricChart(self.title, unit, tuple(map(_make_series, self.courses)))


class _ChartPeriod(NamedTuple):
    start: Instant
    failure: Instant
    end: Instant


class _NodeDraft(NamedTuple):
    node: str
    period: _ChartPeriod
    charts: Sequence[_ChartDraft]

    @property
    def behavior(self) -> Behavior:
        return min(chart.behavior for chart in self.charts)


def make_lead_ups(case: Case) -> tuple[LeadUp, ...]:
    """Return the lead-ups of the most important failures that have metrics, the leading incident first."""
    categories = (IncidentCategory.OUTAGE, IncidentCategory.WARNING)
    failures = [summary for summary in case.summary.incidents if summary.category in categories]
    paged = {page.summary.incident for page in case.pages}
    failures.sort(key=lambda each: (each.incident != case.summary.incident, each.incident not in paged, each.rank))
    lead_ups = map(_LeadUpMaker(case).make, failures)
    return tuple(islice(filter(None, lead_ups), _MOST_INCIDENTS))


class _LeadUpMaker:
    """Reads the samples around the incidents of one case."""

    def __init__(self, case: Case) -> None:
        self._case = case
        self._store = case.metric_store
        self._findings = {finding.id: finding for finding in case.findings}
        self._members = {incident.id: incident.findings for incident in case.incidents}
        self._boots = group_by_key((boot.node, boot) for boot in case.history.boots)
        burdens = (interval for interval in case.history.intervals if interval.state == "burdened")
        self._shortages = group_by_key((burden.node, burden) for burden in burdens if burden.fields["how"] == "memory")
        self._backup_events = group_by_key((event.node, event) for event in case.events if event.kind in BACKUP_KINDS)

    def make(self, summary: IncidentSummary) -> LeadUp | None:
        """Return the lead-up of an incident, or None if no sample is from shortly before it."""
        members = [self._findings[member] for member in (summary.head, *self._members.get(summary.incident, ()))]
        return make_guest_graph(self._case, summary.incident, members) or self._make_of_node(summary)

    def _make_of_node(self, summary: IncidentSummary) -> LeadUp | None:
        head = self._findings[summary.head]
        at = _failure_time(summary, head)
        if at is None or not head.nodes:
            return None
        candidates = sorted(self._draft_nodes(summary, head, at), key=lambda candidate: candidate.behavior)
        if not candidates:
            return None
        node, period, drafts = candidates[0]
        courses = [course for draft in drafts for course in draft.courses]
        failure = _NAMES_OF_MOMENTS.get(head.rule, "failure")
        fault = self._findings.get(summary.cause.finding or "", head)
        relevance = MetricRelevance(fault, summary.cause.basis, node, self._boots.get(node, ()))
        notable = _notable_courses(courses, relevance)
        text, evidence = describe_courses(notable or courses, at, failure, self._grown_guest(summary, node, courses))
        start = max(period.start, min(course.drawn[0].sample.start for course in courses))
        return LeadUp(
            incident=summary.incident,
            text=" ".join((text, *_describe_other_nodes(candidates[1:]))),
            start=min(start, at),
            end=period.end,
            at=at,
            label=failure.capitalize(),
            backups=self._backups(node, start, period.end),
            charts=tuple(draft.finish() for draft in drafts),
            evidence=evidence,
            notable=bool(notable),
        )

    def _draft_nodes(self, summary: IncidentSummary, head: Finding, at: Instant) -> Iterator[_NodeDraft]:
        """Yield the charts of the node that failed and of those that went down with it, if they have samples."""
        nodes = [head.nodes[0]]
        if head.is_node_end:
            members = (self._findings[member] for member in self._members.get(summary.incident, ()))
            alike = (finding for finding in members if finding.rule == head.rule)
            together = (loss for loss in alike if loss.start and abs(loss.start.seconds_since(at)) <= _MINUTE_S)
            nodes += (node for loss in together for node in loss.nodes)
        for node in dict.fromkeys(nodes):
            period = self._choose_period(node, at)
            drafts = [*self._storage_charts(summary, node, period), *self._node_charts(node, period)]
            if drafts:
                yield _NodeDraft(node, period, sorted(drafts, key=lambda draft: draft.behavior)[:_MOST_CHARTS])

    def _choose_period(self, node: str, at: Instant) -> _ChartPeriod:
        """Return the hour before a failure, or half a day if only coarse averages are left of that time."""
        subject = MetricSubject("node", node)
        recent = self._store.samples(subject, at.plus(-_HALF_HOUR_S), at)
        has_fine_samples = any(sample.resolution_s < _HALF_HOUR_S for sample in recent)
        length_s: float = _FINE_PERIOD_S if has_fine_samples else _COARSE_PERIOD_S
        # The findings state when a memory shortage began, so the charts must go back that far.
        for shortage in self._shortages.get(node, ()):
            if shortage.start and shortage.end and at.seconds_since(shortage.end) <= _HALF_HOUR_S:
                length_s = max(length_s, at.seconds_since(shortage.start))
        return _ChartPeriod(at.plus(-length_s), at, at.plus(length_s / 6))

    def _node_charts(self, node: str, period: _ChartPeriod) -> Iterator[_ChartDraft]:
        # The load of an earlier boot says nothing about this one.
        boot_starts = (boot.start for boot in self._boots.get(node, ()) if boot.start)
        since = max((start for start in boot_starts if start.us < period.failure.us), default=period.start)
        samples, earlier = self._read(MetricSubject("node", node), period)
        for title, gauges in NODE_CHARTS.items():
            courses = list(_follow_gauges(gauges, samples, earlier, since, period.failure))
            draft = _ChartDraft(f"{title} on {node}", courses)
            if courses and (ROOT not in gauges or draft.behavior is not Behavior.UNREMARKABLE):
                yield draft

    def _storage_charts(self, summary: IncidentSummary, node: str, period: _ChartPeriod) -> Iterator[_ChartDraft]:
        """Yield the storages that the incident names. A local storage of another node is a different one."""
        members = (self._findings[member] for member in (summary.head, *self._members.get(summary.incident, ())))
        names = dict.fromkeys(name for finding in members if node in finding.nodes for name in finding.storages)
        is_about_storage = bool(self._findings[summary.head].storages)
        for name in islice(names, _MOST_STORAGES):
            samples, earlier = self._read(MetricSubject("storage", name, node), period)
            until = _first_sample_after(samples, period.failure)
            for course in _follow_gauges((STORAGE,), samples, earlier, period.start, until):
                if is_about_storage or course.behavior is not Behavior.UNREMARKABLE:
                    yield _ChartDraft(f"Storage {name}", [course])

    def _read(self, subject: MetricSubject, period: _ChartPeriod) -> tuple[list[MetricSample], list[MetricSample]]:
        """Return the samples of a period, and the averages of the days before it."""
        samples = self._store.samples(subject, period.start, period.end)
        if not samples:
            return [], []
        first = period.start.plus(-_USUAL_PERIOD_S)
        return samples, self._store.samples(subject, first, period.start, finest_s=_HALF_HOUR_S)

    def _backups(self, node: str, start: Instant, end: Instant) -> tuple[BackupPeriod, ...]:
        backups = backup_periods(self._backup_events.get(node, ()), self._boots.get(node, ()))
        return tuple(backup for backup in backups if backup.start <= end and (backup.end or backup.start) >= start)

    def _grown_guest(self, summary: IncidentSummary, node: str, courses: Sequence[GaugeCourse]) -> str:
        """Return the guest that accounts for most of a rise in memory usage, or an empty string.

        A guest's sample does not name its node, so only the guests that went down on this node are considered.
        """
        rise = next((course for course in courses if course.gauge is MEMORY), None)
        if rise is None or rise.behavior is not Behavior.ROSE:
            return ""
        risen_bytes = (rise.last.value - rise.base.value) / 100 * rise.last.sample.values[Quantity.MEMORY_TOTAL]
        outages = (outage for outage in self._case.guest_outages if outage.incident == summary.incident)
        growths = [(self._growth(outage.guest, rise), outage.guest) for outage in outages if outage.node_before == node]
        grown_bytes, guest = max(growths, default=(0.0, ""))
        return guest_label(guest) if grown_bytes > risen_bytes / 2 else ""

    def _growth(self, guest: str, rise: GaugeCourse) -> float:
        """Return the bytes by which a guest grew during a rise, as the host saw it if that is recorded."""
        subject = MetricSubject("guest", guest.rpartition(":")[2])
        samples = self._store.samples(subject, rise.base.sample.at, rise.last.sample.at)
        for quantity in (Quantity.MEMORY_ON_HOST, Quantity.MEMORY_USED):
            if sizes := [sample.values[quantity] for sample in samples if sample.values.get(quantity)]:
                return sizes[-1] - sizes[0]
        return 0.0


def _notable_courses(courses: Sequence[GaugeCourse], relevance: MetricRelevance) -> list[GaugeCourse]:
    return [course for course in courses if course.is_notable and relevance.can_matter(course)]


def _describe_other_nodes(others: Sequence[_NodeDraft]) -> Iterator[str]:
    """Yield the sentences about the nodes that went down too, but whose charts are not drawn."""
    busy = sorted(other.node for other in others if other.behavior is not Behavior.UNREMARKABLE)
    calm = sorted(other.node for other in others if other.behavior is Behavior.UNREMARKABLE)
    if busy:
        yield f"The metrics of {join_names(busy)} also show high values."
    if calm:
        yield f"The metrics of {join_names(calm)} show no high values."


def _failure_time(summary: IncidentSummary, head: Finding) -> Instant | None:
    """Return when an incident's main failure happened. A task fails at its end."""
    is_task = head.start is not None and head.start.meaning is Meaning.TASK_START
    return head.end if is_task and head.end else summary.start


def _first_sample_after(samples: Sequence[MetricSample], failure: Instant) -> Instant:
    """Return by when the samples show the usage at a failure. Without a journal, that takes a whole further minute."""
    sampled = failure.plus(_STORAGE_DELAY_S)
    minutes = (sample for sample in samples if sample.is_average and sample.resolution_s <= _MINUTE_S)
    return next((minute.at for minute in minutes if 0 <= minute.start.seconds_since(failure) < _MINUTE_S), sampled)


def _follow_gauges(
    gauges: Sequence[Gauge],
    samples: Sequence[MetricSample],
    earlier: Sequence[MetricSample],
    since: Instant,
    until: Instant,
) -> Iterator[GaugeCourse]:
    """Yield the course of each gauge that has a value from shortly before `until`."""
    for gauge in gauges:
        drawn = read_gauge(gauge, samples)
        before = [point for point in drawn if since.us <= point.sample.at.us <= until.us]
        if not before or len(drawn) == 1:
            continue
        last = before[-1].sample
        if until.seconds_since(last.at) <= last.resolution_s + _HALF_HOUR_S:
            yield GaugeCourse(gauge, drawn, before, usual_value(gauge, earlier))


def _make_series(course: GaugeCourse) -> MetricSeries:
    subject, gauge = course.last.sample.subject, course.gauge
    points = tuple(MetricPoint(sample.at, round(value, 1), sample.resolution_s) for value, sample in course.drawn)
    return MetricSeries(f"{subject.kind}:{subject.name}", gauge.quantity.value, gauge.label, course.usual, points)


def backup_periods(events: Iterable[Event], boots: Sequence[Boot]) -> Iterator[BackupPeriod]:
    """Yield the backups in the events of one node. vzdump backs up one guest at a time."""
    dated = sorted((event.at, event.seq, event.kind) for event in events if event.at)
    for position, (start, _, kind) in enumerate(dated):
        if kind != _START:
            continue
        logged_ends = [at for at, _, following in dated[position + 1 : position + 2] if following != _START]
        next_at = dated[position + 1][0] if position + 1 < len(dated) else None
        yield BackupPeriod(start, min((*logged_ends, *_boot_ends(boots, start, next_at)), default=None))


def _boot_ends(boots: Sequence[Boot], start: Instant, limit: Instant | None) -> list[Instant]:
    """Return the ends of boots in a period. They cut off a backup without a message."""
    ends = (boot.end for boot in boots if boot.end and boot.has_ended)
    return [end for end in ends if start.us <= end.us and (limit is None or end.us <= limit.us)]
