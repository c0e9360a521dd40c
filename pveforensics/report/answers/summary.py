"""All that the report says, worked out once from the case document: every output draws this."""

import copy
from collections.abc import Mapping, Sequence
from functools import cached_property
from itertools import groupby, pairwise
from typing import Any, Self

from pveforensics.case import document as documents
from pveforensics.case import schema
from pveforensics.report.answers.cards import LogLine, make_cards
from pveforensics.report.answers.first_steps import choose_first_steps
from pveforensics.report.answers.headline import (
    UNKNOWN_NODE,
    Phrase,
    Sentence,
    SentenceMaker,
    in_utc,
    name_list,
    plain_text,
)
from pveforensics.report.answers.importance import find_weakness, lead_incident, view_incidents
from pveforensics.report.answers.kinds import group_by_kind
from pveforensics.report.answers.moments import find_moments
from pveforensics.report.answers.older import complete_document
from pveforensics.report.answers.present import ClusterNow, guest_name, span_of_logs
from pveforensics.report.answers.questions import answer_questions
from pveforensics.report.answers.rest import make_rest
from pveforensics.report.phrases import (
    WallClock,
    all_of,
    begin_with_nodes,
    count_named_nodes,
    count_words,
    find_wall_clock,
    in_local_time,
    known_times,
    time_us,
)

_MINUTE_US, _ROUND_US, _TWO_DAYS_US = 60_000_000, 4 * 3_600_000_000, 2 * 86_400_000_000

MOST_LINES, MOST_LINES_OF_ONE = 500, 40
"""Log lines on the page beside those of the story, in all and of one finding; the case document has all."""

_UNDONE = " rolled back to a snapshot"  # what a guest wrote since is gone, by somebody's wish and mostly to another's surprise
_QUOTED_WORDS = 14  # words of a log line that the first sentence has room for


class ReportSummary:
    """The page in words, on the clock that it shows. `lead` is the incident that it tells, None where nothing failed."""

    def __init__(self, doc: schema.Document, clock: WallClock) -> None:
        """Work out everything that is told; `doc` has all that the page needs."""
        self.doc = doc
        self.now, self.views = ClusterNow(doc), view_incidents(doc)
        self.lead = lead = lead_incident(self.views)
        self.kinds, self.other_kinds = group_by_kind(self.views, lead)
        self.moments = find_moments(doc, lead) if lead else ()
        self.cards = make_cards(doc, lead)
        self.letters = {finding.id: card.letter for card in self.cards for finding in (card.finding, *card.others)}
        self.shown_lines = {line.id for card in self.cards for line in (*card.lines, *card.folded)}
        self.now_words = _now_words(self.now)
        self._tell_times(clock)

    def in_utc(self) -> Self:
        """The same with all times in UTC."""
        other = copy.copy(self)
        if not self.clock.is_utc:
            other._tell_times(WallClock())  # noqa: SLF001 - its own copy
        return other

    def _tell_times(self, clock: WallClock) -> None:
        """Work out what depends on the clock."""
        self.clock, doc, lead = clock, self.doc, self.lead
        self.answers = answer_questions(doc, clock, self.views, lead)
        self.rest = make_rest(doc, clock, self.views, lead, self.cards)
        news = lead or (None if doc.unexplained or tell_empty_window(doc, clock) else find_weakness(doc))
        self.steps, self.dont = choose_first_steps(doc, news)
        # what another disk or storage met is not the same again
        times = (
            sum((view.key, view.head.headline.subject) == (lead.key, lead.head.headline.subject) for view in self.views)
            if lead
            else 1
        )
        span = span_of_logs(doc)
        dated = span is None or span[1] - span[0] > _TWO_DAYS_US  # else the line above the sentence tells the day
        self.sentence = (
            SentenceMaker(doc, clock, self.now, news, times, dated=dated).write()
            if news
            else _calm_sentence(doc, clock)
        )
        strong = (
            plain_text(parts) for is_strong, parts in groupby(self.sentence, lambda part: part.strong) if is_strong
        )
        self.title = "; ".join(filter(None, (text.strip(" :;,.") for text in strong))) or "Post-mortem"

    @property
    def day_line(self) -> str:
        """The day that the report is about, and whose clock it uses."""
        # A cause may lie days before the news.
        at = (time_us(self.lead.head.start) or self.lead.start) if self.lead else self.now.at
        if at is None:
            return "No date"
        year = ", year assumed" if self.clock.year_assumed else ""
        zone = (
            "UTC"
            if self.clock.is_utc
            else f"{self.clock.label}{'' if self.clock.label.startswith('UTC') else ' time'} (UTC in brackets)"
        )
        return f"{self.clock.day(at, weekday=True)}{year}, {zone}{' (assumed)' if self.clock.assumed else ''}"

    @property
    def drawing_title(self) -> str:
        """The heading of the incident's drawing."""
        first, last = self.moments[0].at, self.moments[-1].at
        day = f"{self.clock.day(first, year=False)}, " if self.kinds else ""
        if first // _MINUTE_US == last // _MINUTE_US:
            return f"What happened: {day}{self.clock.time(first)}"
        until = "" if self.clock.same_day(first, last) else f"{self.clock.day(last, year=False)}, "
        return f"What happened: {day}{self.clock.time(first)} to {until}{self.clock.time(last)}"

    def localized(self, text: str, start: str | None) -> str:
        """A rule's sentence on the page's clock, with many nodes counted instead of named."""
        return count_named_nodes(
            in_local_time(text, self.clock, time_us(start)), [node.name for node in self.doc.nodes]
        )

    @cached_property
    def other_lines(self) -> tuple[LogLine, ...]:
        """All other lines that findings, moments and answers rest on, file by file; of very many the first ones."""
        wanted = [moment.evidence for moment in self.moments]
        rests_on = [
            part.evidence
            for parts in (self.answers, self.doc.findings, self.doc.unexplained, self.doc.benign)
            for part in parts
        ]
        wanted += [key for keys in rests_on for key in keys[:MOST_LINES_OF_ONE]]
        shown = self.shown_lines
        keys = [key for key in dict.fromkeys(wanted) if key in self.doc.evidence and key not in shown][:MOST_LINES]
        keys.sort(key=lambda key: (self.doc.evidence[key].path, self.doc.evidence[key].line))
        return tuple(LogLine(self.doc, key) for key in keys)

    @cached_property
    def all_lines(self) -> set[str]:
        """Ids of all log lines on the page: what a link can lead to."""
        return self.shown_lines | {line.id for line in self.other_lines}


