"""One of the two JSON reports of a comparison, indexed by what the comparison looks up."""

import functools
import posixpath
from collections.abc import Iterable, Sequence

from pveforensics.case import schema
from pveforensics.case.incident_lookup import incidents_by_finding
from pveforensics.case.restore import restore_time
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Ending, IncidentCategory
from pveforensics.timebase import SECOND, Instant, merge_spans

Spans = tuple[tuple[Instant, Instant], ...]


def seconds_in(spans: Spans, after: Instant | None = None) -> float:
    """Return the total length of the spans, or of their parts after a moment."""
    lengths = (end.us - max(start.us, after.us if after else start.us) for start, end in spans)
    return sum(length for length in lengths if length > 0) / SECOND


class ComparedReport:
    """A report with the file name that the user gave for it. `has_map_of_run` is True if this run redacted it.

    `bundle` is the path of its bundle, if the configuration can be read from there.
    """

    def __init__(self, document: schema.Document, name: str, *, has_map_of_run: bool = False, bundle: str = "") -> None:
        self.bundle = bundle
        self.has_map_of_run = has_map_of_run
        self.document = document
        self.name = name
        self.nodes = {node.name: node for node in document.nodes}
        self.checks = group_by_key((check.rule, check) for check in document.checks)
        self.sources = {source.path: source for source in document.sources}
        self.ongoing = frozenset(document.at_end.ongoing)
        self._coverage = {node.name: parse_spans(node.coverage) for node in document.nodes}

    @property
    def is_redacted(self) -> bool:
        """Whether the report has pseudonyms in place of names."""
        return self.document.redaction is not None or bool(self.document.generator.options.get("redact"))

    @functools.cached_property
    def nodes_in_bundle(self) -> frozenset[str]:
        """The nodes that sent files."""
        return frozenset(node.name for node in self.document.nodes if node.in_bundle)

    @functools.cached_property
    def intact_sources(self) -> list[schema.Source]:
        """The files that were read completely."""
        damaged = {entry.path for entry in self.document.not_read if entry.damage}
        return [source for source in self.document.sources if source.path not in damaged]

    @functools.cached_property
    def intact_files(self) -> set[tuple[str, str]]:
        """The kind and the name of each of these files."""
        return {(source.kind, posixpath.basename(source.path)) for source in self.intact_sources}

    @functools.cached_property
    def nodes_by_intact_kind(self) -> dict[str, list[str]]:
        """The nodes that have such a file, by its kind."""
        return group_by_key(sorted({(source.kind, source.node) for source in self.intact_sources}))

    @functools.cached_property
    def incident_of(self) -> dict[str, schema.IncidentSummary]:
        """The incident of each finding that has one, by the ID of the finding."""
        return incidents_by_finding(self.document) if self.document.incidents else {}

    def has_same_analysis(self, other: "ComparedReport") -> bool:
        """Return whether the same version and the same rules created both reports."""
        own, theirs = self.document.generator, other.document.generator
        return (own.version, own.rules_sha256) == (theirs.version, theirs.rules_sha256)

    def is_main(self, finding: schema.Finding) -> bool:
        """Return whether a finding is its incident's main failure, on whichever node, or belongs to no incident."""
        incident = self.incident_of.get(finding.id)
        return incident is None or incident.kind == finding.rule

    def is_in_outage(self, finding: schema.Finding) -> bool:
        """Return whether a finding belongs to an outage."""
        incident = self.incident_of.get(finding.id)
        return incident is not None and incident.category == IncidentCategory.OUTAGE

    def is_open(self, finding: schema.Finding) -> bool:
        """Return whether a finding is a state, or a failure that lasts until the end of the logs."""
        return finding.kind == "state" or finding.id in self.ongoing

    def best_rank(self, findings: Iterable[schema.Finding]) -> int | None:
        """Return the rank of the most important incident of these findings. Planned work does not count."""
        incidents = filter(None, (self.incident_of.get(finding.id) for finding in findings))
        ranks = (incident.rank for incident in incidents if incident.category != IncidentCategory.PLANNED)
        return min(ranks, default=None)

    @functools.cached_property
    def spans(self) -> Spans:
        """The times for which any node has logs."""
        return self.coverage(self.nodes)

    @property
    def start(self) -> Instant | None:
        """The start of the logs."""
        return self.spans[0][0] if self.spans else None

    @property
    def end(self) -> Instant | None:
        """The end of the logs."""
        return self.spans[-1][1] if self.spans else None

    def coverage(self, nodes: Iterable[str]) -> Spans:
        """Return the times for which one of the nodes has logs."""
        return merge_spans(span for node in nodes for span in self._coverage.get(node, ()))

    def has_recovered(self, finding: schema.Finding) -> bool:
        """Return whether the report has positive evidence that a lasting failure is over."""
        has_proof = finding.ending == Ending.RECOVERY or finding.recovered_by is not None
        is_ended_outage = self.is_in_outage(finding) and self.incident_of[finding.id].status == "recovered"
        return (has_proof or (is_ended_outage and self.is_main(finding))) and finding.id not in self.ongoing

    def shows_working(self, thing: str, after: Instant) -> bool:
        """Return whether command output shows that a thing, such as `pool:tank@pve1`, was working after a time."""
        shown = (interval for interval in self.document.intervals if interval.subject == f"working:{thing}")
        starts = filter(None, (restore_time(interval.start) for interval in shown))
        return any(start.us > after.us for start in starts)

    def shows_start(self, guest: str, after: Instant) -> bool:
        """Return whether a guest, such as `vm:100`, started after a time and was still running at the end."""
        periods = (interval for interval in self.document.intervals if interval.subject == f"guest:{guest}")
        starts = (restore_time(period.start) for period in periods if period.state == "running" and period.end is None)
        return any(start and start.us > after.us for start in starts)

    def lines(self, ids: Iterable[str]) -> list[schema.Evidence]:
        """Return the cited lines with these ids, each once."""
        return [self.document.evidence[key] for key in dict.fromkeys(ids) if key in self.document.evidence]


def parse_spans(spans: Sequence[schema.Span]) -> Spans:
    """Return the spans of a report that have both times."""
    moments = ((restore_time(span.start), restore_time(span.end)) for span in spans)
    return tuple((start, end) for start, end in moments if start and end)