def summarize(document: Mapping[str, Any] | schema.Document | ReportSummary) -> ReportSummary:
    """What a case document says, on the cluster's own clock. Raises UsageError if the document is damaged."""
    if isinstance(document, ReportSummary):
        return document
    doc = complete_document(documents.parse_document(document))
    return ReportSummary(doc, find_wall_clock(doc))


def _now_words(now: ClusterNow) -> Sentence:
    if now.at is None or not now.nodes:
        return (Phrase("Not known: no log line with a time tells it."),)
    parts: list[Phrase] = []

    def say(names: Sequence[str], one: str, many: str, *, among: int = 0, strong: bool = True) -> None:
        if names:
            parts.append(
                Phrase(
                    begin_with_nodes(f"{name_list(names, among=among)} {one if len(names) == 1 else many}. "),
                    strong=strong,
                )
            )

    nodes = {
        state: [name for name, each in now.nodes.items() if each == state]
        for state in ("off", "no quorum", "runs", "unknown")
    }
    off, on = ([each for each in now.guests if (each.down_to is None) is is_off] for is_off in (True, False))
    old, well = ([each for each in on if bool(each.data_age_s) is is_old] for is_old in (True, False))
    every, running = now.every, now.running
    purpose = ", on purpose" if set(nodes["off"]) <= now.stopped else ""
    say(nodes["off"], f"is off{purpose}", f"are off{purpose}", among=every)
    say(nodes["no quorum"], "has no quorum", "have no quorum", among=every)
    say([guest_name(each.guest, each.name) for each in off], "is off", "are off")
    say([guest_name(each.guest, each.name) for each in old], "runs on old data", "run on old data")
    if running:
        who = f"{all_of(running, 'nodes')} run" if running == every else f"{running} of {every} nodes run"
        parts.append(Phrase(f"{nodes['runs'][0]} runs. " if running == 1 else f"{who}. ", strong=running == every))
    if now.without_corosync:
        parts.append(Phrase(f"Corosync is stopped on {name_list(now.without_corosync, among=every)}. ", strong=True))
    # more guests that run again are counted
    if len(well) > 4:
        parts.append(Phrase(f"{len(well)} guests that were off run again. ", strong=not now.is_bad))
    else:
        places = sorted({each.node_after for each in well if each.node_after})
        where = f"on {name_list(places)}" if places else "again"
        say(
            [guest_name(each.guest, each.name) for each in well], f"runs {where}", f"run {where}", strong=not now.is_bad
        )
    say([name for name in nodes["unknown"] if name in now.away], "has not come back", "have not come back")
    if unknown := [name for name in nodes["unknown"] if name not in now.away]:
        parts.append(Phrase(f"Not known of {name_list(unknown)}. "))
    return tuple(parts)


def _calm_sentence(doc: schema.Document, clock: WallClock) -> Sentence:
    """What is said where nothing failed, where nothing could be judged, or where a line speaks of trouble that no rule knows."""
    if empty := tell_empty_window(doc, clock):
        return empty
    if doc.unexplained:  # the most telling line as it stands, with no word about its cause
        line, kinds = doc.unexplained[0], len(doc.unexplained)
        us, parts = time_us(line.start), line.text.split()
        clause = " ".join(parts[:_QUOTED_WORDS]) + (" …" if len(parts) > _QUOTED_WORDS else "")
        more = f" and {count_words(kinds - 1, 'more kind')}" if kinds > 1 else ""
        who = f"{name_list(line.nodes) or 'A log'} {'report' if len(line.nodes) > 1 else 'reports'}"
        when = () if us is None else (Phrase(f" at {clock.time(us)}"), *in_utc(clock, us))
        return (Phrase(f"{who} trouble that no rule explains", strong=True), *when, Phrase(f": “{clause}”{more}."))
    planned = [each for each in doc.findings if each.class_ == "planned_shutdown" and each.start]
    if stops := planned or [each for each in doc.findings if each.rule == "started-unseen"]:
        last = stops[-1]
        us = time_us(last.start) or 0
        alike = [
            each
            for each in stops
            if each.headline.many == last.headline.many and us - (time_us(each.start) or 0) <= _ROUND_US
        ]
        near = {node: at for each in alike for node in each.nodes for at in known_times(each.start)}
        in_turn = len(near) > 1 and all(
            (time_us(one.end) or us) < (time_us(other.start) or 0) for one, other in pairwise(alike)
        )
        says = (
            last.headline.many
            if len(near) > 1 and last.headline.many
            else last.headline.says or "was stopped on purpose"
        )
        first = min(near.values(), default=us)
        moment = (
            f"at {clock.time(us)}" if us - first < _MINUTE_US else f"between {clock.time(first)} and {clock.time(us)}"
        )
        moment = f"one after the other {moment}" if in_turn else moment
        clause = f"{name_list(tuple(near), among=len(doc.nodes))} {says} {moment}"
        # What a machine decided is no failure of the node, but nobody meant it either.
        calm = (Phrase("Nothing failed:", strong=True), Phrase(f" {clause}"))
        utc = in_utc(clock, us) if us - first < _MINUTE_US else in_utc(clock, first, f" and {clock.utc(us)}")
        return (
            *(calm if planned and last.criticality == "info" else (Phrase(begin_with_nodes(clause), strong=True),)),
            *utc,
            Phrase("."),
        )
    if not any(source.recognized for source in doc.sources) and not doc.events:
        return (
            Phrase("This text could not be judged:", strong=True),
            Phrase(" none of its lines says anything that is known."),
        )
    lines = sum(source.lines for source in doc.sources)
    nodes = tuple(node.name for node in doc.nodes if node.in_bundle and node.name != UNKNOWN_NODE)
    where = f" of {name_list(nodes, among=len(doc.nodes))}" if nodes else ""
    damaged = {each.path for each in doc.not_read if each.damage}.intersection(source.path for source in doc.sources)
    part = ", as far as they could be read" if damaged else ""
    if not any(source.format for source in doc.sources):
        return (
            Phrase("No failure found,", strong=True),
            Phrase(" but the bundle has no log: it shows one moment, and not what happened before."),
        )
    found = (Phrase("No failure found", strong=True), Phrase(f" in {count_words(lines, 'line')}{where}{part}"))
    undone = [
        (us, each.what) for each in doc.changes if each.what.endswith(_UNDONE) and (us := time_us(each.at)) is not None
    ]
    if len({what for _, what in undone}) != 1:
        return (*found, Phrase("."))
    us, what = undone[-1]
    clause = f"{what.removesuffix(_UNDONE)} was{_UNDONE} on {clock.day(us, year=False)} at {clock.time(us)}"
    return (*found, Phrase("; "), Phrase(clause, strong=True), *in_utc(clock, us), Phrase("."))


def tell_empty_window(doc: schema.Document, clock: WallClock) -> Sentence:
    """Which side of the window the logs lie on, and from when to when they go; empty if a line may lie in it."""
    since, until = (time_us(doc.generator.options.get(name)) for name in ("since", "until"))
    spans = [span for source in doc.sources if len(span := known_times(source.first, source.last)) == 2]
    is_open = since is None and until is None
    if not spans or is_open or any((since or first) <= last and first <= (until or last) for first, last in spans):
        return ()
    first, last = min(first for first, _ in spans), max(last for _, last in spans)

    def in_full(us: int) -> str:
        return f"{clock.day(us)}, {clock.time(us)}"

    where = "between --since and --until"
    if since is not None and last < since:
        where = f"after {in_full(since)} (--since)"
    elif until is not None and first > until:
        where = f"before {in_full(until)} (--until)"
    end = clock.time(last) if clock.same_day(first, last) else in_full(last)
    extent = f" the logs go from {in_full(first)} to {end}{' UTC' if clock.is_utc else ''}."
    return (Phrase(f"No line lies {where}:", strong=True), Phrase(extent))
